// What was done without the LLM.

import { h } from "./dom.js";
import { pluralise } from "./format.js";

/** @type {Record<string, string>} */
export const JOBS = {
  extract: "reading your text",
  match: "judging options",
  parse: "reading the question",
  answer: "answering",
  debate: "debating",
  review: "choosing what your twin may repeat",
  interview: "interviewing",
};

/**
 * Notes on a response's `fallbacks` and on the LLM results that failed a check (`rejected`: reason -> count).
 * @param {Pick<Api.ChatOut, "fallbacks" | "rejected">} chat
 */
export function renderFallbacks({ fallbacks = [], rejected = {} }) {
  const notes = [
    ...fallbacks.map(({ job, reason }) => `Offline mode was used for ${JOBS[job]}: ${reason}`),
    ...Object.entries(rejected).map(
      ([reason, times]) => `${pluralise(times, "LLM result")} rejected: ${reason.replaceAll("_", " ")}`,
    ),
  ];
  return [...new Set(notes)].map((note) => h("p.fallback", note));
}
