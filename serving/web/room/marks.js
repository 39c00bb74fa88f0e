// An option and its answers, as ballots, cards and the grid show them.

import { h } from "../lib/dom.js";
import { capitalise, formatInterval, formatWeekday, getViewerZone, joinParts } from "../lib/format.js";

/** @type {{ value: Api.BallotRow["answer"], label: string, symbol: string, tone: string }[]} */
export const ANSWERS = [
  { value: "yes", label: "Yes", symbol: "✓", tone: "good" },
  { value: "if_need_be", label: "If need be", symbol: "(✓)", tone: "fair" },
  { value: "no", label: "No", symbol: "✕", tone: "bad" },
];

/** @type {{ value: Api.BallotRow["answer"] | "cannot", label: string, tone: string }[]} */
export const RATINGS = [...ANSWERS, { value: "cannot", label: "Cannot", tone: "bad veto" }];

/** The label of a day that the server generated: "Monday 4 January 2027, 18:00 to 22:00". */
const GENERATED_DAY = /^\w+day \d+ \w+ \d{4}(, [\d:]+ to [\d:]+)?$/;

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

/** @param {Api.Candidate} candidate @param {string} timezone */
export const describeOption = ({ label, text, facts = [], start, end }, timezone) => {
  const when = start && formatInterval(start, end, timezone);
  const generated = start && GENERATED_DAY.exec(label);
  const title = generated ? formatWeekday(start, generated[1] ? getViewerZone() : timezone) : capitalise(label);
  return [
    h("b", title),
    text && h("p.wording", text),
    h("small", joinParts(when && !title.includes(when) && when, ...facts)),
  ];
};

/**
 * The answers, as radio buttons.
 * @param {string} name @param {string} [chosen] @param {{ value: string, label: string, tone: string }[]} answers
 */
export function renderMarks(name, chosen, answers = ANSWERS) {
  /** @param {(typeof answers)[number]} answer */
  const choice = ({ value, label, tone }) =>
    h("label", { class: tone }, h("input", { type: "radio", name, value, checked: value === chosen }), label);
  return h(".marks", answers.map(choice));
}
