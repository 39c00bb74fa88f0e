// Scrolls the page along with a chat, unless the reader has scrolled back.

import { button } from "../lib/widgets.js";

const NEAR_END_PX = 40;
const TOP_MARGIN_PX = 90; // Clears the page's header.

/**
 * Return `follow()`, `jumpToEnd()`, and a `button` that appears while the end is out of sight.
 * @param {HTMLElement} chat @param {AbortSignal} signal
 */
export function createScroller(chat, signal) {
  const measureRest = () => Math.max(0, chat.getBoundingClientRect().bottom - innerHeight);
  const isAtEnd = () => measureRest() < NEAR_END_PX;
  const jumpToEnd = () => scrollBy(0, measureRest());
  const jump = button("↓", jumpToEnd, { class: "icon jump", "aria-label": "Go to the end", hidden: true });
  const updateButton = () => (jump.hidden = isAtEnd());
  addEventListener("scroll", updateButton, { signal });

  /**
   * Change an answer, and keep the end in view as far as the answer's beginning stays in view too.
   * @param {HTMLElement} answer @param {Action} change
   */
  const follow = (answer, change) => {
    const wasAtEnd = isAtEnd();
    change();
    const spaceAbove = Math.max(0, answer.getBoundingClientRect().top - TOP_MARGIN_PX);
    if (wasAtEnd) scrollBy(0, Math.min(measureRest(), spaceAbove));
    updateButton();
  };
  return { follow, jumpToEnd, button: jump };
}
