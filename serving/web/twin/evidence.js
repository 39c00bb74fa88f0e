// Evidence quotes, which open at their position in the source file.

import { get } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { button, fold, openDialog } from "../lib/widgets.js";
import { formatDate, joinParts } from "../lib/format.js";

/** @type {Record<string, string>} */
const ORIGINS = {
  chat: "Said to your twin",
  preference: "Said to your twin",
  calendar: "Your calendar",
  context: "Shared with a project",
  decision: "The plan",
  result: "A question’s result",
};

/** @param {Api.Evidence} evidence */
const describeOrigin = (evidence) => evidence.source_file ?? ORIGINS[evidence.source] ?? "Your twin’s notes";

/** @param {Api.Evidence} evidence */
const describeContext = ({ span, whose, speaker, valid_from }) =>
  joinParts(
    span?.page && `page ${span.page}`,
    whose === "other" && `written by ${speaker ?? "somebody else"}`,
    valid_from && formatDate(valid_from),
  );

/**
 * A quote that can be opened.
 * @param {Session} me @param {Api.Evidence} evidence
 */
export function renderQuote(me, evidence) {
  const label = [h("q", evidence.quote), h("small", joinParts(describeOrigin(evidence), describeContext(evidence)))];
  return button(label, () => openExcerpt(me, evidence), { class: "quotation", "aria-haspopup": "dialog" });
}

/** @param {Session} me @param {Api.Evidence} evidence */
async function openExcerpt(me, evidence) {
  const { before, quote, after } = await fetchExcerpt(me, evidence);
  const mark = h("mark", quote);
  const text = h("pre.excerpt", { tabindex: 0 }, before, mark, after);
  openDialog(describeOrigin(evidence), h("small", describeContext(evidence)), text);
  text.scrollTop = mark.offsetTop - text.clientHeight / 3;
  text.focus();
}

/**
 * Fetch context only for the user's own files: the text around a shared passage may be private.
 * @param {Session} me @param {Api.Evidence} evidence
 * @returns {Promise<Partial<Api.Excerpt>>}
 */
async function fetchExcerpt(me, { source, span, quote }) {
  if (!span || source === "context") return { quote };
  return get("/people/{uid}/documents/{sha256}", {
    uid: me.uid,
    sha256: span.document,
    start: span.start,
    end: span.end,
  });
}

/**
 * Render each distinct quote, collapsing all but the first `visible`.
 * @param {Session} me @param {Api.Evidence[]} evidence @param {number} visible
 */
export function renderQuotes(me, evidence, visible = 3) {
  const distinct = evidence.filter((citation) => citation === evidence.find(({ quote }) => quote === citation.quote));
  const all = distinct.map((citation) => renderQuote(me, citation));
  if (visible) return fold(all, visible);
  return all.length > 0 && h("details", h("summary", `Evidence (${all.length})`), h(".stack", all));
}

/**
 * A twin's reason and its evidence. A reason that only repeats a quote is shown as that quote.
 * @param {Session} me @param {string} reason @param {Api.Evidence[]} evidence
 */
export function renderReasoning(me, reason, evidence) {
  const isQuote = evidence.length > 0 && reason.endsWith(`“${evidence[0].quote}”`);
  return [!isQuote && reason && h("p", reason), renderQuotes(me, evidence, 1)];
}
