// Tabs within a view. Each has an address, so that a reload, a link and Back lead to it.

import { fill, h } from "./dom.js";

/** @typedef {{ name: string, label: Child, content: Child }} TabContent */

/**
 * Return the `element` and `getSelected()`, which gives a name. Switching keeps what was typed in the view.
 * @param {string} title @param {string} base The view's fragment, which shows the first tab.
 * @param {TabContent[]} contents @param {Action} onSwitch @param {AbortSignal} signal
 */
export function createTabs(title, base, contents, onSwitch, signal) {
  const addresses = contents.map(({ name }) => `${base}/${name}`);
  const tabs = contents.map(({ name, label }, index) =>
    h("a", { role: "tab", id: `tab-${name}`, href: addresses[index], "aria-controls": `panel-${name}` }, label),
  );
  const panels = contents.map(({ name, content }) =>
    h("div", { role: "tabpanel", id: `panel-${name}`, "aria-labelledby": `tab-${name}` }, content),
  );
  const findSelected = () => Math.max(addresses.indexOf(location.hash), 0);
  const show = () => {
    for (const [index, tab] of tabs.entries()) {
      const isSelected = index === findSelected();
      tab.ariaSelected = String(isSelected);
      tab.tabIndex = isSelected ? 0 : -1;
      panels[index].hidden = !isSelected;
    }
  };
  /** @param {KeyboardEvent} event */
  const onkeydown = (event) => {
    const focused = tabs.findIndex((tab) => tab === event.target);
    const target = { ArrowLeft: focused - 1, ArrowRight: focused + 1, Home: 0, End: -1, " ": focused }[event.key];
    if (target === undefined || event.altKey || event.metaKey) return; // With those, an arrow means Back or Forward.
    event.preventDefault();
    const tab = tabs.at(target % tabs.length);
    tab?.focus();
    tab?.click();
  };
  /** @param {Event} event */
  const stayInView = (event) => {
    if (![base, ...addresses].includes(location.hash)) return;
    event.preventDefault();
    show();
    onSwitch();
  };
  addEventListener("leaving-view", stayInView, { signal });
  show();
  const element = h("div", h(".tabs", { role: "tablist", "aria-label": title, onkeydown }, tabs), panels);
  return { element, getSelected: () => contents[findSelected()].name };
}

/** Return the `element` of a badge, and `show(count)`. It is hidden at zero. */
export function createUnreadBadge() {
  const element = h("span.tag.chosen.unread", { hidden: true });
  /** @param {number} count */
  const show = (count) => {
    fill(element, count > 99 ? "99+" : count, h("span.visually-hidden", " unread"));
    element.hidden = !count;
  };
  return { element, show };
}
