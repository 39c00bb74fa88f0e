"""Estimate when an event that cannot be read may take place, so that this time is unknown and not free."""

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from datetime import date, datetime, time, timedelta
from typing import NamedTuple
from zoneinfo import ZoneInfo

from ingestion.parsers.base import CalendarEvent, ParseOptions
from parley.schedule import WEEKDAY_CODES

_PROPERTY = re.compile(r'([\w-]+)(?:;(?:[^":]|"[^"]*")*)?:(.*)', re.DOTALL)
_DATE = re.compile(r"(?<!\d)(\d{4})[-/.]?(\d\d)[-/.]?(\d\d)")
_NUMBER = re.compile(r"[1-9]\d{0,5}")
_FREQUENCIES = {"DAILY": (1, ""), "WEEKLY": (7, "%w"), "MONTHLY": (31, "%d"), "YEARLY": (366, "%m%d")}
"""The most days in one period, and the part of the date that all occurrences share."""
_LUNISOLAR = ("CHINESE", "DANGI", "HEBREW")
_DAY = timedelta(days=1)


class UnreadableEvent(NamedTuple):
    """An event whose times are in doubt.

    Attributes:
        fields: The raw values of its properties, by name.
        first: The start and end of its first occurrence, if only its rule is in doubt.
    """

    fields: dict[str, str]
    first: tuple[datetime, datetime] | None = None

    @classmethod
    def from_lines(cls, lines: Sequence[str]) -> UnreadableEvent:
        """Read unfolded content lines. The values of a repeated property are joined."""
        fields: dict[str, str] = {}
        for match in filter(None, map(_PROPERTY.fullmatch, lines)):
            name = match[1].upper()
            value = re.sub(r"\\(?=[,;])|[\x00\ud800-\udfff]", "", match[2])
            fields[name] = " ".join(f"{fields.get(name, '')} {value}".split())
        return cls(fields)

    @property
    def name(self) -> str:
        """Its UID, or else its title."""
        return (self.fields.get("UID") or self.fields.get("SUMMARY") or "busy")[:500]

    @property
    def may_take_time(self) -> bool:
        """Whether it has a time, and is neither cancelled nor marked as free. A single day is free by default."""
        fields = self.fields
        is_single_day = "T" not in fields.get("DTSTART", "") and "RRULE" not in fields
        is_free = "X-PARLEY-FREE" in fields or (fields.get("TRANSP") == "TRANSPARENT" and not is_single_day)
        has_time = not fields.keys().isdisjoint({"DTSTART", "DTEND", "RECURRENCE-ID"})
        return has_time and not is_free and fields.get("STATUS") != "CANCELLED"

    def find_dates(self, *names: str) -> list[date]:
        """Return the valid dates in these properties."""
        return _find_dates(" ".join(self.fields.get(name, "") for name in names))


def estimate_times(events: Sequence[UnreadableEvent], options: ParseOptions) -> tuple[list[CalendarEvent], bool]:
    """Return unsure appointments for the times at which the events may take place, and whether the list is complete.

    It is incomplete if an event has no readable date, or `options.limit_events` is reached.
    """
    found: list[CalendarEvent] = []
    is_complete = True
    for event in events:
        if not event.may_take_time:
            continue
        dates = event.find_dates("DTSTART", "DTEND") or event.find_dates("RECURRENCE-ID")
        if dates and len(found) < options.limit_events:
            found += _build_appointments(event, min(dates), max(dates), options)
        else:
            is_complete = False
    return found, is_complete


def _build_appointments(
    event: UnreadableEvent, first: date, last: date, options: ParseOptions
) -> Iterator[CalendarEvent]:
    """Yield an unsure appointment for each possible occurrence within `options.window`.

    `first` and `last` are the days on which the event's first occurrence starts and ends.
    """
    zone = ZoneInfo(options.timezone)
    since, until = options.window
    start, end = event.first or (datetime.combine(first, time(), zone), datetime.combine(last + _DAY, time(), zone))
    days = {first, *event.find_dates("RDATE")}
    if rule := event.fields.get("RRULE"):
        days.update(_estimate_days(rule.upper(), first, since.date(), until.date()))

    for day in sorted(days):
        shift = day - first
        if start + shift < until and end + shift > since:
            yield CalendarEvent(
                uid=event.name,
                recurrence=day.isoformat(),
                title=f"{event.fields.get('SUMMARY') or 'An event'} (its time could not be read)",
                start=start + shift,
                end=end + shift,
                all_day=event.first is None,
                unsure=True,
                span=(0, 0),
            )


def _estimate_days(rule: str, first: date, since: date, until: date) -> Iterator[date]:
    """Yield each day from `since` to `until` that the readable parts of a recurrence rule do not exclude.

    `first` is the day on which the series starts.
    """
    parts = dict(re.findall(r"(\w+)=([^; ]*)", rule))
    weekdays = {weekday[-2:] for weekday in parts.get("BYDAY", "").split(",")}
    is_plain = not any(name.startswith(("BY", "RSCALE")) for name in parts)
    step, pattern = _FREQUENCIES.get(parts.get("FREQ", ""), (0, ""))

    last = min([until, *_find_dates(parts.get("UNTIL", ""))])
    count = parts.get("COUNT", "")
    interval = parts.get("INTERVAL", "1")
    if step and (is_plain or parts["FREQ"] == "WEEKLY") and _NUMBER.fullmatch(count) and _NUMBER.fullmatch(interval):
        last = first + _DAY * min((last - first).days, int(count) * int(interval) * step - 1)

    months = range(1, 13)
    if parts.get("FREQ") == "YEARLY" and parts.get("RSCALE") in _LUNISOLAR:  # Such a date drifts by up to a month.
        months = [(first.month + shift - 1) % 12 + 1 for shift in (-1, 0, 1)]

    day = max(first, since)
    while day <= last:
        fits_weekday = WEEKDAY_CODES[day.weekday()] in weekdays or not weekdays.issubset(WEEKDAY_CODES)
        if day.month in months and fits_weekday and (not is_plain or day.strftime(pattern) == first.strftime(pattern)):
            yield day
        day += _DAY


def _find_dates(text: str) -> list[date]:
    """Return the plausible dates in a text that are written year first, with or without separators."""
    dates: list[date] = []
    for year, month, day in _DATE.findall(text):
        with suppress(ValueError):
            dates.append(date(int(year), int(month), int(day)))
    return [found for found in dates if 1600 < found.year < 3000]
