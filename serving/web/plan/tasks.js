// The tasks of a plan, with a check box for those that the reader may mark.

import { h } from "../lib/dom.js";
import { capitalise, formatNumber, formatShortDay, joinParts } from "../lib/format.js";
import { fold, tag } from "../lib/widgets.js";
import { renderLine } from "./lines.js";

/** @import { Reading } from "./plan.js" */

const VISIBLE_TASKS = 4;

/** The reader's own come first. @param {Api.PlanTask[]} tasks @param {Reading} reading */
export function renderTasks(tasks, reading) {
  const sorted = tasks.toSorted(compareDates); // Also those that were just ticked.
  const own = sorted.filter(({ owner }) => owner === reading.uid);
  const others = sorted.filter(({ owner }) => owner !== reading.uid);
  return [
    renderGroup("Your tasks", "own", own, reading),
    renderGroup(own.length ? "The others’ tasks" : "Tasks", "other", others, reading),
  ];
}

/** @param {Api.PlanTask[]} tasks @param {Reading} reading */
export const renderDoneTasks = (tasks, reading) => renderGroup("Done", "done", tasks.toReversed(), reading);

/** @param {Api.PlanTask} one @param {Api.PlanTask} other */
const compareDates = (one, other) =>
  (one.due ?? "9999").localeCompare(other.due ?? "9999") || one.label.localeCompare(other.label);

/** @param {string} title @param {string} name @param {Api.PlanTask[]} tasks @param {Reading} reading */
function renderGroup(title, name, tasks, reading) {
  if (!tasks.length) return null;
  const overdue = tasks.filter(({ is_overdue }) => is_overdue).length;
  const rows = tasks.map((task) => renderTask(task, reading));
  const isShort = reading.isFiltered || rows.length <= VISIBLE_TASKS + 1;
  return h(
    "section",
    { "aria-label": title },
    h(".actions", h("h2.kicker", title), overdue > 0 && tag(`${overdue} overdue`, "bad")),
    h(".card.tasks", fold(rows, isShort ? rows.length : VISIBLE_TASKS, `more-${name}-tasks`, "ul")),
  );
}

/** @param {Api.PlanTask} task @param {Reading} reading */
function renderTask(task, reading) {
  const { text, owner, owner_name, due, hours, is_done, is_overdue } = task;
  const label = capitalise(task.label);
  const facts = joinParts(
    owner === reading.uid ? "You" : (owner_name ?? "No owner"),
    hours && `${formatNumber(hours)} h`,
    due && !is_overdue && `due ${formatShortDay(due)}`,
  );
  const lateness = is_overdue && [" · ", h("b.overdue", `was due ${formatShortDay(due)}`)];
  const summary = [h(is_done ? "s" : "span", label), h("small", facts, lateness)];
  return h(
    "li",
    { "aria-label": label },
    h("label.tick", task.may_mark && reading.isCurrent && renderCheckBox(task, reading)),
    renderLine(task, summary, reading, { holds: !is_done, wording: text }),
  );
}

/** @param {Api.PlanTask} task @param {Reading} reading */
function renderCheckBox(task, { mark }) {
  /** @param {ControlEvent} event */
  const onchange = ({ target }) =>
    mark(task, target.checked).catch((error) => {
      target.checked = task.is_done;
      throw error;
    });
  return h("input", { type: "checkbox", "aria-label": `Done: ${task.label}`, checked: task.is_done, onchange });
}
