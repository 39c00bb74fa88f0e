// The welcome view: an introduction, and sign-in or registration.

import { get } from "../lib/api.js";
import { h, navigate } from "../lib/dom.js";
import { actions, button, personBadge } from "../lib/widgets.js";
import { withSearch } from "../lib/people.js";
import { renderLlmStep } from "../settings/mode.js";
import { actAs, createPerson, signOut } from "./session.js";
import { renderRegistration, renderSignInOptions } from "./sign-in.js";

const STEPS = [
  [
    "Ask, and share one link",
    "Which day, what to cook, who does what. Your friends give a name and mark what works for them.",
  ],
  [
    "Let your twins answer next time",
    "Each twin learns from its person’s votes, notes and calendar, and shows where it learned each thing.",
  ],
  ["Get a result you can check", "See which option won, and why. A decision is final: only a new one changes it."],
];

/** @param {Session} me */
export async function welcomeView(me) {
  const llmStep = renderLlmStep(me, await get("/server"));
  return [
    h(
      ".columns.welcome",
      h(
        "div",
        h("h1", "Decide together, ", h("em", "without the forty messages.")),
        h(
          "p.lead",
          "Your twin learns what you like and when you are free, and speaks for you when there is something to settle.",
        ),
      ),
      h(".stack", llmStep, h(".card.stack", renderFirstStep(me, llmStep ? "Or start without one" : "Start here"))),
    ),
    h(
      "ol.grid.steps",
      STEPS.map(([title, text]) => h("li", h("h3", title), h("p", text))),
    ),
  ];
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
