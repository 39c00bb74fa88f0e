// What a participant can do after voting, or after joining too late to vote.

import { get, path } from "../lib/api.js";
import { h, redraw } from "../lib/dom.js";
import { actions } from "../lib/widgets.js";
import { renderEmailForm } from "../notifications/email.js";
import { isActive } from "./status.js";

const BEFORE_CLOSING = [
  "Next time, let your twin answer",
  "Your twin learns from the votes that you cast on this page. Tell it what never works for you, and it rules that out without saying why.",
];
const AFTER_CLOSING = [
  "Does this work for you?",
  "Tell your twin what never works for you. If the decision breaks one of those limits, you can reopen it without saying why.",
];

/** Return the `element` and `update(state)`, which keeps a half-typed address. */
export function createNextSteps() {
  const [limits, email] = [h(".card.stack"), h(".card.stack")];
  const element = h(".stack", limits, email);
  /** @type {Promise<[Api.ProfileOut, Child]>} */
  let loading;
  /** @param {Room} state */
  const update = async (state) => {
    const { me, room_id, status, winner, voted } = state;
    const isDecided = status === "closed" && Boolean(winner);
    element.hidden = !state.isParticipant || !(isDecided || (isActive(state) && voted.includes(me.uid)));
    if (element.hidden) return;
    loading ??= Promise.all([get("/twin/{uid}/profile", { uid: me.uid }), renderEmailForm(me)]);
    const [{ entries }, fields] = await loading;
    const [title, text] = isDecided ? AFTER_CLOSING : BEFORE_CLOSING;
    const link = h("a.button", { href: path`#/limits/${room_id}` }, "Add allergies, times and budget");
    const missedVote = state.config.wait_for_people && !voted.includes(me.uid);
    if (missedVote || !entries.some(({ hard }) => hard))
      redraw(limits, title, () => [h("h2", title), h("p", text), actions(link)]);
    const offer = isDecided ? "Hear of changes by e-mail" : "Get the result by e-mail";
    if (fields && state.config.wait_for_people) redraw(email, offer, () => [h("h2", offer), fields]);
  };
  return { element, update };
}
