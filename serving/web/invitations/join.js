// What an invitation link opens: the question, the ballot and a field for the name.

import { createPerson, getTimezone } from "../account/session.js";
import { confirmSignOut, nameField, renderDeadLink, renderSignInOptions } from "../account/sign-in.js";
import { path, post, put } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { form, personBadge, quietButton, submitButton, toast } from "../lib/widgets.js";
import { createBallot } from "../room/ballot.js";
import { describeTurnout } from "../room/participation.js";

/** @param {ViewContext} context */
export const joinView = ({ me, id: token }) =>
  post("/invitations/preview", { body: { token } }).then(
    (invitation) => renderInvitation(me, token, invitation),
    renderDeadLink,
  );

/** @param {Session} me @param {string} token @param {Api.InvitationOut} invitation */
function renderInvitation(
  me,
  token,
  { project, title, invited_by, has_joined, room, question, timezone, turnout, ballot: sections },
) {
  const enter = () => location.replace(room ? path`#/rooms/${room}` : path`#/projects/${project}`);
  if (has_joined) {
    enter();
    return h("h1", question ?? title);
  }
  const ballot = createBallot();
  /** @param {string} name */
  const register = async (name) =>
    me.signedOut
      ? (await post("/auth/session", { body: { link: "invitation", token, name, timezone: getTimezone() } })).uid
      : createPerson(me, name);
  let { uid } = me;
  /** @param {Fields} data */
  const join = async (data) => {
    const answers = !ballot.isEmpty() && ballot.read();
    uid ??= await register(data.get("name"));
    await put("/projects/{id}/members/{uid}", { id: project, uid, body: { token } });
    if (answers) await put("/rooms/{id}/votes/{uid}", { id: room, uid, body: answers });
    toast(answers ? "Your answer is in." : `You have joined ${title}.`);
    enter();
  };
  const needsProvider = me.signedOut && me.auth.issuer !== "local";
  return h(
    ".narrow",
    h("p.asker", personBadge(invited_by), room ? "asks" : "invites you to"),
    h("h1", question ?? title),
    turnout?.answered > 0 && h("p.lead", `${describeTurnout(turnout)}.`),
    h(
      ".card.stack",
      needsProvider
        ? renderSignInOptions(me)
        : form(
            join,
            ballot.render(sections, timezone),
            uid
              ? h(
                  ".spread",
                  h("span", "You are ", h("b", me.name), "."),
                  quietButton("Not you?", () => confirmSignOut(me, location.hash)),
                )
              : nameField("No password needed. This browser remembers you."),
            submitButton(ballot.isEmpty() ? "Join" : "Send my answer"),
            h(
              "small",
              `You join “${title}”, where your twin, a private assistant, votes for you from what you tell it. Members see your name and the results. Your ballot is secret unless you open it.`,
            ),
          ),
    ),
    me.signedOut &&
      !needsProvider &&
      h("details.aside", h("summary", "Used Parley on another device?"), h(".card.stack", renderSignInOptions(me))),
  );
}
