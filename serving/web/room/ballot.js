// The ballot on which a person marks each option with yes, if need be, or no.

import { Problem } from "../lib/api.js";
import { h, randomId, redraw } from "../lib/dom.js";
import { field, input } from "../lib/widgets.js";
import { capitalise } from "../lib/format.js";
import { RATINGS, describeOption, isLong, renderMarks } from "./marks.js";

/** @typedef {Pick<Api.OwnBallot, "sections" | "proposal" | "version" | "secret" | "notice">} Paper */

/** `show(paper, timezone)` may be called again: what the person entered is kept, unless its option was edited. */
export function createBallot() {
  const element = h(".stack");
  /** @type {Map<string, string>} */
  const marked = new Map();
  /** @type {Map<string, HTMLInputElement>} */
  const ideas = new Map();
  /** @type {number} */
  let version;
  let isSecret = false;
  /** @type {Api.BallotSection[]} */
  let shown = [];
  /** @type {Paper["proposal"]} */
  let proposal;
  /** @param {string} issue @param {Api.BallotRow} row */
  const keyOf = (issue, { option }) =>
    JSON.stringify([issue, option.id, option.label, option.start, option.end, option.facts]);
  /**
   * A twin's "no", or its "yes" to dropping, may come from a private constraint. A public ballot leaves it unmarked.
   * @param {Api.BallotRow} row
   */
  const prefill = ({ option, suggested }) => {
    const revealing = option.given_up ? "yes" : "no";
    return suggested === revealing && !isSecret ? null : suggested;
  };
  /** @param {string} issue @param {Api.BallotRow} row */
  const findAnswer = (issue, row) => marked.get(keyOf(issue, row)) ?? row.answer ?? prefill(row);

  /** @param {string} issue @param {Api.BallotRow} row @param {string} timezone */
  const renderRow = (issue, row, timezone) => {
    const [name, key] = [randomId(), keyOf(issue, row)];
    if (marked.get(key) === row.answer) marked.delete(key); // Once it is stored, the server says whether it still holds.
    const origin = prefill(row) ? "From your twin" : `Your twin says ${row.suggested} for you`;
    const hint = h("small.suggested", !marked.has(key) && !row.answer && row.suggested && origin);
    /** @param {ControlEvent} event */
    const onchange = ({ target }) => {
      marked.set(key, target.value);
      hint.style.visibility = "hidden";
    };
    return h(
      ".mark-row",
      { class: isLong(row.option) && "long", role: "radiogroup", "aria-label": row.option.label, onchange },
      h("div", describeOption(row.option, timezone), hint),
      renderMarks(name, findAnswer(issue, row)),
    );
  };
  const findProposalAnswer = () => marked.get(proposal?.id) ?? proposal?.answer;
  const renderProposal = () => {
    const { id, label, wording } = proposal;
    const title = `The mediator’s proposal: ${label}`;
    return h(
      ".mark-row.mediated",
      { role: "radiogroup", "aria-label": title, onchange: ({ target }) => marked.set(id, target.value) },
      h("div", h("b", title), h("p.wording", { dir: "auto" }, wording)),
      renderMarks(id, findProposalAnswer(), RATINGS),
      h("small", "“Cannot” rules it out."),
    );
  };
  /** @param {Api.BallotSection} section */
  const renderIdea = ({ issue, rows }) => {
    if (!ideas.has(issue)) ideas.set(issue, input("ideas", { maxlength: 100 }));
    return field(rows.length || proposal ? "Another idea (optional)" : "What do you suggest?", ideas.get(issue));
  };

  /** @param {Api.BallotSection[]} sections @param {string} timezone */
  const render = (sections, timezone) => {
    shown = sections.filter((each) => each.rows.length || each.accepts_ideas);
    /** @param {Api.BallotSection} section */
    const titleOf = (section) => {
      if (section.kind === "assignment") return "Would you take this on?";
      return shown.length > 1 ? capitalise(section.issue) : "What works for you?";
    };
    /** @param {Api.BallotSection} each */
    const renderSection = (each) => [
      each.rows.map((row) => renderRow(each.issue, row, timezone)),
      each.accepts_ideas && renderIdea(each),
    ];
    return [...new Set(shown.map(titleOf))].map((title) =>
      h(
        "fieldset.mark-section",
        h("legend", title),
        shown.filter((each) => titleOf(each) === title).map(renderSection),
      ),
    );
  };

  /** @returns {Api.VoteIn} */
  const read = () => {
    /** @type {Api.VoteIn} */
    const vote = { answers: {}, ideas: {}, version, proposal_id: proposal?.id };
    vote.proposal = RATINGS.find(({ value }) => value === findProposalAnswer())?.value;
    for (const { issue, rows } of shown) {
      const answers = rows.map((row) => [row.option.id, findAnswer(issue, row)]).filter(([, answer]) => answer);
      if (answers.length) vote.answers[issue] = Object.fromEntries(answers);
      const idea = ideas.get(issue)?.value.trim();
      if (idea) vote.ideas[issue] = idea;
    }
    if (!vote.proposal && !Object.keys({ ...vote.answers, ...vote.ideas }).length)
      throw new Problem({ detail: "Give at least one answer." });
    return vote;
  };
  /** @param {Paper} paper @param {string} timezone */
  const show = (paper, timezone) => {
    version = paper.version;
    isSecret = paper.secret;
    proposal = paper.proposal;
    redraw(element, [paper.sections, proposal, paper.notice], () => [
      proposal && renderProposal(),
      render(paper.sections, timezone),
      shown.length > 0 && renderTerms(paper),
    ]);
  };
  const clearIdeas = () => ideas.forEach((control) => (control.value = ""));
  return { element, show, read, clearIdeas, getVersion: () => version, isEmpty: () => !shown.length && !proposal };
}

/** @param {Paper} paper */
function renderTerms({ sections, secret, notice }) {
  const hasSuggestions = sections.flatMap(({ rows }) => rows).some(({ answer, suggested }) => suggested && !answer);
  const terms = [
    notice,
    hasSuggestions &&
      !secret &&
      "A mark from your twin becomes yours when you send it. For what you leave unmarked, your twin answers in secret.",
    sections.some(({ kind }) => kind === "day") &&
      "“No” to a time means “I cannot”. If you would only rather not, choose “If need be”.",
  ];
  return h(
    "ul.ballot-terms",
    terms.map((text) => text && h("li", text)),
  );
}
