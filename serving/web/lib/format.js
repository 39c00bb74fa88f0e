// Formatting of dates, numbers and lists.

const LOCALE = "en-GB"; // The language of the page and of the server's labels.

let timeZone; // The browser's until somebody is signed in.
export const setViewerZone = (zone) => (timeZone = zone);
export const getViewerZone = () => timeZone;

export const formatDate = (timestamp) =>
  new Date(timestamp).toLocaleDateString(LOCALE, { dateStyle: "medium", timeZone });
export const formatTime = (timestamp) =>
  new Date(timestamp).toLocaleString(LOCALE, { dateStyle: "medium", timeStyle: "short", timeZone });
export const formatRange = (start, end) =>
  new Intl.DateTimeFormat(LOCALE, {
    weekday: "short",
    day: "numeric",
    month: "short",
    year: "numeric",
    hour: "2-digit",
    minute: "2-digit",
    timeZone,
  }).formatRange(new Date(start), new Date(end));
export const formatWeekday = (timestamp, timeZone) =>
  new Date(timestamp).toLocaleDateString(LOCALE, { weekday: "long", timeZone });
export const formatNumber = (value) => value.toLocaleString(LOCALE, { maximumFractionDigits: 1 });
export const formatPercent = (fraction) => `${Math.round(fraction * 100)}\u00a0%`;
export const pluralise = (value, one, many = `${one}s`) =>
  `${formatNumber(value)} ${formatNumber(value) === "1" ? one : many}`;
export const formatList = (words) => new Intl.ListFormat(LOCALE).format(new Set(words));
export const joinParts = (...parts) => parts.filter(Boolean).join(" · ");
export const capitalise = (text) => text.charAt(0).toUpperCase() + text.slice(1);

/** Split text into trimmed, non-empty items. */
export const splitItems = (text, separator = "\n") =>
  text
    .split(separator)
    .map((part) => part.trim())
    .filter(Boolean);

/** "Zoë's trip" as an id: "zoe-s-trip". Empty for a name without Latin letters. */
export const slugify = (name) =>
  (
    name
      .normalize("NFKD")
      .replace(/\p{M}/gu, "")
      .toLowerCase()
      .match(/[a-z0-9]+/g) ?? []
  )
    .join("-")
    .slice(0, 40);

/** Whole days in the zone in which they were meant, and times in the viewer's zone. */
export function formatInterval(start, end, timeZone) {
  const [from, to] = [new Date(start), new Date(end)];
  const isMidnight = (time) => time.toLocaleTimeString(LOCALE, { timeZone }) === "00:00:00";
  if (isMidnight(from) && isMidnight(to))
    return new Intl.DateTimeFormat(LOCALE, { day: "numeric", month: "long", timeZone }).formatRange(from, to - 1);
  return new Intl.DateTimeFormat(LOCALE, { day: "numeric", month: "short", hour: "numeric", minute: "numeric" })
    .formatRange(from, to)
    .replace("–", "–\u2060"); // no line break
}
