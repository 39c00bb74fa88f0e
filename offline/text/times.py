"""Parse phrases such as "weekdays 9-5", "every other Saturday" and "8 to 20 January" into typed times."""

import re
from datetime import date, timedelta
from functools import lru_cache
from itertools import dropwhile
from typing import NamedTuple
from zoneinfo import ZoneInfo

from dateutil.easter import easter

from ingestion.parsers.dates.date_forms import MissingYear
from ingestion.parsers.dates.weekdays import find_weekdays, take_weekdays
from offline.text.numerals import digitise_counts
from offline.text.temporal.dates import normalise_ranges, take_dates
from offline.text.temporal.hours import (
    Minutes,
    find_clock_times,
    take_parts_of_day,
)
from parley.schedule import (
    DEFAULT_MINUTES,
    WEEKDAY_CODES,
    DateRange,
    Interval,
    Recurrence,
    make_weekly_rule,
    span_days,
    span_hours,
    to_time,
)
from parley.text.locale import (
    WEEKDAYS,
    date_word,
    get_locale,
    join_locales,
    join_patterns,
)
from parley.text.words import fold_text, split_words

_SYNONYMS = {"midnight": "24:00", "tonight": "today evening", "weeknight": "weekday evening"}
_ORDINALS = get_locale("en").ordinals
_WEEKDAY = join_patterns(WEEKDAYS)
_HOLIDAYS = get_locale("en").holidays
_HOLIDAY = re.compile(rf"\b{join_patterns(_HOLIDAYS)}\b")
_SEPARATOR = re.compile(rf"([,;] (?:and |or )?| (?:{date_word('and')}|{date_word('or')}) )")
_ISO_SEPARATOR = re.compile(r"(?<=-\d\d)t(?=\d\d:)")
_EXCEPTION = re.compile(r"\b(?:except(?: for)?|apart from|other than|but not)\b")
_FORTNIGHTLY = re.compile(r"\b(?:every (?:other|second|2nd|two|2)(?: weeks?)?|alternat(?:e|ing)|fortnightly)\b")
_MONTHLY = re.compile(rf"\b({join_patterns(_ORDINALS)}) ({_WEEKDAY})s? (?:of|in) (?:the|each|every) month\b")
_NIGHTS_AS_UNIT = re.compile(rf"(?:\b(?:per|a|\d+|{join_locales(lambda locale: locale.numbers)})[ -]|/ ?)(?=nights?\b)")
_CONNECTOR = re.compile(
    "|".join(
        map(date_word, ("to", "and", "or", "between", "article", "before", "until", "after", "from", "inside", "on"))
    )
    + rf"|{join_locales(lambda locale: locale.hours['at'])}|every|each|any|days?|over|starting|onwards?|[\W_]*"
)


class ParsedTimes(NamedTuple):
    """The times in a text. `rest` is the other words, folded; it is empty if the text is only a time."""

    intervals: tuple[Interval, ...]
    recurrences: tuple[Recurrence, ...]
    rest: str


class TimePattern(NamedTuple):
    """Dates, weekdays (0 is Monday) and minutes since midnight that apply together.

    Empty means unrestricted.
    """

    dates: tuple[DateRange, ...]
    weekdays: frozenset[int]
    hours: tuple[Minutes, ...]
    rrule: str
    rest: str

    @property
    def has_days(self) -> bool:
        """Whether it names dates or weekdays."""
        return bool(self.dates or self.weekdays)


@lru_cache(maxsize=256)  # Several readers try each phrase.
def parse_times(text: str, today: date, zone: ZoneInfo) -> ParsedTimes:
    """Find the times in a phrase or a short clause. Negation is left to the caller.

    A weekday without a date ("Friday") repeats weekly, and hours without a day ("before 10am") repeat daily.
    "Weekdays except Friday" is understood; any other exception stays in `rest`.

    Args:
        text: In any letter case.
        today: The day on which it was written. A date without a year is the next one, or at most 60 days ago.
        zone: The writer's time zone.
    """
    patterns = [parse_time_pattern(part, today) for part in _split_times(normalise_ranges(_normalise(text)), today)]
    times = dict.fromkeys(placed for pattern in patterns for placed in place_pattern(pattern, today, zone))
    return ParsedTimes(
        intervals=tuple(placed for placed in times if isinstance(placed, Interval)),
        recurrences=tuple(placed for placed in times if isinstance(placed, Recurrence)),
        rest=" ".join(pattern.rest for pattern in patterns if pattern.rest),
    )


