"""The matching interface, and the part of matching that is arithmetic and so the same with or without an LLM."""

from collections.abc import Callable, Sequence
from typing import Literal, Protocol

from pydantic import AwareDatetime, Field

from parley.attributes import ConstraintCheck, Topic
from parley.errors import LlmFailure
from parley.messages import Source
from parley.options import Candidate, Goal, SubjectKind
from parley.profile.agenda import assess_time
from parley.profile.assessment import Assessment, Shift, build_check, is_in_force
from parley.profile.base import CheckContext
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.facts import Knowledge
from parley.profile.time import Availability
from parley.profile.work import Capacity
from parley.records import Evidence, Value

PLAN_EVIDENCE_SCALE = 3
"""A plan is about many things, so its one prompt holds this many times the usual evidence."""


class MatchOption(Value):
    """One thing to judge. For an assignment, `candidate` is the task, judged as if it fell to the person.

    With the goal `give_up`, an LLM rates dropping the candidate. Every other estimate and check is about having it.
    """

    issue: str
    kind: SubjectKind = "option"
    candidate: Candidate
    goal: Goal = "take"


class Passage(Value):
    """A retrieved memory in the person's own words, and the message that it replies to, if any."""

    evidence: Evidence
    question: str = ""


class News(Value):
    """A fact or an offer from a debate, without who made it or how many did.

    Attributes:
        key: That of the first claim or commitment which said it.
        target: The issue's name and the subject's ID, if it is about only one.
        fact: Its typed form, if it has one.
        promised_for: The IDs of the person's own conditions for which it was offered.
        drafts: The IDs of the later proposals that may count on an offer too.
    """

    key: str
    kind: Literal["fact", "offer"]
    text: str
    target: tuple[str, str] | None = None
    fact: Knowledge | None = None
    promised_for: tuple[str, ...] = ()
    drafts: tuple[str, ...] = ()

    def is_about(self, option: MatchOption) -> bool:
        """Return whether it was said about this very option."""
        return self.target == (option.issue, option.candidate.id)

    def may_affect(self, option: MatchOption) -> bool:
        """Return whether it may move the rating of an option. Any fact may, but an offer only where it holds."""
        return self.kind == "fact" or self.is_about(option) or option.candidate.id in self.drafts


class ScoredOption(Value):
    """An option with its assessment from the person's own evidence."""

    option: MatchOption
    assessment: Assessment


class MatchRequest(Value):
    """Options to judge for one person.

    Attributes:
        topics: What each issue counts as being about, by its name. One that is missing may be about anything.
        scored: Further options, of which only the effect of `news` is asked.
        comments: What the person has said in this room, oldest first.
        timezone: The time zone of the options.
        group_size: How many people share a group price.
        for_owner: The person asks for themselves, and nobody else sees the result. False in rooms.
        in_full: Suggestions for the owner are worked-out proposals, not only labels.
        plan_title: Set instead of `question` if the options are the items of one plan.
        nameable: The IDs of the entries that a suggestion for a room may draw on.
        sources: The person's words that it may repeat.
        picks_several: Suggestions are items of a set, not rivals.
        background: The project's description and rules, which suggestions should keep.
        conversation: Relevant messages of others to the project, oldest first. Only for private judgements.
        project_notes: The project's rules, facts, title and notes, the most important first.
        proposed: The labels that other twins have suggested.
    """

    profile: Profile
    question: str
    topics: dict[str, tuple[Topic, ...]] = Field(default_factory=dict)
    options: tuple[MatchOption, ...] = ()
    scored: tuple[ScoredOption, ...] = ()
    news: tuple[News, ...] = ()
    passages: tuple[Passage, ...] = ()
    comments: tuple[Passage, ...] = ()
    asked_at: AwareDatetime
    timezone: str = "UTC"
    group_size: int = 1
    for_owner: bool = False
    in_full: bool = False
    plan_title: str = ""
    nameable: frozenset[str] = frozenset()
    sources: tuple[Source, ...] = ()
    picks_several: bool = False
    background: tuple[str, ...] = ()
    conversation: tuple[Evidence, ...] = ()
    project_notes: tuple[str, ...] = ()
    proposed: tuple[str, ...] = ()


