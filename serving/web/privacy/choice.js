// The one choice on joining a project: how the twin represents its person there.

import { get, patch, path } from "../lib/api.js";
import { fill, h, redraw } from "../lib/dom.js";
import { actions, checkbox, form, openDialog, quietButton, submitButton, tag, toast } from "../lib/widgets.js";
import { renderAudiences } from "./audiences.js";

const QUESTION = "How should your twin speak for you?";
const RECOMMENDED = "speak_for_me";
const MODES = {
  speak_for_me: [
    "Speak for me",
    "It writes your position from what the group may hear, and posts it under your name, labelled as your twin’s. Planners may read those entries too. You can correct or withdraw a position.",
  ],
  show_me_first: [
    "Show me first",
    "Until you send your position, only the mediator reads it: the AI that drafts a result. Your twin does not reply.",
  ],
  only_vote: ["Only vote", "It says nothing, even to the mediator. Your limits and wishes count in its sealed ballot."],
};

/**
 * The form. The mode is saved only when it is submitted.
 * @param {Session} me @param {string} project @param {string} label @param {Action} [onSaved]
 */
async function renderChoice(me, project, label, onSaved) {
  const address = { uid: me.uid, id: project };
  const status = h("small");
  const list = h(".stack.spoken");
  const reload = async () => {
    const disclosure = await get("/people/{uid}/projects/{id}/disclosure", address);
    status.textContent = disclosure.has_chosen ? "" : `Until you choose, “${MODES[disclosure.mode][0]}” holds.`;
    redraw(list, disclosure, () => [h("h3", "What the group may hear"), renderAudiences(me, disclosure, reload)]);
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

/** The step after joining a project. @param {ViewContext} context */
export async function sharingView(context) {
  const { id, title } = await get("/projects/{id}", { id: context.id });
  return renderStep(context, id, `Your twin in ${title}`, path`#/projects/${id}`);
}

/** The same step from a room, such as after a guest's vote. @param {ViewContext} context */
export async function roomSharingView(context) {
  const { config } = await get("/rooms/{id}", { id: context.id });
  return renderStep(context, config.proposal.project, "Your twin in this project", path`#/rooms/${context.id}`);
}

/** @param {ViewContext} context @param {string} project @param {string} title @param {string} next */
async function renderStep({ me, signal }, project, title, next) {
  return h(
    ".first-run",
    h("h1", title),
    h("p.lead", "You can change this at any time under “My twin”, or ", h("a", { href: next }, "decide later"), "."),
    h(".card", await renderChoice(me, project, "Continue", () => signal.aborted || location.replace(next))),
  );
}

/**
 * A line with the mode in one project, which fills itself.
 * @param {Session} me @param {{ id: string, title: string }} project @param {Action} reload
 */
export function renderMode(me, { id, title }, reload) {
  const label = h("b");
  const load = async () => {
    const { mode } = await get("/people/{uid}/projects/{id}/disclosure", { uid: me.uid, id });
    fill(label, MODES[mode][0]);
  };
  const change = async () => {
    const dialog = openDialog(`Your twin in ${title}`, await renderChoice(me, id, "Save", () => dialog.close()));
    dialog.addEventListener("close", () => Promise.all([load(), reload()]));
  };
  load();
  return h("li", { "aria-label": title }, h("p", `${title}: `, label), quietButton("Change", change));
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
