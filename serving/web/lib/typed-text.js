// People's own words, as they typed them. Markdown could hide words that the twins read, or disguise an address.

import { h } from "./dom.js";

const ADDRESS = /(https?:\/\/[^\s<>"]*[^\s<>".,:;!?)\]'’”])/;

/** Render plain text, with its bare addresses as links. @param {string} text */
export function renderTypedText(text) {
  // Splitting at a group leaves the addresses at the odd places.
  const parts = text.split(ADDRESS).map((part, place) => (place % 2 ? renderAddress(part) : part));
  return h("p.typed", { dir: "auto" }, parts);
}

/** @param {string} href */
const renderAddress = (href) => h("a", { href, target: "_blank", rel: "noreferrer" }, href);
