"""The matching interface: how options suit one person."""

from collections.abc import Callable, Sequence
from typing import Protocol

from pydantic import AwareDatetime, Field

from parley.attributes import ConstraintCheck
from parley.fallback import Fallback
from parley.options import Candidate, SubjectKind
from parley.profile.entries import Profile, ProfileEntry
from parley.records import Evidence, Value


class MatchOption(Value):
    """One thing to judge. For an assignment, `candidate` is the task, judged as if it fell to the person."""

    issue: str
    kind: SubjectKind = "option"
    candidate: Candidate


class Passage(Value):
    """A retrieved memory in the person's own words, and the message that it replies to, if any."""

    evidence: Evidence
    question: str = ""


class MatchRequest(Value):
    """Options to judge for one person.

    Attributes:
        timezone: The time zone of the options.
        group_size: How many people share a group price.
        for_owner: The person asks for themselves, and nobody else sees the result. False in rooms.
        is_one_plan: The options are the items of one plan, and so do not compete.
        nameable: The IDs of the entries that a suggestion for a room may draw on.
        project_rules: Quotes from the project's context that suggestions should keep.
        proposed: The labels that other twins have suggested.
        timeout_s: How long the LLM may take before the offline matcher is used.
    """

    profile: Profile
    question: str
    options: tuple[MatchOption, ...] = ()
    passages: tuple[Passage, ...] = ()
    asked_at: AwareDatetime
    timezone: str = "UTC"
    group_size: int = 1
    for_owner: bool = False
    is_one_plan: bool = False
    nameable: frozenset[str] = frozenset()
    project_rules: tuple[str, ...] = ()
    proposed: tuple[str, ...] = ()
    timeout_s: float | None = None


class ScoreContribution(Value):
    """Evidence against (`weight` down to -1) or for (up to 1) an option.

    `reason` follows the person's name.
    """

    evidence_id: str
    weight: float = Field(ge=-1, le=1)
    confidence: float = Field(ge=0, le=1)
    reason: str


class Assessment(Value):
    """How one option suits the person.

    `displaced_hours` is the time of appointments that it overlaps, if known.
    """

    checks: tuple[ConstraintCheck, ...] = ()
    contributions: tuple[ScoreContribution, ...] = ()
    displaced_hours: float | None = None


class MatchResult(Value):
    """One assessment per option, in order. `rejected` counts discarded LLM judgements by reason."""

    assessments: tuple[Assessment, ...]
    rejected: dict[str, int] = Field(default_factory=dict)
    fallback: Fallback | None = None


class Suggestions(Value):
    """Options that the person would like, best first."""

    candidates: tuple[Candidate, ...]
    fallback: Fallback | None = None


class Screening(Value):
    """What the tables say about one option. It limits what an LLM may decide.

    Attributes:
        checks: One check per constraint, in order.
        suspected: The IDs of allergies whose allergen is in some recipes of this dish.
        topics: The categories that the option's issue is about.
        is_name: Apart from known words, the option's text is no longer than a name.
    """

    checks: tuple[ConstraintCheck, ...]
    suspected: frozenset[str] = frozenset()
    topics: tuple[str, ...] = ()
    is_name: bool = True


type Screen = Callable[[MatchRequest, MatchOption, Sequence[ProfileEntry]], Screening]


class OptionMatcher(Protocol):
    """Judges options against one person's profile, with an LLM or offline."""

    async def match(self, request: MatchRequest) -> MatchResult:
        """Assess each option. Its constraint checks never depend on the other options."""
        ...

    async def suggest(self, request: MatchRequest, issue: str, limit: int) -> Suggestions:
        """Propose at most `limit` options for an open issue, other than those in the request.

        Args:
            issue: The name of the issue to propose candidates for.
        """
        ...
