// The questions that a room has for the reader.

import { findSubject } from "./marks.js";
import { post } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { checkbox, toast } from "../lib/widgets.js";
import { renderQuestion } from "../twin/questions.js";
import { announceChange } from "./status.js";
import { withLocalTimes } from "./times.js";

/** A box to tick for each limit that the reader's twin only suspects. @param {Api.OwnQuestion} question */
export function createSuspicions({ suspected }) {
  const ids = Object.keys(suspected);
  const boxes = ids.map((id) => checkbox(`“${suspected[id]}” is no limit of mine. Remove it from my profile.`, {}));
  return { boxes, listDismissed: () => ids.filter((_, index) => boxes[index].querySelector(":checked")) };
}

/** @param {Room} state @param {Api.OwnQuestion[]} questions */
export function renderQuestions(state, questions) {
  const { room_id, me, issues } = state;
  /** @param {Api.OwnQuestion} question */
  const localise = (question) => {
    const issue = issues.find(({ name }) => name === question.issue);
    const about = findSubject(issue, question.candidate);
    const text = withLocalTimes(question.text, about ? [about] : [], state);
    return { ...question, text: about?.text ? `${text} It reads: “${about.text}”` : text };
  };
  /** @param {Api.OwnQuestion} question */
  const render = (question) => {
    const suspicions = createSuspicions(question);
    /** @param {string} answer */
    const send = async (answer) => {
      const body = { question: question.id, answer, not_limits: suspicions.listDismissed() };
      await post("/rooms/{id}/answers/{uid}", { id: room_id, uid: me.uid, body });
      toast("Answer submitted.");
      announceChange();
    };
    return renderQuestion(localise(question), send, suspicions.boxes);
  };
  return h(
    ".card.notice.stack",
    h("h2.kicker", "Questions for you"),
    questions.map(render),
    state.status === "closed" && h("small", "Your answer reopens the vote, and may change the result."),
  );
}
