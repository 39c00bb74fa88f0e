// DOM helpers. Strings always become text nodes, so nothing is ever parsed as HTML.

const flattenChildren = (children) => children.flat(Infinity).filter((child) => child || child === 0);

/**
 * `h("a.card.stack", {href}, "Open")`. Attributes may be left out; `on…` are listeners, `--…` CSS variables.
 * Children nest in arrays, and false, null, undefined and "" are dropped.
 */
export function h(selector, ...children) {
  const [tag, ...classes] = selector.split(".");
  const element = document.createElement(tag || "div");
  const attributes = children[0]?.constructor === Object ? children.shift() : {};
  for (const [name, value] of Object.entries(attributes)) {
    if (value === false || value == null) continue;
    if (name.startsWith("on")) element.addEventListener(name.slice(2), value);
    else if (name.startsWith("--")) element.style.setProperty(name, value);
    else element.setAttribute(name, value === true ? "" : value);
  }
  element.classList.add(...classes);
  return fill(element, children);
}

export function fill(element, ...children) {
  element.replaceChildren(...flattenChildren(children));
  return element;
}

const renderedData = new WeakMap();

/** Fill `element` with `draw()` if `data` has changed, keeping the focus and open details. */
export function redraw(element, data, draw) {
  const fingerprint = JSON.stringify(data ?? null);
  if (renderedData.get(element) === fingerprint) return;
  renderedData.set(element, fingerprint);
  const listFocusable = () => [...element.querySelectorAll("a, button, input, select, summary")];
  const focused = listFocusable().indexOf(document.activeElement);
  const opened = [...element.querySelectorAll("details[id][open]")].map((details) => details.id);
  fill(element, draw());
  for (const id of opened) document.getElementById(id)?.setAttribute("open", "");
  if (focused >= 0) (listFocusable()[focused] ?? listFocusable().at(-1))?.focus({ preventScroll: true });
}

/** Wait, then throw an AbortError if `signal` has aborted, so that a loop ends with its view. */
export async function sleep(milliseconds, signal) {
  await new Promise((resolve) => setTimeout(resolve, milliseconds));
  signal.throwIfAborted();
}

/** Navigate to a fragment. If it is the current one, render the view again. */
export function navigate(hash = location.hash) {
  if (hash === location.hash) dispatchEvent(new HashChangeEvent("hashchange"));
  else location.hash = hash;
}

export const randomId = (bytes = 8) =>
  Array.from(crypto.getRandomValues(new Uint8Array(bytes)), (byte) => byte.toString(16).padStart(2, "0")).join("");
