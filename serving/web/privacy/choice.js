// The one choice on joining a project: how the twin represents its person there.

import { get, patch, path } from "../lib/api.js";
import { h, redraw } from "../lib/dom.js";
import { actions, checkbox, form, submitButton, tag, toast } from "../lib/widgets.js";
import { renderAudiences } from "./audiences.js";

const QUESTION = "How should your twin represent you?";
const RECOMMENDED = "speak_for_me";
const MODES = {
  speak_for_me: [
    "Speak for me",
    "It writes your position from what the group may hear, and posts it under your name, labelled as your twin’s. Planners may read those entries too. You can correct or withdraw a position.",
  ],
  show_me_first: [
    "Show me first",
    "Only the mediator reads your position, in confidence, until you send it. Your twin does not reply.",
  ],
  only_vote: ["Only vote", "It says nothing, even to the mediator. Your limits and wishes count in its sealed ballot."],
};

/**
 * The form. The mode is saved only when it is submitted.
 * @param {Session} me @param {string} project @param {string} label @param {Action} [onSaved]
 */
export async function renderChoice(me, project, label, onSaved) {
  const address = { uid: me.uid, id: project };
  const [status, list] = [h("small"), h(".stack.spoken")];
  const reload = async () => {
    const disclosure = await get("/people/{uid}/projects/{id}/disclosure", address);
    status.textContent = disclosure.has_chosen ? "" : `Until you choose, “${MODES[disclosure.mode][0]}” holds.`;
    redraw(list, disclosure, () => renderAudiences(me, disclosure, reload));
    return disclosure;
  };
  const { mode, has_chosen } = await reload();
  const current = has_chosen ? mode : RECOMMENDED;
  list.hidden = current === "only_vote";
  /** @param {[string, string[]]} mode */
  const option = ([value, [title, meaning]]) =>
    checkbox(h("span", h("b", title), " ", value === RECOMMENDED && tag("recommended", "good"), h("small", meaning)), {
      type: "radio",
      name: "mode",
      value,
      checked: value === current,
      onchange: () => (list.hidden = value === "only_vote"),
    });
  /** @param {Fields} data */
  const save = async (data) => {
    await patch("/people/{uid}/projects/{id}/disclosure", { ...address, body: { mode: data.get("mode") } });
    status.textContent = "";
    toast("Saved.");
    await onSaved?.();
  };
  const modes = h("fieldset.modes", h("legend", QUESTION), Object.entries(MODES).map(option));
  return form(save, status, modes, list, submitButton(label));
}

/**
 * A card that appears while a twin is silent only by default.
 * @param {Session} me @param {string} project
 */
export function renderChoiceOffer(me, project) {
  const card = h(
    ".card.notice.stack.choice-offer",
    { hidden: true },
    h("h2", QUESTION),
    h("p", "We recommend “Speak for me”, so that your reasons are heard. You first see what it would say."),
    actions(h("a.button", { href: path`#/sharing/${project}` }, "See the choices")),
  );
  get("/people/{uid}/projects/{id}/disclosure", { uid: me.uid, id: project }).then(({ mode, has_chosen }) => {
    card.hidden = has_chosen || mode === RECOMMENDED;
  });
  return card;
}