class MatchResult(Value):
    """One assessment per option, in order, from the person's own evidence.

    Attributes:
        shifts: What the request's `news` change.
        read: The IDs of the evidence that an LLM was shown. Empty if none was asked.
        llm_failure: Why only typed limits were checked.
    """

    assessments: tuple[Assessment, ...]
    shifts: dict[MatchOption, Shift] = Field(default_factory=dict)
    read: frozenset[str] = frozenset()
    llm_failure: LlmFailure | None = None


class Suggestions(Value):
    """Options that the person would like, best first.

    Attributes:
        candidates: The text of a proposal in full is its only fact, so it is judged and checked with the label.
        notes: The project notes that each such proposal builds on, by candidate ID.
        read: The IDs of the evidence that an LLM was given.
    """

    candidates: tuple[Candidate, ...]
    read: tuple[str, ...] = ()
    notes: dict[str, tuple[str, ...]] = Field(default_factory=dict)


class Screening(Value):
    """What the tables say about one option. It limits what an LLM may decide.

    Attributes:
        checks: One check per constraint, in order.
        suspected: The IDs of allergies whose allergen is in some recipes of this dish.
    """

    checks: tuple[ConstraintCheck, ...]
    suspected: frozenset[str] = frozenset()


type Screen = Callable[[MatchRequest, MatchOption, Sequence[ProfileEntry]], Screening]


class OptionMatcher(Protocol):
    """Judges options against one person's profile, with an LLM or offline. Its methods raise LlmError."""

    async def match(self, request: MatchRequest) -> MatchResult:
        """Assess each option. A veto that code finds never depends on the other options."""
        ...

    async def suggest(self, request: MatchRequest, issue: str, limit: int) -> Suggestions:
        """Propose at most `limit` options for an open issue, other than those in the request.

        Args:
            issue: The name of the issue to propose candidates for.
        """
        ...


def assess_typed(request: MatchRequest, option: MatchOption) -> Assessment:
    """Assess an option by its time, prices and stated attributes.

    Constraints that these do not decide get no check: see `list_open_constraints`.
    """
    profile, candidate = request.profile, option.candidate
    if candidate.needs_presence(profile.person):
        timed = assess_time(profile, candidate, request.asked_at, request.timezone, has_time=has_time(option))
    else:
        undated = Candidate(id=candidate.id, label=candidate.label)
        timed = assess_time(profile, undated, request.asked_at, request.timezone, has_time=False)
    checks, context = list(timed.checks), CheckContext(request.group_size)
    for entry in profile.constraints:
        if isinstance(entry.value, Availability):
            continue
        applies = is_in_force(entry, candidate, request.asked_at)
        finding = entry.constraint.check(candidate, context) if applies else "met"
        if finding is not None:
            checks.append(build_check(entry, candidate, finding))
    return timed.replace(checks=tuple(checks))


def list_open_constraints(profile: Profile, option: MatchOption, assessment: Assessment) -> list[ProfileEntry]:
    """List the hard constraints that have no check yet.

    Capacity is checked later, over all tasks of an assignment or all items that the person owns in a plan.
    """
    checked = {check.evidence_id for check in assessment.checks}
    owner = option.candidate.owner
    if option.kind == "task" or (owner and (option.candidate.has_hours or owner != profile.person)):
        checked |= {entry.id for entry in profile.constraints if isinstance(entry.value, Capacity)}
    return [entry for entry in profile.constraints if entry.id not in checked]


def is_only_a_time(option: MatchOption) -> bool:
    """Return whether an option stands for a time and nothing else."""
    return option.candidate.is_only_a_time(option.kind)


def has_time(option: MatchOption) -> bool:
    """Return whether an option takes place at some stated time, even one that could not be parsed."""
    attributes = option.candidate.attributes
    typed = option.candidate.start is not None or attributes.recurrence is not None
    return typed or option.kind == "time" or "time" in attributes.categories
