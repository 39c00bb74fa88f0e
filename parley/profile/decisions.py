"""A person's own choices, votes and answers, and how they rate their twin's answers."""

from typing import Literal

from pydantic import AwareDatetime, Field

from parley.records import Value

CHOSEN_SCORE = 5.0
NOT_CHOSEN_SCORE = 1.5
"""The scores implied by picking one of several options."""

WHOLE_PROPOSAL = "#"
"""Ends the subject of an agreement to a debate's proposal, which is about no list."""

REFUSAL = "#refused:"
"""Stands between a room and the ID of a proposal in the subject of an objection to that."""

USUAL_STRENGTH = 0.8
"""The strength of a choice that was never corrected."""

VoiceRequest = Literal["shorter", "longer", "more_formal", "more_casual"]

Review = Literal["agreed", "ask_me", "objected"]
"""A person finds it fine that their twin has settled something, wants to be asked about such things, or objects."""

GivenAnswer = Literal[Review, "confirmed", "corrected"]
"""A person answers a proposal or what their twin has settled, confirms its guess or marks, or corrects its guess."""

_REVIEWS: dict[Review, str] = {
    "agreed": "I was content not to be asked about this",
    "ask_me": "I want to be asked about such things, whether or not I am for them",
    "objected": "I objected when this was adopted without asking me",
}

_MAX_TIED_LABELS = 3


class RatedOption(Value):
    """An option with the person's `score` and the score that their twin `expected`, both 0-5."""

    label: str
    score: float = Field(ge=0, le=5)
    expected: float | None = None


class LimitAnswer(Value):
    """What a person was asked when they said whether an option is possible for them.

    Attributes:
        limits: The journal IDs of the limits and appointments that it might break.
        option: The option's ID, which covers its text and its facts.
        room: The room that asked, if any.
    """

    limits: tuple[str, ...]
    option: str
    room: str = ""


class OwnChoice(Value):
    """A person's own choice, vote or answer.

    Attributes:
        subject: A recommendation, a question or `room/<id>#<list>`. The latest choice on a subject holds.
        why: The person's reason.
        is_secret: It was cast in a secret poll, so it counts in other rooms only if the person allows that.
        is_agreement: They said yes to what led in a room, which need not be their favourite.
        strength: Its weight from 0 to 1, which corrections change.
        answer: Set if it says whether an option is possible, not whether it is liked.
        review: Set if it is about a resolution that their twin had settled.
    """

    subject: str
    question: str
    options: tuple[RatedOption, ...] = Field(min_length=1)
    at: AwareDatetime
    why: str = ""
    is_secret: bool = False
    is_agreement: bool = False
    strength: float = USUAL_STRENGTH
    private: bool = False
    valid_until: AwareDatetime | None = None
    answer: LimitAnswer | None = None
    review: Review | None = Field(default=None, exclude_if=lambda review: review is None)

    @property
    def best(self) -> RatedOption:
        """The option that the person scored highest."""
        return max(self.options, key=lambda option: option.score)

    @property
    def polarity(self) -> int:
        """Whether even the best option was wanted (1), left open (0) or turned down (-1)."""
        return score_to_polarity(self.best.score)

    @property
    def follows_advice(self) -> bool:
        """Whether it responds to a recommendation, and not to a room."""
        return self.subject.startswith("recommendation:")

    @property
    def is_about_whole(self) -> bool:
        """Whether it accepts a debate's proposal as a whole, which shows no liking for any part of it."""
        return self.is_agreement and self.subject.endswith(WHOLE_PROPOSAL)

    @property
    def is_refusal(self) -> bool:
        """Whether it is an objection to a planner's proposal, or to what has been adopted without the person."""
        return REFUSAL in self.subject or self.review == "objected"

    @property
    def shows_values(self) -> bool:
        """Whether it is a current choice with a reason, and neither private nor secret."""
        return bool(self.why) and not (self.private or self.is_secret or self.valid_until or self.answer)

    @property
    def description(self) -> str:
        """A first-person sentence. The question and label are quoted, as others may have written them."""
        label = _fit_for_quoting(self.best.label)
        if self.answer is not None:
            return f'"{label}" is {"" if self.polarity > 0 else "not "}possible for me.'
        if self.review:
            return f'{_REVIEWS[self.review]}: "{label}"'
        if self.is_about_whole:
            return f'I accepted this as a whole for "{_fit_for_quoting(self.question)}": "{label}"'

        verb = {1: "agreed to" if self.is_agreement else "chose", 0: "had no opinion on", -1: "turned down"}[
            self.polarity
        ]
        tied = [f'"{_fit_for_quoting(option.label)}"' for option in self.options if option.score == self.best.score]
        if len(tied) > _MAX_TIED_LABELS:
            tied[_MAX_TIED_LABELS:] = [f"{len(tied) - _MAX_TIED_LABELS} more"]
        return f'I {verb} {" and ".join(tied)} for "{_fit_for_quoting(self.question)}". {self.why}'.strip()


def _fit_for_quoting(text: str) -> str:
    """Shorten a text to one line without double quotes."""
    return " ".join(text.replace('"', "'").split())[:300]


def score_to_polarity(score: float) -> int:
    """Map a score from 0 to 5 to -1 (2 or less), 1 (3 or more) or 0 (in between)."""
    return (score >= 3) - (score <= 2)


class Manner(Value):
    """A speaking style. Each axis runs from -1 (terse, casual, never greets) through 0 to 1."""

    length: float = 0.0
    formality: float = 0.0
    greeting: float = 0.0


class AnswerRating(Value):
    """A person's rating of one answer of their twin.

    Attributes:
        evidence: The journal ID of the answer.
        manner: The measured style of the answer.
        content: The rating of its content, from 1 to 5.
        voice: The rating of its style, from 1 to 5.
        style_change: The requested change of style.
        rewrite: How the person would have put it.
    """

    evidence: tuple[str]
    manner: Manner
    content: int | None = None
    voice: int | None = None
    style_change: VoiceRequest | None = None
    rewrite: str | None = None
