"""How a person rates their twin's answers, and the manner of speaking that follows."""

from typing import Literal

from parley.records import Value

VoiceRequest = Literal["shorter", "longer", "more_formal", "more_casual"]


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
