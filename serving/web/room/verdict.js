// A room's verdict and the actions available on it.

import { download, patch } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { renderFallbacks } from "../lib/fallbacks.js";
import { actions, button, personBadge, tag } from "../lib/widgets.js";
import { formatNames, isLarge } from "../lib/people.js";
import { capitalise, formatList, formatNumber, joinParts } from "../lib/format.js";
import { acceptButton } from "./attendance.js";
import { renderCommitments } from "./debate.js";
import { canManage, correctButton } from "./issues.js";
import { isCancelled } from "./manage.js";
import { describeLocalTime, isDated } from "./times.js";
import { describeTurnout, isLow, renderTurnout } from "./participation.js";
import { voteButton } from "./vote.js";

/**
 * The outcomes of parley/outcomes.py: label and tone.
 * @type {Record<Api.RoomSummary["outcome"], TagStyle>}
 */
const OUTCOMES = {
  decided: ["Decided", "good"],
  decided_by_few: ["Decided, but few had an opinion", "fair"],
  tied: ["Tied, so picked at random", "fair"],
  split: ["Split into groups", "fair"],
  no_opinion: ["Nobody has an opinion yet", "fair"],
  no_candidates: ["Nobody proposed anything", "fair"],
  all_vetoed: ["Every option is ruled out", "bad"],
  no_quorum: ["Too few answered", "bad"],
  failed: ["The room failed", "bad"],
  cancelled: ["Cancelled", "bad"],
};
/** @param {Pick<Api.RoomSummary, "outcome" | "turnout"> & { provisional?: boolean }} summary @returns {TagStyle} */
export const describeOutcome = ({ outcome, provisional, turnout }) =>
  provisional ? ["Provisional", "fair"] : isLow(turnout) ? [describeTurnout(turnout), "fair"] : OUTCOMES[outcome];
/** @type {Record<string, TagStyle>} */
const STATUSES = { in: ["in", "good"], optional: ["optional", "fair"], out: ["out", "bad"] };
/** @type {Record<string, TagStyle>} */
const CONTEXT_STATUSES = {
  violated: ["rules out", "bad"],
  unknown: ["may rule out", "fair"],
  met: ["applied", "good"],
  not_applied: ["not applied", "fair"],
};
const NO_OPINION = 2.5;

/** @param {Room} state */
export function renderVerdict(state) {
  if (isLow(state.verdict.turnout) && !state.verdict.winner)
    return [renderTurnout(state.verdict.turnout, correctButton(state)), renderFallbacks(state.verdict)];
  const {
    winner,
    summary: { why, tasks },
    subgroups,
    changed,
    turnout,
    pending = [],
  } = state.verdict;
  const { action, history } = state;
  const [title, tone] = describeOutcome(state.verdict);
  const assigned = tasks.flatMap((share) => share.tasks);
  /** @param {string} issue */
  const subjectOf = (issue) =>
    state.issues.filter((each) => each.kind === "yes_no").find(({ name }) => name === issue)?.subject;
  const choices = winner?.choices.map(({ issue, candidates }) => ({
    issue,
    candidates: candidates.map((each) => (each.id === "yes" ? { ...subjectOf(issue), label: each.label } : each)),
  }));
  /** @param {Api.Candidate} candidate @param {number} index @param {Api.Candidate[]} all */
  const renderCandidate = (candidate, index, all) => {
    const [time, next] = [candidate, all[index + 1] ?? {}].map((each) => describeLocalTime(each, state));
    return [candidate.label, time && time !== next && h("small", capitalise(time))];
  };
  /** @type {[heading: string, values: Child[]][]} */
  const settled = winner
    ? choices
        .filter(({ issue }) => !assigned.includes(issue))
        .map(({ issue, candidates }) => [issue, candidates.map(renderCandidate)])
    : subgroups.map(({ people, option, label }) => [
        formatNames(people.map(state.name)),
        [state.labels[option] ?? label],
      ]);
  const hasTime = choices?.some(({ candidates }) => candidates.some(isDated));
  return [
    tone !== "good" && h(".card.notice", { class: tone }, h("h2", title), h("p", why.join(" "))),
    settled.length > 0 &&
      h(
        "dl.decision",
        settled.map(([heading, values]) =>
          h(
            "div",
            h("dt.kicker", heading),
            values.map((label) => h("dd", label)),
          ),
        ),
      ),
    tasks.length > 0 && renderTasks(state, tasks),
    tone === "good" && h("p.why", why.join(" ")),
    turnout && !isLow(turnout) && h("small", `${describeTurnout(turnout)}, in person or through their twin.`),
    renderCommitments(state),
    renderFallbacks(state.verdict),
    action && h("p", tag(capitalise(action.status), action.status === "cancelled" ? "bad" : "good"), " ", action.note),
    changed &&
      !isCancelled(state) &&
      h("details", h("summary", `Recounted: ${describeChange(history)}`), h("p", changed)),
    actions(
      hasTime &&
        button("Add to my calendar", () => download("/rooms/{id}.ics", { id: state.room_id }, "decision.ics"), {
          class: "primary",
        }),
      !state.config.expected && voteButton(state),
      pending.some(({ kind }) => kind === "unused") &&
        canManage(state) &&
        button("Decide without that part", () =>
          patch("/rooms/{id}", { id: state.room_id, body: { confirmed: true } }),
        ),
      pending.some(({ kind }) => kind === "context") &&
        canManage(state) &&
        button("It fits the project’s context", () =>
          patch("/rooms/{id}", { id: state.room_id, body: { confirmed: true } }),
        ),
      acceptButton(state),
      correctButton(state),
    ),
  ];
}

