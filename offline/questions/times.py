"""Decide which times belong to which option. "Tuesday 3 or Thursday 12 March, 7-9 pm" states most of them once."""

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from datetime import date, timedelta
from functools import lru_cache
from typing import NamedTuple

from dateutil.relativedelta import relativedelta
from dateutil.tz import datetime_exists

from ingestion.parsers.dates.date_forms import NUMBER
from negotiation.shared.parsing.given import MAX_DURATION
from negotiation.shared.parsing.interface import ParseRequest
from negotiation.shared.parsing.issues import Hours, TimeWindow, When
from offline.questions.lists import ListItem, remove, search, split
from offline.text.durations import parse_minutes, remove_durations
from offline.text.numerals import parse_count
from offline.text.prices import remove_prices
from offline.text.temporal.hours import CLOCK, DAY_MINUTES, find_clock_times
from offline.text.temporal.zones import ZoneMention, find_zones, remove_zones
from offline.text.times import TimePattern, parse_time_pattern, place_pattern
from parley.options import Candidate
from parley.schedule import DEFAULT_MINUTES, DateRange, Interval, Recurrence, start_series, to_time
from parley.text.locale import MONTH, WEEKDAY, WEEKDAYS, date_word, get_locale, join_locales, join_patterns
from parley.text.zone_names import list_abbreviations, look_up_zone

COUNT = rf"(?:[1-9]\d?|{join_locales(lambda locale: locale.numbers)})"
_ORDINALS = get_locale("en").ordinals
_FREQUENCIES = {"day": "DAILY", "week": "WEEKLY", "month": "MONTHLY"}
_ADVERBS = {frequency.lower(): (frequency, 1) for frequency in _FREQUENCIES.values()}
_ADVERBS |= {"fortnightly": ("WEEKLY", 2), "biweekly": ("WEEKLY", 2), "quarterly": ("MONTHLY", 3)}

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
_HALF_DAY = re.compile(
    rf"((?:\b\d{{4}}|\b{MONTH}|\b{join_patterns(WEEKDAYS)}s?|\b{MONTH} \d\d?\w*|-\d\d-\d\d),? +|^)([ap])m\b",
    re.IGNORECASE,
)
_BOUND_AFTER_CLOCK = re.compile(rf"({CLOCK})(?= until (?:{DATE}))", re.IGNORECASE)
_RECENT = timedelta(days=60)  # a name with such a date and no year looks back, not ten months ahead
DAYS = rf"\b(?<!in )(?<!next )({COUNT})[ -]days?\b"
"""A regex for the length of an event in days."""
_PLACE_AFTER_CLOCK = re.compile(rf"(?i:{CLOCK}) \(?(?:in )?([A-Z]\w+(?: [A-Z]\w+)?)\)?")
_BOUND = "|".join(map(date_word, ("until", "from", "starting", "before", "after")))
_QUANTITY = (
    rf"\b(?:{COUNT}|half(?: a)?|per|every)[ -](?:(?:day|week|month|year)s?|fortnight)\b|(?:week|month)ly|\btwice\b"
)
_CADENCE = re.compile(
    rf"\b(?:(?<!-)(?P<adverb>bi-weekly|{'|'.join(_ADVERBS)})"
    rf"|(?<!of )(?:every|each|once a) (?:(?P<step>other|{COUNT}) )?(?P<unit>day|week|month)s?"
    rf"|(?:for )?(?P<count>{COUNT}) (?:times|sessions)(?! (?:a|per) ))\b",
    re.IGNORECASE,
)
_LENGTH = re.compile(rf"\bfor (?:the next )?({COUNT}) (week|month)s?\b", re.IGNORECASE)
_POSITION = re.compile(rf"\b{join_patterns(_ORDINALS)} {WEEKDAY}s?\b(?! (?:of|in)\b)", re.IGNORECASE)


class Cadence(NamedTuple):
    """What a text says about repetition. The frequency is empty if it names none."""

    frequency: str = ""
    interval: int = 1
    times: int | None = None
    length: relativedelta | None = None

    @property
    def repeats(self) -> bool:
        """Whether it names a frequency or a number of times."""
        return bool(self.frequency or self.times)


