"""The answers to a question: an option has one choice per issue, and a choice holds candidates."""

from collections.abc import Iterable
from datetime import datetime, time, timedelta
from decimal import Decimal
from typing import Literal, Self
from zoneinfo import ZoneInfo

from pydantic import AwareDatetime, Field

from parley.attributes import OptionAttributes, Price, PriceUnit
from parley.identity import derive_id
from parley.records import Value
from parley.schedule import Interval, Period, Recurrence, list_occurrences

NO_OPINION = 2.5
"""The middle of the scale from 0 to 5 on which candidates and options are scored."""

EVEN_ODDS = 0.5
"""The confidence of a score that rests on nothing."""

REFUSED_BELOW = 1.0
"""A lower score means "no". From here to `NO_OPINION`, it is a dislike that the person can live with."""

MAX_PROPOSAL_LENGTH = 1200


MAX_SHIFT = timedelta(days=4)
"""The owner of work that is dated for no longer than this has to be free then. Longer work only has to fit."""

SubjectKind = Literal["option", "time", "task"]
"""What a twin is asked to judge, which decides the parts of a profile that apply."""

Goal = Literal["take", "give_up"]
"""What happens to the option that wins: "Which shall we order?" takes it, and "Which shall we drop?" gives it up."""

MAX_FIXED_PERIOD = timedelta(days=27)
"""Anything longer, such as "July", is a period in which the exact days are still to be chosen."""

WHOLE_DAY = timedelta(hours=20)
_UNIT_DAYS: dict[PriceUnit | None, int] = {"night": 1, "day": 1, "week": 7, "month": 30, "year": 365}


class Candidate(Value):
    """One possible answer to an issue.

    Attributes:
        text: Its full wording, if the `label` is only a title.
        start: The start of its time range [start, end), if it has one.
        facts: Details beyond the label, such as "outdoors" or "from €55".
        price: The amount that counts towards a budget.
        ceiling: The limit on the total price, if this candidate is itself a budget to choose.
        fallback: It is a second choice, all else being equal.
        given_up: The option as it was listed, if this candidate stands for dropping it.
        owner: The ID of the person who does the work, if it is a twin's advice to them.
        hours: How long that work takes in all.
    """

    id: str = Field(min_length=1, max_length=128)
    label: str = Field(min_length=1, max_length=300)
    text: str = Field(default="", max_length=MAX_PROPOSAL_LENGTH, exclude_if=lambda text: not text)
    start: AwareDatetime | None = None
    end: AwareDatetime | None = None
    facts: tuple[str, ...] = ()
    price: float | None = None
    ceiling: float | None = None
    fallback: bool = False
    attributes: OptionAttributes = OptionAttributes()
    given_up: "Candidate | None" = Field(default=None, exclude_if=lambda option: option is None)
    owner: str | None = Field(default=None, exclude_if=lambda owner: owner is None)
    hours: float | None = Field(default=None, exclude_if=lambda hours: hours is None)

    @property
    def original(self) -> "Candidate":
        """The option as it was listed, whether this candidate takes it or gives it up."""
        return self.given_up or self

    def give_up(self, label: str) -> "Candidate":
        """Return the answer that drops this option, under a `label` that says so.

        It has its own ID and label, and no time, price or ingredients, so that no vote, booking or sentence can
        mistake it for the option itself. An abstention stays as it is.
        """
        if not self.is_choice:
            return self
        return Candidate(
            id=derive_id("give_up", self.id).hex,
            label=label,
            facts=self.facts,
            attributes=OptionAttributes(categories=("other",)),
            given_up=self,
        )

    @property
    def description(self) -> str:
        """The label, wording and facts as one text, which preferences and limits are matched against."""
        return ", ".join(filter(None, (self.label, self.text, *self.facts)))

    @property
    def words(self) -> str:
        """The description, and what it is said to contain."""
        return ", ".join([self.description, *self.attributes.contains])

    @property
    def fingerprint(self) -> str:
        """A hash of the description that ignores case and punctuation and is stable across rooms."""
        letters = "".join(filter(str.isalnum, self.description.casefold()))
        return derive_id("candidate", letters or self.description).hex

    @property
    def series(self) -> Recurrence | None:
        """Its recurrence if that has dates, unlike a mere "in the evening"."""
        recurrence = self.attributes.recurrence
        return recurrence if recurrence and recurrence.first_day and not self.start else None

    @property
    def is_choice(self) -> bool:
        """Whether it is something to choose, unlike an abstention or "none of these"."""
        return self.attributes.stands_for is None

    @property
    def timing(self) -> tuple[datetime | None, datetime | None, Recurrence | None]:
        """Its start, end and series, which are equal for candidates at the same time."""
        return self.start, self.end, self.series

    @property
    def has_hours(self) -> bool:
        """Whether it is work of a stated size."""
        return bool(self.hours)

    @property
    def is_dated(self) -> bool:
        """Whether it has a start and an end, or is a series with a first day."""
        return bool(self.start and self.end) or self.series is not None

    def needs_presence(self, person: str) -> bool:
        """Return whether the person must be free at its time: not for others' work, or hours that they can spread."""
        if self.owner != person:
            return self.owner is None
        is_long = self.start and self.end and self.end - self.start > MAX_SHIFT
        return not (is_long and self.has_hours)

    def is_only_a_time(self, kind: SubjectKind) -> bool:
        """Return whether its only category is time, or it has none and its issue's `kind` is "time"."""
        categories = set(self.attributes.categories)
        return categories == {"time"} or (kind == "time" and not categories)

    def with_attributes(self, **changes: object) -> Self:
        """Return the candidate with these fields of its `attributes` changed."""
        return self.replace(attributes=self.attributes.replace(**changes))

    def list_times(self, zone: ZoneInfo, after: datetime | None = None) -> list[Interval]:
        """Return its one time, or the occurrences of its series from `after` on. `zone` is the room's."""
        if self.start and self.end and self.start < self.end:
            return [Interval(start=self.start, end=self.end)]
        return list_occurrences(self.series, after, zone) if self.series else []


