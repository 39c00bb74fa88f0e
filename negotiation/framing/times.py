"""The times of a list's items, each completed from its neighbours and from the question. Pure.

"Tuesday 3 or Thursday 12 March, 7 to 9 pm" names the month and the hours once. Dates and clock times are read by
`parley.language`; here is only decided what belongs to which.
"""

import re
from collections.abc import Sequence
from datetime import date, datetime, timedelta
from typing import NamedTuple

from negotiation.framing.asks import ListItem
from negotiation.framing.provisos import zone_named
from negotiation.framing.time_windows import read_window
from negotiation.framing.wording import find, pattern, without
from negotiation.options.candidates import local_midnight
from parley.language.locale import WEEKDAYS, around, in_any, unit
from parley.language.temporal.date_forms import NUMBER, ORDINAL, Days
from parley.language.temporal.dates import read_days
from parley.language.temporal.hours import (
    ANY_CLOCK,
    CLOCK,
    DAY_MINUTES,
    Minutes,
    clock_times,
    compounds_apart,
    hour_word,
    hours_in,
    is_late,
    without_hours,
)
from parley.language.temporal.shorthand import minutes_of, time_written_out, written_out
from parley.language.words import folded

_NTH = rf"{NUMBER}·?"  # `find` sees the dots and colons of dates as "·"
_CLOCK = CLOCK.replace("[:.]", "[:.·]")
_TO = r" ?(?:-|\u2013|<to>) ?"
TIME_BEGINS = (
    rf"(?:<preposition> )?(?:<article> )?(?:<time> of )?(?:(?:{around('this')} |{around('next')} )?"
    rf"<weekday>(?! (?!<month>)(?-i:[A-Z][a-z]))"
    rf"|<short_weekday>\W+\d|\b{_NTH}(?:{_TO}{_NTH})? ?(?:of )?<month>|<month> \d|\d{{4}}-\d\d-|\b\d\d?[.·]\d\d?[.·]"
    rf"|{_CLOCK}|\btomorrow|\btonight)"
)
BARE_DAY = rf"(?:<weekday>\W+)?(?:<article> )?(?<![\w:.·])(?:{_NTH}{_TO})?{_NTH}"
"""A day, or days, that leave their month to a neighbour."""

_A_WEEK = rf"\b(?:{around('next')}|{around('coming')}) {unit('week')}\b"
_AT = rf"\b{hour_word('at')} [\d·]+ *(?:$|[,;?()]|<preposition>)"  # not "at 12 Mill Lane"
_DATES_WEEKDAY = (
    r"(?:<weekday>|<short_weekday>)\.?,?(?= (?:<article> )?(?:\d\S*(?: of)? <month>|\d+[./-]\d+[./-]|<month>))"
)
_MEALS = ("breakfast", "lunch")  # alone they are things to choose
_WAKING = (9 * 60, 22 * 60)
_EVENING = (18 * 60, 22 * 60)
_STAY = 31  # days


class Interval(NamedTuple):
    start: datetime
    end: datetime


class Setting(NamedTuple):
    """What holds for all times of a list: `text` is the question without its lists."""

    text: str
    today: date
    timezone: str


def is_time(text: str) -> bool:
    """Whether it names a time and nothing else."""
    plain = compounds_apart(folded(text))
    days, rest = read_days(plain, date(2000, 1, 1))
    named = days or (hours_in(plain) and plain not in _MEALS) or find("<weekday>", plain)
    small = (
        r"<weekday>|<short_weekday>|<preposition>|<article>|<to>|<all>|<time>|<occasion>|<and>|\b(?:ab|each)\b|[\W\d_]"
    )
    return bool(named) and not without(small, without_hours(without(rf"(?<=\d){ORDINAL}(?!\w)", rest)))


def is_clock(text: str, *, alone: bool = True) -> bool:
    """Whether it names a clock time, and if `alone` no day."""
    dated = read_days(folded(text), date(2000, 1, 1))[0] or find("<weekday>|<short_weekday>", text)
    clocked = pattern(CLOCK).search(text) or find(rf"\b{hour_word('at')} \w", text)  # `find` would see "14·00"
    return clocked is not None and not (alone and dated)


