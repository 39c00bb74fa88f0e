// The ballot of the reader's own twin, with its reasons.

import { get } from "../lib/api.js";
import { h, redraw } from "../lib/dom.js";
import { createFoldedCard, tag } from "../lib/widgets.js";
import { formatNumber } from "../lib/format.js";
import { renderReasoning } from "../twin/evidence.js";
import { isActive } from "./status.js";

/** Return the `element` and `update(state)`. The reasons are loaded only while it is open. */
export function createOwnReasons() {
  const body = h(".stack");
  const card = createFoldedCard([h("h2", "Your twin’s ballot"), " ", tag("Only you see this")], body);
  /** @type {Room} */
  let current;
  const load = async () => {
    if (card.element.hidden || !card.element.open) return;
    const state = current;
    const { ratings } = await get("/rooms/{id}/ballots/{uid}", { id: state.room_id, uid: state.me.uid, reasons: true });
    if (state !== current) return;
    redraw(body, ratings, () => {
      const rows = ratings.map((rating) => renderRating(state, rating));
      return rows.length ? h("ul.rows", rows) : h("p", "Your twin has not rated any option yet.");
    });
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
  const { label, score, status, reasons } = rating;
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
  );
}
