"""Handle the words that turn dates into ranges: two ends, a list, a duration, or "the week of".

All texts are in lower case. `dates.py` parses the dates themselves.
"""

import re
from datetime import date, timedelta
from functools import cache

from ingestion.parsers.dates.date_forms import NUMBER, build_date_pattern, parse_ordinal, suffix_groups
from offline.text.numerals import parse_count
from offline.text.temporal.hours import CLOCK, PART_OF_DAY, find_clock_times, hour_word
from parley.schedule import DateRange
from parley.text.locale import (
    MONTH,
    SHORT_WEEKDAYS,
    WEEKDAYS,
    date_word,
    join_locales,
    join_patterns,
    load_locales,
    unit_word,
)

_DATE = re.sub(r"\?P<\w+>", "?:", build_date_pattern())
_WEEKDAY = rf"\b{join_patterns([*WEEKDAYS, *SHORT_WEEKDAYS])}\b\.?"
_OPTIONAL_WEEKDAY = rf"(?:{_WEEKDAY},? )?(?:{date_word('article')} )?"
_A_MONTH = r"(?:[1-9]|1[0-2])\b"
_NO_MONTH = r"(?:1[3-9]|[23]\d)"
_SLASHED = re.compile(
    rf"(?:{_WEEKDAY},? (?={_NO_MONTH}/{_A_MONTH}|(?!12){_A_MONTH}/{_NO_MONTH})|(?<![\d/.:])(?=\d\d?/0[1-9]))"
    rf"\d\d?/\d\d?(?![\w/]|[.:]\d|\.? {MONTH}\b)"
)
"""A date without a year that cannot be a fraction or a rating: "18/07", "Wed 17/6"."""
_DAWN = 6 * 60


def normalise_ranges(text: str) -> str:
    """Rewrite each listed day as a full date, and reduce each range to its two dates."""
    if not re.search(r"\d", text):
        return text
    text = _compile_end_weekday().sub(r"\1", _SLASHED.sub(r"\g<0>/", text))
    return _repeat_month(_compile_range().sub(_reduce_to_dates, text))


def extend_range(before: str, days: DateRange, after: str) -> tuple[str, DateRange, str] | None:
    """Extend a date by an adjacent phrase such as "for 3 nights" or "the week of".

    Args:
        before: The text before the date.
        days: The parsed date.
        after: The text after the date.

    Returns:
        The same three values with the phrase applied and removed, or None if there is no such phrase.
    """
    first, last = days
    if last in (first, date.max):
        if (length := _compile_length_before().search(before)) is not None:
            return before[: length.start()] + length["what"], _apply_length(first, length), after
        if (length := _compile_length_after().match(after)) is not None:
            return re.sub(rf"{_OPTIONAL_WEEKDAY}$", "", before), _apply_length(first, length), after[length.end() :]
        last = first

    if (week := _compile_week_phrase().search(before)) is not None and (last - first).days < 6:
        return before[: week.start()], _expand_to_week(first, week[0]) if first == last else days, after
    return None


@cache
def _compile_range() -> re.Pattern[str]:
    """Compile the regex for a range of dates. Trailing hours belong to its end only if its start has hours too."""
    lead = rf"(?:{hour_word('at')}|{hour_word('after')}|{date_word('of')} {date_word('article')})"
    hours = rf",? (?:{lead} )?(?:{CLOCK}|{PART_OF_DAY})"
    day = rf"(?:(?P<weekday>{_WEEKDAY})(?P<part> {PART_OF_DAY})?,? (?:{date_word('article')} )?)?"
    first_day = suffix_groups(day, "_a")
    last_day = suffix_groups(day, "_b")
    back = rf"(?:{date_word('and')} )?{date_word('back')}:? (?:{date_word('on')} )?"
    to = rf" ?[-\u2013\u2014] ?|,? {date_word('to')} |,? {back}"
    return re.compile(
        rf"{first_day}(?<![\d:.])(?P<a>{_DATE}|{NUMBER})(?P<hours_a>{hours})?(?P<to>{to}){last_day}(?P<b>{_DATE})"
        rf"(?P<hours_b>(?(hours_a){hours}|(?(part_a){hours}|(?!))))?"
    )


def _reduce_to_dates(span: re.Match[str]) -> str:
    """Drop the weekdays and hours of a range's ends, which would otherwise filter the days between."""
    if span["a"].isdecimal() and not span["weekday_a"]:  # "7 nights, leaving 15 May"
        return span[0]
    ends = find_clock_times(span["hours_b"] or "", earliest=0)
    if span["hours_a"] and ends and (span["a"] == span["b"] or ends[0].start < _DAWN):  # a night out is one event
        return f"{span['a']}{span['hours_a']} to {re.sub(r'^\D+', '', span['hours_b'])}"
    if span["weekday_b"] or span["hours_a"] or re.search(date_word("back"), span["to"]):
        return f"{span['a']} to {span['b']}"
    return span[0]


