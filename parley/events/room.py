"""The events of a room's stream, in the order in which they usually occur."""

from typing import Literal

from parley.ballots import Absence, Ballot, CountedBallot, Move, ProposalVersion, SealedCandidates
from parley.context import ProjectContext
from parley.cost import Cost
from parley.debate import StopReason
from parley.errors import LlmFailure
from parley.events.base import Event
from parley.minutes import Minutes
from parley.options import Candidate
from parley.plan_findings import PlanAdvice
from parley.questions import Issue
from parley.results import Result
from parley.rooms.config import RoomConfig
from parley.rooms.lifecycle import CloseReason
from parley.rooms.pool import Pool
from parley.rooms.submissions import Submission

ActionStatus = Literal["accepted", "done"]


class RoomOpened(Event):
    """The first event of every room. It starts round 1."""

    kind: Literal["opened"] = "opened"
    config: RoomConfig


class ContextRead(Event):
    """The project's rules for this question, if they differ from those that the room knew."""

    kind: Literal["project_context"] = "project_context"
    context: ProjectContext


class CandidatesProposed(Event):
    """A twin's candidates for the open issues."""

    kind: Literal["candidates"] = "candidates"
    proposed: SealedCandidates


class SlateDrafted(Event):
    """The mediator's `candidates`, by issue name, for the open issues on which people have too few ideas."""

    kind: Literal["slate"] = "slate"
    candidates: dict[str, tuple[Candidate, ...]]
    llm_failure: LlmFailure | None = None


class CandidatesParsed(Event):
    """The `issues` whose added candidates state times or prices, as the parser read them."""

    kind: Literal["parsed"] = "parsed"
    issues: tuple[Issue, ...]


class BallotCast(Event):
    """A twin's ratings on all candidates."""

    kind: Literal["position"] = "position"
    position: Ballot


class PoolBuilt(Event):
    """The options are put to the vote."""

    kind: Literal["pool"] = "pool"
    pool: Pool


class BallotCounted(Event):
    """A twin's ballot, with its person's own input applied."""

    kind: Literal["ballot"] = "ballot"
    ballot: CountedBallot


class TwinAbsent(Event):
    """A twin gave no valid answer in time."""

    kind: Literal["absence"] = "absence"
    absence: Absence


class BallotsUnsealed(Event):
    """Everybody has voted or is absent."""

    kind: Literal["unsealed"] = "unsealed"


class MoveMade(Event):
    """A valid move in the debate, with the name of its speaker even if that is secret."""

    kind: Literal["move"] = "move"
    move: Move


class TurnTaken(Event):
    """One call to a speaker, even a silent one. It keeps a resumed room from calling again.

    Attributes:
        version: The version of the proposal that was being debated.
        moves: The numbers of the round's moves that it produced, from 1.
        restated: The speaker only repeated moves from before a recount.
        cues: Hashes and IDs of what it was called for. None of them calls it again. Never publish them.
        met_outage: The speaker said nothing, because the LLM was unavailable.
    """

    kind: Literal["turn"] = "turn"
    speaker: str
    version: int
    moves: tuple[int, ...]
    restated: bool
    cues: tuple[str, ...] = ()
    cost: Cost
    met_outage: bool = False


class DebateEnded(Event):
    """The debate on the current version of the proposal is over."""

    kind: Literal["debated"] = "debated"
    ended_by: StopReason


class ProposalAmended(Event):
    """The debate changed the proposal, so positions and ballots are collected again."""

    kind: Literal["version"] = "version"
    version: ProposalVersion


class VotesTallied(Event):
    """The result of the round's count, before the room commits to it."""

    kind: Literal["tally"] = "tally"
    verdict: Result


class RoundFailed(Event):
    """An internal error: the API's error `code` and the exception's type, but no message or user text."""

    kind: Literal["failure"] = "failure"
    code: str
    error: str


class ResultReached(Event):
    """The result of one round. Only one that closes the room, as `closed_by` says, is a decision.

    The journal refuses it if a submission follows the stream version `checked_version`. If it `awaits_record`,
    a `RecordWritten` follows.
    """

    kind: Literal["verdict"] = "verdict"
    round: int = 1
    verdict: Result
    closed_by: CloseReason | None = None
    checked_version: int | None = None
    awaits_record: bool = False


class PlanAdvised(Event):
    """An LLM's changes and additions to a plan. Without `advice`, the review has quotes and templates."""

    kind: Literal["plan_advice"] = "plan_advice"
    advice: PlanAdvice | None = None


class RecordWritten(Event):
    """An LLM's part of the decision record. Without `minutes`, the record quotes the conversation."""

    kind: Literal["record"] = "record"
    minutes: Minutes | None = None


class ActionRecorded(Event):
    """What was done about the decision. `person` recorded it; None stands for a program."""

    kind: Literal["action"] = "action"
    status: ActionStatus
    note: str = ""
    person: str | None = None


class SupersessionConfirmed(Event):
    """The organiser said whether the room's result `replaces` a decision that voters were warned of, or its `item`."""

    kind: Literal["supersession"] = "supersession"
    decision: str
    item: int | None = None
    replaces: bool


class Submitted(Event):
    """An input from outside the room. It counts from the next round.

    The journal refuses it if the room has closed since the stream version `checked_version`.
    """

    kind: Literal["submission"] = "submission"
    submission: Submission
    checked_version: int | None = None


class RoundStarted(Event):
    """A round after the first.

    Attributes:
        number: From 2.
        input_version: It includes the submissions up to this stream version.
        incremental: It keeps the candidates and the debate of the round before.
        is_afresh: Something has been taken back, so it repeats nothing that was said in earlier rounds.
    """

    kind: Literal["round"] = "round"
    number: int
    input_version: int
    incremental: bool = False
    is_afresh: bool = False


RoomEvent = (
    RoomOpened
    | ContextRead
    | CandidatesProposed
    | SlateDrafted
    | CandidatesParsed
    | BallotCast
    | PoolBuilt
    | BallotCounted
    | TwinAbsent
    | BallotsUnsealed
    | MoveMade
    | TurnTaken
    | DebateEnded
    | ProposalAmended
    | VotesTallied
    | RoundFailed
    | ResultReached
    | PlanAdvised
    | RecordWritten
    | ActionRecorded
    | SupersessionConfirmed
    | Submitted
    | RoundStarted
)
