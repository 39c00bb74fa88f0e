"""A verdict as one reader sees it."""

from datetime import date
from typing import Literal

from pydantic import Field

from parley.context import ContextCheck
from parley.errors import LlmFailure
from parley.options import Option
from parley.outcomes import IneligibleReason, Outcome, PendingReason, QuestionKind, Turnout
from parley.public.ballots import PublicAbsence, PublicVeto
from parley.public.base import Public
from parley.public.moves import PublicClaim, PublicCommitment
from parley.results import Rule


class PublicVetoRecord(Public):
    """A veto against an option, or against a candidate that is in no option."""

    person: str
    option: str
    veto: PublicVeto
    label: str


class PublicCertificate(Public):
    """The figures with which a reader can verify a verdict. Those that follow from hidden ballots are empty.

    Attributes:
        present: The number of ballots cast, of which `quorum` are required.
        tied: The options in a random tie-break.
        struck: Vetoes that failed the audit.
    """

    rule: Rule
    vetoes: tuple[PublicVetoRecord, ...]
    absences: tuple[PublicAbsence, ...]
    quorum: int
    present: int
    seed: int
    tied: tuple[str, ...]
    config_hash: str
    predicted_share: float
    struck: tuple[PublicVetoRecord, ...] = ()


class PublicPendingCheck(Public):
    """Why a verdict is provisional. A doubt about a secret ballot has no `person`."""

    kind: PendingReason
    person: str | None


class PublicQuestionPart(Public):
    """A candidate that a person is asked to confirm or to rate."""

    issue: str
    candidate: str
    label: str
    evidence: tuple[str, ...]


class PublicQuestion(Public):
    """What a room asks a person. Without `answers`, they reply in their own words."""

    id: str
    person: str
    kind: QuestionKind
    text: str
    answers: tuple[str, ...]
    issue: str
    candidate: str
    disputed_evidence: str
    parts: tuple[PublicQuestionPart, ...]


class PublicMember(Public):
    """The result for one item of a `subset` issue, with the visible `scores` (0 to 5) by person."""

    issue: str
    id: str
    label: str
    status: Literal["in", "optional", "out"]
    contested: bool
    scores: dict[str, float]
    vetoed_by: tuple[str, ...]


class PublicRemedy(Public):
    """The smallest change that makes an option feasible: `label` works if `people` relax a constraint."""

    label: str
    people: tuple[str, ...]
    text: str


class PublicIneligible(Public):
    """A candidate of `issue` that cannot win, or a whole option if that is empty."""

    issue: str
    id: str
    label: str
    reason: IneligibleReason


class PublicAttendance(Public):
    """An option that is possible without those who `cannot_come`. If it `misses_others`, their votes are not public."""

    option: str
    label: str
    cannot_come: tuple[str, ...]
    misses_others: bool


class PublicResult(Public):
    """What one reader may know of a round's result. Their summary is written from this."""

    outcome: Outcome
    winner: Option | None
    certificate: PublicCertificate
    turnout: Turnout | None = None
    provisional: bool = False
    best_guess: bool = False
    pending: tuple[PublicPendingCheck, ...] = ()
    without_opinion: tuple[str, ...] = ()
    questions: tuple[PublicQuestion, ...] = ()
    members: tuple[PublicMember, ...] = ()
    ineligible: tuple[PublicIneligible, ...] = ()
    best_attended: tuple[PublicAttendance, ...] = ()
    accepted: PublicAttendance | None = None
    remedy: PublicRemedy | None = None
    round: int = 1
    llm_failure: LlmFailure | None = None
    secret_ballots: int = 0
    ruled_out: tuple[str, ...] = ()
    context: tuple[ContextCheck, ...] = ()
    earlier_decisions: tuple[str, ...] = Field(default=(), description="What a closing does to them, in sentences.")
    claims: tuple[PublicClaim, ...] = ()
    disputed_facts: tuple[str, ...] = ()
    commitments: tuple[PublicCommitment, ...] = ()
    before_debate: str | None = None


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


class VerdictSummary(Public):
    """What to show of a verdict first.

    Attributes:
        decision: The result and how firm it is or, in an open room, what leads and what the room waits for.
        wording: The winner's full text, if it is a written proposal.
        works_for: For how many people the winner works. Empty without a winner.
        why: A few sentences. What makes the verdict provisional comes first.
        assumption: What winning means, if in doubt. The organiser reverses it by changing the room's `goal`.
        next_step: What to do if there is no result.
        for_you: What the reader got and gave up. Nobody else sees it.
        tasks: Who does what, if tasks were assigned.
        timeline: The tasks by date, if they have a period.
    """

    decision: str
    wording: str = ""
    works_for: str = ""
    why: tuple[str, ...] = ()
    assumption: str = ""
    next_step: str = ""
    for_you: str = ""
    tasks: tuple[TaskShare, ...] = ()
    timeline: tuple[DatedTask, ...] = ()

    @property
    def lines(self) -> list[str]:
        """Its texts, in the order in which to show them."""
        texts = (self.decision, self.wording, self.works_for, *self.why, self.assumption, self.next_step, self.for_you)
        return list(filter(None, texts))


class PublicVerdict(PublicResult):
    """The result of one round, in figures and in words.

    Attributes:
        provisional: The winner may be impossible for somebody. `pending` says why.
        best_guess: Plausible errors in the twins' guesses would change the winner.
        secret_ballots: The number of ballots that are hidden from the reader. They veto what is `ruled_out`.
        best_attended: If no time suits everybody, what the organiser may accept. The winner is then `accepted`.
        before_debate: If the debate changed the result, the label of the first ballot's winner, or "" if it had none.
        changed: What differs from the previous decision, and why.
        open_questions: What has to be answered before a provisional result is firm.
    """

    summary: VerdictSummary
    open_questions: tuple[str, ...] = ()
    explanation: str
    changed: str = ""
