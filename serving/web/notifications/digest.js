// The daily digest of what a twin has settled.

import { post } from "../lib/api.js";
import { fill, h } from "../lib/dom.js";
import { formatTime, joinParts } from "../lib/format.js";
import { actions, button, tag } from "../lib/widgets.js";
import { openChallenge } from "../plan/challenge.js";
import { linkRoom } from "../plan/lines.js";

const RECEIPTS = {
  agreed: "You found this fine.",
  ask_me: "You want to be asked about such things.",
  objected: "You have objected.",
};

/** @param {Api.SettledDecision} decision @param {string} person The reader. */
function renderSettled(decision, person) {
  const { project: id, project_title, room_id: room, has_room, title, text, fate, may_object } = decision;
  const answers = h("div", { "aria-live": "polite" });
  const object = may_object && button("Object", () => openChallenge(decision, person));
  /** @param {Api.ReviewIn["answer"]} answer */
  const send = (answer) =>
    post("/projects/{id}/decisions/{room}/review", { id, room, body: { answer, person } }).then(() => show(answer));
  /** @param {Api.SettledDecision["answer"]} answer @returns {HTMLElement} */
  const show = (answer) =>
    fill(
      answers,
      answer
        ? actions(h("small", RECEIPTS[answer]), answer !== "objected" && object)
        : actions(
            button("Fine", () => send("agreed")),
            object,
            button("Ask me about such things", () => send("ask_me")),
          ),
    );
  show(decision.answer);
  return h(
    ".card.stack",
    { role: "group", "aria-label": title },
    h("div", h("small", project_title), h("h4", { dir: "auto" }, has_room ? linkRoom(room, title) : title)),
    h("p", { dir: "auto" }, h("b", fate)),
    text.split("\n").map((line) => line && h("p", { dir: "auto" }, line)),
    answers,
  );
}

/** @param {Api.NotificationOut} digest @param {string} person The reader. */
export const renderDigest = ({ heading, title, text, created_at, read, settled }, person) =>
  h(
    "li.stack",
    { "aria-label": `${heading}: ${title}` },
    h(
      ".spread",
      h("div", h("small", joinParts(heading, formatTime(created_at))), h("h3", title), h("p", text)),
      !read && tag("New", "chosen"),
    ),
    settled.map((decision) => renderSettled(decision, person)),
  );
