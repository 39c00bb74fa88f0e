// The layout of a room: the ballot while it is open, the record once it is closed, the conversation, and the rest.

import { renderPersonSwitcher } from "../account/welcome.js";
import { get, path } from "../lib/api.js";
import { h, redraw } from "../lib/dom.js";
import { actions } from "../lib/widgets.js";
import { createRoomChoiceOffer } from "../privacy/choice.js";
import { renderNotices } from "../privacy/notices.js";
import { renderUsage } from "../settings/rereading.js";
import { renderQuestion } from "../notifications/questions.js";
import { createDebate } from "./debate.js";
import { renderGrid } from "./grid.js";
import { renderControls, renderDraft, renderEndings } from "./manage.js";
import { createNextSteps } from "./next-steps.js";
import { createOwnBallot, showsCard } from "./own-ballot.js";
import { createOwnReasons } from "./reasons.js";
import { createParticipation } from "./participation.js";
import { renderOrigin } from "../projects/messages.js";
import { renderPlan } from "./plan.js";
import { createOwnPosition } from "./position.js";
import { renderPrecedents } from "./precedents.js";
import { renderRecord } from "./record.js";
import { announceChange, isActive, renderStatus } from "./status.js";

/** @param {Room} state */
export function renderBackLink({ isParticipant, is_guest, project }) {
  const href = isParticipant && !is_guest ? path`#/projects/${project}` : "#/projects";
  return h("a.kicker.back", { href }, "← All rooms");
}

/**
 * Every part keeps its place, and is redrawn only if its own data changes, so `update(state)` loses no input.
 * @param {Room} first @param {Parameters<typeof renderEndings>[1]} remove
 */
export function createScreen(first, remove) {
  const isAlone = first.participants.length === 1; // The organiser has come for the link.
  const [shared, ballot, participation] = [createSharedParts(remove), createOwnBallot(), createParticipation(isAlone)];
  const [own, nextSteps, position] = [createPrivateParts(ballot.unfold), createNextSteps(), createOwnPosition()];
  const choice = createRoomChoiceOffer();
  // The whole ballot asks what the card does.
  ballot.element.addEventListener("toggle", () => (own.card.hidden = ballot.element.open));
  const [reasons, seatRequests] = [createOwnReasons(), h(".stack")];
  const debate = createDebate(first);
  const children = [
    debate.shortcut,
    renderBackLink(first),
    h("h1", first.question),
    renderOrigin(first),
    shared.status,
    h(
      ".room-columns",
      h(
        ".stack.cards",
        shared.draft,
        own.conflicts,
        own.questions,
        own.card,
        shared.precedents,
        shared.decision,
        participation.seatOffer,
        isAlone && participation.invitation,
        shared.plan,
        ballot.element,
        position.element,
        shared.standing,
        own.notices,
        choice.element,
        reasons.element,
        seatRequests,
        shared.grid,
        shared.controls,
        nextSteps.element,
      ),
      debate.element,
      h(".stack.cards", !isAlone && participation.invitation, participation.people, shared.cost),
    ),
    renderOwnerSwitcher(first),
    shared.endings,
  ];
  /** @param {Room} state */
  const update = (state) => {
    for (const part of [shared, position, ballot, choice, reasons, own, participation, debate, nextSteps])
      part.update(state);
  };
  return { children, seatRequests, update };
}

/** @param {Parameters<typeof renderEndings>[1]} remove */
function createSharedParts(remove) {
  const parts = {
    status: h("p.status"),
    draft: h("div"),
    precedents: h(".stack"),
    decision: h(".stack", { "aria-live": "polite" }),
    standing: h("div", { "aria-live": "polite" }),
    grid: h("div"),
    controls: actions(),
    plan: h("div"),
    cost: h("div"),
    endings: h("div"),
  };
  /** @param {Room} state */
  const update = (state) => {
    const { status, result, understanding, record, grid, review } = state;
    const hasEnded = status === "closed" || status === "cancelled";
    redraw(parts.status, state.fingerprint, () => renderStatus(state));
    redraw(parts.draft, [status, understanding], () => status === "draft" && renderDraft(state));
    redraw(parts.precedents, [status, understanding, state.sequel], () => renderPrecedents(state));
    redraw(parts.decision, [record, result, state.actions], () => hasEnded && renderRecord(state));
    redraw(parts.standing, [record, result], () => status === "open" && renderRecord(state));
    redraw(parts.grid, grid, () => grid?.voters.length > 0 && renderGrid(state));
    const terms = [status, state.closed_by, state.may_reopen, state.closes_at, state.config, state.voted.length > 0];
    redraw(parts.controls, [terms, understanding, review], () => renderControls(state));
    redraw(parts.cost, state.cost, () => {
      const usage = renderUsage(state.cost);
      return usage && h("details.card.folded-card", { id: "cost" }, h("summary", h("h2", "Cost")), usage);
    });
    redraw(parts.plan, review, () => review && renderPlan(state));
    redraw(parts.endings, status === "cancelled", () => state.may_manage && renderEndings(state, remove));
  };
  return { ...parts, update };
}

/**
 * What the reader's twin has to say to them. It may need an LLM, so the room does not wait for it.
 * @param {Action} unfoldBallot
 */
function createPrivateParts(unfoldBallot) {
  const parts = {
    conflicts: h(".stack"),
    card: h("div"),
    questions: h(".stack"),
    notices: h(".stack"),
  };
  /** @type {Room} */
  let current;
  /**
   * The ballot, the position and the organiser's controls stand for the other kinds.
   * @param {Room} state @param {Api.Question[]} asked
   */
  const draw = (state, asked) => {
    /** @param {Api.Question} question */
    const render = (question) => renderQuestion(question, announceChange, state);
    const [others, conflicts] = ["unknown", "conflict"].map((shown) => asked.filter(({ kind }) => kind === shown));
    const card = showsCard(state) && asked.find(({ kind }) => kind === "rating");
    const isBeingRated = parts.card.querySelector(":checked"); // The room accepts an earlier card too.
    if (!(card && isBeingRated)) redraw(parts.card, card, () => card && render(card));
    const hasUnread = state.result?.pending.some(({ kind, person }) => kind === "unread" && person === state.me.uid);
    redraw(parts.questions, [others, state.status, hasUnread], () => [others.map(render), hasUnread && renderUnread()]);
    redraw(parts.conflicts, conflicts, () => conflicts.map(render));
    if (conflicts.length && state.status === "open") unfoldBallot();
  };
  /** @param {Room} state */
  const update = async (state) => {
    const { me, room_id: id } = state;
    const takesPart = state.isParticipant && isActive(state);
    redraw(parts.notices, [takesPart, state.history.length], () => takesPart && renderNotices(me, id));
    if (takesPart && state.phase !== "done") return;
    current = state;
    if (!takesPart) return draw(state, []);
    const asked = await get("/people/{uid}/questions", { uid: me.uid, room: id });
    if (state === current) draw(state, asked);
  };
  return { ...parts, update };
}

function renderUnread() {
  const text = "Your twin could not read some of your sentences, which may state a limit. Only you see this.";
  return h(".card.notice.spread", h("p", text), h("a.button", { href: "#/profile" }, "Check them"));
}

/** @param {Room} state */
function renderOwnerSwitcher({ me, isParticipant, participants }) {
  if (!me.owner || isParticipant) return null;
  const people = me.people.filter(({ uid }) => participants.includes(uid));
  return h("section.actions", renderPersonSwitcher("To vote, continue as", people));
}
