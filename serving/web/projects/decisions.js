// A project's decision log, with search, history and what held on a day.

import { get, path } from "../lib/api.js";
import { fill, h } from "../lib/dom.js";
import { formatDate } from "../lib/format.js";
import { renderMarkdown } from "../lib/markdown.js";
import { checkbox, field, form, input, quietButton, section, tag } from "../lib/widgets.js";

const PAGE_SIZE = 5;

/** @typedef {{ id: string, q?: string, as_of?: string, superseded?: boolean }} Filter */

/** @param {string} id */
export function renderDecisions(id) {
  const list = h("ul.rows.decisions", { "aria-label": "Decisions" });
  /** @param {Filter} filter */
  const show = async (filter) => {
    const rows = await fetchRows(filter, 0);
    fill(
      list,
      rows.length > 0 ? rows : h("li", filter.as_of ? "No decision held on that day." : "No decision stands."),
    );
  };
  /** @param {Fields} data */
  const search = (data) => {
    const day = data.get("day");
    const as_of = day ? new Date(`${day}T23:59:59.999`).toISOString() : undefined;
    return show({ id, q: data.get("q"), as_of, superseded: data.has("superseded") });
  };
  show({ id }).catch(() => fill(list, h("li", "The decisions could not be loaded. Search to try again.")));
  const filters = form(
    search,
    h(
      ".spread",
      input("q", { type: "search", "aria-label": "Search decisions", placeholder: "A topic" }),
      h("button", "Search"),
    ),
    h(
      "details",
      h("summary", "History"),
      field("What held on", input("day", { type: "date" })),
      checkbox("Include superseded decisions", { name: "superseded" }),
    ),
  );
  return section("Decisions", "", h(".stack", filters, list));
}

/** @param {Filter} filter @param {number} offset @returns {Promise<HTMLElement[]>} */
async function fetchRows(filter, offset) {
  const decisions = await get("/projects/{id}/decisions", { ...filter, limit: PAGE_SIZE, offset });
  const rows = decisions.map(renderDecision);
  /** @type {HTMLElement} */
  const more = h(
    "li",
    quietButton("More decisions", async () => more.replaceWith(...(await fetchRows(filter, offset + PAGE_SIZE)))),
  );
  return rows.length === PAGE_SIZE ? [...rows, more] : rows;
}

/** @param {Api.ExplainedDecision} decision */
function renderDecision(decision) {
  const { room_id, items, overturned, invalid_at } = decision;
  return h(
    "li",
    h("p", decision.title),
    h("p", h("strong", decision.headline || decision.result)),
    decision.wording && renderMarkdown(decision.wording),
    items.length > 0 &&
      h(
        "ul",
        items.map((item) => h("li", item)),
        overturned.map(({ item, at }) => h("li", h("s", item), ` Overturned on ${formatDate(at)}`)),
      ),
    decision.reasons.map((reason) => h("p", h("small", reason))),
    decision.related.map((other) => h("p", h("small", `Related: ${other}`))),
    h(
      ".actions",
      h("small", formatDate(decision.valid_at)),
      !decision.binding && tag("Not binding", "fair"),
      invalid_at && tag(`${decision.superseded_by ? "Superseded" : "Ended"} on ${formatDate(invalid_at)}`, "bad"),
      room_id ? h("a", { href: path`#/rooms/${room_id}` }, "Open the room") : h("small", "Entered without a vote"),
    ),
  );
}
