// A room's verdict and the actions available on it.

import { download, path, put } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { renderFallbacks } from "../lib/fallbacks.js";
import { actions, button, section, tag } from "../lib/widgets.js";
import { capitalise, formatList, joinParts } from "../lib/format.js";
import { canManage, correctButton } from "./issues.js";
import { isCancelled } from "./manage.js";
import { voteButton } from "./vote.js";

/** The outcomes of parley/outcomes.py: label and tone. */
const OUTCOMES = {
  decided: ["Decided", "good"],
  decided_by_few: ["Decided, but few had an opinion", "fair"],
  tied: ["Tied, so picked at random", "fair"],
  split: ["Split into groups", "fair"],
  no_opinion: ["Nobody has an opinion yet", "fair"],
  no_candidates: ["Nobody proposed anything", "fair"],
  all_vetoed: ["Every option is ruled out", "bad"],
  no_quorum: ["Too few answered", "bad"],
  set_aside: ["The room failed", "bad"],
  cancelled: ["Cancelled", "bad"],
};
export const describeOutcome = ({ outcome, provisional }) => (provisional ? ["Provisional", "fair"] : OUTCOMES[outcome]);
const STATUSES = { in: ["in", "good"], optional: ["optional", "fair"], out: ["out", "bad"] };
const NO_OPINION = 2.5;

export function renderVerdict(state) {
  const { winner, explanation, subgroups, changed, pending = [] } = state.verdict;
  const { action, history } = state;
  const [before, now] = history.slice(-2).map((round) => round.winner ?? round.outcome);
  const [title, tone] = describeOutcome(state.verdict);
  const settled = winner
    ? winner.choices.map(({ issue, candidates }) => [issue, candidates.map(({ label }) => label)])
    : subgroups.map(({ people, label }) => [formatList(people.map(state.name)), [label]]);
  const hasTime = winner?.choices.some(({ candidates }) => candidates.some(({ start }) => start));
  return [
    tone !== "good" && h(".card.notice", { class: tone }, h("h2", title), pending.length ? pending.map((each) => describePending(state, each)) : h("p", explanation)),
    settled.length > 0 && h("dl.decision", settled.map(([heading, values]) => h("div", h("dt.kicker", heading), values.map((label) => h("dd", label))))),
    renderFallbacks(state.verdict),
    action && h("p", tag(capitalise(action.status), action.status === "cancelled" ? "bad" : "good"), " ", action.note),
    changed && !isCancelled(state) && h("details", h("summary", `Recounted: the result ${before === now ? "is unchanged" : "has changed"}`), h("p", changed)),
    actions(
      hasTime && button("Add to my calendar", () => download(path`rooms/${state.room_id}.ics`, "decision.ics"), { class: "primary" }),
      voteButton(state),
      pending.some(({ kind }) => kind === "unused") && canManage(state) && button("Decide without that part", () => put(path`rooms/${state.room_id}/understanding`, {})),
      correctButton(state)),
  ];
}

/** Why a verdict is provisional. */
function describePending({ name, understanding }, { kind, person }) {
  return h("p", {
    constraint: `This may not be possible for ${person ? name(person) : "somebody"}, who has been asked.`,
    import: `${name(person)}’s files are still being imported. The votes are recounted afterwards.`,
    absent: `${name(person)}’s twin did not answer, so their limits were not checked.`,
    unused: `Part of the question was not used: ${formatList((understanding.unused ?? []).map((part) => `“${part}”`))}`,
  }[kind]);
}

/** For a subset issue, show each candidate with who was for and against it. */
export function renderSubsets({ verdict, name }) {
  const member = ({ label, status, contested, scores, vetoed_by }) => {
    const side = (word, people) => people.length > 0 && `${word} ${formatList(people.map(name))}`;
    const who = (sign) => Object.keys(scores).filter((uid) => Math.sign(scores[uid] - NO_OPINION) === sign && !vetoed_by.includes(uid));
    return h("li.card", { class: status },
      h("p", h("b", label), " ", tag(...STATUSES[status]), " ", contested && tag("contested")),
      h("small", joinParts(side("for:", who(1)), side("against:", who(-1)), side("ruled out by", vetoed_by), verdict.ruled_out.includes(label) && "does not work for somebody")));
  };
  const members = Object.keys(STATUSES).flatMap((status) => verdict.members.filter((each) => each.status === status));
  return section("Item by item", "", h("ul.grid.members", members.map(member)));
}
