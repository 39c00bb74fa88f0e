// The line that says whether an LLM is in use. The operator sees it above every view, and others in the chat.
// Everybody sees it while the LLM holds work up. Only the operator is warned about the monthly cap.

import { get, poll } from "../lib/api.js";
import { findOne, h, redraw } from "../lib/dom.js";

let isAlwaysShown = false;
let isOperator = false;

/** @param {Api.ServerOut} server */
const summarise = ({ model }) => (model ? `LLM: ${model}` : "Offline mode: no LLM is connected");

/** @param {Api.ServerOut} server */
function describeTrouble({ llm, llm_budget, llm_budget_notice }) {
  if (llm_budget === "spent") return llm_budget_notice;
  if (llm?.status === "down") return "The LLM is not answering. Imports and rooms wait until it is back";
  if (llm_budget_notice && (llm_budget === "low" || isOperator)) return llm_budget_notice;
  return llm?.status === "limited" ? "The LLM is busy, so results take longer" : null;
}

/** @param {Session} me */
export const canConnectLlm = (me) => Boolean(me.owner || (me.operator && me.person));

/**
 * The operator's first step. There is none for anybody else, or once an LLM is connected.
 * @param {Session} me @param {Api.ServerOut} server
 */
export const renderLlmStep = (me, { model }) =>
  canConnectLlm(me) &&
  !model &&
  h(
    ".card.notice.stack",
    h("h2", "First, connect an LLM"),
    h(
      "p",
      "With one, twins understand free text and debate for their people. Without one, Parley is a poll with forms, calendars and search.",
    ),
    h(".actions", h("a.button.primary", { href: "#/settings" }, "Connect an LLM")),
  );

export async function refreshMode() {
  const line = findOne(document, "#mode");
  const server = await get("/server");
  const trouble = describeTrouble(server);
  const summary = trouble ?? summarise(server);
  line.hidden = !(isAlwaysShown || trouble);
  redraw(line, summary, () => [
    trouble ? h("span.caution", trouble) : summary,
    " · ",
    h("a", { href: "#/settings" }, "Settings"),
  ]);
}

/**
 * Show or hide the line for a view, and keep it up to date until `signal` aborts.
 * @param {Session} me @param {string} view @param {AbortSignal} signal
 */
export function watchMode(me, view, signal) {
  isOperator = me.owner || me.operator;
  isAlwaysShown = isOperator || (me.uid !== "" && view === "chat");
  findOne(document, "#mode").hidden = !isAlwaysShown;
  if (!isAlwaysShown && !me.uid) return;
  refreshMode();
  poll(refreshMode, () => 30, signal);
}
