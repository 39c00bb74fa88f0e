// The advice view: the twin ranks options and learns from the user's choice.

import { post } from "../lib/api.js";
import { fill, h } from "../lib/dom.js";
import { renderFallbacks } from "../lib/fallbacks.js";
import { bar, button, field, form, input, section, submitButton, tag } from "../lib/widgets.js";
import { capitalise, formatList, formatNumber, formatPercent, joinParts, splitItems } from "../lib/format.js";
import { renderQuotes } from "./evidence.js";
import { renderQuestion } from "./questions.js";
import { listProjects, projectField } from "./tools.js";

/** @param {ViewContext} context */
export async function adviceView({ me }) {
  const projects = await listProjects(me);
  const result = h("div", { tabindex: -1 });
  /** @param {Omit<Api.RecommendationIn, "person">} body @returns {Promise<void>} */
  const rank = async (body) =>
    fill(
      result,
      renderRanking(me, await post("/recommendations/generate", { body: { person: me.uid, ...body } }), result, () =>
        rank(body),
      ),
    ).focus();
  /** @param {Fields} data */
  const recommend = (data) => {
    const options = splitItems(data.get("options"));
    return rank({
      context: data.get("context"),
      options: options.length ? options : null,
      project: data.get("project") || null,
    });
  };
  return [
    h("h1", "What would I choose?"),
    h("p.lead", "Your twin ranks the options and says why. Tell it what you then chose, and it does better next time."),
    h(
      ".card",
      form(
        recommend,
        field(
          "What are you choosing?",
          input("context", { required: true, maxlength: 4000, placeholder: "Dinner on Friday" }),
        ),
        field(
          "Options",
          h("textarea", { name: "options", rows: 3 }),
          "One per line. Leave empty to get suggestions from your profile.",
        ),
        projectField(projects),
        submitButton("Ask for advice"),
      ),
    ),
    projects.length > 0 &&
      h(
        "p",
        "For advice on what a project is deciding, choose “Explain a decision” in the ",
        h("a", { href: "#/chat" }, "conversation with your twin"),
        ".",
      ),
    result,
  ];
}

/**
 * @param {Session} me
 * @param {Api.RecommendationsOut} recommendations
 * @param {HTMLDivElement} result
 * @param {Action} refresh
 */
function renderRanking(me, { id, recommendations, importing, ...response }, result, refresh) {
  const why = input("why", { placeholder: "Optional" });
  /** @param {Api.ChoiceIn} choice */
  const choose = async (choice) => {
    const { chosen, matched } = await post("/recommendations/{id}/choice", {
      id,
      body: {
        ...choice,
        why: why.value.trim() || undefined,
      },
    });
    fill(
      result,
      section(
        `You chose ${chosen}`,
        matched ? "Your twin predicted this." : "Your twin predicted something else, and has learned from it.",
      ),
    ).focus();
  };
  /** @param {string} option @param {Api.ConstraintCheck[]} checks */
  const openQuestion = (option, checks) => {
    const text = checks
      .map((check) => check.question)
      .filter(Boolean)
      .join(" ");
    return (
      text &&
      renderQuestion({ text, answers: ["yes", "no"] }, (answer) =>
        post("/recommendations/{id}/answer", { id, body: { option, answer } }).then(refresh),
      )
    );
  };
  /** @param {Api.Recommendation} recommendation */
  const row = ({ option, score, confidence, reasons, unknowns, evidence, status, checks }) =>
    h(
      "li.stack.entry",
      { "aria-label": option },
      h(
        ".spread",
        h(
          "div",
          h("h3", option),
          h("small", joinParts(`${formatNumber(score)} of 5`, `${formatPercent(confidence)} confidence`)),
        ),
        status === "violated" && tag("ruled out", "bad"),
        status === "unknown" && tag("may not work for you", "fair"),
        button("I chose this", () => choose({ option })),
      ),
      bar(score / 5),
      h("p", capitalise(joinParts(...reasons, unknowns.length && `not known: ${formatList(unknowns)}`))),
      openQuestion(option, checks),
      renderQuotes(me, evidence, 2),
    );
  return section(
    "Your twin’s ranking",
    !recommendations.length &&
      "Nothing in your profile fits this question. List some options, and your twin will rank them.",
    importing && h("p.fallback", "Some of your files are still being imported, so this may change."),
    renderFallbacks(response),
    h(
      ".columns",
      h("div", h("ol.rows", recommendations.map(row))),
      h(
        ".card.stack",
        field("The reason for your choice", why),
        form(
          (data) => choose({ words: data.get("words") }),
          field("I chose something else", input("words", { required: true })),
          h("button", "Tell my twin"),
        ),
      ),
    ),
  );
}
