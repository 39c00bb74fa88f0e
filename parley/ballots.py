"""The types of a decision: a Proposal is the question put to a room, Options are its candidates."""

from collections.abc import Iterable, Sequence
from enum import StrEnum
from typing import Literal

from pydantic import AwareDatetime, Field

from parley.errors import ErrorCode
from parley.identity import PersonId, ProjectId, ProposalId, RoomId, derived_id
from parley.outcomes import Member, Outcome, Question, Remedy, Subgroup
from parley.records import Value


class IssueKind(StrEnum):
    CHOICE = "choice"  # one of several
    SUBSET = "subset"  # some of several: a menu, the fields of a profile
    DAY = "day"  # a time: values carry start and end
    ASSIGNMENT = "assignment"  # who does it: values are the participants


class Candidate(Value):
    """One thing an issue can be decided to be. Times are half open, [start, end).

    `facts`: what was said about it beside its name, "outdoors", "from €55". Under a budget: its `price`; the `ceiling`
    on all prices, where it is itself a budget to choose. A `fallback` is second choice, all else being equal.
    """

    id: str = Field(min_length=1, max_length=128)
    label: str = Field(min_length=1, max_length=300)
    start: AwareDatetime | None = None
    end: AwareDatetime | None = None
    facts: tuple[str, ...] = Field(default=(), exclude_if=lambda facts: not facts)
    price: float | None = Field(default=None, exclude_if=lambda price: price is None)
    ceiling: float | None = Field(default=None, exclude_if=lambda ceiling: ceiling is None)
    fallback: bool = Field(default=False, exclude_if=lambda fallback: not fallback)

    @property
    def described(self) -> str:
        """What wishes and limits are held against."""
        return ", ".join((self.label, *self.facts))


class Issue(Value):
    """One thing to be settled. No candidates: open, the twins propose them. `attendees` empty: everybody's.

    A DAY issue that is open has a window, [not_before, not_after): twins propose whole local days inside it,
    with ids like `2026-06-13` and start and end at the local midnights of the proposal's time zone.
    """

    name: str = Field(min_length=1, max_length=200)
    kind: IssueKind = IssueKind.CHOICE
    candidates: tuple[Candidate, ...] = ()
    attendees: tuple[PersonId, ...] = ()
    not_before: AwareDatetime | None = None
    not_after: AwareDatetime | None = None
    seats: int | None = Field(default=None, ge=1, exclude_if=lambda seats: seats is None)  # of a SUBSET: how many
    personal: bool = Field(default=False, exclude_if=lambda personal: not personal)  # each may leave a member out
    hours: float | None = Field(default=None, gt=0, exclude_if=lambda hours: hours is None)  # a task's effort
    budget: float | None = Field(default=None, exclude_if=lambda budget: budget is None)  # of a set: for all of it

    def concerns(self, person: str) -> bool:
        return not self.attendees or person in self.attendees


class Proposal(Value):
    """The question put to a room, as every twin is told it. `asked_at` is the room's clock at its opening."""

    id: ProposalId
    room: RoomId
    project: ProjectId
    question: str
    issues: tuple[Issue, ...]
    participants: tuple[PersonId, ...]
    asked_at: AwareDatetime
    timezone: str = "UTC"
    context: tuple[str, ...] = ()  # what the project's members may all see
    names: dict[PersonId, str] = Field(default_factory=dict, exclude_if=lambda names: not names)
    hours: dict[PersonId, float] = Field(default_factory=dict, exclude_if=lambda hours: not hours)  # at most, for tasks
    bargaining: bool = Field(default=False, exclude_if=lambda bargaining: not bargaining)  # the talk is of offers

    def called(self, person: str) -> str:
        return self.names.get(person) or person.capitalize()


class Choice(Value):
    """One issue settled one way. More than one candidate only for a SUBSET."""

    issue: str
    candidates: tuple[Candidate, ...]

    @property
    def label(self) -> str:
        return ", ".join([candidate.label for candidate in self.candidates])


class Option(Value):
    """A way to settle the whole proposal. Its id is derived from its choices: the same choices, the same option."""

    id: str
    choices: tuple[Choice, ...]

    @property
    def label(self) -> str:
        return " · ".join([choice.label for choice in self.choices])


