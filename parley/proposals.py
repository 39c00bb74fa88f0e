"""What a room decides. A proposal has issues, each issue has candidates, and an option chooses among them."""

import re
from collections.abc import Iterable
from datetime import datetime
from enum import StrEnum
from typing import Literal
from zoneinfo import ZoneInfo

from pydantic import AwareDatetime, Field

from parley.attributes import OptionAttributes, RoomRules
from parley.context import ProjectContext
from parley.identity import PersonId, ProjectId, ProposalId, RoomId, derive_id
from parley.records import Value
from parley.schedule import Interval, Recurrence, list_occurrences
from parley.terms import Claim, Commitment, Term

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
