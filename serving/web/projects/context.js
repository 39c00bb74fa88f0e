// A project's context: notes, and the typed entries of parley/context.py.

import { del, get, post } from "../lib/api.js";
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
import { CURRENCIES } from "../lib/schema-form.js";

const UNITS = { group: "In total", person: "Per person", night: "Per person and night", day: "Per person and day" };

/** @param {string} label @param {string} name @param {string} value @param {Attributes} attributes */
const line = (label, name, value, attributes) => field(label, input(name, { value, maxlength: 300, ...attributes }));
/** @param {string} label @param {string[]} values @param {boolean} [required] */
const lines = (label, values = [], required) =>
  field(label, h("textarea", { name: "options", rows: 3, required }, values.join("\n")), "One per line.");

/** @param {string} label @param {Partial<Api.PriceOutput >} limit @param {boolean} [required] */
const priceFields = (label, { amount, currency, per = "group" } = {}, required) => [
  line(label, "amount", amount, { type: "number", min: 0, step: "any", required }),
  field("Currency", select("currency", Object.entries(CURRENCIES), { chosen: currency })),
  field("Unit", select("per", Object.entries({ [per]: `Per ${per}`, ...UNITS }), { chosen: per })),
];

/** @typedef {Api.ProjectNote["value"]} ContextValue */
/**
 * @template Value
 * @typedef {object} EntryType
 * @property {string} name
 * @property {(value: Partial<Value>, text: string) => Child} render The fields for a current value and text.
 * @property {(given: FormValues, value: Partial<Value>) => Value} [read] The value that a filled form gives.
 */
/** @typedef {Record<string, string> & { per?: Api.PriceOutput["per"]  }} FormValues */

/** @type {{ [Value in ContextValue as Value["type"]]: EntryType<Value> } & { note: EntryType<never> }} */
const TYPES = {
  budget: {
    name: "Budget",
    render: ({ limit, topic }) => [
      priceFields("At most", limit, true),
      line("Only for", "topic", topic, { placeholder: "Everything" }),
    ],
    /** @returns {Api.ProjectBudgetOutput} */
    read: ({ amount, currency, per, topic }) => ({
      type: "budget",
      limit: { amount, currency, per },
      topic,
    }),
  },
  shortlist: {
    name: "Shortlist",
    render: ({ options, topic }) => [
      line("Topic", "topic", topic, { placeholder: "destination" }),
      lines("The only options", options, true),
    ],
    /** @returns {Api.ProjectShortlist} */
    read: ({ options = "", topic }) => ({ type: "shortlist", options: splitItems(options), topic }),
  },
  exclusion: {
    name: "Not possible",
    render: ({ options, first_day, last_day }) => [
      lines("Options that are ruled out", options),
      line("From", "first_day", first_day, { type: "date" }),
      line("Until", "last_day", last_day, { type: "date" }),
    ],
    /** @returns {Api.ProjectExclusion} */
    read: ({ options = "", first_day, last_day }) => ({
      type: "exclusion",
      options: splitItems(options),
      first_day,
      last_day,
    }),
  },
  fact: {
    name: "Fact about an option",
    render: ({ option, attributes }, text) => [
      line("Option", "option", option, { required: true }),
      line("What is known", "text", text, { required: true, placeholder: "The cottage has a pool" }),
      priceFields("Its price, if known", attributes?.prices[0]),
    ],
    /** @returns {Api.ProjectFactOutput} */
    read: ({ option, amount, currency, per }, { attributes }) => ({
      type: "fact",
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
    /** @returns {Api.ProjectDecision} */
    read: ({ topic, choice }) => ({ type: "decision", topic, choice }),
  },
  note: {
    name: "Note",
    render: (_, text) => field("Note", h("textarea", { name: "text", rows: 4, required: true }, text)),
  },
};

/**
 * Add an entry, or supersede the given one. `save(body)` stores it.
 * @param {(body: Api.ContextIn) => unknown} save @param {Partial<Api.ProjectNote>} note
 */
function editEntry(save, { id, text, value } = {}) {
  const fields = h(".stack");
  const getType = () => /** @type {EntryType<ContextValue>} */ (new Map(Object.entries(TYPES)).get(kind.value));
  const show = () => fill(fields, getType().render(value ?? {}, text));
  const names = Object.entries(TYPES).map(([type, { name }]) => [type, name]);
  const kind = select("type", names, { chosen: id && (value?.type ?? "note"), onchange: show });
  /** @param {Fields} data */
  const submit = (data) => {
    const given = Object.fromEntries([...data].filter(([, fieldValue]) => fieldValue.trim()));

    return save({ text: given.text, value: getType().read?.(given, value ?? {}), supersedes: id });
  };
  show();
  openFormDialog(id ? "Change this entry" : "New rule", submit, field("Type", kind), fields, submitButton("Save"));
}

/** @param {string} project */
export async function renderContext(project) {
  const list = h("ul.stack");
  /** @param {Api.ContextIn} body */
  const save = (body) => post("/projects/{id}/context", { id: project, body }).then(load);
  /** @param {string} id */
  const erase = (id) =>
    confirmErasure(
      "this entry",
      "It is erased for all members, with its earlier versions.",
      () => del("/projects/{id}/context/{note}", { id: project, note: id }),
      load,
    );
  /** @param {Api.ProjectNote} entry */
  const row = (entry) =>
    h(
      "li",
      h("p", entry.text),
      entry.author && h("small", `Added by ${entry.author}`),
      h(
        ".actions.corrections",
        quietButton("Change", () => editEntry(save, entry)),
        quietButton("Erase", () => erase(entry.id)),
      ),
    );
  const load = async () => {
    const found = await get("/projects/{id}/context", { id: project, limit: 200 });
    redraw(list, found, () => found.filter((entry) => !entry.is_description).map(row));
  };
  /** @param {Fields} data @param {HTMLFormElement} element */
  const addNote = (data, element) => save({ text: data.get("text") }).then(() => element.reset());
  await load();
  return h(
    ".card.stack",
    h("h2.kicker", "Project context"),
    h("small", "Rooms keep to rules, such as a budget or a shortlist. Notes in your own words are for the LLM."),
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
