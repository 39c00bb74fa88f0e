// The room's one "Why?": the reasons in its record, and those of the reader's own twin.

import { get } from "../lib/api.js";
import { h, redraw } from "../lib/dom.js";
import { tag } from "../lib/widgets.js";
import { formatNumber } from "../lib/format.js";
import { renderReasoning } from "../twin/evidence.js";
import { hasRecord, renderReasons } from "./record.js";
import { isActive } from "./status.js";

const NO_OPINION = 2.5;

/** Return the `element` and `update(state)`. The twin's reasons have their own fold, and load when it opens. */
export function createWhy() {
  const shared = h(".stack");
  const own = h(".stack");
  const heading = h("summary", h("h3.kicker", "Your twin’s ballot"), " ", tag("Only you see this"));
  const sealed = h("details.own-reasons", heading, own);
  const element = h("details.why", h("summary", h("h2", "Why?")), h(".stack", shared, sealed));
  /** @type {Room} */
  let current;
  const loadOwn = async () => {
    const state = current;
    if (!(sealed.open && state.isParticipant && isActive(state))) return;
    const { ratings } = await get("/rooms/{id}/ballots/{uid}", { id: state.room_id, uid: state.me.uid, reasons: true });
    if (state !== current) return;
    redraw(own, ratings, () => {
      const known = ratings.filter(({ score, status }) => score !== NO_OPINION || status === "unknown");
      const rows = known.map((rating) => renderRating(state, rating));
      return rows.length ? h("ul.stack", rows) : h("p", "Your twin has no view of these options.");
    });
  };
  sealed.addEventListener("toggle", loadOwn);
  /** @param {Room} state */
  const update = (state) => {
    current = state;
    sealed.hidden = !state.isParticipant || Boolean(state.debate);
    element.hidden = !isActive(state) || (sealed.hidden && !hasRecord(state));
    redraw(shared, [state.record, state.status], () => renderReasons(state));
    return loadOwn();
  };
  return { element, update };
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
