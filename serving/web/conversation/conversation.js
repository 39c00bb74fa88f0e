// A live conversation with a comment box. It knows nothing of rooms or projects.

import { h, redraw } from "../lib/dom.js";
import { actions, field, form, openFormDialog, quietButton, submitButton } from "../lib/widgets.js";
import { offerEntryEdits } from "./entries.js";
import { describeReply, renderRemark } from "./remark.js";

const MAX_LENGTH = 4000;

/**
 * @typedef {object} Channel Where the reader's words go.
 * @property {string} noun What they are called, such as "comment".
 * @property {string} notice Who will read them.
 * @property {string} withdrawal What withdrawing them does.
 * @property {(remark: Api.Remark) => Child} [renderActions] Further controls on a remark.
 * @property {(body: Api.CommentIn) => Promise<unknown>} post
 * @property {(remark: string, text: string) => Promise<unknown>} correct
 * @property {(remark: string) => Promise<unknown>} withdraw
 *
 * @typedef {object} Line A remark, with a tag on it and the dividers after it.
 * @property {Api.Remark} remark
 * @property {TagStyle} [status]
 * @property {{ remark: Api.Remark, status?: TagStyle }[]} [facts] The remarks that are `part_of` it.
 * @property {string[]} [dividers]
 * @property {string} [at] When it was said.
 */

/**
 * Return the `log`, the `composer` and `show()`. A remark is redrawn only if it changes, and the composer never.
 * @param {Session} me @param {Channel} channel
 */
export function createConversation(me, channel) {
  const log = h(".stack.remarks", { role: "log", "aria-label": "Conversation" });
  const composer = createComposer(channel);
  /** @type {Map<string, HTMLElement>} */
  const rows = new Map();

  /** @param {Api.Remark} remark @param {boolean} mayWrite */
  const renderControls = (remark, mayWrite) => [
    mayWrite && !remark.is_yours && quietButton("Reply", () => composer.replyTo(remark)),
    mayWrite && remark.is_yours && remark.author && quietButton("Correct", () => correct(me, remark, channel)),
    remark.is_yours && quietButton("Withdraw", () => withdraw(me, remark, channel)),
    channel.renderActions?.(remark),
  ];

  /** @param {Line[]} lines @param {string[]} people In the order of their colours. @param {boolean} mayWrite */
  const show = (lines, people, mayWrite) => {
    const remarks = new Map(
      lines.flatMap((line) => [line, ...(line.facts ?? [])]).map(({ remark }) => [remark.id, remark]),
    );
    for (const [id, row] of rows) {
      if (remarks.has(id) && !remarks.get(id).part_of) continue;
      row.remove();
      rows.delete(id);
    }
    for (const [position, line] of lines.entries()) {
      const { id, author, replies_to } = line.remark;
      const [index, answered] = [people.indexOf(author), replies_to.map((each) => remarks.get(each))];
      if (!rows.has(id)) rows.set(id, h(".stack"));
      const row = rows.get(id);
      row.classList.toggle("continued", continuesTurn(lines[position - 1], line));
      if (log.children[position] !== row) log.insertBefore(row, log.children[position] ?? null);
      redraw(row, [line, index, answered, mayWrite], () => [
        renderRemark(line, { index, answered }, (remark) => renderControls(remark, mayWrite)),
        line.dividers?.map((text) => h("p.divider", text)),
      ]);
    }
    composer.element.hidden = !mayWrite;
    composer.refresh(remarks);
  };
  return { log, composer: composer.element, show };
}

/**
 * The quotes of one twin share a bubble.
 * @param {Line | undefined} before @param {Line} line
 */
function continuesTurn(before, { remark }) {
  if (!before || before.dividers?.length || !remark.author) return false;
  return [before.remark, remark].every(
    (each) => each.voice === "twin" && !each.text && each.author === remark.author && !each.is_withdrawn,
  );
}

/** @param {string} text */
const textBox = (text = "") =>
  h("textarea", { name: "text", rows: 3, maxlength: MAX_LENGTH, required: true, dir: "auto" }, text);

/** @param {Channel} channel */
function createComposer(channel) {
  const [box, reference] = [textBox(), h(".replying")];
  /** @type {Api.Remark} */
  let answered;
  /** @param {Api.Remark} [remark] */
  const setAnswered = (remark) => {
    answered = remark;
    redraw(
      reference,
      remark,
      () => remark && [h("span.reference", describeReply(remark)), quietButton("Cancel reply", () => setAnswered())],
    );
  };
  const send = async () => {
    const text = box.value;
    await channel.post({ text, replies_to: answered?.id });
    if (box.value === text) box.value = "";
    setAnswered();
  };
  /** @param {Api.Remark} remark */
  const replyTo = (remark) => {
    setAnswered(remark);
    box.focus();
  };
  /** @param {Map<string, Api.Remark>} remarks */
  const refresh = (remarks) => setAnswered(remarks.get(answered?.id));
  const element = form(
    send,
    reference,
    field(`Your ${channel.noun}`, box, channel.notice),
    actions(h("button", `Post ${channel.noun}`)),
  );
  return { element, replyTo, refresh };
}

/** @param {Session} me @param {Api.Remark} remark @param {Channel} channel */
function correct(me, remark, channel) {
  const isTwin = remark.voice === "twin";
  /** @param {Fields} data */
  const save = async (data) => {
    await channel.correct(remark.id, data.get("text"));
    await offerEntryEdits(me, remark.sources);
  };
  openFormDialog(
    isTwin ? "Correct your twin" : `Correct your ${channel.noun}`,
    save,
    h("p", "The remark is withdrawn, and your words are posted instead."),
    field("What you want to say", textBox(remark.text || remark.quotes.join(" ")), channel.notice),
    submitButton("Post correction"),
  );
}

/** @param {Session} me @param {Api.Remark} remark @param {Channel} channel */
function withdraw(me, remark, channel) {
  const save = async () => {
    await channel.withdraw(remark.id);
    await offerEntryEdits(me, remark.sources);
  };
  openFormDialog(
    "Withdraw this remark?",
    save,
    h("p", channel.withdrawal),
    actions(h("button.primary.bad", "Withdraw remark")),
  );
}
