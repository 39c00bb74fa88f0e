// Attendance: a person's reply, and who is coming.

import { h, randomId } from "../lib/dom.js";
import { capitalise } from "../lib/format.js";
import { bar, personBadge } from "../lib/widgets.js";
import { describeOption, renderMarks } from "./marks.js";

const REPLIES = [
  { value: "yes", label: "Yes", tone: "good" },
  { value: "if_need_be", label: "Maybe", tone: "fair" },
  { value: "no", label: "No", tone: "bad" },
];
const GROUPS = [
  { answer: "yes", title: "Coming", tone: "good" },
  { answer: "maybe", title: "Maybe", tone: "fair" },
  { answer: "no", title: "Not coming", tone: "bad" },
  { answer: null, title: "Not answered", tone: "" },
];

/** @returns {import("./kinds.js").BallotInput} */
export function createReplyInput() {
  /** @type {Api.BallotRow} */
  let row;
  /** @type {string | undefined} */
  let reply;
  /** @param {ControlEvent} event */
  const onchange = ({ target }) => (reply = target.value);
  return {
    title: "Are you coming?",
    render: ({ rows: [current] }, timezone) => {
      if (JSON.stringify(current) !== JSON.stringify(row)) reply = current.answer;
      row = current;
      return h(
        ".mark-row",
        { role: "radiogroup", "aria-label": row.option.label, onchange },
        h("div", describeOption(row.option, timezone)),
        renderMarks(randomId(), reply, REPLIES),
      );
    },
    read: () => (reply ? { answers: { [row.option.id]: reply } } : {}),
  };
}

/** @param {Api.AttendancePicture} picture @param {Room} state */
export function renderHeadCount({ people, invited, coming, is_exact }, { name, participants, status, winner }) {
  /** @param {Api.Invitee} invitee */
  const renderPerson = ({ person, estimate }) =>
    h(
      "li",
      personBadge(name(person), participants.indexOf(person)),
      estimate && h("small", `Twin’s estimate: ${estimate}`),
    );
  /** @param {(typeof GROUPS)[number]} group */
  const renderGroup = ({ answer, title, tone }) => {
    const members = people.filter((each) => each.answer === answer);
    const list = h("ul", { "aria-label": title }, members.map(renderPerson));
    return members.length > 0 && h("div", { class: tone }, h("p.kicker", `${title}: ${members.length}`), list);
  };
  return h(
    ".stack.head-count",
    status === "closed" && winner && [h("h2", capitalise(winner)), coming > 0 && bar(coming / invited)],
    is_exact && GROUPS.map(renderGroup),
  );
}
