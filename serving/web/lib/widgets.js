// Shared widgets, built from native HTML so that keyboards and screen readers work.

import { Problem, del } from "./api.js";
import { fill, h, randomId } from "./dom.js";
import { showInvalidFields, showProblem } from "./field-errors.js";

export function toast(text, tone = "") {
  const note = h("p", { class: tone, onanimationend: () => note.remove() }, text);
  fill(document.getElementById("toast"), note);
}

/** Run `work` unless `element` is busy. It is not disabled, because it would lose the focus. */
async function runExclusive(element, work) {
  if (element.hasAttribute("aria-busy")) return;
  element.setAttribute("aria-busy", "true");
  try {
    await work();
  } finally {
    element.removeAttribute("aria-busy");
  }
}

/** A button. API errors from `action` become toasts (see main.js). */
export function button(label, action, attributes = {}) {
  // The second half of a double click may land on the button of a row that has moved up meanwhile.
  const onclick = ({ detail }) => detail < 2 && runExclusive(element, action);
  const element = h("button", { type: "button", ...attributes, onclick }, label);
  return element;
}

export const quietButton = (label, action, attributes = {}) => button(label, action, { class: "quiet", ...attributes });

/** A form that calls `onSubmit(FormData, form)`. Errors appear beside their fields, and the input is kept. */
export function form(onSubmit, ...children) {
  const errorText = h("p.error", { role: "alert" });
  const onsubmit = (event) => {
    event.preventDefault();
    fill(errorText);
    if (showInvalidFields(element)) return;
    runExclusive(element, () => onSubmit(new FormData(element, event.submitter), element)).catch((error) => {
      if (!(error instanceof Problem) || error.status === 401) throw error;
      fill(errorText, showProblem(element, error));
    });
  };
  const element = h("form", { onsubmit, novalidate: true }, children, errorText);
  return element;
}

export const field = (label, control, hint) => h("label.field", h("span", label), control, hint && h("small", hint));
export const input = (name, attributes = {}) => h("input", { name, autocomplete: "off", ...attributes });
export const checkbox = (label, attributes) => h("label.check", h("input", { type: "checkbox", ...attributes }), label);
export const actions = (...children) => h(".actions", children);
export const submitButton = (label) => actions(h("button.primary", label));
export const tag = (text, tone = "") => h("span.tag", { class: tone }, text);
export const section = (title, lead, ...children) => h("section", h("h2", title), lead && h("p.lead", lead), children);

/** `choices`: [value, label] pairs. */
export const select = (name, choices, { chosen, ...attributes } = {}) =>
  h(
    "select",
    { name, ...attributes },
    choices.map(([value, label]) => h("option", { value: String(value), selected: value === chosen }, label)),
  );

/** A decorative bar for a fraction from 0 to 1. */
export const bar = (fraction, kind = "") => h("span.bar", { class: kind, "--share": fraction, "aria-hidden": "true" });

/** The colour class for a person's index in their group. */
export const hue = (index) => (index < 0 ? "" : `hue-${index % 8}`);
export const avatar = (name, index = 0) => h("span.avatar", { class: hue(index), "aria-hidden": "true" }, [...name][0]);
export const personBadge = (name, index) => h("span.person", avatar(name, index), h("span", name));

/** Open a modal dialog. Escape, the cross and leaving the view close it. */
export function openDialog(title, ...children) {
  const id = `dialog-${randomId()}`;
  const closeButton = quietButton("×", () => element.close(), { "aria-label": "Close" });
  const element = h(
    "dialog",
    { "aria-labelledby": id, closedby: "any", onclose: () => element.remove() },
    h("header", h("h2", { id }, title), closeButton),
    children,
  );
  document.querySelector("main").append(element);
  element.showModal();
  element.querySelector("input, textarea, select")?.focus();
  return element;
}

/** A form in a dialog, which closes once `action(FormData)` has succeeded. */
export function openFormDialog(title, action, ...children) {
  const element = openDialog(
    title,
    form(async (data) => {
      await action(data);
      element.close();
    }, children),
  );
}

/** Show an erasure's receipt, if there is one. */
export function showErasureResult(receipt) {
  if (receipt?.remains.length)
    openDialog(
      "Erased, but something may remain",
      h(
        "ul.stack",
        receipt.remains.map((where) => h("li", where)),
      ),
    );
  else if (receipt) toast("Erased.");
}

export const confirmErasure = (what, consequence, url, reload) =>
  openFormDialog(
    `Erase ${what}?`,
    () => del(url).then(showErasureResult).then(reload),
    h("p", consequence),
    actions(h("button.primary.bad", "Erase permanently")),
  );
