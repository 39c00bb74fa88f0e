"""The JSON that the LLM writes, and its conversion to profile values.

Written tokens are the slow and expensive ones, and strict providers require every field. So each kind has only the
fields that it needs, rare fields are listed in `more` only where they apply, and a quote is only a few words.
The docstrings of these models are part of the prompt.
"""

from datetime import date, datetime, time, timedelta
from decimal import Decimal
from typing import Annotated, Any, Literal
from zoneinfo import ZoneInfo

from pydantic import (
    BeforeValidator,
    ConfigDict,
    Field,
    JsonValue,
    PlainValidator,
    TypeAdapter,
    WithJsonSchema,
    model_validator,
)
from pydantic.json_schema import SkipJsonSchema

from parley.profile import values
from parley.profile.entries import PrivateMatter
from parley.profile.values import AccessFeature, Category, ConstraintTopic, DietName, HelpKind, PriceUnit, ProfileValue
from parley.records import Value
from parley.schedule import Interval, Recurrence

_HARD_KINDS: dict[str, tuple[ConstraintTopic, str]] = {
    "allergy": ("food", "Allergic to"),
    "diet": ("food", "Diet"),
    "not_eaten": ("food", "Does not eat"),
    "access": ("access", "Needs"),
    "unavailable": ("time", "Unavailable"),
    "only": ("time", "Only available"),
    "price": ("money", "Price limit"),
    "capacity": ("other", "Capacity"),
    "conditional": ("other", "Condition"),
    "constraint": ("other", "Constraint"),
}
_MAX_PHRASE_CHARS = 300
_YEARS = range(1900, 2200)


class _Lenient(Value):
    model_config = ConfigDict(extra="ignore")

    @model_validator(mode="before")
    @classmethod
    def _drop_nulls(cls, data: JsonValue) -> JsonValue:
        return {name: each for name, each in data.items() if each is not None} if isinstance(data, dict) else data


class More(_Lenient):
    """Rare fields. The LLM writes them as a list of one-field objects, which needs no nulls for the others."""

    n: int | None = Field(default=None, description="The number of its text, if another text also has the quote")
    replaces: tuple[int, ...] = Field(default=(), description="Known entries that this ends or corrects")
    replaced_by: int | None = Field(default=None, description="A newer known entry that has ended this")
    written: str | None = Field(default=None, description="The date of its diary entry, if not that of the text")
    since: str | None = Field(default=None, description="The first day on which it holds, if stated")
    until: str | None = Field(default=None, description="The last day on which it holds, if stated")
    over: str | None = Field(default=None, description="What a like is preferred to")
    rank: int | None = Field(default=None, description="Its place in the author's own ranking, from 1")


def _merge_fields(data: JsonValue) -> JsonValue:
    if isinstance(data, list) and len(objects := [each for each in data if isinstance(each, dict)]) == len(data):
        return {name: value for each in objects for name, value in each.items()}
    return data


def _build_more_schema() -> dict[str, Any]:
    fields = More.model_json_schema()["properties"]
    choices = [
        {"type": "object", "properties": {name: {key: field[key] for key in field if key not in ("title", "default")}}}
        for name, field in fields.items()
    ]
    return {"type": "array", "items": {"anyOf": choices}}


type MoreList = Annotated[More, BeforeValidator(_merge_fields), WithJsonSchema(_build_more_schema())]
type Privacy = bool | PrivateMatter | Literal["people"]


class ExtractedClaim(_Lenient):
    """The fields that every kind has."""

    quote: str
    n: SkipJsonSchema[int | None] = None  # accepted here too, but asked for in `more`
    private: Privacy = False
    more: MoreList = Field(default_factory=More)


class Food(ExtractedClaim):
    """allergy: one allergen or intolerance (coeliac: gluten). not_eaten: one food that they never eat."""

    kind: Literal["allergy", "not_eaten"]
    object: str

    def build_value(self, _: ZoneInfo) -> ProfileValue:
        """Convert this claim to a profile value, given the author's time zone."""
        return values.Allergy(allergen=self.object) if self.kind == "allergy" else values.Diet(excludes=(self.object,))


class NamedDiet(ExtractedClaim):
    """A named diet."""

    kind: Literal["diet"]
    object: DietName

    def build_value(self, _: ZoneInfo) -> ProfileValue:
        """Convert this claim to a profile value, given the author's time zone."""
        return values.Diet(name=self.object)


class Accessibility(ExtractedClaim):
    """An access need."""

    kind: Literal["access"]
    object: AccessFeature

    def build_value(self, _: ZoneInfo) -> ProfileValue:
        """Convert this claim to a profile value, given the author's time zone."""
        return values.AccessNeed(need=self.object)


