// Whatever waits for the reader's answer, in the inbox, in a room or in a dialog.

import { Problem, path, post } from "../lib/api.js";
import { h, navigate } from "../lib/dom.js";
import { capitalise } from "../lib/format.js";
import { actions, button, form, input, openDialog, quietButton, toast } from "../lib/widgets.js";
import { WHERE, renderReleaseQuestion } from "../privacy/releases.js";
import { ANSWERS, RATINGS, describeOption, findSubject, isLong, renderMarks } from "../room/marks.js";
import { withLocalTimes } from "../room/times.js";
import { renderChangesQuestion } from "../twin/links.js";

/** @typedef {(answer: Omit<Api.AnswerIn, "question">) => Promise<unknown>} Send */

/** @param {Api.Question} question */
function writeHeading({ kind, answers, title }) {
  if (kind === "aside") return title;
  if (kind === "conflict") return answers.length ? "A decision may not work for you" : "Check your vote";
  if (kind === "release") return WHERE;
  if (kind === "changes") return "Has this changed?";
  if (kind === "limits") return "Are these all your limits?";
  return kind === "rating" ? "What works for you?" : "Question for you";
}

/**
 * One question. Inside its `room` it has the options' details, and elsewhere a link to what it is about.
 * @param {Api.Question} question @param {Action} onAnswered @param {Room} [room]
 */
export function renderQuestion(question, onAnswered, room) {
  const { id, person, kind, title } = question;
  /** @type {Send} */
  const send = async (answer) => {
    await post("/people/{uid}/answers", { uid: person, body: { question: id, ...answer } });
    return finish(answer.ratings ? "Your ratings are in." : "Answer submitted.");
  };
  const finish = (receipt = "Saved.") => {
    element.remove();
    toast(receipt);
    return onAnswered();
  };
  const renderBody = () => {
    if (kind === "changes") return renderChangesQuestion(question, send);
    if (kind === "release") return renderReleaseQuestion(question, finish);
    return kind === "rating" ? renderRatings(question, send, room) : renderAnswers(question, send, room);
  };
  const href = question.room ? path`#/rooms/${question.room}` : "#/profile/sources";
  const element = h(
    ".card.stack.question",
    { class: kind === "rating" ? "rating-card" : "notice", role: "group", "aria-label": writeHeading(question) },
    h("h2", writeHeading(question)),
    !room && !["release", "limits", "aside", "changes"].includes(kind) && h("a", { href }, title),
    renderBody(),
    kind === "conflict" && h("small", "Only you see this. Nobody is told your name or your reason."),
    ["limits", "aside"].includes(kind) && room && h("small", "Only you see this."),
    ["unknown", "limits"].includes(kind) &&
      room?.status === "closed" &&
      h("small", "Your answer reopens the room, and may change the result."),
  );
  return element;
}

/** @param {Room | undefined} room @param {{ issue?: string, candidate?: string }} about */
function findOption(room, { issue, candidate }) {
  const listed = room?.issues.find(({ name }) => name === issue);
  return findSubject(listed, candidate);
}

/** Leave out a question's quotation of the proposal that its room shows. @param {string} text @param {Room} [room] */
function omitShownProposal(text, room) {
  const shown = room?.result?.winner?.wording;
  return shown ? text.split(`“${shown}”\n`).at(-1) : text;
}

/** @param {Api.Question} question @param {Send} send @param {Room} [room] */
function renderAnswers(question, send, room) {
  const option = findOption(room, question);
  const asked = omitShownProposal(question.text, room);
  const text = option ? withLocalTimes(asked, [option], room) : asked;
  const field = h(".spread", input("words", { required: true, "aria-label": text }), h("button", "Answer"));
  const limitsForm = room ? path`#/limits/${room.room_id}` : "#/limits";
  const addLimit = ["limits", "unread"].includes(question.kind) && h("a.button", { href: limitsForm }, "Add a limit");
  return [
    text.split("\n").map((line) => h("p", line)),
    option?.text && h("p", `It reads: “${option.text}”`),
    question.answers.length
      ? actions(
          question.answers.map((answer) => button(capitalise(answer), () => send({ answer }))),
          addLimit,
        )
      : question.kind === "opinion" && form((data) => send({ answer: data.get("words") }), field),
  ];
}

/** @param {Api.Question} card @param {Send} send @param {Room} [room] */
function renderRatings(card, send, room) {
  /** @param {Fields} data */
  const rate = (data) => {
    const given = [...data].map(([label, chosen]) => [label, RATINGS.find(({ value }) => value === chosen).value]);
    if (!given.length) throw new Problem({ detail: "Rate at least one option, or leave it to your twin." });
    return send({ ratings: Object.fromEntries(given) });
  };
  /** @param {Api.QuestionPart} part */
  const renderRow = (part) => {
    const option = { ...findOption(room, part), label: part.label };
    const issue = room?.issues.find(({ name }) => name === part.issue);
    return h(
      ".mark-row",
      { class: isLong(option) && "long", role: "radiogroup", "aria-label": part.label },
      h("div", describeOption(option, issue?.kind, room?.config.proposal.timezone)),
      renderMarks(part.label, undefined, option.given_up ? ANSWERS : RATINGS),
    );
  };
  const skip = quietButton("Leave it to my twin", () => send({ answer: card.answers[0] }));
  return form(
    rate,
    h(".mark-section", card.parts.map(renderRow)),
    h("small", card.text.split("\n").at(-1)), // The rows replace the line that lists them.
    actions(h("button.primary", "Send my ratings"), skip),
  );
}

/**
 * Show the conflicts that a change of the profile has caused, if any. `onClose` runs when there is nothing more to read.
 * @param {Api.Question[]} conflicts @param {Action} onClose
 */
export function showConflicts(conflicts, onClose = () => {}) {
  if (!conflicts.length) return onClose();
  const cards = conflicts.map((conflict) => renderQuestion(conflict, () => navigate(path`#/rooms/${conflict.room}`)));
  const dialog = openDialog(
    "Saved, but there is a conflict",
    h(".stack", cards, actions(button("Not now", () => dialog.close()))),
  );
  dialog.addEventListener("close", onClose);
}
