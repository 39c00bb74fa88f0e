// A room's conversation with the ballots between its parts, and what twins promised in it.

import { createConversation } from "../conversation/conversation.js";
import { del, path, post, put } from "../lib/api.js";
import { fill, h, redraw } from "../lib/dom.js";
import { button, tag } from "../lib/widgets.js";
import { announceChange } from "./status.js";

/**
 * The statuses of parley/terms.py: label and tone.
 * @type {Record<string, TagStyle>}
 */
const STATUSES = {
  supported: ["reported as a fact"],
  confirmed: ["confirmed by somebody else", "good"],
  unconfirmed: ["unconfirmed, so not counted", "fair"],
  disputed: ["disputed, so not counted", "bad"],
  retracted: ["retracted, so not counted", "bad"],
  pending: ["needs their approval", "fair"],
  approved: ["approved", "good"],
  delegated: ["approved in advance", "good"],
};

/**
 * Return the `element`, a `shortcut` to it for narrow screens, and `update(state)`.
 * @param {Room} first
 */
export function createDebate({ room_id: id, me, secret }) {
  const conversation = createConversation(me, {
    notice: `Everybody in this room sees it with your name${secret ? ", although the poll is secret" : ""}. It is not a vote.`,
    noun: "comment",
    withdrawal:
      "It disappears for everybody, together with what an AI wrote after reading it. Your twin will not use these words here again. A decision that was made stays, with what you promised for it.",
    post: (body) => post("/rooms/{id}/comments", { id, body: { ...body, person: me.uid } }).finally(announceChange),
    correct: (remark, text) =>
      put("/rooms/{id}/remarks/{remark}", { id, remark, body: { text } }).finally(announceChange),
    withdraw: (remark) => del("/rooms/{id}/remarks/{remark}", { id, remark }).finally(announceChange),
  });
  const note = h("p.hint");
  const element = h("section.stack.debate", h("h2", "Conversation"), conversation.log, note, conversation.composer);
  const shortcut = button("", () => element.scrollIntoView(), { class: "to-debate" });
  /** @param {Room} state */
  const update = (state) => {
    const mayWrite = state.isParticipant && state.status !== "cancelled";
    element.hidden = !state.conversation.length && (!mayWrite || state.status === "draft");
    const lines = listLines(state);
    fill(shortcut, `Conversation (${lines.length}) ↓`).hidden = !lines.length;
    conversation.show(lines, state.participants, mayWrite);
    redraw(note, state.fingerprint, () => mayWrite && explainSilence(state));
  };
  return { element, shortcut, update };
}

/**
 * Each new ballot follows the last move on the version before it.
 * @param {Room} state
 */
function listLines({ conversation, debate, versions }) {
  const moves = [...versions.flatMap(({ changes }) => changes), ...debate];
  const statuses = new Map(moves.map(({ id, claim, commitment }) => [id, (claim ?? commitment)?.status]));
  /** @type {import("../conversation/conversation.js").Line[]} */
  const lines = [];
  const tagged = conversation.map((remark) => ({ remark, status: STATUSES[statuses.get(remark.id)] }));
  for (const each of tagged) {
    const facts = tagged.filter(({ remark }) => remark.part_of === each.remark.id);
    if (!each.remark.part_of) lines.push({ ...each, facts, dividers: [] });
  }
  for (const { number, previous_leader } of versions) {
    const before = previous_leader ? ` Ahead until then: ${previous_leader}` : "";
    const last = lines.findLast((line) =>
      [line, ...line.facts].some(({ remark }) => remark.version && remark.version < number),
    );
    last?.dividers.push(`Ballot ${number}: the twins vote again.${before}`);
  }
  return lines;
}

/**
 * Say why no twin is speaking, and what the reader can do.
 * @param {Room} state
 */
function explainSilence({ status, phase, secret, config, conversation, project, verdict }) {
  if (secret) return "Twins give no reasons in this poll, but you can give yours.";
  if (config.mode === "poll") return "Twins only vote in this room, but you can give your reasons.";
  if (status === "open" && phase !== "done") return "The twins are thinking…";
  if (verdict?.llm_failure === "unavailable")
    return "Twins cannot debate without the LLM, but you can give your reasons.";
  const closed = status === "closed" && "The room is closed, so twins no longer reply. ";
  if (conversation.some(({ author, is_withdrawn }) => author && !is_withdrawn)) return closed;
  return [
    closed,
    "No twin has given a reason: each uses only what its person allows. Write your own view, or ",
    h("a", { href: path`#/privacy/${project}` }, "choose how your twin speaks for you"),
    ".",
  ];
}

/**
 * The help on which the decision depends.
 * @param {Room} state
 */
export function renderCommitments({ verdict: { commitments }, name }) {
  /** @param {Api.PublicCommitment} commitment */
  const row = ({ person, text, status }) =>
    h(
      "li.spread",
      h(
        "p",
        h("b", person ? name(person) : "Somebody"),
        ` ${status === "pending" ? "would" : "will"} ${text || "help"}.`,
      ),
      tag(...STATUSES[status]),
    );
  return commitments.length > 0 && h("ul.rows", { "aria-label": "Commitments" }, commitments.map(row));
}