def parse_time_pattern(
    text: str, today: date, missing_year: MissingYear = "near", minutes: int = DEFAULT_MINUTES
) -> TimePattern:
    """Read a text as one time. `minutes` is the length of an event for which only the start is given.

    Args:
        today: The day from which relative dates count.
        missing_year: Which year a date without one gets: that of its "next" occurrence, its "latest" past one, or the
            next unless one is in the recent past ("near").
    """
    plain, *exception = _EXCEPTION.split(_normalise(text), maxsplit=1)
    plain = _HOLIDAY.sub(lambda match: str(_find_holiday(match[0], today)), plain)
    monthly = _MONTHLY.search(plain)
    plain, fortnightly = _FORTNIGHTLY.subn(" ", _MONTHLY.sub(r" \2", plain))

    dates, rest = take_dates(f" {plain} " if fortnightly else plain, today, missing_year)
    hours, rest = _take_hours(f" {rest} ", minutes, is_dated=bool(dates))
    weekdays, rest = _take_certain_weekdays(rest, has_other_times=bool(dates or hours))
    rest = _strip_connectors(rest)

    if exception:
        excluded, other = take_weekdays(f" {exception[0]} ")
        remaining = (weekdays or frozenset(range(7))) - excluded
        if excluded and remaining and not _strip_connectors(other):
            weekdays = remaining
        else:
            rest = f"{rest} except{exception[0]}".strip()

    rule = _make_monthly_rule(*monthly.groups()) if monthly else make_weekly_rule(weekdays, 2 if fortnightly else 1)
    return TimePattern(tuple(sorted(dates)), weekdays, tuple(hours), rule, rest)


def place_pattern(pattern: TimePattern, today: date, zone: ZoneInfo) -> list[Interval | Recurrence]:
    """Return an interval or a recurrence for each combination of a pattern's date ranges and hours.

    A pattern with neither days nor hours gives none.
    """
    if not (pattern.has_days or pattern.hours):
        return []
    dates = pattern.dates or (DateRange(date.min, date.max),)
    return [_build_time(pattern, days, hours, today, zone) for days in dates for hours in pattern.hours or (None,)]


def _build_time(
    pattern: TimePattern, days: DateRange, hours: Minutes | None, today: date, zone: ZoneInfo
) -> Interval | Recurrence:
    """Build one time of a pattern: an interval for one day or a run of whole days, and otherwise a recurrence."""
    start = to_time(hours[0]) if hours else None
    end = to_time(hours[1]) if hours else None
    if days.first == days.last:
        return span_hours(days.first, start, end, zone)

    first, last = (None if day in (date.min, date.max) else day for day in days)
    if last and not hours and not pattern.weekdays:
        return span_days(first or min(today, last), last, zone)
    if first and "INTERVAL" in pattern.rrule and first.weekday() not in pattern.weekdays:
        first = None  # "every other Saturday in July" does not say which ones
    return Recurrence(rrule=pattern.rrule, first_day=first, last_day=last, start_time=start, end_time=end)


def _normalise(text: str) -> str:
    """Fold a text, separate days from their hours, and replace words such as "tonight" with plainer ones."""
    plain = _ISO_SEPARATOR.sub(" ", " ".join(fold_text(text).split()))
    for written, meant in _SYNONYMS.items():
        plain = plain.replace(written, meant)
    return plain


def _find_holiday(name: str, today: date) -> date:
    """Return the next date of a named holiday, from today on."""
    when = _HOLIDAYS[name]
    years = (today.year, today.year + 1)
    days = (easter(year) + timedelta(days=when) if isinstance(when, int) else date(year, *when) for year in years)
    return next(day for day in days if day >= today)


