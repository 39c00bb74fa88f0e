// The editor of a question about a number or a target date.

import { h } from "../lib/dom.js";
import { checkbox, field, input, select } from "../lib/widgets.js";

/** @typedef {Pick<Api.IssueRequest, "unit" | "at_least" | "at_most" | "paid_by">} NumberTerms */

const PAYERS = [
  ["", "Not about money or work, or not sure"],
  ["each", "Each of us gives this much"],
  ["group", "We share it equally"],
  ["others", "Others, such as customers"],
];

/** @param {boolean} isDate @param {Attributes} attributes */
export const createQuantityInput = (isDate, attributes) =>
  input("", { type: isDate ? "date" : "number", step: "any", ...attributes });

/** @param {HTMLInputElement} control */
export function readQuantity({ type, value }) {
  if (!value) return null;
  return type === "date" ? value : Number(value);
}

/** @param {NumberTerms} issue */
export function createNumberEditor(issue) {
  let isDate = issue.unit === "date";
  const unit = input("", { maxlength: 40, value: !isDate && issue.unit, placeholder: "EUR per month" });
  const payer = select("", PAYERS, { chosen: issue.paid_by });
  const [low, high] = [issue.at_least, issue.at_most].map((value) => createQuantityInput(isDate, { value }));
  const terms = h(
    ".stack",
    { hidden: isDate },
    field("Unit", unit),
    field("Who pays?", payer, "People's own limits bound only what they pay themselves."),
  );
  const onchange = () => {
    terms.hidden = isDate = !isDate;
    low.type = high.type = isDate ? "date" : "number";
  };
  const element = [
    h("small", "Everybody gives their own value. The middle one wins, within everybody's hard limits."),
    checkbox("It is a target date, such as a launch", { checked: isDate, onchange }),
    terms,
    h(".pair", field("From (optional)", low), field("To (optional)", high)),
  ];
  /** @returns {NumberTerms} */
  const read = () => ({
    unit: isDate ? "date" : unit.value.trim(),
    at_least: readQuantity(low),
    at_most: readQuantity(high),
    paid_by: /** @type {NumberTerms["paid_by"]} */ ((!isDate && payer.value) || null),
  });
  return { element, read };
}
