// A project's brief. It waits for a click, because members' disclosure logs record it.

import { path, post } from "../lib/api.js";
import { fill, h } from "../lib/dom.js";
import { field, form, input, submitButton } from "../lib/widgets.js";

/** @param {string} id */
export function renderBrief(id) {
  const parts = h(".stack");
  const briefForm = form(
    async (data) => {
      const brief = await post("/projects/{id}/brief", { id, body: { topic: data.get("topic") } });
      fill(parts, brief.sections.map(renderPart));
    },
    field("What are you planning?", input("topic", { maxlength: 2000 }), "Leave it empty for the whole project."),
    submitButton("Get the brief"),
    h("small.thinking", "Asking the twins…"),
  );
  const lead = h("p", "Where you agree and differ, and who can do what.");
  return h("details", h("summary", "A brief from the twins"), h(".card.stack.brief", lead, briefForm, parts));
}

/** @param {Api.ReportSection} part */
const renderPart = ({ title, items, note }) =>
  h(".stack.entry", h("h3.kicker", title), renderItems(items), note && h("small", note));

/** @param {Api.ReportItem[]} items */
const renderItems = (items) => h("ul.stack", items.map(renderItem));

/** @param {Api.ReportItem} item */
const renderItem = ({ text, details, room_id }) =>
  h(
    "li",
    h("p", room_id ? h("a", { href: path`#/rooms/${room_id}` }, text) : text),
    details.map((line) => h("p", line)),
  );
