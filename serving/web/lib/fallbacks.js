// Whether an LLM is in use, and what was done without it.

import { get } from "./api.js";
import { h } from "./dom.js";
import { formatList, pluralise } from "./format.js";

const JOBS = {
  extract: "reading your text", match: "judging options", parse: "reading the question", answer: "answering",
  debate: "debating",
};

/** Notes on a response's `fallbacks` and on the LLM results that failed a check (`rejected`: reason -> count). */
export function renderFallbacks({ fallbacks = [], rejected = {} }) {
  const notes = [
    ...fallbacks.map(({ job, reason }) => `Offline mode was used for ${JOBS[job]}: ${reason}`),
    ...Object.entries(rejected).map(([reason, times]) => `${pluralise(times, "LLM result")} rejected: ${reason.replaceAll("_", " ")}`),
  ];
  return [...new Set(notes)].map((note) => h("p.fallback", note));
}

export async function describeMode() {
  const { model, abilities } = await get("healthz");
  if (model === "composed") return "Offline mode: no LLM is connected. Twins use forms, calendars, search and plain English statements.";
  const failed = Object.keys(JOBS).filter((job) => abilities[job] === false).map((job) => JOBS[job]);
  if (failed.length) return `LLM: ${model}. It failed the ability test for ${formatList(failed)}, so offline mode does that.`;
  return Object.keys(JOBS).every((job) => abilities[job]) ? `LLM: ${model}.` : `LLM: ${model}, not tested yet. Run “parley doctor” to check what it can do.`;
}
