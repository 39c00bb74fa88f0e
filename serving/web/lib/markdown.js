// Markdown for what an LLM wrote. The server parses it, and its tokens become elements:
// no HTML is ever parsed, and nothing is loaded.

import { fill, findAll, h } from "./dom.js";
import { getCachedTokens, loadTokens } from "./markdown-tokens.js";

const MAX_HIDDEN_MS = 2000;

/** @type {WeakMap<HTMLElement, Promise<void>>} */
const whenVisible = new WeakMap();

/** @param {string} text */
export const renderMarkdown = (text) => format(h(".markdown", { dir: "auto" }), { text });

/**
 * Render a text that people are asked to agree to. If a link, a picture or a table would hide a word, it stays as typed.
 * @param {string} text
 */
export const renderUnabridgedMarkdown = (text) => format(h(".markdown", { dir: "auto" }), { text }, appendUnabridged);

/** @param {HTMLElement} root @param {Api.MarkdownToken[]} tokens @param {string} text */
function appendUnabridged(root, tokens, text) {
  /** @param {string} words */
  const spell = (words) => words.replace(/[^\p{L}\p{N}]/gu, "");
  const unnumbered = text.replace(/^\s*\d+[.)] /gm, ""); // The browser writes the numbers of a list.
  const shown = appendTokens(root, tokens).textContent;
  return spell(shown) === spell(unnumbered) ? root : fill(root, text);
}

/**
 * Wait until the Markdown within an element can be read, for a caller that swaps it in or scrolls by its height.
 * @param {HTMLElement} parent
 */
export const waitForMarkdown = (parent) =>
  Promise.all(findAll(parent, ".markdown").map((root) => whenVisible.get(root)));

/**
 * Fill `root` at once if the tokens are cached, or else when they arrive.
 * Until then the plain text holds their place. It becomes visible only if they fail or are late.
 * @param {HTMLElement} root @param {Api.MarkdownText} source @param {typeof appendUnabridged} append
 */
function format(root, source, append = appendTokens) {
  const cached = getCachedTokens(source);
  if (cached) return append(root, cached, source.text);

  const formatted = loadTokens(source).then((tokens) => tokens && append(fill(root), tokens, source.text));
  const late = new Promise((resolve) => setTimeout(resolve, MAX_HIDDEN_MS));
  const reveal = () => root.classList.remove("pending");
  root.classList.add("pending");
  whenVisible.set(root, Promise.race([formatted, late]).then(reveal));
  return fill(root, source.text);
}

/** @param {HTMLElement} root @param {Api.MarkdownToken[]} tokens */
function appendTokens(root, tokens) {
  let parent = root;
  for (const token of tokens) {
    if (token.nesting > 0) parent = parent.appendChild(createContainer(token));
    else if (token.nesting < 0) parent = parent.parentElement;
    else parent.append(renderLeaf(token));
  }
  return root;
}

/** @param {Api.MarkdownToken} token */
function createContainer(token) {
  switch (token.type) {
    case "link_open":
      return renderLink(token.attributes.href);
    case "ordered_list_open":
      return h("ol", { start: token.attributes.start });
    case "heading_open":
      return h("p.heading"); // A message adds nothing to the page's outline.
    default:
      return h(token.tag);
  }
}

/** @param {Api.MarkdownToken} token */
function renderLeaf(token) {
  switch (token.type) {
    case "softbreak":
    case "hardbreak":
      return "\n";
    case "hr":
      return h("hr");
    case "code_inline":
      return h("code", token.content);
    case "fence":
      return h("pre", h("code", token.content));
    case "image":
      return renderLink(token.attributes.src, token.content || "Picture");
    default:
      return token.content;
  }
}

/** @param {string} href @param {string} [label] */
const renderLink = (href, label) => h("a", { href, title: href, target: "_blank", rel: "noreferrer" }, label);