class Repeat(_Lenient):
    """A recurring time."""

    rrule: str = Field(description="RFC 5545, days only: FREQ=WEEKLY;BYDAY=MO,TH or FREQ=DAILY")
    hours: str | None = Field(default=None, description="18:00-24:00; null: all day")
    first_day: str | None = Field(default=None, description="YYYY-MM-DD that INTERVAL or COUNT starts on, if known")

    def build_recurrence(self) -> Recurrence:
        """Convert to a `Recurrence`, raising `ValueError` if the rule, hours or date are invalid."""
        start, end = map(_parse_time, self.hours.split("-")) if self.hours else (None, None)
        first_day = parse_day(self.first_day) if self.first_day else None
        return Recurrence(rrule=self.rrule.removeprefix("RRULE:"), first_day=first_day, start_time=start, end_time=end)


class Times(ExtractedClaim):
    """only: all other times are impossible. preferred, avoided: soft.

    Dates are local: 2027-01-14, 2027-01-08/2027-01-20 (inclusive) or 2027-01-14T18:00/2027-01-14T21:00.
    """

    kind: Literal["unavailable", "only", "available", "preferred", "avoided"]
    dates: tuple[str, ...] = ()
    repeats: tuple[Repeat, ...] = ()
    except_dates: tuple[str, ...] = ()
    zone: str | None = Field(default=None, description="IANA name, if not the author's")
    asleep: bool = Field(default=False, description="unavailable: these are all their usual hours of sleep")

    def build_value(self, zone: ZoneInfo) -> ProfileValue:
        """Convert this claim to a profile value, given the author's time zone."""
        zone = TypeAdapter(ZoneInfo).validate_python(self.zone) if self.zone else zone
        return values.Availability(
            state=self.kind,
            intervals=tuple(_parse_interval(each, zone) for each in self.dates),
            recurrences=tuple(each.build_recurrence() for each in self.repeats),
            exceptions=tuple(_parse_interval(each, zone) for each in self.except_dates),
            timezone=self.zone or None,
            routine="sleep" if self.asleep and self.kind == "unavailable" else None,
        )


class MaxPrice(ExtractedClaim):
    """The most that they will pay. currency: ISO 4217. category: null if it applies to everything."""

    kind: Literal["price"]
    amount: float
    currency: str | None = None
    per: PriceUnit = "person"
    category: Category | None = None

    def build_value(self, _: ZoneInfo) -> ProfileValue:
        """Convert this claim to a profile value, given the author's time zone."""
        amount, currency = _parse_amount(self.amount), (self.currency or "").upper() or None
        return values.PriceLimit(amount=amount, currency=currency, per=self.per, category=self.category)


class Workload(ExtractedClaim):
    """The most work that they can take on."""

    kind: Literal["capacity"]
    amount: float
    unit: Literal["hours", "tasks"] = "hours"
    per: Literal["total", "day", "week", "month"] = "total"

    def build_value(self, _: ZoneInfo) -> ProfileValue:
        """Convert this claim to a profile value, given the author's time zone."""
        return values.Capacity(amount=self.amount, unit=self.unit, per=self.per)


class Constraint(ExtractedClaim):
    """Any other hard limit, as a short sentence. excludes: the things that it rules out."""

    kind: Literal["constraint"]
    object: str
    topic: ConstraintTopic = "other"
    excludes: tuple[str, ...] = ()

    def build_value(self, _: ZoneInfo) -> ProfileValue:
        """Convert this claim to a profile value, given the author's time zone."""
        return values.TextConstraint(text=self.object, topic=self.topic, excludes=self.excludes)


class Attitude(ExtractedClaim):
    """like: also wants, needs, offers to do. agree, disagree: with the claim in object.

    strength: 0 indifferent, 0.3 mild, 0.6 plain, 1 loves or hates.
    """

    kind: Literal["like", "dislike", "agree", "disagree"]
    object: str
    strength: float = 0.6

    def build_value(self, _: ZoneInfo) -> ProfileValue:
        """Convert this claim to a profile value, given the author's time zone."""
        score = min(abs(self.strength), 1) * (1 if self.kind in ("like", "agree") else -1)
        if self.kind in ("agree", "disagree"):
            return values.Opinion(statement=self.object, agreement=score)
        return values.Preference(
            subject=self.object, score=score, rank=self.more.rank or None, over=self.more.over or None
        )


class Ability(ExtractedClaim):
    """A skill."""

    kind: Literal["skill"]
    object: str
    level: Literal["none", "beginner", "competent", "expert"] = "competent"

    def build_value(self, _: ZoneInfo) -> ProfileValue:
        """Convert this claim to a profile value, given the author's time zone."""
        return values.Skill(name=self.object, level=self.level)


class Condition(ExtractedClaim):
    """object ("places out of town") is possible only if detail ("somebody drives me").

    needs: the help with which another person could meet it, or null.
    """

    kind: Literal["conditional"]
    object: str
    detail: str
    needs: HelpKind | None = None

    def build_value(self, _: ZoneInfo) -> ProfileValue:
        """Convert this claim to a profile value, given the author's time zone."""
        return values.Conditional(subject=self.object, condition=self.detail, needs=self.needs)


