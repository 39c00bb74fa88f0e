// The disclosure settings of one project as form controls: the ballot, and a level for each category.

import { h } from "../lib/dom.js";
import { checkbox, select } from "../lib/widgets.js";

/** The most private first, so that arrow keys never pass "named" on the way to another level. */
export const LEVELS = { unused: "Not used", counts: "Counts, never named", named: "May be named" };

/** The categories of parley/disclosure.py. */
export const CATEGORIES = {
  food: { title: "Allergies and diet" },
  tastes: { title: "Likes and dislikes" },
  time: { title: "Times and calendar" },
  money: { title: "Budget" },
  work: { title: "Skills, workload and offers of help" },
  opinions: { title: "Opinions, and what you know of places" },
  access: { title: "Access needs", sensitive: true },
  notes: { title: "Notes and past choices", sensitive: true },
};

/**
 * Controls that show `settings`. Without any, they show the private defaults.
 * @param {Api.DisclosureIn} disclosure
 */
export function settingsFields({ open_ballot = false, categories = {} } = {}) {
  /** @param {string} value @param {string} title @param {Child} hint @param {boolean} checked */
  const ballot = (value, title, hint, checked) =>
    checkbox(h("span", title, h("small", hint)), { type: "radio", name: "ballot", value, checked });
  /** @param {[string, { title: string, sensitive?: boolean }]} entry */
  const category = ([name, { title, sensitive }]) => {
    const levels = Object.entries(LEVELS).filter(([level]) => !(sensitive && level === "named"));
    return h("label.level", h("span", title), select(name, levels, { chosen: categories[name] ?? "counts" }));
  };
  return [
    h(
      "fieldset.ballots",
      h("legend", "Your ballot"),
      ballot(
        "secret",
        "Secret",
        "Others see rough totals, and that an option does not work for somebody. In a small group they may guess who.",
        !open_ballot,
      ),
      ballot("open", "Open", "Others in a room see your scores, and your twin joins the debate.", open_ballot),
    ),
    h(
      "fieldset",
      h("legend", "What your twin knows"),
      h(
        "p.hint",
        "Entries that count affect your vote. If they may be named, your twin can also propose them and, with an open ballot, give them as reasons.",
      ),
      h(".levels", Object.entries(CATEGORIES).map(category)),
      h(
        "p.hint",
        "“May be named” never covers opinions about people or sensitive entries. You can allow those only one by one.",
      ),
    ),
  ];
}

/**
 * The body of a PATCH, from the data of a form with `settingsFields`.
 * @param {Fields} data
 * @returns {Api.DisclosureIn}
 */
export const readSettings = (data) => ({
  open_ballot: data.get("ballot") === "open",
  categories: Object.fromEntries(Object.keys(CATEGORIES).map((name) => [name, data.get(name)])),
});