@cache
def _compile_end_weekday() -> re.Pattern[str]:
    """Compile the regex for the weekday in "until Thursday 15 October", which must not exclude other weekdays."""
    bound = rf"(?:^|\()(?:{date_word('until')}|{date_word('before')})"
    return re.compile(rf"({bound} ){join_patterns(WEEKDAYS)},? (?={_DATE})")


@cache
def _compile_day_list() -> re.Pattern[str]:
    """Compile the regex for a listed day that shares the next day's month, such as "4 and" in "4 and 11 june"."""
    joined = rf"(?:, ?(?:{date_word('and')} |{date_word('or')} )?| {date_word('and')} | {date_word('or')} | ?[/&+] ?)"
    month = rf" ?(?:{date_word('of')} )?{MONTH}\b|(?<=\.)\d\d?\."
    following = rf"(?(weekday)(?:{_WEEKDAY},? )?)(?P<next>{NUMBER})(?P<month>{month})"
    return re.compile(rf"(?P<weekday>{_WEEKDAY},? )?\b(?<!\d[:.])(?P<day>{NUMBER}){joined}(?={following})")


def _repeat_month(text: str) -> str:
    """Rewrite "4 and 11 june" as "4 june, 11 june". Days must ascend, unlike in "room 12, 1 july"."""
    if re.search(rf"\b{date_word('between')}\b", text):
        return text
    while match := _find_day_without_month(text):
        text = f"{text[: match.end('day')]}{match['month']}, {text[match.end() :]}"
    return text


def _find_day_without_month(text: str) -> re.Match[str] | None:
    """Find the first listed day that is followed by a later day with a month."""
    for match in _compile_day_list().finditer(text):
        if parse_ordinal(match["day"]) < parse_ordinal(match["next"]):
            return match
    return None


def _build_length_pattern() -> str:
    """Build a regex for a duration, but not a frequency or an offset: "twice a week", "3 days before"."""
    nights = join_locales(lambda locale: locale.lengths.get("nights", ()))
    days = join_locales(lambda locale: locale.lengths.get("days", ()))
    weeks = join_locales(lambda locale: locale.lengths.get("weeks", ()))
    count = rf"[1-9]\d?|{join_locales(lambda locale: locale.numbers)}"
    units = rf"(?P<nights>{nights})|{days}|(?P<weeks>{weeks})|(?P<fortnights>{date_word('fortnight')})"

    apart = "".join(rf"(?<!\b{word} )" for locale in load_locales() for word in locale.around.get("apart", ()))
    off = "|".join(map(date_word, ("per", "before", "after", "off")))
    return (
        rf"{apart}\b(?:{date_word('lasting')} )?(?:(?:(?P<count>{count})|{date_word('one')})[ -](?:{units})"
        rf"|(?P<overnight>{date_word('overnight')}))\b(?!'? (?:{off})\b)"
    )


@cache
def _compile_length_before() -> re.Pattern[str]:
    """Compile the regex for a duration that precedes a date, such as "3 nights from"."""
    begins = rf"(?:{date_word('from')}|{date_word('starting')}|{date_word('on')})"
    return re.compile(
        rf"{_build_length_pattern()}(?P<what>(?: [^\W\d]+){{0,3}}?),?(?:(?: {begins}){{1,2}}|[,:]) {_OPTIONAL_WEEKDAY}$"
    )


@cache
def _compile_length_after() -> re.Pattern[str]:
    """Compile the regex for a duration that follows a date, such as "for 3 nights"."""
    return re.compile(rf",? \(?{_build_length_pattern()}\)?")


def _apply_length(first: date, length: re.Match[str]) -> DateRange:
    """Return the days from `first` that a matched duration such as "3 nights" or "2 weeks" covers.

    A stay includes the morning after its last night.
    """
    days = parse_count(length["count"] or "") or 1
    if length["fortnights"]:
        days *= 14
    elif length["weeks"]:
        days *= 7
    return DateRange(first, first + timedelta(days=days if length["nights"] or length["overnight"] else days - 1))


@cache
def _compile_week_phrase() -> re.Pattern[str]:
    """Compile the regex for a phrase such as "the week of" just before a date."""
    return re.compile(rf"\b{date_word('week_of')} {_OPTIONAL_WEEKDAY}$")


def _expand_to_week(day: date, phrase: str) -> DateRange:
    """Return the day's week from Monday, or its weekend if `phrase` names one.

    A weekend includes Friday only if that is the given day.
    """
    monday = day - timedelta(days=day.weekday())
    first = 0
    if re.match(unit_word("weekend"), phrase):
        first = 4 if day.weekday() == 4 else 5
    return DateRange(monday + timedelta(days=first), monday + timedelta(days=6))
