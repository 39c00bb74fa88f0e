"""Likes, dislikes and opinions."""

from typing import ClassVar, Literal, override
from zoneinfo import ZoneInfo

from pydantic import Field

from parley.attributes import Category, Phrase
from parley.profile.base import BaseValue, Edge, label_choices, make_key
from parley.profile.extracted import ExtractedClaim

_STRONG_SCORE = 0.85
_FEELINGS = {1: "Love it", 0.6: "Like it", -0.6: "Dislike it", -1: "Hate it"}
_VIEWS = {1: "Agree", 0.5: "Tend to agree", -0.5: "Tend to disagree", -1: "Disagree"}


class Preference(BaseValue, title="Like or dislike"):
    """A graded or ranked like or dislike.

    Attributes:
        subject: What it is about, such as "Thai food".
        score: From -1 (hates it) through -0.6 (dislikes it) and 0.6 (likes it) to 1 (loves it).
        rank: Its place in the person's own order, from 1.
        over: What the person prefers it to.
        category: What kind of thing it is, if known.
    """

    _disclosure: ClassVar = "tastes"
    repeatable: ClassVar = True

    type: Literal["preference"] = "preference"
    subject: Phrase
    score: float = Field(ge=-1, le=1, title="How I feel", json_schema_extra=label_choices(_FEELINGS))
    rank: int | None = Field(default=None, ge=1)
    over: Phrase | None = Field(default=None, title="Preferred to")
    category: Category | None = None

    @property
    @override
    def key(self) -> str:
        return make_key(self.type, self.subject)

    @override
    def describe(self, timezone: str = "UTC") -> str:
        rank = f" (choice {self.rank})" if self.rank else ""
        if self.score == 0:
            return f"Neutral about {self.subject}{rank}"
        if self.over and self.score > 0:
            return f"Prefers {self.subject} to {self.over}{rank}"
        mild, strong = ("Likes", "Loves") if self.score > 0 else ("Dislikes", "Hates")
        return f"{strong if abs(self.score) >= _STRONG_SCORE else mild} {self.subject}{rank}"

    @override
    def to_edge(self, timezone: str = "UTC") -> Edge:
        return Edge.from_score("dislike" if self.score < 0 else "like", self.subject, self.score)

    @override
    def explain_score(self, weight: float) -> str:
        if self.over and self.score > 0 > weight:
            return f"prefers {self.subject} to {self.over}"
        if self.score:
            return f"{'likes' if self.score > 0 else 'does not like'} {self.subject}"
        return super().explain_score(weight)

    @override
    def suggest_change(self) -> str:
        if self.over and self.score > 0:
            return f"Replace it with {self.subject}."
        return super().suggest_change()


class Opinion(BaseValue):
    """A claim, and the person's `agreement` with it from -1 to 1."""

    _disclosure: ClassVar = "opinions"
    repeatable: ClassVar = True

    type: Literal["opinion"] = "opinion"
    statement: Phrase
    agreement: float = Field(default=1, ge=-1, le=1, title="My view", json_schema_extra=label_choices(_VIEWS))

    @property
    @override
    def key(self) -> str:
        return make_key(self.type, self.statement)

    @override
    def describe(self, timezone: str = "UTC") -> str:
        if self.agreement == 0:
            return f"Undecided: {self.statement}"
        return f"{'Agrees' if self.agreement > 0 else 'Disagrees'}: {self.statement}"

    @override
    def to_edge(self, timezone: str = "UTC") -> Edge:
        return Edge.from_score("dislike" if self.agreement < 0 else "like", self.statement, self.agreement)


class Attitude(ExtractedClaim):
    """like: also wants, needs, offers to do. agree, disagree: with the claim in object.

    strength: 0 indifferent, 0.3 mild, 0.6 plain, 1 loves or hates.
    """

    kind: Literal["like", "dislike", "agree", "disagree"]
    object: str
    strength: float = 0.6

    def build_value(self, _: ZoneInfo) -> Preference | Opinion:
        """Convert this claim to a profile value, given the author's time zone."""
        score = min(abs(self.strength), 1) * (1 if self.kind in ("like", "agree") else -1)
        if self.kind in ("agree", "disagree"):
            return Opinion(statement=self.object, agreement=score)
        return Preference(subject=self.object, score=score, rank=self.more.rank or None, over=self.more.over or None)
