// A closed room's decision record, with a link from each point to its remarks.

import { revealRemark } from "../conversation/remark.js";
import { download, get } from "../lib/api.js";
import { h, redraw } from "../lib/dom.js";
import { actions, button, createFoldedCard } from "../lib/widgets.js";

/** Return the `element` and `update(state)`. The record is fetched only while it is unfolded. */
export function createRecord() {
  const body = h(".stack.record");
  const card = createFoldedCard(h("h2", "Decision record"), body);
  /** @type {Room} */
  let current;
  const load = async () => {
    const state = current;
    const isWanted = () => state === current && card.element.open && !card.element.hidden && body.isConnected;
    for (let wait_s = 0; isWanted(); wait_s = 30) {
      const record = await get("/rooms/{id}/record", { id: state.room_id, wait_s });
      if (isWanted()) redraw(body, record, () => renderRecord(state.room_id, record));
      if (!record.is_pending) return;
    }
  };
  card.element.addEventListener("toggle", load);
  /** @param {Room} state */
  const update = (state) => {
    current = state;
    // Without arguments in prose, the verdict above it has said most of it.
    const hasArguments = state.conversation.some(({ voice, text }) => voice === "twin" && text);
    card.present(state.status === "closed", hasArguments);
    load();
  };
  return { element: card.element, update };
}

/** @param {string} id The room's. @param {Api.DecisionRecord} record */
function renderRecord(id, record) {
  /** @param {Api.RecordSection} section */
  const renderSection = ({ title, points }) =>
    h(
      "div",
      h("h3.kicker", title),
      h(
        "ul",
        { "aria-label": title },
        points.map((point) => renderPoint(point, record.sources)),
      ),
    );
  /** @param {boolean} sources */
  const save = (sources) => download("/rooms/{id}/record.md", { id, sources }, "decision.md");
  return [
    record.sections.map(renderSection),
    record.is_pending && h("small", { role: "status" }, "An LLM is summing up the conversation…"),
    record.is_summarised &&
      h("small", "An LLM summed up the remarks. The decision and the votes are from the ballots."),
    actions(
      button("Download as Markdown", () => save(false)),
      record.sources.length > 0 && button("Download with sources", () => save(true)),
    ),
  ];
}

/** @param {Api.RecordPoint} point @param {Api.RecordSource[]} sources */
function renderPoint({ subject, text, remarks }, sources) {
  const links = sources.map(
    ({ remark, label }, index) =>
      remarks.includes(remark) &&
      button(`[${index + 1}]`, () => revealRemark(remark), {
        class: "quiet footnote",
        "aria-label": `Source ${index + 1}: ${label}`,
      }),
  );
  return h("li", subject && h("b", `${subject}: `), text, " ", links);
}
