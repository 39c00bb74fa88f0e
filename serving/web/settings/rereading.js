// The offer to read offline imports again with the LLM, and its progress.

import { del, get, path, poll, post } from "../lib/api.js";
import { h, redraw } from "../lib/dom.js";
import { formatNumber, pluralise } from "../lib/format.js";
import { actions, button } from "../lib/widgets.js";

/** Return a card that is hidden unless there is an LLM and something for it to read. */
export async function renderRereading(me, signal) {
  const [card, url] = [h(".card.stack"), path`people/${me.uid}/rereading`];
  let state;
  let wasShown = false;
  const load = async () => {
    state = await get(url);
    wasShown ||= Boolean(state.model && state.files);
    card.hidden = !(wasShown && state.model);
    redraw(card, state, () => [h("h2.kicker", "Earlier imports"), renderState(state, (send) => send(url).then(load))]);
  };
  await load();
  poll(load, () => (state.running ? 2 : 60), signal);
  return card;
}

function renderState(
  { model, files, running, progress, input_tokens, output_tokens, cost, tokens_left_today, error },
  request,
) {
  if (!files)
    return h(
      "p",
      { role: "status" },
      "Your imports have been read again. ",
      h("a", { href: "#/profile" }, "See what your twin learned."),
    );
  if (running) {
    return [
      h("p", `${pluralise(files, "file")} to go. You can leave this page.`),
      h("progress", { value: progress || null, "aria-label": "Reading again" }),
      actions(button("Pause", () => request(del))),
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
        "p.fallback",
        "That exceeds what is left of your daily budget. Reading will stop there, and you can continue the next day.",
      ),
    error && h("p.error", `Reading stopped: ${error}`),
    actions(button(error || progress ? "Continue reading" : "Read again", () => request(post), { class: "primary" })),
  ];
}

/** Describe a price in US dollars, which may be unknown. */
export function describeCost(cost) {
  if (!cost) return cost === 0 ? "free of charge" : "at an unknown price";
  return cost < 0.01 ? "less than US$0.01" : `roughly US$${cost.toFixed(2)}`;
}
