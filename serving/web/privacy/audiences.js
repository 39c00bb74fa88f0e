// Who may hear a profile entry, and in which words.

import { patch } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { select, toast } from "../lib/widgets.js";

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
  const onchange = async () => {
    const change = /** @type {Api.CorrectionIn["change"]} */ (choice.value);
    choice.disabled = true;
    try {
      await patch("/twin/{uid}/profile/{entry}", { uid: me.uid, entry: id, body: { change } });
    } catch (error) {
      choice.value = audience;
      throw error;
    } finally {
      choice.disabled = false;
    }
    await reload();
    toast("Saved.");
  };
  const choice = select("", AUDIENCES, {
    id: `audience-${id}`,
    chosen: audience,
    "aria-label": `Who may hear “${text}”`,
    onchange,
  });
  return h(".spread.audience", h("span", text), choice);
}

/** @param {Session} me @param {Api.DisclosureOut} disclosure @param {Action} reload */
export const renderAudiences = (me, { group, mediator, kept }, reload) => [
  h("h3", "The group may hear"),
  h("small", group.length ? "A change here holds in all your projects." : "Nothing yet."),
  group.map((each) => renderWording(me, each, "group", reload)),
  h("h3", "The mediator may hear, in confidence"),
  h("small", mediator.length ? "The mediator is the AI that drafts a decision. It is not told why." : "Nothing yet."),
  mediator.map((each) => renderWording(me, each, "mediator", reload)),
  kept.length > 0 &&
    h(
      "details",
      { id: "kept" },
      h("summary", `Only your twin knows (${kept.length})`),
      kept.map((each) => renderWording(me, each, "self", reload)),
    ),
];
