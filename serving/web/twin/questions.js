// A twin's questions to its person.

import { get, post } from "../lib/api.js";
import { h, redraw } from "../lib/dom.js";
import { renderFallbacks } from "../lib/fallbacks.js";
import { actions, button, form, input, quietButton } from "../lib/widgets.js";
import { capitalise, pluralise } from "../lib/format.js";

/**
 * One question: a button for each of its `answers`, or without any a field for words. `send(text)`; `skip()` is optional.
 * @template {string} Answer
 * @param {Omit<Partial<Api.Question & Api.TwinQuestion>, "answers"> & { answers?: Answer[] }} question
 * @param {(text: Answer) => unknown} send
 * @param {Action} [skip]
 */
export function renderQuestion({ text, answers, decisions, kind }, send, skip) {
  const renderTextForm = () =>
    form(
      (data) => send(data.get("words")),
      h(
        ".spread",
        input("words", { required: true, "aria-label": text }),
        h("button", "Answer"),
        skip && quietButton("Nothing to add", skip),
      ),
    );
  return h(
    ".stack.question",
    { role: "group", "aria-label": text },
    h("p", text),
    kind === "proposal" && h("small", "Only you see this. The room learns nothing of the idea unless you say yes."),
    decisions > 0 && h("small", `Could change ${pluralise(decisions, "open decision")}`),
    answers.length
      ? actions(answers.map((answer) => button(capitalise(answer), () => send(answer))))
      : renderTextForm(),
  );
}

/**
 * A card that loads in the background, so that the view does not wait for the twin.
 * @param {Session} me
 */
export function renderTwinQuestions(me) {
  const card = h(".card.stack.questions");
  /** @param {Api.TwinQuestion} question @param {Api.TwinAnswerIn} body */
  const answer = async ({ id }, body) => {
    const result = await post("/twin/{uid}/questions/{question}/answer", { uid: me.uid, question: id, body });
    show(
      result,
      h(
        "div",
        { role: "status" },
        h("p", body.words ? describeRecorded(result) : "Recorded your answer."),
        renderFallbacks(result),
      ),
    );
  };
  /** @param {Api.TwinQuestion} item */
  const row = (item) =>
    renderQuestion(
      item,
      (text) => answer(item, item.answers.length ? { answer: text } : { words: text }),
      () => answer(item, { answer: "pass" }),
    );
  /** @param {Api.TwinQuestions} result @param {Child} [status] */
  const show = (result, status) =>
    redraw(card, result, () => [
      status,
      result.questions.length > 0 && [h("h2.kicker", "Your twin asks"), result.questions.map(row)],
    ]);
  get("/twin/{uid}/questions", { uid: me.uid }).then(show);
  return card;
}

/** @param {Api.TwinAnswerOut} answer */
function describeRecorded({ recorded }) {
  if (recorded.length) return `Recorded: ${recorded.map(({ description }) => description).join("; ")}.`;
  return ["Nothing was recorded. If that is wrong, use other words or ", h("a", { href: "#/limits" }, "the form"), "."];
}