def option_id(choices: Iterable[Choice]) -> str:
    """The one id of these choices, whatever order they or their candidates are listed in."""
    settled = (f"{choice.issue}={','.join(sorted(each.id for each in choice.candidates))}" for choice in choices)
    return derived_id("option", *sorted(settled)).hex


def make_option(choices: Iterable[Choice]) -> Option:
    """The option these choices make, under the id they derive."""
    settled = tuple(choices)
    return Option(id=option_id(settled), choices=settled)


class Veto(Value):
    """Why an option cannot be accepted. The room learns kind, id and one line; never the quote."""

    kind: Literal["dealbreaker", "calendar"]
    evidence_id: str
    reason: str = Field(max_length=200)
    late: bool = Field(default=False, exclude_if=lambda late: not late)  # its evidence is younger than the room
    doubt: float = Field(default=0, ge=0, lt=1, exclude_if=lambda doubt: not doubt)  # the chance that it was misread


class Stance(Value):
    """What one person thinks of one option (or of one candidate of one issue).

    `score` is 0..5, 2.5 is "no opinion"; `confidence` 0..1; `cost` is what accepting costs the person, in the
    units of their own calendar, and counts only in rooms with the least-cost rule.
    `reasons` are one-liners fit for the room; `unknowns` name what the twin would have to ask its person.
    """

    option: str
    score: float = Field(ge=0, le=5)
    confidence: float = Field(ge=0, le=1)
    reasons: tuple[str, ...] = ()
    evidence: tuple[str, ...] = ()
    unknowns: tuple[str, ...] = ()
    veto: Veto | None = None
    cost: float | None = None
    predicted: bool = False  # a guess at the person, as sure as `confidence`: counted, but no opinion
    engaged: bool = Field(default=False, exclude_if=lambda engaged: not engaged)  # by a habit, or a veto that gave way

    @property
    def is_opinion(self) -> bool:
        return not self.predicted and (self.score != NO_OPINION or self.veto is not None or bool(self.cost))

    struck: Veto | None = Field(default=None, exclude_if=lambda veto: veto is None)  # a veto without evidence
    gave_way: Veto | None = Field(default=None, exclude_if=lambda veto: veto is None)  # in doubt, and nothing was left


NO_OPINION = 2.5


def score_of_set(scores: Sequence[float]) -> float:
    """What several things taken together are worth to one person, 0..5 from the members' scores.

    One thing is worth its score. Of several a person needs only some: liked ones add up with diminishing returns,
    so a set with something for everybody beats one dish that suits most. What leaves them indifferent takes nothing
    away; what they dislike counts half, as they can pass by it. (A mean instead would punish every addition, and
    the best alone would let a set be filled with what somebody else dislikes.)
    """
    if len(scores) < 2:
        return scores[0] if scores else NO_OPINION
    content = discontent = 1.0
    for score in sorted(scores):
        moved = (score - NO_OPINION) / NO_OPINION
        content *= 1.0 - max(0.0, moved)
        discontent *= 1.0 - max(0.0, -moved) / 2
    return NO_OPINION + NO_OPINION * (discontent - content)


class IssueStance(Value):
    """A person's stances on the candidates of one issue, before any option is composed."""

    issue: str
    stances: tuple[Stance, ...]  # Stance.option is the candidate's id


class Reservation(Value):
    """The score of a whole option below which a person walks away, and where they said so."""

    score: float = Field(ge=0, le=5)
    evidence_id: str


class Position(Value):
    """What a twin brings into one room: candidates it adds to open issues, what it thinks of all, up to 3 options.

    A room asks twice: with open issues, for `candidates`; with everybody's filled in, for `stances` and `proposals`.
    """

    person: PersonId
    candidates: dict[str, tuple[Candidate, ...]] = Field(default_factory=dict)
    stances: tuple[IssueStance, ...] = ()
    proposals: tuple[Option, ...] = Field(default=(), max_length=3)
    importance: dict[str, float] = Field(default_factory=dict)  # issue -> weight, sums to 1
    hours: float | None = Field(default=None, ge=0)  # the most the person has for tasks, by their own word
    reservation: Reservation | None = None


BallotRound = Literal["sealed", "revision"]


