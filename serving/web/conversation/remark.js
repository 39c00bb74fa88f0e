// One remark of a conversation: who speaks, what they answer, their words, and what those rest on.

import { h } from "../lib/dom.js";
import { formatTime } from "../lib/format.js";
import { actions, avatar, button, hue, tag } from "../lib/widgets.js";

/**
 * @typedef {import("./conversation.js").Line} Line
 * @typedef {(remark: Api.Remark) => Child} RenderControls
 */

/**
 * @param {Line} line
 * @param {{ index: number, answered: Api.Remark[] }} context `index` picks the colour.
 * @param {RenderControls} renderControls
 */
export function renderRemark({ remark, status, at, facts = [] }, { index, answered }, renderControls) {
  const { id, label, voice, author, is_withdrawn } = remark;
  const classes = [`by-${voice}`, hue(index), is_withdrawn ? "withdrawn" : ""];
  const extras = !is_withdrawn && [status && tag(...status), actions(renderControls(remark))];
  return h(
    "article.remark",
    { id: `remark-${id}`, class: classes.join(" "), tabindex: -1, "aria-label": label },
    avatar(voice === "twin" && !author ? "?" : label, index),
    h(
      ".speech",
      h("header", h("b", label), h("small", describeOrigin(remark, at)), extras),
      renderReferences(remark, answered),
      renderWords(remark),
      facts.length > 0 && renderFacts(id, facts, renderControls),
    ),
  );
}

/** @param {string} id @param {Line["facts"]} facts @param {RenderControls} renderControls */
function renderFacts(id, facts, renderControls) {
  const rows = facts.map(({ remark, status }) =>
    h(
      "li",
      { id: `remark-${remark.id}`, tabindex: -1 },
      h("p", { dir: "auto" }, remark.headline),
      h("header", status && tag(...status), actions(renderControls(remark))),
    ),
  );
  const title = `${facts.length} ${facts.length === 1 ? "fact" : "facts"} put to the other twins`;
  return h("details", { id: `facts-${id}` }, h("summary", title), h("ul.rows", rows));
}

/** @param {Api.Remark} remark @param {string} [at] */
function describeOrigin({ voice, kind, author, text, is_yours, is_withdrawn }, at) {
  if (is_withdrawn) return "withdrawn";
  if (at) return formatTime(at);
  if (voice === "person") return kind === "position" ? "sent this position" : "in person";
  if (is_yours && !author) return "yours, shown without your name";
  return text && "written by AI";
}

/**
 * Quotes fold away beneath an argument. Without one, they are all that the twin says.
 * @param {Api.Remark} remark
 */
function renderWords({ id, headline, text, proposals, quotes }) {
  const quoted = quotes.map((quote) => h("blockquote", { dir: "auto" }, `“${quote}”`));
  const title = `Based on ${quotes.length} ${quotes.length === 1 ? "quote" : "quotes"}`;
  return [
    headline && h("p.headline", headline),
    proposals.map((each) => h("p.wording", { dir: "auto" }, proposals.length > 1 && `${each.label}: `, each.text)),
    text && h("p", { dir: "auto" }, text),
    text && quotes.length > 0 ? h("details", { id: `quotes-${id}` }, h("summary", title), quoted) : quoted,
  ];
}

/** @param {Api.Remark} remark */
export const describeReply = ({ label, text, headline, quotes }) =>
  `Replying to ${label} · ${text || quotes[0] || headline || "withdrawn"}`;

/** @param {Api.Remark} remark @param {Api.Remark[]} answered */
function renderReferences(remark, answered) {
  const references = answered.map((earlier) => renderReference(remark, earlier));
  if (references.length < 3) return references;
  return h(
    "details",
    { id: `references-${remark.id}` },
    h("summary", `Builds on ${references.length} remarks`),
    references,
  );
}

/** @param {Api.Remark} remark @param {Api.Remark} [earlier] Missing if it is not loaded, or was erased. */
function renderReference(remark, earlier) {
  if (!earlier) return h("span.reference", "Replying to an earlier message");
  const isCorrection = remark.voice === "person" && earlier.is_withdrawn && earlier.author === remark.author;
  const label = isCorrection ? "Corrects an earlier remark" : describeReply(earlier);
  return button(label, () => revealRemark(earlier.id), { class: "reference" });
}

/**
 * Scroll to a remark and highlight it.
 * @param {string} id
 */
export function revealRemark(id) {
  const element = document.getElementById(`remark-${id}`);
  element?.closest("details")?.setAttribute("open", "");
  element?.scrollIntoView({ block: "center" });
  element?.focus({ preventScroll: true });
}
