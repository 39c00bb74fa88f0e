"""Decide which times belong to which option. "Tuesday 3 or Thursday 12 March, 7-9 pm" states most of them once."""

import re
from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from functools import lru_cache

from dateutil.tz import datetime_exists

from ingestion.parsers.dates.date_forms import NUMBER
from negotiation.questions.interface import ParseRequest
from negotiation.questions.lists import Hours, TimeWindow
from offline.questions.lists import ListItem, drop_dots, remove, search, split
from offline.text.durations import parse_minutes, remove_durations
from offline.text.numerals import COUNT, parse_count
from offline.text.prices import remove_prices
from offline.text.temporal.hours import CLOCK, DAY_MINUTES
from offline.text.times import TimePattern, parse_time_pattern, place_pattern
from parley.options import Option
from parley.schedule import DEFAULT_MINUTES, SERIES_HORIZON, DateRange, Interval, Recurrence, start_series
from parley.text.locale import MONTH, WEEKDAY, WEEKDAYS, join_patterns

type When = Interval | Recurrence | None

_EVENING = (18 * 60, 22 * 60)
_REST_OF_WEEK = timedelta(days=6)
_NOT_ATTENDED = (
    r"\b(?:not|no|never|closed|opens?|since|built|due|deadline|cancel\w*|skip|was|were|(?:book|reply) by)\b|n't"
)
_REPEATS = rf"\b(?:every|weekly|regular|{WEEKDAY}s|weekdays?|(?:weekend|morning|afternoon|evening)s)\b"
DATE = rf"\d\S* (?:of )?{MONTH}\b|\b{MONTH} \d\d?(?!\d)|\d{{4}}-\d\d-|\b\d\d?[./]\d\d?[./]"
_PLAIN_TIME = (
    rf"{DATE}|{CLOCK}|\b(?:on|in|this|next) (?:{WEEKDAY}s?|{MONTH}|weekend)\b|\bat \d\d?$"
    r"|\b(?:tomorrow|tonight|today|morning|afternoon|evening)"
)
DAYS = rf"\b(?<!in )(?<!next )({COUNT})[ -]days?\b"
"""A regex for the length of an event in days."""
_SERIES = rf"\b(?:every|weekly|regular|recurring|{WEEKDAY}s|weekdays)\b"
_RECENT = timedelta(days=60)  # a name with such a date and no year looks back, not ten months ahead
_ZONE = r"(?:(?-i:(?!OR|[AP]M)[A-Z]{2,5}\b|in [A-Z]\w+(?: [A-Z]\w+)?|[A-Z]\w+/\w+)|(?:my|your|local) time)"
_OTHER_NOTATION = (
    rf"\b(?:UTC|GMT)\b|(?:{CLOCK}|\d-\d\d?),? \(?(?!in {MONTH}\b){_ZONE}"
    r"|(?<=[a-z\d,] |.\()(?-i:[A-Z]\w+) time\b|\d\d:\d\d(?:Z|\+\d\d)|T\d\d:\d\d(?::\d\d)?[Z+-]"
    r"|(?<![\d/])[0-3]?\d/[0-3]?\d(?:/\d+)?(?![\d/])|\d\./\d"
    rf"|\b(?:first|second|third|[a-z]+th) of {MONTH}\b|\d\w\w of (?:this|next) month"
    r"|\bw/c\b|\bweek (?:commencing|beginning|starting|\d+)|\b(?:half past|quarter past|quarter to) \w+"
)
"""A time zone, a date with slashes (whose day and month may be in either order), or another form that is not read."""
_OTHER_PERIOD = (
    rf"\b(?:{COUNT}|half(?: a)?|per|a|every(?: other)?)[ -](?:(?:day|night|week|month|year)s?|times|sessions)\b"
    rf"|\b(?:twice|daily|biweekly|fortnight(?:ly)?|monthly|quarterly|overnight|spring|summer|autumn|winter)\b"
)
"""A length, a frequency or a season."""


@lru_cache(maxsize=1024)
def read_time(text: str, today: date, minutes: int | None = None) -> TimePattern:
    """Read when something takes place. Clauses such as "closed on Mondays" are skipped.

    Args:
        minutes: The duration to assume if the text states none. Defaults to `DEFAULT_MINUTES`.
    """
    clauses = split("[,;]", _unbracket(drop_dots(text)).replace(" ,", ","))
    kept = ", ".join(clause for clause in clauses if not search(_NOT_ATTENDED, clause))
    length = min(parse_minutes(kept) or minutes or DEFAULT_MINUTES, DAY_MINUTES)
    pattern = parse_time_pattern(remove_durations(remove_prices(kept)), today, "next", length)
    if search(rf"{CLOCK}|\b(?:at|after) \w+\W*$|\d-\d", kept):
        return pattern

    # Nobody meets from 5:00 for "morning".
    parts = (_EVENING if start >= 17 * 60 else (max(start, min(540, end - 60)), end) for start, end in pattern.hours)
    return pattern._replace(hours=tuple(parts))


