// The lines of the plan that a new room is to change.

import { fill, h } from "../lib/dom.js";
import { checkbox } from "../lib/widgets.js";
import { createFilter, listLines, narrowPlan } from "../plan/filter.js";

/**
 * Return the `element`, which keeps its choice when it moves to the next step, and `read()`, which gives IDs.
 * @param {Api.PlanOut | undefined} plan @param {string[]} first The IDs that are chosen at the start, if they still hold.
 * @param {boolean} hasLlm
 */
export function createLineChoice(plan, first, hasLlm = true) {
  const lines = listLines(plan?.decisions ?? []);
  const chosen = new Set(lines.filter(({ id }) => first.includes(id)).map(({ id }) => id));
  const read = () => [...chosen];
  if (!plan || !lines.length) return { element: null, read };

  const shown = h(".to-change");
  const summary = h("summary");
  const candidates = h(".stack.candidates");
  const showChosen = () => {
    const items = plan.decisions.flatMap(({ title, lines }) =>
      lines
        .filter(({ id }) => chosen.has(id))
        .map(({ text }) => h("li", { dir: "auto" }, text, " ", h("small", `(${title})`))),
    );
    const title = "To change in the plan";
    const terms = h(
      "small",
      "This holds until the group decides otherwise. A poll also offers “Keep it as it is”. ",
      hasLlm ? "Every other option" : "An option that you tick as a change",
      " replaces these whole lines, with any task or time in them.",
    );
    fill(shown, h("p.kicker", title), h("ul.facts", { "aria-label": title }, items), terms).hidden = !chosen.size;
    fill(summary, chosen.size ? "Choose further lines" : "Does it change the plan?");
  };

  /** @param {Api.ShownLine} line */
  const renderCandidate = ({ id, text }) => {
    /** @param {ControlEvent} event */
    const onchange = ({ target }) => {
      if (target.checked) chosen.add(id);
      else chosen.delete(id);
      showChosen();
    };
    return checkbox(h("span", { dir: "auto" }, text), { checked: chosen.has(id), onchange });
  };
  /** @param {Api.PlanDecision} decision */
  const renderDecision = ({ title, lines }) => h("fieldset", h("legend", title), lines.map(renderCandidate));
  const showCandidates = () => {
    const { decisions } = narrowPlan(plan, filter.read());
    // A change most often reaches the neighbours of its first lines.
    const own = decisions.filter(({ lines }) => lines.some(({ id }) => first.includes(id)));
    const ordered = [...new Set([...own, ...decisions])];
    fill(candidates, ordered.length ? ordered.map(renderDecision) : h("small", "No line has these words."));
  };
  const filter = createFilter("Search the plan", showCandidates);
  filter.offer(lines.length);

  showChosen();
  const choosing = h("details", { ontoggle: showCandidates }, summary, h(".stack.inset", filter.element, candidates));
  return { element: h("div", shown, choosing), read };
}
