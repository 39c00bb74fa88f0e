"""The types that rooms and twins exchange: proposals, options, stances, ballots and verdicts.

A proposal has issues, and each issue has candidates. An option chooses candidates for every issue.
"""

import re
from collections.abc import Iterable, Sequence
from datetime import datetime
from enum import StrEnum
from typing import Any, Literal
from zoneinfo import ZoneInfo

from pydantic import AwareDatetime, Field, model_validator

from parley.attributes import ConstraintStatus, OptionAttributes, RoomRules
from parley.context import ContextCheck, ProjectContext
from parley.errors import ErrorCode
from parley.fallback import Fallback
from parley.identity import PersonId, ProjectId, ProposalId, RoomId, derive_id
from parley.outcomes import Member, Outcome, PendingCheck, Question, Remedy, Subgroup, Turnout, VerdictSummary
from parley.records import Value
from parley.schedule import Interval, Recurrence, list_occurrences
from parley.terms import Claim, Commitment, Need, Term

_VERB_PHRASE = re.compile(r"[a-z]+s (?:up |out )?(?:the|an?|our) ")


class IssueKind(StrEnum):
    """The kind of answer that an issue needs."""

    CHOICE = "choice"  # one of several
    SUBSET = "subset"  # some of several: a menu, the fields of a profile
    DAY = "day"  # a time: values carry start and end
    ASSIGNMENT = "assignment"  # who does it: values are the participants


class Candidate(Value):
    """One possible answer to an issue.

    Attributes:
        start: The start of its time range [start, end), if it has one.
        facts: Details beyond the label, such as "outdoors" or "from €55".
        price: The amount that counts towards a budget.
        ceiling: The limit on the total price, if this candidate is itself a budget to choose.
        fallback: It is a second choice, all else being equal.
    """

    id: str = Field(min_length=1, max_length=128)
    label: str = Field(min_length=1, max_length=300)
    start: AwareDatetime | None = None
    end: AwareDatetime | None = None
    facts: tuple[str, ...] = Field(default=(), exclude_if=lambda facts: not facts)
    price: float | None = Field(default=None, exclude_if=lambda price: price is None)
    ceiling: float | None = Field(default=None, exclude_if=lambda ceiling: ceiling is None)
    fallback: bool = Field(default=False, exclude_if=lambda fallback: not fallback)
    attributes: OptionAttributes = Field(default=OptionAttributes(), exclude_if=lambda each: each == OptionAttributes())

    @property
    def description(self) -> str:
        """The label and facts as one text, which preferences and constraints are matched against."""
        return ", ".join((self.label, *self.facts))

    @property
    def fingerprint(self) -> str:
        """A hash of the description that ignores case and punctuation and is stable across rooms."""
        return derive_id("candidate", "".join(filter(str.isalnum, self.description.casefold())) or self.description).hex

    @property
    def series(self) -> Recurrence | None:
        """Its recurrence if that has dates, unlike a mere "in the evening"."""
        recurrence = self.attributes.recurrence
        return recurrence if recurrence and recurrence.first_day and not self.start else None

    def list_times(self, zone: ZoneInfo, after: datetime | None = None) -> list[Interval]:
        """Return its one time, or the occurrences of its series from `after` on. `zone` is the room's."""
        if self.start and self.end and self.start < self.end:
            return [Interval(start=self.start, end=self.end)]
        return list_occurrences(self.series, after, zone) if self.series else []


MAX_PLAN_ITEMS = 48
PLAN_DATES, PLAN_TOTAL, PLAN_SUM = "dates", "total", "sum"
"""The IDs of the items for a whole plan's time, its stated price, or else the sum of its items' prices."""


class Plan(Value):
    """A whole proposal, which twins judge item by item.

    Attributes:
        text: What the planner wrote.
        items: What people would do, eat or use, then the plan's dates and total price.
        unread: The parts of the text that no twin can check.
        revises: The room of the previous version.
    """

    text: str = ""
    items: tuple[Candidate, ...] = ()
    unread: tuple[str, ...] = ()
    revises: RoomId | None = None
    version: int = 1

    @property
    def contents(self) -> tuple[Candidate, ...]:
        """The items other than the dates and the total."""
        return tuple(each for each in self.items if each.id not in (PLAN_DATES, PLAN_TOTAL, PLAN_SUM))

    @property
    def dates(self) -> Candidate | None:
        """When the whole plan takes place."""
        return self._find_item(PLAN_DATES)

    @property
    def stated_total(self) -> Candidate | None:
        """The price that the planner gave for the whole plan."""
        return self._find_item(PLAN_TOTAL)

    @property
    def total(self) -> Candidate | None:
        """The stated total, or else the sum of the items."""
        return self.stated_total or self._find_item(PLAN_SUM)

    @property
    def time_factor(self) -> int:
        """How many times the usual time a twin gets to judge it."""
        return 1 + len(self.items) // 6

    def _find_item(self, id: str) -> Candidate | None:
        return next((each for each in self.items if each.id == id), None)