class Help(ExtractedClaim):
    """Help that they are willing to give others. object follows "can": "drive people in a van".

    only_for: the name of the one place or event that it is limited to. people: how many at once.
    """

    kind: Literal["offer"]
    object: str
    help: HelpKind = "other"
    only_for: str | None = None
    people: int | None = None

    def build_value(self, _: ZoneInfo) -> ProfileValue:
        """Convert this claim to an offer. Text never lets a twin promise it without asking."""
        return values.Offer(
            text=self.object, kind=self.help, subject=self.only_for or None, capacity=self.people or None
        )


class WorldFact(ExtractedClaim):
    """object: its shortest name, untranslated ("Lume"). detail: what is true of it ("has live jazz").

    available: false if closed, sold out or cancelled; true if open again; else null. dates, repeats: when, if only at
    some times; a closure that has begun has `until` instead. price: per person.
    """

    kind: Literal["knowledge"]
    object: str
    detail: str = ""
    available: bool | None = None
    dates: tuple[str, ...] = ()
    repeats: tuple[Repeat, ...] = ()
    price: float | None = None
    currency: str | None = None

    def build_value(self, zone: ZoneInfo) -> ProfileValue:
        """Convert this claim to a profile value, given the author's time zone."""
        return values.Knowledge(
            subject=self.object,
            text=self.detail,
            available=self.available,
            intervals=tuple(_parse_interval(each, zone) for each in self.dates),
            recurrences=tuple(each.build_recurrence() for each in self.repeats),
            price=None if self.price is None else _parse_amount(self.price),
            currency=(self.currency or "").upper() or None,
        )


class Pair(ExtractedClaim):
    """relation: object is the tie ("twin sister"), detail the name.

    fact: object is a short sentence ("Lives in Porto"), detail what one has only one of ("home", "job") or null.
    """

    kind: Literal["relation", "fact"]
    object: str
    detail: str | None = None

    def build_value(self, _: ZoneInfo) -> ProfileValue:
        """Convert this claim to a profile value, given the author's time zone."""
        if self.kind == "relation":
            return values.Relationship(relation=self.object, name=self.detail or None)
        return values.PersonalFact(text=self.object, attribute=self.detail or None)


class Dismissal(ExtractedClaim):
    """Words like "I am allergic to X" in a <text> that are somebody else's, not meant, or ended further on."""

    kind: Literal["not_an_allergy"]


_AnyClaim = (
    Food
    | NamedDiet
    | Accessibility
    | Times
    | MaxPrice
    | Workload
    | Constraint
    | Attitude
    | Ability
    | Condition
    | Help
    | WorldFact
    | Pair
    | Dismissal
)
_CLAIMS = TypeAdapter[_AnyClaim](Annotated[_AnyClaim, Field(discriminator="kind")])

# The LLM sees the full schema, but claims are validated one by one, so that a bad one does not lose the others.
_UncheckedClaim = Annotated[JsonValue, PlainValidator(lambda claim: claim, json_schema_input_type=_AnyClaim)]


class ExtractionResponse(_Lenient):
    """The statements found."""

    statements: tuple[_UncheckedClaim, ...]


def parse_value(claim: JsonValue, zone: ZoneInfo) -> ProfileValue | None:
    """Convert a claim to a typed value, or to None if it is a dismissal.

    Raises:
        ValueError: Its kind is unknown, or a field, date, interval or recurrence rule is invalid.
    """
    typed = _CLAIMS.validate_python(claim)
    return None if isinstance(typed, Dismissal) else typed.build_value(zone)


def build_text_constraint(claim: dict[str, JsonValue], words: str) -> values.TextConstraint | None:
    """Keep an invalid hard constraint as text, using the author's `words`; None for other kinds."""
    if (kind := str(claim.get("kind"))) not in _HARD_KINDS:
        return None
    topic, label = _HARD_KINDS[kind]
    return values.TextConstraint(text=f"{label}: {claim.get('object') or words}"[:_MAX_PHRASE_CHARS], topic=topic)


def parse_day(text: str) -> date:
    """Parse an ISO 8601 date. Raises ValueError, also for a year outside 1900 to 2199."""
    day = date.fromisoformat(text.strip())
    if day.year not in _YEARS:
        raise ValueError("the year is out of range")
    return day


def _parse_amount(amount: float) -> Decimal:
    return Decimal(str(amount).removesuffix(".0"))


def _parse_time(text: str) -> time | None:
    """Return None for midnight, at either end of the day."""
    clock = text.strip().zfill(5)
    return None if clock.startswith(("00:00", "24:00")) else time.fromisoformat(clock)


def _parse_interval(text: str, zone: ZoneInfo) -> Interval:
    first, _, last = text.partition("/")
    end = _parse_moment(last or first, zone, default_time="24:00")
    return Interval(start=_parse_moment(first, zone, default_time="00:00"), end=end)


def _parse_moment(text: str, zone: ZoneInfo, default_time: str) -> datetime:
    day, _, clock = text.partition("T")
    clock = clock or default_time
    parsed = _parse_time(clock) or time()
    moment = datetime.combine(parse_day(day), parsed, parsed.tzinfo or zone)
    return moment + timedelta(days=1) if clock.startswith("24") else moment
