"""What a room passes on for twins to learn from. None of it is stored as it is."""

from dataclasses import dataclass

from parley.options import Option
from parley.profile.decisions import GivenAnswer, Review
from parley.rooms.question import RoomQuestion
from parley.rooms.submissions import LimitAnswered, Vote
from parley.rooms.verdicts import TwinVerdicts


@dataclass(frozen=True)
class VoteFeedback:
    """A person's own vote, with what their twin needs to read it.

    Attributes:
        question: The room's, with all options that are on its lists by now.
        expected: The twin's verdicts on them. There are none if it has yet to judge.
        why: The person's reason.
        replaced: Their earlier vote, which this one ends.
    """

    vote: Vote
    question: RoomQuestion
    expected: TwinVerdicts
    why: str = ""
    replaced: Vote | None = None


@dataclass(frozen=True)
class LimitFeedback:
    """A person has said whether a poll's `option` is possible for them."""

    answer: LimitAnswered
    question: RoomQuestion
    option: Option


@dataclass(frozen=True)
class AgreementFeedback:
    """A person agreed to the proposal that a debate has adopted with this `wording`. That rates none of its parts."""

    person: str
    room: str
    project: str
    question: str
    wording: str


@dataclass(frozen=True)
class RefusalFeedback:
    """A person objects to the `resolution` of a planner's room or of a challenge, or that `is_lifted`."""

    person: str
    question: RoomQuestion
    resolution: Option
    is_lifted: bool


@dataclass(frozen=True)
class PredictionFeedback:
    """A person's own `answer` shows whether their twin was right. Only their first on each `subject` counts.

    Attributes:
        subject: The ID of the proposal or the guess, or "" for the twin's marks in a poll.
        sure: How sure the twin was of a guess, or that a proposal would be fine unasked, in percent.
    """

    person: str
    question: RoomQuestion
    subject: str
    answer: GivenAnswer
    is_right: bool
    sure: int | None = None


@dataclass(frozen=True)
class ReviewFeedback:
    """A person's `answer` to the `wording` that their twin has settled. `sure` is None once its room is deleted."""

    person: str
    room: str
    question: str
    wording: str
    answer: Review
    sure: int | None


type Feedback = ReviewFeedback | VoteFeedback | LimitFeedback | AgreementFeedback | RefusalFeedback | PredictionFeedback
