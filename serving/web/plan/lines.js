// Single lines of a plan: on the plan itself, and in the rooms that end them.

import { path } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { actions } from "../lib/widgets.js";

/** @import { Reading } from "./plan.js" */

export const POLL_REPLACES =
  "A poll also offers “Keep it as it is”. Every other option replaces these whole lines, with any task or time in them.";

/** @param {string} id @param {Child} label */
export const linkRoom = (id, label) => h("a", { href: path`#/rooms/${id}`, dir: "auto" }, label);

/**
 * A line that shows what can be done with it when it is tapped, one line at a time.
 * @param {{ id: string, room_id: string }} line @param {Child} label @param {Reading} reading
 * @param {{ holds?: boolean, wording?: string }} more `wording` is the line in full, if the label is shorter.
 */
export function renderLine({ id, room_id }, label, { project, isCurrent, titles }, { holds = true, wording } = {}) {
  const change = isCurrent && holds && h("a.button", { href: path`#/ask/${project}/${id}` }, "Change this");
  return h(
    "details.line",
    { id: `line-${id}`, name: "line" },
    h("summary", h("span", { dir: "auto" }, label)),
    wording && h("p", { dir: "auto" }, wording),
    actions(change, h("small", "Decided in ", linkRoom(room_id, titles.get(room_id)))),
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
