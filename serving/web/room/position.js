// What a twin says for the reader: their position, and their confidential note to the mediator.

import { textBox } from "../conversation/conversation.js";
import { path, put } from "../lib/api.js";
import { fill, h, redraw } from "../lib/dom.js";
import { actions, button, createFoldedCard, field, openFormDialog, submitButton, tag, toast } from "../lib/widgets.js";
import { announceChange, isActive } from "./status.js";
import { renderWithdrawal } from "./withdrawal.js";

const POSTED = "Everybody in this room sees it with your name.";
const UNSENT = "Your twin wrote this. Until you send it, no other person sees it.";
const CONFIDENTIAL = "Only you and the mediator, an AI, can read it. It is told to honour it and never mention it.";

/** Return the `element` and `update(state)`. Words are edited in dialogs, which updates leave alone. */
export function createOwnPosition() {
  const body = h(".stack");
  const reminder = h("span");
  const card = createFoldedCard([h("h2", "Your position and note"), " ", reminder], body);
  /** @param {Room} state */
  const update = (state) => {
    const { debate: own, status, room_id } = state;
    const isUnsent = hasUnsentPosition(state);
    card.present(Boolean(own) && isActive(state), isUnsent);
    if (!own) return;
    fill(reminder, isUnsent && tag("Not sent", "fair"));
    redraw(body, [own, status, state.may_reopen, describeEffect(state)], () => [
      renderPosition(state),
      renderNote(state),
      h("small", describeEffect(state)),
      h("small", h("a", { href: path`#/room-sharing/${room_id}` }, "Choose what your twin may say")),
    ]);
  };
  return { element: card.element, update };
}

/** @param {Room} state */
export const hasUnsentPosition = (state) =>
  Boolean(state.debate?.position) && !state.debate.is_posted && mayChange(state);

/** @param {Room} state */
const mayChange = ({ status }) => status === "open";

/** @param {Room} state */
function describeEffect(state) {
  if (!mayChange(state)) return "You can change these if the room is reopened.";
  if (!state.passes_left) return "Changes are taken in when the room closes, or if the organiser starts a debate.";
  return "What you send or correct starts another debate.";
}

/** @param {Room} state */
function renderPosition(state) {
  const { position, is_posted, mode } = state.debate;
  /** @param {string} text */
  const send = async (text) => {
    const body = { text, reopen: state.status === "closed" };
    await put("/rooms/{id}/positions/{uid}", { id: state.room_id, uid: state.me.uid, body });
    toast("Your position is sent.");
    announceChange();
  };
  const edit = () => {
    const words = field("What you want, and why", textBox(position?.text, { rows: 9 }), POSTED);
    openFormDialog("Your position", (data) => send(data.get("text")), words, submitButton("Send"));
  };
  if (!position) {
    const why = mode === "only_vote" ? "Your twin only votes here." : "You have no position here so far.";
    return renderPart("Position", "", why, mayChange(state) && button("Write my position", edit));
  }
  const audience = is_posted ? POSTED : [UNSENT, state.config.model && " The mediator reads it in confidence."];
  return renderPart("Position", position.text, audience, [
    mayChange(state) && !is_posted && button("Send my position", () => send(position.text), { class: "primary" }),
    state.may_reopen && !is_posted && button("Send it and reopen", () => send(position.text)),
    mayChange(state) && button("Correct my position", edit),
    renderWithdrawal(state.room_id, position),
  ]);
}

/** @param {Room} state */
function renderNote(state) {
  const { note } = state.debate;
  /** @param {Fields} data */
  const save = async (data) => {
    await put("/rooms/{id}/notes/{uid}", { id: state.room_id, uid: state.me.uid, body: { text: data.get("text") } });
    toast("Your note is saved.");
    announceChange();
  };
  const edit = () => {
    const hint = "It applies only here, and is no veto. To rule something out, add a limit to your profile.";
    const words = field("Your limits and wishes, without their causes", textBox(note, { required: false }), hint);
    openFormDialog("Your confidential note", save, words, submitButton("Save"));
  };
  const audience = state.config.model
    ? CONFIDENTIAL
    : "Without an LLM, no mediator reads it. The limits in your profile still count.";
  const control = mayChange(state) && button(note ? "Correct my note" : "Write a note", edit);
  return renderPart("Confidential note", note, [!note && "Your note is empty. ", audience], control);
}

/** @param {string} title @param {string} text @param {Child} hint @param {Child} controls */
function renderPart(title, text, hint, controls) {
  const parts = [h("h3.kicker", title), h("p.wording", { dir: "auto" }, text), h("small", hint), actions(controls)];
  return h(".stack.own-part", { role: "group", "aria-label": title }, parts);
}
