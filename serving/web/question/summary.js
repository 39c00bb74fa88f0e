// How a question was understood, in a few lines to check before anybody is asked.

import { h } from "../lib/dom.js";
import { capitalise, formatDay, formatInterval, formatList, formatNumber, joinParts } from "../lib/format.js";
import { fold } from "../lib/widgets.js";
import { isOnlyTime } from "../room/marks.js";
import { renderUnused } from "./issues.js";
import { describePrice, shareOneTime } from "./options.js";

/** @import { AnyIssue } from "./issues.js" */

const MAX_OPTIONS = 8; // of all issues together. The rest is folded.
const MAX_TASKS = 5;
const MAX_NOTES = 3;
const TOPICS = { food: "food or drink", place: "a place or an activity" };

/** @param {Api.PreviewOut} preview */
export function renderSummary({ understanding, timezone }) {
  const tasks = understanding.issues.filter((issue) => issue.kind === "assignment");
  const others = understanding.issues.filter((issue) => issue.kind !== "assignment");
  const visible = Math.ceil(MAX_OPTIONS / (others.length + Math.min(tasks.length, 1)));
  const notes = listNotes(understanding).map((note) => h("li", h("small", capitalise(note))));
  return h(
    ".stack.understood",
    renderUnused(understanding.unused),
    others.map((issue) => renderIssue(issue, timezone, visible)),
    tasks.length > 0 && renderTasks(tasks, timezone),
    notes.length > 0 && h("div", fold(notes, MAX_NOTES, undefined, "ul")),
  );
}

/** @param {string} name @param {string} detail @param {Child} [content] */
const renderPart = (name, detail, content) =>
  h("div", { role: "group", "aria-label": name }, h("p", h("b", capitalise(name)), " ", h("small", detail)), content);

/** @param {string} name @param {string} [detail] */
const renderItem = (name, detail) => h("li", { dir: "auto" }, capitalise(name), detail && [" ", h("small", detail)]);

/** @param {Child[]} items @param {number} visible One more is shown too, since folding it would save no space. */
const renderItems = (items, visible) =>
  fold(items, items.length > visible + 1 ? visible : items.length, undefined, "ul.offered");

/** @param {AnyIssue} issue @param {string} zone @param {number} visible */
function renderIssue(issue, zone, visible) {
  const { name, kind, goal, subject, candidates } = issue;
  if (kind === "yes_no") {
    const answers = goal === "give_up" ? "yes means doing without it" : "yes or no";
    return renderPart(name, joinParts(answers, describeWhen(subject, zone), describePrices(subject)));
  }
  if (!candidates.length) return renderPart(name, describeOpenIssue(issue, zone));

  const sharedTime = kind !== "day" && shareOneTime(candidates) && describeWhen(candidates[0], zone);
  const options = candidates.map((option) => {
    if (isOnlyTime(option, kind)) return renderItem(describeWhen(option, zone), describePrices(option));
    return renderItem(option.label, joinParts(!sharedTime && describeWhen(option, zone), describePrices(option)));
  });
  return renderPart(name, joinParts(describePick(issue), sharedTime), renderItems(options, visible));
}

/** @param {AnyIssue} issue */
function describePick({ kind, goal, seats }) {
  const count = kind === "subset" ? (seats ?? "several") : "one";
  return `${goal === "give_up" ? "drop" : "choose"} ${count}`;
}

/** @param {AnyIssue} issue @param {string} zone */
function describeOpenIssue({ kind, not_before, not_after, occasion }, zone) {
  if (kind === "day") return joinParts("any day", describeWhen({ start: not_before, end: not_after }, zone));
  return joinParts("open to suggestions", occasion && "start" in occasion && describeWhen(occasion, zone));
}

/** @param {Api.AssignmentIssue[]} tasks @param {string} zone */
function renderTasks(tasks, zone) {
  /** @param {string} day */
  const describeDay = (day) => formatDay(day, { day: "numeric", month: "short" });
  const items = tasks.map(({ name, subject, hours, due, after = [] }) => {
    const terms = joinParts(
      hours && `${formatNumber(hours)} h`,
      describeWhen(subject, zone),
      due && `due ${describeDay(due)}`,
      after.length > 0 && `after ${formatList(after)}`,
    );
    return renderItem(name, terms);
  });
  const days = tasks.flatMap(({ period }) => (period ? [period.start, period.end] : [])).sort();
  const period = days.length ? `${describeDay(days.at(0))} to ${describeDay(days.at(-1))}` : "";
  return renderPart("Who does what", period, renderItems(items, MAX_TASKS));
}

/** @param {{ start?: string, end?: string }} time @param {string} zone */
const describeWhen = ({ start, end }, zone) => start && end && formatInterval(start, end, zone);

/** @param {Api.Candidate} option */
const describePrices = ({ attributes }) => attributes.prices.map(describePrice).join(" or ");

/**
 * Without an LLM, the topics decide which limits people are asked about, so the asker has to check them.
 * @param {Api.Understanding} understanding
 */
function listNotes({ notes, assumption, topics, read_by }) {
  const about = formatList(topics.map((topic) => TOPICS[topic])) || "neither food nor a place";
  return [...notes, assumption, read_by !== "model" && `Read as being about ${about}.`].filter(Boolean);
}
