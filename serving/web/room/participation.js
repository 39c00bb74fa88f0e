// A room's people: who has answered, the invitation link, one's own ballot, and what to do next.

import { renderInvitationLink } from "../invitations/share.js";
import { del, get, patch, path, put } from "../lib/api.js";
import { fill, h, redraw } from "../lib/dom.js";
import { formatNumber } from "../lib/format.js";
import {
  actions,
  bar,
  button,
  field,
  form,
  openFormDialog,
  personBadge,
  quietButton,
  select,
  submitButton,
  tag,
  toast,
} from "../lib/widgets.js";
import { isLarge, withSearch } from "../lib/people.js";
import { renderEmailForm } from "../notifications/email.js";
import { renderAttendance } from "./attendance.js";
import { createBallot } from "./ballot.js";
import { canManage } from "./issues.js";
import { isCancelled } from "./manage.js";
import { openVoteDialog } from "./vote.js";

const GROUP_SIZES = [
  ...Array.from({ length: 23 }, (_, index) => index + 2),
  30,
  40,
  50,
  75,
  100,
  150,
  200,
  300,
  500,
  750,
  1000,
  1500,
  2000,
];
/** @param {number} chosen */
const listGroupSizes = (chosen) =>
  [...new Set(GROUP_SIZES).add(chosen ?? 2)]
    .sort((one, other) => one - other)
    .map((size) => [size, `${formatNumber(size)} people`]);

/** @param {Api.Turnout} turnout */
export const isLow = (turnout) => Boolean(turnout) && turnout.answered < turnout.needed;
/** @param {Api.Turnout} turnout */
export const describeTurnout = ({ answered, expected }) =>
  `${answered} of ${expected} ${answered === 1 ? "has" : "have"} answered`;
/** @param {Room} state */
export const isCollecting = ({ verdict, config }) =>
  verdict ? isLow(verdict.turnout) : config.expected > config.proposal.participants.length;

/** @param {number} chosen */
export const groupSizeField = (chosen) =>
  field(
    "How many are you?",
    select("expected", listGroupSizes(chosen), { chosen }),
    "Count yourself. There is a result once more than half have answered.",
  );

/** @param {Api.Turnout} turnout @param {Child} action */
export const renderTurnout = (turnout, action) =>
  h(
    ".card.stack.turnout",
    h("h2", describeTurnout(turnout)),
    bar(turnout.answered / turnout.expected),
    h(".spread", h("small", `A result needs ${turnout.needed} answers.`), action),
  );

/** @param {Room} state */
const needsAnswers = (state) => isCollecting(state) || ["no_opinion", "no_candidates"].includes(state.verdict?.outcome);
/** @param {Room} state */
const isVoter = ({ isParticipant, me, config: { electorate } }) =>
  isParticipant && (!electorate?.length || electorate.includes(me.uid));
/** @param {Room} state */
export const hasBallot = (state) =>
  isVoter(state) &&
  !isCancelled(state) &&
  Boolean(state.config.expected || needsAnswers(state) || state.voted.includes(state.me.uid));

const announceChange = () => dispatchEvent(new Event("room-changed"));

/** @param {string} title @param {Child[]} children */
const foldedCard = (title, ...children) => h("details.card.folded-card", h("summary", h("h2", title)), children);

/** Return the element, and `update(state)`. A card opens or closes only when the reason for it changes. */
export function createParticipation() {
  const [seat, link, rows, nextSteps, people] = [h("div"), h(".stack"), h(".stack"), h(".stack"), h(".stack")];
  const ballot = createBallot();
  const reasons = new Map();
  /** @type {Room} */
  let current;
  const vote = async () => {
    await put("/rooms/{id}/votes/{uid}", { id: current.room_id, uid: current.me.uid, body: ballot.read() });
    ballot.clearIdeas();
    toast("Your answer is in.");
    announceChange();
  };
  const cards = {
    link: foldedCard("Invite people", link),
    ballot: foldedCard(
      "Your answer",
      form(
        vote,
        rows,
        actions(
          h("button.primary", "Send my answer"),
          quietButton("Give exact scores", () => openVoteDialog(current)),
        ),
      ),
    ),
    people: foldedCard("People", people),
  };
  /** @param {HTMLDetailsElement} card @param {boolean} isShown @param {boolean} isOpen */
  const present = (card, isShown, isOpen) => {
    card.hidden = !isShown;
    if (reasons.get(card) !== isOpen) card.open = isOpen;
    reasons.set(card, isOpen);
  };
  /** @param {Room} state */
  const update = async (state) => {
    const { me, room_id, project, participants, voted, config, verdict } = (current = state);
    const [hasVoted, isActive, isMember] = [
      voted.includes(me.uid),
      !isCancelled(state),
      me.uid && me.projects.includes(project),
    ];
    const mayInvite = isActive && isMember && canManage(state);
    const maySit = isActive && isMember && !me.owner && config.open_to_members && !Object.hasOwn(state.names, me.uid);
    const isAsked =
      needsAnswers(state) ||
      Boolean(
        verdict?.without_opinion.includes(me.uid) ||
        verdict?.questions.some(({ person, kind }) => person === me.uid && kind === "opinion"),
      );
    present(cards.link, mayInvite, isCollecting(state) && participants.length < config.expected);
    present(cards.ballot, hasBallot(state), !hasVoted && isAsked);
    present(cards.people, isActive, isCollecting(state) && participants.length > 1);
    redraw(seat, maySit, () => maySit && renderSeatOffer(state));
    redraw(link, mayInvite, () => mayInvite && renderInvitationLink(me, project, state.question, room_id));
    redraw(nextSteps, hasVoted, () => hasVoted && renderNextSteps(state));
    redraw(people, [participants, voted, state.optional, config.expected], () => renderPeople(state));
    const sections =
      hasBallot(state) &&
      (verdict || state.waiting) &&
      (await get("/rooms/{id}/ballots/{uid}", { id: room_id, uid: me.uid })).sections;
    if (state !== current) return;
    if (sections) redraw(rows, sections, () => ballot.render(sections, config.proposal.timezone));
  };
  return { element: h(".stack.participation", seat, cards.link, cards.ballot, nextSteps, cards.people), update };
}

