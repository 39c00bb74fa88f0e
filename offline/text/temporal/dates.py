"""Parse dates and date ranges such as "12-19 June", "Anfang Juli" and "next weekend" in all locales.

Longer forms are matched first and removed from the text, so "5 to 12 June" is not read again as a single day.
"""

import re
from collections.abc import Callable
from datetime import date, timedelta
from functools import cache

from ingestion.parsers.dates.date_forms import (
    ISO,
    NUMBER,
    ORDINAL,
    YEAR,
    DateContext,
    DayOfMonth,
    Groups,
    MissingYear,
    build_date_pattern,
    digitise_days,
    fits_context,
    list_candidate_years,
    look_up_pattern,
    parse_day,
    parse_ordinal,
    resolve_range,
    suffix_groups,
)
from offline.text.numerals import parse_count
from offline.text.temporal.spans import extend_range, normalise_ranges
from parley.schedule import SUPPORTED_YEARS, DateRange
from parley.text.locale import (
    MONTH,
    MONTHS,
    UNAMBIGUOUS_MONTH,
    WEEKDAYS,
    date_word,
    day_word,
    join_patterns,
    load_locales,
    unit_word,
)

_DAY = timedelta(days=1)
_WEEK = timedelta(days=7)
_CYCLE = 610  # days within which each day of a month falls on each weekday
_SOON = timedelta(days=120)  # People name the month of any later date.

_ARTICLE = rf"(?:{date_word('article')} )?"
_ORDINALS = {name: number for locale in load_locales() for name, number in locale.ordinals.items()}
_NUMBERS = {name: number for locale in load_locales() for name, number in locale.numbers.items()}
_SEASONS = {name: months for locale in load_locales() for name, months in locale.seasons.items()}

type _Form = tuple[str, Callable[[Groups, DateContext], DateRange | None]]
type _CompiledForm = tuple[re.Pattern[str], Callable[[Groups, DateContext], DateRange | None]]


def take_dates(text: str, today: date, missing_year: MissingYear = "near") -> tuple[list[DateRange], str]:
    """Find the dates in a text and remove them. An impossible date is removed without a result.

    Args:
        text: In lower case, folded or not.
        today: The day from which relative dates count.
        missing_year: How to infer a year that is not given.

    Returns:
        The distinct ranges, longer forms first, and the remaining text.
    """
    found: list[DateRange] = []
    rest = normalise_ranges(digitise_days(text))
    context = DateContext(today, missing_year)

    for expression, parse in _compile_forms():
        while match := expression.search(rest):
            parts = {name: part for name, part in match.groupdict().items() if part}
            days = parse(parts, context)
            before = rest[: match.start()]
            after = rest[match.end() :]
            if days is not None:
                leading = f"{before}{parts['from']} " if "from" in parts else before
                before, days, after = extend_range(leading, days, after) or (before, days, after)
                found.append(days)
            rest = f"{before}{' ' if days else '_'}{after}"

    match sorted(found):  # "from 15 January until March"
        case [DateRange(date.min, last), DateRange(first, date.max)] if first <= last:
            return [DateRange(first, last)], rest
        case _:
            return list(dict.fromkeys(found)), rest


def find_month_end(day: date) -> date:
    """Return the last day of the month that contains `day`."""
    return (day.replace(day=28) + timedelta(days=4)).replace(day=1) - _DAY


def _parse_single_date(parts: Groups, context: DateContext) -> DateRange | None:
    """Parse "13 June" as a range of one day, or return None if there is no such day."""
    day = parse_day(parts)
    return None if day is None else resolve_range(day, day, context)


def _parse_date_range(parts: Groups, context: DateContext) -> DateRange | None:
    """Parse a range between two full dates, such as "28 May to 3 June"."""
    first = parse_day(parts, "_a")
    last = parse_day(parts, "_b")
    return None if first is None or last is None else resolve_range(first, last, context)


def _parse_range_in_month(parts: Groups, context: DateContext) -> DateRange | None:
    """Parse a range that names its month only once, such as "5 to 12 June" or "June 5 to 12"."""
    last = parse_day(parts, "_b")
    if last is None:
        year = parts.get("year")
        last = DayOfMonth(MONTHS[parts["month"]], parse_ordinal(parts["end"]), int(year) if year else None)
    first = last._replace(day=parse_ordinal(parts["start"]))
    return resolve_range(first, last, context) if first.day <= last.day else None