def is_length(text: str) -> bool:
    """Return whether the text only says how long something takes: "for 3 hours", unlike "20 min walk"."""
    return bool(parse_minutes(text)) and remove_durations(text).strip().lower() in ("", "for")


def is_time(text: str, today: date) -> bool:
    """Return whether the text is a time and nothing else. Meals are things to choose."""
    pattern = read_time(text, today)
    is_thing = search(rf"lunch\b|breakfast|{_NOT_ATTENDED}", text)
    return bool(pattern.has_days or pattern.hours) and not pattern.rest and not is_thing


def share_month(labels: Sequence[str], context: str) -> list[str]:
    """Add the month to "7", "14", "21 March", from a later label, an earlier one or the context.

    Args:
        context: Text from the question, which may name dates and times.
    """
    months = [search(rf"\b{MONTH}\b(?: \d{{4}})?", label) if search(DATE, label) else None for label in labels]
    stated = search(rf"(?<=\bin ){MONTH}\b", context)

    completed = []
    for index, label in enumerate(labels):
        lead = rf"(?:^|\b(?:{join_patterns(WEEKDAYS)},?|the|on) )"
        day = search(rf"{lead}{NUMBER}(?:(?: ?[-\u2013] ?| to ){NUMBER})?(?=$|,| at )", label)
        fallback = stated if search("[a-z]", label) else None
        month = next(filter(None, (*months[index:], *reversed(months[:index]), fallback)), None)
        if day and month and not months[index]:
            label = f"{label[: day.end()]} {month[0]}{label[day.end() :]}"
        completed.append(label)
    return completed


def _share_period(labels: Sequence[str], today: date) -> Iterator[tuple[DateRange, ...]]:
    """Yield the dates in which to look for each label's weekday, from a later label or else an earlier one.

    "Saturday or Sunday next week" shares a period. In "Saturday or Sunday 6 June", the days follow each other.
    """
    dated: dict[int, DateRange] = {}
    for index, label in enumerate(labels):
        if search(rf"\b{WEEKDAY}\b", label):
            dates = read_time(label, today).dates
            if len(dates) == 1:
                dated[index] = dates[0]

    for index in range(len(labels)):
        if not dated:
            yield ()
            continue

        other = min((later for later in dated if later >= index), default=max(dated))
        first, last = dated[other]
        if first == last and other > index:
            first -= _REST_OF_WEEK
        elif first == last:
            last += _REST_OF_WEEK
        yield (DateRange(first, last),)


def _has_skipped_time(text: str, today: date) -> bool:
    """Return whether `read_time` skips a clause that names a time, such as "but not this week"."""
    skipped = (clause for clause in split("[,;]", _unbracket(text)) if search(_NOT_ATTENDED, clause))
    patterns = (read_time(remove(_NOT_ATTENDED, clause), today) for clause in skipped)
    return any(pattern.has_days or pattern.hours for pattern in patterns)


def place_items(items: Sequence[ListItem], context: str, request: ParseRequest) -> list[When]:
    """Return each item's own time, completed from the context. None if the item states no time."""
    today = request.today
    minutes = parse_minutes(context)
    shared = read_time(context, today)
    labels = share_month([item.label for item in items], context)
    if len(items) > 1 and not any(parse_minutes(item.text) for item in items[:-1]):
        minutes = minutes or parse_minutes(", ".join(filter(is_length, items[-1].facts)))

    patterns = (read_time(label, today) for label in labels if is_time(label, today))
    dated = (pattern for pattern in patterns if pattern.has_days)
    day = shared if _is_fixed(shared, context) else next(dated, None)

    times: list[When] = []
    for label, item, period in zip(labels, items, _share_period(labels, today), strict=True):
        parts = [part for part in (label, *item.facts) if _states_time(part, today, is_day_fixed=day is shared)]
        text = ", ".join([*parts, *filter(is_length, item.facts)])
        own = read_time(text, today, minutes)
        if not (own.has_days or own.hours) or _only_mentions_past(text, today):
            times.append(None)
            continue

        if own.weekdays and not own.dates:
            own = own._replace(dates=period)
        day = own if own.has_days else day
        hours = own.hours or _read_hours(item.text, today) or _read_hours(context, today)
        times.append(_place_item((day or own)._replace(hours=hours), text, context, request))
    return times


