// The reader's own ballot in a room, and their objection. Updates of the room keep what they have entered.

import { textBox } from "../conversation/conversation.js";
import { Problem, get, post, put } from "../lib/api.js";
import { fill, h } from "../lib/dom.js";
import { actions, createFoldedCard, field, form, quietButton, tag, toast } from "../lib/widgets.js";
import { acceptBallot, createBallot, describeSending, renderDelegation } from "./ballot.js";
import { isDebating } from "./debate.js";
import { ASKED_AGAIN, isProposed } from "./response.js";
import { announceChange } from "./status.js";
import { openVoteDialog } from "./vote.js";

const MAX_REASON = 2000; // characters
const ANSWERED = { agreed: "Agreed", accepted: "Accepted", delegated: "Left to your twin" };

/**
 * Return the `element`, `update(state)`, `unfold()`, `object()` and `isInUse()`.
 * @param {Room} first
 */
export function createOwnBallot(first) {
  const ids = { id: first.room_id, uid: first.me.uid };
  let current = first;
  let isInUse = false;

  const send = h("button.primary", "Send my answer");
  const progress = h("span");
  const askedAgain = h("p.asked-again", ASKED_AGAIN);
  const delegation = renderDelegation(ids.id, ids.uid);
  const { objection, reason } = createObjection();
  const ballot = createBallot(() => fill(send, describeButton()));
  ballot.element.addEventListener("click", () => (isInUse = true));

  const describeButton = () => {
    if (current.status !== "open") return "Reopen and send my answer";
    return objection.hidden ? describeSending(ballot) : "Send my objection";
  };
  const finish = () => {
    isInUse = false;
    objection.hidden = true;
    card.element.open = false;
    fill(send, describeButton());
  };

  /** @param {Api.VoteIn} vote */
  const cast = async (vote) => {
    const body = { ...vote, reopen: current.status !== "open" };
    await put("/rooms/{id}/votes/{uid}", { ...ids, body }).finally(announceChange);
    ballot.clearIdeas();
    toast("Your answer is in.");
  };
  const sendObjection = async () => {
    const text = reason.value.trim();
    if (ballot.isMarked()) {
      await cast({ ...ballot.read(), why: text || null, post_why: true });
    } else if (text) {
      await postObjection(ids.id, ids.uid, text).finally(announceChange);
    } else {
      throw new Problem({ detail: "Say what should change, or mark an option." });
    }
    reason.value = "";
  };
  const submit = () => {
    if (!objection.hidden) return sendObjection();
    if (current.status !== "open" || !ballot.isLeftToTwin()) return cast(ballot.read());
    return acceptBallot(ids.id, ids.uid, ballot).finally(announceChange);
  };
  const giveScores = () => {
    const version = ballot.getVersion();
    openVoteDialog(current, (vote) => cast({ ...vote, version }).then(finish));
  };

  const buttons = actions(send, delegation, quietButton("Give exact scores", giveScores));
  const voting = form(() => submit().then(finish), askedAgain, objection, ballot.element, buttons);
  const card = createFoldedCard([h("h2", "Your answer"), " ", progress], voting);

  const object = () => {
    isInUse = true;
    objection.hidden = false;
    fill(send, describeButton());
    card.unfold();
    reason.focus({ preventScroll: true });
    card.element.scrollIntoView();
  };

  /** @param {Room} state */
  const update = async (state) => {
    const { status, response, config } = state;
    if (response !== current.response && response in ANSWERED) finish();
    current = state;
    if (!state.isParticipant || !(status === "open" || state.may_reopen)) return card.present(false, false);
    const paper = await get("/rooms/{id}/ballots/{uid}", ids);
    if (state !== current) return;

    const isAwaited = status === "open" && response === "none" && !isProposed(state);
    const lacksOpinions = state.closed_by === "twins" && !state.winner;
    askedAgain.hidden = !(isAwaited && state.is_asked_again);
    delegation.hidden = !isAwaited;
    ballot.show(paper, config.proposal.timezone);
    fill(progress, renderProgress(response, paper));
    const isTooEarly = isDebating(state) && !state.result;
    card.present(!ballot.isEmpty(), (isAwaited && !isTooEarly) || isInUse || lacksOpinions);
  };
  return { element: card.element, update, unfold: card.unfold, object, isInUse: () => isInUse };
}

/** The hidden field that "Object" opens, and its text box. */
export function createObjection() {
  const reason = textBox("", { required: false, rows: 2, maxlength: MAX_REASON });
  const objection = field("What should change?", reason, "Optional. Everybody in this room sees it with your name.");
  objection.hidden = true;
  return { objection, reason };
}

/** @param {string} id The room's. @param {string} person @param {string} text */
export async function postObjection(id, person, text) {
  await post("/rooms/{id}/messages", { id, body: { text, person } });
  toast("Your comment is posted. It is not a vote.");
}

/** @param {Room["response"]} response @param {Api.OwnBallot} paper */
function renderProgress(response, { sections }) {
  if (response === "none") return null;
  if (response !== "voted") return tag(ANSWERED[response], "good");
  const open = sections
    .flatMap(({ rows }) => rows)
    .filter(({ answer, suggested, option }) => !answer && !suggested && !option.attributes.stands_for);
  return open.length ? tag(`${open.length} not answered`, "fair") : tag("Sent", "good");
}
