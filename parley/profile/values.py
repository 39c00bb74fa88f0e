"""The typed values of a profile. Text is parsed into these once; nothing downstream parses it again.

Every value has a `key`, which identifies what it is about (of two entries with one key, the later holds), and
`is_hard`, which says whether it can rule an option out. Names of foods and things are in English.
"""

from abc import abstractmethod
from decimal import Decimal
from typing import Annotated, Literal, Self, override

from pydantic import AfterValidator, Field, StringConstraints, model_validator

from parley.identity import derive_id
from parley.records import Value
from parley.schedule import Interval, Recurrence, ZoneName

_MAX_DECIMALS = 6


def _round_amount(amount: Decimal) -> Decimal:
    """Bound the exponent: written out, 1e-999999999 takes a gigabyte."""
    return round(amount, _MAX_DECIMALS) if int(amount.as_tuple().exponent) < -_MAX_DECIMALS else amount


Amount = Annotated[Decimal, Field(ge=0, le=10**12), AfterValidator(_round_amount)]
Phrase = Annotated[str, StringConstraints(strip_whitespace=True, min_length=1, max_length=300)]
Currency = Annotated[str, StringConstraints(pattern="^[A-Z]{3}$")]
"""An ISO 4217 code."""

Category = Literal["food", "drink", "activity", "place", "travel", "lodging", "task", "time", "item", "other"]
"""What kind of thing an option or a preference is."""

ConstraintTopic = Literal["food", "access", "time", "money", "travel", "other"]
PriceUnit = Literal["person", "group", "night", "day", "hour", "week", "month", "year"]
"""What an amount pays for. `person` and `group` are for the whole occasion; the periods are per person."""

DietName = Literal["vegetarian", "vegan", "pescatarian", "halal", "kosher", "gluten_free", "dairy_free", "alcohol_free"]
AccessFeature = Literal["step_free", "limited_walking", "hearing", "vision", "quiet", "assistance_animal"]
HelpKind = Literal["lift", "lodging", "childcare", "equipment", "other"]
SkillLevel = Literal["none", "beginner", "competent", "expert"]

_MUTUALLY_EXCLUSIVE_DIETS = ("vegetarian", "vegan", "pescatarian")


def _make_key(kind: str, *parts: str | None) -> str:
    return ":".join([kind, *(" ".join(part.casefold().split()) for part in parts if part)])


class _ProfileValue(Value):
    @property
    @abstractmethod
    def key(self) -> str:
        """What the value is about. A later entry supersedes an earlier one with the same key."""

    @property
    def is_hard(self) -> bool:
        """Whether an option that conflicts with this value is impossible for the person."""
        return False


class _HardConstraint(_ProfileValue):
    @property
    @override
    def is_hard(self) -> bool:
        return True


class Allergy(_HardConstraint):
    """An allergy or medical intolerance to one substance, such as "peanut", "gluten" or "cat"."""

    type: Literal["allergy"] = "allergy"
    allergen: Phrase

    @property
    @override
    def key(self) -> str:
        return _make_key(self.type, self.allergen)


class Diet(_HardConstraint):
    """A named diet, foods that the person does not eat (`excludes`), or both."""

    type: Literal["diet"] = "diet"
    name: DietName | None = None
    excludes: tuple[Phrase, ...] = Field(default=(), max_length=50)

    @model_validator(mode="after")
    def _check_not_empty(self) -> Self:
        if self.name is None and not self.excludes:
            raise ValueError("give the diet's `name` or the foods that it `excludes`")
        return self

    @property
    @override
    def key(self) -> str:
        name = "animal_products" if self.name in _MUTUALLY_EXCLUSIVE_DIETS else self.name
        return _make_key(self.type, name, *sorted(self.excludes))


class AccessNeed(_HardConstraint):
    """Something that a place or an activity must provide."""

    type: Literal["access_need"] = "access_need"
    need: AccessFeature

    @property
    @override
    def key(self) -> str:
        return _make_key(self.type, self.need)