def with_months(items: Sequence[str], elsewhere: str = "") -> list[str]:
    """ "7", "14", "21 March" -> each with the month of its next neighbour that has one."""
    months = [
        find(r"(?:(?<=\d)|(?<=\d\S)|(?<=\d\w\w))(?: of)? (<month>(?: \d{4})?)|(<month>)(?= \d)", x) for x in items
    ]
    named = find(r"<preposition> (<month>)()", elsewhere)
    dotted = items and re.fullmatch(r".*\d\.\d\d?\.", items[0])  # then the last dot was taken for the sentence's
    items = [each + "." if dotted and re.fullmatch(r"\D*\d\d?\.\d\d?", each) else each for each in items]
    completed: list[str] = []
    for at, item in enumerate(items):
        day = find(rf"^(?:<preposition> )?{BARE_DAY}(?=$|,| \(| <preposition>| \d)", item)
        if day and day.end() == len(item) and (numbered := re.search(r"\d\.(\d\d?\.\d*)", items[-1])):
            item = f"{item.rstrip('.')}.{numbered[1]}" if item.endswith(".") else item  # "7. oder 14.3."
        if item.isdecimal() and (
            any(find(_CLOCK, x) for x in items[:at]) or pattern(f"(?:<preposition> )?(?:{CLOCK})").match(items[-1])
        ):
            day = None  # "5 March at 9:30 or 11", "9 or 14:00 on 5 March"
        sure = named if find(rf"<weekday>|\d(?:{ORDINAL}|·)", item) else None
        month = next((each for each in (*months[at:], *reversed(months[:at]), sure) if each), None)
        if (
            day
            and month
            and not months[at]
            and not find(rf"^(?:<weekday> |<preposition> )*{ANY_CLOCK}{_TO}{_CLOCK}", item)
        ):
            item = f"{item[: day.end()]} {month[1] or month[2]}{item[day.end() :]}"
        completed.append(item)
    return completed


def spans_of(items: Sequence[ListItem], setting: Setting) -> list[Interval | None]:
    """The time of each item; None where it names none. A clock time alone is on the day named before it."""
    length, today = minutes_of(setting.text), setting.today
    labels = [time_written_out(each, today) for each in _with_nouns([item.label for item in items])]
    texts = [
        ", ".join([label, *(_fact(x, today) for x in item.facts)]) for label, item in zip(labels, items, strict=True)
    ]
    weeks = [hit[0] for each in texts if (hit := find(_A_WEEK, each))]
    setting = setting._replace(text="; ".join([written_out(setting.text, today), *weeks[:1]]))
    days = _days_in_turn(labels, texts, setting)
    late = is_late(setting.text) or find(r"\b(?:[6-9]|1[01])(?::\d\d)? ?pm$", texts[-1])
    hours = [
        hours_of(text, minutes_of(", ".join(item.facts)) or minutes_of(label) or length, late=bool(late))
        for label, text, item in zip(labels, texts, items, strict=True)
    ]
    usual = hours_of(setting.text, length, clocked=True)
    if not any(hours[:-1]) and hours[-1] and not (usual and find("<all>", setting.text)):
        usual = hours[-1]
    if pattern("<same_time>").search(" ".join([*texts, setting.text])):
        usual = usual or hours[0]
    usual = usual or hours_of(setting.text, length)
    day = _days(setting.text, setting)
    day = day if day and day.first == day.last else next(filter(None, days), None)
    spans: list[Interval | None] = []
    for item, named, clock in zip(items, days, hours, strict=True):
        day, zone = named or day, zone_named(item.text) or setting.timezone
        shared = None if find("<whole_day>", item.text) else usual
        spans.append(span(day, clock or shared, zone) if day and (named or clock) else None)
    return spans


def _with_nouns(labels: Sequence[str]) -> list[str]:
    """ "this", "next weekend" -> "this weekend", "next weekend"; likewise "first", "last Sunday in May"."""
    which = rf"(?:{around('this')}|{around('next')}|{around('coming')}|{in_any(lambda each: each.ordinals)})"
    noun = re.fullmatch(rf"{which}( .+)", folded(labels[-1]))
    return [each + noun[1] if noun and re.fullmatch(which, folded(each)) else each for each in labels]


