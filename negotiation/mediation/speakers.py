"""The mediator's choice of the next speaker. It depends only on the turns so far, so it survives a restart."""

from collections.abc import Sequence
from typing import NamedTuple

from parley.ballots import Move
from parley.debate import MEDIATOR


class PastTurn(NamedTuple):
    """Who was called, and the moves that the room accepted from them."""

    speaker: str
    moves: Sequence[Move]


def select_speaker(order: Sequence[str], turns: Sequence[PastTurn], max_turns: int, ballot: set[str]) -> str | None:
    """Call everybody once, and then only those for whom something has come up since their last turn.

    Args:
        order: The speakers, including the mediator.
        turns: The turns on the current version of the proposal.
        max_turns: The limit for each speaker.
        ballot: The IDs of the options that have been scored. Any other draft is answered by the next ballot.

    Returns:
        The next speaker, or None if nobody can have a new move.
    """
    spoken = {speaker: [at for at, turn in enumerate(turns) if turn.speaker == speaker] for speaker in order}
    moves = [move for turn in turns for move in turn.moves]
    met = {move.commitment.need for move in moves if move.commitment}
    drafts = {move.package for move in moves if move.speaker == MEDIATOR}

    def calls_for(move: Move, speaker: str) -> bool:
        if speaker == MEDIATOR:
            return move.kind == "object" and (move.option is None or move.option in drafts)
        return move.need.key not in met if move.need else move.kind == "ask" or move.package in ballot

    def is_due(speaker: str) -> bool:
        own = spoken[speaker]
        return not own or any(calls_for(move, speaker) for turn in turns[own[-1] + 1 :] for move in turn.moves)

    due = (speaker for speaker in order if len(spoken[speaker]) < max_turns and is_due(speaker))
    return min(due, key=lambda speaker: len(spoken[speaker]), default=None)


def select_bargainer(order: Sequence[str], turns: Sequence[PastTurn], max_turns: int) -> str | None:
    """Alternate between two people until both are silent or `max_turns` have been taken in all."""
    has_stalled = len(turns) >= 2 and not any(turn.moves for turn in turns[-2:])
    return None if has_stalled or len(turns) >= max_turns else order[len(turns) % 2]
