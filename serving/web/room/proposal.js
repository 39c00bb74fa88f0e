// A debate's proposal as people read it: in its room, in the inbox and on an invitation.

import { h } from "../lib/dom.js";
import { dropMarkup, renderMarkdown } from "../lib/markdown.js";
import { tag } from "../lib/widgets.js";
import { renderEnded } from "../plan/lines.js";

/** @type {Record<Api.ImpossibleLine["kind"], string>} */
const LIMITS = {
  time: "somebody’s time",
  money: "a budget",
  hours: "somebody’s hours",
  food: "somebody’s diet",
  access: "somebody’s access needs",
  other: "a hard limit",
};

/** @param {string} text */
const renderItem = (text) => h("li", { dir: "auto" }, text);

/** A planner writes one point on a line. Only its bullet is taken for markup. @param {string} text */
function renderPoints(text) {
  const lines = text.split("\n").filter((line) => line.trim());
  const points = lines.map((line) => line.replace(/^\s*[-*•] +/, ""));
  return h("ul.facts", points.map(renderItem));
}

/**
 * All that an agreement names, with nothing folded: the headline, the decision, its facts and the lines that it ends.
 * A fact that a line states is repeated only to whom it binds, in case the two differ.
 * A planner's words are shown as typed.
 * @param {Api.ShownProposal} proposal @param {string[]} forYou The facts that ask something of the reader.
 */
export function renderProposal({ author, headline, decision, fact_lines, stated_facts, ends, diff }, forYou = []) {
  const addsToHeadline = ![headline, `${headline}.`].includes(dropMarkup(decision));
  const facts = fact_lines.filter((line) => !stated_facts.includes(line) && !forYou.includes(line));
  return [
    h("h2.headline", { dir: "auto" }, headline),
    renderForYou(forYou),
    addsToHeadline && (author === "mediator" ? renderMarkdown(decision) : renderPoints(decision)),
    facts.length > 0 && h(".small-print", h("ul.facts", { "aria-label": "Facts" }, facts.map(renderItem))),
    renderEnded("This ends", ends),
    diff && h("details.markdown", h("summary", "The change in detail"), h("pre", diff)),
  ];
}

/** @param {string} title @param {string[]} lines */
export const renderList = (title, lines) =>
  lines.length > 0 &&
  h(".small-print", h("p.kicker", title), h("ul.facts", { "aria-label": title }, lines.map(renderItem)));

/** @param {string[]} lines What a proposal or a result means for the reader. */
export const renderForYou = (lines) =>
  lines.length > 0 &&
  h(".for-you", h("p.kicker", "For you"), h("ul", { "aria-label": "For you" }, lines.map(renderItem)));

/**
 * The lines that a revision has added and removed. If most are new, the proposal itself is the shorter read.
 * @param {Api.ShownProposal} proposal
 */
export function renderChanges({ headline, decision, fact_lines, added, removed }) {
  const all = [headline, ...decision.split("\n").filter(Boolean), ...fact_lines];
  if (added.length > all.length / 2) return null;
  const lines = [...renderChanged("ins", added), ...renderChanged("del", removed)];
  return lines.length > 0 && h("ul.changes", { "aria-label": "What changed" }, lines);
}

/** @param {"del" | "ins"} change @param {string[]} lines */
function renderChanged(change, lines) {
  const worded = lines.map(dropMarkup).filter(Boolean);
  return worded.map((line) => h("li", { dir: "auto" }, h(change, line)));
}

/** @param {Api.OwnAnswer["twin"]} twin */
export const isAgainst = (twin) => twin === "against" || twin === "impossible";

/**
 * What the reader's twin has against the proposal.
 * @param {Api.OwnAnswer} own
 */
export function renderTwinView({ twin, reasons, objection, response, is_asked_again }) {
  const isOverruled = twin === "against" && response === "agreed";
  if (!isAgainst(twin) || isOverruled || (response === "objected" && !is_asked_again)) return null;
  const title = twin === "against" ? "Your twin is against this" : "Your twin finds this not possible for you";
  return h(
    ".twin-view",
    { role: "group", "aria-label": title },
    h("p", h("b", title), " ", tag("Not shown to the group")),
    h("ul", reasons.map(renderItem)),
    objection && h("small", "“Object” opens its objection, for you to edit and send."),
  );
}

/** @param {Api.ImpossibleLine[]} lines Those of a planner’s proposal. */
export function renderImpossible(lines) {
  /** @param {Api.ImpossibleLine} line */
  const renderLine = ({ text, kind, is_certain }) =>
    h(
      "li",
      h("q", { dir: "auto" }, dropMarkup(text)),
      " ",
      is_certain ? tag(`Conflicts with ${LIMITS[kind]}`, "bad") : tag(`May conflict with ${LIMITS[kind]}`, "fair"),
    );
  return lines.length > 0 && h("ul.twin-view", { "aria-label": "Impossible lines" }, lines.map(renderLine));
}
