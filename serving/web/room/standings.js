// The score table: options by people.

import { h } from "../lib/dom.js";
import { bar, hue, personBadge, quietButton, tag } from "../lib/widgets.js";
import { isLong } from "../lib/people.js";
import { formatList, formatNumber, formatPercent, joinParts } from "../lib/format.js";

const INITIAL_ROWS = 5;

/** @param {Api.PublicBallot} ballot @param {string} option */
const findRating = (ballot, option) => ballot?.ratings.find((rating) => rating.option === option);

/** @param {Room} state @param {string} uid */
const findBallot = ({ ballots }, uid) => ballots.find(({ person }) => person === uid);

/** @param {Room} state @param {string} option */
const findTotal = ({ totals }, option) => totals.find((total) => total.option === option);

/**
 * Whether a person may have cast a ballot that the reader may not see. There are totals once all are in.
 * @param {Room} state @param {string} uid
 */
const isSecret = (state, uid) =>
  state.totals.length > 0 && !findBallot(state, uid) && (state.secret || hasVoted(state, uid));
/** @param {Room} state @param {string} uid */
const hasVoted = ({ timeline, round }, uid) =>
  timeline.some((step) => step.kind === "ballot" && step.round === round && step.person === uid);
/** @param {Room} state */
const hasTotals = (state) =>
  isLong(state.participants) ? state.totals.length > 0 : state.participants.some((uid) => isSecret(state, uid));

/**
 * The people who have a column. If there are too many, only the reader has one.
 * @param {Room} state
 */
const listColumns = ({ participants, me }) =>
  isLong(participants) ? participants.filter((uid) => uid === me.uid) : participants;

/**
 * Ids of the options: the winner, then by total and by visible points, and those that are ruled out last.
 * @param {Room} state
 */
export function rankOptions(state) {
  /** @param {string} id */
  const points = (id) =>
    listColumns(state).reduce((sum, uid) => sum + (findRating(findBallot(state, uid), id)?.score ?? 0), 0);
  /** @param {string} id */
  const sortKey = (id) => {
    const total = findTotal(state, id);
    return id === state.verdict?.winner?.id ? Infinity : total?.ruled_out ? -1 : (total?.mean_score ?? 0);
  };
  return state.options
    .map(({ id }) => id)
    .sort((one, other) => sortKey(other) - sortKey(one) || points(other) - points(one));
}

/** @param {Room} state */
export function renderStandings(state) {
  const rows = rankOptions(state).map((option) => renderRow(state, option));
  const body = h("tbody", rows.slice(0, INITIAL_ROWS));
  const more = quietButton(`All ${rows.length} options`, () => {
    body.append(...rows.slice(INITIAL_ROWS));
    more.remove();
  });
  /** @param {string} uid @param {number} index */
  const head = (uid, index) => h("th", { scope: "col" }, personBadge(state.name(uid), index));
  const heads = [hasTotals(state) && h("th", { scope: "col" }, "Everybody"), listColumns(state).map(head)];
  return h(
    "div",
    h("p.lead", describeTable(state)),
    h(
      ".card.standings",
      h("table", h("thead", h("tr", h("th", { scope: "col" }, "Option"), heads)), body),
      rows.length > INITIAL_ROWS && more,
    ),
  );
}

/** @param {Room} state */
function describeTable(state) {
  const step = state.totals.find(({ mean_score }) => mean_score !== null)?.step;
  const totals = step
    ? `Averages are rounded to steps of ${formatNumber(step)}.`
    : "No averages are shown, because they could reveal a secret ballot.";
  return [
    "From 0 to 5; 2.5 is no opinion.",

    !hasTotals(state) ? "Open an option to see why." : step !== 0 && totals,
    findBallot(state, state.me.uid)?.secret && "Only you see your own scores.",
  ]
    .filter(Boolean)
    .join(" ");
}

/** @param {Api.OptionTotal} total */
function renderTotal({ ruled_out, mean_score, step }) {
  if (ruled_out) return tag("ruled out", "bad");
  if (mean_score === null) return h("small", "not ruled out");
  return [
    h(".score", bar(mean_score / 5), h("b", formatNumber(mean_score))),
    h("small", step ? "rough average" : "average"),
  ];
}

/** @param {Room} state @param {string} option */
function renderRow(state, option) {
  const won = option === state.verdict?.winner?.id;
  const reasons = listColumns(state)
    .map((uid) => renderReason(state.name(uid), findRating(findBallot(state, uid), option)))
    .filter(Boolean);
  const label = [
    h("span.option", state.labels[option]),
    " ",
    won && tag(state.status === "open" ? "leads" : "chosen", "chosen"),
  ];
  return h(
    "tr",
    { class: won && "won" },
    h(
      "th",
      { scope: "row", "aria-label": state.labels[option] },
      reasons.length ? h("details", { id: `why-${option}` }, h("summary", label), h("ul", reasons)) : label,
    ),
    hasTotals(state) && h("td.total", { "data-name": "Everybody" }, renderTotal(findTotal(state, option))),
    listColumns(state).map((uid, index) =>
      h("td", { class: hue(index), "data-name": state.name(uid) }, renderCell(state, uid, option)),
    ),
  );
}

/** @param {string} name @param {Api.PublicRating} rating */
function renderReason(name, rating) {
  const reason =
    rating &&
    (rating.veto?.reason ??
      joinParts(rating.reasons.join(", "), rating.unknowns.length && `not known: ${formatList(rating.unknowns)}`));
  return reason && h("li", h("small", h("b", name), " ", reason));
}

/** @param {{predicted: boolean, basis: string, confidence: number}} rating */
function describeCertainty({ predicted, basis, confidence }) {
  if (predicted) return `predicted, ${formatPercent(confidence)} sure`;
  if (basis === "inferred") return `inferred, ${formatPercent(confidence)} sure`;
  return basis === "unknown" ? "no opinion" : "";
}

/** @param {Room} state @param {string} uid @param {string} option */
function renderCell(state, uid, option) {
  const ballot = findBallot(state, uid);
  const rating = findRating(ballot, option);
  if (!rating) return renderHiddenCell(state, uid);
  if (rating.veto) return tag("ruled out", "bad");

  return [
    h(".score", bar(rating.score / 5), h("b", formatNumber(rating.score))),
    h("small", joinParts(ballot.own && "own vote", describeCertainty(rating))),
    rating.unknown_constraints.length > 0 && tag("may not work", "fair"),
  ];
}

/** @param {Room} state @param {string} uid */
function renderHiddenCell(state, uid) {
  if (isSecret(state, uid)) return h("small", "secret");
  if (state.absences.some(({ person }) => person === uid)) return tag("absent", "fair");
  return h("small", "no vote");
}
