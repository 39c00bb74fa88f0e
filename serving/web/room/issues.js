// The editor for a room's issues, used to open a room and to correct it.

import { patch } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { actions, field, input, openFormDialog, quietButton, select } from "../lib/widgets.js";
import { splitItems } from "../lib/format.js";
import { isCancelled } from "./manage.js";

const KINDS = [
  ["", "Detect automatically"],
  ["choice", "One of them"],
  ["subset", "Several of them"],
  ["day", "A day or time"],
  ["assignment", "Who does it"],
];

/** @param {Api.OptionRequest} candidate */
const formatOption = ({ label, facts }) => (facts?.length ? `${label} (${facts.join(", ")})` : label);

/** @param {Api.Candidate} candidate @returns {Api.OptionRequest} */
const toOptionRequest = ({ id, label, start, end, facts, attributes }) => ({
  id,
  label,
  start,
  end,
  facts,
  attributes,
});
/**
 * @param {Issue & Pick<Api.IssueRequest, "attendees" | "hours" | "seats" | "personal">} issue
 * @returns {Api.IssueRequest}
 */
export const toIssueRequest = ({ name, kind, candidates, attendees, hours, seats, personal }) => ({
  name,
  kind: kind === "yes_no" || kind === "plan" ? "choice" : kind,
  options: candidates.map(toOptionRequest),
  attendees,
  hours,
  seats,
  personal,
});

/**
 * An editor for issues in the schema of `POST /rooms`. Fields without a control, such as times, are kept.
 * @param {Api.IssueRequest[]} given
 */
export function createIssueEditor(given) {
  const element = h(".stack");
  /** @type {WeakMap<Element, () => Api.IssueRequest>} */
  const readers = new WeakMap();
  /** @param {Partial<Api.IssueRequest>} issue */
  const append = (issue) => {
    const known = issue.options ?? [];
    const name = input("", { required: true, maxlength: 200, value: issue.name, placeholder: "place" });
    const kind = select("", KINDS, { chosen: issue.kind });
    const lines = h("textarea", { rows: Math.max(3, known.length + 1) }, known.map(formatOption).join("\n"));
    /** @type {HTMLElement} */
    const block = h(
      ".stack.inset",
      h(".pair", field("What is it about?", name), field("The answer is", kind)),
      field("Options", lines, "One per line. Leave empty to let the twins suggest some."),
      actions(quietButton("Remove", () => block.remove())),
    );
    readers.set(block, () => {
      const options = splitItems(lines.value).map(
        (label) => known.find((option) => formatOption(option) === label) ?? { label },
      );
      return {
        ...issue,
        name: name.value,
        kind: /** @type {Api.IssueRequest["kind"]} */ (kind.value || null),
        options,
      };
    });
    element.append(block);
    return name;
  };
  given.forEach(append);
  return {
    element,
    add: () => append({}).focus(),
    issues: () => [...element.children].map((block) => readers.get(block)()),
  };
}

/**
 * Whether the user opened the room, is a planner of its project or is (or was) the local owner.
 * @param {Room} state
 */
export const canManage = ({ me, config, project }) =>
  me.owner ||
  me.plans.includes(project) ||
  (config.opened_by ? me.person === config.opened_by : me.operator && me.auth.has_session);

/** @param {Room} state */
export const correctButton = (state) =>
  canManage(state) &&
  !isCancelled(state) &&
  !state.review &&
  quietButton("Correct the question", () => openCorrectionDialog(state));

/** @param {Room} state */
function openCorrectionDialog({ room_id, understanding }) {
  const editor = createIssueEditor(understanding.issues.map(toIssueRequest));
  openFormDialog(
    "What did you mean?",
    () => patch("/rooms/{id}", { id: room_id, body: { issues: editor.issues() } }),
    editor.element,
    actions(h("button.primary", "Decide this"), quietButton("Add another issue", editor.add)),
  );
}