def _parse_open_range(parts: Groups, context: DateContext) -> DateRange | None:
    """Parse "until 3 June" or "after March" as a range whose open end is `date.min` or `date.max`.

    In the past, "the notes from December" means that month only. An invalid date gives None.
    """
    name = parts.get("whole")
    when = context._replace(missing_year="latest") if parts.get("from") == "since" else context
    days = _parse_month({**parts, "month": name}, when) if name else _parse_single_date(parts, when)
    if days is None or (name and context.missing_year == "latest"):
        return days

    if parts.get("before") or parts.get("until"):
        return DateRange(date.min, days.first - _DAY if parts.get("before") else days.last)
    return DateRange(days.last + _DAY if parts.get("after") else days.first, date.max)


def _parse_month_range(parts: Groups, context: DateContext) -> DateRange | None:
    """Parse "June to August" as all the days of those months."""
    end = _parse_month(parts, context)
    start = end and _parse_month({"month": parts["first"]}, DateContext(end.first, "latest"))
    return DateRange(start.first, end.last) if start and end else None


def _parse_month(parts: Groups, context: DateContext) -> DateRange | None:
    """Parse "June" or "June 2027" as all the days of that month."""
    month = MONTHS[parts["month"]]
    stated_year = parts.get("year")
    years = [int(stated_year)] if stated_year else list_candidate_years(context)
    for year in years:
        if year not in SUPPORTED_YEARS:
            continue
        first = date(year, month, 1)
        if stated_year or fits_context(first, find_month_end(first), context):
            return DateRange(first, find_month_end(first))
    return None


def _parse_part_of_month(parts: Groups, context: DateContext) -> DateRange | None:
    """Parse "early June", "mid June" or "late June" as about a third of that month."""
    if (whole := _parse_month(parts, context)) is None:
        return None

    first, last = whole
    if parts.get("early"):
        return DateRange(first, first.replace(day=10))
    if parts.get("mid"):
        return DateRange(first.replace(day=10), first.replace(day=20))
    return DateRange(first.replace(day=20), last) if parts.get("late") else whole


def _parse_nth_of_month(parts: Groups, context: DateContext) -> DateRange | None:
    """Parse "the first weekend of July", "last Friday in August", "second week of June", "last two weeks of May"."""
    if (month := _parse_month(parts, context)) is None:
        return None

    nth = look_up_pattern(_ORDINALS, parts["nth"])
    if parts.get("half"):
        if nth:
            return DateRange(month.first.replace(day=16), month.last)
        return DateRange(month.first, month.first.replace(day=15))

    if parts.get("week"):
        length = _WEEK * (parse_count(parts.get("many", "1")) or 1)
        first = month.last - length + _DAY if nth < 0 else month.first + nth * length
        return DateRange(first, first + length - _DAY)

    weekday = WEEKDAYS[parts["weekday"]] if parts.get("weekday") else 5
    start = month.first + timedelta(days=(weekday - month.first.weekday()) % 7)
    weekly = (start + number * _WEEK for number in range(5))
    starts = [day for day in weekly if day <= month.last]
    if nth >= len(starts):
        return None
    return DateRange(starts[nth], starts[nth] + (timedelta() if parts.get("weekday") else _DAY))


def _parse_season(parts: Groups, context: DateContext) -> DateRange | None:
    """Parse "in summer" as all the days of that season's months."""
    first, last = look_up_pattern(_SEASONS, parts["season"])
    stated_year = parts.get("year")
    # The current winter may have begun last year.
    years = [int(stated_year)] if stated_year else (context.on.year - 1, *list_candidate_years(context))
    for year in years:
        if year not in SUPPORTED_YEARS:
            continue
        days = DateRange(date(year, first, 1), find_month_end(date(year + (last < first), last, 1)))
        if stated_year or fits_context(days.first, days.last, context):
            return days
    return None


def _parse_relative_day(parts: Groups, context: DateContext) -> DateRange | None:
    """Parse "today", "tomorrow" or "the day after tomorrow"."""
    if parts.get("today"):
        day = context.on
    elif parts.get("tomorrow"):
        day = context.on + _DAY
    else:
        day = context.on + 2 * _DAY
    return DateRange(day, day)


