// The profile view: entries with their evidence and corrections, and the twin's accuracy.

import { del, get, patch } from "../lib/api.js";
import { h, navigate, redraw } from "../lib/dom.js";
import { actions, bar, button, confirmErasure, input, quietButton, section, tag, toast } from "../lib/widgets.js";
import { formatDate, formatNumber, formatPercent, formatTime, joinParts, pluralise } from "../lib/format.js";
import { showConflicts } from "../notifications/questions.js";
import { renderWording } from "../privacy/audiences.js";
import { editEntry } from "./entry-editor.js";
import { renderQuote } from "./evidence.js";
import { editHours } from "./hours.js";
import { renderUnread } from "./unread.js";
import { renderValues } from "./values.js";

const KINDS = {
  dealbreaker: "Hard limits",
  soft: "Limits that are not strict",
  like: "You like",
  neutral: "You do not mind",
  dislike: "You dislike",
  availability: "Your time",
  choice: "You chose",
  skill: "Your skills",
  relationship: "Your people",
  fact: "About you",
};

/** The button label and the confirmation for each kind of correction. */
const CHANGES = {
  confirm: ["That’s me", "is confirmed"],
  not_me: ["Not me", "was removed from your profile"],
  not_any_more: ["Not any more", "no longer applies"],
  stronger: ["Stronger", "counts more now"],
  weaker: ["Weaker", "counts less now"],
  do_not_use: ["Do not use", "no longer counts in group decisions"],
  use: ["Use again", "counts in group decisions again"],
};

const NO_OPINION = 2.5;
const TOLERATED_GRADE = 0.2;
const MIN_DECISIONS = 5; // With fewer, a percentage is mostly chance.
const MAX_ROWS = 40; // Per kind. The search finds the others.

/** @param {ViewContext} context */
export async function profileView({ me }) {
  const [unread, values, list, aside] = [h(".entries"), h(".entries"), h(".entries"), h("aside.stack")];
  /** @type {Api.ProfileOut} */
  let profile;
  const draw = () => {
    const query = search.value.trim().toLowerCase();
    const found = profile.entries.filter((entry) =>
      `${entry.description} ${entry.evidence.quote}`.toLowerCase().includes(query),
    );
    redraw(unread, profile.unread, () => renderUnread(me, profile.unread, load));
    redraw(values, [profile.values, query], () => !query && renderValues(me, profile.values, load));
    redraw(list, found, () => renderGroups(found, (entry) => renderEntry(me, entry, load)));
    redraw(aside, profile, () => [
      renderFaithfulness(profile),
      renderNote("How you decide", profile.tendencies),
      renderNote("How you write", [profile.voice]),
    ]);
  };
  const load = async () => {
    profile = await get("/twin/{uid}/profile", { uid: me.uid });
    draw();
  };
  const search = input("search", {
    type: "search",
    placeholder: "Search",
    "aria-label": "Search profile",
    oninput: draw,
  });
  await load();
  return [
    h("h1", "Your profile"),
    h(
      "p.lead",
      "What your twin knows about you, with sources. Corrections apply immediately to answers and open rooms.",
    ),
    h(
      ".columns",
      h(
        "div",
        h(
          ".stack",
          actions(
            button("Add an entry", () => editEntry(me, null, load)),
            quietButton("Allergies, times and budget", () => navigate("#/limits")),
            quietButton("Waking and working hours", () => editHours(me, profile.entries, load)),
            quietButton("What others may learn", () => navigate("#/privacy")),
          ),
          search,
        ),
        unread,
        values,
        list,
      ),
      aside,
    ),
  ];
}

/** @param {Api.ProfileEntryOut[]} entries @param {(entry: Api.ProfileEntryOut) => Child} row */
function renderGroups(entries, row) {
  if (!entries.length)
    return section("Nothing here yet", [
      h("a", { href: "#/chat" }, "Tell your twin something"),
      ", or ",
      h("a", { href: "#/sources" }, "give it a file"),
      ".",
    ]);
  /** @param {string} title @param {Api.ProfileEntryOut[]} subset */
  const group = (title, subset) =>
    subset.length > 0 &&
    section(
      title,
      subset.length > MAX_ROWS && `${MAX_ROWS} of ${subset.length}: search for the others.`,
      h("ul.rows", subset.slice(0, MAX_ROWS).map(row)),
    );
  return [
    Object.entries(KINDS).map(([kind, title]) =>
      group(
        title,
        entries.filter((entry) => findKind(entry) === kind && !entry.superseded),
      ),
    ),
    group(
      "No longer true",
      entries.filter((entry) => entry.superseded),
    ),
  ];
}

/**
 * How much the person is for (up to 1) or against (down to -1) something. Undefined if the entry is not graded.
 * @param {Api.ProfileEntryOut} entry
 */
function findGrade({ value, choice }) {
  if (choice) return Math.sign(choice.score - NO_OPINION) * choice.weight;
  if (value?.type === "preference") return value.score;
  if (value?.type === "opinion") return value.agreement;
  return undefined;
}

/**
 * The key in `KINDS` under which an entry is listed.
 * @param {Api.ProfileEntryOut} entry
 */
function findKind(entry) {
  if (entry.choice) return "choice";
  if (!entry.value) return "availability";
  if (entry.value.type in KINDS) return entry.value.type;
  if (entry.hard) return "dealbreaker";
  if ("soft" in entry.value) return "soft";
  const grade = findGrade(entry);
  if (grade === undefined) return "fact";
  if (grade >= 0 && grade <= TOLERATED_GRADE) return "neutral";
  return grade < 0 ? "dislike" : "like";
}