def _read_cadence(text: str) -> Cadence:
    """Read "fortnightly", "every 3 weeks", "8 times" and "for 6 weeks". Of two values, the later one holds."""
    cadence = Cadence()
    for match in _CADENCE.finditer(text.lower()):
        if match["count"]:
            cadence = cadence._replace(times=parse_count(match["count"]))
        elif match["adverb"]:
            frequency, interval = _ADVERBS[match["adverb"].replace("-", "")]
            cadence = cadence._replace(frequency=frequency, interval=interval)
        else:
            interval = parse_count(match["step"] or "1") or 2
            cadence = cadence._replace(frequency=_FREQUENCIES[match["unit"]], interval=interval)

    if length := _LENGTH.search(text.lower()):
        unit = relativedelta(weeks=1) if length[2] == "week" else relativedelta(months=1)
        cadence = cadence._replace(length=unit * (parse_count(length[1]) or 1))
    return cadence


def _remove_cadence(text: str) -> str:
    """Remove frequencies and counts. A length stays, because it may be that of a stay."""
    return _CADENCE.sub(" ", text)


def complete_positions(question: str) -> str:
    """Rewrite "first Monday" as "first Monday of the month" in a question about a monthly meeting."""
    is_monthly = _read_cadence(question).frequency == "MONTHLY"
    return _POSITION.sub(r"\g<0> of the month", question) if is_monthly else question


def _apply_cadence(recurrence: Recurrence, cadence: Cadence, earliest: date) -> Recurrence:
    """Return the recurrence with the cadence's interval, count and length, as a series from `earliest`.

    Raises ValueError if the cadence does not fit the days, as in "monthly on Mondays".
    """
    rule = recurrence.rrule
    if cadence.frequency not in rule and cadence[:2] != ("DAILY", 1):
        raise ValueError("the frequency does not fit the days")
    if cadence.interval > 1 and "INTERVAL" not in rule:
        rule += f";INTERVAL={cadence.interval}"
    if cadence.times:
        rule += f";COUNT={cadence.times}"

    last = recurrence.last_day
    if cadence.length:
        last = (recurrence.first_day or earliest) + cadence.length - timedelta(days=1)
    return start_series(recurrence.replace(rrule=rule, last_day=last), earliest)


@lru_cache(maxsize=1024)
def read_time(text: str, today: date, minutes: int | None = None) -> TimePattern:
    """Read when something takes place. Clauses such as "closed on Mondays" are skipped.

    Args:
        minutes: The duration to assume if the text states none. Defaults to `DEFAULT_MINUTES`.
    """
    text = _unbracket(_remove_cadence(remove_zones(text))).replace(" ,", ",")
    text = _BOUND_AFTER_CLOCK.sub(r"\1,", text)
    text = _HALF_DAY.sub(lambda match: match[1] + ("morning" if match[2] in "aA" else "afternoon"), text)
    clauses = split("[,;]", text)
    kept = ", ".join(clause for clause in clauses if not search(_NOT_ATTENDED, clause))

    length = min(parse_minutes(kept) or minutes or DEFAULT_MINUTES, 24 * 60)
    pattern = parse_time_pattern(remove_durations(remove_prices(kept)), today, "next", length)

    if not search(rf"{CLOCK}|\b(?:at|after|before) \w+\W*$|\d-\d", kept):  # nobody meets from 5:00 for "morning"
        parts = (
            _EVENING if start >= 17 * 60 else (max(start, min(540, end - 60)), end) for start, end in pattern.hours
        )
        pattern = pattern._replace(hours=tuple(parts))
    if (parse_minutes(kept) or minutes) and search(rf"\bfrom {CLOCK}(?! ?-| to| until| till)", kept):
        pattern = pattern._replace(hours=tuple((start, start + length) for start, _ in pattern.hours))
    return pattern._replace(hours=tuple(_close_hours(hours, kept, length) for hours in pattern.hours))


