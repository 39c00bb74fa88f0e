// Choosing a day with one tap. A browser's own date field takes three or more.

import { h } from "../lib/dom.js";
import { formatDay, getViewerZone } from "../lib/format.js";
import { button, field, form, input, openDialog, submitButton } from "../lib/widgets.js";
import { addDays, readClock } from "../lib/zones.js";

const DAYS_SHOWN = 35;

export const getToday = () => readClock(Date.now(), getViewerZone()).day;

/**
 * Offer five weeks around a day, and a field for any other.
 * @param {import("../lib/widgets.js").DialogHeading} heading
 * @param {string | null} current @param {(day: string) => Promise<unknown>} choose
 */
export function openDayChoice(heading, current, choose) {
  const today = getToday();
  const first = [today, addDays(current ?? today, -7)].sort()[1];
  const monday = addDays(first, -((new Date(first).getUTCDay() + 6) % 7));
  const days = Array.from({ length: DAYS_SHOWN }, (_, index) => addDays(monday, index));

  /** @param {string} day */
  const pick = (day) => choose(day).then(() => dialog.close());
  /** @param {string} day */
  const renderDay = (day) => {
    const month = (day === monday || day.endsWith("-01")) && formatDay(day, { month: "short" });
    const attributes = {
      "aria-label": formatDay(day),
      "data-month": month,
      disabled: day < today,
      "aria-pressed": String(day === current),
    };
    return button(String(Number(day.slice(8))), () => pick(day), attributes);
  };
  const weekdays = days
    .slice(0, 7)
    .map((day) => h("small", { "aria-hidden": "true" }, formatDay(day, { weekday: "short" })));
  const other = field("Day", input("due", { type: "date", min: today, required: true }));
  const dialog = openDialog(
    heading,
    h(".days.new-day", weekdays, days.map(renderDay)),
    h(
      "details",
      h("summary", "Another day"),
      form((data) => pick(data.get("due")), other, submitButton("Move it")),
    ),
  );
}
