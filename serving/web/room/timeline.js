// A task plan as a Gantt chart, with one bar for each task in its owner's colour.

import { h } from "../lib/dom.js";
import { capitalise, formatDay, formatList, formatNumber, joinParts } from "../lib/format.js";
import { hue } from "../lib/widgets.js";

const DAY_MS = 86_400_000;

/** @param {string} start @param {string} end */
const countDays = (start, end) => (Date.parse(end) - Date.parse(start)) / DAY_MS + 1;

/** @param {string} start @param {string} end */
const formatDays = (start, end) =>
  [...new Set([start, end])].map((day) => formatDay(day, { day: "numeric", month: "short" })).join(" to ");

/** @param {Room} state */
export function renderTimeline({ result, participants }) {
  const { timeline } = result;
  const days = timeline.flatMap(({ start, end }) => [start, end]).sort();
  const first = days.at(0);
  const last = days.at(-1);
  /** @param {Api.DatedTask} row */
  const renderRow = ({ task, person, name, hours, start, end, after }) =>
    h(
      "li",
      h("b", capitalise(task)),
      h(
        "small",
        joinParts(
          name,
          formatDays(start, end),
          hours && `${formatNumber(hours)} h`,
          after.length && `after ${formatList(after)}`,
        ),
      ),
      h("span.track", {
        class: hue(participants.indexOf(person)),
        "--from": String((countDays(first, start) - 1) / countDays(first, last)),
        "--share": countDays(start, end) / countDays(first, last),
        "aria-hidden": "true",
      }),
    );
  return h(
    ".stack.task-plan",
    h("h3.kicker", `Timeline: ${formatDays(first, last)}`),
    h("ol.stack", { "aria-label": "Timeline" }, timeline.map(renderRow)),
  );
}
