// A person's own full reasons, including those that their twin did not disclose.

import { get, path } from "../lib/api.js";
import { fill, h } from "../lib/dom.js";
import { tag } from "../lib/widgets.js";
import { capitalise, formatList, formatNumber } from "../lib/format.js";
import { renderQuote } from "../twin/evidence.js";

/**
 * Loaded when it is opened.
 * @param {Room} state
 */
export function renderOwnReasons({ me, room_id, project }) {
  const body = h(".stack");
  /** @param {Api.OwnReason} reason */
  const reason = ({ description, evidence }) => [
    description && h("p", capitalise(description)),
    description !== evidence.quote && renderQuote(me, evidence),
  ];
  /** @param {Api.OwnStance} stance */
  const row = ({ label, score, status, reasons, disclosed }) =>
    h(
      "li.stack.entry",
      { "aria-label": label },
      h(
        ".spread",
        h("h3", label),
        status === "unknown" && tag("may not work", "fair"),
        status === "violated" ? tag("ruled out", "bad") : h("small", `${formatNumber(score)} of 5`),
      ),
      reasons.map(reason),
      h("small", disclosed.length ? `Shared with others: ${formatList(disclosed)}` : "No reason was shared."),
    );
  /** @param {{ target: HTMLDetailsElement }} options */
  const ontoggle = async ({ target }) => {
    if (!target.open) return;
    const ballot = await get("/rooms/{id}/ballots/{uid}", { id: room_id, uid: me.uid, reasons: true });
    const stances = ballot.stances.filter(({ reasons }) => reasons.length);
    fill(
      body,
      stances.length
        ? h("ul.rows", stances.map(row))
        : h("p.hint", "Your twin had no information relevant to these options."),
      h("p.hint", h("a", { href: path`#/privacy/${project}` }, "Choose what your twin may share")),
    );
  };
  return h(
    "details.reasons",
    { id: "own-reasons", ontoggle },
    h("summary", "Your twin’s full reasons ", tag("Only you see this")),
    body,
  );
}