def _parse_relative_period(parts: Groups, context: DateContext) -> DateRange | None:
    """Parse "this weekend", "next week", "next month"."""
    is_next = parts.get("this") is None and parts.get("coming") is None
    is_coming_week = parts.get("coming") and parts.get("week")
    monday = context.monday
    if is_next or is_coming_week:
        monday += _WEEK

    if parts.get("weekend"):
        return DateRange(monday + timedelta(days=5), monday + timedelta(days=6))
    if parts.get("week"):
        return DateRange(monday, monday + timedelta(days=6))

    is_next = parts.get("this") is None
    if parts.get("year"):
        return DateRange(date(context.on.year + is_next, 1, 1), date(context.on.year + is_next, 12, 31))
    first = find_month_end(context.on) + _DAY if is_next else context.on
    return DateRange(first, find_month_end(first))


def _parse_day_of_relative_month(parts: Groups, context: DateContext) -> DateRange | None:
    """Parse "the 15th of next month"."""
    month = context.on if parts.get("this") else find_month_end(context.on) + _DAY
    day = DayOfMonth(month.month, parse_ordinal(parts["day"])).to_date(month.year)
    return DateRange(day, day) if day else None


def _parse_coming_period(parts: Groups, context: DateContext) -> DateRange | None:
    """Parse "within the next two weeks": from tomorrow on."""
    number = parts["number"]
    count = int(number) if number.isdigit() else look_up_pattern(_NUMBERS, number)

    if parts.get("days"):
        unit_days = 1
    elif parts.get("weeks"):
        unit_days = 7
    else:
        unit_days = 30
    return DateRange(context.on + _DAY, context.on + timedelta(days=count * unit_days))


def _parse_calendar_week(parts: Groups, context: DateContext) -> DateRange | None:
    """Parse the number of an ISO week as its days from Monday to Sunday."""
    for year in list_candidate_years(context):
        monday = date.fromisocalendar(year, 1, 1) + (int(parts["number"]) - 1) * _WEEK
        sunday = monday + 6 * _DAY
        if fits_context(monday, sunday, context):
            return DateRange(monday, sunday)
    return None


def _parse_coming_weekday(parts: Groups, context: DateContext) -> DateRange | None:
    """Parse "this Friday" (from today on), "coming Friday" (after today) or "next Friday" (in next week)."""
    weekday = WEEKDAYS[parts["weekday"]]
    ahead = (weekday - context.on.weekday()) % 7
    if parts.get("next"):
        day = context.monday + timedelta(days=7 + weekday)
    else:
        day = context.on + timedelta(days=ahead if ahead or parts.get("this") else 7)
    return DateRange(day, day)


def _parse_weekday_and_day(parts: Groups, context: DateContext) -> DateRange | None:
    """Parse "Thursday the 8th" as a matching day that comes soon, or else the nearest one."""
    nearby = (context.on + timedelta(days=ahead) for ahead in sorted(range(-_CYCLE, _CYCLE), key=abs))
    both = (day for day in nearby if (day.weekday(), day.day) == (WEEKDAYS[parts["weekday"]], int(parts["day"])))
    fitting = [_extend_to_day(day, int(parts.get("day_b", day.day))) for day in both if fits_context(day, day, context)]
    soon = (days for days in fitting if context.on <= days.last <= context.on + _SOON)
    return next(soon, fitting[0] if fitting else None)


def _extend_to_day(first: date, day: int) -> DateRange:
    """Return the range from `first` to the next occurrence of a day of the month."""
    following = (first + timedelta(days=ahead) for ahead in range(31))
    return DateRange(first, next((later for later in following if later.day == day), first))