def _fact(fact: str, today: date) -> str:
    """Bare numbers that are said about a time, "2-4", are its hours."""
    return (time_written_out if re.fullmatch(r"\d\d? ?[-\u2013] ?\d\d?", fact) else written_out)(fact, today)


def _days_in_turn(labels: Sequence[str], texts: Sequence[str], setting: Setting) -> list[Days | None]:
    """ "The day after" and "the Friday after" count from the item before them."""
    found: list[Days | None] = []
    for label, text in zip(labels, texts, strict=True):
        step = find(rf"(?:^|<article> )(?:({unit('day')})|{unit('weekend')}|{unit('week')}|(<weekday>)) <later>", label)
        before = found[-1] if found else None
        if step and before and (not step[2] or WEEKDAYS[step[2]] == before.first.weekday()):
            found.append(Days(*(day + timedelta(days=1 if step[1] else 7) for day in before)))
        else:
            days = _days(text, setting)
            found.append(_to_its_end(days, label, setting.today) if days else None)
    return found


def _to_its_end(days: Days, label: str, today: date) -> Days:
    """What names several days lasts from the first to the last: "Friday to Sunday", "6, 7 and 8 March"."""
    if len(named := _dates(label, today)) > 1 and 0 < (named[-1].last - days.first).days <= _STAY:
        return Days(days.first, named[-1].last)
    if days.first == days.last and (until := find(rf"<weekday>{_TO}(<weekday>)", label)):
        return Days(days.first, days.first + timedelta(days=(WEEKDAYS[until[1]] - days.first.weekday()) % 7))
    return days


def span(days: Days, hours: Minutes | None, timezone: str) -> Interval:
    start, end = hours if hours and days.first == days.last else (0, DAY_MINUTES)
    first, last = (local_midnight(day, timezone) for day in days)
    return Interval(first + timedelta(minutes=start), last + timedelta(minutes=end))


def hours_of(text: str, length: int | None, *, clocked: bool = False, late: bool = False) -> Minutes | None:
    """From and to, perhaps past midnight. A beginning alone lasts `length`, else an hour, two in the evening.

    "At 7" is in the evening; "at 9" too where the text says so, or is known to be about something `late`.
    """
    plain = read_days(compounds_apart(folded(text)), date(2000, 1, 1))[1]
    for told in sorted(clock_times(plain, 12 if late else 8), key=lambda each: not each.marked):
        if told.marked and told.kind == "span":
            return told.start, told.end
        if told.marked or (told.kind == "at" and find(_AT, plain)):
            usual = 120 if told.start >= 17 * 60 else 60
            return told.start, told.start + (length if length and length <= DAY_MINUTES else usual)
    parts = [] if clocked else hours_in(without(r"\d|(?:\ba|per|pro|\d) (?:nights?|nacht)|breakfast", plain))
    if not parts:
        return None
    start, end = parts[0]
    return _EVENING if start >= 17 * 60 else (max(start, _WAKING[0]) if end > _WAKING[0] else start, end)


def _dates(plain: str, today: date) -> list[Days]:
    found = (days for days in read_days(without(_DATES_WEEKDAY, plain), today, "next")[0] if days.first > date.min)
    return [Days(days.first, days.first) if days.last == date.max else days for days in found]


def _days(text: str, setting: Setting) -> Days | None:
    """A weekday alone is the first such day of the days that the question speaks of, else the next."""
    plain = compounds_apart(folded(text))
    found = _dates(plain, setting.today)
    weekday = pattern("<weekday>").search(plain)
    if found and (
        weekday is None or found[0].first.weekday() == WEEKDAYS[weekday[0]] or without(_DATES_WEEKDAY, plain) != plain
    ):
        return found[0]
    if weekday is None:
        return None
    window = read_window(text if found else without("<weekday>", setting.text), setting.today)
    first = window.first if window else setting.today + timedelta(days=1)
    day = first + timedelta(days=(WEEKDAYS[weekday[0]] - first.weekday()) % 7)
    return Days(day, day)
