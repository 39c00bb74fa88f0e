// A candidate's time on the viewer's clock. Its label stays as the organiser wrote it.

import { formatInterval, getViewerZone } from "../lib/format.js";
import { addDays, findInstant, findOffset } from "../lib/zones.js";

/**
 * The first occurrence of a series that has hours.
 * @param {Partial<Api.Recurrence>} recurrence @param {string} roomZone
 */
function findFirst({ first_day, start_time, end_time, timezone }, roomZone) {
  if (!first_day || !(start_time || end_time)) return {};
  const from = start_time ?? "00:00:00";
  const to = end_time ?? "00:00:00";
  const zone = timezone ?? roomZone;
  return {
    start: findInstant(first_day, from, zone),
    end: findInstant(addDays(first_day, Number(to <= from)), to, zone),
  };
}

/** @param {Api.Candidate} candidate */
export const isDated = ({ start, attributes }) => Boolean(start || attributes?.recurrence?.first_day);

/**
 * "Tue 16 Mar, 09:00–10:00 your time". Empty for whole days, and for a single time in the viewer's own zone.
 * @param {Partial<Api.Candidate>} candidate @param {Api.RoomState} state
 */
function describeLocalTime(candidate, { config }) {
  const roomZone = config.proposal.timezone;
  const { start, end } = candidate.start ? candidate : findFirst(candidate.attributes?.recurrence ?? {}, roomZone);
  if (!end) return "";
  if (!candidate.start) return `first on ${formatInterval(start, end, roomZone)} your time`;
  /** @param {string} at */
  const isMidnight = (at) =>
    at.includes("T00:00:00") || new Date(at).toLocaleTimeString("en-GB", { timeZone: roomZone }) === "00:00:00";
  const isOwn = start.replace("Z", "+00:00").endsWith(findOffset(start, getViewerZone()));
  return isOwn || [start, end].every(isMidnight) ? "" : `${formatInterval(start, end, roomZone)} your time`;
}

/**
 * The time on the viewer's clock or, for a label without a date, such as "Friday" or "Pizza", when it is.
 * @param {Partial<Api.Candidate>} candidate @param {Api.RoomState} state
 */
export function describeTime(candidate, state) {
  const { label, start, end } = candidate;
  const local = describeLocalTime(candidate, state);
  if (local || !start || /\d/.test(label)) return local;
  return formatInterval(start, end, state.config.proposal.timezone);
}

/**
 * Append the local times of these candidates to a text.
 * @param {string} text @param {Api.Candidate[]} candidates @param {Api.RoomState} state
 */
export function withLocalTimes(text, candidates, state) {
  const times = new Set(candidates.map((candidate) => describeLocalTime(candidate, state)).filter(Boolean));
  return times.size ? `${text} (${[...times].join("; ")})` : text;
}