class ScoreChange(Value):
    """A revised score names the evidence that is new: something heard in this room."""

    option: str
    before: float
    after: float
    because: str  # an evidence id that was disclosed in the talk


class Ballot(Value):
    person: PersonId
    round: BallotRound
    stances: tuple[Stance, ...]
    changes: tuple[ScoreChange, ...] = ()
    predicted: bool = False  # cast on an unknown the twin could not ask its person about
    own: bool = False  # the person's own vote or answer is in it
    members: tuple[IssueStance, ...] = ()  # on each member of the sets that are asked for

    def stance(self, option: str) -> Stance | None:
        return next((stance for stance in self.stances if stance.option == option), None)

    @property
    def choice(self) -> str:
        """The option this ballot puts first: highest score, then lowest id; "" when it accepts none."""
        allowed = [stance for stance in self.stances if stance.veto is None]
        return min(allowed, key=lambda stance: (-stance.score, stance.option)).option if allowed else ""


class Absence(Value):
    """A missing answer: it costs quorum, it is never a vote."""

    person: PersonId
    phase: str
    code: ErrorCode
    reason: str


MoveKind = Literal["open", "support", "object", "concede", "ask", "offer", "accept", "pass"]


class Move(Value):
    """One thing said in the talk: typed, and readable. `evidence` are ids only."""

    speaker: str
    kind: MoveKind
    option: str | None = None
    text: str = Field(max_length=600)
    evidence: tuple[str, ...] = ()
    candidates: tuple[str, ...] = ()  # ids of what is objected to, where it is parts of options and not a whole one
    against: dict[str, str] = Field(default_factory=dict)  # of an objection: each option it rules out -> the evidence


Rule = Literal["star", "schulze", "approval", "least_cost"]


class Winners(Value):
    """Who would have won under each rule; None where the rule names none."""

    star: str | None
    schulze: str | None
    approval: str | None
    condorcet: str | None
    least_cost: str | None = None  # None also where nobody named a cost


class Flip(Value):
    """`option` would have won had `people` swapped their marks for it and the winner, stayed away, or not vetoed."""

    by: Literal["swap", "absence", "veto"]
    people: tuple[PersonId, ...]
    option: str
    text: str


class Regret(Value):
    """Points (or cost units) between a person's own best possible option and the winner."""

    person: PersonId
    points: float
    own_best: str | None


class VetoRecord(Value):
    """A veto as the certificate keeps it. `option` is an option's id, or a candidate's if no option has it."""

    person: PersonId
    option: str
    veto: Veto
    label: str = ""  # what the option is called


class Prediction(Value):
    """A score that was counted although it is a guess at its person, and how sure their twin was, 0..1."""

    person: PersonId
    option: str
    score: float
    confidence: float


class Certificate(Value):
    """What every result says about itself, so that a stranger can check it."""

    rule: Rule
    winners: Winners
    contested: bool  # the rules do not agree
    margin: float  # runoff votes (star), pairwise (schulze), approvals, or cost to the next best
    vetoes: tuple[VetoRecord, ...]
    absences: tuple[Absence, ...]
    quorum: int
    present: int
    pareto: bool | None  # None: there is no winner
    dominated_by: str | None  # the witness: an option of the pool nobody likes less and somebody likes more
    regrets: tuple[Regret, ...]
    seed: int
    lot: tuple[str, ...]  # options that were tied and drawn among; empty: no lot was drawn
    charter_hash: str
    predicted_share: float
    predictions: tuple[Prediction, ...] = ()
    flips: tuple[Flip, ...] = ()
    struck: tuple[VetoRecord, ...] = ()  # vetoes that did not count: their person's memory does not bear them out
    gave_way: tuple[VetoRecord, ...] = ()  # vetoes in doubt that did not count, since nothing else was left


class Verdict(Value):
    """How one count of a room ended. From the second `count` on, `changed` tells what is different, and why."""

    outcome: Outcome
    winner: Option | None
    explanation: str
    certificate: Certificate
    provisional: bool = False  # the winner may be impossible for somebody, who has not said otherwise
    without_opinion: tuple[PersonId, ...] = ()
    questions: tuple[Question, ...] = ()
    members: tuple[Member, ...] = ()
    remedy: Remedy | None = None
    subgroups: tuple[Subgroup, ...] = ()
    count: int = 1
    changed: str = ""
