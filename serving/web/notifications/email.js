// A person's e-mail address and switches, and the views that links in e-mails open.

import { del, get, patch, path, post, put } from "../lib/api.js";
import { fill, h, navigate } from "../lib/dom.js";
import { checkbox, field, form, input, quietButton, submitButton, toast } from "../lib/widgets.js";

const KINDS = [
  ["invited", "I am invited"],
  ["question", "There is a question for me"],
  ["deadline", "A deadline is near"],
  ["decided", "Something is decided, with a calendar invitation"],
  ["changed", "A decision changes, with a calendar update"],
];

const locateSettings = (me) => path`people/${me.uid}/email`;

function renderAddressForm(me, settings) {
  const status = h("p", { role: "status" });
  const show = ({ pending_address }) =>
    fill(status, pending_address && `Open the link that was sent to ${pending_address}.`);
  return form(
    (data) => put(locateSettings(me), { address: data.get("address") }).then(show),
    field(
      "E-mail address",
      input("address", {
        type: "email",
        required: true,
        maxlength: 254,
        autocomplete: "email",
        value: settings.pending_address,
      }),
      "For questions, results and calendar invitations. Other people never see it.",
    ),
    submitButton("Send confirmation link"),
    show(settings),
  );
}

/** The address form alone, or null if the person has an address or the server sends no e-mail. */
export async function renderEmailForm(me) {
  const settings = await get(locateSettings(me));
  return settings.available && !settings.address ? renderAddressForm(me, settings) : null;
}

const renderSubscription = (me, settings) => [
  h(
    ".spread",
    h("strong", settings.address),
    quietButton("Remove", () => del(locateSettings(me)).then(() => navigate())),
  ),
  settings.last_error && h("p.error", `The last message was not delivered. ${settings.last_error}`),
  form(
    (data) => patch(locateSettings(me), { kinds: data.getAll("kinds") }).then(() => toast("Saved.")),
    h(
      "fieldset",
      h("legend", "E-mail me when"),
      KINDS.map(([value, label]) =>
        h("div", checkbox(label, { name: "kinds", value, checked: settings.kinds.includes(value) })),
      ),
    ),
    submitButton("Save"),
  ),
  h(
    "details",
    { open: Boolean(settings.pending_address) },
    h("summary", "Use another address"),
    renderAddressForm(me, settings),
  ),
];

export async function renderEmailSettings(me) {
  const settings = await get(locateSettings(me));
  return h(
    ".card.stack",
    h("h2", "E-mail"),
    !settings.available &&
      h(
        "p",
        "This server does not send e-mail. Its operator can turn that on by setting ",
        h("code", "PARLEY_SMTP__HOST"),
        ".",
      ),
    settings.address ? renderSubscription(me, settings) : settings.available && renderAddressForm(me, settings),
  );
}

/** A view that acts only when its button is pressed, because mail scanners open links. */
function renderLinkView({ title, lead, label, action, done }) {
  const status = h("p.lead", { role: "status" }, lead);
  const submit = async (_, element) => {
    await action();
    element.remove();
    fill(status, done, " ", h("a", { href: "#/inbox" }, "Open Parley"));
  };
  return [h("h1", title), status, form(submit, submitButton(label))];
}

export const confirmEmailView = ({ id }) =>
  renderLinkView({
    title: "Confirm your e-mail address",
    lead: "Confirm it only if you entered it yourself.",
    label: "Confirm my address",
    action: () => post("email/confirm", { token: id }),
    done: "Your address is confirmed.",
  });

export const unsubscribeView = ({ id }) =>
  renderLinkView({
    title: "Stop e-mail from Parley",
    lead: "Invitations in your calendar will no longer be updated. You can turn e-mail on again in your Parley inbox.",
    label: "Unsubscribe",
    action: () => post(path`email/unsubscribe/${id}`),
    done: "You are unsubscribed.",
  });
