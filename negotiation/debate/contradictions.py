"""Compare what people read of a resolution with the facts that code checks and books.

A text contradicts a fact if it names weekdays, dates, times or prices, and none of them is that of the fact.
"""

import re
from collections.abc import Collection
from datetime import time
from decimal import Decimal
from zoneinfo import ZoneInfo

from parley.options import Option
from parley.text.locale import MONTH, MONTHS, WEEKDAY, WEEKDAYS, date_word, join_locales

_WEEKDAY = re.compile(rf"\b({WEEKDAY})\b")
_TO = rf"\s?(?:[-\u2013]|{date_word('to')})\s?"
_DAY = r"\b(\d\d?)(?:\.|st|nd|rd|th)?"
_DATE = re.compile(rf"{_DAY}(?:{_TO}{_DAY})?\s({MONTH})\b|\b({MONTH})\s{_DAY}\b(?!:)")
_HOUR = r"(\d\d?)(?:[:.h](\d\d))?"
_CLOCK_TIME = re.compile(rf"\b(?:{_HOUR}{_TO})?{_HOUR}(?:\s?([ap])\.?m\b|\s?(?:uhr|h)\b|(?<=[:h]\d\d))")
"""A time, or a range such as "7 to 11 pm"."""
_NUMBER = r"\d+(?:[.,']\d+)*"
_CURRENCY = join_locales(lambda locale: locale.currencies)
_PRICE = re.compile(rf"(?<![a-z]){_CURRENCY}\s?({_NUMBER})|((?:\d+\s(?=\d{{3}}))?{_NUMBER})\s?{_CURRENCY}(?![a-z])")


def require_consistent(resolution: Option, zone: ZoneInfo) -> None:
    """Raise ValueError if the text contradicts a meeting or a cost. The message tells the model what to correct."""
    text = resolution.text.casefold()
    weekdays = [WEEKDAYS[name] for name in _WEEKDAY.findall(text)]
    for meeting in resolution.facts.meetings:
        start = meeting.start.astimezone(zone)
        is_whole_days = start.time() == meeting.end.astimezone(zone).time() == time.min
        has_other_date = not meeting.repeats and _lacks(_list_dates(text), (start.month, start.day))
        has_other_time = not is_whole_days and _lacks(_list_times(text), (start.hour, start.minute))
        if _lacks(weekdays, start.weekday()) or has_other_date or has_other_time:
            when = f"{start:%A} {start.day} {start:%B at %H:%M}"
            raise ValueError(
                f"{meeting.label!r} starts on {when} in `facts`: correct that, or write it out in the text"
            )

    for cost in resolution.facts.costs:
        if cost.price.amount and _lacks(_list_prices(text), cost.price.amount):
            price = cost.price.description
            raise ValueError(f"{cost.label!r} costs {price} in `facts`: correct that, or write it out in the text")


def _lacks[T](named: Collection[T], value: T) -> bool:
    return bool(named) and value not in named


def _list_dates(text: str) -> list[tuple[int, int]]:
    """Return the month and day of each date that a text names, and of the first in a range."""
    dates = []
    for day, _, month, leading_month, later_day in _DATE.findall(text):
        dates.append((MONTHS[month or leading_month], int(day or later_day)))
    return dates


def _list_times(text: str) -> list[tuple[int, int]]:
    """Return the hour and minute that each time may mean, and the start of each range. "7:30" may also be 19:30."""
    times = []
    for first_hour, first_minute, last_hour, last_minute, half in _CLOCK_TIME.findall(text):
        hour, minute = (first_hour, first_minute) if first_hour else (last_hour, last_minute)
        hours = [int(hour)] if hour.startswith("0") else [int(hour), int(hour) + 12]
        if half and not first_hour and int(hour) <= 12:  # In German, "19:00 am" begins a place.
            hours = [int(hour) % 12 + 12 * (half == "p")]
        times += [(each, int(minute or 0)) for each in hours]
    return times


def _list_prices(text: str) -> list[Decimal]:
    """Return what each price may mean: "1,200" has a thousand in English, and decimals in German."""
    prices = []
    for after_currency, before_currency in _PRICE.findall(text):
        digits = "".join((after_currency or before_currency).replace("'", "").split())
        readings = [digits.replace(",", ""), digits.replace(".", "").replace(",", ".")]
        prices += [Decimal(reading) for reading in readings if reading.count(".") <= 1]
    return prices
