// A twin's questions to its person.

import { h } from "../lib/dom.js";
import { actions, button, form, input } from "../lib/widgets.js";
import { capitalise } from "../lib/format.js";

/**
 * One question: a button for each of its `answers`, or without any a field for words.
 * @template {string} Answer
 * @param {Omit<Partial<Api.Question>, "answers"> & { answers?: Answer[] }} question
 * @param {(text: Answer) => unknown} send
 */
export function renderQuestion({ text, answers }, send) {
  const renderTextForm = () =>
    form(
      (data) => send(data.get("words")),
      h(".spread", input("words", { required: true, "aria-label": text }), h("button", "Answer")),
    );
  return h(
    ".stack.question",
    { role: "group", "aria-label": text },
    h("p", text),
    answers.length
      ? actions(answers.map((answer) => button(capitalise(answer), () => send(answer))))
      : renderTextForm(),
  );
}
