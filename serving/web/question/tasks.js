// The editor for a list of tasks: the period that all share, and each task's hours and rules.

import { findAll, h } from "../lib/dom.js";
import { splitItems } from "../lib/format.js";
import { actions, field, iconButton, input, quietButton } from "../lib/widgets.js";
import { getLabel } from "../room/marks.js";

/** @param {Api.OptionRequest[]} options Each has one task. @param {string} today */
export function createTaskList(options, today) {
  const periods = options.flatMap((option) => option.facts?.tasks?.[0].days ?? []);
  const days = periods.flatMap(({ start, end }) => [start, end]).sort();
  const oninput = () => {
    first.required = Boolean(first.value || last.value);
    last.required = first.required;
    last.min = first.value;
  };
  const [first, last] = [days.at(0), days.at(-1)].map((value) => input("", { type: "date", value, oninput }));

  const list = h(".stack");
  /** @type {Set<ReturnType<typeof createTask>>} */
  const tasks = new Set();
  /** @param {Api.OptionRequest} option */
  const append = (option) => {
    const task = createTask(option, days, () => {
      tasks.delete(task);
      task.element.remove();
    });
    tasks.add(task);
    list.append(task.element);
    return findAll(task.element, "input")[0];
  };
  (options.length ? options : [{ text: "" }]).forEach(append);

  const element = h(
    ".stack",
    list,
    actions(quietButton("Add a task", () => append({ text: "" }).focus(), { class: "quiet add" })),
    h(".fields", field("Work starts", first), field("Work ends", last)),
    h("small", "With these days, each task gets dates that fit people’s hours."),
  );
  return { element, read: () => [...tasks].map((task) => task.read(first.value || today, last.value)) };
}

/** @param {Api.OptionRequest} option @param {string[]} allDays Those of all tasks, sorted. @param {Action} remove */
function createTask(option, allDays, remove) {
  const task = option.facts?.tasks?.[0];
  const name = input("", { required: true, maxlength: 190, value: getLabel(option) });
  const hours = input("", { type: "number", min: 0.01, max: 10000, step: "any", value: task?.hours });
  const due = input("", { type: "date", value: task?.days?.end !== allDays.at(-1) && task?.days?.end });
  const [after, apart] = [task?.after, task?.not_same_person].map((names) =>
    h(
      "textarea",
      { rows: Math.max(1, names?.length ?? 0), placeholder: "Other tasks, one on each line" },
      names?.join("\n"),
    ),
  );
  const element = h(
    ".stack.inset",
    { role: "group", "aria-label": getLabel(option) || "New task" },
    h(".list-heading", field("Task", name), iconButton("×", "Remove this task", remove)),
    h(".fields", field("Hours", hours), field("Due", due)),
    field("Starts after", after),
    field("Not the same person as", apart),
  );
  /** A task keeps a start of its own. @param {string} first @param {string} last @returns {Api.OptionRequest} */
  const read = (first, last) => {
    const label = name.value.trim();
    const start = task?.days && task.days.start !== allDays.at(0) ? task.days.start : first;
    const end = due.value || last;
    const edited = {
      label,
      hours: hours.valueAsNumber || null,
      days: end ? { start: start < end ? start : end, end } : null,
      after: splitItems(after.value),
      not_same_person: splitItems(apart.value),
    };
    const isSameWork = edited.hours === (task?.hours ?? null); // Its details may state the hours.
    const details = isSameWork ? option.text.slice(getLabel(option).length) : "";
    return { text: label + details, facts: { ...option.facts, tasks: [edited] } };
  };
  return { element, read };
}
