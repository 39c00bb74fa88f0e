"""What a room stores with every result, so that lists, the inbox and calendars need not read its events."""

from pydantic import AwareDatetime, Field

from parley.options import Choice, Option
from parley.records import Value
from parley.rooms.config import CloseReason, RoomStatus
from parley.rooms.outcomes import Attendance, Awaited, MissedTime, Outcome, Turnout
from parley.rooms.proposals import Resolution
from parley.rooms.question import RoomQuestion


class Departure(Value):
    """Somebody left or was removed."""

    person: str
    at: AwareDatetime


class Closing(Value):
    """A result with which a room has closed.

    Attributes:
        proposal: The question with the winner's candidates, and without the project's notes.
        resolution: What a debate has adopted.
        limits_digests: By person, that of the ballot that a poll counted.
        known_limits: By person, those of the verdict that a debate counted.
        departures: Those from then until the next closing.
    """

    at: AwareDatetime
    question: RoomQuestion
    winner: Option | None
    resolution: Resolution | None = None
    provisional: bool
    is_best_guess: bool
    not_attending: tuple[str, ...]
    missed: tuple[MissedTime, ...]
    limits_digests: dict[str, str | None]
    known_limits: dict[str, tuple[str, ...]] = Field(default_factory=dict)
    departures: tuple[Departure, ...]

    def list_absent(self, issue: str, candidate: str) -> set[str]:
        """Return who stays away from a part of the winner, given its issue's name and its ID."""
        missed = (time.people for time in self.missed if (time.issue, time.candidate) == (issue, candidate))
        return set(self.not_attending).union(*missed)

    def list_attended(self, person: str) -> list[Choice]:
        """Return the parts of the winner that a person takes part in."""
        if self.winner is None:
            return []

        choices = []
        for choice in self.winner.choices:
            attended = tuple(
                part for part in choice.candidates if person not in self.list_absent(choice.issue, part.id)
            )
            choices.append(choice.replace(candidates=attended))
        return choices


class Standing(Value):
    """Where a room stands. It has no count of an open secret poll, and only its `decision` can be withdrawn.

    Attributes:
        version: It includes the submissions up to this stream version.
        is_under_review: It is a plan that notifies nobody yet.
        has_debate: It is a debate, not a poll.
        lacks_proposal: It is a debate that has nothing to agree to.
        options: The labels of those that the organiser listed.
        winner: The label of the decision, or of the leading option if the organiser listed it.
        decision: The record's headline for the latest closing.
        voters: Who has an answer that holds for what leads. Never published.
        questions: The IDs of the result's unanswered questions.
        unconfirmed: Whose ballot says that they have unread text to answer for. Never published.
        work: By person, sentences on the work that what leads would give them. Each is only for its person.
        best_attended: The times that the organiser is asked to accept.
    """

    version: int
    status: RoomStatus
    phase: str
    closed_by: CloseReason | None
    closes_at: AwareDatetime | None
    turnout: Turnout | None
    waiting_for: Awaited | None
    participants: tuple[str, ...]
    removed: tuple[str, ...]
    is_under_review: bool = False
    has_debate: bool = False
    lacks_proposal: bool = False
    options: tuple[str, ...]

    outcome: Outcome | None
    provisional: bool
    is_best_guess: bool
    winner: str | None
    decision: str
    voters: tuple[str, ...]
    questions: tuple[str, ...]
    unconfirmed: tuple[str, ...] = ()
    work: dict[str, tuple[str, ...]] = Field(default_factory=dict, exclude_if=lambda work: not work)
    best_attended: tuple[Attendance, ...]


class Summary(Standing):
    """Where a room stands, and what it has decided.

    Attributes:
        closings: Oldest first.
        over_at: When the latest of them no longer matters. None if there is none, or if no end is in sight.
        period: The start and end of the time that any of them takes. No appointment outside it can conflict.
    """

    closings: tuple[Closing, ...]
    over_at: AwareDatetime | None
    period: tuple[AwareDatetime, AwareDatetime] | None
