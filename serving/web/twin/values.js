// The account of the person's values: they read, add, rewrite and delete its statements.

import { del, post } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { actions, field, openFormDialog, quietButton, section, submitButton, toast } from "../lib/widgets.js";
import { renderQuotes } from "./evidence.js";

const EMPTY = "Nothing yet. It grows as you give reasons in the chat, for a choice or in an entry. Only you see it.";
const ORIGINS = { llm: "Your twin’s reading", person: "Written by you", quote: "From your entries and choices" };

/** @param {Session} me @param {Api.ValueStatement[]} values @param {Action} reload */
export function renderValues(me, values, reload) {
  const refresh = async () => {
    await post("/twin/{uid}/values/refresh", { uid: me.uid });
    await reload();
    toast("This is up to date.");
  };
  return section(
    "What matters to you",
    values.length ? "Only you see this." : EMPTY,
    values.length > 0 &&
      h(
        "ul.rows",
        values.map((value) => renderValue(me, value, reload)),
      ),
    actions(
      quietButton("Say what matters", () => editValue(me, null, reload)),
      quietButton("Update now", refresh),
    ),
  );
}

/** @param {Session} me @param {Api.ValueStatement} value @param {Action} reload */
function renderValue(me, value, reload) {
  const remove = async () => {
    await del("/twin/{uid}/values/{id}", { uid: me.uid, id: value.id });
    await reload();
    toast("Deleted. Your twin will not write it again.");
  };
  return h(
    "li.stack",
    h("p", value.text),
    h(
      "details",
      { id: `value-${value.id}` },
      h("summary", `${ORIGINS[value.origin]}: review`),
      h(
        ".stack",
        value.origin === "llm" && renderQuotes(me, value.evidence),
        actions(
          quietButton("Rewrite", () => editValue(me, value, reload)),
          quietButton("Delete", remove),
        ),
      ),
    ),
  );
}

/** @param {Session} me @param {Api.ValueStatement} value @param {Action} onSaved */
function editValue(me, value, onSaved) {
  const placeholder = "I would rather pay more than travel far.";
  const text = h("textarea", { rows: 3, maxlength: 300, required: true, placeholder }, value?.text);
  const save = async () => {
    await post("/twin/{uid}/values", { uid: me.uid, body: { text: text.value, replaces: value?.id } });
    await onSaved();
  };
  const hint = "It guides your twin if an LLM is connected. It rules nothing out: for that, add an entry.";
  openFormDialog("What matters to you", save, field("In your words", text, hint), submitButton("Save"));
}
