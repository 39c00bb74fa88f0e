// A plan's review: the items that block it, what it omits, and the other items.

import { path } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { tag } from "../lib/widgets.js";

const OWN_OBJECTION = "Your twin has an objection or a doubt. Only you see this.";

/** @param {Room} state */
export function renderPlan(state) {
  const { version, revises, period, items, text, unread, findings = [], omissions = [] } = state.review;
  const blocking = items.filter(({ id }) => findings.some(({ item, blocks }) => blocks && item === id));
  const others = items.filter((item) => !blocking.includes(item));
  return h(
    "section.stack.plan",
    h("h2", version > 1 ? `The plan, version ${version}` : "The plan"),
    period && h("p.hint", `Work from ${period.start} to ${period.end}`),
    revises && h("a", { href: path`#/rooms/${revises}` }, "Previous version"),
    renderGroup(
      "Must change",
      blocking.map((item) => renderItem(item, state)),
    ),
    renderGroup(
      "Missing",
      omissions.map((omission) => renderOmission(omission, state)),
    ),
    renderGroup(
      blocking.length ? "Other items" : "Items",
      others.map((item) => renderItem(item, state)),
    ),
    unread.length > 0 && h("p", h("strong", "No twin could check this: "), unread.join(" ")),
    text &&
      h(
        "details",
        h("summary", "Full text"),
        text.split("\n").map((line) => h("p", line)),
      ),
  );
}

/** @param {string} title @param {HTMLElement[]} rows */
function renderGroup(title, rows) {
  return rows.length > 0 && h(".stack", h("h3", `${title} (${rows.length})`), h("ul.rows", rows));
}

/** @param {Api.Candidate} item @param {Room} state */
function renderItem({ id, label, text, facts = [], owner, hours, weekly_hours }, { review, name }) {
  const finding = review.findings?.find(({ item }) => item === id);
  const { blocks, summary, change, objections = [], citations = [] } = finding ?? {};
  const work = [owner && name(owner), hours && `${hours} h`, weekly_hours && `${weekly_hours} h a week`];
  const details = [...work, ...facts].filter(Boolean).join(" · ");
  const hasReservations = !blocks && objections.length + citations.length > 0;
  return h(
    "li.stack",
    h("p", h("strong", label), " ", blocks && tag("blocks", "bad"), hasReservations && tag("reservation", "fair")),
    details && h("p.hint", details),
    text && (blocks || hasReservations) && h("p.hint", text),
    summary && h("p", summary),
    citations.map(renderCitation),
    objections.map(({ person, words }) =>
      h("blockquote", words ? `${name(person)}’s twin: “${words}”` : OWN_OBJECTION),
    ),
    change && h("p", h("strong", "Change: "), change),
  );
}

/** @param {Api.Omission} omission @param {Room} state */
function renderOmission({ text, quotes, citations }, { name }) {
  return h(
    "li.stack",
    h("p", text),
    citations.map(renderCitation),
    quotes.map((quote) => h("blockquote", `${name(quote.person)}’s twin: “${quote.text}”`)),
  );
}

/** @param {Api.ContextCitation} citation */
function renderCitation({ quote }) {
  return h("blockquote", `From the project: “${quote}”`);
}
