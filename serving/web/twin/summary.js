// The person's limits and a short account of them, which they confirm or correct.

import { patch, post } from "../lib/api.js";
import { h, navigate } from "../lib/dom.js";
import { actions, button, field, fold, openFormDialog, quietButton, tag } from "../lib/widgets.js";
import { showConflicts } from "../notifications/questions.js";
import { correctEntries, renderEntry, renderLine } from "./entries.js";
import { editEntry } from "./entry-editor.js";
import { renderQuote, renderQuotes } from "./evidence.js";

/** @param {Session} me @param {Api.ProfileOut} profile @param {Action} reload */
export function renderSummary(me, { summary, entries, unread }, reload) {
  const { limits, account, unconfirmed } = summary;
  /** @param {string} id */
  const find = (id) => entries.find((entry) => entry.id === id);
  const isAllNew = limits.every((id) => unconfirmed.includes(id)) && !account.some((sentence) => sentence.confirmed);
  /** @param {boolean} isConfirmed */
  const markNew = (isConfirmed) => !isConfirmed && !isAllNew && tag("new", "fair");
  /** @param {Api.ValueStatement} sentence */
  const correct = (sentence) =>
    sentence.origin === "entries"
      ? correctEntries(
          me,
          sentence.evidence.map(({ id }) => find(id)),
          reload,
        )
      : editSentence(me, sentence, reload);
  const confirm = async () => {
    const body = { confirm: summary.id };
    const { conflicts } = await patch("/twin/{uid}/summary", { uid: me.uid, body }).finally(reload);
    showConflicts(conflicts);
  };
  return [
    h(
      ".spread",
      h("h2", "Your limits"),
      quietButton("Add limits", () => navigate("#/limits")),
    ),
    limits.length
      ? h(
          "ul.lines",
          limits.map((id) => renderEntry(me, find(id), reload, markNew(!unconfirmed.includes(id)))),
        )
      : h("small", "None yet. Your twin rules out only what is listed here or taken in your calendar."),
    unread.length > 0 && renderUnread(me, unread, reload),
    h(
      ".spread",
      h("h2", "About you"),
      quietButton("Add a sentence", () => editSentence(me, null, reload)),
    ),
    account.length
      ? h(
          "ul.lines",
          account.map((sentence) => renderLine(sentence.text, markNew(sentence.confirmed), () => correct(sentence))),
        )
      : h(
          "small",
          "Nothing yet. In the chat, tell your twin plain things such as “I love jazz” or “I am good at welding”.",
        ),
    unconfirmed.length > 0 && [
      actions(button("Yes, that’s me", confirm, { class: "primary" })),
      h(
        "small",
        "Confirmed limits hold until you change them, whatever your twin reads later. Confirming shares nothing.",
      ),
    ],
    !unconfirmed.length &&
      limits.length + account.length > 0 &&
      h("p", { role: "status" }, tag("Confirmed", "good"), " ", h("small", "Your twin asks again when this changes.")),
  ];
}

/** @param {Session} me @param {Api.ValueStatement} sentence @param {Action} reload */
function editSentence(me, sentence, reload) {
  const placeholder = "I would rather pay more than travel far.";
  const text = h("textarea", { rows: 3, maxlength: 300, required: !sentence, placeholder }, sentence?.text);
  /** @param {Fields} data */
  const save = async (data) => {
    const add = data.has("delete") ? "" : text.value.trim();
    if (add === sentence?.text) return;
    await patch("/twin/{uid}/summary", { uid: me.uid, body: { remove: sentence?.id, add: add || null } });
    await reload();
  };
  openFormDialog(
    sentence ? "Correct this" : "Add a sentence",
    save,
    field("In your words", text, "Only your twin reads this, and it needs an LLM to act on it. It is not a limit."),
    sentence?.evidence.length > 0 && [h("small", "Your twin wrote it from:"), renderQuotes(me, sentence.evidence)],
    actions(h("button.primary", "Save"), sentence && h("button", { name: "delete" }, "Delete")),
  );
}

/**
 * The sentences that may state a limit, but that the twin did not understand. The next moves up as one is settled.
 * @param {Session} me @param {Api.UnreadSentence[]} sentences @param {Action} reload
 */
function renderUnread(me, sentences, reload) {
  /** @param {Api.UnreadSentence[]} settled */
  const dismiss = async (settled) => {
    for (const { id } of settled)
      await post("/people/{uid}/answers", { uid: me.uid, body: { question: `twin:unread:${id}`, answer: "dismiss" } });
    return reload();
  };
  /** @param {Api.UnreadSentence} sentence */
  const renderRow = (sentence) =>
    h(
      ".stack.entry",
      renderQuote(me, { ...sentence, source: "chat", whose: "own" }),
      sentence.failed === "many" && h("small", "This stands for further passages that the LLM could not read."),
      actions(
        button("Yes, enter it", () => editEntry(me, null, () => dismiss([sentence]), sentence)),
        button("No", () => dismiss([sentence])),
      ),
    );
  const rows = sentences.map(renderRow);
  if (rows.length > 1) rows.at(-1).append(actions(quietButton(`No to all ${rows.length}`, () => dismiss(sentences))));
  const affected = sentences.some((sentence) => sentence.failed) ? "results" : "results about food or a place";
  return h(
    ".asked.stack.entry",
    { role: "group", "aria-label": "Is this a limit?" },
    h("h3", "Is this a limit?"),
    h("small", `Your twin could not tell. Tap the quote to read more. Until you answer, ${affected} are provisional.`),
    fold(rows, 1),
  );
}
