// A room's conversation, which grows while the twins debate, and the request for another pass.

import { createConversation, hideButton } from "../conversation/conversation.js";
import { path, post } from "../lib/api.js";
import { h, redraw } from "../lib/dom.js";
import { pluralise } from "../lib/format.js";
import { actions, quietButton, toast } from "../lib/widgets.js";
import { renderWithdrawal } from "./withdrawal.js";
import { announceChange, hasDebate, isBusy } from "./status.js";

/**
 * Return the `element`, the place `belowMessages`, and `update(state)`.
 * @param {Room} first @param {Action} onComment
 */
export function createDebate({ room_id: id, me, config, may_manage }, onComment) {
  const { log, composer, show } = createConversation({
    noun: "comment",
    notice: `Everybody in this room sees it with your name${config.is_secret ? ", although votes are secret" : ""}. Your twin learns from it. It is not a vote.`,
    post: (body) =>
      post("/rooms/{id}/messages", { id, body: { ...body, person: me.uid } })
        .then(onComment)
        .finally(announceChange),
    renderActions: (message) =>
      message.is_yours ? renderWithdrawal(id, message) : may_manage && renderHiding(id, message),
  });
  const belowMessages = h(".if-filled", { "aria-live": "polite" });
  const note = h("small");
  const nextPass = actions();
  const step = h("p.step", { role: "status" });
  const element = h(
    "section.stack.debate",
    h("h2", "Conversation"),
    log,
    belowMessages,
    step,
    note,
    composer,
    nextPass,
  );
  /** @param {Room} state */
  const update = (state) => {
    const { conversation, status } = state;
    const mayWrite = state.isParticipant && status !== "cancelled";
    const mayAsk = status === "open" && hasDebate(state) && (state.isParticipant || state.may_manage);
    element.hidden = !conversation.length && !mayAsk && !isDebating(state) && (!mayWrite || status === "draft");
    redraw(step, state.progress.text, () => state.progress.text);
    show(conversation, state.participants, mayWrite);
    redraw(note, [state.next_pass_at, isSilent(state), hadNothingToSay(state)], () => renderNote(state));
    redraw(nextPass, [mayAsk, state.passes_left], () => mayAsk && renderPassRequest(state));
  };
  return { element, belowMessages, update };
}

/**
 * Whether there is a debate to watch. Without an LLM it is over at once.
 * @param {Room} state @param {boolean} wasDebating It lasts until its result is counted.
 */
export function isDebating(state, wasDebating = false) {
  const { config, participants, rounds, phase } = state;
  if (!(isBusy(state) && hasDebate(state) && config.model && participants.length > 1)) return false;
  return wasDebating || !rounds.length || ["positions", "debate", "mediation"].includes(phase);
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

/**
 * Whether the reader's twin says nothing here: it only votes, or came after the debate.
 * @param {Room} state
 */
function isSilent({ status, debate, is_debate_pending }) {
  if (status !== "open" || !debate) return false;
  return debate.mode ? debate.mode === "only_vote" : !is_debate_pending;
}

/** @param {Room} state */
function hadNothingToSay({ status, debate, conversation }) {
  const maySpeak = status === "open" && debate?.mode === "speak_for_me";
  return maySpeak && !debate.position && !conversation.some(({ is_yours }) => is_yours);
}

/** @param {Room} state */
function renderNote(state) {
  return [
    state.next_pass_at && "The twins will debate the new comments in a moment. ",
    hadNothingToSay(state) && [
      "Your twin had nothing that it may say on this. Write a comment, or ",
      h("a", { href: "#/profile" }, "check what it could say"),
      ".",
    ],
    isSilent(state) && h("a", { href: path`#/room-sharing/${state.room_id}` }, "Let your twin speak for you"),
  ];
}

/** @param {Room} state */
function renderPassRequest({ room_id, may_manage, passes_left }) {
  if (!may_manage && !passes_left) return h("small", "Only the organiser can start another debate now.");
  const request = async () => {
    await post("/rooms/{id}/passes", { id: room_id }).finally(announceChange);
    toast("The twins will debate again.");
  };
  return [
    quietButton("Ask the twins to debate again", request),
    !may_manage && h("small", `${pluralise(passes_left, "request")} left for the group`),
  ];
}
