// How a twin represents its person in a project, and from which sources. Joining asks it, and one tap answers.

import { commit } from "../lib/actions.js";
import { get, patch, path, put } from "../lib/api.js";
import { fill, h, randomId } from "../lib/dom.js";
import { form, openDialog, quietButton, tag } from "../lib/widgets.js";
import { describeSureness } from "../twin/accuracy.js";
import { createReleases, isKeptFrom, LISTENERS, loadReleases, renderUnticked, saveReleases } from "./releases.js";

/** @typedef {{ id: string, title: string, room?: string }} Place A project, with the `room` that a guest answers for. */

const QUESTION = "How far may your twin go?";
const TOLD = "told";
const SETTLING = "settle_for_me";
/** The first is also what the Enter key chooses. */
const MODES = {
  only_vote: ["Only vote", "It repeats nothing. Your limits and wishes still count."],
  speak_for_me: [
    "Speak for me",
    "It argues your case and answers the group’s questions, labelled as your twin. It says when it is only guessing. You can withdraw what it posts. The mediator, the AI that writes proposals, also gets your limits, in confidence.",
  ],
  settle_for_me: [
    "Speak, and settle small things",
    "It also agrees for you when it is sure that you would not mind, and tells you once a day. It never settles a listed cost, or your task or meeting. It asks about other risks, such as what cannot be undone, but can miss them.",
  ],
};

/** @param {{ uid: string }} me @param {string} id */
export const loadChoice = ({ uid }, id) => get("/people/{uid}/projects/{id}/disclosure", { uid, id });

/** @param {boolean} hasList Its sources are listed, with a tick for each. @param {boolean} isGuest */
function renderWhatIsRepeated(hasList, isGuest) {
  const what = hasList
    ? "your wishes and views from what is ticked here"
    : "the wishes and views that you tell it, but nothing from a file until you allow that";
  const listeners = isGuest ? "Whoever can read this question" : `The project’s ${LISTENERS}`;
  return h(
    "p",
    h("b", `If it speaks, it may repeat ${what}. `),
    !isGuest && "It may also quote what you post in this project. ",
    `${listeners} may hear it. It holds back health, money and secrets, but can misjudge.`,
  );
}

/**
 * The form, with one button for each mode. Nothing is saved until one of them is tapped.
 * @param {{ uid: string }} me @param {Omit<Place, "title">} place @param {Action} onSaved
 */
export async function renderChoice(me, { id, room = "" }, onSaved) {
  const [{ mode, has_chosen }, releases, server] = await Promise.all([
    loadChoice(me, id),
    loadReleases(me, room || undefined, id),
    get("/server"),
  ]);
  // A first choice to speak covers what they told their twin, unless they untick it. A guest's is ticked already.
  const offersTold = !has_chosen && !room;
  const told = releases.find(({ source }) => source === TOLD);
  if (offersTold && told) told.released_to = [id];
  const hasList = !offersTold || releases.some(({ source, entries }) => source !== TOLD || entries > 0);
  const sources = createReleases(me, releases, [
    { id, title: room ? "Allow for this question" : "Allow in this project" },
  ]);
  const list = h(
    ".stack",
    sources.element,
    room &&
      h("small", "“What you told your twin” also holds in your other questions in this project, unless you untick it."),
    renderUnticked(),
    h("small", "Your ticks are saved when you tap a choice."),
  );
  /** Return the confirmation. @param {Fields} data */
  const save = async (data) => {
    const speaks = data.get("mode") !== "only_vote";
    const changes = sources.listChanges().filter(({ isReleased }) => speaks || !isReleased);
    if (offersTold && speaks && !changes.some(({ source }) => source === TOLD))
      changes.push({ source: TOLD, project: id, isReleased: true });
    // Sources are chosen before the twin may speak. But a guest's release starts a debate, which needs the mode.
    const forRoom = changes.filter(({ isReleased }) => room && isReleased);
    await saveReleases(
      me,
      changes.filter((change) => !forRoom.includes(change)),
    );
    for (const { source } of releases.filter((release) => !room && !release.has_chosen))
      await patch("/people/{uid}/releases/{source}", { uid: me.uid, source, body: { projects: {} } }); // No tick is an answer.
    await patch("/people/{uid}/projects/{id}/disclosure", { uid: me.uid, id, body: { mode: data.get("mode") } });
    let confirmation = "Saved.";
    for (const { source } of forRoom) {
      const { notice } = await put("/rooms/{id}/releases/{uid}/{source}", { id: room, uid: me.uid, source });
      confirmation = notice ?? confirmation;
    }
    return confirmation;
  };
  /** @param {[string, string[]]} mode */
  const option = ([value, [title, meaning]]) => {
    const description = `mode-${randomId()}`;
    const isCurrent = has_chosen && value === mode;
    return h(
      ".mode-choice",
      h("button", { name: "mode", value, "aria-describedby": description, "aria-current": isCurrent && "true" }, title),
      h("small", { id: description }, isCurrent && [tag("your choice", "chosen"), " "], meaning),
      value === SETTLING && (hasList || has_chosen) && renderSureness(me),
    );
  };
  const maySettle = mode === SETTLING || (server.model && !room);
  const offered = Object.entries(MODES).filter(([value]) => maySettle || value !== SETTLING);
  const repeated = renderWhatIsRepeated(hasList, Boolean(room));
  /** @param {Fields} data */
  const submit = (data) => commit(save(data), { success: (confirmation) => confirmation, next: onSaved });
  return form(submit, h("fieldset.modes.stack", h("legend", QUESTION), repeated, hasList && list, offered.map(option)));
}

