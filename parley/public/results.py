"""A count as one reader sees it: their own ballot, the votes cast by hand, coarse totals and the result."""

from datetime import date
from typing import Literal

from parley.context import ContextCheck
from parley.errors import ErrorCode, LlmFailure
from parley.estimates import Basis
from parley.options import Option
from parley.outcomes import IneligibleReason, Outcome, PendingReason, Question, Turnout
from parley.public import Public
from parley.results import Rule


class PublicVeto(Public):
    """Why the reader cannot accept an option."""

    kind: Literal["dealbreaker", "calendar"]
    evidence_id: str


class PublicRating(Public):
    """The reader's `score` (0 to 5, neutral at 2.5) for an option, which may violate the `unknown_constraints`."""

    option: str
    score: float
    confidence: float
    basis: Basis
    evidence: tuple[str, ...]
    veto: PublicVeto | None
    unknown_constraints: tuple[str, ...]


class PublicBallot(Public):
    """The reader's ballot as it was counted. An `own` ballot includes their own vote or answer."""

    person: str
    ratings: tuple[PublicRating, ...]
    own: bool


class OptionTotal(Public):
    """All ballots on one option. `mean_score` (0 to 5) is rounded to `step`, or None if it reveals one."""

    option: str
    ruled_out: bool
    mean_score: float | None = None
    step: float = 0


class GridCell(Public):
    """One person's `score` (0 to 5), and the `answer` of the ballot that it stands for, if any."""

    score: float
    answer: Literal["yes", "if_need_be", "no"] | None


class GridRow(Public):
    """One row of the ballot, with its `votes` by person ID. `issue` is empty for an option scored as a whole."""

    issue: str
    option: str
    label: str
    votes: dict[str, GridCell]
    yes: int
    if_need_be: int
    no: int


class VoteGrid(Public):
    """Who answered what by hand, in a public poll."""

    voters: tuple[str, ...]
    rows: tuple[GridRow, ...]


class PublicAbsence(Public):
    """A twin's failure to cast a ballot."""

    person: str
    code: ErrorCode
    reason: str


class PublicPendingCheck(Public):
    """Why a result is provisional. A doubt has no `person`, unless that is the reader."""

    kind: PendingReason
    person: str | None


class PublicIneligible(Public):
    """A candidate of `issue` that cannot win, or a whole option if that is empty."""

    issue: str
    id: str
    label: str
    reason: IneligibleReason


class PublicTally(Public):
    """How the count was made: from `present` ballots, of which `quorum` are required."""

    rule: Rule
    absences: tuple[PublicAbsence, ...]
    quorum: int
    present: int
    seed: int
    config_hash: str


class PublicMember(Public):
    """The result for one item of a `subset` issue. An `optional` one is offered to those who want it."""

    issue: str
    id: str
    label: str
    status: Literal["in", "optional", "out"]


class PublicAttendance(Public):
    """An option that is possible without those who `cannot_come`. If it `misses_others`, they are not named."""

    option: str
    label: str
    cannot_come: tuple[str, ...]
    misses_others: bool


class TaskShare(Public):
    """One person's part of a task split. `hours` is None unless the effort of all their tasks is known."""

    person: str
    name: str
    tasks: tuple[str, ...]
    hours: float | None = None


class DatedTask(Public):
    """A task that `person` does from `start` to `end`, both included, once the tasks in `after` are finished."""

    task: str
    person: str
    name: str
    hours: float | None = None
    start: date
    end: date
    after: tuple[str, ...] = ()


class PublicResult(Public):
    """The result of one round, as typed values. The record has it in words.

    Attributes:
        provisional: The winner may be impossible for somebody. `pending` says why, and never whose doubt it is.
        best_guess: Plausible errors in the twins' guesses would change the winner.
        questions: What the round asked the reader.
        ruled_out: The labels of what is not possible for somebody.
        best_attended: If no time suits everybody, what the organiser may accept. The winner is then `accepted`.
    """

    round: int
    outcome: Outcome
    winner: Option | None
    certificate: PublicTally
    turnout: Turnout | None = None
    provisional: bool = False
    best_guess: bool = False
    pending: tuple[PublicPendingCheck, ...] = ()
    llm_failure: LlmFailure | None = None
    questions: tuple[Question, ...] = ()
    members: tuple[PublicMember, ...] = ()
    ruled_out: tuple[str, ...] = ()
    ineligible: tuple[PublicIneligible, ...] = ()
    best_attended: tuple[PublicAttendance, ...] = ()
    accepted: PublicAttendance | None = None
    context: tuple[ContextCheck, ...] = ()
    tasks: tuple[TaskShare, ...] = ()
    timeline: tuple[DatedTask, ...] = ()
