// A time as people enter it: a day and optional hours, on the clock of the room's zone.

import { h } from "../lib/dom.js";
import { formatDay } from "../lib/format.js";
import { input } from "../lib/widgets.js";
import { addDays, countDaysBetween, findInstant, readClock } from "../lib/zones.js";

/**
 * Without `from` and `to` it takes whole days. Hours that run past midnight do not count as `extraDays`.
 * @typedef {{ day: string, extraDays: number, from: string, to: string }} Slot
 */

const MIDNIGHT = "00:00";
const USUAL_HOURS = 2; // As for a question that names no end.

/** @param {{ start: string, end: string }} interval @param {string} zone @returns {Slot} */
export function toSlot({ start, end }, zone) {
  const first = readClock(start, zone);
  const last = readClock(end, zone);
  const extraDays = countDaysBetween(first.day, last.day) - Number(last.time <= first.time);
  if (first.time === MIDNIGHT && last.time === MIDNIGHT) return { day: first.day, extraDays, from: "", to: "" };
  return { day: first.day, extraDays, from: first.time, to: last.time };
}

/** @param {Slot} slot */
function findEndTime({ from, to }) {
  if (to || !from) return to || MIDNIGHT;
  const hour = (Number(from.slice(0, 2)) + USUAL_HOURS) % 24;
  return String(hour).padStart(2, "0") + from.slice(2);
}

/** @param {Slot} slot @param {string} zone */
export function toInterval(slot, zone) {
  const from = slot.from || MIDNIGHT;
  const to = findEndTime(slot);
  const lastDay = addDays(slot.day, slot.extraDays + Number(to <= from));
  return { start: findInstant(slot.day, from, zone), end: findInstant(lastDay, to, zone) };
}

/** @param {Slot} slot @param {Intl.DateTimeFormatOptions} [parts] */
export function describeDays({ day, extraDays }, parts) {
  const days = extraDays ? [day, addDays(day, extraDays)] : [day];
  return days.map((boundaryDay) => formatDay(boundaryDay, parts)).join(" to ");
}

/**
 * "Monday 4 January 2027, 18:00 to 22:00", as the server labels the times that it proposes.
 * @param {Slot} slot
 */
export const describeSlot = (slot) =>
  slot.from ? `${describeDays(slot)}, ${slot.from} to ${findEndTime(slot)}` : describeDays(slot);

/**
 * Two fields that edit the slot's hours in place.
 * @param {Slot} slot
 */
export function renderHours(slot) {
  const oninput = () => {
    Object.assign(slot, { from: from.value, to: to.value });
    from.required = Boolean(to.value);
  };
  const from = input("", { type: "time", value: slot.from, "aria-label": "From", "data-missing": "Enter a start." });
  const to = input("", { type: "time", value: slot.to, "aria-label": "Until" });
  from.required = Boolean(slot.to);
  return h(".hours", { oninput }, from, h("small", "to"), to);
}
