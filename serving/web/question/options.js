// The editor for a list of options, and for the time at which all of them take place.

import { findAll, findOne, h } from "../lib/dom.js";
import { joinParts } from "../lib/format.js";
import { actions, checkbox, iconButton, input, quietButton } from "../lib/widgets.js";
import { describeExtras, describeMeetings, getLabel, getMeetings, shareOneTime } from "../room/marks.js";
import { describeSlot, renderHours, toInterval, toSlot } from "./slots.js";

/**
 * `read(isTimeOpen)` leaves out the shared time if another list decides when it happens.
 * @param {Api.OptionRequest[]} options @param {import("./lists.js").Setting} setting
 */
export function createOptionList(options, { zone }) {
  const [shared] = shareOneTime(options) ? getMeetings(options[0]) : [];
  const occasion = shared && toSlot(shared, zone);
  const list = h("ul.stack.options");
  /** @type {Map<HTMLElement, () => Api.OptionRequest>} */
  const readers = new Map();

  /** @param {Api.OptionRequest} option */
  const append = (option) => {
    const { element, read } = createRow(option, occasion ? "" : describeMeetings(option, zone), add, () => {
      readers.delete(element);
      element.remove();
      addButton.focus();
    });
    readers.set(element, read);
    list.append(element);
    return element;
  };
  const add = () => findAll(append({ text: "" }), "input")[0].focus();
  const addButton = quietButton("Add an option", add, { class: "quiet add" });

  /** @param {Api.OptionRequest} option @param {boolean} isTimeOpen @returns {Api.OptionRequest} */
  const addOccasion = (option, isTimeOpen) => {
    if (!occasion) return option;
    const isUnchanged = describeSlot(occasion) === describeSlot(toSlot(shared, zone));
    const [own = shared] = getMeetings(option);
    const meetings = isTimeOpen ? [] : [isUnchanged ? own : { ...own, ...toInterval(occasion, zone) }];
    return { ...option, facts: { ...option.facts, meetings } };
  };
  const read = (isTimeOpen = false) => {
    const entered = [...readers.values()].map((readRow) => readRow()).filter(getLabel);
    return entered.map((option) => addOccasion(option, isTimeOpen));
  };

  (options.length ? options : [{ text: "" }]).forEach(append);
  const hint = !options.length && h("small", "Leave it empty, and everybody can suggest something.");
  return {
    element: h(
      ".stack",
      h("fieldset", h("legend", "Options"), list),
      actions(addButton, hint),
      occasion && renderOccasion(occasion),
    ),
    read,
  };
}

/**
 * A renamed option keeps its time, and its details and costs if the person ticks them. Its dishes are read anew.
 * @param {Api.OptionRequest} option @param {string} ownTime @param {Action} addNext @param {Action} remove
 */
function createRow(option, ownTime, addNext, remove) {
  const details = describeExtras(option);
  const note = h("small", joinParts(ownTime, details));
  const stillTrue = checkbox(`Still true: ${details}`, { checked: false });
  const isRenamed = () => label.value.trim() !== getLabel(option);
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
    value: getLabel(option),
    maxlength: 300,
    "aria-label": "Option",
    oninput,
    onkeydown,
  });
  /** @returns {Api.OptionRequest} */
  const read = () => {
    if (!isRenamed()) return option;
    const name = label.value.trim();
    /** @template T @param {T[]} facts */
    const rename = (facts = []) => facts.map((fact) => ({ ...fact, label: name }));
    const facts = getMeetings(option).length ? { meetings: rename(getMeetings(option)) } : {};
    if (!findOne(stillTrue, "input").checked) return { text: name, facts };
    const text = name + option.text.slice(getLabel(option).length);
    return { text, facts: { ...facts, costs: rename(option.facts?.costs) } };
  };
  oninput();
  const name = getLabel(option) || "New option";
  return { element: h("li", { "aria-label": name }, label, iconButton("×", "Remove", remove), note, stillTrue), read };
}

/** @param {import("./slots.js").Slot} slot */
function renderOccasion(slot) {
  /** @param {ControlEvent} event */
  const oninput = ({ target }) => (slot.day = target.value || slot.day);
  const day = input("", { type: "date", required: true, value: slot.day, "aria-label": "Day", oninput });
  return h("fieldset.occasion", h("legend", "When"), h("div", day, renderHours(slot)));
}
