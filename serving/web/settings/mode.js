// The line above every view that says whether an LLM is in use.

import { get, poll } from "../lib/api.js";
import { h, redraw } from "../lib/dom.js";
import { JOBS } from "../lib/fallbacks.js";

/** @param {Api.ServerOut} server */
function summarise({ model, abilities }) {
  if (!model) return "Offline mode: no LLM is connected";
  const results = Object.keys(JOBS).map((job) => abilities[job]);
  if (results.every((passed) => passed === false)) return `Offline mode: ${model} failed its tests`;
  if (results.includes(false)) return `LLM: ${model}, partly offline`;
  return results.every(Boolean) ? `LLM: ${model}` : `LLM: ${model}, not tested yet`;
}

export async function refreshMode() {
  const summary = summarise(await get("/server"));
  redraw(document.getElementById("mode"), summary, () => [summary, " · ", h("a", { href: "#/settings" }, "Settings")]);
}

/**
 * Keep the line up to date until `signal` aborts.
 * @param {AbortSignal} signal
 */
export function watchMode(signal) {
  refreshMode();
  poll(refreshMode, () => 30, signal);
}
