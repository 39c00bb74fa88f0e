// Markdown for answers, messages and records. markdown-it parses it, and its tokens become elements:
// no HTML is ever parsed, and nothing is loaded.

/** @import { BlockRule, Token } from "./markdown-it.js" */

import { h } from "./dom.js";
import MarkdownIt from "./markdown-it.js";

/**
 * End a list at a line that is not indented, as the writer of a message expects. CommonMark continues the last item.
 * @type {BlockRule}
 */
const endsList = (state, line, _end, isLookingAhead) => isLookingAhead && state.sCount[line] < state.blkIndent;

const parser = new MarkdownIt({ html: false, linkify: true });
parser.disable(["code", "entity", "lheading", "reference"]); // They would change or hide what was meant as plain text.
parser.block.ruler.before("paragraph", "ends_list", endsList, { alt: ["paragraph"] });
/** @param {string} url */
parser.validateLink = (url) => /^(https?:\/\/|mailto:)/i.test(url);

/** @param {string} text */
export const renderMarkdown = (text) => appendTokens(h(".markdown", { dir: "auto" }), parser.parse(text, {}));

/**
 * Render only emphasis, code and links, for a text that is a heading or a list item already.
 * @param {string} text
 */
export const renderInlineMarkdown = (text) => appendTokens(h("span.markdown"), parser.parseInline(text, {}));

/** @param {HTMLElement} root @param {Token[]} tokens */
function appendTokens(root, tokens) {
  let parent = root;
  for (const token of tokens) {
    if (token.type === "inline") appendTokens(parent, token.children);
    else if (token.nesting > 0) parent = parent.appendChild(createContainer(token));
    else if (token.nesting < 0) parent = parent.parentElement;
    else parent.append(renderLeaf(token));
  }
  return root;
}

/** @param {Token} token */
function createContainer(token) {
  switch (token.type) {
    case "link_open":
      return renderLink(token.attrGet("href"));
    case "ordered_list_open":
      return h("ol", { start: token.attrGet("start") });
    case "heading_open":
      return h("p.heading"); // A message adds nothing to the page's outline.
    default:
      return h(token.tag);
  }
}

/** @param {Token} token */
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
      return renderLink(token.attrGet("src"), token.content || "Picture");
    default:
      return token.content;
  }
}

/** @param {string} href @param {string} [label] */
const renderLink = (href, label) => h("a", { href, title: href, target: "_blank", rel: "noreferrer" }, label);
