// The one choice on joining a project: how the twin represents its person there.

import { get, path } from "../lib/api.js";
import { fill, h, redraw } from "../lib/dom.js";
import { actions, checkbox, form, submitButton, tag } from "../lib/widgets.js";
import { renderList } from "./list.js";

const QUESTION = "How should your twin represent you?";
const RECOMMENDED = "speak_for_me";
const MODES = {
  speak_for_me: [
    "Speak for me",
    "It argues from the list below, and from what you post. The project’s members and planners, and a room’s guests, read that under your name. Its scores are public, and so is whether you are free, unless a poll is secret. This covers later entries too: each import and chat reply shows what it added.",
  ],
  show_me_first: [
    "Show me first",
    "It drafts your position, which you send, edit or discard. Until then it quotes only what you posted to the project. Its scores are secret. This holds until you choose.",
  ],
  only_vote: ["Only vote", "It says nothing, and its scores are secret. Your limits still count."],
};

/**
 * The form. The mode is saved only when it is submitted.
 * @param {import("./settings.js").Settings} settings @param {string} label @param {Action} [onSaved]
 */
export function renderChoice(settings, label, onSaved) {
  const current = settings.overview.settings.mode ?? RECOMMENDED;
  const list = h(".stack.spoken", { hidden: current !== RECOMMENDED });
  settings.watch((version) => redraw(list, version, () => renderList(settings)));
  /** @param {[string, string[]]} mode */
  const option = ([value, [title, meaning]]) =>
    checkbox(h("span", h("b", title), " ", value === RECOMMENDED && tag("recommended", "good"), h("small", meaning)), {
      type: "radio",
      name: "mode",
      value,
      checked: value === current,
      onchange: () => (list.hidden = value !== RECOMMENDED),
    });
  /** @param {Fields} data */
  const save = (data) => settings.change({ mode: data.get("mode") }).then(onSaved);
  const modes = h("fieldset.modes", h("legend", QUESTION), Object.entries(MODES).map(option));
  const status = h("div");
  settings.watch(() => fill(status, !settings.overview.settings.mode && h("small", "You have not chosen yet.")));
  return form(save, status, modes, list, submitButton(label));
}

/**
 * A card that appears if the person has not chosen yet. The choice returns to the `room`, if one is given.
 * @param {Session} me @param {string} project @param {string} [room]
 */
export function renderChoiceOffer(me, project, room) {
  const card = h(
    ".card.notice.stack.choice-offer",
    { hidden: true },
    h("h2", QUESTION),
    h("p", "We recommend “Speak for me”, so that your reasons are heard. You first see what it would say."),
    actions(
      h("a.button", { href: room ? path`#/room-sharing/${room}` : path`#/sharing/${project}` }, "See the choices"),
    ),
  );
  get("/people/{uid}/projects/{id}/disclosure", { uid: me.uid, id: project, review: false }).then(({ settings }) => {
    card.hidden = Boolean(settings.mode);
  });
  return card;
}

/** Return the `element` and `update(state)` of that card in a room. A guest is asked once they have voted. */
export function createRoomChoiceOffer() {
  const element = h(".stack");
  /** @param {Room} state */
  const update = ({ me, room_id, config, isParticipant, is_guest, voted }) => {
    const isAsked = isParticipant && (!is_guest || voted.includes(me.uid));
    redraw(element, isAsked, () => isAsked && renderChoiceOffer(me, config.proposal.project, room_id));
  };
  return { element, update };
}
