// Create or edit a profile entry of any type in parley/profile/values.py.

import { post, put } from "../lib/api.js";
import { fill, h } from "../lib/dom.js";
import {
  actions,
  checkbox,
  field,
  input,
  openFormDialog,
  quietButton,
  select,
  submitButton,
  toast,
} from "../lib/widgets.js";
import { capitalise, splitItems } from "../lib/format.js";

export const DIETS = {
  vegetarian: "Vegetarian",
  vegan: "Vegan",
  pescatarian: "Pescatarian",
  halal: "Halal",
  kosher: "Kosher",
  gluten_free: "Gluten-free",
  dairy_free: "Dairy-free",
  alcohol_free: "No alcohol",
};
export const ACCESS_NEEDS = {
  step_free: "Step-free access",
  limited_walking: "Little walking",
  hearing: "Hearing support",
  vision: "Vision support",
  quiet: "A quiet place",
  assistance_animal: "Assistance animal",
};
export const WEEKDAYS = {
  MO: "Monday",
  TU: "Tuesday",
  WE: "Wednesday",
  TH: "Thursday",
  FR: "Friday",
  SA: "Saturday",
  SU: "Sunday",
};

/** @param {string[]} values */
const buildChoices = (...values) => Object.fromEntries(values.map((value) => [value, capitalise(value)]));
export const CURRENCIES = Object.fromEntries(
  ["EUR", "USD", "GBP", ...Intl.supportedValuesOf("currency")].map((code) => [code, code]),
);
export const CATEGORIES = {
  "": "Anything",
  ...buildChoices("food", "drink", "activity", "place", "travel", "lodging", "task", "item"),
};
const HELP_KINDS = {
  lift: "A lift",
  lodging: "A place to stay",
  childcare: "Childcare",
  equipment: "Equipment",
  other: "Other help",
};

/**
 * A function from the current value to its editor, whose `read()` returns the edited value.
 * @typedef {(value?: any) => { element: HTMLElement, read: () => any }} Control
 */

/** @type {(label: string, element: HTMLInputElement | HTMLSelectElement, parse?: (text: string) => unknown) => ReturnType<Control>} */
const control = (label, element, parse = (value) => value || null) => ({
  element: field(label, element),
  read: () => parse(element.value),
});
/** @type {(label: string, attributes?: Attributes) => Control} */
const optional = (label, attributes) => (value) => control(label, input("", { maxlength: 300, value, ...attributes }));
/** @param {string} label @param {Attributes} [attributes] */
const required = (label, attributes) => optional(label, { required: true, ...attributes });
/** @param {string} label */
const amount = (label) => required(label, { type: "number", min: 0, step: "any" });
/** @type {(label: string) => Control} */
const phrases =
  (label) =>
  (values = []) =>
    control(`${label}, separated by commas`, input("", { value: values.join(", ") }), (text) => splitItems(text, ","));
/** @type {(label: string, attributes?: Attributes) => Control} */
const text = (label, attributes) => (value) =>
  control(label, input("", { maxlength: 300, value, ...attributes }), String);

/** @type {(label: string) => Control} */
const flag = (label) => (checked) => {
  const element = checkbox(label, { checked });
  return { element, read: () => element.querySelector("input").checked };
};

/**
 * A current value that is not among the `choices` is offered too, so that saving does not change it.
 * @type {(label: string, choices: Record<string, string> | (string | number | boolean)[][]) => Control}
 */
const choice = (label, choices) => (value) => {
  const pairs = Array.isArray(choices) ? choices : Object.entries(choices);
  const unlisted = value != null && !pairs.some(([known]) => known === value);
  return control(label, select("", unlisted ? [[value, value], ...pairs] : pairs, { chosen: value }));
};

/** @type {(label: string, attributes?: Attributes) => Control} */
const dateTime = (label, attributes) => (value) => {
  const local =
    value && new Date(Date.parse(value) - new Date(value).getTimezoneOffset() * 60_000).toISOString().slice(0, 16);
  const element = input("", { type: "datetime-local", value: local, ...attributes });
  return control(label, element, (text) => (text === local ? value : text ? new Date(text).toISOString() : null));
};

