// Who may hear a profile entry, and in which words.

import { patch } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { fold, select, toast } from "../lib/widgets.js";

export const AUDIENCES = [
  ["group", "Allowed projects"],
  ["mediator", "Only the mediator"],
  ["self", "Only my twin"],
];

/**
 * An entry's wording with the choice of its audience, which is saved at once. `reload` then shows what is stored.
 * @param {Session} me @param {Api.Source} wording @param {string} audience @param {Action} reload
 */
export function renderWording(me, { id, text }, audience, reload) {
  let stored = audience;
  const onchange = async () => {
    const change = /** @type {Api.CorrectionIn["change"]} */ (choice.value);
    choice.disabled = true;
    try {
      await patch("/twin/{uid}/profile/{entry}", { uid: me.uid, entry: id, body: { change } });
      stored = change;
    } catch (error) {
      choice.value = stored;
      throw error;
    } finally {
      choice.disabled = false;
    }
    await reload();
    toast("Saved.");
  };
  const choice = select("", AUDIENCES, {
    chosen: audience,
    "aria-label": `Who may hear “${text}”`,
    onchange,
  });
  return h(".spread.audience", h("span", text), choice);
}

/**
 * What each audience may hear. All but a number of `visible` wordings are folded.
 * @param {Session} me @param {Pick<Api.ProfileOut, "group" | "mediator">} profile @param {Action} reload
 * @param {number} visible
 */
export function renderAudiences(me, { group, mediator }, reload, visible) {
  /** @param {Api.Source[]} wordings @param {string} audience */
  const render = (wordings, audience) => wordings.map((wording) => renderWording(me, wording, audience, reload));
  return [
    h(
      "small",
      group.length
        ? "It says each only in the projects where you allow its source."
        : "Nothing yet. Your entries still count in your twin’s sealed ballots.",
    ),
    fold(render(group, "group"), visible, "more-heard"),
    mediator.length > 0 &&
      h(
        "details",
        { id: "mediator" },
        h("summary", `Only the mediator may hear (${mediator.length})`),
        h(
          ".stack",
          h("small", "The mediator is the AI that drafts a result. It gets only these words, in confidence."),
          render(mediator, "mediator"),
        ),
      ),
  ];
}
