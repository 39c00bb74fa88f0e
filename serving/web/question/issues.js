// The editor for what a question decides. It previews a new question, confirms a draft and corrects a room.

import { fill, findAll, h } from "../lib/dom.js";
import { capitalise, formatInterval, getViewerZone, joinParts } from "../lib/format.js";
import { actions, field, iconButton, input, quietButton, select } from "../lib/widgets.js";
import { createDatePicker } from "./dates.js";
import { createGoalSwitch } from "./goal.js";
import { createOptionList } from "./options.js";
import { createPeriodFields, createTaskFields } from "./tasks.js";

/**
 * `zone` is the room's time zone. With `isFixed`, the listed options can be removed, but not edited.
 * @typedef {{ question: string, zone: string, now: string, isFixed?: boolean }} Setting
 */
/** @typedef {Omit<Api.SubsetIssue, "kind"> & Omit<Api.TimeIssue, "kind"> & Omit<Api.AssignmentIssue, "kind">} Fields */
/** @typedef {Partial<Fields> & Pick<Api.IssueRequest, "kind">} AnyIssue */

const KINDS = [
  ["choice", "One option"],
  ["subset", "Several"],
  ["day", "A date"],
  ["yes_no", "Yes or no"],
  ["assignment", "Who does it"],
];

/**
 * `read()` returns the issues in the schema of `POST /rooms`.
 * @param {Api.Understanding} understanding @param {Setting} setting
 */
export function createIssueEditor(understanding, setting) {
  const list = h(".stack.issues");
  /** @type {Set<ReturnType<typeof createBlock>>} */
  const blocks = new Set();
  /** @param {AnyIssue} issue */
  const append = (issue) => {
    const block = createBlock(issue, setting, Boolean(understanding.assumption), () => {
      blocks.delete(block);
      block.element.remove();
      showPlanning();
      findAll(additions, "button").at(-1).focus();
    });
    blocks.add(block);
    list.append(block.element);
    return findAll(block.element, "input")[0];
  };
  const additions = actions(
    !(setting.isFixed && understanding.issues.some((issue) => "occasion" in issue && issue.occasion)) &&
      quietButton("Also decide a date", () => append({ kind: "day", name: "day" }).focus(), {
        class: "quiet add add-date",
      }),
    quietButton("Also decide something else", () => append({ kind: "choice", name: "" }).focus(), {
      class: "quiet add",
    }),
  );
  const period = createPeriodFields(understanding.issues);
  const addTask = () => append({ kind: "assignment", name: "" }).focus();
  const planning = h(".stack", actions(quietButton("Add a task", addTask, { class: "quiet add" })), period.element);
  const showPlanning = () => (planning.hidden = ![...blocks].some((block) => block.getKind() === "assignment"));
  list.addEventListener("change", showPlanning);
  const read = () => {
    const isTimeOpen = [...blocks].some((block) => block.getKind() === "day");
    const issues = [...blocks].map((block) => block.read(isTimeOpen));
    return issues.map((issue) =>
      issue.kind === "assignment" ? { ...issue, period: period.read(issue.period) } : issue,
    );
  };

  for (const issue of understanding.issues) append(issue);
  showPlanning();
  const original = JSON.stringify(read());
  const element = h(
    ".stack",
    renderUnused(understanding.unused),
    [list, planning, additions],
    renderNotes(understanding, setting.zone),
  );
  return { element, read, isChanged: () => JSON.stringify(read()) !== original };
}

/** @param {AnyIssue} issue @param {Setting} setting @param {boolean} isAssumed @param {Action} remove */
function createBlock(issue, setting, isAssumed, remove) {
  const { seats, personal } = issue;
  const name = input("", {
    required: true,
    maxlength: 200,
    value: issue.name,
    placeholder: "place",
    readonly: issue.kind === "yes_no" || (setting.isFixed && Boolean(issue.candidates)),
  });
  const body = h(".stack");
  /** @param {string[]} kinds */
  const listOptions = (...kinds) => (kinds.includes(issue.kind) ? (issue.candidates ?? []).map(toOptionRequest) : []);
  const list = createOptionList(listOptions("choice", "subset"), setting);
  const task = createTaskFields(issue);
  const about = describeSubject(issue, setting.zone);
  /** @type {Record<AnyIssue["kind"], { element: Child, read: (isTimeOpen: boolean) => Api.OptionRequest[] }>} */
  const editors = {
    choice: { element: [h("small", about), list.element], read: list.read },
    subset: { element: [h("small", joinParts(seats && `${seats} are chosen`, about)), list.element], read: list.read },
    day: createDatePicker(listOptions("day"), issue, setting),
    yes_no: { element: h("small", joinParts("Everybody answers yes or no", about)), read: () => listOptions("yes_no") },
    assignment: {
      element: [h("small", joinParts("One of you takes this on", about)), task.element],
      read: () => listOptions("assignment"),
    },
  };

  const getKind = () => /** @type {AnyIssue["kind"]} */ (kind.value);
  const goal = createGoalSwitch(issue, isAssumed);
  const onchange = () => {
    goal.show(getKind());
    if (getKind() === "yes_no" && element.matches(":only-child"))
      name.value = setting.question.slice(0, name.maxLength);
    name.readOnly = false;
    fill(body, editors[getKind()].element);
  };
  const kind = select("", KINDS, { chosen: issue.kind, onchange });
  /** @param {boolean} isTimeOpen @returns {Api.IssueRequest} */
  const read = (isTimeOpen) => {
    const options = editors[getKind()].read(isTimeOpen);
    const rules = getKind() === "assignment" ? task.read() : {};
    return {
      name: name.value.trim(),
      kind: getKind(),
      goal: goal.read(),
      options,
      seats,
      personal,
      ...rules,
    };
  };
  const element = h(
    ".stack.issue",
    { role: "group", "aria-label": issue.name || "New part" },
    h(
      ".issue-heading",
      field("To decide", name),
      field("The answer is", kind),
      iconButton("×", "Remove this part", remove),
    ),
    fill(body, editors[issue.kind].element),
    goal.element,
  );
  return { element, read, getKind };
}

/** @param {Api.Candidate} candidate @returns {Api.OptionRequest} */
const toOptionRequest = ({ id, label, start, end, facts, fallback, attributes }) => ({
  id,
  label,
  start,
  end,
  facts,
  fallback,
  attributes,
});

/** @param {AnyIssue} issue @param {string} zone */
function describeSubject({ subject, occasion, candidates }, zone) {
  const time = subject ?? (!candidates?.length && occasion); // Listed options show their own time.
  const when = time && "start" in time && time.start && formatInterval(time.start, time.end, zone);
  return when || "";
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

/** @param {Api.Understanding} understanding @param {string} zone */
const renderNotes = ({ notes }, zone) =>
  h(
    "ul",
    notes.map((note) => h("li", h("small", capitalise(note)))),
    zone !== getViewerZone() &&
      h("li", h("small", `Enter times as in ${zone.replaceAll("_", " ")}. Everybody sees them on their own clock.`)),
  );
