"""How much work a person can take on, and what they are good at."""

from datetime import date
from typing import ClassVar, Literal, override
from zoneinfo import ZoneInfo

from pydantic import Field

from parley.attributes import Phrase
from parley.profile.base import BaseValue, Edge, ExtractedClaim, Limit, label_choices, make_key

SkillLevel = Literal["none", "beginner", "competent", "expert"]

_LEVELS = {"none": "No skill at", "beginner": "A beginner at", "competent": "Good at", "expert": "An expert at"}
_EDGE_SCORES = {"none": -0.7, "beginner": 0.4, "competent": 0.75, "expert": 0.95}
_PERIODS = {"total": "In total", "day": "Per day", "week": "Per week", "month": "Per month"}


class Capacity(Limit, title="Capacity for work"):
    """The most work that the person can take on."""

    _disclosure: ClassVar = "work"

    type: Literal["capacity"] = "capacity"
    amount: float = Field(ge=0, le=10_000, title="At most")
    unit: Literal["hours", "tasks"] = "hours"
    per: Literal["total", "day", "week", "month"] = Field(
        default="total", title="Period", json_schema_extra=label_choices(_PERIODS)
    )

    @property
    @override
    def key(self) -> str:
        """The key under which a later entry replaces this one: there is one per unit and period."""
        return make_key(self.type, self.unit, self.per)

    @override
    def describe(self, timezone: str = "UTC") -> str:
        """Describe it, as in "Can take on at most 5 hours per week"."""
        unit = self.unit.removesuffix("s") if self.amount == 1 else self.unit
        return f"Can take on at most {self.amount:g} {unit} {_PERIODS[self.per].lower()}"

    def number_period(self, day: date) -> int:
        """Return the number of the calendar day, week or month that a day is in. A total has one period."""
        week = (day.toordinal() - 1) // 7  # The first day of the calendar was a Monday.
        return {"total": 0, "day": day.toordinal(), "week": week, "month": day.year * 12 + day.month}[self.per]


class Skill(BaseValue):
    """How well the person can do something."""

    _disclosure: ClassVar = "work"

    type: Literal["skill"] = "skill"
    name: Phrase = Field(title="Skill")
    level: SkillLevel = "competent"

    @property
    @override
    def key(self) -> str:
        """The key under which a later entry replaces this one: the skill's name, whatever the level."""
        return make_key(self.type, self.name)

    @override
    def describe(self, timezone: str = "UTC") -> str:
        """Describe it, as in "Good at cooking"."""
        return f"{_LEVELS[self.level]} {self.name}"

    @override
    def to_edge(self, timezone: str = "UTC") -> Edge:
        """Return a skill edge for the graph, which grows with the level and is negative for no skill."""
        return Edge.from_score("skill", self.name, _EDGE_SCORES[self.level])


class Workload(ExtractedClaim):
    """For work. 0 if they can do none."""

    kind: Literal["capacity"]
    amount: float
    unit: Literal["hours", "tasks"] = "hours"
    per: Literal["total", "day", "week", "month"] = "total"

    def build_value(self, _: ZoneInfo) -> Capacity:
        """Convert this claim to a profile value, given the author's time zone."""
        return Capacity(amount=self.amount, unit=self.unit, per=self.per)


class Ability(ExtractedClaim):
    """A skill."""

    kind: Literal["skill"]
    object: str
    level: SkillLevel = "competent"

    def build_value(self, _: ZoneInfo) -> Skill:
        """Convert this claim to a profile value, given the author's time zone."""
        return Skill(name=self.object, level=self.level)