/** @param {Session} me @param {Api.ProfileEntryOut} entry @param {Action} reload */
function renderEntry(me, entry, reload) {
  /** @param {(keyof typeof CHANGES)} change */
  const correct = (change) =>
    quietButton(CHANGES[change][0], async () => {
      const { conflicts } = await patch("/twin/{uid}/profile/{entry}", {
        uid: me.uid,
        entry: entry.id,
        body: { change },
      });
      await reload();
      toast(`“${entry.description}” ${CHANGES[change][1]}.`);
      showConflicts(conflicts);
    });
  const erase = () =>
    confirmErasure(
      `“${entry.description}”`,
      "The entry and its source text are erased permanently.",
      () => del("/twin/{uid}/memories/{id}", { uid: me.uid, id: entry.evidence.id }),
      reload,
    );
  const grade = findGrade(entry);
  const isGraded = grade !== undefined;
  /** @type {(keyof typeof CHANGES)[]} */
  const weights = isGraded ? ["stronger", "weaker"] : [];
  const edit = entry.value && quietButton("Edit", () => editEntry(me, entry, reload));
  /** @type {(keyof typeof CHANGES)[]} */
  const changes = [
    entry.confirmed ? null : "confirm",
    "not_me",
    "not_any_more",
    ...weights,
    entry.unused ? "use" : entry.value ? "do_not_use" : null,
  ];
  const until = entry.valid_until ? ` until ${formatTime(entry.valid_until)}` : "";
  const from = entry.begins_later ? ` from ${formatTime(entry.valid_from)}` : "";
  const details = entry.superseded
    ? h("small", `until ${formatDate(entry.superseded_at)}`)
    : h(
        "small",
        isGraded &&
          joinParts(
            grade && `weight ${formatNumber(Math.abs(grade) * 10)} of 10`,
            `${formatPercent(entry.confidence)} confidence`,
          ),
      );
  return h(
    "li.stack.entry",
    { "aria-label": entry.description },
    h(
      ".spread",
      h("h3", entry.description),
      entry.unused && tag("not used", "fair"),
      entry.confirmed ? tag("confirmed", "good") : tag("suggested"),
      details,
    ),
    !entry.superseded && (from || until) && h("small", `Applies${from}${until}`),
    entry.origin === "form"
      ? h("small", joinParts("Entered by you", entry.reason && `Why: ${entry.reason}`))
      : renderQuote(me, entry.evidence),
    entry.reason && !entry.evidence.quote.includes(entry.reason) && h("small", `Why: ${entry.reason}`),
    entry.value &&
      !entry.superseded &&
      renderWording(me, { id: entry.id, text: entry.wording }, entry.audience, reload),
    entry.evidence.source === "calendar"
      ? h("small", "To change it, change your calendar.")
      : h(
          "details",
          { id: `change-${entry.id}`, name: "entry-menu" },
          h("summary", "Change"),
          h(
            ".actions.corrections",
            !entry.superseded && [edit, changes.filter(Boolean).map(correct)],
            quietButton("Erase", erase),
          ),
        ),
  );
}

/** @param {string} title @param {string[]} lines */
const renderNote = (title, lines) =>
  lines.some(Boolean) &&
  h(
    ".card",
    h("h2.kicker", title),
    lines.map((line) => h("p", line)),
  );

/** @param {Api.ProfileOut} profile */
function renderFaithfulness({ faithfulness, selftest }) {
  const { decisions, top1, kendall_tau, calibration_error, likeness, drift, alerts, history, ratings } = faithfulness;
  /** @param {string} label @param {number} value @param {(value: number) => string} format */
  const row = (label, value, format) => value != null && h("li.spread", h("small", label), format(value));
  /** @param {number} value */
  const outOfFive = (value) => `${formatNumber(value)} of 5`;
  const isMeasured = top1 != null && decisions >= MIN_DECISIONS;
  return h(
    ".card.stack",
    h("h2.kicker", "How well it knows you"),
    !isMeasured
      ? h(
          "p",
          `Not known until you have made ${MIN_DECISIONS} decisions. Vote yourself in a room, or `,
          h("a", { href: "#/advice" }, "ask for advice"),
          " and say what you chose.",
        )
      : h(
          "p",
          h("span.figure", formatPercent(top1)),
          ` of the time its first choice was yours, in ${pluralise(decisions, "decision")}.`,
        ),
    isMeasured &&
      history.length > 1 &&
      h(
        "ol",
        history
          .slice(-6)
          .map((point) =>
            h("li", h("small", joinParts(formatDate(point.at), formatPercent(point.top1))), bar(point.top1)),
          ),
      ),
    h(
      "ul",
      isMeasured && [
        row("Ranking agreement (−1 to 1)", kendall_tau, formatNumber),
        row("Its confidence is off by", calibration_error, formatPercent),
        row("Recent change in accuracy", drift, (fall) => `${fall > 0 ? "−" : "+"}${formatPercent(Math.abs(fall))}`),
        row("Similarity to other twins", likeness, formatPercent),
      ],
      row("Self-test: right answers about entries you confirmed", selftest.golden_answers, formatPercent),
      row("Self-test: your latest votes predicted", selftest.golden_votes, formatPercent),
      row("Your rating of its answers", ratings.content, outOfFive),
      row("Your rating of its style", ratings.voice, outOfFive),
    ),
    alerts.map((alert) => h("p.error", alert)),
  );
}
