// The date picker: days from a month's grid, each with optional hours.

import { fill, findAll, h } from "../lib/dom.js";
import { formatInterval } from "../lib/format.js";
import { iconButton } from "../lib/widgets.js";
import { readClock } from "../lib/zones.js";
import { createMonthGrid } from "./month.js";
import { describeDays, describeSlot, renderHours, toInterval, toSlot } from "./slots.js";

/** @import { Setting } from "./issues.js" */
/** @typedef {import("./slots.js").Slot & { option?: Api.OptionRequest }} Row */

/**
 * Options that are not a single time, such as "Mondays at 10", can only be kept or removed.
 * @param {Api.OptionRequest[]} options
 * @param {Pick<Api.TimeIssue, "not_before" | "not_after">} window Where days are proposed if none is chosen.
 * @param {Setting} setting
 */
export function createDatePicker(options, { not_before, not_after }, { zone, now }) {
  /** @type {Row[]} */
  let rows = options.filter(({ start }) => start).map((option) => ({ ...toSlot(option, zone), option }));
  const undated = new Set(options.filter(({ start }) => !start));
  const list = h("ul.slots", { tabindex: -1 });
  const hint = h("small");

  /** @param {string} day */
  const isChosen = (day) => rows.some((row) => row.day === day);
  /** @param {string} day */
  const toggle = (day) => {
    const { extraDays = 0, from = "", to = "" } = rows.at(-1) ?? {};
    show(isChosen(day) ? rows.filter((row) => row.day !== day) : [...rows, { day, extraDays, from, to }]);
  };
  /** @param {Row} row */
  const addTime = ({ day, extraDays }) => {
    const added = { day, extraDays, from: "", to: "" };
    show([...rows, added]);
    findAll(list.children[rows.indexOf(added)], "input")[0].focus();
  };
  /** @param {Row} row @param {Api.OptionRequest} [option] */
  const remove = (row, option) => {
    undated.delete(option);
    show(rows.filter((otherRow) => otherRow !== row));
    list.focus();
  };
  /** @param {Row} row */
  const renderRow = (row) =>
    h(
      "li",
      { "aria-label": describeDays(row) },
      h(
        "span",
        h("b", describeDays(row, { weekday: "short", day: "numeric", month: "short" })),
        " ",
        h("small", row.option?.facts?.join(", ")),
      ),
      renderHours(row),
      iconButton("+", "Add a time on this day", () => addTime(row)),
      iconButton("×", "Remove", () => remove(row)),
    );
  /** @param {Api.OptionRequest} option */
  const renderUndated = (option) =>
    h(
      "li",
      { "aria-label": option.label },
      h("span", h("b", option.label)),
      iconButton("×", "Remove", () => remove(null, option)),
    );
  /** @param {Row[]} changed */
  const show = (changed) => {
    rows = changed.toSorted((one, other) => one.day.localeCompare(other.day));
    fill(list, rows.map(renderRow), [...undated].map(renderUndated));
    const window = not_before && not_after ? ` in ${formatInterval(not_before, not_after, zone)}` : "";
    fill(
      hint,
      list.children.length
        ? "Leave the times empty for a whole day. Without an end, it lasts two hours."
        : `Choose days, or leave it open: then any day${window} can win.`,
    );
    month.refresh();
  };
  const read = () => {
    const chosen = rows.map((row) => toOption(row, zone));
    const distinct = new Map(chosen.map((option) => [option.id ?? option.label, option]));
    return [...distinct.values(), ...undated];
  };

  const start = rows[0]?.day ?? readClock(not_before ?? now, zone).day;
  const month = createMonthGrid({ start, today: readClock(now, zone).day, isChosen, toggle });
  show(rows);
  return { element: h(".stack.date-picker", month.element, list, hint), read };
}

/**
 * An option whose time has changed is a new one, so that no vote for the old time counts for it.
 * @param {Row} row @param {string} zone
 * @returns {Api.OptionRequest}
 */
function toOption(row, zone) {
  const { option } = row;
  const label = describeSlot(row);
  if (option?.label && describeSlot(toSlot(option, zone)) === label) return option;
  /** @type {Api.OptionRequest["attributes"]} */
  const attributes = { ...option?.attributes, categories: ["time"] };
  return { label, ...toInterval(row, zone), facts: option?.facts, attributes };
}