/** A profile may be large, so only whoever unfolds this loads it. @param {{ uid: string }} me */
function renderSureness({ uid }) {
  const record = h("small", { role: "status" });
  const ontoggle = async () => fill(record, describeSureness((await get("/twin/{uid}/profile", { uid })).faithfulness));
  return h("details", { ontoggle }, h("summary", "How often is it right?"), record);
}

/**
 * Return the address that follows joining or creating a project. That is done, so this does not fail: the project
 * offers the choice too.
 * @param {{ uid: string }} me @param {string} id
 */
export const finishJoining = async (me, id) =>
  (await loadChoice(me, id).catch(() => null))?.has_chosen === false ? path`#/sharing/${id}` : path`#/projects/${id}`;

/**
 * Ask in a dialog, unless they have chosen, and resolve once it has closed.
 * @param {Session} me @param {Place} place
 */
export async function askForChoice(me, place) {
  if ((await loadChoice(me, place.id)).has_chosen) return;
  const close = () => dialog.close();
  const choice = await renderChoice(me, place, close);
  const dialog = openDialog(`Your twin in ${place.title}`, choice, quietButton("Decide later", close));
  await new Promise((resolve) => dialog.addEventListener("close", resolve));
}

/** @param {{ uid: string }} me @param {string} id */
const nameDeferral = ({ uid }, id) => `choose-later ${uid} ${id}`;

/** The choice for a project. @param {ViewContext} context */
export async function sharingView(context) {
  const { id, title } = await get("/projects/{id}", { id: context.id });
  return renderStep(context, { id, title }, path`#/projects/${id}`);
}

/** The same step from a room, such as after a guest's vote. @param {ViewContext} context */
export async function roomSharingView(context) {
  const { me, id: room } = context;
  const { config, you } = await get("/rooms/{id}/details", { id: room, person: me.owner ? me.uid : null });
  const place = { id: config.question.project, title: "this project", room: you.is_guest ? room : undefined };
  return renderStep(context, place, path`#/rooms/${room}`);
}

/** @param {ViewContext} context @param {Place} place @param {string} next */
async function renderStep({ me, signal }, place, next) {
  const goOn = () => signal.aborted || location.replace(next);
  const defer = () => {
    localStorage.setItem(nameDeferral(me, place.id), "true");
    goOn();
  };
  return h(
    ".first-run",
    h("h1", `Your twin in ${place.title}`),
    h(".card", await renderChoice(me, place, goOn)),
    h(".spread", h("small", "You can change this under “My twin”."), quietButton("Decide later", defer)),
  );
}

/**
 * A line for each place with the mode there, which fills itself. A guest's rooms in one project share their mode.
 * @param {Session} me @param {Place[]} places @param {Action} reload
 */
export function renderModes(me, places, reload) {
  const labels = new Map(places.map((place) => [place, h("b")]));
  /** @param {string} id */
  const load = async (id) => {
    const { mode } = await loadChoice(me, id);
    for (const [place, label] of labels) if (place.id === id) fill(label, MODES[mode][0]);
  };
  /** @param {Place} place */
  const change = async (place) => {
    const dialog = openDialog(`Your twin in ${place.title}`, await renderChoice(me, place, () => dialog.close()));
    dialog.addEventListener("close", () => Promise.all([load(place.id), reload()]));
  };
  for (const project of new Set(places.map(({ id }) => id))) load(project);
  return places.map((place) =>
    h(
      "li",
      { "aria-label": place.title },
      h("p", `${place.title}: `, labels.get(place)),
      quietButton("Change", () => change(place)),
    ),
  );
}

/** A card that leads to the choice once `isNeeded` is true. @param {string} href @param {Promise<boolean>} isNeeded */
function renderOffer(href, isNeeded) {
  const card = h(
    ".card.notice.spread.choice-offer",
    { hidden: true },
    h("div", h("b", QUESTION), h("small", "With “Speak for me”, your reasons are heard.")),
    h("a.button", { href }, "See the choices"),
  );
  isNeeded.then((isShown) => (card.hidden = !isShown));
  return card;
}

/**
 * On a project's page. Somebody who was added, or who left before choosing, is asked right there. Once they have put
 * it off, a card leads to the choice. Without sign-in, a twin that a script has added speaks unasked, so the card
 * appears only once it could say more.
 * @param {Session} me @param {string} id @param {Api.DisclosureOut} choice @param {Action} onSaved
 */
export async function renderChoiceOffer(me, id, { mode, has_chosen }, onSaved) {
  if (has_chosen) return null;
  const href = path`#/sharing/${id}`;
  if (mode !== "only_vote") {
    const couldSayMore = loadReleases(me).then((releases) => releases.some((release) => isKeptFrom(release, id)));
    return renderOffer(href, couldSayMore);
  }
  const offer = renderOffer(href, Promise.resolve(true));
  if (localStorage.getItem(nameDeferral(me, id))) return offer;
  const defer = () => {
    localStorage.setItem(nameDeferral(me, id), "true");
    card.replaceWith(offer);
  };
  const card = h(".card.notice.stack", await renderChoice(me, { id }, onSaved), quietButton("Decide later", defer));
  return card;
}

/** In a debate, it appears if the twin is silent only because its person has not chosen. @param {Room} state */
export function renderRoomChoiceOffer({ me, project, room_id }) {
  const isSilent = loadChoice(me, project).then(({ mode, has_chosen }) => mode === "only_vote" && !has_chosen);
  return renderOffer(path`#/room-sharing/${room_id}`, isSilent);
}
