// The position that the reader's twin has drafted. Updates of the room never replace what they have typed.

import { del, get, post } from "../lib/api.js";
import { fill, h } from "../lib/dom.js";
import { actions, field, form, quietButton, toast } from "../lib/widgets.js";
import { announceChange } from "./status.js";

const PATH = "/rooms/{id}/drafts/{uid}";
const MAX_LENGTH = 4000;
/** @type {Api.OwnDraft} */
const UNWRITTEN = {
  status: "empty",
  text: "",
  may_send: true,
  notice: "The LLM could not write a draft. Everybody in this room sees what you send, with your name.",
};

/**
 * Return the `element`, `update(state)`, and `getStatus()`, which is "off" if nothing can be sent.
 * @param {Action} onChange Called when the status may have changed.
 */
export function createDraft(onChange) {
  const element = h(".stack.position-draft");
  /** @type {{ id: string, uid: string }} */
  let owner;
  /** @type {Api.OwnDraft} */
  let shown;
  let [requests, isEdited] = [0, false];

  const load = async (redraft = false) => {
    const request = ++requests;
    const draft = await get(PATH, { ...owner, redraft }).catch((error) => {
      if (redraft || error.code !== "LLM_ERROR") throw error;
      return UNWRITTEN;
    });
    if (redraft && draft.status !== "unsent") toast("Your twin has no draft for this question.");
    else if (redraft)
      isEdited = true; // The server would go back to the position that was sent.
    else if (request !== requests || isEdited || JSON.stringify(draft) === JSON.stringify(shown)) return;
    shown = draft;
    fill(element, getStatus() !== "off" && render());
    onChange();
  };
  /** @param {string} message */
  const finish = (message) => {
    [isEdited, shown] = [false, undefined];
    toast(message);
    announceChange();
    return load();
  };
  /** @param {Fields} data */
  const send = async (data) => {
    await post(PATH, { ...owner, body: { text: data.get("text") } });
    await finish("Your position is sent.");
  };
  const discard = async () => {
    await del(PATH, owner);
    await finish("Draft discarded.");
  };

  /** @param {string} label @param {Child} secondButton */
  const renderForm = (label, secondButton) => {
    const attributes = { name: "text", rows: 8, required: true, maxlength: MAX_LENGTH };
    const text = h("textarea", { ...attributes, oninput: () => (isEdited = true) }, shown.text);
    return form(send, field(label, text, shown.notice), actions(h("button.primary", "Send my position"), secondButton));
  };
  const render = () => {
    if (shown.status === "unsent")
      return renderForm("Your twin’s draft. Only you see it so far.", quietButton("Discard", discard));
    const again = shown.status !== "empty" && quietButton("Draft it again", () => load(true));
    const title = shown.status === "sent" ? "Change my position" : "Say what you want, and why";
    return h("details", h("summary", title), renderForm("Your position", again));
  };
  const getStatus = () => (shown?.may_send ? shown.status : "off");

  /** @param {Room} state */
  const update = async (state) => {
    owner = { id: state.room_id, uid: state.me.uid };
    if (state.isParticipant && state.status !== "draft" && state.phase === "done") await load();
  };
  return { element, update, getStatus };
}