def _close_hours(hours: Hours, text: str, length: int) -> Hours:
    """Correct hours that reach midnight only because the text leaves one end open.

    A meeting at 23:00 runs past midnight, and one "before noon" does not start at midnight.
    """
    start, end = hours
    clocks = find_clock_times(text.lower())
    if end == DAY_MINUTES and any(clock.kind == "at" and clock.start == start for clock in clocks):
        return start, start + length
    if not start and any(clock.kind == "before" for clock in clocks):
        return max(0, min(540, end - 60)), end
    return hours


def is_qualifier(text: str, today: date) -> bool:
    """Return whether the text only adds a zone, a length, a frequency or a first or last day to some time."""
    pattern = read_time(f"12:00, {_LENGTH.sub(' ', text)}", today)
    is_open_ended = all(days.first == date.min or days.last == date.max for days in pattern.dates)
    is_bound = is_open_ended or search("^(?:starting|from) ", text)
    is_plain = not (pattern.rest or pattern.weekdays or read_time(text, today).hours or search(_NOT_ATTENDED, text))
    return bool(is_bound) and is_plain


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
        minutes = minutes or parse_minutes(", ".join(fact for fact in items[-1].facts if is_qualifier(fact, today)))

    patterns = (read_time(label, today) for label in labels if is_time(label, today))
    dated = (pattern for pattern in patterns if pattern.has_days)
    day = shared if _is_fixed(shared, context) else next(dated, None)

    times: list[When] = []
    for label, item, period in zip(labels, items, _share_period(labels, today), strict=True):
        parts = [part for part in (label, *item.facts) if _states_time(part, today, is_day_fixed=day is shared)]
        qualifiers = [fact for fact in item.facts if fact not in parts and is_qualifier(fact, today)]
        text = ", ".join([*parts, *qualifiers])
        own = read_time(_drop_past_mention(text, today), today, minutes)
        if not (own.has_days or own.hours):
            times.append(None)
            continue

        if own.weekdays and not own.dates:
            own = own._replace(dates=period)
        day = own if own.has_days else day
        hours = own.hours or _read_hours(item.text, today) or _read_hours(context, today)
        local = request.in_zone(find_zone(item.text, request.timezone))
        when = _place_item((day or own)._replace(hours=hours), text, context, local)
        is_foreign = isinstance(when, Recurrence) and local.timezone != request.timezone
        times.append(when.replace(timezone=local.timezone) if when and is_foreign else when)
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
    repeats = bool(search(_REPEATS, context))
    return _place_series(pattern, "", context, request) or _place(pattern, pattern, request, repeats=repeats)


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

    cadence = _read_cadence(context)
    if cadence.frequency == "WEEKLY":
        first, until = _find_bounds(context, today)
        first = max(first, today + timedelta(days=1))
        with suppress(ValueError):
            series = _apply_cadence(Recurrence(rrule="FREQ=WEEKLY", last_day=until), cadence, first)
            window = TimeWindow(first, series.last_day, rrule=series.rrule)
    return window._replace(weekdays=weekdays, hours=span, minutes=parse_minutes(context), days=_count_days(context))


def only_mentions_past(text: str, today: date) -> bool:
    """Return whether the text's date is part of a name and already over, as in "the minutes of 3 May"."""
    pattern = read_time(text, today - _RECENT)
    if pattern.hours or not (pattern.dates and search(DATE, text)) or _isolate_times(text, today):
        return False
    return all(days.last < today for days in pattern.dates)


def _isolate_times(text: str, today: date) -> str:
    """Return the parts of the text that are a time and nothing else."""
    clauses = split(r"[,;]|\. ", _unbracket(text))
    parts = [*split(" on ", "".join(clauses[:1])), *clauses[1:]]  # "Gala on 13 June", not "Spa, expires on 13 June"
    return ", ".join(part for part in parts if is_time(part, today))


def _drop_past_mention(text: str, today: date) -> str:
    """Drop a past date that is only part of a name: of "the minutes of 3 May on 12 June", keep "12 June"."""
    stated = _isolate_times(text, today)
    return stated if search(DATE, stated) and only_mentions_past(text.replace(stated, ""), today) else text


