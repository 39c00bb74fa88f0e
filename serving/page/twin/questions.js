// The few things a twin would like to know.

import { get, path, post } from "../lib/api.js";
import { h, redraw } from "../lib/dom.js";
import { actions, button, form, input, toast } from "../lib/widgets.js";
import { capital, count } from "../lib/words.js";

/** One question: a button for each of its `answers`, or without any a field for words. `send(text)`. */
export function question({ text, answers, decisions }, send) {
  const inWords = () =>
    form((data) => send(data.get("words")),
      h(".spread", input("words", { required: true, "aria-label": text }), h("button", "Tell")));
  return h(".stack.question", { role: "group", "aria-label": text },
    h("p", text),
    decisions > 0 && h("small", `Could change ${count(decisions, "open decision")}`),
    answers.length ? actions(answers.map((answer) => button(capital(answer), () => send(answer)))) : inWords());
}

/** A card that fills itself: the view around it does not wait for a twin that sleeps. */
export function questions(me) {
  const card = h(".card.stack.questions");
  const answer = ({ id, answers }) => async (text) => {
    await post(path`twin/${me.uid}/questions/${id}/answer`, answers.length ? { answer: text } : { words: text });
    toast("Your twin will remember that.");
    await load();
  };
  const load = async () => {
    const asked = (await get(path`twin/${me.uid}/questions`)).questions;
    redraw(card, asked, () => asked.length > 0 && [h("h2.kicker", "Your twin asks"), asked.map((each) => question(each, answer(each)))]);
  };
  load();
  return card;
}
