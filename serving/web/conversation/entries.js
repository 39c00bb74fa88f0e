// The way from a twin's wrong remark to the profile entries behind it.

import { get } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { actions, button, openDialog, toast } from "../lib/widgets.js";
import { editEntry } from "../twin/entry-editor.js";

/** @param {Session} me @param {string[]} ids What the remark cited. Those that are not entries are left out. */
export async function offerEntryEdits(me, ids) {
  if (!ids.length) return;
  const { entries } = await get("/twin/{uid}/profile", { uid: me.uid });
  const cited = entries.filter((entry) => ids.includes(entry.id) && !entry.superseded);
  if (!cited.length) return;
  /** @param {Api.ProfileEntryOut} entry */
  const renderEntry = (entry) => {
    const onSaved = () => {
      row.remove();
      if (!dialog.querySelector("li")) dialog.close();
      toast("Your profile is corrected.");
    };
    const row = h(
      "li.spread",
      h("span", entry.description),
      button("Edit", () => editEntry(me, entry, onSaved)),
    );
    return row;
  };
  const dialog = openDialog(
    "Is your profile wrong too?",
    h(
      ".stack",
      h("p", "Your twin still believes this. It votes by it, and may say it elsewhere."),
      h("ul.rows", cited.map(renderEntry)),
      actions(button("Leave it as it is", () => dialog.close())),
    ),
  );
}
