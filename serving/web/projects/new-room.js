// The form that opens a room, from a question alone or with explicit issues and options.

import { fieldProblem, path, post } from "../lib/api.js";
import { h, navigate } from "../lib/dom.js";
import { actions, checkbox, field, form, quietButton, select } from "../lib/widgets.js";
import { withSearch } from "../lib/people.js";
import { optionalCheckbox } from "../room/attendance.js";
import { createIssueEditor } from "../room/issues.js";

/** @typedef {Record<string, [label: string, choices: string[][], hint?: string]>} RoomSettings */

/**
 * The room settings offered to users. The first choice of each is the server's default.
 * @param {Record<string, string>} votingRules
 * @returns {RoomSettings}
 */
const listSettings = (votingRules) => ({
  mode: [
    "Mode",
    [
      ["", "Automatic"],
      ["deliberate", "Vote, debate, vote again"],
      ["poll", "A quick poll"],
      ["schedule", "Find a time"],
      ["assign", "Assign tasks"],
      ["bargain", "Bargain, between two"],
    ],
  ],
  rule: ["Voting rule", [["", "Automatic"], ...Object.entries(votingRules)]],
  vetoes: [
    "A veto",
    [
      ["", "Automatic"],
      ["any", "Always blocks"],
      ["share", "Blocks if over 10 % veto"],
      ["fewest", "Exclude as few as possible"],
    ],
    "Automatic: it always blocks up to 24 people. A larger room can overrule it, even for an allergy, and tells that person.",
  ],
  autonomy: [
    "Twins may",
    [
      ["", "Decide for us"],
      ["ask_first", "Vote once we have agreed"],
      ["advise", "Only advise: we vote ourselves"],
    ],
  ],
  on_unknown: [
    "When a twin does not know",
    [
      ["", "It guesses, and says so"],
      ["wait", "The room waits for its person"],
    ],
  ],
  disclosure: [
    "Others learn",
    [
      ["", "What each person allows"],
      ["scores", "At most scores, no reasons"],
      ["totals", "Totals only: all ballots secret"],
    ],
  ],
});

/** @param {Record<string, string>} members */
export const renderParticipants = (members) => [
  h("legend", "Participants"),
  withSearch(
    Object.values(members),
    h(
      "div",
      Object.entries(members).map(([uid, name]) => checkbox(name, { name: "participant", value: uid, checked: true })),
    ),
  ),
  h(
    "details",
    h("summary", "Some need not attend"),
    withSearch(
      Object.values(members),
      h(
        "div",
        Object.entries(members).map(([uid, name]) => optionalCheckbox(uid, name)),
      ),
    ),
  ),
];

/**
 * The caller updates `participantFields` when somebody joins, so that typed text is kept.
 * @param {string} project
 * @param {HTMLFieldSetElement} participantFields
 * @param {Record<string, string>} votingRules
 */
export function renderRoomForm(project, participantFields, votingRules) {
  const settings = listSettings(votingRules);
  const editor = createIssueEditor([]);
  /** @param {Fields} data */
  const open = async (data) => {
    if (data.getAll("participant").length < 2) throw fieldProblem("participant", "Choose at least two people.");
    const issues = editor.issues();
    const { room_id } = await post("/rooms", {
      body: {
        project,
        question: data.get("question"),
        participants: data.getAll("participant"),
        optional: data.getAll("optional").filter((uid) => data.getAll("participant").includes(uid)),
        expected: data.getAll("participant").length,
        ...(issues.length > 0 && { issues }),
        ...Object.fromEntries(
          [...data].filter(
            ([name, value]) => value && [...Object.keys(settings), "confirm", "may_split"].includes(name),
          ),
        ),
      },
    });
    navigate(path`#/rooms/${room_id}`);
  };
  const placeholder = "Which weekend in June shall we meet, and what should we cook?";
  return form(
    open,
    field(
      "What shall we decide?",
      h("textarea", { name: "question", rows: 2, required: true, minlength: 3, maxlength: 1000, placeholder }),
    ),
    editor.element,
    h("details", h("summary", "Participants and rules"), renderSettings(settings, participantFields)),
    actions(h("button.primary", "Open the room"), quietButton("Add options", editor.add)),
  );
}

/** @param {RoomSettings} settings @param {HTMLFieldSetElement} participantFields */
function renderSettings(settings, participantFields) {
  return h(
    ".stack.inset",
    participantFields,
    h(
      ".grid",
      Object.entries(settings).map(([name, [label, choices, hint]]) => field(label, select(name, choices), hint)),
    ),
    h(
      "div",
      checkbox("Show how it was understood before anybody votes", { name: "confirm" }),
      checkbox("We may split into groups", { name: "may_split" }),
    ),
  );
}
