// The reader's answer to a debate's proposal: Agree or Object, and then what they have answered.

import { textBox } from "../conversation/conversation.js";
import { put } from "../lib/api.js";
import { h } from "../lib/dom.js";
import {
  actions,
  button,
  checkbox,
  field,
  openFormDialog,
  quietButton,
  submitButton,
  tag,
  toast,
} from "../lib/widgets.js";
import { renderDelegation } from "./ballot.js";
import { isAgainst, renderChanges, renderTwinView } from "./proposal.js";

const ASKED_AGAIN = "This has changed since you answered, so you are asked again.";
/** @type {Partial<Record<Api.OwnAnswer["response"], string>>} */
const STILL_COUNTS = {
  objected: "This has changed since you objected. Your objection holds until you agree or leave it to your twin.",
  agreed: "This earlier version has come back, and your agreement to it counts again.",
};
const VETO_HOLDS =
  "You said “Not possible for me”, so nothing is adopted. To agree or leave it to your twin lifts that.";
const VETO_STILL_HOLDS =
  "This has changed since you said “Not possible for me”. Nothing is adopted until you agree or leave it to your twin.";
export const AGREEMENT_IS_COUNTED = "The group sees how many agree.";

const RECEIPTS = {
  none: "",
  agreed: "You have agreed.",
  objected: "You have objected.",
  delegated: "You have left this to your twin. It abstains if it does not know your view.",
};

/** @param {Api.OwnAnswer} own */
export const describeSettling = ({ sure }) =>
  `Your twin has agreed for you. It was ${sure}\u00a0% sure that you would not mind, which the group does not see.`;

/** @type {Map<string, string>} Unsent objections by room. A revision may arrive while somebody is typing. */
const drafts = new Map();

/**
 * @template {Api.RoomState} State
 * @param {State} state @returns {state is State & { debate: Answerable }}
 */
export const mayAnswer = (state) =>
  state.status === "open" && Boolean(state.debate?.proposal && state.debate.you && !state.debate.is_under_review);

/** Whether the reader has yet to answer this version. @param {Api.OwnAnswer} own */
export const isAwaited = ({ response, is_asked_again }) => response === "none" || is_asked_again;

/** Why the mediator has not read the reader's words. @param {Maybe<Api.OwnAnswer>} own */
export const renderOwnNotice = (own) =>
  own?.notice && h("p.standing.fair.own-notice", { role: "status" }, own.notice, " ", tag("Not shown to the group"));

/** How the proposal stands. Whoever is asked again after their veto knows why. @param {Api.PublicDebate} debate */
export const describeStanding = ({ notice, you }) => (you?.has_vetoed && you.is_asked_again ? "" : notice);

/**
 * What the reader should know before the proposal: what their twin has against it, and what changed since they answered.
 * @param {Answerable} debate
 */
export function renderCautions({ proposal, you }) {
  const caution = you.has_vetoed ? VETO_STILL_HOLDS : (STILL_COUNTS[you.response] ?? ASKED_AGAIN);
  return [renderTwinView(you), you.is_asked_again && h(".stack.asked-again", h("p", caution), renderChanges(proposal))];
}

/**
 * It follows the whole proposal, so that nobody agrees to a part that they have not had on their screen.
 * @param {Api.RoomState & { debate: Answerable }} state @param {string} uid The reader's. @param {Action} reload
 */
export function renderResponse({ room_id: id, debate: { proposal, you }, conversation }, uid, reload) {
  const agree = async () => {
    await put("/rooms/{id}/agreements/{uid}", { id, uid, body: { proposal: proposal.id } }).finally(reload);
    toast(RECEIPTS.agreed);
  };
  const object = () => {
    /** @param {Fields} data */
    const send = (data) => sendObjection(id, uid, proposal.id, data).then(reload);
    // A draft that the twin has not posted may quote what its person keeps to themselves.
    const isPrivate = Boolean(you.objection) && !conversation.some(({ text }) => text === you.objection);
    openFormDialog(
      "Object",
      send,
      renderObjectionFields(id, you.objection, isPrivate),
      submitButton("Send my objection"),
    );
  };
  const receipt = you.response === "settled" ? describeSettling(you) : RECEIPTS[you.response];
  if (!isAwaited(you))
    return actions(
      h("p.answered", { role: "status" }, you.has_vetoed ? VETO_HOLDS : receipt),
      you.response !== "agreed" && quietButton("Agree", agree),
      you.response === "objected" ? renderDelegation(id, uid, reload) : quietButton("Object", object),
    );

  return [
    h(
      ".actions.answer-bar",
      button("Agree", agree, { class: !isAgainst(you.twin) && "primary" }),
      button("Object", object, { class: isAgainst(you.twin) && "primary" }),
    ),
    h(".actions.answer-terms", h("small", AGREEMENT_IS_COUNTED), renderDelegation(id, uid, reload)),
  ];
}

/**
 * An undecided room still takes the agreement of whoever has not given it.
 * @param {Room} state @param {Action} reload
 */
export function renderLateAgreement({ room_id: id, me, may_reopen, debate }, reload) {
  if (!(may_reopen && debate?.proposal && debate.you) || debate.is_under_review) return null;
  if (debate.you.response === "agreed") return null;
  const body = { proposal: debate.proposal.id };
  const agree = () => put("/rooms/{id}/agreements/{uid}", { id, uid: me.uid, body }).finally(reload);
  return actions(button("Agree", agree), h("small", "That reopens the room. It is adopted once all have agreed."));
}

/** @param {string} room @param {string} suggested What the reader's twin would write. @param {boolean} isPrivate */
export function renderObjectionFields(room, suggested = "", isPrivate = false) {
  const box = textBox(drafts.get(room) ?? suggested, { rows: 4, oninput: () => drafts.set(room, box.value) });
  /** @param {string} name @param {string} label @param {string} hint */
  const tick = (name, label, hint, checked = false) =>
    checkbox(h("span", label, " ", h("small", hint)), { name, checked });
  return [
    field("What should change?", box, "The group sees it with your name, unless you tick “Only to the mediator”."),
    tick("private", "Only to the mediator", "These words go to the mediator, an AI, and not to the group.", isPrivate),
    tick(
      "veto",
      "Not possible for me",
      "Then neither this nor a revision is adopted until you agree or leave it to your twin.",
    ),
  ];
}

/** @param {string} id The room's. @param {string} uid @param {string} proposal The ID of what they read. @param {Fields} data */
export async function sendObjection(id, uid, proposal, data) {
  const body = { proposal, text: data.get("text"), private: data.has("private"), veto: data.has("veto") };
  await put("/rooms/{id}/objections/{uid}", { id, uid, body });
  drafts.delete(id);
  toast(RECEIPTS.objected);
}
