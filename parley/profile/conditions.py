"""Limits that are kept in words, and the help with which others can meet them."""

from typing import ClassVar, Literal, override
from zoneinfo import ZoneInfo

from pydantic import Field

from parley.attributes import Phrase
from parley.description import capitalise
from parley.profile.base import (
    BaseValue,
    DisclosureCategory,
    Edge,
    ExtractedClaim,
    Limit,
    LimitTopic,
    make_key,
)


class Conditional(Limit, title="Condition"):
    """The `subject` ("the lake") is possible only if the `condition` ("somebody drives me") holds."""

    type: Literal["conditional"] = "conditional"
    subject: Phrase = Field(title="I can do", examples=["trips out of town"])
    condition: Phrase = Field(title="Only if", examples=["somebody drives me"])

    @property
    @override
    def key(self) -> str:
        """The key under which a later entry replaces this one: its activity or place, and its condition."""
        return make_key(self.type, self.subject, self.condition)

    @override
    def describe(self, timezone: str = "UTC") -> str:
        """Describe it, as in "The lake only if somebody drives me"."""
        return f"{capitalise(self.subject)} only if {self.condition}"


class TextLimit(Limit, title="Another hard limit"):
    """A hard limit that no other type can express.

    Attributes:
        text: The limit in words, such as "No ladders until the knee has healed".
        topic: Which options it can concern.
        excludes: Things that it is known to rule out, such as "ladder" or "flying".
        skippable: The person only stays out of it. Otherwise it must not be there at all.
    """

    type: Literal["limit"] = "limit"
    text: Phrase = Field(title="The limit", examples=["I do not fly"])
    topic: LimitTopic = "other"
    excludes: tuple[Phrase, ...] = Field(default=(), max_length=50, title="What it rules out")
    skippable: bool = Field(default=False, title="Others may go ahead; I will just skip it")

    @property
    @override
    def key(self) -> str:
        """The key under which a later entry replaces this one: what it excludes, or else its text."""
        return make_key(self.type, *(sorted(self.excludes) or [self.text]))

    @property
    @override
    def disclosure(self) -> DisclosureCategory:
        """The category of what it reveals: its topic, or "notes" for travel and other topics."""
        return "notes" if self.topic in ("travel", "other") else self.topic

    @override
    def describe(self, timezone: str = "UTC") -> str:
        """Return the limit's text, capitalised."""
        return capitalise(self.text)

    @override
    def to_edge(self, timezone: str = "UTC") -> Edge:
        """Return a dealbreaker edge for the graph, against what it excludes, or else against its text."""
        return Edge("dealbreaker", ", ".join(self.excludes) or self.describe(), -1)


class Offer(BaseValue, title="Help I can give"):
    """Help that the person can give to others.

    Attributes:
        text: What they can do, such as "drive people in my van".
        subject: The only option that it is for, if any.
    """

    _disclosure: ClassVar = "work"

    type: Literal["offer"] = "offer"
    text: Phrase = Field(title="I can", examples=["give people a lift"])
    subject: Phrase | None = Field(default=None, title="Only for this option")

    @property
    @override
    def key(self) -> str:
        """The key under which a later entry replaces this one: the help, and the option that it is for."""
        return make_key(self.type, self.text, self.subject)

    @override
    def describe(self, timezone: str = "UTC") -> str:
        """Describe the offer, as in "Can give people a lift (the lake)"."""
        return f"Can {self.text} ({self.subject})" if self.subject else f"Can {self.text}"


class Condition(ExtractedClaim):
    """A hard limit, not a concession: object is possible only if detail."""

    kind: Literal["conditional"]
    object: str
    detail: str

    def build_value(self, _: ZoneInfo) -> Conditional:
        """Convert this claim to a profile value, given the author's time zone."""
        return Conditional(subject=self.object, condition=self.detail)


class OtherLimit(ExtractedClaim):
    """Another hard limit, or times you must guess. skippable: harmless near them."""

    kind: Literal["constraint"]
    object: str
    topic: LimitTopic = "other"
    excludes: tuple[str, ...] = ()
    skippable: bool = False

    def build_value(self, _: ZoneInfo) -> TextLimit:
        """Convert this claim to a profile value, given the author's time zone."""
        return TextLimit(text=self.object, topic=self.topic, excludes=self.excludes, skippable=self.skippable)


class Help(ExtractedClaim):
    """object follows "can". only_for: one place or option."""

    kind: Literal["offer"]
    object: str
    only_for: str | None = None

    def build_value(self, _: ZoneInfo) -> Offer:
        """Convert this claim to a profile value, given the author's time zone."""
        text = f"{self.object}, if {self.more.only_if}" if self.more.only_if else self.object
        return Offer(text=text, subject=self.only_for or None)
