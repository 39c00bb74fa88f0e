// The editor for a list of options, and for the time at which all of them take place.

import { findAll, h, randomId } from "../lib/dom.js";
import { formatInterval, joinParts } from "../lib/format.js";
import { actions, checkbox, iconButton, input, quietButton } from "../lib/widgets.js";
import { describeSlot, renderHours, toInterval, toSlot } from "./slots.js";

const NON_CHOICES = { abstention: "counts as an abstention", none: "counts as “none of these”" };

/**
 * `read(isTimeOpen)` leaves out the shared time if another issue decides when it happens.
 * @param {Api.OptionRequest[]} options @param {import("./issues.js").Setting} setting
 */
export function createOptionList(options, { zone, isFixed }) {
  const occasion = shareOneTime(options) ? toSlot(options[0], zone) : null;
  const list = h("ul.stack.options");
  /** @type {Map<HTMLElement, () => Api.OptionRequest>} */
  const readers = new Map();

  /** @param {Api.OptionRequest} option */
  const append = (option) => {
    const ownTime = (isFixed || !occasion) && option.start && formatInterval(option.start, option.end, zone);
    const { element, read } = createRow(option, ownTime, isFixed && Boolean(option.id), add, () => {
      readers.delete(element);
      element.remove();
      addButton.focus();
    });
    readers.set(element, read);
    list.append(element);
    return element;
  };
  const add = () => findAll(append({ label: "" }), "input")[0].focus();
  const addButton = quietButton("Add an option", add, { class: "quiet add" });

  /** @param {boolean} isTimeOpen */
  const readTime = (isTimeOpen) => {
    if (!occasion) return {};
    if (isTimeOpen) return { start: null, end: null };
    const [{ start, end }] = options;
    const isUnchanged = describeSlot(occasion) === describeSlot(toSlot({ start, end }, zone));
    return isUnchanged ? { start, end } : toInterval(occasion, zone);
  };
  /**
   * An option without an ID goes by its label, which must not make it one that was renamed or removed.
   * @param {Api.OptionRequest} option
   */
  const avoidTakenId = (option) => {
    const name = option.label.toLowerCase();
    const isTaken = !option.id && options.some(({ id, label }) => [id, label.toLowerCase()].includes(name));
    return isTaken ? { ...option, id: randomId() } : option;
  };
  const read = (isTimeOpen = false) => {
    const entered = [...readers.values()].map((readRow) => ({ ...readRow(), ...readTime(isTimeOpen) }));
    return entered.filter(({ label }) => label).map(avoidTakenId);
  };

  (options.length ? options : [{ label: "" }]).forEach(append);
  const hint = !options.length && h("small", "Leave it empty, and everybody can suggest something.");
  return {
    element: h(
      ".stack",
      h("fieldset", h("legend", "Options"), list),
      actions(addButton, hint),
      occasion && !isFixed && renderOccasion(occasion),
    ),
    read,
  };
}

/** @param {Api.OptionRequest[]} options */
export const shareOneTime = ([first, ...others]) =>
  Boolean(first?.start) && others.every(({ start, end }) => start === first.start && end === first.end);

/**
 * A renamed option keeps its details unless the person unticks them.
 * If they say that it is safe for somebody, such as "free from peanuts", the person has to tick them instead.
 * @param {Api.OptionRequest} option @param {string} ownTime @param {boolean} readonly
 * @param {Action} addNext @param {Action} remove
 */
function createRow(option, ownTime, readonly, addNext, remove) {
  const details = describeDetails(option);
  const note = h("small", joinParts(ownTime, details));
  const stillTrue = checkbox(`Still true: ${details}`, { checked: !givesAssurance(option.attributes) });
  const isRenamed = () => label.value.trim() !== option.label;
  const oninput = () => {
    stillTrue.hidden = !(details && isRenamed());
    note.hidden = !stillTrue.hidden;
  };
  /** @param {KeyboardEvent} event */
  const onkeydown = (event) => {
    if (event.key !== "Enter" || event.isComposing) return;
    event.preventDefault(); // It would send the question to everybody.
    addNext();
  };
  const label = input("", {
    value: option.label,
    maxlength: 300,
    readonly,
    "aria-label": "Option",
    oninput,
    onkeydown,
  });
  /** @returns {Api.OptionRequest} */
  const read = () => {
    if (!isRenamed()) return option;
    /** @type {Api.OptionRequest} */
    const renamed = { ...option, id: undefined, label: label.value.trim() };
    if (stillTrue.querySelector("input").checked)
      return { ...renamed, attributes: { ...option.attributes, categories: [] } };
    return { ...renamed, facts: [], attributes: { recurrence: option.attributes?.recurrence } };
  };
  oninput();
  const name = option.label || "New option";
  return { element: h("li", { "aria-label": name }, label, iconButton("×", "Remove", remove), note, stillTrue), read };
}

/** @param {Api.OptionRequest["attributes"]} attributes */
const givesAssurance = ({ free_from = [], diets, access } = {}) =>
  free_from.length > 0 || Object.values({ ...diets, ...access }).includes(true);

/** @param {{ amount: number | string, currency?: string, per?: string }} price */
export const describePrice = ({ amount, currency, per }) =>
  [amount, currency, per && `per ${per}`].filter((part) => part != null).join(" ");

/** @param {Api.OptionRequest} option */
function describeDetails({ facts = [], attributes = {} }) {
  const { prices = [], contains = [], free_from = [], diets, access, stands_for } = attributes;
  const parts = [...facts, NON_CHOICES[stands_for]];
  for (const price of prices)
    if (!facts.some((fact) => fact.includes(String(Number(price.amount))))) parts.push(describePrice(price));
  for (const name of contains) parts.push(`with ${name}`);
  for (const name of free_from) parts.push(`free from ${name}`);
  for (const [name, holds] of Object.entries({ ...diets, ...access }))
    parts.push(`${name.replaceAll("_", " ")}: ${holds ? "yes" : "no"}`);
  return joinParts(...new Set(parts));
}

/** @param {import("./slots.js").Slot} slot */
function renderOccasion(slot) {
  /** @param {ControlEvent} event */
  const oninput = ({ target }) => (slot.day = target.value || slot.day);
  const day = input("", { type: "date", required: true, value: slot.day, "aria-label": "Day", oninput });
  return h("fieldset.occasion", h("legend", "When"), h("div", day, renderHours(slot)));
}
