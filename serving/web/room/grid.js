// The votes that people cast by hand, unless they are secret.

import { h } from "../lib/dom.js";
import { capitalise, formatNumber } from "../lib/format.js";
import { ANSWERS, describeOption } from "./marks.js";

/** @param {Room} state */
export function renderGrid(state) {
  const { voters, rows } = state.grid;
  const heads = ["Option", ...voters.map(state.name)].map((title) => h("th", { scope: "col" }, title));
  /** @param {Api.GridRow} row */
  const renderRow = (row) =>
    h(
      "tr",
      h("th", { scope: "row" }, describeRow(row, state), h("small", describeCounts(row))),
      voters.map((uid) => renderCell(row.votes[uid])),
    );
  return h(
    ".card.stack",
    h("h2", "Votes"),
    h(
      ".vote-grid",
      { role: "region", "aria-label": "Votes", tabindex: 0 },
      h("table", h("thead", h("tr", heads)), h("tbody", rows.map(renderRow))),
    ),
    h("small", "Only votes cast by hand are shown. (✓) means “if need be”."),
  );
}

/** @param {Api.GridRow} row @param {Room} state */
function describeRow({ issue, option, label }, { issues, config }) {
  const candidate = issues.find(({ name }) => name === issue)?.candidates.find(({ id }) => id === option);
  const isTime = candidate?.start && issues.some(({ name, kind }) => name === issue && kind === "day");
  return isTime ? describeOption(candidate, config.proposal.timezone) : h("b", capitalise(label));
}

/** @param {Api.GridRow} row */
function describeCounts(row) {
  const given = ANSWERS.filter(({ value }) => row[value]);
  return given.map(({ value, label }) => `${row[value]} ${label.toLowerCase()}`.replaceAll(" ", "\u00a0")).join(", ");
}

/** @param {Api.GridCell} cell */
function renderCell(cell) {
  if (cell && !cell.answer) return h("td", h("small", `${formatNumber(cell.score)} of 5`));
  const { label = "No answer", symbol = "–", tone } = ANSWERS.find(({ value }) => value === cell?.answer) ?? {};
  return h("td", h("span", { class: tone, role: "img", "aria-label": label, title: label }, symbol));
}