class Issue(Value):
    """One question within a proposal, such as the day or the place.

    Attributes:
        candidates: The possible answers. If empty, the issue is open and twins propose them.
        attendees: The people concerned. Empty means all participants.
        not_before: The start of the window of an open `day` issue. Twins propose whole days inside it, in the
            proposal's time zone, with IDs such as `2026-06-13`.
        not_after: The end of that window, exclusive.
        seats: How many candidates a `subset` issue selects.
        personal: Each person may skip items of the selected subset.
        hours: The effort of a task.
        budget: The limit on the total price of a subset.
        subject: What is scored in place of the candidates: the task of an assignment, or the plan of a yes/no issue.
        plan: The items of `subject`, if the issue is a whole proposal. It is then the only issue of its room.
        occasion: The fixed time at which any candidate takes place. Candidates proposed in the room inherit it.
    """

    name: str = Field(min_length=1, max_length=200)
    kind: IssueKind = IssueKind.CHOICE
    candidates: tuple[Candidate, ...] = ()
    attendees: tuple[PersonId, ...] = ()
    not_before: AwareDatetime | None = None
    not_after: AwareDatetime | None = None
    seats: int | None = Field(default=None, ge=1, exclude_if=lambda seats: seats is None)
    personal: bool = Field(default=False, exclude_if=lambda personal: not personal)
    hours: float | None = Field(default=None, gt=0, exclude_if=lambda hours: hours is None)
    budget: float | None = Field(default=None, exclude_if=lambda budget: budget is None)
    subject: Candidate | None = Field(default=None, exclude_if=lambda subject: subject is None)
    plan: Plan | None = Field(default=None, exclude_if=lambda plan: plan is None)
    occasion: Interval | Recurrence | None = Field(default=None, exclude_if=lambda occasion: occasion is None)

    def concerns(self, person: str) -> bool:
        """Return whether the person votes on this issue. Everybody does if it lists no attendees."""
        return not self.attendees or person in self.attendees

    @property
    def is_priced(self) -> bool:
        """Whether it has candidates, and each of them states a price."""
        return bool(self.candidates) and all(each.attributes.prices for each in self.candidates)

    @property
    def is_yes_or_no(self) -> bool:
        """Whether the candidates accept or decline one plan."""
        if self.kind is IssueKind.ASSIGNMENT:
            return False
        short_labels = {each.label.casefold() for each in self.candidates if len(each.label) <= len("yes")}
        return self.subject is not None or {"yes", "no"} <= short_labels

    @property
    def decides_time(self) -> bool:
        """Whether it settles when or whether something happens, rather than a detail of a fixed occasion."""
        times = {(each.start, each.end, each.series) for each in self.candidates}
        are_times = any(each.attributes.categories == ("time",) for each in self.candidates)
        return self.kind is IssueKind.DAY or self.is_yes_or_no or are_times or len(times) > 1

    def declines(self, candidate: Candidate) -> bool:
        """Return whether the candidate is the "no" of a yes/no issue."""
        return "no" in (candidate.id.casefold(), candidate.label.casefold()) and self.is_yes_or_no


DisclosureTier = Literal["reasons", "scores", "totals"]
"""The most that a room shows of an open ballot: also its reasons and the debate's words, its scores, or nothing."""


MAX_SMALL_ROOM = 24
"""A room with more participants is large. See docs/reference/large-rooms.md."""


