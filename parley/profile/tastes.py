"""Likes, dislikes and opinions."""

from copy import replace
from typing import Literal, override
from zoneinfo import ZoneInfo

from pydantic import Field

from parley.attributes import Category, Phrase
from parley.profile.base import LAST_IN_FORM, BaseValue, Edge, ExtractedClaim, Importance, label_choices, make_key

STRONG_SCORE = 0.85
_TOLERATED_SCORE = 0.2  # and below
_FEELINGS = {1: "Love it", 0.6: "Like it", 0.1: "Do not mind it", -0.6: "Dislike it", -1: "Hate it"}
_VIEWS = {1: "Agree", 0.5: "Tend to agree", -0.5: "Tend to disagree", -1: "Disagree"}
_IMPORTANCE = {None: "Not stated", "high": "Matters a lot", "low": "Matters little"}
_IMPORTANCE_FACTORS = {None: 1.0, "high": 1.5, "low": 0.5}


class Leaning(BaseValue):
    """What preferences and opinions share. Their reason may be private, so it is on the `Statement` instead.

    Attributes:
        condition: It holds only if this does, such as "it is dry".
        importance: How much it should weigh in a decision, however strongly it is felt.
        rank: Its place in the person's own order, from 1.
    """

    condition: Phrase | None = Field(
        default=None, title="Only if", examples=["it is dry"], json_schema_extra=LAST_IN_FORM
    )
    importance: Importance | None = Field(default=None, json_schema_extra=label_choices(_IMPORTANCE) | LAST_IN_FORM)
    rank: int | None = Field(default=None, ge=1, json_schema_extra=LAST_IN_FORM)

    def weigh(self, score: float) -> float:
        """Scale a score by the importance, within -1 to 1."""
        return max(-1, min(1, score * _IMPORTANCE_FACTORS[self.importance]))

    def _add_condition(self, text: str) -> str:
        """Append ", if ..." to a text if there is a condition."""
        return f"{text.rstrip('.')}, if {self.condition}" if self.condition else text

    def _qualify(self, text: str) -> str:
        """Append the condition, rank and importance to a text, as far as they are set."""
        text = self._add_condition(text)
        if self.rank:
            text += f" (choice {self.rank})"
        if self.importance:
            text += f" ({_IMPORTANCE[self.importance].lower()})"
        return text


class Preference(Leaning, title="Like or dislike"):
    """A graded or ranked like or dislike.

    Attributes:
        subject: What it is about, such as "Thai food".
        score: From -1 (hates it) through -0.6 (dislikes it), 0.1 (tolerates it) and 0.6 (likes it) to 1 (loves it).
        over: What the person prefers it to.
        category: What kind of thing it is, if known.
    """

    type: Literal["preference"] = "preference"
    subject: Phrase
    score: float = Field(ge=-1, le=1, title="How I feel", json_schema_extra=label_choices(_FEELINGS))
    over: Phrase | None = Field(default=None, title="Preferred to")
    category: Category | None = None

    @property
    @override
    def key(self) -> str:
        """The key under which a later entry replaces this one: what is liked or disliked, and the condition."""
        return make_key(self.type, self.subject, self.condition)

    @override
    def describe(self, timezone: str = "UTC") -> str:
        """Describe it, as in "Loves Thai food", followed by any condition, rank and importance."""
        return self._qualify(self._describe_feeling())

    @property
    def is_tolerance(self) -> bool:
        """Whether the person accepts the subject without liking it."""
        return 0 < self.score <= _TOLERATED_SCORE and not self.over

    def _describe_feeling(self) -> str:
        """Put the score and the subject into words, such as "Loves Thai food"."""
        if self.is_tolerance:
            return f"Does not mind {self.subject}"
        if self.score == 0:
            return f"Neutral about {self.subject}"
        if self.over and self.score > 0:
            return f"Prefers {self.subject} to {self.over}"
        mild, strong = ("Likes", "Loves") if self.score > 0 else ("Dislikes", "Hates")
        return f"{strong if abs(self.score) >= STRONG_SCORE else mild} {self.subject}"

    @override
    def to_edge(self, timezone: str = "UTC") -> Edge:
        """Return a like or dislike edge for the graph, as strong as the score. Mere tolerance is a neutral fact."""
        if self.is_tolerance:
            return super().to_edge(timezone)
        return Edge.from_score("dislike" if self.score < 0 else "like", self._add_condition(self.subject), self.score)


class Opinion(Leaning):
    """A claim, and the person's `agreement` with it from -1 to 1."""

    type: Literal["opinion"] = "opinion"
    statement: Phrase
    agreement: float = Field(default=1, ge=-1, le=1, title="My view", json_schema_extra=label_choices(_VIEWS))

    @property
    @override
    def key(self) -> str:
        """The key under which a later entry replaces this one: the claim and its condition."""
        return make_key(self.type, self.statement, self.condition)

    @override
    def describe(self, timezone: str = "UTC") -> str:
        """Put "Agrees", "Disagrees" or "Undecided" before the claim, and any condition, rank and importance after."""
        if self.agreement == 0:
            return self._qualify(f"Undecided: {self.statement}")
        return self._qualify(f"{'Agrees' if self.agreement > 0 else 'Disagrees'}: {self.statement}")

    @override
    def to_edge(self, timezone: str = "UTC") -> Edge:
        """Return a like or dislike edge to the claim for the graph, as strong as the agreement."""
        kind = "dislike" if self.agreement < 0 else "like"
        return Edge.from_score(kind, self._add_condition(self.statement), self.agreement)


class Attitude(ExtractedClaim):
    """strength: 0 indifferent, 1 loves or hates."""

    kind: Literal["like", "dislike", "agree", "disagree"]
    object: str
    strength: float = 0.6

    def build_value(self, _: ZoneInfo) -> Preference | Opinion:
        """Convert this claim to a preference or an opinion. Raises ValueError if its strength is beyond 1."""
        if abs(self.strength) > 1:
            raise ValueError("give every `strength` on the scale from 0 to 1")

        score = abs(self.strength) * (1 if self.kind in ("like", "agree") else -1)
        if self.kind in ("agree", "disagree"):
            value = Opinion(statement=self.object, agreement=score)
        else:
            value = Preference(subject=self.object, score=score, over=self.more.over or None)

        more = self.more
        return replace(value, condition=more.only_if or None, importance=more.importance, rank=more.rank or None)
