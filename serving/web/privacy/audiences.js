// Who may hear a profile entry, and in which words.

import { patch } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { fold, select, toast } from "../lib/widgets.js";

export const AUDIENCES = [
  ["group", "The group"],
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
 * What each audience may hear. Given a number of `visible` wordings, all others are folded.
 * @param {Session} me @param {Partial<Api.DisclosureOut>} disclosure @param {Action} reload
 */
export function renderAudiences(me, { group, mediator, kept = [] }, reload, visible = Infinity) {
  /** @param {Api.Source[]} wordings @param {string} audience */
  const render = (wordings, audience) => wordings.map((wording) => renderWording(me, wording, audience, reload));
  return [
    h(
      "small",
      group.length
        ? "A change holds in all your projects."
        : "Nothing yet. Your entries still count in your twin’s sealed ballots. If you have given it files, see under Sources what you can let the group hear.",
    ),
    fold(render(group, "group"), visible, "more-heard"),
    mediator.length > 0 &&
      h(
        "details",
        { id: "mediator", open: visible === Infinity },
        h("summary", `Only the mediator may hear (${mediator.length})`),
        h(
          ".stack",
          h("small", "The mediator is the AI that drafts a result. It is not told why."),
          render(mediator, "mediator"),
        ),
      ),
    kept.length > 0 &&
      h(
        "details",
        { id: "kept" },
        h("summary", `Only your twin knows (${kept.length})`),
        h(".stack", render(kept, "self")),
      ),
  ];
}
