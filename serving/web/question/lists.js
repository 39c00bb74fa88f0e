// The editor for the lists of a question. It previews a new question, confirms a draft and corrects a room.

import { fill, findAll, h } from "../lib/dom.js";
import { capitalise, getViewerZone } from "../lib/format.js";
import { actions, field, iconButton, input, quietButton, select } from "../lib/widgets.js";
import { readClock } from "../lib/zones.js";
import { isMotion } from "../room/marks.js";
import { createChangeMarks, omitPlanNote } from "./changes.js";
import { createDatePicker } from "./dates.js";
import { createOptionList } from "./options.js";
import { createTaskList } from "./tasks.js";

/** @typedef {{ question: string, zone: string, now: string, period?: Api.Period | null }} Setting `zone` is the room's. */
/** @typedef {"choice" | "several" | "times" | "yes_no" | "tasks"} Shape */

/** @typedef {Pick<Api.OptionList, "kind" | "name"> & Partial<Api.OptionList>} Listed A new list has only these two. */

const SHAPES = [
  ["choice", "One option"],
  ["several", "Several"],
  ["times", "A date"],
  ["yes_no", "Yes or no"],
  ["tasks", "Who does what"],
];

/**
 * `read()` returns the lists in the schema of `POST /rooms`. The `marks` go beside the `element`.
 * @param {Api.Understanding} understanding @param {Setting} setting
 * @param {() => boolean} asksForMarks Whether to ask which options change the plan. `showMarks()` calls it again.
 */
export function createListEditor(understanding, setting, asksForMarks) {
  const marks = createChangeMarks(understanding.lists);
  const list = h(".stack.lists");
  /** @type {Set<ReturnType<typeof createBlock>>} */
  const blocks = new Set();
  /** @param {Listed} listed */
  const append = (listed) => {
    const block = createBlock(listed, { ...setting, period: understanding.period }, () => {
      blocks.delete(block);
      block.element.remove();
      findAll(additions, "button").at(-1)?.focus();
    });
    blocks.add(block);
    list.append(block.element);
    return findAll(block.element, "input")[0];
  };
  const additions = actions(
    quietButton("Also decide a date", () => append({ kind: "times", name: "day" }).focus(), {
      class: "quiet add add-date",
    }),
    quietButton("Also decide something else", () => append({ kind: "choice", name: "" }).focus(), {
      class: "quiet add",
    }),
  );
  const readBlocks = () => {
    const isTimeOpen = [...blocks].some((block) => block.getShape() === "times");
    return [...blocks].map((block) => block.read(isTimeOpen));
  };
  const read = () =>
    readBlocks().map((listed) => (asksForMarks() ? { ...listed, changes: marks.read(listed.options) } : listed));
  const showMarks = () => {
    // Any day that Parley lists by itself is a change.
    const listed = readBlocks().filter(({ kind, options }) => kind !== "times" || options.length > 0);
    marks.show(asksForMarks() ? listed.map(({ options }) => options) : []);
  };

  for (const listed of understanding.lists) append(listed);
  const original = JSON.stringify(read());
  const notes = renderNotes(asksForMarks() ? omitPlanNote(understanding.notes) : understanding.notes, setting.zone);
  const edits = { oninput: showMarks, onchange: showMarks, onclick: showMarks };
  const element = h(".stack", edits, renderUnused(understanding.unused), list, additions, notes);
  showMarks();
  return { element, marks: marks.element, showMarks, read, isChanged: () => JSON.stringify(read()) !== original };
}

/** @param {Listed} listed @returns {Shape} */
function findShape(listed) {
  if (isMotion(listed)) return "yes_no";
  return (listed.picks ?? 1) > 1 && listed.kind === "choice" ? "several" : listed.kind;
}

/** @param {Listed} listed @param {Setting} setting @param {Action} remove */
function createBlock(listed, setting, remove) {
  const original = findShape(listed);
  const name = input("", { required: true, maxlength: 200, value: listed.name, placeholder: "place" });
  const picks = input("", { type: "number", min: 2, max: 64, required: true, value: Math.max(listed.picks ?? 1, 2) });
  const body = h(".stack");
  /** @param {Shape[]} shapes */
  const keep = (...shapes) =>
    shapes.includes(original) ? (listed.options ?? []).map(({ text, facts }) => ({ text, facts })) : [];
  const options = createOptionList(keep("choice", "several"), setting);
  const isSameMotion = () => original === "yes_no" && name.value === listed.name;
  /** @type {Record<Shape, { element: Child, read: (isTimeOpen: boolean) => Api.OptionRequest[] }>} */
  const editors = {
    choice: options,
    several: { element: [options.element, field("How many are chosen", picks)], read: options.read },
    times: createDatePicker(keep("times"), setting),
    yes_no: {
      element: h("small", "Everybody answers yes or no."),
      read: () => (isSameMotion() ? keep("yes_no") : [{ text: "Yes" }, { text: "No" }]),
    },
    tasks: createTaskList(keep("tasks"), readClock(setting.now, setting.zone).day),
  };

  const getShape = () => /** @type {Shape} */ (shape.value);
  const onchange = () => {
    if (getShape() === "yes_no" && element.matches(":only-child")) name.value = setting.question.slice(0, 200);
    fill(body, editors[getShape()].element);
  };
  const shape = select("", SHAPES, { chosen: original, onchange });
  /** @param {boolean} isTimeOpen @returns {Api.ListRequest & { options: Api.OptionRequest[] }} */
  const read = (isTimeOpen) => {
    const chosen = getShape();
    const isSame = chosen === original;
    return {
      name: name.value.trim(),
      kind: chosen === "times" || chosen === "tasks" ? chosen : "choice",
      options: editors[chosen].read(isTimeOpen),
      picks: chosen === "several" ? picks.valueAsNumber : (isSame && listed.picks) || 1,
      takes_ideas: isSame && Boolean(listed.takes_ideas),
    };
  };
  const element = h(
    ".stack.list-block",
    { role: "group", "aria-label": listed.name || "New part" },
    h(
      ".list-heading",
      field("To decide", name),
      field("The answer is", shape),
      iconButton("×", "Remove this part", remove),
    ),
    fill(body, editors[original].element),
  );
  return { element, read, getShape };
}

/** @param {string[]} parts */
export const renderUnused = (parts) =>
  parts.length > 0 &&
  h(
    ".inset.notice.fair",
    { role: "group", "aria-label": "Not understood" },
    h("b", "Not understood"),
    h(
      "ul",
      parts.map((part) => h("li", h("q", part))),
    ),
    h("small", "Only what you see below counts. Edit it if something is missing."),
  );

/** @param {string[]} notes @param {string} zone */
const renderNotes = (notes, zone) =>
  h(
    "ul",
    notes.map((note) => h("li", h("small", capitalise(note)))),
    zone !== getViewerZone() &&
      h("li", h("small", `Enter times as in ${zone.replaceAll("_", " ")}. Everybody sees them on their own clock.`)),
  );
