// A number or a date: the ballot's fields, and the number line.

import { fill, h } from "../lib/dom.js";
import { joinParts } from "../lib/format.js";
import { checkbox, field } from "../lib/widgets.js";
import { createQuantityInput, readQuantity } from "../question/number.js";

/** @returns {import("./kinds.js").BallotInput} */
export function createNumberInput() {
  const [element, hint] = [h(".stack"), h("small")];
  let asked = "";
  /** @type {() => Api.VoteIn["figures"][string]} */
  let readFields;

  /** @param {Api.NumberField} number */
  const build = ({ issue, answer }) => {
    const isDate = issue.unit === "date";
    const value = createQuantityInput(isDate, { value: answer.value, min: issue.at_least, max: issue.at_most });
    const [low, high] = [answer.at_least, answer.at_most].map((value) => createQuantityInput(isDate, { value }));
    const shown = checkbox("In a public poll, show my limits and count them exactly", { checked: answer.show_limits });
    const payer = { each: "from each of you", group: "for the whole group", others: "" }[issue.paid_by];
    const range = [
      issue.at_least !== null && `from ${issue.at_least}`,
      issue.at_most !== null && `up to ${issue.at_most}`,
    ];
    fill(
      element,
      field(isDate ? "Your date" : "Your value", value, joinParts(!isDate && issue.unit, payer, ...range)),
      hint,
      h(".pair", field(isDate ? "Not before" : "At least", low), field(isDate ? "Not after" : "At most", high)),
      h("small", "Limits are optional, and bind the whole group. They stay secret and are rounded to the safe side."),
      shown,
    );
    readFields = () => ({
      value: readQuantity(value),
      at_least: readQuantity(low),
      at_most: readQuantity(high),
      show_limits: shown.querySelector("input").checked,
    });
  };
  /** @param {Api.BallotSection} section */
  const render = ({ number }) => {
    const current = JSON.stringify([number.issue, number.answer]);
    if (current !== asked) build(number);
    asked = current;
    fill(hint, number.suggested && `Unless you say otherwise, your twin gives: ${number.suggested}.`);
    return element;
  };
  const read = () => {
    const figures = readFields();
    return (figures.value ?? figures.at_least ?? figures.at_most) === null ? {} : { figures };
  };
  return { title: "What would you choose?", render, read };
}

/** @param {number | string} quantity */
const toNumber = (quantity) => (typeof quantity === "string" ? Date.parse(quantity) : quantity);

/**
 * One row for the result and for each public figure, all on the same axis.
 * @param {Api.NumberPicture} picture @param {Room} state
 */
export function renderNumberLine({ issue, marks, result, label }, state) {
  const points = [result, ...marks.map(({ at }) => at)].filter((each) => each !== null).map(toNumber);
  const [low, high] = [Math.min(...points), Math.max(...points)];
  /** @param {number | string} at */
  const place = (at) => (high > low ? (toNumber(at) - low) / (high - low) : 0.5);
  /** @param {string} name @param {string} text @param {string} role @param {number | string} at */
  const renderRow = (name, text, role, at) =>
    h(
      "li",
      h("span", h("b", name), " ", text),
      h(
        "span.axis",
        { "aria-hidden": "true" },
        result !== null && h("i.result", { "--at": place(result) }),
        h("i", { class: role, "--at": place(at) }),
      ),
    );
  const sorted = marks.toSorted((one, other) => toNumber(one.at) - toNumber(other.at));
  return h(
    ".stack",
    label && state.status === "closed" && h("dl.decision", h("div", h("dt.kicker", issue), h("dd", label))),
    h(
      "ul.number-line",
      { "aria-label": `Number line: ${issue}` },
      label && renderRow("Result", label, "value result", result),
      sorted.map((each) => renderRow(state.name(each.person), each.label, each.role, each.at)),
    ),
  );
}
