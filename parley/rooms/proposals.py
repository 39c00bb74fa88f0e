"""What a debate decides on, what twins make of it, and what the mediator asks a person."""

from typing import Literal
from zoneinfo import ZoneInfo

from pydantic import Field

from parley.errors import LlmFailure
from parley.identity import PersonId, derive_id
from parley.issues.assignment import AssignmentIssue
from parley.options import Choice, Option
from parley.records import Value
from parley.rooms.debate import Source
from parley.rooms.facts import Facts
from parley.rooms.question import RoomQuestion

FOR_FROM = 3.0
"""A twin is for a proposal that it rates at least so high, on the scale from 0 to 5."""
AGAINST_BELOW = 2.0

LimitKind = Literal["time", "money", "hours", "food", "access", "other"]


class Resolution(Value):
    """What people agree to, and all that remains of a closed debate's text after a withdrawal.

    Attributes:
        id: What an agreement names. `identify` derives it from the rest, and an erasure leaves it as it was.
        headline: The decision in one sentence of plain text.
        decision: What is decided in full, with its conditions, in Markdown.
    """

    id: str = ""
    headline: str
    decision: str
    facts: Facts = Facts()

    def identify(self) -> "Resolution":
        """Return it with the ID that follows from its words and facts."""
        return self.replace(id=derive_id("resolution", self.headline, self.decision, self.facts.model_dump_json()).hex)

    def list_lines(self, asked: RoomQuestion) -> list[str]:
        """Return the headline, the lines of the decision, and a line for each fact."""
        facts = self.facts.describe(asked.get_name, ZoneInfo(asked.timezone))
        return [self.headline, *split_lines(self.decision), *facts]

    def to_option(self, asked: RoomQuestion) -> Option:
        """Return it as the winner of `facts.to_question`, for bookings, calendars and the decision log."""
        choices = []
        for issue in self.facts.to_question(asked).issues:
            days = issue.period if isinstance(issue, AssignmentIssue) else None
            choices.append(Choice(issue=issue.name, candidates=issue.candidates, dates=days))
        return Option(id=self.id, choices=tuple(choices), wording=f"{self.headline}\n\n{self.decision}".strip())


class Proposal(Value):
    """The one text of a debate.

    Attributes:
        explanation: Reasons, rejected alternatives, dissent, open points and next steps, in Markdown.
        picks: The labels of the listed options that it takes. They are for programs, and for finding allergens.
        replaces: The IDs of the standing decisions that end if it is adopted.
    """

    resolution: Resolution
    explanation: str = ""
    picks: tuple[str, ...] = ()
    replaces: tuple[str, ...] = ()

    def list_lines(self, asked: RoomQuestion) -> list[str]:
        """Return all that a reader is shown: the lines of the resolution, and then those of the explanation."""
        return [*self.resolution.list_lines(asked), *split_lines(self.explanation)]


def split_lines(text: str) -> list[str]:
    """Return the lines of a text that are not blank."""
    return [line for line in text.splitlines() if line.strip()]


class PrivateQuestion(Value):
    """What the mediator asks one person. If it asks for permission, `sentence` is what the others would be told."""

    id: str
    person: PersonId
    text: str
    sentence: str = ""


class Draft(Value):
    """What a twin is asked to check. No person has seen it.

    Attributes:
        proposal: None if the mediator only has questions. The twin then only strikes lines.
        questions: What the mediator would ask other members in private.
        confided: What the twin's own person has written to the mediator in this room.
    """

    proposal: Proposal | None = None
    questions: tuple[str, ...] = ()
    confided: tuple[str, ...] = ()

    def list_lines(self, asked: RoomQuestion) -> list[str]:
        """Return the lines of the proposal, and then the questions. Twins number them from 1."""
        return [*(self.proposal.list_lines(asked) if self.proposal else ()), *self.questions]


class Breach(Value):
    """A hard limit or an appointment, by its journal ID, and the numbers of the `lines` that break it or may."""

    evidence_id: str
    kind: LimitKind = "other"
    lines: tuple[int, ...] = ()


class Verdict(Value):
    """A twin's sealed judgement of a proposal as a whole. It has no words, and only its person sees it.

    Attributes:
        rating: From 0 to 5. None if the twin knows nothing that bears on the proposal.
        vetoes: What makes it impossible for the person.
        doubts: What might, so that the person has to be asked.
        against: The journal IDs of the entries that speak against it.
        misses: The meetings, numbered from 1, that an optional participant cannot attend.
        limits_version: The twin's `digest_limits` just before it checked. No room closes on an outdated one.
        limits_digest: A hash of the stated limits alone, as its `Opening` has. Appointments are in no note.
        known_limits: A fingerprint of each entry that could cause a conflict later, if it had not known it.
        booking_version: The stream version of the last booking that it knew, or 0.
        has_unread: The person has unread text, which may state a limit that matters here.
        llm_failure: Why only the facts were checked.
    """

    person: PersonId
    rating: float | None = Field(default=None, ge=0, le=5)
    vetoes: tuple[Breach, ...] = ()
    doubts: tuple[Breach, ...] = ()
    against: tuple[str, ...] = ()
    misses: tuple[int, ...] = ()
    limits_version: str = ""
    limits_digest: str = ""
    known_limits: tuple[str, ...] = ()
    booking_version: int | None = None
    has_unread: bool = False
    llm_failure: LlmFailure | None = None

    @property
    def cited(self) -> set[str]:
        """The journal IDs of all that speaks against the proposal, or may."""
        return {*self.against, *(breach.evidence_id for breach in (*self.vetoes, *self.doubts))}

    @property
    def is_for(self) -> bool:
        """Whether the twin rates the proposal 3 or more."""
        return self.rating is not None and self.rating >= FOR_FROM

    @property
    def is_against(self) -> bool:
        """Whether the twin rates the proposal below 2."""
        return self.rating is not None and self.rating < AGAINST_BELOW


class Check(Value):
    """A twin's answer to a draft.

    Attributes:
        struck: The numbers of the lines that misstate or expose its person.
        entries: If it is against the proposal or vetoes it, the wordings of the entries that say so, as far as the
            mediator may read them. It can object in words from those that are `is_open`.
    """

    verdict: Verdict
    struck: tuple[int, ...] = ()
    entries: tuple[Source, ...] = ()
