"""What a speaker is given for one turn of a debate, and what it returns."""

from typing import Literal

from parley.ballots import CountedBallot, IssueRatings, Move, Rating
from parley.cost import Cost
from parley.errors import LlmFailure
from parley.options import Option
from parley.proposals import Proposal
from parley.records import Value
from parley.terms import Need

MEDIATOR = "@mediator"
"""The mediator's name as a speaker. No person can have this ID."""


MAX_MOVES_PER_TURN = 16
MAX_NEW_CANDIDATES = 3

DISLIKED_BELOW = 2.25
"""The score under which a person is against an option. A smaller distance from neutral may be only caution."""

LUKEWARM_BELOW = 3.25
"""Halfway between no opinion and "I like it"."""

type Stage = Literal["opening", "reply", "critique", "closing"]
"""Why a twin is called: to state its position, to answer, to say what the leader must change, or for a last word."""

type RejectionReason = Literal[
    "move_invalid", "move_repeated", "move_without_evidence", "move_not_disclosable", "move_without_mandate",
    "move_against_ballot", "move_against_context", "move_options_closed",
]  # fmt: skip


class MoveRejected(Exception):
    """A move failed a check. It is dropped and counted under `reason`, and the debate goes on."""

    def __init__(self, reason: RejectionReason) -> None:
        super().__init__(reason)
        self.reason = reason


class DebateView(Value):
    """The state of a debate as one speaker may know it.

    Attributes:
        proposal: The current version.
        options: The options of the last sealed ballot.
        leader: The option that would win now, if any.
        moves: The debate so far. Other people's secret moves have no speaker.
        extendable: The names of the issues that take new candidates now.
        version: The number of the current version, from 1.
        is_amended: A move has already made another ballot necessary, so the last one is out of date.
    """

    proposal: Proposal
    options: tuple[Option, ...]
    leader: Option | None = None
    moves: tuple[Move, ...] = ()
    extendable: tuple[str, ...] = ()
    version: int = 1
    is_amended: bool = False

    @property
    def open_needs(self) -> list[Need]:
        """The needs that nobody has offered to meet."""
        met = {move.commitment.need for move in self.moves if move.commitment}
        return [move.need for move in self.moves if move.need and move.need.key not in met]


class Turn(DebateView):
    """A twin's turn to speak.

    Attributes:
        ballot: Its own sealed ballot on `options`.
        ratings: Its own ratings on the candidates.
        stage: Why it is called.
        restate: Its moves from before a recount. If given, it only repeats those that it still stands by.
    """

    ballot: CountedBallot
    ratings: tuple[IssueRatings, ...] = ()
    stage: Stage = "opening"
    restate: tuple[Move, ...] = ()

    def index_ratings(self) -> dict[tuple[str, str], Rating]:
        """Return `ratings` by issue name and candidate ID."""
        return {(each.issue, rating.option): rating for each in self.ratings for rating in each.ratings}


class Speech(Value):
    """The result of one turn. Without moves, the speaker is silent.

    Attributes:
        cost: The LLM usage, which counts towards the debate's token budget.
        llm_failure: Why the speaker says nothing.
    """

    moves: tuple[Move, ...] = ()
    cost: Cost = Cost()
    llm_failure: LlmFailure | None = None


StopReason = Literal["agreement", "no_new_move", "token_budget", "deadline"]