def find_occasion(context: str, request: ParseRequest) -> When:
    """Return the fixed time in "Dinner on Friday at 19:00". "In July" and "next week" fix none.

    Args:
        context: Text from the question, which may name dates and times.
    """
    pattern = read_time(context, request.today)
    if not _is_fixed(pattern, context) and (pattern.has_days or not search(CLOCK, context)):
        return None
    pattern = pattern._replace(hours=_read_hours(context, request.today))
    return _place_item(pattern, context, "", request)


def find_window(name: str, context: str, today: date) -> TimeWindow:
    """Return where to look for the open time `name`, such as "evening" or "weekend".

    Args:
        context: Text from the question, which may name dates and times.
    """
    pattern = read_time(remove(r"\b(?:which|what) weekend\b", context), today)
    first = min((days.first for days in pattern.dates), default=date.min)
    last = max((days.last for days in pattern.dates), default=date.max)
    window = TimeWindow(None if first == date.min else first, None if last == date.max else last)
    if unit := search(r"\bweek(end)?s?$", name):
        return window._replace(weekdays=frozenset([5 if unit[1] else 0]), days=2 if unit[1] else 7)

    hours = _read_hours(f"{name}, {context}", today)
    weekdays = frozenset[int]() if first == last else pattern.weekdays
    span = (max(hours[0][0], min(8 * 60, hours[0][1] - 60)), hours[-1][1]) if hours else None
    return window._replace(weekdays=weekdays, hours=span, minutes=parse_minutes(context), days=_count_days(context))


def _only_mentions_past(text: str, today: date) -> bool:
    """Return whether the text's dates are part of a name and already over, as in "the minutes of 3 May"."""
    pattern = read_time(text, today - _RECENT)
    is_name = pattern.rest and not (pattern.hours or search(rf"\bon (?:the )?(?:{DATE})", text))
    return bool(is_name and search(DATE, text)) and all(days.last < today for days in pattern.dates)


def _unbracket(text: str) -> str:
    """Replace round brackets with commas, so that their content is a clause of its own."""
    return text.replace("(", ", ").replace(")", ", ")


def _states_time(text: str, today: date, *, is_day_fixed: bool) -> bool:
    """Return whether a text says when something takes place.

    "Night train" and "Hotel August" do not, and nor does "Sunday roast" if the day is fixed.
    """
    if search(_PLAIN_TIME, text):
        return True
    has_weekday = not is_day_fixed and bool(read_time(text, today).weekdays)
    return has_weekday or any(is_time(part, today) for part in split(",", _unbracket(text)))


def _read_hours(text: str, today: date) -> tuple[Hours, ...]:
    """Return the hours that a text states, or else the evening if it mentions a dinner."""
    return read_time(text, today).hours or ((_EVENING,) if search(r"\b(?:dinner|supper)\b", text) else ())


def _is_fixed(pattern: TimePattern, text: str) -> bool:
    """Return whether a pattern fixes an occasion: one weekday, one date, or written dates at most a month apart."""
    if len(pattern.dates) != 1 or len(pattern.weekdays) == 1:
        return len(pattern.dates) < 2 and len(pattern.weekdays) == 1
    first, last = pattern.dates[0]
    return first == last or bool((last - first).days <= 31 and search(DATE, text) and not search("between", text))


def _place(pattern: TimePattern, shared: TimePattern, request: ParseRequest, *, repeats: bool) -> When:
    """Put a pattern on the calendar as an interval or a recurrence. Return None if it does not fit.

    Unless it `repeats`, a weekday is the first such day in its own dates or the question's (`shared`), or else the next
    one.
    """
    hours = ((pattern.hours[0][0], pattern.hours[-1][1]),) if pattern.hours else ()
    dates = (DateRange(pattern.dates[0].first, pattern.dates[-1].last),) if pattern.dates else ()
    if pattern.weekdays and not repeats and not (dates and (dates[0].last - dates[0].first).days < 6):
        earliest = max([request.today + timedelta(days=1), *(days.first for days in (dates or shared.dates)[:1])])
        opening = next((day for day in sorted(pattern.weekdays) if (day - 1) % 7 not in pattern.weekdays), 0)
        first = earliest + timedelta(days=(opening - earliest.weekday()) % 7)
        if dates and first > dates[0].last:  # "Monday this week", asked on a Friday
            return None
        dates = (DateRange(first, first + timedelta(days=max((day - opening) % 7 for day in pattern.weekdays))),)

    if dates and not repeats:
        if dates[0].last - dates[0].first >= SERIES_HORIZON:
            return None
        pattern = pattern._replace(weekdays=frozenset())
        hours = hours if dates[0].first == dates[0].last else ()
    return next(iter(place_pattern(pattern._replace(dates=dates, hours=hours), request.today, request.zone)), None)


