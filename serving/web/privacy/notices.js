// Warnings for one person alone: a decision that conflicts with one of their limits.

import { get, path } from "../lib/api.js";
import { fill, h } from "../lib/dom.js";
import { actions } from "../lib/widgets.js";

const TITLES = {
  conflict: "A decision may not work for you",
  overruled: "It goes ahead without you",
};

/**
 * An element that fills itself once, since the check may need an LLM. With `room`, only that room's notices.
 * @param {Session} me @param {string} [room]
 */
export function renderNotices(me, room) {
  const element = h(".stack.notices", { "aria-live": "polite" });
  /** @param {Api.Notice} notice */
  const card = ({ kind, text, room_id }) =>
    h(
      ".card.notice.fair.stack",
      h("h3", TITLES[kind]),
      text.split("\n").map((line) => h("p", line)),
      actions(
        room
          ? h("a", { href: "#/profile" }, "Your limits")
          : h("a", { href: path`#/rooms/${room_id}` }, "See the question"),
        h("small", "The group does not see this."),
      ),
    );
  get("/people/{uid}/notices", { uid: me.uid }).then((all) =>
    fill(element, all.filter(({ room_id }) => !room || room_id === room).map(card)),
  );
  return element;
}
