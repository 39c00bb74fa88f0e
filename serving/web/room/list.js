// A room as a row of a list.

import { path } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { formatDate, joinParts } from "../lib/format.js";
import { tag } from "../lib/widgets.js";
import { describeTurnout, statusTag } from "./status.js";

/** @param {Api.RoomSummary} room */
export function renderRoomRow(room, isUnread = room.has_unread) {
  const { room_id, title, asked_at, status, turnout, decision } = room;
  const isOpen = status === "open";
  const facts = joinParts(`Asked ${formatDate(asked_at)}`, isOpen && turnout && describeTurnout(turnout));
  return h(
    "li",
    h(
      "a.spread",
      { href: path`#/rooms/${room_id}` },
      h("div", h("h3", title), h("p", decision), h("small", facts)),
      isUnread && tag(room.has_unread ? "New comments" : "New", "chosen news"),
      statusTag(room),
    ),
  );
}