class Proposal(Value):
    """A room's question, as it is sent to every twin.

    Attributes:
        asked_at: When the room opened.
        context: Project notes that all members may see.
        project_context: The rules that the project's context sets for this question.
        names: Display names by person ID.
        hours: The most hours of tasks that each person may be assigned.
        bargaining: The debate consists of alternating offers.
        disclosure: The room's disclosure tier, copied from its configuration when a twin is called.
        opened_by: Who opened the room, copied likewise.
        optional: The participants who need not attend.
        proposed: The labels that other twins have already proposed for open issues.
        version: The number of the version, which the debate raises.
        added: The issue name and the ID of each candidate that was added to a list which the organiser gave.
        claims: The claims from the debate that count.
        commitments: The help that was offered in the debate.
    """

    id: ProposalId
    room: RoomId
    project: ProjectId
    question: str
    issues: tuple[Issue, ...]
    participants: tuple[PersonId, ...]
    asked_at: AwareDatetime
    timezone: str = "UTC"
    context: tuple[str, ...] = ()
    project_context: ProjectContext = Field(default=ProjectContext(), exclude_if=lambda each: each == ProjectContext())
    names: dict[PersonId, str] = Field(default_factory=dict, exclude_if=lambda names: not names)
    hours: dict[PersonId, float] = Field(default_factory=dict, exclude_if=lambda hours: not hours)
    bargaining: bool = Field(default=False, exclude_if=lambda bargaining: not bargaining)
    rules: RoomRules = Field(default=RoomRules(), exclude_if=lambda rules: rules == RoomRules())
    disclosure: DisclosureTier = Field(default="reasons", exclude_if=lambda tier: tier == "reasons")
    opened_by: PersonId | None = Field(default=None, exclude_if=lambda person: person is None)
    optional: tuple[PersonId, ...] = Field(default=(), exclude_if=lambda people: not people)
    proposed: tuple[str, ...] = Field(default=(), exclude_if=lambda labels: not labels)
    version: int = Field(default=1, exclude_if=lambda version: version == 1)
    added: tuple[tuple[str, str], ...] = Field(default=(), exclude_if=lambda added: not added)
    claims: tuple[Claim, ...] = Field(default=(), exclude_if=lambda claims: not claims)
    commitments: tuple[Commitment, ...] = Field(default=(), exclude_if=lambda commitments: not commitments)

    @property
    def is_large(self) -> bool:
        """Whether it has more than `MAX_SMALL_ROOM` participants."""
        return len(self.participants) > MAX_SMALL_ROOM

    def with_context(self, context: ProjectContext) -> "Proposal":
        """Return a copy with another project context."""
        return self.model_copy(update={"project_context": context})

    def get_name(self, person: str) -> str:
        """Return the display name for a person ID, or the capitalised ID if there is none."""
        return self.names.get(person) or person.capitalize()

    def find_candidate(self, issue: str, candidate: str) -> Candidate | None:
        """Return the candidate with this ID in the issue with this name, or None."""
        listed = (each for one in self.issues if one.name == issue for each in one.candidates)
        return next((each for each in listed if each.id == candidate), None)

    def find_target(self, term: Term) -> Candidate | None:
        """Return what a claim, a need for help or a commitment from the debate is about.

        Args:
            term: The `Claim`, `Need` or `Commitment`. It names an issue and the ID of one of its candidates.

        Returns:
            The candidate, or the plan that a yes/no issue asks about. None if the term names an unknown issue or
            candidate, a person in an assignment, or the "no" of a yes/no issue.
        """
        issue, candidate = (
            next((x for x in self.issues if x.name == term.issue), None),
            self.find_candidate(*term.target),
        )
        if issue is None or candidate is None or issue.kind is IssueKind.ASSIGNMENT or issue.declines(candidate):
            return None
        return self.find_subject(issue, candidate)

    @property
    def plan(self) -> Plan | None:
        """The plan that the room reviews, if it is such a room."""
        return self.issues[0].plan if self.issues else None

    @property
    def open_issues(self) -> tuple[Issue, ...]:
        """The issues to which twins may add candidates."""
        extendable = (IssueKind.CHOICE, IssueKind.SUBSET) if self.rules.other_options_welcome else ()
        return tuple(
            issue
            for issue in self.issues
            if not issue.candidates or (issue.kind in extendable and not issue.is_yes_or_no)
        )

    def close(self, issues: Iterable[Issue]) -> "Proposal":
        """Return the proposal with those of `issues` that have candidates, and with none of them open."""
        rules = self.rules.model_copy(update={"other_options_welcome": False})
        return self.model_copy(update={"issues": tuple(each for each in issues if each.candidates), "rules": rules})

    def commits(self, person: str, issue: Issue, candidate: Candidate) -> bool:
        """Return whether a candidate asks anything of the person. A "no" and another person's task do not."""
        if issue.kind is IssueKind.ASSIGNMENT:
            by_name = (
                candidate.id not in self.participants and candidate.label.casefold() == self.get_name(person).casefold()
            )
            return candidate.id == person or by_name
        return not issue.declines(candidate)

    def may_miss(self, person: str, issue: Issue) -> bool:
        """Return whether a time may be chosen at which the person is not free. Nobody may miss their own task."""
        return person in self.optional and issue.kind is not IssueKind.ASSIGNMENT

    def list_checked(self, issue: Issue, candidate: Candidate) -> tuple[Candidate, ...]:
        """Return what a veto of a candidate can be about: a plan's items, or else the subject."""
        return issue.plan.items if issue.plan else (self.find_subject(issue, candidate),)

    def find_subject(self, issue: Issue, candidate: Candidate) -> Candidate:
        """Return what is scored for a candidate: the task, the yes/no plan, or the candidate itself."""
        if issue.kind is IssueKind.ASSIGNMENT:
            return issue.subject or Candidate(id="task", label=issue.name, start=candidate.start, end=candidate.end)
        if issue.is_yes_or_no:
            return issue.subject or Candidate(id="plan", label=f"{issue.name}: {self.question}"[:300])
        return candidate