def _place_item(pattern: TimePattern, text: str, context: str, request: ParseRequest) -> When:
    """Put an item's time on the calendar. A series, such as "Mondays 10:00", starts with its next occurrence."""
    shared = read_time(context, request.today)
    is_regular = search(_SERIES, f"{context}, {text}") or search("MONTHLY|INTERVAL", pattern.rrule)
    is_series = bool(is_regular and pattern.weekdays and not pattern.dates)
    repeats = is_series or bool(search(_REPEATS, text))
    repeats |= not (pattern.dates or shared.dates) and bool(search("weekend", text))  # which one is not stated
    when = _place(pattern, shared, request, repeats=repeats)

    if isinstance(when, Recurrence) and is_series:
        return start_series(when, request.today + timedelta(days=1))
    if isinstance(when, Interval) and when.end - when.start == timedelta(days=1):
        return Interval(start=when.start, end=when.start + timedelta(days=_count_days(context)))
    return when


def _count_days(text: str) -> int:
    """Return the length in days that a text states, or 1."""
    length = search(DAYS, text)
    return (parse_count(length[1].lower()) or 1) if length else 1


def find_other_notation(request: ParseRequest) -> Iterator[str]:
    """Yield the time zones and other unread notation in a question, and in its options that have no typed time."""
    options = [option for given in request.lists for option in given.list_options() if not option.facts.meetings]
    for text in (request.question, *(option.text for option in options)):
        yield from (match[0] for match in re.finditer(_OTHER_NOTATION, text, re.IGNORECASE))


def find_unread_times(options: Sequence[Option], context: Sequence[str], today: date) -> Iterator[str]:
    """Yield the options of a choice of times, and the texts around it, that say more than the options' values."""
    yield from (_join_lines(option) for option in options if _is_partly_read(option, today))

    are_series = bool(options) and all(map(_is_series, options))
    for text in context:
        pattern = read_time(text if any(map(_has_hours, options)) else remove(DAYS, text), today)
        if are_series:  # It has no first or last day of its own.
            says_more = pattern.dates or search(rf"\b(?:until|from|starting|every (?:other|{COUNT}))\b", text)
        else:
            says_more = search(r"\b(?:every|weekly)\b", text)
        if says_more or search(_OTHER_PERIOD, pattern.rest):
            yield text


def find_unread_lengths(options: Sequence[Option], today: date) -> Iterator[str]:
    """Yield the options that have got a single day, although they may last longer: "Malta, 5 nights, 12 March"."""
    for option in options:
        is_one_day = any(meeting.end - meeting.start <= timedelta(days=1) for meeting in option.facts.meetings)
        rest = read_time(_join_lines(option), today).rest
        if is_one_day and search(rf"\b{COUNT}[ -](?:day|night|week)s?\b|overnight|fortnight", rest):
            yield _join_lines(option)


def _is_partly_read(option: Option, today: date) -> bool:
    """Return whether an option's text says something about its time that its values lack, or that is ambiguous."""
    pattern = read_time(option.label, today)
    lost_date = search(DATE, option.label) and not pattern.dates  # 30 February
    minutes = parse_minutes(_join_lines(option))  # "14h30" is read as a length, which a whole day does not use
    lost_hours = (search(CLOCK, option.label) or (minutes and minutes < DAY_MINUTES)) and not _has_hours(option)
    is_midnight = search(r"(?<!to )(?<!til )(?<!-)midnight", option.label)  # at the start or the end of that day?
    is_in_clock_change = not all(datetime_exists(meeting.start) for meeting in option.facts.meetings)
    if pattern.rest or lost_date or lost_hours or is_midnight or is_in_clock_change:
        return True

    whole = read_time(_join_lines(option), today)
    has_bounds = _is_series(option) and (whole.dates or "INTERVAL" in whole.rrule)
    return bool(has_bounds or search(_OTHER_PERIOD, whole.rest)) or _has_skipped_time(_join_lines(option), today)


def _has_hours(option: Option) -> bool:
    """Return whether an option has a time of day, and not only whole days."""
    return any(meeting.start.time() != meeting.end.time() for meeting in option.facts.meetings)


def _is_series(option: Option) -> bool:
    return any(meeting.repeats for meeting in option.facts.meetings)


def _join_lines(option: Option) -> str:
    return ", ".join(option.text.splitlines())
