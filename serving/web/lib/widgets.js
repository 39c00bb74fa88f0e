// Shared widgets, built from native HTML so that keyboards and screen readers work.

import { act, commit } from "./actions.js";
import { findAll, findOne, h, randomId } from "./dom.js";
import { showInvalidFields } from "./field-errors.js";

/**
 * @param {Child} label @param {Action} action @param {Attributes} attributes
 */
export function button(label, action, attributes = {}) {
  // The second half of a double click may land on the button of a row that has moved up meanwhile.
  /** @param {MouseEvent} event */
  const onclick = ({ detail }) => detail < 2 && act(element, action);
  const element = h("button", { type: "button", ...attributes, onclick }, label);
  return element;
}

/** @param {Child} label @param {Action} action @param {Attributes} attributes */
export const quietButton = (label, action, attributes = {}) => button(label, action, { class: "quiet", ...attributes });

/** @param {string} symbol @param {string} label @param {Action} action */
export const iconButton = (symbol, label, action) =>
  button(symbol, action, { class: "quiet icon", "aria-label": label, title: label });

/**
 * A form that calls `onSubmit(FormData, form)`. Errors appear beside their fields, and the input is kept.
 * @param {(data: Fields, form: HTMLFormElement) => unknown} onSubmit @param {Child[]} children
 */
export function form(onSubmit, ...children) {
  /** @param {SubmitEvent} event */
  const onsubmit = (event) => {
    event.preventDefault();
    if (showInvalidFields(element)) return;
    const data = /** @type {Fields} */ (new FormData(element, event.submitter));
    act(element, () => onSubmit(data, element));
  };
  const element = h("form", { onsubmit, novalidate: true }, children);
  return element;
}

/** @param {string} label @param {Child} control @param {Child} [hint] */
export const field = (label, control, hint) => h("label.field", h("span", label), control, hint && h("small", hint));
/** @param {string} name @param {Attributes} attributes */
export const input = (name, attributes = {}) => h("input", { name, autocomplete: "off", ...attributes });
/** @param {Child} label @param {Attributes} attributes */
export const checkbox = (label, attributes) => h("label.check", h("input", { type: "checkbox", ...attributes }), label);
/** @param {Child[]} children */
export const actions = (...children) => h(".actions", children);
/** @param {string} label */
export const submitButton = (label) => actions(h("button.primary", label));
/** @param {string} text @param {string} tone */
export const tag = (text, tone = "") => h("span.tag", { class: tone }, text);
/** @param {string} title @param {Child} lead @param {Child[]} children */
export const section = (title, lead, ...children) => h("section", h("h2", title), lead && h("p.lead", lead), children);

/**
 * `choices`: [value, label] pairs.
 * @param {string} name @param {Maybe<string | number | boolean>[][]} choices @param {Attributes} attributes
 */
export const select = (name, choices, { chosen, ...attributes } = {}) =>
  h(
    "select",
    { name, ...attributes },
    choices.map(([value, label]) => h("option", { value: String(value), selected: value === chosen }, label)),
  );

/**
 * The colour class for a person's index in their group.
 * @param {number} index
 */
export const hue = (index) => (index < 0 ? "" : `hue-${index % 8}`);
/** @param {string} name @param {number} index */
export const avatar = (name, index = 0) => h("span.avatar", { class: hue(index), "aria-hidden": "true" }, [...name][0]);
/** @param {string} name @param {number} [index] */
export const personBadge = (name, index) => h("span.person", avatar(name, index), h("span", name));

/**
 * A card that folds. `present(isShown, isOpen)` leaves it as the reader has set it until `isOpen` changes.
 * @param {Child} summary @param {Child[]} children
 */
export function createFoldedCard(summary, ...children) {
  const element = h("details.card.folded-card", { hidden: true }, h("summary", summary), children);
  let wasOpen = false;
  /** @param {boolean} isShown @param {boolean} isOpen */
  const present = (isShown, isOpen) => {
    element.hidden = !isShown;
    if (isOpen !== wasOpen) element.open = isOpen;
    wasOpen = isOpen;
  };
  return { element, present, unfold: () => (element.open = true) };
}

/**
 * Show the first items, and the rest on request. With an `id`, the rest stays open through a redraw.
 * @param {Child[]} items @param {number} visible @param {string} [id] @param {string} wrapper
 */
export function fold(items, visible, id, wrapper = ".stack") {
  const rest = items.slice(visible);
  const more = rest.length > 0 && h("details", { id }, h("summary", `${rest.length} more`), h(wrapper, rest));
  return [h(wrapper, items.slice(0, visible)), more];
}

/**
 * A dialog's title. With `below`, the dialog opens at the end of that element, and covers nothing.
 * @typedef {string | { title: string, below: HTMLElement }} DialogHeading
 */

/**
 * Open a dialog. Escape, the cross and leaving the view close it.
 * @param {DialogHeading} heading @param {Child[]} children
 */
export function openDialog(heading, ...children) {
  const { title, below } = typeof heading === "string" ? { title: heading } : heading;
  const id = `dialog-${randomId()}`;
  const closeButton = iconButton("×", "Close", () => element.close());
  const element = h(
    "dialog",
    { class: below && "in-place", closedby: below ? "closerequest" : "any" },
    h("header", h("h2", { id }, title), closeButton),
    children,
  );
  element.setAttribute("aria-labelledby", id);
  element.addEventListener("close", () => element.remove());
  if (below) for (const other of document.querySelectorAll("dialog")) other.close();
  (below ?? findOne(document, "main")).append(element);
  if (below) element.show();
  else element.showModal();
  findAll(element, "input, textarea, select")[0]?.focus();
  return element;
}

/**
 * A form in a dialog, which closes once `action(FormData)` has succeeded.
 * @param {DialogHeading} heading @param {(data: Fields) => unknown} action @param {Child[]} children
 */
export function openFormDialog(heading, action, ...children) {
  const element = openDialog(
    heading,
    form(async (data) => {
      await action(data);
      element.close();
    }, children),
  );
}

/** A text that a tap lets the reader edit. @param {string} text @param {Action} edit */
export const editable = (text, edit) => button(text, edit, { class: "editable", title: "Edit", dir: "auto" });

/**
 * Wait for an erasure, and show its receipt, if it has one.
 * @param {Promise<Maybe<Api.ErasureReceipt>>} request @param {Action} [reload]
 */
export function commitErasure(request, reload) {
  /** @param {string[]} remains */
  const showRemains = (remains) =>
    openDialog(
      "Erased. This is what remains",
      h(
        "ul.stack",
        remains.map((where) => h("li", where)),
      ),
    );
  return commit(request, {
    success: (receipt) => (receipt?.remains.length === 0 ? `Erased. ${receipt.notice ?? ""}`.trim() : ""),
    next: (receipt) => receipt?.remains.length && showRemains(receipt.remains),
    reload,
  });
}

/**
 * @param {string} what
 * @param {string} consequence
 * @param {() => Promise<Api.ErasureReceipt>} erase
 * @param {Action} reload
 */
export const confirmErasure = (what, consequence, erase, reload) =>
  openFormDialog(
    `Erase ${what}?`,
    () => commitErasure(erase(), reload),
    h("p", consequence),
    actions(h("button.primary.bad", "Erase permanently")),
  );
