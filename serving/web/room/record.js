// A room's record, in the server's words, and what the reader can do about its result.

import { download } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { capitalise } from "../lib/format.js";
import { actions, button, openFormDialog, submitButton, tag } from "../lib/widgets.js";
import { changeRoom, closeRoom, renderReversal } from "./manage.js";
import { renderTimeline } from "./timeline.js";
import { describeTime, isDated } from "./times.js";

/** @param {Room} state */
export function renderRecord(state) {
  const { record, result, status, room_id: id } = state;
  const [chosen, action] = [listChosen(state), state.actions.at(-1)];
  const times = new Set(chosen.map((each) => describeTime(each, state)));
  const isBooked = status === "closed" && chosen.some(isDated);
  const isAssumed = record.sections.some(({ lines }) => lines.includes(state.understanding.assumption));
  const saveEvent = () => download("/rooms/{id}.ics", { id }, "decision.ics");
  return h(
    ".card.stack.record",
    { role: "region", "aria-label": "Record", class: status },
    h("h2.headline", { dir: "auto" }, record.headline),
    [...times].map((time) => h("p", capitalise(time))),
    h("p.count", record.count),
    record.sections.filter(({ name }) => name !== "positions").map(renderSection), // The conversation has those.
    result?.timeline.length > 0 && renderTimeline(state),
    action && h("p", tag(capitalise(action.status), "good"), " ", action.note),
    record.written_by === "mediator" && h("small", "Written by the mediator, an AI, and checked by the twins."),
    actions(
      isBooked && button("Add to my calendar", saveEvent, { class: "primary" }),
      result && state.may_manage && status !== "cancelled" && renderRemedies(state),
      record.sections.length > 0 &&
        button("Download as Markdown", () => download("/rooms/{id}/record.md", { id }, "decision.md")),
      state.may_manage && isAssumed && renderReversal(state),
    ),
  );
}

/** @param {Api.RecordSection} section */
function renderSection({ name, title, lines }) {
  const items = lines.map((line) => h("li", { dir: "auto" }, line));
  return h("div", { "data-section": name }, h("h3.kicker", title), h("ul", { "aria-label": title }, items));
}

/**
 * The winner's candidates. A "yes" stands for what it agrees to.
 * @param {Room} state
 */
function listChosen({ result, issues }) {
  const motions = issues.filter((each) => each.kind === "yes_no");
  return (result?.winner?.choices ?? []).flatMap(({ issue, candidates }) => {
    const subject = motions.find(({ name }) => name === issue)?.subject;
    return candidates.map((each) => (each.id === "yes" && subject ? subject : each));
  });
}

/**
 * The organiser's answers to the record's open points.
 * @param {Room} state
 */
function renderRemedies(state) {
  const pending = state.result.pending.map(({ kind }) => kind);
  const confirm = () => changeRoom(state, { confirmed: true });
  /** @param {Api.PublicAttendance} attendance */
  const accept = ({ option, label }) =>
    openFormDialog(
      `Accept ${label}?`,
      () => closeRoom(state, { accept: option }),
      h("p", "It becomes the decision. Whoever cannot come is told, and is not booked."),
      submitButton("Accept this time"),
    );
  return [
    state.result.best_attended.map((each) => button(`Accept ${each.label}`, () => accept(each))),
    pending.includes("unused") && button("Decide without that part", confirm),
    pending.includes("context") && button("It fits the project’s context", confirm),
  ];
}
