// The line that says whether an LLM is in use. The operator sees it above every view, and others in the chat.
// Everybody sees it while the LLM holds work up. Only the operator is warned about the monthly cap.

import { get, poll } from "../lib/api.js";
import { findOne, h, redraw } from "../lib/dom.js";

let isAlwaysShown = false;
let isOperator = false;

/** @param {Api.ServerOut} server */
const summarise = ({ model }) => (model ? `AI model: ${model}` : "Offline mode: no LLM is connected");

/** @param {Api.ServerOut} server */
function describeTrouble({ llm, llm_budget, llm_budget_notice }) {
  if (llm_budget === "spent") return llm_budget_notice;
  if (llm?.status === "down") return "The LLM is not answering. Imports and questions wait until it is back";
  if (llm_budget_notice && (llm_budget === "low" || isOperator)) return llm_budget_notice;
  return llm?.status === "limited" ? "The LLM is busy, so results take longer" : null;
}

/** @param {Session} me */
export const canConnectLlm = (me) => Boolean(me.owner || (me.operator && me.person));

const WITH_A_KEY =
  "With a key for an LLM, twins interview their people, understand their notes, and debate until they have a proposal. Without one, Parley is a poll with forms, calendars and search.";
const PICTURE =
  "Nadia’s twin wants the shop first, Felix’s the blog, and Wren’s the portfolio. The mediator proposes the portfolio, with a news page and prints to order.";

/** What twins do with an LLM. `make pictures` takes it. */
export const renderDebatePicture = () =>
  h(
    "figure.pictured",
    h(
      "picture",
      h("source", { srcset: "page/pictures/debate-dark.png", media: "(prefers-color-scheme: dark)" }),
      h("img", { src: "page/pictures/debate-light.png", alt: PICTURE, loading: "lazy" }),
    ),
    h(
      "figcaption",
      h("small", "A picture of a debate, which needs an LLM. Here the people are invented, and an AI wrote the words."),
    ),
  );

/** @param {Session} me */
const renderConnecting = (me) =>
  canConnectLlm(me)
    ? h(".actions", h("a.button.primary", { href: "#/settings" }, "Connect an LLM"))
    : h("small", "Whoever runs this server can connect one.");

/**
 * What a key would add. There is nothing to say once an LLM is connected.
 * @param {Session} me @param {Api.ServerOut} server
 */
export const renderLlmStep = (me, { model }) =>
  !model &&
  h(
    ".card.notice.stack",
    h("h2", canConnectLlm(me) ? "First, connect an LLM" : "No LLM is connected"),
    h("p", WITH_A_KEY),
    renderConnecting(me),
  );

/** Why a question becomes a poll, on a server without an LLM. @param {Session} me */
export const renderMissingDebate = (me) =>
  h(
    "details",
    h("summary", "Twins cannot debate here: no LLM is connected"),
    h(".stack", h("p", WITH_A_KEY), renderDebatePicture(), renderConnecting(me)),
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
