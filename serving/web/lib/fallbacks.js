// What was done without the LLM.

import { h } from "./dom.js";
import { formatList, pluralise } from "./format.js";

/** @type {Record<string, string>} */
export const JOBS = {
  extract: "reading your text",
  match: "judging options",
  parse: "reading the question",
  answer: "answering",
  debate: "debating",
  review: "choosing what your twin may repeat",
};

/**
 * Notes on a response's `fallbacks` and on the LLM results that failed a check (`rejected`: reason -> count).
 * @param {Pick<Api.ChatOut, "fallbacks" | "rejected">} chat
 */
export function renderFallbacks({ fallbacks = [], rejected = {} }) {
  /** @param {string} reason */
  const listJobs = (reason) => fallbacks.filter((each) => each.reason === reason).map(({ job }) => JOBS[job]);
  const notes = [
    ...fallbacks.map(({ reason }) => `Offline mode was used for ${formatList(listJobs(reason).sort())}: ${reason}`),
    ...Object.entries(rejected).map(
      ([reason, times]) => `${pluralise(times, "LLM result")} rejected: ${reason.replaceAll("_", " ")}`,
    ),
  ];
  return [...new Set(notes)].map((note) => h("p.fallback", note));
}
