// The standing decisions that a room may overturn, and the organiser's answer to whether it does.

import { post } from "../lib/api.js";
import { h, navigate } from "../lib/dom.js";
import { actions, button } from "../lib/widgets.js";

/**
 * A closed room's result says what became of them, so only the organiser's unanswered questions remain,
 * and what later decisions have done to the result itself.
 * @param {Room} state
 */
export function renderPrecedents({ me, room_id, status, may_manage, understanding, superseded }) {
  const isOpen = status === "open" || status === "draft";
  /** @param {Api.DecisionWarning} warning */
  const render = ({ decision, item, text, replaces }) => {
    const question = `${room_id}:supersession:${decision}${item === null ? "" : `:${item}`}`;
    /** @param {string} answer */
    const send = (answer) =>
      post("/people/{uid}/answers", { uid: me.uid, body: { question, answer } }).then(() => navigate());
    return h(
      ".card.notice.fair.stack",
      h("p", text),
      may_manage &&
        decision &&
        actions(
          replaces !== true && button("This replaces it", () => send("yes")),
          replaces !== false && button("It is another matter", () => send("no")),
        ),
    );
  };
  const mayAnswer = may_manage && status === "closed";
  const shown = understanding.decisions.filter(({ replaces }) => isOpen || (mayAnswer && replaces === null));
  return [superseded && h("p.card.notice.fair.superseded", superseded), ...shown.map(render)];
}
