// Which options of a poll replace the lines of the plan that it is about. Only an LLM could tell that from their words.

import { fill, h, redraw } from "../lib/dom.js";
import { formatList } from "../lib/format.js";
import { checkbox } from "../lib/widgets.js";
import { getLabel, isMotion } from "../room/marks.js";

const KEEP = "keep it as it is";

/** Whether no LLM has read the options. @param {Api.Understanding} understanding @param {Maybe<string>} model */
export const needsMarks = ({ lists }, model) => !model || lists.some(({ changes }) => changes);

/** Whether a room is a poll about lines of the plan in which the organiser’s marks count. @param {Room} state */
export const hasMarks = ({ poll, understanding, config }) =>
  Boolean(poll?.ends.length) && needsMarks(understanding, config.model);

/** The server’s note on the lines does not follow what is ticked since. @param {string[]} notes */
export const omitPlanNote = (notes) => notes.filter((note) => !/ lines? of the plan$/.test(note));

/** “No” always keeps the plan. @param {Api.OptionRequest[]} options */
const listCandidates = (options) =>
  (isMotion({ options }) ? options.slice(0, 1) : options).map(getLabel).filter((label) => label.toLowerCase() !== KEEP);

/** @param {string[]} marked @param {boolean} hasOptions */
function describeMarks(marked, hasOptions) {
  const quoted = marked.map((label) => `“${label}”`);
  if (marked.length) return `Only ${formatList(quoted)} can replace the lines. With any other winner, the plan stays.`;
  return `The plan stays as it is, whatever wins, unless you ${hasOptions ? "tick an option" : "list an option and tick it"}.`;
}

/**
 * Return the `element`, `show(options)` for the options of each list, and `read(options)` for one list’s `changes`.
 * @param {Api.OptionList[]} lists As they are at the start.
 */
export function createChangeMarks(lists) {
  const marked = new Set(lists.flatMap(({ changes }) => changes ?? []));
  const ticks = h("div");
  const consequence = h("small", { role: "status" });
  const element = h("fieldset", h("legend", "Which options change the plan?"), ticks, consequence);
  /** @param {Api.OptionRequest[]} options */
  const read = (options) => listCandidates(options).filter((label) => marked.has(label));
  /** @param {Api.OptionRequest[][]} offered */
  const show = (offered) => {
    const labels = offered.flatMap(listCandidates).filter(Boolean);
    const explain = () => fill(consequence, describeMarks(offered.flatMap(read), labels.length > 0));
    /** @param {string} label */
    const renderTick = (label) => {
      /** @param {ControlEvent} event */
      const onchange = ({ target }) => {
        if (target.checked) marked.add(label);
        else marked.delete(label);
        explain();
      };
      return checkbox(h("span", { dir: "auto" }, label), { checked: marked.has(label), onchange });
    };
    redraw(ticks, offered.map(listCandidates), () => labels.map(renderTick));
    element.hidden = !offered.length;
    explain();
  };
  return { element, show, read };
}