def _make_monthly_rule(ordinal: str, weekday: str) -> str:
    """Write the RRULE for a weekday of each month, such as the "first" "monday"."""
    index = _ORDINALS[ordinal]
    return f"FREQ=MONTHLY;BYDAY={index + 1 if index >= 0 else index}{WEEKDAY_CODES[WEEKDAYS[weekday]]}"


def _split_times(text: str, today: date) -> list[str]:
    """Split a text into its independent times.

    "Mondays 9-12 and Friday evenings" has two, but "Monday and Friday evenings" has one.
    """
    first, *others = _SEPARATOR.split(text, maxsplit=20)
    parts = [first]
    for separator, piece in zip(others[::2], others[1::2], strict=True):
        left = parse_time_pattern(parts[-1], today)
        right = parse_time_pattern(piece, today)
        hours_lead = bool(parse_time_pattern(parts[-1].rpartition(" on ")[0], today).hours)
        has_own_hours = bool(left.hours) and (bool(right.hours) or not hours_lead)
        differs = separator != ", " and bool(left.weekdays) != bool(right.weekdays)
        if left.has_days and right.has_days and (has_own_hours or differs) and not _EXCEPTION.search(parts[-1]):
            parts.append(piece)
        else:
            parts[-1] += separator + piece
    return parts


def _take_hours(text: str, minutes: int, *, is_dated: bool) -> tuple[list[Minutes], str]:
    """Return a text's hours as minutes since midnight, and the text without them. A mere start lasts `minutes`.

    Clock times take precedence over parts of the day: "Friday evening at 8" starts at 20:00. If the text had a date
    (`is_dated`), a bare "10-12" at its end counts too.
    """
    text = _NIGHTS_AS_UNIT.sub(r"\g<0>_", text)
    digits = digitise_counts(text)

    clocks = []
    for clock in find_clock_times(digits):
        start, end = clock.chars
        without = digits[:start] + " " * (end - start) + digits[end:]
        follows_day = (is_dated or find_weekdays(digits)) and not split_words(without[end:])  # "4 March, 10-12"
        if (
            clock.is_certain
            or follows_day
            or (find_weekdays(digits) and not _strip_connectors(take_weekdays(without)[1]))
        ):
            clocks.append(clock)
            text = without
            digits = without

    parts, rest = take_parts_of_day(text)
    hours = [(clock.start, clock.end) if clock.kind == "span" else clock.to_minutes(minutes) for clock in clocks]
    if [clock.kind for clock in clocks] == ["before", "after"] and clocks[1].start < clocks[0].end:
        hours = [(clocks[1].start, clocks[0].end)]  # "after 9 and before 5pm"
    return sorted(hours) or parts, rest.replace("_night", "night")


def _take_certain_weekdays(text: str, *, has_other_times: bool) -> tuple[frozenset[int], str]:
    """Return the weekdays in a text (0 is Monday), and the text without them.

    A lone "sun" or "sat" among other words is a weekday only if the text had dates or hours (`has_other_times`).
    """
    weekdays, rest = take_weekdays(text)
    removed = set(split_words(text)) - set(split_words(rest))
    if removed in ({"sun"}, {"sat"}) and not has_other_times and _strip_connectors(rest):
        return frozenset(), text
    return weekdays, rest


def _strip_connectors(text: str) -> str:
    """Remove words such as "on" and "from" beside the gaps (two or more spaces) that the times have left."""

    def is_connector(word: str) -> bool:
        """Return whether a word is only punctuation, or one that links times, such as "on", "from" or "every"."""
        return _CONNECTOR.fullmatch(word.strip(",.;:()?!")) is not None

    pieces = [piece.split() for piece in text.split("  ")]
    pieces[1:] = [list(dropwhile(is_connector, piece)) for piece in pieces[1:]]
    pieces[:-1] = [list(dropwhile(is_connector, piece[::-1]))[::-1] for piece in pieces[:-1]]
    return " ".join(word for piece in pieces for word in piece)
