// What a participant can do after answering, or after joining too late to answer.

import { path } from "../lib/api.js";
import { h, redraw } from "../lib/dom.js";
import { isActive } from "./status.js";

/**
 * Whether an allergy, a busy time or a budget could bear on a room.
 * @param {Room} state
 */
function touchesLimits({ understanding: { topics, period, lists } }) {
  const facts = lists.flatMap(({ options }) => options).map((option) => option.facts);
  return Boolean(topics.length || period) || facts.some((own) => Object.values(own).flat().length > 0);
}

/** In doubt, a question has every topic. But nobody eats a task. @param {Room} state */
const isAboutFood = ({ understanding: { topics, lists } }) =>
  topics.includes("food") && !lists.some(({ kind }) => kind === "tasks");

/**
 * Whether to ask for limits before anything else. A guest's twin starts without knowing any.
 * @param {Room} state
 */
export const needsLimitsFirst = (state) =>
  state.is_guest && state.isParticipant && state.status === "open" && isAboutFood(state);

/** Return the `element`, the offer of `limits`, and `update(state)`. */
export function createNextSteps() {
  const limits = h("p.limits-offer");
  const element = h(".stack", limits);
  /** @param {Room} state */
  const update = (state) => {
    const { room_id, status, winner, response } = state;
    const isDecided = status === "closed" && Boolean(winner);
    element.hidden = !state.isParticipant || !(isDecided || (isActive(state) && response !== "none"));
    limits.hidden = !touchesLimits(state);
    limits.classList.toggle("card", needsLimitsFirst(state));
    redraw(limits, isDecided, () => [
      isDecided ? "Not possible for you? Check " : "So that nothing impossible is chosen, check ",
      h(
        "a",
        { href: path`#/limits/${room_id}` },
        isAboutFood(state) ? "your allergies, times and budget" : "your times and budget",
      ),
    ]);
  };
  return { element, limits, update };
}
