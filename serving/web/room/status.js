// Where a room stands: draft, open, closed or cancelled, and what it waits for.

import { h } from "../lib/dom.js";
import { formatTime, joinParts, pluralise } from "../lib/format.js";
import { tag } from "../lib/widgets.js";

/**
 * The outcomes of parley/outcomes.py: label and tone.
 * @type {Record<Api.RoomSummary["outcome"], TagStyle>}
 */
const OUTCOMES = {
  decided: ["Decided", "good"],
  decided_by_few: ["Decided, but few had an opinion", "fair"],
  tied: ["Tied, so picked at random", "fair"],
  no_opinion: ["Nobody had an opinion", "fair"],
  no_candidates: ["Nobody proposed anything", "fair"],
  all_vetoed: ["Nothing works for everybody", "bad"],
  none_acceptable: ["None of these", "bad"],
  no_quorum: ["Too few answered", "bad"],
  incomplete: ["The count is incomplete", "fair"],
  failed: ["The room failed", "bad"],
  cancelled: ["Cancelled", "bad"],
};
/** @type {Record<Api.RoomState["status"], TagStyle>} */
const STATUSES = { draft: ["Draft"], open: ["Open", "chosen"], closed: ["Closed"], cancelled: ["Cancelled", "bad"] };
/** @type {Record<Api.RoomState["closed_by"], string>} */
const CLOSE_REASONS = {
  twins: "Closed when the twins had finished",
  answered: "Closed when the answers were in",
  organiser: "Closed by the organiser",
  deadline: "Closed at its deadline",
};

/** Make the open room view load its state now. */
export const announceChange = () => dispatchEvent(new Event("room-changed"));

/** @param {Pick<Api.RoomSummary, "status">} room */
export const isActive = ({ status }) => status === "open" || status === "closed";

/** @param {Api.Turnout} turnout */
export const describeTurnout = ({ answered, expected }) =>
  `${expected ? `${answered} of ${expected}` : answered} ${answered === 1 ? "has" : "have"} answered`;

/**
 * Only a closed room is labelled with its outcome.
 * @param {Api.RoomState["status"]} status @param {{ outcome: Api.RoomSummary["outcome"], provisional?: boolean, best_guess?: boolean }} result
 * @returns {TagStyle}
 */
export function describeStatus(status, result) {
  if (status !== "closed" || !result?.outcome) return STATUSES[status];
  if (result.provisional) return ["Provisional", "fair"];
  return result.best_guess ? ["Best guess", "fair"] : OUTCOMES[result.outcome];
}

/** @param {Room} state */
export function renderStatus({ status, verdict, secret, turnout, closes_at, closed_by, phase, unsent_drafts }) {
  const facts = joinParts(
    secret ? "Secret poll" : "Public poll",
    turnout && isActive({ status }) && closed_by !== "answered" && describeTurnout(turnout),
    status === "open" && closes_at && `Closes by ${formatTime(closes_at)}`.replaceAll(" ", "\u00a0"),
    status === "closed" && CLOSE_REASONS[closed_by],
    unsent_drafts > 0 && `${pluralise(unsent_drafts, "draft")} not sent`,
  );
  const isCounting = status === "open" && phase !== "done";
  return [
    tag(...describeStatus(status, verdict)),
    " ",
    h("small", facts),
    " ",
    h("small.counting", { class: !isCounting && "idle" }, "Counting…"),
  ];
}
