// The welcome view: an introduction, and sign-in or registration.

import { get } from "../lib/api.js";
import { h, navigate } from "../lib/dom.js";
import { actions, button, personBadge } from "../lib/widgets.js";
import { withSearch } from "../lib/people.js";
import { canConnectLlm, renderDebatePicture, renderLlmStep } from "../settings/mode.js";
import { actAs, createPerson, signOut } from "./session.js";
import { renderRegistration, renderSignInOptions } from "./sign-in.js";

/** @param {Session} me */
export async function welcomeView(me) {
  const llmStep = renderLlmStep(me, await get("/server"));
  const title = llmStep && canConnectLlm(me) ? "Or start without one" : "Start here";
  return h(
    ".welcome",
    h(
      "header",
      h("h1", "Your twins negotiate. ", h("em", "You decide.")),
      h(
        "p.lead",
        "Everybody on your project gets a twin: an AI that learns what they want. The twins argue out what to do and who does it, and bring you one proposal.",
      ),
    ),
    renderDebatePicture(),
    h(".stack", llmStep, h(".card.stack", renderFirstStep(me, title))),
  );
}

/** @param {Session} me @param {string} title */
function renderFirstStep(me, title) {
  const next = location.hash.length > "#/".length ? location.hash : undefined; // a link to a project or room comes first
  const invitationHint =
    me.auth.issuer === "local" && h("p", "New here? Ask your organiser for the link under “Invite people”.");
  if (me.signedOut) return [h("h2", "Sign in"), invitationHint, renderSignInOptions(me)];
  if (me.owner || me.person)
    return [
      h("h2", title),
      renderRegistration((name) => createPerson(me, name), me.may_create_projects && me.projects.length === 0, next),
      !me.owner && h("small", me.operator_notice),
      me.people && me.people.length > 0 && renderPersonSwitcher("Or continue as", me.people),
    ];
  return [
    h("h2", "This token belongs to a program"),
    h("p", "Only a person can have a twin."),
    button("Sign out", signOut),
  ];
}

/**
 * Buttons with which the local owner can act as any of `people`.
 * @param {string} label @param {Api.Person[]} people
 */
export function renderPersonSwitcher(label, people) {
  /** @param {string} uid */
  const choose = (uid) => {
    actAs(uid);
    navigate();
  };
  return [
    h("small", label),
    withSearch(
      people.map(({ name }) => name),
      actions(people.map(({ uid, name }, index) => button(personBadge(name, index), () => choose(uid)))),
    ),
  ];
}
