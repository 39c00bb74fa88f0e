"""What a room passes on for twins to learn from. None of it is stored as it is."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from parley.options import Goal
from parley.rooms.ballots import Rating
from parley.rooms.question import RoomQuestion
from parley.rooms.submissions import CandidateAnswer, Vote


@dataclass(frozen=True)
class VoteLesson:
    """A person's own vote or answer, with what their twin needs to read it.

    Attributes:
        proposal: The room's question, with the issues and their candidates.
        expected: The ratings on the twin's ballot, by issue name and candidate ID. Empty if it has cast none.
        why: The person's reason.
        replaced: Their earlier vote, which this one ends.
    """

    given: Vote | CandidateAnswer
    proposal: RoomQuestion
    expected: Mapping[tuple[str, str], Rating]
    why: str = ""
    replaced: Vote | None = None


@dataclass(frozen=True)
class GoalLesson:
    """Issues of a room have new `goals`, by name, so what its `voters` said about them would be misread."""

    room: str
    goals: Mapping[str, Goal]
    voters: Sequence[str]


@dataclass(frozen=True)
class AgreementLesson:
    """A person agreed to the proposal that a debate has adopted with this `wording`. That rates none of its parts."""

    person: str
    room: str
    project: str
    question: str
    wording: str


type Lesson = VoteLesson | GoalLesson | AgreementLesson