class Choice(Value):
    """The candidates chosen for one issue. Only a `subset` issue can have more than one."""

    issue: str
    candidates: tuple[Candidate, ...]

    @property
    def label(self) -> str:
        """The candidates' labels, separated by commas."""
        return ", ".join([candidate.label for candidate in self.candidates])


class Option(Value):
    """A complete answer to a proposal: one choice per issue. Equal choices give an equal `id`."""

    id: str
    choices: tuple[Choice, ...]

    @property
    def label(self) -> str:
        """The choices' labels, such as "Friday · pizza, salad"."""
        return " · ".join([choice.label for choice in self.choices])

    @property
    def parts(self) -> frozenset[tuple[str, str]]:
        """The issue name and the ID of each chosen candidate."""
        return frozenset((choice.issue, each.id) for choice in self.choices for each in choice.candidates)


def derive_option_id(choices: Iterable[Choice]) -> str:
    """Hash choices into an option ID that is independent of the order of choices and candidates."""
    settled = (f"{choice.issue}={','.join(sorted(each.id for each in choice.candidates))}" for choice in choices)
    return derive_id("option", *sorted(settled)).hex


def make_option(choices: Iterable[Choice]) -> Option:
    """Build an option from one choice per issue, deriving its ID from them."""
    settled = tuple(choices)
    return Option(id=derive_option_id(settled), choices=settled)


class Veto(Value):
    """Why a person cannot accept an option. It never contains the quote behind the constraint."""

    kind: Literal["dealbreaker", "calendar"]
    evidence_id: str
    reason: str = Field(max_length=200)
    late: bool = Field(default=False, exclude_if=lambda late: not late)  # recorded after the room opened
    booked: bool = Field(default=False, exclude_if=lambda booked: not booked)  # by another room; never published

    @model_validator(mode="before")
    @classmethod
    def _drop_stored_doubt(cls, data: Any) -> Any:
        return {name: value for name, value in data.items() if name != "doubt"} if isinstance(data, dict) else data


class Ground(Value):
    """A link from the text of a reason to the evidence behind it."""

    text: str
    evidence_id: str


