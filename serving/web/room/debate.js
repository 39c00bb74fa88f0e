// A room's conversation, which grows while the twins debate.

import { createConversation, hideButton } from "../conversation/conversation.js";
import { path, post } from "../lib/api.js";
import { h, redraw } from "../lib/dom.js";
import { renderPositionButton } from "./position.js";
import { renderChanges } from "./proposal.js";
import { announceChange, isBusy } from "./status.js";
import { renderWithdrawal } from "./withdrawal.js";

/**
 * Return the `element`, the place `belowMessages`, and `update(state)`.
 * @param {Room} first @param {Action} onComment
 */
export function createDebate({ room_id: id, me, config, may_manage }, onComment) {
  /** @param {Api.PublicMessage} message */
  const renderActions = (message) => {
    if (message.is_yours) return renderWithdrawal(id, message);
    return may_manage && Boolean(message.author) && renderHiding(id, message);
  };
  const { log, composer, show } = createConversation({
    noun: "comment",
    notice: `Everybody in this room sees it with your name${config.is_secret ? ", although votes are secret" : ""}. Your twin learns from it${config.open_to_members && !config.question.admits_guests ? ", and may repeat it in this project" : ""}. It is not a vote.`,
    post: (body) =>
      post("/rooms/{id}/messages", { id, body: { ...body, person: me.uid } })
        .then(onComment)
        .finally(announceChange),
    renderActions,
  });
  const changes = h(".revision");
  const belowMessages = h(".if-filled", { "aria-live": "polite" });
  const note = h("small");
  const step = h("p.step", { role: "status" });
  const element = h("section.stack.debate", h("h2", "Conversation"), log, belowMessages, step, note, composer);
  /** @param {Room} state */
  const update = (state) => {
    const { conversation, status, debate } = state;
    const mayWrite = state.isParticipant && status !== "cancelled";
    element.hidden = !conversation.length && !isDebating(state) && (!mayWrite || status === "draft");
    redraw(step, state.progress.text, () => state.progress.text);
    show(conversation, state.participants, mayWrite);
    redraw(note, [isSilent(state), hadNothingToSay(state)], () => renderNote(state));

    const proposal = debate?.proposal;
    const post = conversation.findLast(({ kind, text }) => kind === "proposal" && text === proposal?.headline);
    const showsChanges = post && !(status === "open" && debate.you?.is_asked_again); // Then the proposal has them.
    redraw(changes, showsChanges && proposal, () => showsChanges && renderChanges(proposal));
    if (post) log.querySelector(`#message-${post.id} .speech`).append(changes);
  };
  return { element, belowMessages, update };
}

/** Whether the twins are at work on a first proposal. @param {Room} state */
export const isDebating = (state) => isBusy(state) && Boolean(state.debate) && !state.debate.proposal;

/** @param {string} room @param {Api.PublicMessage} message */
function renderHiding(room, { id, kind, voice }) {
  const silence = voice === "twin" ? ` That twin posts no other ${kind} here.` : "";
  return hideButton(
    kind,
    `It disappears, with what an AI wrote after it, including any revision. Votes, vetoes and an adopted decision stay.${silence}`,
    () => post("/rooms/{id}/messages/{message}/hide", { id: room, message: id }).finally(announceChange),
  );
}

/** @param {Room} state */
const isSilent = ({ status, you }) => status === "open" && you.debate?.mode === "only_vote";

/** @param {Room} state */
function hadNothingToSay({ status, you, conversation }) {
  const maySpeak = status === "open" && you.debate?.mode === "speak_for_me";
  return maySpeak && !conversation.some(({ is_yours }) => is_yours);
}

/** @param {Room} state */
function renderNote(state) {
  return [
    hadNothingToSay(state) && ["Your twin has posted nothing on this. ", renderPositionButton(state)],
    isSilent(state) && h("a", { href: path`#/room-sharing/${state.room_id}` }, "Let your twin speak for you"),
  ];
}
