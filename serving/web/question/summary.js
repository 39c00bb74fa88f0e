// How a question was understood, in a few lines to check before anybody is asked.

import { h } from "../lib/dom.js";
import { capitalise, formatDays, formatList, formatNumber, joinParts } from "../lib/format.js";
import { fold } from "../lib/widgets.js";
import { describeCosts, describeMeetings, getLabel, isMotion, isOnlyTime, shareOneTime } from "../room/marks.js";
import { omitPlanNote } from "./changes.js";
import { renderUnused } from "./lists.js";

const MAX_OPTIONS = 8; // of all lists together. The rest is folded.
const MAX_NOTES = 3;
const TOPICS = { food: "food or drink", place: "a place or an activity" };

/** @param {Api.PreviewOut} preview */
export function renderSummary({ understanding, timezone }) {
  const { lists, period } = understanding;
  const visible = Math.ceil(MAX_OPTIONS / lists.length);
  const hasDays = lists.some(({ options }) => options.some(({ facts }) => facts.meetings.length || facts.tasks.length));
  const notes = omitPlanNote(listNotes(understanding)).map((note) => h("li", h("small", capitalise(note))));
  return h(
    ".stack.understood",
    renderUnused(understanding.unused),
    lists.map((listed) => renderList(listed, timezone, visible)),
    period && !hasDays && renderPart("Dates considered", formatDays(period)),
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

/** @param {Api.OptionList} listed @param {string} zone @param {number} visible */
function renderList(listed, zone, visible) {
  const { name, kind, options, picks } = listed;
  const [first] = options;
  if (!first) return renderPart(name, kind === "times" ? "any day" : "open to suggestions");
  if (isMotion(listed))
    return renderPart(name, joinParts("yes or no", describeMeetings(first, zone), describeCosts(first)));
  if (kind === "tasks") return renderTasks(options, zone, visible);

  const sharedTime = kind !== "times" && shareOneTime(options) && describeMeetings(first, zone);
  const items = options.map((option) => {
    const when = describeMeetings(option, zone);
    if (isOnlyTime(option, listed)) return renderItem(when, describeCosts(option));
    return renderItem(getLabel(option), joinParts(!sharedTime && when, describeCosts(option)));
  });
  return renderPart(name, joinParts(`choose ${picks > 1 ? picks : "one"}`, sharedTime), renderItems(items, visible));
}

/** @param {Api.Option[]} options @param {string} zone @param {number} visible */
function renderTasks(options, zone, visible) {
  const periods = options.flatMap((option) => option.facts.tasks[0].days ?? []);
  const all = periods.flatMap(({ start, end }) => [start, end]).sort();
  const items = options.map((option) => {
    const [{ hours, days, after = [] }] = option.facts.tasks;
    const terms = joinParts(
      hours && `${formatNumber(hours)} h`,
      describeMeetings(option, zone),
      days && days.end !== all.at(-1) && `due ${formatDays({ start: days.end, end: days.end })}`,
      after.length > 0 && `after ${formatList(after)}`,
    );
    return renderItem(getLabel(option), terms);
  });
  const period = all.length ? formatDays({ start: all[0], end: all[all.length - 1] }) : "";
  return renderPart("Who does what", period, renderItems(items, visible));
}

/**
 * Without an LLM, the topics decide which limits people are asked about, so the asker has to check them.
 * @param {Api.Understanding} understanding
 */
function listNotes({ notes, topics, read_by }) {
  const about = formatList(topics.map((topic) => TOPICS[topic])) || "neither food nor a place";
  return read_by === "model" ? notes : [...notes, `Read as being about ${about}.`];
}
