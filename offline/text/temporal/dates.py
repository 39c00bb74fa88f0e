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
    fits_context,
    list_candidate_years,
    parse_day,
    parse_ordinal,
    resolve_range,
    suffix_groups,
)
from offline.text.numerals import COUNT, parse_count
from offline.text.temporal.hours import CLOCK, PART_OF_DAY, hour_word
from parley.schedule import SUPPORTED_YEARS, DateRange
from parley.text.locale import (
    MONTH,
    MONTHS,
    UNAMBIGUOUS_MONTH,
    WEEKDAYS,
    date_word,
    day_word,
    get_locale,
    join_patterns,
    unit_word,
)

_DAY = timedelta(days=1)
_WEEK = timedelta(days=7)
_CYCLE = 610  # days within which each day of a month falls on each weekday
_SOON = timedelta(days=120)  # People name the month of any later date.

_ARTICLE = rf"(?:{date_word('article')} )?"
_ORDINALS = get_locale("en").ordinals

_DATE = re.sub(r"\?P<\w+>", "?:", build_date_pattern())
_WEEKDAY = rf"(?:\b{join_patterns(WEEKDAYS)}\b\.?(?: {PART_OF_DAY})?,? {_ARTICLE})"
_HOURS = rf"(?:,? (?:{hour_word('at')} )?(?:{CLOCK}|{PART_OF_DAY}))"
_RANGE = re.compile(
    rf"(?P<weekday>{_WEEKDAY})?(?<![\d:.])(?P<first>{_DATE}|(?(weekday){NUMBER}|(?!)))(?P<hours>{_HOURS})?"
    rf"(?: ?[-\u2013\u2014] ?|,? {date_word('to')} ){_WEEKDAY}?(?P<last>{_DATE})(?(hours){_HOURS}?)"
)
_LAST_WEEKDAY = re.compile(rf"(^(?:{date_word('until')}|{date_word('before')}) ){_WEEKDAY}(?={_DATE})")
_JOINED = rf"(?:,? (?:{date_word('and')}|{date_word('or')}) |, ?| ?[/&+] ?)(?(weekday){_WEEKDAY}?)"
_LISTED_DAY = re.compile(
    rf"(?P<weekday>{_WEEKDAY})?\b(?<!\d[:.])(?P<day>{NUMBER})(?=(?:{_JOINED}{NUMBER})*?{_JOINED}(?P<last>{NUMBER})"
    rf"(?P<month> (?:{date_word('of')} )?{MONTH})\b)"
)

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
    rest = normalise_ranges(text)
    context = DateContext(today, missing_year)

    for expression, parse in _compile_forms():
        while match := expression.search(rest):
            parts = {name: part for name, part in match.groupdict().items() if part}
            days = parse(parts, context)
            if days is not None:
                found.append(days)
            rest = f"{rest[: match.start()]}{' ' if days else '_'}{rest[match.end() :]}"

    match sorted(found):  # "from 15 January until March"
        case [DateRange(date.min, last), DateRange(first, date.max)] if first <= last:
            return [DateRange(first, last)], rest
        case _:
            return list(dict.fromkeys(found)), rest


def normalise_ranges(text: str) -> str:
    """Reduce each range in a lower-case text to its two dates, and write each listed day as a full date.

    The weekdays and hours in "Monday 2 March 9am to Friday 13 March" would otherwise filter the days between.
    """
    text = _RANGE.sub(r"\g<first> to \g<last>", _LAST_WEEKDAY.sub(r"\1", text))
    return text if re.search(rf"\b{date_word('between')}\b", text) else _LISTED_DAY.sub(_add_month, text)


def _add_month(listed: re.Match[str]) -> str:
    """Add its month to the "4" in "4 and 11 june". Days must ascend, unlike in "room 12, 1 july"."""
    is_day = parse_ordinal(listed["day"]) < parse_ordinal(listed["last"])
    return listed[0] + listed["month"] if is_day else listed[0]


def _find_month_end(day: date) -> date:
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


def _parse_stay(parts: Groups, context: DateContext) -> DateRange | None:
    """Parse "2 March for three nights" or "two weeks from 2 March". A night ends on the next day."""
    if (start := _parse_single_date(parts, context)) is None:
        return None
    days = (parse_count(parts["count"]) or 1) * (7 if parts.get("weeks") else 1)
    return DateRange(start.first, start.first + timedelta(days=days if parts.get("nights") else days - 1))


