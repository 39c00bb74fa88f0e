"""A twin's advice to its own person, and how it checks what they are bound to. Both are for that person alone."""

from typing import Literal

from pydantic import AwareDatetime, Field

from parley.attributes import LimitCheck, LimitStatus
from parley.context import CitedBudget, ContextCheck, ContextCitation, describe_checks
from parley.options import Candidate, Choice, Goal
from parley.records import Evidence, Value
from parley.rooms.ballots import PrivateRating
from parley.rooms.question import RoomQuestion


class Suggestions(Value):
    """A twin's own proposals, best first.

    Attributes:
        candidates: A proposal's text is in its facts, so it is judged and checked with the label.
        notes: The project notes that each builds on, by label.
        lacking: What the twin would need to know, as noun phrases.
        group_question: The question without its reasons, if an LLM has worded that.
    """

    candidates: tuple[Candidate, ...] = ()
    notes: dict[str, tuple[str, ...]] = Field(default_factory=dict)
    lacking: tuple[str, ...] = ()
    group_question: str = ""


class RecommendationRequest(Value):
    """A person's question to their own twin.

    Attributes:
        options: The labels to choose among. With None, the twin fills in `suggested`.
        candidates: The same options with their times, prices and attributes, if they have been parsed.
        goal: Whether the best option is taken or given up. None leaves it to the parser.
        is_offline: No LLM was connected.
        plan: What "yes" means, if the options are yes and no.
        budgets: The project's. Only the checks against them are stored.
        group: The project's members, who share a price for the whole group. They are not stored.
        notes: The project's texts and its members' words, the most important last. They are not stored.
        searches: What the LLM that read the options would look for in a large profile. They are not stored.
        members: Whose names and words are in `notes`. An erasure by any of them takes the advice along.
    """

    id: str
    context: str
    options: tuple[str, ...] | None
    project: str | None
    asked_at: AwareDatetime
    candidates: tuple[Candidate, ...] = ()
    suggested: Suggestions = Suggestions()
    members: tuple[str, ...] = ()
    goal: Goal | None = None
    is_offline: bool = False
    plan: Candidate | None = None
    budgets: tuple[CitedBudget, ...] = Field(default=(), exclude=True)
    group: tuple[str, ...] = Field(default=(), exclude=True)
    notes: tuple[ContextCitation, ...] = Field(default=(), exclude=True)
    searches: tuple[str, ...] = Field(default=(), exclude=True)


class Advice(Value):
    """One option, the twin's rating on it, and its check against each hard limit.

    Attributes:
        proposal: What the twin proposes under this label.
        notes: The project context that the proposal builds on.
    """

    label: str
    rating: PrivateRating
    checks: tuple[LimitCheck, ...] = ()
    candidate: Candidate | None = None
    context: tuple[ContextCheck, ...] = ()
    proposal: str = ""
    notes: tuple[ContextCitation, ...] = ()

    @property
    def is_ruled_out(self) -> bool:
        """Whether the person's limits or the project's context make it impossible."""
        return self.rating.veto is not None or any(check.status == "violated" for check in self.context)

    @property
    def status(self) -> LimitStatus:
        """The worst status among the person's limits and the project's context."""
        if self.is_ruled_out or any(check.status == "violated" for check in self.checks):
            return "violated"
        return "unknown" if any(check.status == "unknown" for check in self.context) else self.rating.status

    @property
    def unknowns(self) -> list[str]:
        """What the twin could not find out, in words."""
        questions = [check.question for check in self.checks if check.question]
        doubts = describe_checks(check for check in self.context if check.status == "unknown")
        return [*questions, *self.rating.unknowns, *doubts]


class RecommendationRecord(Value):
    """A recommendation as it was given, best option first. `importing`: some files had not been read yet."""

    request: RecommendationRequest
    advice: tuple[Advice, ...]
    importing: bool = False

    @property
    def recommended(self) -> Advice | None:
        """The first option, unless it is ruled out or nothing known about the person puts it before the next."""
        possible = [advice for advice in self.advice if not advice.is_ruled_out]
        if not possible:
            return None

        first, *others = possible
        if self.request.options is None:  # Among equals, the twin has put its best proposal first.
            return first
        if all(advice.rating.basis == "unknown" for advice in self.advice[:2]):
            return None
        if others and others[0].rating.score == first.rating.score:
            return None
        return first

    @property
    def needs_rating(self) -> bool:
        """Whether some option is possible, but the twin cannot choose."""
        return self.recommended is None and not all(advice.is_ruled_out for advice in self.advice)

    @property
    def subject(self) -> str:
        """The key of its journal event, which is also the subject of a decision about it."""
        return f"recommendation:{self.request.id}"


class ConflictQuery(Value):
    """Candidates to check against a profile.

    Attributes:
        proposal: The room's whole question.
        against: The `choices` are a decision, which is also checked as a whole, or alternatives that got a vote.
        since: Dislikes from before this time are no news.
        counted_digest: The `limits_digest` of the position that the decision counted.
        known_limits: Those of a debate's verdict. They were judged with its conditions, and are no news.
    """

    question: RoomQuestion
    choices: tuple[Choice, ...]
    against: Literal["decision", "vote"]
    since: AwareDatetime
    counted_digest: str | None = None
    known_limits: tuple[str, ...] | None = None


class ConflictCause(Value):
    """An entry, an appointment or an earlier answer that speaks against one candidate.

    Attributes:
        ids: The evidence IDs of all statements of it.
        kind: A hard limit is `violated` or `unknown`. A strong dislike or an optional person's absence is `soft`.
    """

    issue: str
    candidate: str
    ids: tuple[str, ...]
    description: str
    evidence: Evidence
    kind: Literal["violated", "unknown", "soft"]
