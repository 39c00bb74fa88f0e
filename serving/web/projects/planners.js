// The planners that a project has admitted: programs or people who may open and read its rooms.

import { patch } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { field, input, openFormDialog, quietButton, submitButton } from "../lib/widgets.js";

/** @param {Api.ProjectDetails} project @param {boolean} isOwner @param {Action} load */
export function renderPlanners({ id: project, planners }, isOwner, load) {
  if (!isOwner && !planners.length) return null;
  /** @param {string} id @param {boolean} isAdmitted */
  const change = (id, isAdmitted) =>
    patch("/projects/{id}", { id: project, body: { planners: { [id]: isAdmitted } } }).then(load);
  /** @param {string} id */
  const remove = (id) =>
    openFormDialog(
      `Remove ${id}?`,
      () => change(id, false),
      h("p", "It loses access at once, and its webhooks are deleted. The rooms that it opened stay."),
      submitButton("Remove planner"),
    );
  const admit = () =>
    openFormDialog(
      "Admit a planner",
      (data) => change(data.get("planner").trim(), true),
      h(
        "p",
        "It can open and read this project’s rooms, and ask every member’s twin what it may say here. It is removed when you leave.",
      ),
      field(
        "Planner ID",
        input("planner", { required: true, maxlength: 255 }),
        "Whoever runs the planner can tell you.",
      ),
      submitButton("Admit"),
    );
  /** @param {Api.Planner} planner */
  const row = ({ id, admitted_by }) =>
    h(
      "li.spread",
      { "aria-label": id },
      h("div", h("p", id), admitted_by && h("small", `Admitted by ${admitted_by}`)),
      isOwner && quietButton("Remove", () => remove(id)),
    );
  return h(
    ".card.stack",
    h("h2.kicker", "Planners"),
    h("small", "Agents that may ask this group questions, and read its decisions."),
    h("ul.stack", planners.map(row)),
    isOwner && h(".actions.corrections", quietButton("Admit a planner", admit)),
  );
}
