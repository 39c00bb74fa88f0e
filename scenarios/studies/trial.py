"""What a study keeps of one room, and what its metrics are given."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Self

from parley.ballots import CountedBallot
from parley.messages import Message
from parley.options import Option
from parley.rooms.debate import Text
from scenarios.simulation.room import RoomRun


@dataclass(frozen=True)
class Trial:
    """One finished room.

    Attributes:
        outcome: Such as `decided`, `tied` or `no_quorum`.
        winner: The winning option's label, or "".
        utilities: What the winner is really worth to each participant, from 0 to 1. All 0 without a winner.
        ballots: By person, their reported ratings on the `options`, with the vetoes that passed the audit.
        messages: The positions and replies, in order.
        text: The mediator's text, if it passed the check and words the result.
        llm_failures: The number of positions, ballots and texts for which the LLM gave no usable answer.
    """

    outcome: str
    winner: str
    utilities: Sequence[float]
    options: Sequence[Option]
    ballots: Mapping[str, CountedBallot]
    messages: Sequence[Message]
    text: Text | None
    llm_failures: int

    @classmethod
    def from_run(cls, run: RoomRun, utilities: Sequence[float]) -> Self:
        """Read a room's journal."""
        return cls(
            outcome=run.verdict.outcome,
            winner=run.verdict.winner.label if run.verdict.winner else "",
            utilities=utilities,
            options=run.history.current.options,
            ballots=run.ballots,
            messages=run.history.debate.list_messages(),
            text=run.history.debate.find_text(run.verdict.winner),
            llm_failures=run.llm_failures,
        )