@cache
def _compile_forms() -> tuple[_CompiledForm, ...]:
    """Return (pattern, parser) pairs, longest form first."""
    date_a = suffix_groups(build_date_pattern(), "_a")
    date_b = suffix_groups(build_date_pattern(), "_b")
    to = rf"\s*(?:-|\u2013|\u2014|\b{date_word('to')}\b)\s*"
    between = rf"\b{date_word('between')} "
    and_ = rf"\s*(?:-|\b{date_word('and')}\b)\s*"
    joined = rf"(?:{to}|{and_}| ?[/&] ?)"

    start = rf"{_ARTICLE}(?P<start>{NUMBER})"
    year = YEAR.format("year")
    month = rf"(?P<month>{MONTH})\b\.?"
    no_day_before = r"(?<!\b\d )(?<!\b\d\d )(?<!\d\. )(?<!\d[a-z]{2} )"  # "24 Feb 9-10" ends in hours
    early, mid, late = (rf"(?P<{part}>{date_word(part)})" for part in ("early", "mid", "late"))
    weekday = rf"(?P<weekday>{join_patterns(WEEKDAYS)})"
    ordinal_day = rf"(?:{date_word('article')} |(?=\d+[a-z]))(?P<day>\d\d?){ORDINAL}"  # "Monday 8." may be an hour
    nth = join_patterns(_ORDINALS)
    numbers = join_patterns(_NUMBERS)
    bound = "|".join(rf"(?P<{name}>{date_word(name)})" for name in ("before", "until", "after", "from"))

    forms: tuple[_Form, ...] = (
        (rf"{between}{date_a}{and_}{date_b}", _parse_date_range),
        (rf"{suffix_groups(ISO, '_a')}/{suffix_groups(ISO, '_b')}", _parse_date_range),
        (rf"{date_a}{to}{date_b}", _parse_date_range),
        (rf"{between}{start}{and_}{date_b}", _parse_range_in_month),
        (rf"\b{start}{to}{date_b}", _parse_range_in_month),
        (rf"\b{no_day_before}{month} {start}{joined}(?P<end>{NUMBER})(?![:\d]){year}", _parse_range_in_month),
        (rf"\b(?:{bound}) {build_date_pattern()}", _parse_open_range),
        (rf"\b(?P<nth>{nth}) (?:(?:(?P<many>[2-4]|{numbers}) )?(?P<week>{unit_word('week')})"
         rf"|{unit_word('weekend')}|{weekday}|(?P<half>{date_word('half')})) "
         rf"{date_word('of')} {month}{year}", _parse_nth_of_month),
        (build_date_pattern(), _parse_single_date),
        (rf"\b{weekday},? {ordinal_day}(?:{to}{suffix_groups(f'{weekday},? {ordinal_day}', '_b')})?(?!\w)",
         _parse_weekday_and_day),
        (rf"\b(?:{early}|{mid}|{late})[ -]?{_ARTICLE}{month}{year}", _parse_part_of_month),
        (rf"(?:(?P<between>{between})|\b)(?P<first>{MONTH})(?(between){and_}|{to}){month}{year}", _parse_month_range),
        (rf"\b(?:{bound}) (?P<whole>{UNAMBIGUOUS_MONTH})\b(?>{year})(?!{to}|'|  )", _parse_open_range),
        (rf"\b(?:{date_word('inside')}) {_ARTICLE}{month}{year}", _parse_month),
        (rf"\b(?P<month>{UNAMBIGUOUS_MONTH})\b{year}", _parse_month),
        (rf"\b{date_word('inside')} {_ARTICLE}(?P<season>{join_patterns(_SEASONS)})\b{year}", _parse_season),
        *_list_relative_forms(weekday, numbers),
    )  # fmt: skip
    return tuple((re.compile(pattern), parse) for pattern, parse in forms)


def _list_relative_forms(weekday: str, numbers: str) -> tuple[_Form, ...]:
    """Return (pattern, parser) pairs for dates that count from today, given regexes for weekdays and numbers."""
    which = rf"(?:(?P<this>{date_word('this')})|(?P<next>{date_word('next')})|(?P<coming>{date_word('coming')}))"
    units = "|".join(rf"(?P<{name}>{unit_word(name)})" for name in ("weekend", "week", "month", "year"))
    return (
        (rf"\b(?:(?P<overmorrow>{day_word('day after tomorrow')})|(?P<today>{day_word('today')})"
         rf"|(?P<tomorrow>{day_word('tomorrow')}))\b", _parse_relative_day),
        (rf"\b{date_word('within')} {_ARTICLE}(?:{date_word('next')} )?(?P<number>\d{{1,3}}|{numbers}) "
         rf"(?:(?P<days>{unit_word('day')})|(?P<weeks>{unit_word('week')})|{unit_word('month')})\b",
         _parse_coming_period),
        (rf"\b(?P<day>\d\d?){ORDINAL} (?:{date_word('of')} )?{which} {unit_word('month')}\b",
         _parse_day_of_relative_month),
        (rf"\b{date_word('calendar_week')} ?(?P<number>[1-4]\d|5[0-3]|0?[1-9])\b", _parse_calendar_week),
        (rf"\b{which} (?:{units})\b", _parse_relative_period),
        (rf"\b{which} {weekday}\b", _parse_coming_weekday),
    )  # fmt: skip