class Stance(Value):
    """One person's assessment of an option or a candidate.

    Attributes:
        option: The ID of the option or candidate.
        score: From 0 to 5, where 2.5 means no opinion.
        confidence: From 0 to 1.
        reasons: One line each. A reason leaves its twin only if `grounds` links it to evidence that may be named.
        evidence: The journal IDs behind the score.
        unknowns: What the twin would have to ask its person.
        cost: The cost of accepting, in the units of the person's calendar. Only the least-cost rule uses it.
        predicted: The score is a prediction. It is tallied, but does not count as an opinion.
        unknown_constraints: Evidence IDs of hard constraints that the option may violate.
        joint_constraints: Evidence IDs of constraints that its parts may violate together, such as a day with an hour.
        struck: A veto that failed the audit.
    """

    option: str
    score: float = Field(ge=0, le=5)
    confidence: float = Field(ge=0, le=1)
    reasons: tuple[str, ...] = ()
    grounds: tuple[Ground, ...] = Field(default=(), exclude_if=lambda grounds: not grounds)
    evidence: tuple[str, ...] = ()
    unknowns: tuple[str, ...] = ()
    veto: Veto | None = None
    cost: float | None = None
    predicted: bool = False
    unknown_constraints: tuple[str, ...] = Field(default=(), exclude_if=lambda ids: not ids)
    joint_constraints: tuple[str, ...] = Field(default=(), exclude_if=lambda ids: not ids)
    struck: Veto | None = Field(default=None, exclude_if=lambda veto: veto is None)

    @model_validator(mode="before")
    @classmethod
    def _migrate_stored_doubts(cls, data: Any) -> Any:
        """Earlier versions marked an option that may be impossible as `engaged` or `gave_way`."""
        if not isinstance(data, dict) or not ("engaged" in data or "gave_way" in data):
            return data
        ids = [data["gave_way"]["evidence_id"]] if data.get("gave_way") else data.get("evidence", ())
        fields = {name: value for name, value in data.items() if name not in ("engaged", "gave_way")}
        return fields | {"unknown_constraints": ids}

    @property
    def status(self) -> ConstraintStatus:
        """The worst status of the person's hard constraints."""
        return "violated" if self.veto else "unknown" if self.unknown_constraints else "met"

    @property
    def obstacles(self) -> frozenset[str]:
        """The evidence IDs of the constraints that are violated or unknown."""
        return frozenset([*self.unknown_constraints, *([self.veto.evidence_id] if self.veto else ())])

    @property
    def is_disputed(self) -> bool:
        """Whether the veto rests on an unknown constraint. It then stands until the person answers."""
        return self.veto is not None and self.veto.evidence_id in self.unknown_constraints

    def add_unknown_constraints(self, ids: Iterable[str]) -> "Stance":
        """Return a copy in which these constraints are unknown too."""
        return self.model_copy(update={"unknown_constraints": tuple(sorted({*self.unknown_constraints, *ids}))})

    @property
    def is_opinion(self) -> bool:
        """Whether the stance is neither predicted nor neutral."""
        return not self.predicted and (self.score != NO_OPINION or self.veto is not None or bool(self.cost))


NO_OPINION = 2.5
MAX_REASONS = 4


def score_set(scores: Sequence[float]) -> float:
    """Combine one person's item scores (0-5) into a score for the whole set (0-5).

    Liked items add up with diminishing returns, so a set with something for everybody beats one dish that suits most.
    Neutral items change nothing, and disliked ones count half because they can be skipped. A mean would penalise every
    addition; a maximum would ignore dislikes. One item keeps its score, and no items give `NO_OPINION`.
    """
    if len(scores) < 2:
        return scores[0] if scores else NO_OPINION
    unmet = unspoiled = 1.0
    for score in sorted(scores):
        deviation = (score - NO_OPINION) / NO_OPINION
        unmet *= 1.0 - max(0.0, deviation)
        unspoiled *= 1.0 - max(0.0, -deviation) / 2
    return NO_OPINION + NO_OPINION * (unspoiled - unmet)


def merge_stances(option: str, parts: Sequence[Stance], score: float) -> Stance:
    """Combine the stances on the parts of an option, which is worth `score` unless a part is vetoed.

    An undisputed veto takes precedence. Only the reasons of parts that lean the same way as the whole are kept.

    Args:
        option: The option's ID.
        parts: The stances on the candidates that make up the option.
        score: From 0 to 5.
    """
    ranked = sorted(parts, key=lambda each: (not each.veto, each.is_disputed, -abs(each.score - NO_OPINION)))
    veto = ranked[0].veto if ranked else None
    score = 0.0 if veto else round(score, 3)
    agreeing = [each for each in ranked if (each.score - NO_OPINION) * (score - NO_OPINION) > 0]
    reasons = tuple(dict.fromkeys(reason for each in agreeing for reason in each.reasons))[:MAX_REASONS]
    unknown = {id for each in parts for id in each.unknown_constraints}
    costs = [each.cost for each in parts if each.cost is not None]
    return Stance(
        option=option,
        score=score,
        confidence=max((each.confidence for each in parts), default=0),
        reasons=reasons,
        grounds=tuple(dict.fromkeys(one for each in agreeing for one in each.grounds if one.text in reasons)),
        evidence=tuple(dict.fromkeys(id for each in ranked for id in each.evidence)),
        unknowns=tuple(dict.fromkeys(unknown for each in ranked for unknown in each.unknowns)),
        veto=veto,
        cost=sum(costs) if costs else None,
        predicted=any(each.predicted for each in parts) and not any(each.is_opinion for each in parts),
        unknown_constraints=tuple(
            sorted(unknown - {veto.evidence_id} if veto and not ranked[0].is_disputed else unknown)
        ),
    )


