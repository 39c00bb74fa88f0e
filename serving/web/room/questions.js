// The questions that a room has for the reader.

import { findSubject } from "./marks.js";
import { post } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { toast } from "../lib/widgets.js";
import { renderQuestion } from "../twin/questions.js";
import { announceChange } from "./status.js";
import { withLocalTimes } from "./times.js";

/** @param {Room} state @param {Api.Question[]} questions */
export function renderQuestions(state, questions) {
  const { room_id, me, issues } = state;
  /** @param {Api.Question} question */
  const localise = (question) => {
    const issue = issues.find(({ name }) => name === question.issue);
    const about = findSubject(issue, question.candidate);
    const text = withLocalTimes(question.text, about ? [about] : [], state);
    return { ...question, text: about?.text ? `${text} It reads: “${about.text}”` : text };
  };
  /** @param {Api.Question} question */
  const render = (question) => {
    /** @param {string} answer */
    const send = async (answer) => {
      const body = { question: question.id, answer };
      await post("/rooms/{id}/answers/{uid}", { id: room_id, uid: me.uid, body });
      toast("Answer submitted.");
      announceChange();
    };
    return renderQuestion(localise(question), send);
  };
  return h(
    ".card.notice.stack",
    h("h2.kicker", "Questions for you"),
    questions.map(render),
    state.status === "closed" && h("small", "Your answer reopens the vote, and may change the result."),
  );
}
