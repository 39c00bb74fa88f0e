// The reader's own ballot in a room. Updates of the room keep what they have entered.

import { get, put } from "../lib/api.js";
import { fill, h } from "../lib/dom.js";
import { actions, createFoldedCard, form, quietButton, tag, toast } from "../lib/widgets.js";
import { acceptBallot, createBallot, describeSending } from "./ballot.js";
import { announceChange } from "./status.js";
import { openVoteDialog } from "./vote.js";

const ANSWERED = { you: "Accepted", twin: "Your twin has answered" };

/**
 * Whether the room takes the reader's vote without their reopening it.
 * @param {Room} state
 */
export function wantsVote({ status, closed_by, result, me }) {
  if (status !== "closed") return status === "open";
  const isAsked = result.questions.some(
    ({ person, kind }) => person === me.uid && ["opinion", "rating"].includes(kind),
  );
  return closed_by === "twins" && (isAsked || !result.winner);
}

/**
 * Whether a card asks the reader in the ballot's place. In an open room, their first answer is the whole ballot.
 * @param {Room} state
 */
export function showsCard({ rounds, result, has_answered, me }) {
  const hasCard = result?.questions.some(({ person, kind }) => person === me.uid && kind === "rating");
  return Boolean(hasCard) && (rounds.some(({ closed_by }) => closed_by === "twins") || has_answered);
}

/** Return the `element`, `update(state)` and `unfold()`. */
export function createOwnBallot() {
  const send = h("button.primary", "Send my answer");
  const progress = h("span");
  const ballot = createBallot(() => fill(send, describeButton()));
  /** @type {Room} */
  let current;
  const describeButton = () => {
    if (current.status === "open") return describeSending(ballot);
    return wantsVote(current) ? "Send my answer" : "Reopen and send my answer";
  };

  /** @param {Api.VoteIn} vote */
  const cast = async (vote) => {
    const body = { ...vote, reopen: !wantsVote(current) };
    await put("/rooms/{id}/votes/{uid}", { id: current.room_id, uid: current.me.uid, body }).finally(announceChange);
    ballot.clearIdeas();
    toast("Your answer is in.");
  };
  const giveScores = () => {
    const version = ballot.getVersion();
    openVoteDialog(current, (vote) => cast({ ...vote, version }));
  };
  const scores = quietButton("Give exact scores", giveScores);
  const submit = async () => {
    if (current.status !== "open" || !ballot.isLeftToTwin()) return cast(ballot.read());
    await acceptBallot(current.room_id, current.me.uid, ballot.getVersion()).finally(announceChange);
    await update(current); // The room itself may not change.
  };
  const voting = form(submit, ballot.element, actions(send, scores));
  const card = createFoldedCard([h("h2", "Your answer"), " ", progress], voting);

  /** @param {Room} state */
  const update = async (state) => {
    current = state;
    const { me, room_id, voted, config } = state;
    if (!state.isParticipant || !(wantsVote(state) || state.may_reopen)) return card.present(false, false);
    const paper = await get("/rooms/{id}/ballots/{uid}", { id: room_id, uid: me.uid });
    if (state !== current) return;
    ballot.show(paper, config.proposal.timezone);
    fill(
      progress,
      voted.includes(me.uid) ? renderProgress(paper) : paper.answered_by && tag(ANSWERED[paper.answered_by], "good"),
    );
    const isAwaited =
      paper.answered_by !== "you" || (voted.includes(me.uid) && paper.proposal && !paper.proposal.answer);
    card.present(!ballot.isEmpty(), wantsVote(state) && Boolean(isAwaited) && !showsCard(state));
  };
  return { element: card.element, update, unfold: card.unfold };
}

/** @param {Api.OwnBallot} paper */
function renderProgress({ sections, proposal }) {
  if (proposal && !proposal.answer) return tag("Proposal not answered", "fair");
  const open = sections
    .flatMap(({ rows }) => rows)
    .filter(({ answer, suggested, option }) => !answer && !suggested && !option.attributes.stands_for);
  return open.length ? tag(`${open.length} not answered`, "fair") : tag("Sent", "good");
}