class IssueStance(Value):
    """A person's stances on the candidates of one issue, before any option is composed."""

    issue: str
    stances: tuple[Stance, ...]  # Stance.option is the candidate's id


class Reservation(Value):
    """The lowest option score that a person accepts when bargaining, with its evidence."""

    score: float = Field(ge=0, le=5)
    evidence_id: str


class CandidateSource(Value):
    """The profile entries that a proposed candidate names. It is withdrawn once none of them may be named."""

    candidate: str
    evidence: tuple[str, ...]


ObjectionKind = Literal["violated", "unknown", "unavailable", "dislike"]
"""The item breaks a hard constraint, may break one, is known to be closed, or is disliked."""


class Objection(Value):
    """What speaks against the plan item `candidate`. Its words leave the twin only if the evidence may be named."""

    candidate: str
    evidence_id: str
    kind: ObjectionKind
    reason: str = ""
    suggestion: str = ""


class Position(Value):
    """A twin's input to a room before options are composed.

    A room requests it twice: first for `candidates`, then, with everybody's candidates merged, for the rest.

    Attributes:
        candidates: Proposed candidates, by name of the open issue.
        stances: Stances on the candidates of each issue.
        proposals: Up to three complete options.
        importance: Weights by issue name that sum to 1.
        hours: The most hours of tasks that the person can take on.
        importing: The person's files are still being imported.
        rejected: The number of discarded LLM judgements, by reason.
        has_news: The twin knows something about a candidate, so there is a debate even if all agree.
        booking_version: The stream version of the last booking that the twin knew, or 0.
        secret: The position is counted, but shown to nobody else.
    """

    person: PersonId
    candidates: dict[str, tuple[Candidate, ...]] = Field(default_factory=dict)
    stances: tuple[IssueStance, ...] = ()
    proposals: tuple[Option, ...] = Field(default=(), max_length=3)
    importance: dict[str, float] = Field(default_factory=dict)
    hours: float | None = Field(default=None, ge=0)
    reservation: Reservation | None = None
    objections: tuple[Objection, ...] = Field(default=(), exclude_if=lambda objections: not objections)
    max_tasks: int | None = Field(default=None, ge=0, exclude_if=lambda count: count is None)
    importing: bool = Field(default=False, exclude_if=lambda importing: not importing)
    fallback: Fallback | None = Field(default=None, exclude_if=lambda fallback: fallback is None)
    rejected: dict[str, int] = Field(default_factory=dict, exclude_if=lambda rejected: not rejected)
    sources: tuple[CandidateSource, ...] = Field(default=(), exclude_if=lambda sources: not sources)
    has_news: bool = Field(default=False, exclude_if=lambda has_news: not has_news)
    booking_version: int | None = Field(default=None, exclude_if=lambda version: version is None)
    secret: bool = Field(default=False, exclude_if=lambda secret: not secret)


BallotRound = Literal["sealed", "revision"]


class ScoreChange(Value):
    """A score that was revised after the debate, in a room of an earlier release."""

    option: str
    before: float
    after: float
    because: str  # an evidence id that was disclosed in the debate


class Ballot(Value):
    """One person's stances on all options of a room.

    Attributes:
        round: `sealed`. Rooms of earlier releases also have a `revision` after the debate.
        changes: How a revision differs from the sealed ballot.
        predicted: It depends on something that the twin could not ask its person.
        own: It includes the person's own vote or answer.
        members: Stances on the individual items of `subset` issues.
        secret: The ballot is counted, but shown to nobody else.
    """

    person: PersonId
    round: BallotRound
    stances: tuple[Stance, ...]
    changes: tuple[ScoreChange, ...] = ()
    predicted: bool = False
    own: bool = False
    members: tuple[IssueStance, ...] = ()
    secret: bool = Field(default=False, exclude_if=lambda secret: not secret)

    def find_stance(self, option: str) -> Stance | None:
        """Return the stance on the option with this ID, or None if there is none."""
        return next((stance for stance in self.stances if stance.option == option), None)

    @property
    def choice(self) -> str:
        """The ID of the best option without a veto (lowest ID on a tie), or "" if all are vetoed."""
        allowed = [stance for stance in self.stances if stance.veto is None]
        return min(allowed, key=lambda stance: (-stance.score, stance.option)).option if allowed else ""


class Absence(Value):
    """A twin's failure to answer in one phase. It counts neither as a vote nor towards the quorum."""

    person: PersonId
    phase: str
    code: ErrorCode
    reason: str


