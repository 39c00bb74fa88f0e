// A person's own full reasons, including those that their twin did not disclose.

import { get, path } from "../lib/api.js";
import { h, redraw } from "../lib/dom.js";
import { createFoldedCard, tag } from "../lib/widgets.js";
import { formatList, formatNumber } from "../lib/format.js";
import { renderReasoning } from "../twin/evidence.js";
import { isActive } from "./status.js";

/** Return the `element` and `update(state)`. The reasons are loaded only while it is open. */
export function createOwnReasons() {
  const body = h(".stack");
  const card = createFoldedCard([h("h2", "Your twin’s reasons"), " ", tag("Only you see this")], body);
  /** @type {Room} */
  let current;
  const load = async () => {
    if (card.element.hidden || !card.element.open) return;
    const state = current;
    const { ratings } = await get("/rooms/{id}/ballots/{uid}", { id: state.room_id, uid: state.me.uid, reasons: true });
    if (state !== current) return;
    redraw(body, ratings, () => [
      ratings.length
        ? h(
            "ul.rows",
            ratings.map((rating) => renderRating(state, rating)),
          )
        : h("p.hint", "Your twin has not rated any option yet."),
      h("p.hint", h("a", { href: path`#/privacy/${state.project}` }, "Choose what your twin may share")),
    ]);
  };
  card.element.addEventListener("toggle", load);
  /** @param {Room} state */
  const update = (state) => {
    current = state;
    card.present(state.isParticipant && isActive(state), false);
    return load();
  };
  return { element: card.element, update };
}

/** @param {Room} state @param {Api.OwnRating} rating */
function renderRating({ me }, rating) {
  const { label, score, status, reasons, disclosed } = rating;
  const evidence = reasons.map((reason) => reason.evidence);
  return h(
    "li.stack.entry",
    { "aria-label": label },
    h(
      ".spread",
      h("h3", label),
      status === "unknown" && tag("may not work", "fair"),
      status === "violated" ? tag("ruled out", "bad") : h("small", `${formatNumber(score)} of 5`),
    ),
    renderReasoning(me, rating, evidence),
    disclosed.length > 0 && h("small", `Shared with others: ${formatList(disclosed)}`),
  );
}