def find_zone(text: str, own: str) -> str:
    """Return the IANA name of the first zone that the text states, or else `own`."""
    return next((zone for mention in find_zones(text) for zone in list_meanings(mention, own)), own)


def list_meanings(mention: ZoneMention, own: str) -> tuple[str, ...]:
    """Return the zones that a name may mean to somebody in the zone `own`: "IST" is not India's time in Dublin."""
    return (own,) if mention.text.upper() in list_abbreviations(own) - {"GMT"} else mention.zones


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
        if dates[0].last - dates[0].first >= MAX_DURATION:
            return None
        pattern = pattern._replace(weekdays=frozenset())
        hours = hours if dates[0].first == dates[0].last else ()
    return next(iter(place_pattern(pattern._replace(dates=dates, hours=hours), request.today, request.zone)), None)


def _place_item(pattern: TimePattern, text: str, context: str, request: ParseRequest) -> When:
    """Put an item's time on the calendar: as a series, a span between two moments, or else a plain time."""
    shared = read_time(context, request.today)
    if when := _place_series(pattern, text, context, request) or _place_ends(text, shared, request):
        return when

    repeats = bool(search(_REPEATS, text) or search(r"\b(?:every|weekly|regular)\b", context))
    repeats |= not (pattern.dates or shared.dates) and bool(search("weekend", text))  # which one is not stated
    when = _place(pattern, shared, request, repeats=repeats)
    if isinstance(when, Interval) and when.end - when.start == timedelta(days=1):
        return Interval(start=when.start, end=when.start + timedelta(days=_count_days(context)))
    return when


def _count_days(text: str) -> int:
    """Return the length in days that a text states, or 1."""
    length = search(DAYS, _remove_cadence(text))
    return (parse_count(length[1].lower()) or 1) if length else 1


def _place_ends(text: str, shared: TimePattern, request: ParseRequest) -> Interval | None:
    """Return the interval in "16 March 14:00 to 18 March 12:00", or None unless each end has a day and a clock time.

    `shared` is the time that the rest of the question states.
    """
    ends = re.split(r" (?:to|until|[-\u2013]) ", text)
    patterns = [read_time(end, request.today) for end in ends if search(CLOCK, end)]
    if len(patterns) != 2 or not all(pattern.has_days and pattern.hours for pattern in patterns):
        return None

    first = _place(patterns[0], shared, request, repeats=False)
    if not isinstance(first, Interval):
        return None

    afterwards = shared._replace(dates=(DateRange(first.start.date(), date.max),))
    last = _place(patterns[1], afterwards, request, repeats=False)
    if isinstance(last, Interval) and timedelta() < last.start - first.start < MAX_DURATION:
        return Interval(start=first.start, end=last.start)
    return None


def _place_series(pattern: TimePattern, text: str, context: str, request: ParseRequest) -> Recurrence | None:
    """Return the dated series that a text and its context describe, or None if they describe none.

    A single date starts a series only if its own text says so: "the weekly call: 1 or 4 March" may be one call.
    """
    cadence = _read_cadence(f"{context}, {text}")
    tomorrow = request.today + timedelta(days=1)
    if not pattern.has_days and (shared := read_time(context, request.today)).weekdays:
        pattern = shared._replace(hours=pattern.hours)

    is_regular = search(rf"\b(?:every|{WEEKDAY}s|regular|recurring)\b", context)
    is_plural = search(rf"\b(?:every|{WEEKDAY}s|weekdays)\b", text) or is_regular
    if not (cadence.repeats or (pattern.weekdays and is_plural) or search("MONTHLY|INTERVAL", pattern.rrule)):
        return None

    rule = pattern.rrule
    if pattern.dates and pattern.dates[0].first == pattern.dates[0].last:
        if not (_read_cadence(text).repeats or is_plural or cadence.times or cadence.length):
            return None
        rule = rule if pattern.weekdays else f"FREQ={cadence.frequency}"
    elif not (pattern.weekdays or cadence.frequency):
        return None

    first, last = _find_bounds(f"{context}, {text}", request.today)
    start = to_time(pattern.hours[0][0]) if pattern.hours else None
    end = to_time(pattern.hours[-1][1]) if pattern.hours else None
    try:
        days = Recurrence(rrule=rule, first_day=max(first, tomorrow), last_day=last, start_time=start, end_time=end)
        return _apply_cadence(days, cadence, tomorrow)
    except ValueError:
        return None