MoveKind = Literal[
    "propose", "amend", "inform", "ask", "answer", "object", "offer", "accept", "open", "support", "concede", "pass"
]
"""The last four occur only in rooms of earlier releases."""


class Move(Value):
    """One act in a debate. Only its typed fields have an effect, never its `text`.

    Attributes:
        speaker: A person's ID, "@mediator", or "" if the reader may not know.
        option: The ID of the option that it is about.
        evidence: The IDs of supporting evidence.
        candidates: The IDs of the candidates that an objection or a question is about.
        against: For an objection, an evidence ID for each option ID that it rules out.
        choices: What `propose`, `amend` or the `offer` of a trade puts forward. Candidates may be new.
        claim: The content of `inform` and `answer`.
        need: The help that `ask` requests.
        commitment: The help that `offer` promises.
        version: The version of the proposal that was being debated.
        secret: The speaker's ballot is secret, so the move is shown without a name or not at all.
    """

    speaker: str
    kind: MoveKind
    option: str | None = None
    text: str = Field(default="", max_length=600)
    evidence: tuple[str, ...] = ()
    candidates: tuple[str, ...] = ()
    against: dict[str, str] = Field(default_factory=dict)
    choices: tuple[Choice, ...] = ()
    claim: Claim | None = None
    need: Need | None = None
    commitment: Commitment | None = None
    version: int = 1
    secret: bool = False

    @property
    def term(self) -> Claim | Need | Commitment | None:
        """The claim, need or commitment that the move carries, if any."""
        return self.claim or self.need or self.commitment

    @property
    def package(self) -> str | None:
        """The option ID of `choices`, if there are any."""
        return derive_option_id(self.choices) if self.choices else None

    @property
    def key(self) -> tuple[object, ...]:
        """What makes two moves the same, whatever their words."""
        if self.term:
            return self.term.key, self.commitment and self.commitment.need
        return (self.package,) if self.choices else (self.speaker, self.kind, self.candidates or self.option)

    def anonymise(self) -> "Move":
        """Return the move without the name of its speaker."""
        terms = {name: each.model_copy(update={"person": ""}) for name, each in self if isinstance(each, Term)}
        return self.model_copy(update={"speaker": "", "evidence": (), **terms})


class ProposalVersion(Value):
    """A change to the proposal, which is followed by another sealed ballot.

    Attributes:
        number: From 2. Version 1 is the question as it was asked.
        changes: The moves that caused it.
        previous_leader: The label of the option that led the ballot before, if any did.
    """

    number: int
    changes: tuple[Move, ...]
    previous_leader: str | None = None


Rule = str
"""The name of a voting rule, such as `star`. Plugins can add to the built-in ones."""


class Winners(Value):
    """The ID of the winning option under each reference rule, or None if the rule has no winner."""

    star: str | None
    schulze: str | None
    approval: str | None
    condorcet: str | None
    least_cost: str | None = None  # None also where nobody named a cost


class Flip(Value):
    """A change that makes `option` win: `people` swap its score with the winner's, abstain or lift a veto."""

    by: Literal["swap", "absence", "veto"]
    people: tuple[PersonId, ...]
    option: str
    text: str


class Regret(Value):
    """The gap, in points or cost units, between a person's best feasible option and the winner."""

    person: PersonId
    points: float
    own_best: str | None


class VetoRecord(Value):
    """A veto in a certificate. `option` is an option ID, or the ID of a candidate that is in no option."""

    person: PersonId
    option: str
    veto: Veto
    label: str = ""


class Prediction(Value):
    """A predicted score (0-5) that was tallied, with the twin's confidence (0-1)."""

    person: PersonId
    option: str
    score: float
    confidence: float


VetoPolicy = Literal["any", "share", "fewest"]


class VetoRule(Value):
    """What a veto meant in one round.

    Attributes:
        limit: More vetoes than this rule an option out.
        overruled: The number of people who vetoed the winner.
        is_rounded: `overruled` is rounded up to a multiple of ten or to `limit`, because some ballots are secret.
    """

    policy: VetoPolicy
    limit: int
    overruled: int = 0
    is_rounded: bool = False