class Availability(_ProfileValue):
    """Times, and what they mean for the person.

    Attributes:
        state: `unavailable` rules these times out and `only` rules out all others. `available` says that they are
            free; a dated one overrides a recurring `unavailable`. `preferred` and `avoided` only change scores.
        intervals: One-off times.
        recurrences: Repeating times, in `timezone`.
        exceptions: Times to which this value does not apply.
        timezone: An IANA name. None means the person's own time zone.
        routine: These are the person's usual hours of sleep or work. They replace earlier ones, and `sleep` replaces
            the night that is assumed by default.
    """

    type: Literal["availability"] = "availability"
    state: Literal["unavailable", "only", "available", "preferred", "avoided"] = "unavailable"
    intervals: tuple[Interval, ...] = Field(default=(), max_length=100)
    recurrences: tuple[Recurrence, ...] = Field(default=(), max_length=50)
    exceptions: tuple[Interval, ...] = Field(default=(), max_length=100)
    timezone: ZoneName | None = None
    routine: Literal["sleep", "work"] | None = Field(default=None, exclude_if=lambda routine: routine is None)

    @model_validator(mode="after")
    def _check_times(self) -> Self:
        if not self.intervals and not self.recurrences:
            raise ValueError("give at least one of `intervals` and `recurrences`")
        if self.routine == "sleep" and self.state not in ("unavailable", "avoided"):
            raise ValueError("the `state` of sleeping hours must be `unavailable` or `avoided`")
        return self

    @property
    @override
    def is_hard(self) -> bool:
        return self.state in ("unavailable", "only")

    @property
    @override
    def key(self) -> str:
        if self.routine:
            return _make_key(self.type, self.routine)
        times = self.model_dump_json(include={"intervals", "recurrences"})
        kind = "time_preference" if self.state in ("preferred", "avoided") else self.type
        return _make_key(kind, derive_id(self.type, times).hex[:16])


class PriceLimit(_HardConstraint):
    """The most that the person will pay. Without a `category` it applies to everything that has a price."""

    type: Literal["price_limit"] = "price_limit"
    amount: Amount
    currency: Currency | None = None
    per: PriceUnit = "person"
    category: Category | None = None

    @property
    @override
    def key(self) -> str:
        return _make_key(self.type, self.per, self.category)


class Capacity(_HardConstraint):
    """The most work that the person can take on."""

    type: Literal["capacity"] = "capacity"
    amount: float = Field(ge=0, le=10_000)
    unit: Literal["hours", "tasks"] = "hours"
    per: Literal["total", "day", "week", "month"] = "total"

    @property
    @override
    def key(self) -> str:
        return _make_key(self.type, self.unit, self.per)


class Skill(_ProfileValue):
    """How well the person can do something."""

    type: Literal["skill"] = "skill"
    name: Phrase
    level: SkillLevel = "competent"

    @property
    @override
    def key(self) -> str:
        return _make_key(self.type, self.name)


class Preference(_ProfileValue):
    """A graded or ranked like or dislike.

    Attributes:
        subject: What it is about, such as "Thai food".
        score: From -1 (hates it) through -0.6 (dislikes it) and 0.6 (likes it) to 1 (loves it).
        rank: Its place in the person's own order, from 1.
        over: What the person prefers it to.
        category: What kind of thing it is, if known.
    """

    type: Literal["preference"] = "preference"
    subject: Phrase
    score: float = Field(ge=-1, le=1)
    rank: int | None = Field(default=None, ge=1)
    over: Phrase | None = None
    category: Category | None = None

    @property
    @override
    def key(self) -> str:
        return _make_key(self.type, self.subject)


class Opinion(_ProfileValue):
    """A claim, and the person's `agreement` with it from -1 to 1."""

    type: Literal["opinion"] = "opinion"
    statement: Phrase
    agreement: float = Field(default=1, ge=-1, le=1)

    @property
    @override
    def key(self) -> str:
        return _make_key(self.type, self.statement)


