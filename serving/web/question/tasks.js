// The fields of a task plan: the period that all tasks share, and each task's hours and rules.

import { h } from "../lib/dom.js";
import { splitItems } from "../lib/format.js";
import { field, input } from "../lib/widgets.js";

/** @typedef {Pick<Api.IssueRequest, "hours" | "due" | "after" | "not_same_person" | "period">} TaskRules */

/** @param {Api.Understanding["issues"]} issues */
export function createPeriodFields(issues) {
  const periods = issues.map((issue) => issue.kind === "assignment" && issue.period).filter(Boolean);
  const days = periods.flatMap(({ start, end }) => [start, end]).sort();
  const oninput = () => {
    last.required = Boolean(days.length || first.value || last.value);
    first.required = last.required;
    last.min = first.value;
  };
  const [first, last] = [days.at(0), days.at(-1)].map((value) => input("", { type: "date", value, oninput }));
  const element = h(
    ".stack",
    h(".fields", field("Work starts", first), field("Work ends", last)),
    h("small", "With these days, each task gets dates that fit people’s hours."),
  );
  /** A task keeps a start or an end of its own. @param {Api.Period} [own] */
  const read = (own) => {
    const start = own && own.start !== days.at(0) ? own.start : first.value;
    const end = own && own.end !== days.at(-1) ? own.end : last.value;
    return start && end ? { start, end } : null;
  };
  return { element, read };
}

/** @param {TaskRules} task */
export function createTaskFields(task) {
  const hours = input("", { type: "number", min: 0.01, max: 10000, step: "any", value: task.hours });
  const due = input("", { type: "date", value: task.due });
  const [after, apart] = [task.after, task.not_same_person].map((names) =>
    h(
      "textarea",
      { rows: Math.max(1, names?.length ?? 0), placeholder: "Other tasks, one on each line" },
      names?.join("\n"),
    ),
  );
  const element = [
    h(".fields", field("Hours", hours), field("Due", due)),
    field("Starts after", after),
    field("Not the same person as", apart),
  ];
  /** @returns {TaskRules} */
  const read = () => ({
    hours: hours.valueAsNumber || null,
    due: due.value || null,
    after: splitItems(after.value),
    not_same_person: splitItems(apart.value),
    period: task.period,
  });
  return { element, read };
}
