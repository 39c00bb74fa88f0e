// What an invitation link opens: the question, the ballot and a field for the name.

import { createPerson, getTimezone } from "../account/session.js";
import { confirmSignOut, nameField, renderDeadLink, renderSignInOptions } from "../account/sign-in.js";
import { path, post, put } from "../lib/api.js";
import { fill, h, navigate } from "../lib/dom.js";
import { actions, form, personBadge, quietButton, toast } from "../lib/widgets.js";
import { acceptBallot, createBallot, describeSending } from "../room/ballot.js";
import { describeTurnout } from "../room/status.js";
import { renderWaiting } from "./waiting.js";

/** @param {string} token */
const loadInvitation = (token) => post("/invitations/preview", { body: { token } });

/** @param {Api.InvitationOut} invitation */
const enter = ({ room, project }) => location.replace(room ? path`#/rooms/${room}` : path`#/projects/${project}`);

/** @param {ViewContext} context */
export const joinView = (context) =>
  loadInvitation(context.id).then((invitation) => renderInvitation(context, invitation), renderDeadLink);

/** @param {ViewContext} context @param {Api.InvitationOut} invitation */
function renderInvitation({ me, id: token, signal }, invitation) {
  const { title, invited_by, room, question, turnout, status } = invitation;
  if (invitation.has_joined) {
    enter(invitation);
    return h("h1", question ?? title);
  }
  if (invitation.is_waiting) return renderWaiting(token, invitation, signal);
  const needsProvider = me.signedOut && me.auth.issuer !== "local";
  return h(
    ".narrow",
    h("p.asker", personBadge(invited_by), room ? "asks" : "invites you to"),
    h("h1", question ?? title),
    status === "open" && turnout?.answered > 0 && h("p.lead", `${describeTurnout(turnout)}.`),
    status === "closed" &&
      h("p.lead", "The room has closed. Join to see the result, and to say if it is not possible for you."),
    h(".card.stack", needsProvider ? renderSignInOptions(me) : renderJoinForm(me, token, invitation)),
    me.signedOut &&
      !needsProvider &&
      h("details.aside", h("summary", "Used Parley on another device?"), h(".card.stack", renderSignInOptions(me))),
  );
}

/** @param {Session} me @param {string} token @param {Api.InvitationOut} invitation */
function renderJoinForm(me, token, invitation) {
  const send = h("button.primary", "Join");
  const ballot = createBallot(() => ballot.isEmpty() || fill(send, describeSending(ballot)));
  /** @param {Api.InvitationOut} current */
  const showBallot = ({ ballot: sections, proposal, version, notice, timezone }) =>
    ballot.show({ sections, proposal, version, notice }, timezone);
  /** @param {string} name */
  const register = async (name) =>
    me.signedOut
      ? (await post("/auth/session", { body: { link: "invitation", token, name, timezone: getTimezone() } })).uid
      : createPerson(me, name);
  let { uid } = me;
  /** @param {Fields} data */
  const join = async (data) => {
    const vote = ballot.isEmpty() || ballot.isLeftToTwin() ? null : ballot.read();
    uid ??= await register(data.get("name"));
    const joined = await put("/projects/{id}/members/{uid}", {
      id: invitation.project,
      uid,
      body: { token, vote },
    }).catch(async (error) => {
      if (vote && error.status === 409) showBallot(await loadInvitation(token)); // The options may have been edited.
      throw error;
    });
    if (joined.role === "waiting") return navigate();
    if (ballot.isLeftToTwin()) await acceptBallot(invitation.room, uid, ballot.getVersion());
    else if (vote && !joined.vote_counts)
      toast("The room closed before your answer arrived, so it was not counted.", "bad");
    else toast(vote ? "Your answer is in." : "You have joined.");
    if (invitation.room) enter(invitation);
    else location.replace(path`#/sharing/${invitation.project}`);
  };
  if (invitation.status === "open") showBallot(invitation);
  return form(
    join,
    !ballot.isEmpty() && ballot.element,
    uid
      ? h(
          ".spread",
          h("span", "You are ", h("b", me.name), "."),
          quietButton("Not you?", () => confirmSignOut(me, location.hash)),
        )
      : nameField("No password needed. This browser remembers you."),
    invitation.needs_approval && h("p", "The organiser has to let you in first."),
    actions(send),
    !me.projects?.includes(invitation.project) && h("small", describeRole(invitation)),
  );
}

/** @param {Api.InvitationOut} invitation */
const describeRole = ({ room, title }) =>
  room
    ? "You join as a guest. Your twin, a private assistant, learns from your votes and rules out what is not possible for you. It does so unnamed, but a very small group can guess. The organiser may ask you further questions, or make you a member. You can leave at any time."
    : `You join “${title}”, where your twin, a private assistant, votes for you from what you tell it. Members see your name and the results.`;
