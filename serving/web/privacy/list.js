// The exact words that “Speak for me” covers, and those that wait for the person's release.

import { path } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { pluralise } from "../lib/format.js";
import { actions, button, checkbox, quietButton } from "../lib/widgets.js";

const MAX_RELEASED = 200; // in one step

/** @param {import("./settings.js").Settings} settings */
export function renderList({ overview: { entries, unknown }, change }) {
  /** @param {{id: string}[]} items @param {"quoted" | "counts"} level */
  const set = (items, level) => change({ entries: Object.fromEntries(items.map(({ id }) => [id, level])) });
  /** @param {Api.EntryDisclosure} entry @param {number} _ @param {Api.EntryDisclosure[]} all */
  const row = (entry, _, all) => {
    const { words, listed } = entry;
    const stated = all.filter((each) => each.words === words && each.listed === listed); // one box for each sentence
    const onchange = () => set(stated, listed ? "counts" : "quoted");
    return entry === stated[0] && checkbox(words, { checked: listed, onchange });
  };
  const offered = unknown.slice(0, MAX_RELEASED);
  /** @param {string} text */
  const offer = (text) => {
    const stated = offered.filter((each) => each.text === text);
    return h(
      "li.spread",
      h("span", text),
      quietButton("Leave out", () => set(stated, "counts")),
    );
  };
  const own = entries.filter(({ words, listed, chosen }) => words && (listed || chosen));
  const others = entries.filter(
    (each) => each.words && !own.includes(each) && !unknown.some(({ id }) => id === each.id),
  );
  const sentences = [...new Set(offered.map(({ text }) => text))];
  return [
    h("h3", "What it may repeat"),
    h("small", own.length ? "Untick what it should keep to itself. That still counts in your vote." : "Nothing yet."),
    own.map(row),
    sentences.length > 0 && [
      h("h3", "May it repeat these too?"),
      h("small", "No language model has checked these, so read them for anything sensitive."),
      h("ul.rows", sentences.map(offer)),
      actions(button(`Release ${pluralise(sentences.length, "sentence")}`, () => set(offered, "quoted"))),
    ],
    h("small", "Health, personal money and opinions of people stay out unless you tick them or post them yourself."),
    others.length > 0 &&
      h("details", { id: "left-out" }, h("summary", `Sensitive or unrelated (${others.length})`), others.map(row)),
  ];
}

/**
 * What an import has added to one project's list.
 * @param {Api.ListAddition} addition
 */
export const renderAddition = ({ project, title, words, unknown }) =>
  h(
    "details",
    h(
      "summary",
      `Your twin may repeat ${pluralise(words.length, "sentence")} of this in ${title}`,
      unknown > 0 && `, and ${unknown} more if you release them`,
    ),
    h(
      "ul",
      words.map((text) => h("li", text)),
    ),
    h("a", { href: path`#/privacy/${project}` }, "Change the list"),
  );
