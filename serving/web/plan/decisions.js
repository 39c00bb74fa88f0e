// The decisions of a plan: their lines that hold, and those that are history. Tasks have their own lists.

import { h } from "../lib/dom.js";
import { formatDate, formatShortDay, joinParts, pluralise } from "../lib/format.js";
import { fold, tag } from "../lib/widgets.js";
import { linkRoom, renderLine } from "./lines.js";

/** @import { Reading } from "./plan.js" */

const UNFOLDED = 3; // decisions
const VISIBLE = 10;

/** @param {Api.PlanLine} line */
const isTask = ({ facts }) => facts.tasks.length > 0;

/** A decision of which only tasks hold needs no card: they lead to its room. @param {Api.PlanDecision} decision */
export const hasPoints = ({ lines }) => !lines.every(isTask);

/** The newest are shown in full, and older ones by their titles. @param {Api.PlanDecision[]} decisions @param {Reading} reading */
export function renderDecisions(decisions, reading) {
  const rows = decisions.map((decision, index) =>
    renderDecision(decision, reading.isFiltered || index < UNFOLDED, reading),
  );
  return h(
    "section",
    { "aria-label": "What holds" },
    h(".spread", h("h2.kicker", "What holds"), reading.isCurrent && h("small", "Choose a line to change it")),
    fold(rows, VISIBLE, "more-decisions", "ul.rows"),
  );
}

/** @param {Api.PlanDecision} decision @param {boolean} isUnfolded @param {Reading} reading */
function renderDecision({ room_id, title, headline, is_firm, decided_on, lines }, isUnfolded, reading) {
  const points = lines.filter((line) => !isTask(line));
  const tasks = lines.length - points.length;
  const facts = joinParts(formatShortDay(decided_on), tasks > 0 && `${pluralise(tasks, "open task")} above`);
  const heading = h(
    ".actions",
    h("h3", { dir: "auto" }, isUnfolded ? linkRoom(room_id, title) : title),
    !is_firm && tag("Not firm", "fair"),
  );
  const items = points.map((line) => h("li", renderLine(line, line.text, reading)));
  const body = [points.length > 1 && headline && h("p.summed-up", { dir: "auto" }, headline), h("ul.points", items)];
  if (isUnfolded) return h("li.decision", { "aria-label": title }, heading, h("small", facts), body);
  const summary = h("summary", h("div", heading, h("small", facts)));
  return h("li.decision", { "aria-label": title }, h("details", { id: `decision-${room_id}` }, summary, body));
}

/** Ended lines and past meetings, the latest first. @param {Api.PlanDecision[]} history @param {Reading} reading */
export function renderHistory(history, reading) {
  const lines = history.flatMap(({ lines }) => lines).filter(({ state }) => state !== "done");
  lines.sort((one, other) => Date.parse(other.left_at) - Date.parse(one.left_at));
  const rows = lines.map((line) => renderFormerLine(line, reading));
  return (
    rows.length > 0 &&
    h(
      "section",
      { "aria-label": "Ended or over" },
      h("h2.kicker", "Ended or over"),
      fold(rows, VISIBLE, "more-history", "ul.rows"),
    )
  );
}

/** @param {Api.PlanLine} line @param {Reading} reading */
function renderFormerLine({ text, room_id, left_at, ended_by }, { titles }) {
  const day = formatDate(left_at);
  const describeEnd = () => {
    if (!ended_by) return `over since ${day}`;
    if (ended_by === room_id) return `withdrawn there on ${day}`;
    return [`ended on ${day} by `, linkRoom(ended_by, titles.get(ended_by) ?? "a later decision")];
  };
  return h(
    "li.former",
    h("p", { dir: "auto" }, ended_by ? h("del", text) : text),
    h("small", "Decided in ", linkRoom(room_id, titles.get(room_id)), ", ", describeEnd()),
  );
}
