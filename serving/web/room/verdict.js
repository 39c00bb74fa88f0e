// What leads in an open room, and what a closed one decided.

import { download } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { actions, bar, button, openFormDialog, personBadge, submitButton, tag } from "../lib/widgets.js";
import { formatNames, isLong } from "../lib/people.js";
import { capitalise, formatList, formatNumber, joinParts } from "../lib/format.js";
import { renderCommitments } from "./debate.js";
import { changeRoom, closeRoom, renderAssumption } from "./manage.js";
import { describeStatus } from "./status.js";
import { renderTaskPlan } from "./task_plan.js";
import { describeTime, isDated } from "./times.js";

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
export function renderStanding(state) {
  const { headline, turnout, verdict } = state;
  const earlier = state.history.findLast(({ closed_by }) => closed_by)?.winner;
  const hasSummary = verdict && (turnout?.answered !== 0 || verdict.outcome === "all_vetoed");
  return h(
    ".card.stack.turnout",
    h("h2", headline),
    state.progress && h("small", { role: "status" }, state.progress),
    hasSummary &&
      verdict.outcome !== "tied" &&
      verdict.summary.wording &&
      h("p.proposal-text", verdict.summary.wording),
    turnout?.expected > 0 && bar(Math.min(1, turnout.answered / turnout.expected)),
    verdict && renderTaskPlan(state),
    hasSummary && [
      renderSummary(verdict),
      renderAssumption(state, verdict.summary.assumption),
      renderBestAttended(state),
    ],
    earlier && h("small", `The vote was reopened. Until it closes again, the earlier decision holds: ${earlier}.`),
    verdict && actions(renderConfirmations(state)),
  );
}

/** @param {Room} state */
export function renderDecision(state) {
  const { status, verdict, action, room_id } = state;
  if (status === "cancelled") return h(".card.notice.bad", h("h2", "Cancelled"), h("p", "Any decision is withdrawn."));
  const [title, tone] = describeStatus(status, verdict);
  const summary = renderSummary(verdict);
  const hasTime = listChoices(state).some(({ candidates }) => candidates.some(isDated));
  const saveEvent = () => download("/rooms/{id}.ics", { id: room_id }, "decision.ics");
  const earlier = state.history.findLast(({ closed_by, winner }) => closed_by && winner && winner !== state.winner);
  return [
    renderWinner(state),
    earlier && h("p", `The vote was reopened. This replaces the earlier decision: ${earlier.winner}.`),
    renderTaskPlan(state),
    verdict.summary.tasks.length > 0 && renderTasks(state, verdict.summary.tasks),
    tone === "good" ? summary : h(".card.notice.stack", { class: tone }, h("h2", title), summary),
    renderAssumption(state, verdict.summary.assumption),
    renderBestAttended(state),
    renderCommitments(state),
    action && h("p", tag(capitalise(action.status), "good"), " ", action.note),
    actions(hasTime && button("Add to my calendar", saveEvent, { class: "primary" }), renderConfirmations(state)),
  ];
}

/** @param {Api.PublicVerdict} verdict */
const renderSummary = ({ summary: { works_for, why, next_step, for_you }, open_questions, pending }) => [
  h(
    ".stack.why",
    [works_for, ...why, next_step].map((sentence) => sentence && h("p", sentence)),
  ),
  open_questions.length > 0 &&
    h(
      "div",
      h("h2.kicker", "Open questions"),
      h(
        "ul",
        { "aria-label": "Open questions" },
        open_questions.map((text) => h("li", text)),
      ),
    ),
  for_you &&
    h(
      "p.for-you",
      for_you,
      " ",
      pending.some(({ kind, person }) => kind === "unread" && person) && [
        h("a", { href: "#/profile" }, "Check them"),
        " ",
      ],
      tag("Only you see this"),
    ),
];

/**
 * The winner's choices. A "yes" has the time of what it agrees to.
 * @param {Room} state
 */
function listChoices({ verdict, issues }) {
  const motions = issues.filter((each) => each.kind === "yes_no");
  return (verdict.winner?.choices ?? []).map(({ issue, candidates }) => {
    const subject = motions.find(({ name }) => name === issue)?.subject;
    return {
      issue,
      candidates: candidates.map((each) => (each.id === "yes" ? { ...subject, label: each.label } : each)),
    };
  });
}

/** @param {Room} state */
function renderWinner(state) {
  const { summary } = state.verdict;
  const drawn = summary.tasks.flatMap((share) => share.tasks);
  /** @param {Api.Candidate} candidate @param {number} index @param {Api.Candidate[]} all */
  const renderCandidate = (candidate, index, all) => {
    const [time, next] = [candidate, all[index + 1] ?? {}].map((each) => describeTime(each, state));
    const wording = candidate.text && h("p.proposal-text", candidate.text);
    return h("dd", candidate.label, wording, time && time !== next && h("small", capitalise(time)));
  };
  const entries = [];
  for (const { issue, candidates } of listChoices(state))
    if (!drawn.includes(issue)) entries.push(h("div", h("dt.kicker", issue), candidates.map(renderCandidate)));
  return entries.length > 0 && h("dl.decision", entries);
}

/** @param {Room} state */
function renderBestAttended(state) {
  /** @param {string} option @param {string} label */
  const accept = (option, label) =>
    openFormDialog(
      `Accept ${label}?`,
      () => closeRoom(state, { accept: option }),
      h("p", "It becomes the decision. Whoever cannot come is told, and is not booked."),
      submitButton("Accept this time"),
    );
  /** @param {Api.PublicAttendance} attendance */
  const renderRow = ({ option, label, cannot_come, misses_others }) =>
    h(
      "li.spread",
      { "aria-label": label },
      h(
        "div",
        h("b", state.labels[option] ?? label),
        h("small", describeMissing(cannot_come.map(state.name), misses_others)),
      ),
      button("Accept", () => accept(option, label)),
    );
  const options = state.verdict.best_attended;
  return (
    state.may_manage && options.length > 0 && h("ul.rows", { "aria-label": "Best attended" }, options.map(renderRow))
  );
}

/** @param {string[]} names @param {boolean} missesOthers People whose votes are not public cannot come. */
function describeMissing(names, missesOthers) {
  if (!names.length) return "Not everybody can come.";
  return `${formatNames(missesOthers ? [...names, "somebody else"] : names)} cannot come.`;
}

/** @param {Room} state */
function renderConfirmations(state) {
  const reasons = state.verdict.pending.map(({ kind }) => kind);
  const confirm = () => changeRoom(state, { confirmed: true });
  return (
    state.may_manage && [
      reasons.includes("unused") && button("Decide without that part", confirm),
      reasons.includes("context") && button("It fits the project’s context", confirm),
    ]
  );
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
      h("tbody", shares.filter(({ tasks }) => tasks.length || !isLong(shares)).map(row)),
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