/** @param {Room} state */
const renderSeatOffer = (state) =>
  h(
    ".card.notice.spread",
    h("p", "This was asked before you joined."),
    button(
      "Take part",
      () => put("/rooms/{id}/participants/{uid}", { id: state.room_id, uid: state.me.uid }).then(announceChange),
      { class: "primary" },
    ),
  );

/** @param {Room} state */
function renderNextSteps({ me, room_id }) {
  const [limits, email] = [h(".card.notice.stack"), h(".card.stack")];
  get("/twin/{uid}/profile", { uid: me.uid }).then(
    (profile) =>
      hasOnlyVotes(profile) &&
      fill(
        limits,
        h("h2", "Next time, let your twin answer"),
        h(
          "p",
          "Your twin learns from the votes that you cast on this page. Tell it what never works for you, and it rules that out without saying why.",
        ),
        actions(h("a.button.primary", { href: path`#/limits/${room_id}` }, "Add allergies, times and budget")),
      ),
  );
  renderEmailForm(me).then((fields) => fields && fill(email, h("h2", "Get the result by e-mail"), fields));
  return [limits, email];
}

/** @param {Api.ProfileOut} profile */
const hasOnlyVotes = ({ entries }) => !entries.some(({ value }) => value);

/** @param {Room} state */
function renderPeople(state) {
  const { me, participants, voted, name, config, room_id } = state;
  /** @param {string} uid */
  const remove = (uid) =>
    openFormDialog(
      uid === me.uid ? "Leave this room?" : `Remove ${name(uid)}?`,
      () => del("/rooms/{id}/participants/{uid}", { id: state.room_id, uid }).then(announceChange),
      h("p", "The room recounts without this person’s scores and limits. They stay a member of the project."),
      submitButton("Confirm"),
    );
  /** @param {string} uid @param {number} index */
  const row = (uid, index) =>
    h(
      "li.spread",
      { "aria-label": name(uid) },
      personBadge(name(uid), index),
      participants.length > 1 &&
        (uid === me.uid || canManage(state)) &&
        quietButton(uid === me.uid ? "Leave" : "Remove", () => remove(uid)),
      voted.includes(uid) && tag("Voted", "good"),
    );
  const resize = () =>
    openFormDialog(
      "Group size",
      (data) =>
        patch("/rooms/{id}", { id: room_id, body: { expected: Number(data.get("expected")) } }).then(announceChange),
      groupSizeField(config.expected),
      submitButton("Save"),
    );
  return [
    isLarge(participants) &&
      h("p", `${formatNumber(participants.length)} people take part. ${formatNumber(voted.length)} voted in person.`),
    withSearch(participants.map(name), h("ul.stack.seats", participants.map(row))),
    renderAttendance(state),
    canManage(state) &&
      actions(
        me.uid && button("Add a member", () => openAddDialog(state)),
        config.expected && button("Change group size", resize),
      ),
  ];
}

/** @param {Room} state */
async function openAddDialog(state) {
  const project = await get("/projects/{id}", { id: state.project });
  const others = Object.entries(project.names).filter(([uid]) => !state.participants.includes(uid));
  if (!others.length) return toast("Every member takes part. Share the link to invite somebody new.");
  openFormDialog(
    "Add a member",
    (data) => put("/rooms/{id}/participants/{uid}", { id: state.room_id, uid: data.get("uid") }).then(announceChange),
    field("Member", select("uid", others)),
    submitButton("Add"),
  );
}
