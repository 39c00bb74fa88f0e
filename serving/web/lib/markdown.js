// The Markdown that an LLM writes, as elements. No HTML is parsed, nothing is loaded, and no word or number is hidden:
// links and pictures stay as typed, so that a label cannot disguise an address.

import { h } from "./dom.js";
import { linkAddresses } from "./typed-text.js";

const FENCE = /^\s*```[\w+-]*\s*$/;
const HEADING = /^#{1,6} +/;
const RULE = /^\s*(?:-{3,}|\*{3,}|_{3,})\s*$/;
const QUOTE = /^> ?/;
const BULLET = /^(\s*)[-*•] +/;
const NUMBER = /^(\s*)(\d{1,9})[.)] +/;
const TABLE_RULE = /^(?=.*\|)(?=.*-)[\s|:-]+$/;
// A star beside a digit is arithmetic, and an underscore within a word belongs to a name.
const SPAN = /(`[^`]+`|(?<!\d)\*\*\S.*?\*\*|(?<![\w*])\*[^\s*][^*]*(?<=\S)\*(?!\w)|(?<!\S)_[^\s_][^_]*_(?!\w))/;

/** @param {string} text */
export function renderMarkdown(text) {
  const lines = text.split(/\r?\n/);
  const blocks = [];
  while (lines.length) blocks.push(takeBlock(lines));
  return h(".markdown", { dir: "auto" }, blocks);
}

/** Remove the first block from `lines`, and render it. @param {string[]} lines @returns {Child} */
function takeBlock(lines) {
  /** @param {RegExp} pattern */
  const takeMatching = (pattern) => takeWhile(lines, (line) => pattern.test(line));
  if (startsTable(lines)) return renderTable(takeMatching(/\|/));
  if (BULLET.test(lines[0])) return h("ul", takeMatching(BULLET).map(renderBullet));
  if (NUMBER.test(lines[0])) return h("ol", takeMatching(NUMBER).map(renderNumbered));
  if (QUOTE.test(lines[0])) return h("blockquote", takeMatching(QUOTE).map(renderQuoted));

  const line = lines.shift() ?? "";
  if (FENCE.test(line)) {
    const code = takeWhile(lines, (next) => !FENCE.test(next));
    lines.shift();
    return h("pre", h("code", code.join("\n")));
  }
  if (RULE.test(line)) return h("hr");
  // A message adds nothing to the page's outline.
  if (HEADING.test(line)) return h("p.heading", renderSpans(line.replace(HEADING, "")));
  return line.trim() && h("p", renderSpans(line));
}

/** @param {string[]} lines @param {(line: string) => boolean} fits */
function takeWhile(lines, fits) {
  const end = lines.findIndex((line) => !fits(line));
  return lines.splice(0, end < 0 ? lines.length : end);
}

/** @param {string} line */
function renderBullet(line) {
  const [mark = "", indent] = line.match(BULLET) ?? [];
  return h("li", { class: indent && "nested" }, renderSpans(line.slice(mark.length)));
}

/** An item keeps its number: "17. Mai" below "3. Mai" is not the fourth. @param {string} line */
function renderNumbered(line) {
  const [mark = "", indent, value] = line.match(NUMBER) ?? [];
  return h("li", { class: indent && "nested", value }, renderSpans(line.slice(mark.length)));
}

/** @param {string} line */
const renderQuoted = (line) => h("p", renderSpans(line.replace(QUOTE, "")));

/** @param {string[]} lines */
const startsTable = ([head, rule = ""]) => head.includes("|") && TABLE_RULE.test(rule);

/** @param {string[]} lines */
function renderTable([head, , ...rows]) {
  const body = rows.map((row) => renderRow("td", row));
  return h("table", h("thead", renderRow("th", head)), h("tbody", body));
}

/** @param {"th" | "td"} tag @param {string} line */
function renderRow(tag, line) {
  const texts = line
    .trim()
    .replace(/^\||\|$/g, "")
    .split("|");
  const cells = texts.map((text) => h(tag, renderSpans(text.trim())));
  return h("tr", cells);
}

/** Splitting at a group leaves the marked spans at the odd places. @param {string} text @returns {Child} */
const renderSpans = (text) => text.split(SPAN).map((part, place) => (place % 2 ? renderSpan : linkAddresses)(part));

/** @param {string} span */
function renderSpan(span) {
  if (span.startsWith("`")) return h("code", span.slice(1, -1));
  if (span.startsWith("**")) return h("strong", renderSpans(span.slice(2, -2)));
  return h("em", linkAddresses(span.slice(1, -1)));
}

/** A single line of a list or a table cannot be rendered as Markdown. @param {string} line */
export function dropMarkup(line) {
  const cells = line.replace(/^\s*([-*>]|#+) |\*\*/g, "").split("|");
  const filled = cells.map((cell) => cell.trim()).filter((cell) => /[^-:]/.test(cell));
  return filled.join(" · ");
}
