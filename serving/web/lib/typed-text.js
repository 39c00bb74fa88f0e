// People's own words, as they typed them. Markdown could hide words that the twins read, or disguise an address.

import { h } from "./dom.js";

const ADDRESS = /(https?:\/\/[^\s<>"]*[^\s<>".,:;!?)\]'’”])/;

/** Render plain text, with its bare addresses as links. @param {string} text */
export const renderTypedText = (text) => h("p.typed", { dir: "auto" }, linkAddresses(text));

/** Splitting at a group leaves the addresses at the odd places. @param {string} text */
export const linkAddresses = (text) =>
  text.split(ADDRESS).map((part, place) => (place % 2 ? renderAddress(part) : part));

/** @param {string} href */
const renderAddress = (href) => h("a", { href, target: "_blank", rel: "noreferrer" }, href);
