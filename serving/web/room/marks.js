// An option and its answers, as ballots and the grid show them.

import { h } from "../lib/dom.js";
import { capitalise, formatInterval, joinParts } from "../lib/format.js";

/** @type {{ value: Api.BallotRow["answer"], label: string, symbol: string, tone: string }[]} */
export const ANSWERS = [
  { value: "yes", label: "Yes", symbol: "✓", tone: "good" },
  { value: "if_need_be", label: "If need be", symbol: "(✓)", tone: "fair" },
  { value: "no", label: "No", symbol: "✕", tone: "bad" },
];

/** @param {Api.Candidate} candidate */
export const isLong = ({ label, text, facts = [] }) => [label, ...facts].join(" ").length > 50 || Boolean(text);

/**
 * What an answer is about. That of a "yes" or of a person's name is the issue's subject.
 * @param {Room["issues"][number] | undefined} issue @param {string} id
 */
export function findSubject(issue, id) {
  const candidate = issue?.candidates.find((offered) => offered.id === id);
  return issue && "subject" in issue && !candidate?.text ? issue.subject : candidate;
}

/**
 * Whether a candidate's label says no more than its time does.
 * @param {Api.Candidate} candidate @param {string} kind Its issue's.
 */
export const isOnlyTime = ({ start, given_up, attributes }, kind) =>
  kind === "day" && Boolean(start) && !given_up && attributes.categories.every((category) => category === "time");

/** @param {Api.Candidate} candidate @param {string} kind Its issue's. @param {string} timezone */
export function describeOption(candidate, kind, timezone) {
  const { label, text, facts = [], start, end } = candidate;
  const when = start && formatInterval(start, end, timezone);
  if (isOnlyTime(candidate, kind)) return [h("b", when), h("small", joinParts(...facts))];
  return [h("b", capitalise(label)), text && h("p.wording", text), h("small", joinParts(when, ...facts))];
}

/**
 * The answers, as radio buttons.
 * @param {string} name @param {string} [chosen]
 */
export function renderMarks(name, chosen) {
  /** @param {(typeof ANSWERS)[number]} answer */
  const choice = ({ value, label, tone }) =>
    h("label", { class: tone }, h("input", { type: "radio", name, value, checked: value === chosen }), label);
  return h(".marks", ANSWERS.map(choice));
}
