// The votes that people cast by hand, unless they are secret.

import { h } from "../lib/dom.js";
import { capitalise, formatNumber } from "../lib/format.js";
import { tag } from "../lib/widgets.js";
import { ANSWERS, describeOption } from "./marks.js";

const OWN_ROW = "me"; // stands for a task, or for the "yes" of a yes/no issue

/** @param {Room} state */
export function renderGrid(state) {
  const voters = state.grid.voters.filter((uid) => state.grid.rows.some(({ votes }) => votes[uid]));
  if (!voters.length) return null;

  const { rows } = state.grid;
  const hasGaps = rows.some(({ votes }) => voters.some((uid) => !votes[uid]));
  const heads = ["Option", ...voters.map(state.name)].map((title) => h("th", { scope: "col" }, title));
  /** @param {Api.GridRow} row */
  const renderRow = (row) => {
    const outcome = describeOutcome(row, state);
    const mark = row.ruled_out ? tag("Ruled out", "bad") : outcome && tag(outcome, "chosen");
    const totals = h("small", mark && [mark, " "], describeCounts(row));
    return h(
      "tr",
      { class: outcome && "winner" },
      h("th", { scope: "row" }, describeRow(row, state), totals),
      voters.map((uid) => renderCell(row.votes[uid])),
    );
  };
  return h(
    ".card.stack",
    h("h2", "Votes"),
    h(
      ".vote-grid",
      { role: "region", "aria-label": "Votes", tabindex: 0 },
      h("table", h("thead", h("tr", heads)), h("tbody", rows.map(renderRow))),
    ),
    h(
      "small",
      hasGaps ? "A dash leaves it to that person’s twin, whose ballot is not shown." : "Twins’ ballots are not shown.",
      rows.some((row) => row.if_need_be) && " (✓) means “if need be”.",
    ),
  );
}

/** @param {Api.GridRow} row @param {Room} state */
function describeRow({ issue, option, label }, { issues, config }) {
  const candidate = issues.find(({ name }) => name === issue)?.candidates.find(({ id }) => id === option);
  const isTime = candidate?.start && issues.some(({ name, kind }) => name === issue && kind === "day");
  return isTime ? describeOption(candidate, "day", config.proposal.timezone) : h("b", capitalise(label));
}

/**
 * The mark of a row that is part of the result. That of a task is who gets it.
 * @param {Api.GridRow} row @param {Room} state
 */
function describeOutcome({ issue, option }, { result, status, issues }) {
  const winner = result?.winner;
  if (!winner || (status === "open" && result.outcome === "tied")) return "";
  const mark = status === "closed" ? "Chosen" : "Leads";
  const chosen = winner.choices.find((choice) => choice.issue === issue)?.candidates ?? [];
  if (chosen.some(({ id }) => id === option)) return mark;
  if (option !== OWN_ROW) return "";
  const isTask = issues.some(({ name, kind }) => name === issue && kind === "assignment");
  if (isTask) return chosen[0]?.label;
  return chosen.some(({ id }) => id === "yes") ? mark : "";
}

/** @param {Api.GridRow} row */
function describeCounts(row) {
  const given = ANSWERS.filter(({ value }) => row[value]);
  return given.map(({ value, label }) => `${row[value]} ${label.toLowerCase()}`.replaceAll(" ", "\u00a0")).join(", ");
}

/** @param {Api.GridCell} cell */
function renderCell(cell) {
  if (cell && !cell.answer) return h("td", h("small", `${formatNumber(cell.score)} of 5`));
  const {
    label = "Left to their twin",
    symbol = "–",
    tone,
  } = ANSWERS.find(({ value }) => value === cell?.answer) ?? {};
  return h("td", h("span", { class: tone, role: "img", "aria-label": label, title: label }, symbol));
}
