// What the twin opens a new chat with: what has changed, and at most one question.

import { get, post } from "../lib/api.js";
import { fill, h } from "../lib/dom.js";
import { actions, avatar, quietButton } from "../lib/widgets.js";
import { renderAnswerText } from "./answer.js";

const FIRST_WORDS = "I am your twin. Tell me what you like and what never works for you, or ask me something.";

/** Whether a message only stands before a question of the twin. @param {string} id The message's. */
export const isQuestion = (id) => id.startsWith("question-");

/**
 * Return the `element`, which is filled in once the server has answered, and the question that it shows.
 * @param {Session} me @param {boolean} isNew An earlier chat gets only the greeting.
 */
export function renderOpening(me, isNew) {
  const words = h(".stack");
  const element = h(".opening", h("h1", `Hello, ${me.name}.`), words);
  /** @type {Maybe<Api.OpeningQuestion>} */
  let shown = null;

  /** @param {Api.ChatOpening} opening */
  const show = ({ is_empty, news, question }) => {
    shown = question;
    const greeting = is_empty ? FIRST_WORDS : !news.length && !question && "Nothing new. What is on your mind?";
    /** @param {string} id */
    const dismiss = async (id) => {
      await post("/twin/{uid}/opening/{id}", { uid: me.uid, id });
      show({ is_empty, news, question: null });
    };
    fill(
      words,
      greeting && h("p.lead", greeting),
      news.length > 0 && h("ul.card", { "aria-label": "What has changed" }, news.map(renderNews)),
      question && renderQuestion(me, question, () => dismiss(question.id)),
    );
  };
  if (isNew) get("/twin/{uid}/opening", { uid: me.uid }).then(show);
  return { element, getQuestion: () => (element.hidden ? null : shown) };
}

/** @param {Api.PageLink} link */
const renderNews = ({ label, fragment }) => h("li", h("a", { href: fragment, dir: "auto" }, label));

/** @param {Session} me @param {Api.OpeningQuestion} question @param {Action} dismiss */
const renderQuestion = (me, { text }, dismiss) =>
  h(
    "article.answer",
    { "aria-label": "Your twin asks" },
    avatar(me.name),
    h(".stack", renderAnswerText(text), actions(quietButton("Dismiss", dismiss))),
  );
