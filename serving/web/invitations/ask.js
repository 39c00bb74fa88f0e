// Ask first, invite afterwards: a question, a look at how it was understood, then a room with a link.

import { get, patch, path, post, put } from "../lib/api.js";
import { fill, h, navigate, randomId } from "../lib/dom.js";
import { renderFallbacks } from "../lib/fallbacks.js";
import { actions, button, field, form, input, quietButton, submitButton } from "../lib/widgets.js";
import { capitalise, slugify } from "../lib/format.js";
import { describeOption } from "../room/ballot.js";
import { createIssueEditor, toIssueRequest } from "../room/issues.js";
import { groupSizeField } from "../room/participation.js";

const USUAL_GROUP_SIZE = 4;
let handedOver = "";

/** @param {string} text @param {{ required?: boolean, hint?: string }} options */
export const questionField = (text, { required = true, hint } = {}) =>
  field(
    "What shall we decide?",
    h(
      "textarea",
      {
        name: "question",
        rows: 2,
        required,
        minlength: 3,
        maxlength: 1000,
        placeholder: "Dinner on Thursday, Friday or Saturday?",
        "data-missing": "Type your question.",
      },
      text,
    ),
    hint,
  );

/**
 * Continue with a question that was typed in another view. Without `project`, it gets a new one.
 * @param {string} question @param {string} project
 */
export function askQuestion(question, project = "") {
  handedOver = question;
  navigate(path`#/ask/${project}`);
}

/** @param {ViewContext} context */
export async function askView({ me, id }) {
  const view = h(".narrow");
  const groups = id
    ? []
    : (await get("/people/{uid}/projects", { uid: me.uid })).filter(({ members }) => members.length > 1);
  /** @param {string} text */
  const showQuestion = (text) =>
    fill(
      view,
      h("p.kicker", "Step 1 of 2"),
      h("h1", "Ask your group"),
      h("p.lead", "You get one link to send around. List the options, or leave them to the group."),
      h(
        ".card",
        form((data) => showReview(data.get("question")), questionField(text), submitButton("Continue")),
      ),
      groups.length > 0 &&
        h(
          "section.stack",
          h("h2", "The same people again?"),
          h("p", "Ask in their project, and their twins answer at once."),
          actions(groups.map((each) => h("a.button", { href: path`#/projects/${each.id}` }, each.title))),
        ),
    );
  /** @param {string} question */
  const showReview = async (question) => {
    const draft = await post("/rooms/preview", { body: { question, participants: [me.uid] } });
    const heading = h("h1", { tabindex: -1 }, question);
    fill(
      view,
      h("p.kicker", "Step 2 of 2"),
      heading,
      h(
        ".card",
        renderReview(me, id, question, draft, () => showQuestion(question)),
      ),
    );
    heading.focus();
  };
  showQuestion(handedOver);
  if (handedOver) view.querySelector("form").dispatchEvent(new SubmitEvent("submit"));
  handedOver = "";
  return view;
}

/**
 * @param {Session} me
 * @param {string} given
 * @param {string} question
 * @param {Api.PreviewOut} draft
 * @param {Action} goBack
 */
function renderReview(me, given, question, { title, understanding }, goBack) {
  const project = given || `${slugify(title) || "project"}-${randomId(4)}`;
  const attempt = randomId(); // A retry finds the same room.
  /** @type {ReturnType<typeof createIssueEditor>} */
  let editor;
  const edit = () => {
    editor = createIssueEditor(understanding.issues.map(toIssueRequest));
    fill(understood, editor.element, actions(quietButton("Add another issue", editor.add)))
      .querySelector("textarea")
      ?.focus();
  };
  const understood = h(
    ".stack",
    renderUnderstanding(understanding, me.timezone),
    actions(button("Edit the options", edit)),
  );
  /** @param {Fields} data */
  const create = async (data) => {
    if (!given) await put("/projects/{id}", { id: project, body: { title: data.get("title"), members: [me.uid] } });
    const hasTasks = understanding.issues.some(({ kind }) => kind === "assignment");
    /** @type {Api.RoomIn} */
    const request = {
      project,
      question,
      participants: [me.uid],
      expected: Number(data.get("expected")),
      issues: editor?.issues(),
      rule: hasTasks ? null : "approval",
    };
    const {
      room_id: room,
      understanding: { unused },
    } = await post("/rooms", { body: request, headers: { "idempotency-key": attempt } });
    if (unused.length && unused.every((part) => understanding.unused.includes(part)))
      await patch("/rooms/{id}", { id: room, body: { confirmed: true } });
    await post("/projects/{id}/links", { id: project, body: { room } });
    navigate(path`#/rooms/${room}`);
  };
  return form(
    create,
    h("h2", "Is this what you meant?"),
    understood,
    h(
      ".grid",
      groupSizeField(USUAL_GROUP_SIZE),
      !given &&
        field(
          "Name of the group",
          input("title", { required: true, maxlength: 200, value: title || `${me.name}’s group` }),
        ),
    ),
    actions(h("button.primary", "Get the link"), quietButton("Change the question", goBack)),
  );
}

/** @param {Api.Understanding} understanding @param {string} timezone */
function renderUnderstanding(understanding, timezone) {
  const { issues, text } = understanding;
  /** @param {Issue} issue */
  const renderIssue = ({ name, kind, candidates }) =>
    h(
      "div",
      h("h3.kicker", name),
      kind === "assignment"
        ? h("p", "One of you takes this on.")
        : candidates.length
          ? h(
              "ul.option-tiles",
              candidates.map((each) => h("li", describeOption(each, timezone))),
            )
          : h("p", "Everybody can suggest something."),
    );
  const notes = text.split("\n").slice(issues.length).filter(Boolean);
  return [
    issues.length ? issues.map(renderIssue) : h("p", "This is a whole proposal, which everybody accepts or rejects."),
    h(
      "ul",
      notes.map((line) => h("li", h("small", capitalise(line)))),
    ),
    renderFallbacks(understanding),
  ];
}
