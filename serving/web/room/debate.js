// A room's conversation, which grows while the twins debate, and the request for another pass.

import { createConversation, hideButton } from "../conversation/conversation.js";
import { path, post } from "../lib/api.js";
import { fill, h, redraw } from "../lib/dom.js";
import { pluralise } from "../lib/format.js";
import { actions, button, toast } from "../lib/widgets.js";
import { renderWithdrawal } from "./withdrawal.js";
import { announceChange, hasDebate, isBusy } from "./status.js";

/**
 * Return the `element` and `update(state)`. On a phone, it has only the latest message until the reader wants more.
 * @param {Room} first
 */
export function createDebate({ room_id: id, me, config, may_manage }) {
  const { log, composer, show } = createConversation({
    noun: "comment",
    notice: `Everybody in this room sees it with your name${config.is_secret ? ", although votes are secret" : ""}. Your twin learns from it. It is not a vote.`,
    post: (body) => post("/rooms/{id}/messages", { id, body: { ...body, person: me.uid } }).finally(announceChange),
    renderActions: (message) =>
      message.is_yours ? renderWithdrawal(id, message) : may_manage && renderHiding(id, message),
  });
  const note = h("small");
  const nextPass = actions();
  const expand = button("", () => element.classList.remove("short"), { class: "expand" });
  const element = h("section.stack.debate.short", h("h2", "Conversation"), log, expand, note, composer, nextPass);
  /** @param {Room} state */
  const update = (state) => {
    const { conversation, status } = state;
    const mayWrite = state.isParticipant && status !== "cancelled";
    const mayAsk = status === "open" && hasDebate(state) && (state.isParticipant || state.may_manage);
    element.hidden = !conversation.length && !mayAsk && (!mayWrite || status === "draft");
    fill(expand, describeRest(conversation.length, mayWrite));
    show(conversation, state.participants, mayWrite);
    redraw(note, [describeTwins(state), isSilent(state)], () => [
      describeTwins(state),
      isSilent(state) && [" ", h("a", { href: path`#/room-sharing/${id}` }, "Let your twin speak for you")],
    ]);
    redraw(nextPass, [mayAsk, state.passes_left], () => mayAsk && renderPassRequest(state));
  };
  return { element, update };
}

/** @param {string} room @param {Api.PublicMessage} message */
function renderHiding(room, { id, kind, voice }) {
  const silence = voice === "twin" ? ` That twin posts no other ${kind} here.` : "";
  return hideButton(
    kind,
    `It disappears, with what an AI wrote after it, and the record is written again. Votes, vetoes and an adopted decision stay.${silence}`,
    () => post("/rooms/{id}/messages/{message}/hide", { id: room, message: id }).finally(announceChange),
  );
}

/** @param {number} messages @param {boolean} mayWrite */
function describeRest(messages, mayWrite) {
  if (messages > 1) return `Read all ${messages}${mayWrite ? ", or comment" : ""}`;
  return mayWrite ? "Write a comment" : "Show all";
}

/** @param {Room} state */
const isSilent = ({ status, debate }) => status === "open" && debate?.mode === "only_vote";

/** @param {Room} state */
function describeTwins(state) {
  if (!hasDebate(state)) return "Twins only vote in this room.";
  if (state.status !== "open") return "";
  if (isBusy(state)) return state.progress.text;
  if (state.next_pass_at) return "The twins will debate the new comments in a moment. What they propose may change.";
  return state.conversation.length ? "" : "No position has been posted.";
}

/** @param {Room} state */
function renderPassRequest({ room_id, may_manage, passes_left }) {
  if (!may_manage && !passes_left) return h("small", "Only the organiser can start another debate now.");
  const request = async () => {
    await post("/rooms/{id}/passes", { id: room_id }).finally(announceChange);
    toast("The twins will debate again.");
  };
  const limit = !may_manage && ` Participants can ask ${pluralise(passes_left, "more time")}.`;
  return [
    button("Ask the twins to debate again", request),
    h("small", "They take in what is new since their last debate.", limit),
  ];
}