class Certificate(Value):
    """The figures with which anybody can verify a verdict.

    In a large room, `regrets`, `predictions` and `flips` are empty.

    Attributes:
        contested: The voting rules select different winners.
        margin: The lead over the runner-up, in votes, approvals or cost. None with secret ballots.
        quorum: The number of ballots required.
        present: The number of ballots cast.
        pareto: The winner is Pareto optimal. None without a winner, or with secret ballots.
        dominated_by: An option that nobody scores lower than the winner and somebody scores higher.
        seed: The room's random seed.
        lot: The options in a random tie-break. Empty if there was none.
        turn_taking: A tie was broken in favour of the people who gave way in earlier rooms. They are never named.
        charter_hash: The hash of the room's configuration.
        predicted_share: The share of ballots that are predicted, from 0 to 1.
        flips: Small changes that would give another winner.
        struck: Vetoes that were ignored because the person's memory does not support them.
        gave_way: Doubtful vetoes that were ignored. Only in verdicts of earlier versions.
        veto_rule: What a veto meant. None in a small room in which any veto blocks.
    """

    rule: Rule
    winners: Winners
    contested: bool
    margin: float | None
    vetoes: tuple[VetoRecord, ...]
    absences: tuple[Absence, ...]
    quorum: int
    present: int
    pareto: bool | None
    dominated_by: str | None
    regrets: tuple[Regret, ...]
    seed: int
    lot: tuple[str, ...]
    charter_hash: str
    predicted_share: float
    predictions: tuple[Prediction, ...] = ()
    turn_taking: bool = False
    flips: tuple[Flip, ...] = ()
    struck: tuple[VetoRecord, ...] = ()
    gave_way: tuple[VetoRecord, ...] = ()
    veto_rule: VetoRule | None = Field(default=None, exclude_if=lambda rule: rule is None)


class Verdict(Value):
    """The result of one round of a room.

    Attributes:
        summary: The decision and why, in short. It is written for each reader, and never stored.
        explanation: All reasons and caveats.
        turnout: Set if the room expects a number of people, or if fewer than half had an opinion on its winner.
        provisional: The winner may be impossible for somebody who has not confirmed it.
        pending: Why the verdict is provisional.
        members: The result for each item of a `subset` issue.
        count: The round number, from 1.
        changed: What differs from the previous round, and why.
        rejected: The number of discarded LLM results, by reason.
        secret_ballots: The number of ballots hidden from the reader.
        ruled_out: What those ballots veto.
        context: The project context that ruled out options, or bears on the winner.
        claims: What twins reported about the candidates.
        commitments: The help on which the winner depends.
        before_debate: If the debate changed the result, the label of the first ballot's winner, or "" if it had none.
        alternative: Set if an accepted decision stands against this round's count, which `certificate` describes:
            the label of the count's result, or "" if it has none.
    """

    outcome: Outcome
    winner: Option | None
    summary: VerdictSummary | None = Field(default=None, exclude_if=lambda summary: summary is None)
    explanation: str
    certificate: Certificate
    turnout: Turnout | None = Field(default=None, exclude_if=lambda turnout: turnout is None)
    provisional: bool = False
    pending: tuple[PendingCheck, ...] = ()
    without_opinion: tuple[PersonId, ...] = ()
    questions: tuple[Question, ...] = ()
    members: tuple[Member, ...] = ()
    remedy: Remedy | None = None
    subgroups: tuple[Subgroup, ...] = ()
    count: int = 1
    changed: str = ""
    fallbacks: tuple[Fallback, ...] = ()
    rejected: dict[str, int] = Field(default_factory=dict)
    secret_ballots: int = 0
    ruled_out: tuple[str, ...] = ()
    context: tuple[ContextCheck, ...] = ()
    claims: tuple[Claim, ...] = ()
    commitments: tuple[Commitment, ...] = ()
    before_debate: str | None = None
    alternative: str | None = Field(default=None, exclude_if=lambda label: label is None)


def format_option(option: Option, issues: Iterable[Issue]) -> str:
    """Return an option's label with the names of its tasks: "website: Zoe · Adam keeps the books"."""
    tasks = {issue.name: issue for issue in issues if issue.kind is IssueKind.ASSIGNMENT}
    return " · ".join(
        _format_assignment(each, tasks[each.issue]) if each.issue in tasks else each.label for each in option.choices
    )


def _format_assignment(choice: Choice, task: Issue) -> str:
    """Write "Adam keeps the books" for a verb phrase, else "task: name". Use the first name if unique."""
    name_parts = choice.label.split()
    if not (_VERB_PHRASE.match(task.name) and name_parts and name_parts[-1][0].isupper()):
        return f"{task.name}: {choice.label}"
    namesakes = sum(each.label.split()[:1] == name_parts[:1] for each in task.candidates)
    return f"{name_parts[0] if namesakes == 1 else choice.label} {task.name}"
