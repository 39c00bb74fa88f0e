// A searchable list that folds by heading. It draws only a few rows of each group, so thousands stay quick.

import { h, redraw } from "./dom.js";
import { formatNumber, pluralise } from "./format.js";
import { input, quietButton } from "./widgets.js";

/** @typedef {{ heading: string, text: string, isOnlyForSearch?: boolean }} Row A search reads `heading` and `text`. */

/** @typedef {{ isOpen: boolean, length: number }} View How much of a group is shown. */

const FEW_ROWS = 10; // They need no search and no folding.
const FURTHER_ROWS = 50;

/** Drop case and accents, so that "cafe" finds "Café". @param {string} text */
const simplify = (text) =>
  text
    .toLowerCase()
    .normalize("NFD")
    .replace(/\p{Diacritic}/gu, "");

/**
 * Return the `element`, and `show(headings, rows)`, which keeps the search and what the reader has unfolded.
 * @template {Row} R
 * @param {string} searchLabel @param {(row: R) => HTMLLIElement} renderRow
 */
export function createGroupedList(searchLabel, renderRow) {
  /** @type {string[]} */
  let headings = [];
  /** @type {{ row: R, searchable: string }[]} */
  let index = [];
  /** @type {Map<string, View>} */
  const views = new Map();

  const oninput = () => {
    views.clear();
    draw();
  };
  const search = input("", {
    type: "search",
    placeholder: "Search by word or category",
    "aria-label": searchLabel,
    oninput,
  });
  const status = h("small", { role: "status" });
  const list = h("div");

  const draw = () => {
    const words = simplify(search.value).split(" ").filter(Boolean);
    const isSearching = words.length > 0;
    const found = index
      .filter(({ searchable }) => words.every((word) => searchable.includes(word)))
      .map(({ row }) => row)
      .filter((row) => isSearching || !row.isOnlyForSearch);
    const isShort = found.length <= FEW_ROWS;
    search.hidden = isShort && !isSearching && search !== document.activeElement;
    status.textContent = isSearching ? pluralise(found.length, "match", "matches") : "";

    const present = headings.filter((heading) => found.some((row) => row.heading === heading));
    const groups = present.map((heading) => {
      const rows = found.filter((row) => row.heading === heading);
      const view = views.get(heading) ?? { isOpen: isSearching || isShort, length: FEW_ROWS };
      views.set(heading, view);
      return { heading, view, total: rows.length, rows: rows.slice(0, view.length) };
    });
    redraw(list, [search.value, groups.map(({ view, ...shown }) => shown)], () => groups.map(renderGroup));
  };

  /** @param {{ heading: string, view: View, total: number, rows: R[] }} group */
  const renderGroup = ({ heading, view, total, rows }) => {
    const further = Math.min(FURTHER_ROWS, total - rows.length);
    const showMore = () => {
      view.length += FURTHER_ROWS;
      draw();
    };
    const element = h(
      "details.group",
      { open: view.isOpen },
      h("summary", h("h3", heading), " ", h("small", formatNumber(total))),
      h("ul.lines", rows.map(renderRow)),
      further > 0 && quietButton(`Show ${further} more`, showMore),
    );
    element.addEventListener("toggle", () => (view.isOpen = element.open));
    return element;
  };

  /** @param {string[]} order @param {R[]} rows */
  const show = (order, rows) => {
    headings = order;
    index = rows.map((row) => ({ row, searchable: simplify(`${row.heading} ${row.text}`) }));
    draw();
  };
  return { element: h(".stack.grouped", search, status, list), show };
}
