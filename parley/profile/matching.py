"""The matching interface, and the part of matching that is arithmetic and so the same with or without an LLM."""

from typing import Protocol

from pydantic import AwareDatetime, Field

from parley.attributes import Topic
from parley.errors import LlmFailure
from parley.options import Candidate, Goal, SubjectKind
from parley.profile.agenda import assess_time
from parley.profile.assessment import Assessment, build_check, is_in_force
from parley.profile.base import CheckContext
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.time import Availability
from parley.profile.work import Capacity
from parley.records import Evidence, Value


class MatchOption(Value):
    """One thing to judge. For an assignment, `candidate` is the task, judged as if it fell to the person.

    With the goal `give_up`, an LLM rates dropping the candidate. Every other estimate and check is about having it.
    Work that `lacks_hours` cannot be added up, so an LLM compares it with the person's capacity.
    """

    issue: str
    kind: SubjectKind = "option"
    candidate: Candidate
    goal: Goal = "take"
    lacks_hours: bool = False


class Passage(Value):
    """A retrieved memory in the person's own words, and the message that it replies to, if any.

    Attributes:
        updates: The IDs of the entries that hold in place of sentences that were cut from it. They are shown with it.
        with_quotations: Its text between the words that its message quotes, which start with ">". Empty without any.
    """

    evidence: Evidence
    question: str = ""
    updates: tuple[str, ...] = ()
    with_quotations: str = ""


class SelectedEvidence(Value):
    """What an LLM is shown of a profile, best first: `entries`, and the IDs of earlier `choices`."""

    entries: tuple[ProfileEntry, ...]
    choices: tuple[str, ...]


class MatchRequest(Value):
    """Options to judge for one person. It holds private evidence, so no words of the answer may reach anybody else.

    Attributes:
        topics: For `offline`: what each issue is about, by its name. One that is missing may be about anything.
        selected: What an LLM is shown of the profile. None means all of it.
        comments: What the person has said in this room, oldest first.
        debate: What others have said there, as `RoomQuestion.list_heard` gives it.
        timezone: The time zone of the options.
        group_size: How many people share a group price.
        conversation: Relevant messages of others to the project, oldest first.
        project_notes: The project's rules, facts, title and notes, the most important first.
    """

    profile: Profile
    question: str
    topics: dict[str, tuple[Topic, ...]] = Field(default_factory=dict)
    options: tuple[MatchOption, ...] = ()
    selected: SelectedEvidence | None = None
    passages: tuple[Passage, ...] = ()
    comments: tuple[Passage, ...] = ()
    debate: tuple[dict[str, str], ...] = ()
    asked_at: AwareDatetime
    timezone: str = "UTC"
    group_size: int = 1
    conversation: tuple[Evidence, ...] = ()
    project_notes: tuple[str, ...] = ()

    def without_passages(self) -> "MatchRequest":
        """Return the request without the raw text of files, calendars and messages, for a provider that refuses it."""
        profile = self.profile.without_passages()
        return self.replace(profile=profile, passages=(), comments=(), debate=(), conversation=(), project_notes=())


class MatchResult(Value):
    """One assessment per option, in order.

    Attributes:
        llm_failure: Why only typed values were checked.
    """

    assessments: tuple[Assessment, ...]
    llm_failure: LlmFailure | None = None


class OptionMatcher(Protocol):
    """Judges options against one person's profile, with an LLM or offline. It raises LlmError."""

    async def match(self, request: MatchRequest) -> MatchResult:
        """Assess each option. A veto that code finds never depends on the other options."""


def assess_typed(request: MatchRequest, option: MatchOption) -> Assessment:
    """Assess an option by its time, prices and stated attributes.

    Limits that these do not decide get no check: see `list_open_limits`.
    """
    profile = request.profile
    candidate = option.candidate
    if candidate.needs_presence(profile.person):
        now = request.asked_at
        zone = request.timezone
        timed = assess_time(profile, candidate, now, zone, has_time=has_time(option), is_bare=is_only_a_time(option))
    else:
        undated = Candidate(id=candidate.id, label=candidate.label)
        timed = assess_time(profile, undated, request.asked_at, request.timezone, has_time=False)

    checks = list(timed.checks)
    context = CheckContext(request.group_size)
    for entry in profile.limits:
        if isinstance(entry.value, Availability):
            continue
        applies = is_in_force(entry, candidate, request.asked_at)
        finding = entry.limit.check(candidate, context) if applies else "met"
        if finding is not None:
            checks.append(build_check(entry, candidate, finding))
    return timed.replace(checks=tuple(checks))


def list_open_limits(profile: Profile, option: MatchOption, assessment: Assessment) -> list[ProfileEntry]:
    """List the hard limits that have no check yet.

    Capacity is checked later, over all tasks of an assignment.
    """
    checked = {check.evidence_id for check in assessment.checks}
    owner = option.candidate.owner
    if option.kind == "task" or (owner and (option.candidate.has_hours or owner != profile.person)):
        checked |= {entry.id for entry in profile.limits if isinstance(entry.value, Capacity)}
    return [entry for entry in profile.limits if entry.id not in checked]


def is_only_a_time(option: MatchOption) -> bool:
    """Return whether an option stands for a time and nothing else."""
    return option.candidate.is_only_a_time(option.kind)


def has_time(option: MatchOption) -> bool:
    """Return whether an option takes place at some stated time, even one that could not be parsed."""
    attributes = option.candidate.attributes
    typed = option.candidate.start is not None or attributes.recurrence is not None
    return typed or option.kind == "time" or "time" in attributes.categories