class Choice(Value):
    """The candidates chosen for one issue. Most kinds of issue choose exactly one.

    Attributes:
        dates: The days within which a task is done. They are part of an option's `result_id`, and not of its `id`.
    """

    issue: str
    candidates: tuple[Candidate, ...]
    dates: Period | None = Field(default=None, exclude_if=lambda dates: dates is None)

    @property
    def label(self) -> str:
        """The candidates' labels, separated by commas."""
        return ", ".join([candidate.label for candidate in self.candidates])


class Option(Value):
    """A complete answer to a proposal: one choice per issue. Equal choices give an equal `id`.

    Attributes:
        wording: The text that a debate has adopted. Empty in a poll.
    """

    id: str
    choices: tuple[Choice, ...]
    wording: str = Field(default="", exclude_if=lambda wording: not wording)

    @property
    def label(self) -> str:
        """The headline of its wording, or else the choices' labels, such as "Friday · pizza, salad"."""
        return self.wording.partition("\n")[0] or " · ".join([choice.label for choice in self.choices])

    @property
    def is_choice(self) -> bool:
        """Whether no part of it is an abstention or "none of these"."""
        return all(candidate.is_choice for choice in self.choices for candidate in choice.candidates)

    @property
    def parts(self) -> frozenset[tuple[str, str]]:
        """The issue name and the ID of each chosen candidate."""
        return frozenset((choice.issue, candidate.id) for choice in self.choices for candidate in choice.candidates)

    @property
    def result_id(self) -> str:
        """What identifies it as a result: its `id` or, if it has dated tasks, a hash of that and the dates.

        The tasks' names are left out, because an erasure may rewrite them.
        """
        dates = [f"{choice.dates.start}/{choice.dates.end}" for choice in self.choices if choice.dates]
        return derive_id("result", self.id, *dates).hex if dates else self.id

    def is_same_result(self, other: "Option") -> bool:
        """Return whether both have the same choices, and the same dates for their tasks."""
        return self.result_id == other.result_id


def derive_option_id(choices: Iterable[Choice]) -> str:
    """Hash choices into an option ID that is independent of the order of choices and candidates."""
    settled = []
    for choice in choices:
        ids = [candidate.id for candidate in choice.candidates]
        settled.append(f"{choice.issue}={','.join(sorted(ids))}")
    return derive_id("option", *sorted(settled)).hex


def make_option(choices: Iterable[Choice]) -> Option:
    """Build an option from one choice per issue, deriving its ID from them."""
    settled = tuple(choices)
    return Option(id=derive_option_id(settled), choices=settled)


def convert_price(price: Price, unit: PriceUnit, candidate: Candidate, people: int) -> tuple[Decimal, Decimal]:
    """Return the lowest and the highest amount that a price can come to in another unit.

    Args:
        unit: The unit to convert to, such as "person" or "group".
        candidate: What the price is for. Its duration is used to convert prices per unit of time.
        people: The size of the group, at least 1.
    """
    wants_total = unit in ("person", "group")
    is_total = price.per in ("person", "group", None)
    if price.per == unit or not price.amount or (price.per is None and wants_total):
        return price.amount, price.amount

    amount = price.amount * (people if unit == "group" else 1) / (people if price.per == "group" else 1)
    paid = _count_units(price.per, candidate, price.nights)
    wanted = _count_units(unit, candidate, price.nights)
    if paid and wanted:
        return amount * paid / wanted, amount * paid / wanted

    if price.per in _UNIT_DAYS and unit in _UNIT_DAYS:
        amount = amount * _UNIT_DAYS[unit] / _UNIT_DAYS[price.per]
        lowest = amount if _UNIT_DAYS[unit] <= _UNIT_DAYS[price.per] else price.amount
        return lowest, amount

    lowest = amount if wants_total else Decimal(0)
    highest = amount if is_total else Decimal("Infinity")
    return lowest, highest


def _count_units(unit: PriceUnit | None, candidate: Candidate, nights: int | None) -> Decimal | None:
    """Count how often a price per `unit` is paid for the candidate, or return None if its duration does not tell.

    `nights` is the length of stay that the price states, if any.
    """
    if unit in ("person", "group", None):
        return Decimal(1)
    if unit == "night" and nights:
        return Decimal(nights)
    if candidate.start is None or candidate.end is None:
        return None

    length = candidate.end - candidate.start
    if length > MAX_FIXED_PERIOD:
        return None
    if unit == "hour":
        return Decimal(str(length / timedelta(hours=1))) if timedelta() < length < WHOLE_DAY else None

    days = (candidate.end.date() - candidate.start.date()).days + (candidate.end.time() != time())
    return max(Decimal(1), Decimal(days - (unit == "night")) / _UNIT_DAYS[unit])