def _parse_week_of(parts: Groups, context: DateContext) -> DateRange | None:
    """Parse "the week of 17 June" as its days from Monday, or "the weekend of 13 June" as its last days."""
    if (named := _parse_single_date(parts, context)) is None:
        return None
    monday = named.first - named.first.weekday() * _DAY
    return DateRange(min(named.first, monday + 5 * _DAY) if parts.get("weekend") else monday, monday + 6 * _DAY)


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

    An invalid date gives None.
    """
    name = parts.get("whole")
    when = context._replace(missing_year="latest") if parts.get("from") == "since" else context
    days = _parse_month({**parts, "month": name}, when) if name else _parse_single_date(parts, when)
    if days is None:
        return None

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
        if stated_year or fits_context(first, _find_month_end(first), context):
            return DateRange(first, _find_month_end(first))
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

    nth = _ORDINALS[parts["nth"]]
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
    first = _find_month_end(context.on) + _DAY if is_next else context.on
    return DateRange(first, _find_month_end(first))


def _parse_coming_period(parts: Groups, context: DateContext) -> DateRange | None:
    """Parse "within the next two weeks": from tomorrow on."""
    count = parse_count(parts["count"]) or 1
    if parts.get("days"):
        unit_days = 1
    elif parts.get("weeks"):
        unit_days = 7
    else:
        unit_days = 30
    return DateRange(context.on + _DAY, context.on + timedelta(days=count * unit_days))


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
    length = rf"(?P<count>a|{COUNT}) (?:(?P<nights>nights?)|(?P<weeks>{unit_word('week')})|{unit_word('day')})\b"
    bound = "|".join(rf"(?P<{name}>{date_word(name)})" for name in ("before", "until", "after", "from"))

    forms: tuple[_Form, ...] = (
        (rf"{between}{date_a}{and_}{date_b}", _parse_date_range),
        (rf"{suffix_groups(ISO, '_a')}/{suffix_groups(ISO, '_b')}", _parse_date_range),
        (rf"{date_a}{to}{date_b}", _parse_date_range),
        (rf"{between}{start}{and_}{date_b}", _parse_range_in_month),
        (rf"\b{start}{to}{date_b}", _parse_range_in_month),
        (rf"\b{no_day_before}{month} {start}{joined}(?P<end>{NUMBER})(?![:\d]){year}", _parse_range_in_month),
        (rf"(?:\bfrom )?{_WEEKDAY}?{build_date_pattern()},? for {length}", _parse_stay),
        (rf"\b(?<!twice )(?:for )?{length},? (?:from|starting) {_WEEKDAY}?{build_date_pattern()}", _parse_stay),
        (rf"\b(?:week|(?P<weekend>weekend)) of {_WEEKDAY}?{build_date_pattern()}", _parse_week_of),
        (rf"\b(?:{bound}) {build_date_pattern()}", _parse_open_range),
        (rf"\b(?P<nth>{nth}) (?:(?:(?P<many>{COUNT}) )?(?P<week>{unit_word('week')})"
         rf"|{unit_word('weekend')}|{weekday}) "
         rf"{date_word('of')} {month}{year}", _parse_nth_of_month),
        (build_date_pattern(), _parse_single_date),
        (rf"\b{weekday},? {ordinal_day}(?:{to}{suffix_groups(f'{weekday},? {ordinal_day}', '_b')})?(?!\w)",
         _parse_weekday_and_day),
        (rf"\b(?:{early}|{mid}|{late})[ -]?{_ARTICLE}{month}{year}", _parse_part_of_month),
        (rf"(?:(?P<between>{between})|\b)(?P<first>{MONTH})(?(between){and_}|{to}){month}{year}", _parse_month_range),
        (rf"\b(?:{bound}) (?P<whole>{UNAMBIGUOUS_MONTH})\b(?>{year})(?!{to}|'|  )", _parse_open_range),
        (rf"\b(?:{date_word('inside')}) {_ARTICLE}{month}{year}", _parse_month),
        (rf"\b(?P<month>{UNAMBIGUOUS_MONTH})\b{year}", _parse_month),
        *_list_relative_forms(weekday),
    )  # fmt: skip
    return tuple((re.compile(pattern), parse) for pattern, parse in forms)


def _list_relative_forms(weekday: str) -> tuple[_Form, ...]:
    """Return (pattern, parser) pairs for dates that count from today, given the regex for a weekday."""
    which = rf"(?:(?P<this>{date_word('this')})|(?P<next>{date_word('next')})|(?P<coming>{date_word('coming')}))"
    units = "|".join(rf"(?P<{name}>{unit_word(name)})" for name in ("weekend", "week", "month", "year"))
    return (
        (rf"\b(?:(?P<overmorrow>{day_word('day after tomorrow')})|(?P<today>{day_word('today')})"
         rf"|(?P<tomorrow>{day_word('tomorrow')}))\b", _parse_relative_day),
        (rf"\b{date_word('within')} {_ARTICLE}(?:{date_word('next')} )?(?P<count>{COUNT}) "
         rf"(?:(?P<days>{unit_word('day')})|(?P<weeks>{unit_word('week')})|{unit_word('month')})\b",
         _parse_coming_period),
        (rf"\b{which} (?:{units})\b", _parse_relative_period),
        (rf"\b{which} {weekday}\b", _parse_coming_weekday),
    )  # fmt: skip
