// The offer to read offline imports again with the LLM, and its progress.

import { get, poll, put } from "../lib/api.js";
import { h, redraw } from "../lib/dom.js";
import { formatNumber, pluralise } from "../lib/format.js";
import { actions, button } from "../lib/widgets.js";

/**
 * Return a card that is hidden unless there is an LLM and something for it to read.
 * @param {Session} me @param {AbortSignal} signal
 */
export async function renderRereading(me, signal) {
  const card = h(".card.stack");
  /** @param {boolean} running */
  const setRunning = (running) => put("/people/{uid}/rereading", { uid: me.uid, body: { running } }).then(load);
  /** @type {Api.RereadingOut} */
  let state;
  let wasShown = false;
  const load = async () => {
    state = (await get("/people/{uid}/ingestion", { uid: me.uid, limit: 0 })).rereading;
    wasShown ||= Boolean(state?.files);
    card.hidden = !(wasShown && state);
    redraw(card, state, () => state && [h("h2.kicker", "Earlier imports"), renderState(state, setRunning)]);
  };
  await load();
  poll(load, () => (state?.running ? 2 : 60), signal);
  return card;
}

/** @param {Api.RereadingOut} rereading @param {(running: boolean) => unknown} setRunning */
function renderState({ model, files, running, input_tokens, output_tokens, cost, tokens_left_today }, setRunning) {
  if (!files)
    return h(
      "p",
      { role: "status" },
      "Your imports have been read again. ",
      h("a", { href: "#/profile" }, "See what your twin learned."),
    );
  if (running) {
    return [
      h(
        "p",
        `${pluralise(files, "file")} to go. You can leave this page. If the LLM is unavailable, reading waits for it.`,
      ),
      !tokens_left_today && h("p.caution", "Reading goes on when your daily LLM budget renews, at 00:00 UTC."),
      h("progress", { "aria-label": "Reading again" }),
      actions(button("Pause", () => setRunning(false))),
    ];
  }
  const tokens = Number((input_tokens + output_tokens).toPrecision(2));
  return [
    h(
      "p",
      `You imported ${pluralise(files, "file")} wholly or partly without an LLM. Now ${model} can read the rest. Your corrections stay, and nothing forgotten comes back.`,
    ),
    h(
      "p",
      h("b", `About ${formatNumber(tokens)} tokens, ${describeCost(cost)}.`),
      " ",
      h("small", "A reasoning model needs more."),
    ),
    tokens > tokens_left_today &&
      h(
        "p.caution",
        "That exceeds what is left of your daily budget. Reading will wait there, and go on the next day.",
      ),
    actions(button("Read again", () => setRunning(true), { class: "primary" })),
  ];
}

/**
 * Describe a price in US dollars, which may be unknown.
 * @param {number} cost
 */
export function describeCost(cost) {
  if (!cost) return cost === 0 ? "free of charge" : "at an unknown price";
  return cost < 0.01 ? "less than US$0.01" : `roughly US$${cost.toFixed(2)}`;
}

/**
 * The tokens that a room or an import has used, with their price if it is known.
 * @param {Api.PricedCost} cost
 */
export function renderUsage(cost) {
  if (!cost?.calls) return null;
  const tokens = `${cost.is_rounded ? "at most " : ""}${formatNumber(cost.tokens_read + cost.tokens_written)} tokens`;
  return h("small", `LLM usage: ${tokens}`, cost.dollars !== null && `, ${describeCost(cost.dollars)}`);
}
