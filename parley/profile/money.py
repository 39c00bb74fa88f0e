"""Price limits, and how prices are compared with them."""

from collections.abc import Iterable, Sequence
from datetime import time, timedelta
from decimal import Decimal
from typing import ClassVar, Literal, override
from zoneinfo import ZoneInfo

from pydantic import Field

from parley.attributes import PAID_ONCE, Amount, Category, Currency, Price, PriceUnit
from parley.options import MAX_FIXED_PERIOD, Meeting
from parley.profile.base import Edge, ExtractedClaim, HardOrSoftLimit, make_key, parse_amount


class PriceLimit(HardOrSoftLimit, title="Price limit"):
    """The most that the person will pay. Without a `category` it applies to everything that has a price."""

    _disclosure: ClassVar = "money"

    type: Literal["price_limit"] = "price_limit"
    amount: Amount = Field(title="At most")
    currency: Currency | None = None
    per: PriceUnit = "person"
    category: Category | None = Field(default=None, title="For")

    @property
    @override
    def key(self) -> str:
        """The key under which a later entry replaces this one: there is one per unit and category."""
        return make_key(self.type, self.per, self.category)

    @override
    def describe(self, timezone: str = "UTC") -> str:
        """Describe it, as in "Pays at most 30 EUR per person", or as a wish if it is soft."""
        if self.soft:
            return f"Would rather not pay more than about {self.describe_amount()}"
        return f"Pays at most {self.describe_amount()}"

    def describe_amount(self) -> str:
        """Describe the amount and what it is for, such as "120 GBP per night for lodging"."""
        price = Price(amount=self.amount, currency=self.currency, per=self.per).description
        return f"{price} for {self.category}" if self.category else price

    @override
    def to_edge(self, timezone: str = "UTC") -> Edge:
        """Return a dealbreaker edge for the graph against any higher price, or a neutral fact if it is soft."""
        return self._build_edge(f"more than {self.describe_amount()}", -1)


class MaxPrice(ExtractedClaim):
    """The most they pay themselves."""

    kind: Literal["price"]
    amount: float
    currency: str | None = None
    per: PriceUnit = "person"
    category: Category | None = None

    def build_value(self, _: ZoneInfo) -> PriceLimit:
        """Convert this claim to a profile value, given the author's time zone."""
        amount = parse_amount(self.amount)
        currency = (self.currency or "").upper() or None
        return PriceLimit(amount=amount, currency=currency, per=self.per, category=self.category, soft=self.more.soft)


_UNIT_DAYS: dict[PriceUnit | None, int] = {"night": 1, "day": 1, "week": 7, "month": 30, "year": 365}
_TIMES_A_YEAR: dict[PriceUnit | None, int] = {"week": 52, "month": 12, "year": 1}
_WHOLE_DAY = timedelta(hours=20)


def sum_recurring(prices: Iterable[Price], unit: PriceUnit | None) -> Decimal:
    """Return what prices per week, month or year come to in one of those periods, or 0 in any other unit."""
    if unit not in _TIMES_A_YEAR:
        return Decimal(0)
    return sum((price.amount * _TIMES_A_YEAR[price.per] for price in prices), Decimal(0)) / _TIMES_A_YEAR[unit]


def find_least_amount(price: Price, unit: PriceUnit, meetings: Sequence[Meeting], people: int) -> Decimal:
    """Return the least that a price can come to in another unit, such as "person" or "month".

    Args:
        meetings: Those of its option. If there is one, its length converts a price per unit of time.
        people: How many share a price for the group, at least 1.
    """
    wants_total = unit in PAID_ONCE
    if price.per == unit or not price.amount or (price.per is None and wants_total):
        return price.amount
    if price.per == "household":  # Nobody has said how many households there are, or who shares the price in each.
        return price.amount if unit == "group" else Decimal(0)

    amount = price.amount * (people if unit == "group" else 1) / (people if price.per == "group" else 1)
    paid = _count_units(price.per, meetings, price.nights)
    wanted = _count_units(unit, meetings, price.nights)
    if paid and wanted:
        return amount * paid / wanted
    if price.per in _TIMES_A_YEAR and unit in _TIMES_A_YEAR:  # It would stand in the plan, and come again.
        return sum_recurring([price], unit)
    if price.per in _UNIT_DAYS and unit in _UNIT_DAYS:
        return min(price.amount, amount * _UNIT_DAYS[unit] / _UNIT_DAYS[price.per])
    return amount if wants_total else Decimal(0)


def _count_units(unit: PriceUnit | None, meetings: Sequence[Meeting], nights: int | None) -> Decimal | None:
    """Count how often a price per `unit` is paid, or return None if neither a meeting nor the stated `nights` tell."""
    if unit is None or unit in PAID_ONCE:
        return Decimal(1)
    if unit == "night" and nights:
        return Decimal(nights)
    if len(meetings) != 1 or meetings[0].repeats:
        return None

    start, end = meetings[0].start, meetings[0].end
    if end - start > MAX_FIXED_PERIOD:
        return None
    if unit == "hour":
        return Decimal(str((end - start) / timedelta(hours=1))) if end - start < _WHOLE_DAY else None
    days = (end.date() - start.date()).days + (end.time() != time())
    return max(Decimal(1), Decimal(days - (unit == "night")) / _UNIT_DAYS[unit])
