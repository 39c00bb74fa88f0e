"""Convert an option's price between units, such as per night, per person and for the group."""

from datetime import time, timedelta
from decimal import Decimal

from parley.attributes import Price, PriceUnit
from parley.options import Candidate

MAX_FIXED_PERIOD = timedelta(days=27)
"""Anything longer, such as "July", is a period in which the exact days are still to be chosen."""

WHOLE_DAY = timedelta(hours=20)
_UNIT_DAYS: dict[PriceUnit | None, int] = {"night": 1, "day": 1, "week": 7, "month": 30, "year": 365}


def convert_price(price: Price, unit: PriceUnit, candidate: Candidate, people: int) -> tuple[Decimal, Decimal]:
    """Return the lowest and the highest amount that a price can come to in another unit.

    Args:
        unit: The unit to convert to, such as "person" or "group".
        candidate: What the price is for. Its duration is used to convert prices per unit of time.
        people: The size of the group, at least 1.
    """
    wants_total, is_total = unit in ("person", "group"), price.per in ("person", "group", None)
    if price.per == unit or not price.amount or (price.per is None and wants_total):
        return price.amount, price.amount
    amount = price.amount * (people if unit == "group" else 1) / (people if price.per == "group" else 1)
    paid, wanted = (_count_units(each, candidate, price.nights) for each in (price.per, unit))
    if paid and wanted:
        return amount * paid / wanted, amount * paid / wanted
    if price.per in _UNIT_DAYS and unit in _UNIT_DAYS:
        amount = amount * _UNIT_DAYS[unit] / _UNIT_DAYS[price.per]
        return (amount if _UNIT_DAYS[unit] <= _UNIT_DAYS[price.per] else price.amount), amount
    return (amount if wants_total else Decimal(0)), (amount if is_total else Decimal("Infinity"))


def _count_units(unit: PriceUnit | None, candidate: Candidate, nights: int | None) -> Decimal | None:
    """Count how often a price in this unit is paid, if the option's duration shows it."""
    if unit in ("person", "group", None):
        return Decimal(1)
    if unit == "night" and nights:
        return Decimal(nights)
    if (
        candidate.start is None
        or candidate.end is None
        or (length := candidate.end - candidate.start) > MAX_FIXED_PERIOD
    ):
        return None
    if unit == "hour":
        return Decimal(str(length / timedelta(hours=1))) if timedelta() < length < WHOLE_DAY else None
    days = (candidate.end.date() - candidate.start.date()).days + (candidate.end.time() != time())
    return max(Decimal(1), Decimal(days - (unit == "night")) / _UNIT_DAYS[unit])
