// The votes that people cast by hand, unless they are secret.

import { h } from "../lib/dom.js";
import { formatNumber } from "../lib/format.js";
import { tag } from "../lib/widgets.js";
import { ANSWERS, describeOption, getLabel, listRows } from "./marks.js";

/** @param {Room} state @param {NonNullable<Room["poll"]>} poll */
export function renderGrid(state, poll) {
  const rows = poll.lists.flatMap((listed) => listRows(listed).map((row) => ({ listed, row })));
  const voters = poll.voters.filter((uid) => rows.some(({ row }) => row.marks[uid]));
  if (!voters.length) return null;

  const hasGaps = rows.some(({ row }) => voters.some((uid) => !row.marks[uid]));
  const heads = ["Option", ...voters.map(state.name)].map((title) => h("th", { scope: "col" }, title));
  /** @param {(typeof rows)[number]} entry */
  const renderRow = ({ listed, row }) => {
    const outcome = describeOutcome(listed, row, state);
    const mark = outcome ? tag(outcome, "chosen") : row.set_aside === "vetoed" && tag("Ruled out", "bad");
    const totals = h("small", mark && [mark, " "], describeCounts(row));
    return h(
      "tr",
      { class: outcome && "winner" },
      h("th", { scope: "row" }, describeOption(row, listed, state.config.question.timezone), totals),
      voters.map((uid) => renderCell(row.marks[uid])),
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
      hasGaps ? "A dash leaves it to that person’s twin, whose view is not shown." : "Twins’ views are not shown.",
      rows.some(({ row }) => countAnswers(row, "if_need_be")) && " (✓) means “if need be”.",
    ),
  );
}

/**
 * The mark of a row that is part of the result. That of a task is who gets it.
 * @param {Api.PollList} listed @param {Api.PollRow} row @param {Room} state
 */
function describeOutcome(listed, { option, is_picked }, { result, status, name, participants }) {
  if (!is_picked || (status === "open" && listed.outcome === "tied")) return "";
  if (listed.kind !== "tasks") return status === "closed" ? "Chosen" : "Leads";
  const adopted = result?.adopted.find((other) => getLabel(other) === getLabel(option));
  if (!adopted) return "";
  const { owner } = adopted.facts.tasks[0];
  return owner && participants.includes(owner) ? name(owner) : "No owner";
}

/** @param {Api.PollRow} row @param {Api.GridCell["answer"]} value */
const countAnswers = ({ marks }, value) => Object.values(marks).filter(({ answer }) => answer === value).length;

/** @param {Api.PollRow} row */
function describeCounts(row) {
  const given = ANSWERS.filter(({ value }) => countAnswers(row, value));
  const counts = given.map(({ value, label }) => `${countAnswers(row, value)} ${label.toLowerCase()}`);
  return counts.map((count) => count.replaceAll(" ", "\u00a0")).join(", ");
}

/** @param {Api.GridCell} cell */
function renderCell(cell) {
  if (cell && !cell.answer) return h("td", h("small", `${formatNumber(cell.rating)} of 5`));
  const {
    label = "Left to their twin",
    symbol = "–",
    tone,
  } = ANSWERS.find(({ value }) => value === cell?.answer) ?? {};
  return h("td", h("span", { class: tone, role: "img", "aria-label": label, title: label }, symbol));
}
