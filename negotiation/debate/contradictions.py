"""Compare what people read of a resolution with the facts that code checks and books."""

import re
from datetime import datetime, time
from decimal import Decimal
from zoneinfo import ZoneInfo

from parley.options import Option
from parley.text.locale import WEEKDAY, WEEKDAYS, join_locales

_HOUR = r"\b(\d\d?)(?:[:.h](\d\d))?"
_CLOCK_TIME = re.compile(rf"(?:{_HOUR}(?: ?[-\u2013] ?| \w+ ))?{_HOUR}(?: ?([ap])\.?m\b| uhr\b|(?<=[:h]\d\d))")
"""A time, with the one before it in a range such as "from 7 to 11 pm"."""
_NUMBER = re.compile(r"\d+(?:[.,]\d+|\s\d{3}\b)*")
_CURRENCY = join_locales(lambda locale: locale.currencies)
_PRICE = re.compile(rf"(?<![a-z]){_CURRENCY}\s?\d|\d\s?{_CURRENCY}(?![a-z])")
_WEEKDAY = re.compile(rf"\b({WEEKDAY})")


def require_consistent(resolution: Option, zone: ZoneInfo) -> None:
    """Raise ValueError if the text names weekdays, times or prices, but not those of one of its facts.

    The message is for the model, which then corrects either. A text that names none contradicts nothing.
    """
    text = resolution.text.casefold()
    weekdays = {WEEKDAYS[name] for name in _WEEKDAY.findall(text)}
    for meeting in resolution.facts.meetings:
        start = meeting.start.astimezone(zone)
        if (weekdays and start.weekday() not in weekdays) or _has_other_time(text, start):
            raise ValueError(f"{meeting.label!r} starts on {start:%A at %H:%M} in `facts`, which the text must say too")

    amounts = {amount for number in _NUMBER.findall(text) for amount in _read_number(number)}
    for cost in resolution.facts.costs:
        if _PRICE.search(text) and cost.price.amount not in (0, *amounts):
            raise ValueError(f"{cost.label!r} costs {cost.price.description} in `facts`, which the text must say too")


def _has_other_time(text: str, start: datetime) -> bool:
    """Return whether a text names clock times, none of which can mean this start. Whole days begin at midnight."""
    times = []
    for first_hour, first_minute, hour, minute, half in _CLOCK_TIME.findall(text):
        times += _read_time(first_hour, first_minute, "") + _read_time(hour, minute, half)
    return bool(times) and start.time() != time.min and (start.hour, start.minute) not in times


def _read_time(hour: str, minute: str, half: str) -> list[tuple[int, int]]:
    """Return the hours and minutes that a time may mean. Without the `half` "a" or "p", 7:30 is also 19:30."""
    if not hour:
        return []
    hours = [int(hour) % 12 + 12 * (half == "p")] if half else [int(hour), int(hour) + 12]
    return [(each, int(minute or 0)) for each in hours]


def _read_number(number: str) -> list[Decimal]:
    """Return what a number may mean: "1,200" has a thousand in English, and decimals in German."""
    digits = "".join(number.split())
    readings = [digits.replace(",", ""), digits.replace(".", "").replace(",", ".")]
    return [Decimal(reading) for reading in readings if reading.count(".") <= 1]
