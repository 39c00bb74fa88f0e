"""What a study keeps of one room, and what its metrics are given."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple, Self

import numpy as np
from numpy.typing import NDArray

from negotiation.state import RoomHistory, RoundRecord
from parley.ballots import Move
from parley.options import Option
from scenarios.simulation.room import RoomRun


class ScoreSheet(NamedTuple):
    """Everybody's sealed ballots on one version of a proposal.

    Attributes:
        people: The voters' IDs, sorted.
        options: The options, sorted by ID.
        scores: Reported scores from 0 to 5, with shape (people, options).
        vetoes: The vetoes that passed the audit, with the same shape.
    """

    people: Sequence[str]
    options: Sequence[Option]
    scores: NDArray[np.float64]
    vetoes: NDArray[np.bool_]


@dataclass(frozen=True)
class Trial:
    """One finished room.

    Attributes:
        outcome: Such as `decided`, `tied` or `no_quorum`.
        winner: The winning option's label, or "".
        messages: The number of positions, ballots and turns that were sent.
        utilities: What the winner is really worth to each participant, from 0 to 1. All 0 without a winner.
        ballots: One sheet per version of the proposal. The last one decided.
        moves: The debate, in order.
        llm_failures: The number of positions and lists of candidates for which the LLM gave no answer.
    """

    outcome: str
    winner: str
    messages: int
    utilities: Sequence[float]
    ballots: Sequence[ScoreSheet] = ()
    moves: Sequence[Move] = ()
    llm_failures: int = 0

    @classmethod
    def from_run(cls, run: RoomRun, utilities: Sequence[float]) -> Self:
        """Read a room's journal."""
        record, verdict = RoomHistory(run.events).current, run.verdict
        return cls(
            outcome=verdict.outcome,
            winner=verdict.winner.label if verdict.winner else "",
            messages=run.messages,
            utilities=utilities,
            ballots=[_read_sheet(each) for each in (*record.earlier, record)],
            moves=run.moves,
            llm_failures=run.llm_failures,
        )


def _read_sheet(record: RoundRecord) -> ScoreSheet:
    ballots = record.counted
    people, options = sorted(ballots), sorted(record.options, key=lambda option: option.id)
    ratings = [each for person in people for each in sorted(ballots[person].ratings, key=lambda each: each.option)]
    scores = np.array([each.score for each in ratings], float).reshape(len(people), len(options))
    vetoes = np.array([each.veto is not None for each in ratings], bool).reshape(scores.shape)
    return ScoreSheet(people, options, scores, vetoes)