/**
 * Fields without a control keep their value.
 * @type {(controls: Record<string, Control>) => Control}
 */
const record =
  (controls) =>
  (value = {}) => {
    const parts = Object.entries(controls).map(([name, make]) => ({ name, ...make(value[name]) }));
    return {
      element: h(
        ".fields",
        parts.map((part) => part.element),
      ),
      read: () => ({ ...value, ...Object.fromEntries(parts.map(({ name, read }) => [name, read()])) }),
    };
  };

/** @type {(legend: string, addLabel: string, make: Control) => Control} */
const list =
  (legend, addLabel, make) =>
  (values = []) => {
    const [rows, parts] = [h(".stack"), new Set()];
    /** @param {unknown} [value] */
    const add = (value) => {
      const part = make(value);
      /** @type {HTMLElement} */
      const row = h(
        ".stack.inset",
        part.element,
        actions(quietButton("Remove", () => parts.delete(part) && row.remove())),
      );
      parts.add(part);
      rows.append(row);
    };
    values.forEach(add);
    return {
      element: h(
        "fieldset",
        h("legend", legend),
        rows,
        quietButton(addLabel, () => add()),
      ),
      read: () => [...parts].map((part) => part.read()),
    };
  };

const interval = record({ start: dateTime("From", { required: true }), end: dateTime("Until", { required: true }) });
const recurrence = record({
  rrule: choice("Repeats", [
    ...Object.entries(WEEKDAYS).map(([code, name]) => [`FREQ=WEEKLY;BYDAY=${code}`, `Every ${name}`]),
    ["FREQ=WEEKLY;BYDAY=MO,TU,WE,TH,FR", "Every weekday"],
    ["FREQ=WEEKLY;BYDAY=SA,SU", "Every weekend"],
    ["FREQ=DAILY", "Every day"],
    ...Object.entries(WEEKDAYS).map(([code, name]) => [`FREQ=WEEKLY;INTERVAL=2;BYDAY=${code}`, `Every other ${name}`]),
  ]),
  start_time: optional("From", { type: "time" }),
  end_time: optional("Until", { type: "time" }),
  first_day: optional("First day", { type: "date" }),
  last_day: optional("Last day", { type: "date" }),
});

