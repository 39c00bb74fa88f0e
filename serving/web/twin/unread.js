// The reader's sentences that may state a limit, but that their twin did not understand.

import { post } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { actions, button, quietButton } from "../lib/widgets.js";
import { editEntry } from "./entry-editor.js";

const MAX_ROWS = 10; // The others move up as these are settled.
const MAX_QUOTE_CHARS = 600;
const FAILURES = {
  one: "The LLM could not read this.",
  many: "The LLM could not read this and further passages. Dismissing it covers them all.",
};

/** @param {string} quote */
const shorten = (quote) => (quote.length > MAX_QUOTE_CHARS ? `${quote.slice(0, MAX_QUOTE_CHARS)} …` : quote);

/** @param {Session} me @param {Api.UnreadSentence[]} sentences @param {Action} reload */
export function renderUnread(me, sentences, reload) {
  /** @param {Api.UnreadSentence[]} settled */
  const dismiss = async (settled) => {
    for (const { id } of settled)
      await post("/people/{uid}/answers", { uid: me.uid, body: { question: `twin:unread:${id}`, answer: "dismiss" } });
    return reload();
  };
  /** @param {Api.UnreadSentence} sentence */
  const renderRow = (sentence) =>
    h(
      "li.stack",
      { "aria-label": shorten(sentence.quote) },
      h("p", h("q", shorten(sentence.quote)), " ", h("small", sentence.source_file)),
      sentence.failed && h("small", FAILURES[sentence.failed]),
      actions(
        button("Enter it", () => editEntry(me, null, () => dismiss([sentence]), sentence)),
        quietButton("Dismiss", () => dismiss([sentence])),
      ),
    );
  return (
    sentences.length > 0 &&
    h(
      ".card.notice.stack",
      { role: "group", "aria-label": "Are these limits of yours?" },
      h("h2", "Are these limits of yours?"),
      h(
        "p",
        sentences.some((each) => each.failed)
          ? "Your twin could not read these texts. Until you have entered their limits or dismissed them, your groups’ results are provisional."
          : "Your twin could not read these sentences, which may state an allergy, a diet or an access need. " +
              "Until you have entered or dismissed them, results about food or a place are provisional.",
      ),
      h("ul.rows", sentences.slice(0, MAX_ROWS).map(renderRow)),
      sentences.length > 1 && actions(quietButton(`Dismiss all ${sentences.length}`, () => dismiss(sentences))),
    )
  );
}
