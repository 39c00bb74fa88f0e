// A room's conversation, which grows while the twins debate, and the request for another pass.

import { createConversation } from "../conversation/conversation.js";
import { post } from "../lib/api.js";
import { fill, h, redraw } from "../lib/dom.js";
import { pluralise } from "../lib/format.js";
import { actions, button, toast } from "../lib/widgets.js";
import { renderWithdrawal } from "./position.js";
import { announceChange, hasDebate, isBusy } from "./status.js";

/**
 * Return the `element`, a `shortcut` to it for narrow screens, and `update(state)`.
 * @param {Room} first
 */
export function createDebate({ room_id: id, me, secret }) {
  const { log, composer, show } = createConversation({
    noun: "comment",
    notice: `Everybody in this room sees it with your name${secret ? ", although the poll is secret" : ""}. It is not a vote.`,
    post: (body) => post("/rooms/{id}/messages", { id, body: { ...body, person: me.uid } }).finally(announceChange),
    renderActions: (message) => message.is_yours && renderWithdrawal(id, message),
  });
  const [note, nextPass] = [h("small"), actions()];
  const element = h("section.stack.debate", h("h2", "Conversation"), log, note, composer, nextPass);
  const shortcut = button("", () => element.scrollIntoView(), { class: "to-debate" });
  /** @param {Room} state */
  const update = (state) => {
    const { conversation, status } = state;
    const mayWrite = state.isParticipant && status !== "cancelled";
    const mayAsk = status === "open" && hasDebate(state) && (state.isParticipant || state.may_manage);
    element.hidden = !conversation.length && !mayAsk && (!mayWrite || status === "draft");
    fill(shortcut, `Conversation (${conversation.length}) ↓`).hidden = !conversation.length;
    show(conversation, state.participants, mayWrite);
    fill(note, describeTwins(state));
    redraw(nextPass, [mayAsk, state.passes_left], () => mayAsk && renderPassRequest(state));
  };
  return { element, shortcut, update };
}

/** @param {Room} state */
function describeTwins(state) {
  if (!hasDebate(state)) return "Twins only vote in this room.";
  if (state.status !== "open") return "Twins debate only while the room is open.";
  if (isBusy(state)) return state.progress;
  return state.conversation.length ? "" : "No position has been posted.";
}

/** @param {Room} state */
function renderPassRequest({ room_id, may_manage, passes_left }) {
  if (!may_manage && !passes_left) return h("small", "Only the organiser can start another debate now.");
  const request = async () => {
    await post("/rooms/{id}/passes", { id: room_id }).finally(announceChange);
    toast("The twins will debate again.");
  };
  const limit = !may_manage && ` The group can ask ${pluralise(passes_left, "more time")}.`;
  return [
    button("Ask the twins to debate again", request),
    h("small", "They take in what is new since their last debate.", limit),
  ];
}