/** @type {{ [Value in Api.EntryIn["value"] as Value["type"]]: [string, { [Name in keyof Value]?: Control }] }} */
const TYPES = {
  allergy: ["Allergy", { allergen: required("Allergic to") }],
  diet: ["Diet", { name: choice("Diet", { "": "No named diet", ...DIETS }), excludes: phrases("Foods I do not eat") }],
  access_need: ["Access need", { need: choice("I need", ACCESS_NEEDS) }],
  availability: [
    "Availability",
    {
      state: choice("These times", {
        unavailable: "Never work",
        only: "Are the only ones that work",
        available: "Are free",
        preferred: "Suit me best",
        avoided: "Are inconvenient",
      }),
      recurrences: list("Repeating times", "Add a repeating time", recurrence),
      intervals: list("Dates", "Add dates", interval),
      exceptions: list("Exceptions", "Add an exception", interval),
    },
  ],
  price_limit: [
    "Price limit",
    {
      amount: amount("At most"),
      currency: choice("Currency", { "": "Not specified", ...CURRENCIES }),
      per: choice("Per", buildChoices("person", "group", "night", "day", "hour", "week", "month", "year")),
      category: choice("For", CATEGORIES),
    },
  ],
  capacity: [
    "Capacity for work",
    {
      amount: amount("At most"),
      unit: choice("Unit", buildChoices("hours", "tasks")),
      per: choice("Period", { total: "In total", day: "Per day", week: "Per week", month: "Per month" }),
    },
  ],
  skill: [
    "Skill",
    { name: required("Skill"), level: choice("Level", buildChoices("competent", "expert", "beginner", "none")) },
  ],
  preference: [
    "Like or dislike",
    {
      subject: required("Subject"),
      score: choice("How I feel", [
        [1, "Love it"],
        [0.6, "Like it"],
        [-0.6, "Dislike it"],
        [-1, "Hate it"],
      ]),
      category: choice("Category", CATEGORIES),
      over: optional("Preferred to"),
      rank: optional("Rank", { type: "number", min: 1 }),
    },
  ],
  opinion: [
    "Opinion",
    {
      statement: required("Statement"),
      agreement: choice("My view", [
        [1, "Agree"],
        [0.5, "Tend to agree"],
        [-0.5, "Tend to disagree"],
        [-1, "Disagree"],
      ]),
    },
  ],
  relationship: ["Relationship", { relation: required("Relation", { placeholder: "sister" }), name: optional("Name") }],
  conditional: [
    "Condition",
    {
      subject: required("I can do", { placeholder: "trips out of town" }),
      condition: required("Only if", { placeholder: "somebody drives me" }),
      needs: choice("Others can help with", { "": "Nothing", ...HELP_KINDS }),
    },
  ],
  offer: [
    "Help I can give",
    {
      text: required("I can", { placeholder: "give people a lift" }),
      kind: choice("Kind of help", HELP_KINDS),
      subject: optional("Only for this option"),
      capacity: optional("For how many people", { type: "number", min: 1, max: 100 }),
      delegated: flag("My twin may promise this without asking me"),
    },
  ],
  knowledge: [
    "Something I know about a place or thing",
    {
      subject: required("Its name", { placeholder: "Café Lume" }),
      text: text("What I know", { placeholder: "is closed for repairs" }),
      available: choice("Can it be chosen?", [
        ["", "I don’t know"],
        [false, "No: closed or sold out"],
        [true, "Yes"],
      ]),
      price: optional("Price per person", { type: "number", min: 0, step: "any" }),
      currency: choice("Currency", { "": "Not specified", ...CURRENCIES }),
      recurrences: list("Only at these times", "Add a repeating time", recurrence),
      intervals: list("Only on these dates", "Add dates", interval),
    },
  ],
  constraint: [
    "Another hard limit",
    {
      text: required("The limit", { placeholder: "I do not fly" }),
      topic: choice("Topic", buildChoices("other", "food", "access", "time", "money", "travel")),
      excludes: phrases("What it rules out"),
    },
  ],
  fact: ["Fact about me", { text: required("Fact") }],
};

/**
 * Open the editor for `entry`, or for a new one. `onSaved` runs once the server has stored it.
 * @param {Session} me @param {Api.ProfileEntryOut} entry @param {Action} onSaved
 */
export function editEntry(me, entry, onSaved) {
  const fields = h("div");
  const validity = record({ valid_from: dateTime("Applies from"), valid_until: dateTime("Applies until") })({
    valid_from: entry?.valid_from,
    valid_until: entry?.valid_until,
  });
  /** @type {ReturnType<Control>} */
  let editor;
  const showType = () => {
    const type = /** @type {keyof typeof TYPES} */ (types.value);
    editor = record(TYPES[type][1])(entry?.value.type === type ? entry.value : { type });
    fill(fields, editor.element);
  };
  const save = async () => {
    const body = { value: editor.read(), ...validity.read() };
    if (entry) await put("/twin/{uid}/profile/entries/{entry}", { uid: me.uid, entry: entry.id, body });
    else await post("/twin/{uid}/profile/entries", { uid: me.uid, body: { entries: [body] } });
    toast("Saved.");
    await onSaved();
  };
  const types = select(
    "",
    Object.entries(TYPES).map(([type, [label]]) => [type, label]),
    { chosen: entry?.value.type, onchange: showType },
  );
  showType();
  openFormDialog(
    entry ? "Edit entry" : "Add an entry",
    save,
    field("Type", types),
    fields,
    h("details", h("summary", "Limit to a period"), validity.element),
    submitButton("Save"),
  );
}
