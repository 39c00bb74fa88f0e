// The welcome view: an introduction, and sign-in or registration.

import { path, put, token } from "../lib/api.js";
import { h, navigate, randomId } from "../lib/dom.js";
import { actions, button, field, form, input, personBadge, submitButton } from "../lib/widgets.js";
import { slugify } from "../lib/format.js";
import { actAs, signIn, signOut } from "./session.js";

const STEPS = [
  ["Let it get to know you", "Give it notes, chats or a calendar, or just chat. It shows the source of everything it knows, and you can correct any of it."],
  ["Ask the group a question", "Which day, what to cook, who does what. Everybody’s twins cast sealed ballots and talk it over."],
  ["Get a decision you can check", "See which option won, why, and what would change it. Your own vote always overrules your twin’s."],
];

export function welcomeView(me) {
  return [
    h(".columns.welcome",
      h("div",
        h("h1", "Decide together, ", h("em", "without the forty messages.")),
        h("p.lead", "Your twin learns what you like and when you are free, and speaks for you when your group has something to settle.")),
      h(".card.stack", renderFirstStep(me))),
    h("ol.grid.steps", STEPS.map(([title, text]) => h("li", h("h3", title), h("p", text)))),
  ];
}

function renderFirstStep(me) {
  if (me.signedOut) return [h("h2", "Sign in"), me.auth.client_id && !me.offered ? renderProviderSignIn() : renderTokenForm(me)];
  if (me.owner || me.person) return [h("h2", "Meet your twin"), renderRegistration(me), me.people?.length > 0 && renderPersonSwitcher("Or continue as", me.people)];
  return [h("h2", "This token belongs to a program"), h("p", "Only a person can have a twin."), button("Sign out", signOut)];
}

const renderProviderSignIn = () => button("Continue to sign-in", signIn, { class: "primary" });

/** A link only fills in the field. It could hold an attacker's token, who could then read the user's messages. */
function renderTokenForm({ auth, offered }) {
  const enter = (data) => {
    token.set(data.get("token").trim());
    navigate();
  };
  const source = auth.issuer === "local" && ["Your administrator creates one with ", h("code", "parley token NAME")];
  const hint = offered ? "This token came with your link. Continue only if it was created for you." : source;
  const pasted = input("token", { type: "password", required: true, pattern: "\\s*[\\w.\\-]+\\s*", value: offered });
  return form(enter, field("Your token", pasted, hint), submitButton("Sign in"));
}

function renderRegistration(me) {
  const create = async (data) => {
    const name = data.get("name").trim();
    const uid = me.person ?? findUnusedId(name, me.people);
    await put(path`people/${uid}`, { name, timezone: Intl.DateTimeFormat().resolvedOptions().timeZone });
    if (me.owner) actAs(uid);
    navigate(location.hash.length > "#/".length ? location.hash : "#/limits"); // a link to a project or room comes first
  };
  const name = input("name", { required: true, maxlength: 120, autocomplete: "name" });
  return form(create, field("What is your name?", name, "Use the name shown in your chats, so that your messages are recognised."), submitButton("Get started"));
}

function findUnusedId(name, people) {
  const plain = slugify(name) || "person";
  return people.some(({ uid }) => uid === plain) ? `${plain}-${randomId(3)}` : plain;
}

/** Buttons with which the local owner can act as any of `people`. */
export function renderPersonSwitcher(label, people) {
  const choose = (uid) => {
    actAs(uid);
    navigate();
  };
  return [h("small", label), actions(people.map(({ uid, name }, index) => button(personBadge(name, index), () => choose(uid))))];
}
