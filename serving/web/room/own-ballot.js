// The reader's own ballot in a room. Updates of the room keep what they have entered.

import { get, put } from "../lib/api.js";
import { fill, h } from "../lib/dom.js";
import { actions, createFoldedCard, form, quietButton, tag, toast } from "../lib/widgets.js";
import { createBallot } from "./ballot.js";
import { announceChange } from "./status.js";
import { openVoteDialog } from "./vote.js";

/**
 * Whether the room takes the reader's vote without their reopening it.
 * @param {Room} state
 */
function wantsVote({ status, closed_by, result, me }) {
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
export function showsCard({ history, result, voted, me }) {
  const hasCard = result?.questions.some(({ person, kind }) => person === me.uid && kind === "rating");
  return Boolean(hasCard) && (history.some(({ closed_by }) => closed_by === "twins") || voted.includes(me.uid));
}

/** Return the `element`, `update(state)` and `unfold()`. */
export function createOwnBallot() {
  const ballot = createBallot();
  const [send, progress] = [h("button.primary", "Send my answer"), h("span")];
  /** @type {Room} */
  let current;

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
  const voting = form(() => cast(ballot.read()), ballot.element, actions(send, scores));
  const card = createFoldedCard([h("h2", "Your answer"), " ", progress], voting);

  /** @param {Room} state */
  const update = async (state) => {
    current = state;
    const { me, room_id, voted, config } = state;
    if (!state.isParticipant || !(wantsVote(state) || state.may_reopen)) return card.present(false, false);
    fill(send, wantsVote(state) ? "Send my answer" : "Reopen and send my answer");
    const paper = await get("/rooms/{id}/ballots/{uid}", { id: room_id, uid: me.uid });
    if (state !== current) return;
    ballot.show(paper, config.proposal.timezone);
    const hasVoted = voted.includes(me.uid);
    fill(progress, hasVoted && renderProgress(paper));
    const isAwaited = !hasVoted || (Boolean(paper.proposal) && !paper.proposal.answer);
    card.present(!ballot.isEmpty(), wantsVote(state) && isAwaited && !showsCard(state));
  };
  return { element: card.element, update, unfold: card.unfold };
}

/** @param {Api.OwnBallot} paper */
function renderProgress({ sections, proposal }) {
  if (proposal && !proposal.answer) return tag("Proposal not answered", "fair");
  const open = sections
    .flatMap(({ rows }) => rows)
    .filter(({ answer, suggested, option }) => !answer && suggested !== "no" && !option.attributes.stands_for);
  return open.length ? tag(`${open.length} not answered`, "fair") : tag("Sent", "good");
}
