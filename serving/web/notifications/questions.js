// Whatever waits for the reader's answer, in the inbox, in a room or in a dialog.

import { path, post } from "../lib/api.js";
import { h, navigate } from "../lib/dom.js";
import { capitalise } from "../lib/format.js";
import { actions, button, form, input, openDialog, toast } from "../lib/widgets.js";
import { WHERE, renderReleaseQuestion } from "../privacy/releases.js";
import { findSubject } from "../room/marks.js";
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
  return kind === "ballot" ? "What works for you?" : "Question for you";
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
    return finish("Answer submitted.");
  };
  const finish = (receipt = "Saved.") => {
    element.remove();
    toast(receipt);
    return onAnswered();
  };
  const renderBody = () => {
    if (kind === "changes") return renderChangesQuestion(question, send);
    if (kind === "release") return renderReleaseQuestion(question, finish);
    return renderAnswers(question, send, room);
  };
  const href = question.room ? path`#/rooms/${question.room}` : "#/profile/sources";
  const element = h(
    ".card.stack.question.notice",
    { role: "group", "aria-label": writeHeading(question) },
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
  const toBallot = path`#/rooms/${question.room}`;
  const openBallot = question.kind === "ballot" && h("a.button.primary", { href: toBallot }, "Mark my ballot");
  return [
    text.split("\n").map((line) => h("p", line)),
    option?.text && h("p", `It reads: “${option.text}”`),
    question.answers.length
      ? actions(
          openBallot,
          question.answers.map((answer) => button(capitalise(answer), () => send({ answer }))),
          addLimit,
        )
      : question.kind === "opinion" && form((data) => send({ answer: data.get("words") }), field),
  ];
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
