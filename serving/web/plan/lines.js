// Single lines of a plan: on the plan itself, and in the rooms that end them.

import { path } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { actions } from "../lib/widgets.js";

/** @import { Reading } from "./plan.js" */

/** @param {string} id @param {Child} label */
export const linkRoom = (id, label) => h("a", { href: path`#/rooms/${id}`, dir: "auto" }, label);

/** A decision's title, as a link unless its room is gone. @param {Api.PlanDecision} decision */
export const nameDecision = ({ room_id, has_room, title }) => (has_room ? linkRoom(room_id, title) : `“${title}”`);

/**
 * A line that shows what can be done with it when it is tapped, one line at a time.
 * @param {{ id: string, room_id: string }} line @param {Child} label @param {Reading} reading
 * @param {{ holds?: boolean, wording?: string, marks?: Child }} more `wording` is the line in full, if the label is
 *   shorter. `marks` are the buttons for what needs no room.
 */
export function renderLine({ id, room_id }, label, reading, { holds = true, wording, marks } = {}) {
  const decision = reading.decisions.get(room_id); // A task that a member has added has none.
  const change = decision && h("a.button", { href: path`#/ask/${reading.project}/${id}` }, "Change this");
  return h(
    "details.line",
    { id: `line-${id}`, name: "line" },
    h("summary", h("span", { dir: "auto" }, label)),
    decision && wording && h("p", { dir: "auto" }, wording),
    actions(
      reading.isCurrent && holds && [marks, change],
      h("small", decision ? ["Decided in ", nameDecision(decision)] : "Added by a member"),
    ),
  );
}

/**
 * Lines that end, struck out. Below the last line of each room is a link to it.
 * @param {string} heading @param {Api.EndedLine[]} lines @param {string} relation That of a line to its `room_id`.
 */
export function renderEnded(heading, lines, relation = "Decided in") {
  /** @param {Api.EndedLine} line @param {number} index */
  const renderItem = ({ text, room_id, title, note }, index) =>
    h(
      "li",
      h("del", { dir: "auto" }, text),
      note && h("small.line-note", note),
      room_id && room_id !== lines[index + 1]?.room_id && h("small", `${relation} `, linkRoom(room_id, title)),
    );
  const list = h("ul.changes", { "aria-label": heading }, lines.map(renderItem));
  return lines.length > 0 && h(".ended", h("p.kicker", heading), list);
}
