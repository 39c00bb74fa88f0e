// What a twin says for the reader: their position, and their confidential note to the mediator.

import { textBox } from "../conversation/conversation.js";
import { path, put } from "../lib/api.js";
import { h, redraw } from "../lib/dom.js";
import {
  actions,
  button,
  checkbox,
  createFoldedCard,
  field,
  openFormDialog,
  submitButton,
  toast,
} from "../lib/widgets.js";
import { announceChange, isActive } from "./status.js";
import { renderWithdrawal } from "./withdrawal.js";

const POSTED = "Everybody in this room sees it with your name.";
const CONFIDENTIAL = "Only you and the mediator, an AI, can read it. It is told to honour it and never mention it.";

/** Return the `element` and `update(state)`. Words are edited in dialogs, which updates leave alone. */
export function createOwnPosition() {
  const body = h(".stack");
  const card = createFoldedCard(h("h2", "Your position and note"), body);
  /** @param {Room} state */
  const update = (state) => {
    const { status, room_id } = state;
    const own = state.you.debate;
    card.present(Boolean(own) && isActive(state), false);
    if (!own) return;
    redraw(body, [own, status], () => [
      renderPosition(state),
      renderNote(state),
      h("small", h("a", { href: path`#/room-sharing/${room_id}` }, "Choose what your twin may say")),
    ]);
  };
  return { element: card.element, update };
}

/** @param {Room} state */
function renderPosition(state) {
  const { position, mode } = state.you.debate;
  const own = state.status === "open" && renderPositionButton(state);
  if (position) return renderPart("Position", position.text, POSTED, [own, renderWithdrawal(state.room_id, position)]);
  const why = mode === "only_vote" ? "Your twin only votes here." : "You have no position here so far.";
  return renderPart("Position", "", why, own);
}

/** @param {Room} state */
export function renderPositionButton({ room_id: id, me }) {
  /** @param {Fields} data */
  const send = async (data) => {
    const body = { text: data.get("text"), private: data.has("private") };
    await put("/rooms/{id}/positions/{uid}", { id, uid: me.uid, body });
    toast("Your position is sent.");
    announceChange();
  };
  const open = () => openFormDialog("Your position", send, renderPositionFields(), submitButton("Send my words"));
  return button("State my position", open);
}

/** A person's own view, as a position or in place of a `guess`, which they can edit or type over. */
export function renderPositionFields(guess = "") {
  const box = textBox(guess, { rows: 6 });
  box.addEventListener("focus", () => box.select(), { once: true });
  const hint = h("small", "The mediator, an AI, reads these words. No other member does.");
  return [
    field("What do you think, and why?", box, `${POSTED} Your twin learns from it, and may repeat it in this project.`),
    checkbox(h("span", "Only to the mediator ", hint), { name: "private" }),
  ];
}

/** @param {Room} state */
function renderNote(state) {
  const { note } = state.you.debate;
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
  const control = state.status === "open" && button(note ? "Correct my note" : "Write a note", edit);
  return renderPart("Confidential note", note, [!note && "Your note is empty. ", CONFIDENTIAL], control);
}

/** @param {string} title @param {string} text @param {Child} hint @param {Child} controls */
function renderPart(title, text, hint, controls) {
  const parts = [h("h3.kicker", title), h("p.wording", { dir: "auto" }, text), h("small", hint), actions(controls)];
  return h(".stack.own-part", { role: "group", "aria-label": title }, parts);
}
