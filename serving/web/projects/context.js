// A project's context: notes, and the typed entries of parley/context.py.

import { get, path, post } from "../lib/api.js";
import { fill, h, redraw } from "../lib/dom.js";
import {
  confirmErasure,
  field,
  form,
  input,
  openFormDialog,
  quietButton,
  select,
  submitButton,
} from "../lib/widgets.js";
import { splitItems } from "../lib/format.js";
import { CURRENCIES } from "../twin/entry-editor.js";

const UNITS = { group: "In total", person: "Per person", night: "Per person and night", day: "Per person and day" };

const line = (label, name, value, attributes) => field(label, input(name, { value, maxlength: 300, ...attributes }));
const lines = (label, values = [], required) =>
  field(label, h("textarea", { name: "options", rows: 3, required }, values.join("\n")), "One per line.");

const priceFields = (label, { amount, currency, per = "group" } = {}, required) => [
  line(label, "amount", amount, { type: "number", min: 0, step: "any", required }),
  field("Currency", select("currency", Object.entries(CURRENCIES), { chosen: currency })),
  field("Unit", select("per", Object.entries({ [per]: `Per ${per}`, ...UNITS }), { chosen: per })),
];

/** For each type: its name, its fields for a current value and text, and the value that a filled form gives. */
const TYPES = {
  budget: {
    name: "Budget",
    render: ({ limit, topic }) => [
      priceFields("At most", limit, true),
      line("Only for", "topic", topic, { placeholder: "Everything" }),
    ],
    read: ({ amount, currency, per, topic }) => ({ limit: { amount, currency, per }, topic }),
  },
  shortlist: {
    name: "Shortlist",
    render: ({ options, topic }) => [
      line("Topic", "topic", topic, { placeholder: "destination" }),
      lines("The only options", options, true),
    ],
    read: ({ options = "", topic }) => ({ options: splitItems(options), topic }),
  },
  exclusion: {
    name: "Not possible",
    render: ({ options, first_day, last_day }) => [
      lines("Options that are ruled out", options),
      line("From", "first_day", first_day, { type: "date" }),
      line("Until", "last_day", last_day, { type: "date" }),
    ],
    read: ({ options = "", first_day, last_day }) => ({ options: splitItems(options), first_day, last_day }),
  },
  fact: {
    name: "Fact about an option",
    render: ({ option, attributes }, text) => [
      line("Option", "option", option, { required: true }),
      line("What is known", "text", text, { required: true, placeholder: "The cottage has a pool" }),
      priceFields("Its price, if known", attributes?.prices[0]),
    ],
    read: ({ option, amount, currency, per }, { attributes }) => ({
      option,
      attributes: { ...attributes, prices: amount ? [{ amount, currency, per }] : [] },
    }),
  },
  decision: {
    name: "Already decided",
    render: ({ topic, choice }) => [
      line("Topic", "topic", topic, { required: true, placeholder: "destination" }),
      line("Choice", "choice", choice, { required: true }),
    ],
    read: ({ topic, choice }) => ({ topic, choice }),
  },
  note: {
    name: "Note",
    render: (_, text) => field("Note", h("textarea", { name: "text", rows: 4, required: true }, text)),
  },
};

/** Add an entry, or supersede the given one. `save(body)` stores it. */
function editEntry(save, { id, text, value = {} } = {}) {
  const fields = h(".stack");
  const show = () => fill(fields, TYPES[kind.value].render(value, text));
  const names = Object.entries(TYPES).map(([type, { name }]) => [type, name]);
  const kind = select("type", names, { chosen: id && (value.type ?? "note"), onchange: show });
  const submit = (data) => {
    const given = Object.fromEntries([...data].filter(([, each]) => each.trim()));
    const { read } = TYPES[given.type];
    return save({ text: given.text, value: read && { type: given.type, ...read(given, value) }, supersedes: id });
  };
  show();
  openFormDialog(id ? "Change this entry" : "New rule", submit, field("Type", kind), fields, submitButton("Save"));
}

export async function renderContext(project) {
  const endpoint = path`projects/${project}/context`;
  const list = h("ul.stack");
  const save = (body) => post(endpoint, body).then(load);
  const erase = (id) =>
    confirmErasure(
      "this entry",
      "It is erased for all members, with its earlier versions.",
      endpoint + path`/${id}`,
      load,
    );
  const row = (entry) =>
    h(
      "li",
      h("p", entry.text),
      h(
        ".actions.corrections",
        quietButton("Change", () => editEntry(save, entry)),
        quietButton("Erase", () => erase(entry.id)),
      ),
    );
  const load = async () => {
    const found = await get(`${endpoint}?limit=200`);
    redraw(list, found, () => found.map(row));
  };
  const addNote = (data, element) => save({ text: data.get("text") }).then(() => element.reset());
  await load();
  return h(
    ".card.stack",
    h("h2.kicker", "Project context"),
    h("small", "Rooms keep to rules, such as a budget or a shortlist. Notes bind only if an LLM is connected."),
    list,
    form(
      addNote,
      h(
        ".spread",
        input("text", { required: true, "aria-label": "New note", placeholder: "The garden seats eight" }),
        h("button", "Add"),
      ),
    ),
    h(
      ".actions.corrections",
      quietButton("New rule", () => editEntry(save)),
    ),
  );
}