/** @param {Api.RoundSummary[]} history */
function describeChange(history) {
  const [before, now] = history.slice(-2).map((round) => round.winner ?? round.outcome);
  if (before === now) return "the result is unchanged";
  return history.findIndex((round) => round.winner) === history.length - 1
    ? "there is now a result"
    : "the result has changed";
}

/** @param {Room} state @param {Api.TaskShare[]} shares */
function renderTasks({ participants }, shares) {
  const hasHours = shares.some(({ hours }) => hours);
  /** @param {Api.TaskShare} share */
  const row = ({ person, name, tasks, hours }) =>
    h(
      "tr",
      h("th", { scope: "row" }, personBadge(name, participants.indexOf(person))),
      h(
        "td",
        tasks.length
          ? h(
              "ul",
              tasks.map((task) => h("li", capitalise(task))),
            )
          : h("small", "No task"),
      ),
      hasHours && h("td", hours && formatNumber(hours)),
    );
  const heads = ["Person", "Tasks", hasHours && "Hours"].map(
    (title) => title && h("th.kicker", { scope: "col" }, title),
  );
  return h(
    ".card.tasks",
    h(
      "table",
      { "aria-label": "Who does what" },
      h("thead", h("tr", heads)),
      h("tbody", shares.filter(({ tasks }) => tasks.length || !isLarge(shares)).map(row)),
    ),
  );
}

/**
 * The words of the project's context that the verdict cites, and the options that they affected.
 * @param {Api.PublicVerdict} verdict
 */
export function renderCitations({ context }) {
  /** @param {Api.ContextCheck[]} checks */
  const row = (checks) => {
    const [{ quote, status, origin, source_file }] = checks;
    return h(
      "li",
      h("p", h("q", quote), " ", h("small", origin === "verdict" ? "An earlier room" : source_file)),
      h("p", tag(...CONTEXT_STATUSES[status]), " ", h("small", formatList(checks.map(({ label }) => label)))),
    );
  };
  return h("ul.rows", [...Map.groupBy(context, ({ quote, status }) => `${status} ${quote}`).values()].map(row));
}

/**
 * For a subset issue, show each candidate with who was for and against it.
 * @param {Room} state
 */
export function renderSubsets({ verdict, name }) {
  /** @param {Api.PublicMember} member */
  const member = ({ label, status, contested, scores, vetoed_by }) => {
    /** @param {string} word @param {string[]} people */
    const side = (word, people) => people.length > 0 && `${word} ${formatNames(people.map(name))}`;
    /** @param {number} sign */
    const who = (sign) =>
      Object.keys(scores).filter((uid) => Math.sign(scores[uid] - NO_OPINION) === sign && !vetoed_by.includes(uid));
    return h(
      "li.card",
      { class: status },
      h("p", h("b", label), " ", tag(...STATUSES[status]), " ", contested && tag("contested")),
      h(
        "small",
        joinParts(
          side("for:", who(1)),
          side("against:", who(-1)),
          side("ruled out by", vetoed_by),
          verdict.ruled_out.includes(label) && "does not work for somebody",
        ),
      ),
    );
  };
  const members = Object.keys(STATUSES).flatMap((status) => verdict.members.filter((each) => each.status === status));
  return h("ul.grid.members", members.map(member));
}
