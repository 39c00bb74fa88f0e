// The advice view: the twin ranks options and learns from the user's choice.

import { Problem, get, post } from "../lib/api.js";
import { fill, h } from "../lib/dom.js";
import { actions, bar, button, field, form, input, section, select, tag } from "../lib/widgets.js";
import { formatList, formatNumber, splitItems } from "../lib/format.js";
import { renderReasoning } from "./evidence.js";
import { renderAdviceFields } from "./tools.js";

const RATINGS = [
  ["", "Not rated"],
  ["5", "Love it"],
  ["4", "Like it"],
  ["2.5", "Don’t mind"],
  ["1", "Dislike it"],
  ["0", "Hate it"],
];

/** @param {ViewContext} context */
export async function adviceView({ me, id }) {
  const result = h("div", { tabindex: -1 });
  /** @param {Omit<Api.RecommendationIn, "person">} body @returns {Promise<void>} */
  const rank = async (body) =>
    fill(
      result,
      renderRanking(
        me,
        await post("/recommendations/generate", { body: { person: me.uid, ...body } }),
        result,
        (goal) => rank({ ...body, goal }),
      ),
    ).focus();
  /** @param {Fields} data */
  const recommend = (data) => {
    const options = splitItems(data.get("options"));
    return rank({
      context: data.get("question"),
      options: options.length ? options : null,
      project: data.get("project") || null,
    });
  };
  if (id) {
    const stored = await get("/recommendations/{id}", { id });
    const { context, project, options } = stored;
    /** @param {Api.RecommendationIn["goal"]} goal */
    const refresh = (goal) => rank({ context, project, options, goal });
    return [h("h1", context), fill(result, renderRanking(me, stored, result, refresh))];
  }
  return [
    h("h1", "What would I choose?"),
    h("p.lead", "Your twin proposes or ranks options, and says why. Tell it what you chose, and it learns."),
    h(".card", form(recommend, await renderAdviceFields(me), h("small.thinking", "Your twin is thinking…"))),
    result,
  ];
}

/**
 * @param {Session} me
 * @param {Api.RecommendationsOut} recommendations
 * @param {HTMLDivElement} result
 * @param {(goal: Api.RecommendationIn["goal"]) => Promise<void>} refresh
 */
function renderRanking(me, { id, summary, needs_rating, recommendations, importing, ...response }, result, refresh) {
  const { goal, assumption } = response;
  const why = input("why", { placeholder: "Optional" });
  /** @param {Api.ChoiceIn} choice */
  const choose = async (choice) => {
    const { chosen, recommended, matched } = await post("/recommendations/{id}/choice", {
      id,
      body: {
        ...choice,
        why: why.value.trim() || undefined,
      },
    });
    fill(
      result,
      section(
        chosen && !choice.ratings ? `You chose ${chosen}` : "Thank you",
        matched
          ? "Your twin predicted this."
          : `Your twin ${recommended ? "predicted something else, and " : ""}has learned from it.`,
      ),
    ).focus();
  };
  /** @param {string} option @param {Api.ConstraintCheck[]} checks */
  const openQuestion = (option, checks) => {
    const text = checks
      .map((check) => check.question)
      .filter(Boolean)
      .join(" ");
    /** @param {"yes" | "no"} answer */
    const send = (answer) =>
      post("/recommendations/{id}/answer", { id, body: { option, answer } }).then(() => refresh(goal));
    const buttons = [button("Yes", () => send("yes")), button("No", () => send("no"))];
    return text && h(".stack", { role: "group", "aria-label": text }, h("p", text), actions(buttons));
  };
  const ratings = new Map(recommendations.map(({ option }) => [option, select("rating", RATINGS)]));
  const sendRatings = () => {
    const given = [...ratings].filter(([, { value }]) => value);
    if (!given.length) throw new Problem({ detail: "Rate at least one option." });
    return choose({ ratings: Object.fromEntries(given.map(([option, { value }]) => [option, Number(value)])) });
  };
  /** @param {Api.Recommendation} recommendation */
  const row = ({ option, proposal, score, basis, explanation, certainty, unknowns, evidence, status, checks }) =>
    h(
      "li.stack.entry",
      { "aria-label": option },
      h(
        ".spread",
        h("div", h("h3", option), basis !== "unknown" && h("small", `${formatNumber(score)} of 5`)),
        status === "violated" && tag("ruled out", "bad"),
        status === "unknown" && tag("may not work for you", "fair"),
        button("I chose this", () => choose({ option })),
      ),
      basis !== "unknown" && bar(score / 5),
      proposal && h("p", proposal),
      renderReasoning(me, { explanation, certainty }, evidence),
      openQuestion(option, checks) || (status === "unknown" && h("p", `To check: ${formatList(unknowns)}`)),
      needs_rating && status !== "violated" && field("Your rating", ratings.get(option)),
    );
  return section(
    "Your twin’s advice",
    summary,
    importing && h("p.caution", "Some of your files or messages are still being read, so this may change."),
    assumption &&
      actions(
        h("small", assumption),
        button("Reverse", () => refresh(goal === "take" ? "give_up" : "take")),
      ),
    h(
      ".columns",
      h(
        ".stack",
        h("ul.rows", recommendations.map(row)),
        needs_rating && actions(button("Send my ratings", sendRatings, { class: "primary" })),
      ),
      h(
        ".card.stack",
        field("The reason for your choice", why),
        goal === "take" &&
          form(
            (data) => choose({ words: data.get("words") }),
            field("I chose something else", input("words", { required: true })),
            h("button", "Tell my twin"),
          ),
      ),
    ),
  );
}
