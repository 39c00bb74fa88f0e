// A task plan as a Gantt chart, with one bar for each task in its owner's colour.

import { h } from "../lib/dom.js";
import { capitalise, formatDays, formatList, formatNumber, joinParts } from "../lib/format.js";
import { hue } from "../lib/widgets.js";

const DAY_MS = 86_400_000;

/** @param {string} start @param {string} end */
const countDays = (start, end) => (Date.parse(end) - Date.parse(start)) / DAY_MS + 1;

/** @param {Room} state */
export function renderTimeline({ result, participants, name }) {
  const timeline = result.winner.facts.tasks.filter(({ days }) => days);
  if (!timeline.length) return null;
  timeline.sort((one, other) => one.days.start.localeCompare(other.days.start));
  const days = timeline.flatMap(({ days }) => [days.start, days.end]).sort();
  const first = days.at(0);
  const last = days.at(-1);
  /** @param {Api.Task} task */
  const renderRow = ({ label, owner, hours, days: { start, end }, after }) =>
    h(
      "li",
      h("b", capitalise(label)),
      h(
        "small",
        joinParts(
          participants.includes(owner) ? name(owner) : "No owner",
          formatDays({ start, end }),
          hours && `${formatNumber(hours)} h`,
          after.length && `after ${formatList(after)}`,
        ),
      ),
      h("span.track", {
        class: hue(participants.indexOf(owner)),
        "--from": String((countDays(first, start) - 1) / countDays(first, last)),
        "--share": countDays(start, end) / countDays(first, last),
        "aria-hidden": "true",
      }),
    );
  return h(
    ".stack.task-plan",
    h("h3.kicker", `Timeline: ${formatDays({ start: first, end: last })}`),
    h("ol.stack", { "aria-label": "Timeline" }, timeline.map(renderRow)),
  );
}