class Relationship(_ProfileValue):
    """Somebody in the person's life, such as the `relation` "twin sister" with the `name` "Wenke"."""

    type: Literal["relationship"] = "relationship"
    relation: Phrase
    name: Phrase | None = None

    @property
    @override
    def key(self) -> str:
        return _make_key(self.type, self.relation, self.name)


class Conditional(_HardConstraint):
    """The `subject` ("the lake") is possible only if the `condition` ("somebody drives me") holds.

    `needs` is the kind of help with which another person can meet the condition.
    """

    type: Literal["conditional"] = "conditional"
    subject: Phrase
    condition: Phrase
    needs: HelpKind | None = Field(default=None, exclude_if=lambda kind: kind is None)

    @property
    @override
    def key(self) -> str:
        return _make_key(self.type, self.subject, self.condition)


class TextConstraint(_HardConstraint):
    """A hard constraint that no other type can express.

    Attributes:
        text: The constraint in words, such as "No ladders until the knee has healed".
        topic: Which options it can concern.
        excludes: Things that it is known to rule out, such as "ladder" or "flying".
    """

    type: Literal["constraint"] = "constraint"
    text: Phrase
    topic: ConstraintTopic = "other"
    excludes: tuple[Phrase, ...] = Field(default=(), max_length=50)

    @property
    @override
    def key(self) -> str:
        return _make_key(self.type, *(sorted(self.excludes) or [self.text]))


class PersonalFact(_ProfileValue):
    """Anything else that is true of the person.

    A later fact replaces one with the same `attribute` ("home").
    """

    type: Literal["fact"] = "fact"
    text: Phrase
    attribute: Phrase | None = None

    @property
    @override
    def key(self) -> str:
        return _make_key(self.type, self.attribute or self.text)


class Knowledge(_ProfileValue):
    """Something that the person knows about a place or a thing, and that a group may not.

    Attributes:
        subject: Its name, such as "Café Lume".
        text: What is true of it, such as "has live jazz" or "is closed for repairs".
        available: False if it cannot be chosen (closed, sold out); True if the person knows that it can.
        intervals: One-off times to which `available` is limited.
        recurrences: Repeating times to which it is limited.
        price: What it costs per person.
    """

    type: Literal["knowledge"] = "knowledge"
    subject: Phrase
    text: str = Field(default="", max_length=300)
    available: bool | None = None
    intervals: tuple[Interval, ...] = Field(default=(), max_length=100)
    recurrences: tuple[Recurrence, ...] = Field(default=(), max_length=50)
    price: Amount | None = None
    currency: Currency | None = None

    @model_validator(mode="after")
    def _check_not_empty(self) -> Self:
        if not self.text.strip() and self.available is None and self.price is None:
            raise ValueError("give at least one of `text`, `available` and `price`")
        return self

    @property
    @override
    def key(self) -> str:
        if self.available is None:
            return _make_key(self.type, self.subject, self.text if self.price is None else "price")
        times = self.model_dump_json(include={"intervals", "recurrences"})
        return _make_key(self.type, self.subject, derive_id(self.type, times).hex[:16])


class Offer(_ProfileValue):
    """Help that the person can give to others.

    Attributes:
        text: What they can do, such as "drive people in my van".
        kind: The kind of need that it meets.
        subject: The only option that it is for, if any.
        capacity: How many people they can help at once.
        delegated: Their twin may promise it without asking. This counts only in a confirmed entry.
    """

    type: Literal["offer"] = "offer"
    text: Phrase
    kind: HelpKind = "other"
    subject: Phrase | None = None
    capacity: int | None = Field(default=None, ge=1, le=100)
    delegated: bool = False

    @property
    @override
    def key(self) -> str:
        return _make_key(self.type, self.text if self.kind == "other" else self.kind, self.subject)


ProfileValue = Annotated[
    Allergy
    | Diet
    | AccessNeed
    | Availability
    | PriceLimit
    | Capacity
    | Skill
    | Preference
    | Opinion
    | Relationship
    | Conditional
    | TextConstraint
    | PersonalFact
    | Knowledge
    | Offer,
    Field(discriminator="type"),
]
