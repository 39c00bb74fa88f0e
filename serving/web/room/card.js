// The card on which the reader rates the few options that could change a room's result.

import { Problem, post } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { actions, form, quietButton, toast } from "../lib/widgets.js";
import { ANSWERS, describeOption, findSubject, isLong, renderMarks } from "./marks.js";
import { announceChange } from "./status.js";

/** @type {{ value: Api.BallotRow["answer"] | "cannot", label: string, tone: string }[]} */
const RATINGS = [...ANSWERS, { value: "cannot", label: "Cannot", tone: "bad veto" }];

/** @param {Room} state @param {Api.Question} card */
export function renderCard({ room_id, me, issues, config }, card) {
  /** @param {Omit<Api.AnswerIn, "question">} given */
  const send = async (given) => {
    const body = { question: card.id, ...given };
    await post("/rooms/{id}/answers/{uid}", { id: room_id, uid: me.uid, body });
    element.remove();
    toast(given.ratings ? "Your ratings are in." : "Your twin answers for you.");
    announceChange();
  };
  /** @param {Fields} data */
  const rate = (data) => {
    const given = [...data].map(([label, chosen]) => [label, RATINGS.find(({ value }) => value === chosen).value]);
    if (!given.length) throw new Problem({ detail: "Rate at least one option, or skip." });
    return send({ ratings: Object.fromEntries(given) });
  };
  /** @param {Api.QuestionPart} part */
  const renderRow = ({ issue: name, candidate, label }) => {
    const issue = issues.find((each) => each.name === name);
    const option = { ...findSubject(issue, candidate), label };
    return h(
      ".mark-row",
      { class: isLong(option) && "long", role: "radiogroup", "aria-label": label },
      h("div", describeOption(option, config.proposal.timezone)),
      renderMarks(label, undefined, option.given_up ? ANSWERS : RATINGS),
    );
  };
  const terms = card.text.split("\n").at(-1); // The rows replace the line that lists them.
  const skip = quietButton("Skip", () => send({ answer: card.answers[0] }));
  const element = h(
    ".card.stack.rating-card",
    h("h2", "What works for you?"),
    form(
      rate,
      h(".mark-section", card.parts.map(renderRow)),
      h("small", terms),
      actions(h("button.primary", "Send my ratings"), skip),
    ),
  );
  return element;
}
