// The reader's answer to what leads: Agree or Object, and then what they have answered.

import { put } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { actions, button, quietButton, toast } from "../lib/widgets.js";
import { renderDelegation } from "./ballot.js";
import { announceChange } from "./status.js";

export const ASKED_AGAIN = "This has changed since you answered, so you are asked again.";
export const AGREEMENT_IS_PUBLIC = "Everybody in the room sees who agrees.";

const RECEIPTS = {
  agreed: "You have agreed. If something else leads, you will be asked again.",
  voted: "You have voted.",
  accepted: "You have accepted your ballot.",
  delegated: "You have left this to your twin.",
};

/**
 * What the reader can agree to, if anything.
 * @param {Room} state
 */
export const findLeader = ({ status, isParticipant, result }) =>
  status === "open" && isParticipant && result?.outcome !== "tied" ? result?.winner : null;

/**
 * Whether what leads comes before the ballot. The mediator's proposal always does, as the ballot would only repeat it.
 * @param {Room} state
 */
export function isProposed(state) {
  const leader = findLeader(state);
  return Boolean(leader) && (state.first_step === "agree" || Boolean(leader.wording));
}

/**
 * Whether the reader has the last word among people, and the twins have yet to take it up.
 * @param {Room} state
 */
export const awaitsReply = ({ conversation, is_debate_pending }) =>
  is_debate_pending && Boolean(conversation.findLast(({ kind, text }) => kind === "comment" && text)?.is_yours);

/** @param {string} id The room's. @param {string} uid @param {string} option The ID of what the reader was shown. */
export async function agree(id, uid, option) {
  await put("/rooms/{id}/agreements/{uid}", { id, uid, body: { proposal: option } });
  toast("You have agreed.");
}

export const renderCaution = () => h("p.asked-again", "The twins are taking another look, so this may change.");

/** @param {string[]} lines What a result means for the reader. */
export function renderForYou(lines) {
  const items = lines.map((line) => h("li", line));
  return items.length > 0 && h("ul.for-you", { "aria-label": "For you" }, items);
}

/** @param {Room} state @param {Action} onObject */
export function renderResponse(state, onObject) {
  const { room_id, me, response } = state;
  if (!findLeader(state)) return null;

  const sendAgreement = () => agree(room_id, me.uid, state.result.id).finally(announceChange);
  if (response !== "none") {
    const mayAgree = response !== "agreed" && isProposed(state);
    return actions(
      h("p.answered", { role: "status" }, RECEIPTS[response]),
      mayAgree && quietButton("Agree", sendAgreement),
      (response === "agreed" || mayAgree) && quietButton("Object", onObject),
    );
  }
  if (!isProposed(state)) return actions(button("Agree", sendAgreement), h("small", AGREEMENT_IS_PUBLIC));
  return [
    awaitsReply(state) && h("p.answered", "They have your comment. It is not a vote, so answer once they are done."),
    state.is_asked_again && !awaitsReply(state) && h("p.asked-again", ASKED_AGAIN),
    actions(
      button("Agree", sendAgreement, { class: !state.is_debate_pending && "primary" }),
      button("Object", onObject),
      renderDelegation(room_id, me.uid),
    ),
    h("small", AGREEMENT_IS_PUBLIC),
  ];
}
