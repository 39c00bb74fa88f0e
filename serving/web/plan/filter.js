// Finding lines in a long plan.

import { input } from "../lib/widgets.js";

const MAX_UNFILTERED = 12; // lines

/** @param {Api.PlanDecision[]} decisions */
export const listLines = (decisions) => decisions.flatMap(({ lines }) => lines);

/**
 * Return the `element` of a search box, `read()`, and `offer(lines)`, which hides it beside few lines.
 * @param {string} label @param {Action} oninput
 */
export function createFilter(label, oninput) {
  /** @param {KeyboardEvent} event */
  const onkeydown = (event) => event.key === "Enter" && event.preventDefault(); // It would submit a form around it.
  const element = input("", { type: "search", "aria-label": label, placeholder: label, oninput, onkeydown });
  /** @param {number} lines */
  const offer = (lines) => (element.hidden = lines <= MAX_UNFILTERED && !element.value);
  return { element, offer, read: () => element.value.trim().toLowerCase() };
}

/**
 * Keep what has all words of a query, in itself or in the title of its room.
 * @param {Api.PlanOut} plan @param {string} query In lower case.
 * @returns {Api.PlanOut}
 */
export function narrowPlan(plan, query) {
  /** @param {Maybe<string>[]} texts */
  const matches = (...texts) => query.split(/\s+/).every((word) => texts.join(" ").toLowerCase().includes(word));
  const tasks = new Map(plan.tasks.map(({ id, label, owner_name }) => [id, `${label} ${owner_name ?? ""}`]));
  /** @param {Api.PlanDecision} decision */
  const narrow = (decision) => ({
    ...decision,
    lines: decision.lines.filter(({ id, text }) => matches(decision.title, text, tasks.get(id))),
  });
  const decisions = plan.decisions.map(narrow).filter(({ lines }) => lines.length);
  const history = plan.history.map(narrow).filter(({ lines }) => lines.length);
  const kept = new Set(listLines([...decisions, ...history]).map(({ id }) => id));
  return {
    ...plan,
    open: plan.open.filter(({ title }) => matches(title)),
    tasks: plan.tasks.filter(({ id }) => kept.has(id) || matches(tasks.get(id))),
    decisions,
    history,
  };
}