def _find_bounds(text: str, today: date) -> tuple[date, date | None]:
    """Return the first and last day that a text gives a series: by default, today and None. A lone day is the first."""
    text = re.sub(r"(?i)\bstarting(?: in| on| from)?\b", "from", _LENGTH.sub(" ", text))
    dates = [days for clause in split("[,;]", _unbracket(text)) for days in read_time(clause, today).dates]
    first = max((days.first for days in dates), default=today)
    return first, min((days.last for days in dates if days.first != days.last != date.max), default=None)


def find_unread_zones(request: ParseRequest) -> Iterator[str]:
    """Yield the names of zones that are unknown or ambiguous."""
    options = [option for issue in request.issues for option in issue.options]
    given = (" ".join((option.label, *option.facts)) for option in options if not option.start)
    for text in (request.question, *given):
        yield from (mention.text for mention in find_zones(text) if len(list_meanings(mention, request.timezone)) != 1)
        for place in _PLACE_AFTER_CLOCK.finditer(text):  # "9am in Tokyo" may or may not be Tokyo's time
            zones = look_up_zone(f"{place[1]} time")
            if zones and not find_zones(text) and list_abbreviations(zones[0]) != list_abbreviations(request.timezone):
                yield place[0]


def find_unread_times(options: Sequence[Candidate], context: Sequence[str], request: ParseRequest) -> Iterator[str]:
    """Yield the options of a choice of times, and the texts around it, that say more than the options' values."""
    has_several_zones = len({mention.zones for mention in find_zones(request.question)}) > 1
    for option in options:
        zones = len(find_zones(option.description))
        if zones > 1 or (has_several_zones and not zones) or _is_partly_read(option, request.today):
            yield option.description
    yield from (text for text in context if _says_more(text, options, request.today))


def _is_partly_read(option: Candidate, today: date) -> bool:
    """Return whether an option's text says something about its time that its values lack, or that is ambiguous."""
    pattern = read_time(_LENGTH.sub(" ", option.label) if option.series else option.label, today)
    lost_date = search(DATE, option.label) and not pattern.dates  # 30 February
    minutes = parse_minutes(option.description)  # "14h30" is read as a length, which a whole day does not use
    lost_hours = (search(CLOCK, option.label) or (minutes and minutes < DAY_MINUTES)) and not _has_hours(option)
    is_midnight = search(r"(?<!to )(?<!til )(?<!-)midnight", option.label)  # at the start or the end of that day?
    is_in_clock_change = option.start and not datetime_exists(option.start)

    if pattern.rest or lost_date or lost_hours or is_midnight or is_in_clock_change:
        return True
    if _has_skipped_time(option.description, today):
        return True
    if option.series:
        return not all(is_qualifier(fact, today) for fact in option.facts)
    if _read_cadence(option.description).repeats:
        return True
    return bool(search(_QUANTITY, read_time(option.description, today).rest))


def _says_more(text: str, options: Sequence[Candidate], today: date) -> bool:
    """Return whether a text beside the options states a repetition, a length or a bound that they do not have."""
    if options and all(option.series for option in options):
        rest = read_time(_LENGTH.sub(" ", text), today).rest
        return bool(search(rf"{_QUANTITY}|\b(?:{COUNT}|{_BOUND})\b(?![:-])", rest))
    rest = read_time(text if any(map(_has_hours, options)) else remove(DAYS, text), today).rest
    return _read_cadence(text).repeats or bool(options and search(_QUANTITY, rest))


def _has_hours(option: Candidate) -> bool:
    """Return whether an option has a time of day, and not only whole days."""
    if recurrence := option.attributes.recurrence:
        return bool(recurrence.start_time or recurrence.end_time)
    return any(moment and (moment.hour or moment.minute) for moment in (option.start, option.end))
