"""Decide which times belong to which option. "Tuesday 3 or Thursday 12 March, 7-9 pm" states most of them once."""

from collections.abc import Sequence
from datetime import date, timedelta
from functools import cache, lru_cache
from zoneinfo import available_timezones

from negotiation.parsing.given import MAX_DURATION
from negotiation.parsing.interface import ParseRequest
from negotiation.parsing.issues import Hours, TimeWindow, When
from negotiation.parsing.offline.lists import ListItem, remove, search, split
from parley.ballots import Candidate
from parley.schedule import Interval
from parley.text.durations import parse_minutes, remove_durations
from parley.text.locale import MONTH, WEEKDAY, WEEKDAYS, join_patterns
from parley.text.prices import remove_prices
from parley.text.temporal.date_forms import NUMBER, DateRange
from parley.text.temporal.hours import CLOCK
from parley.text.times import DEFAULT_MINUTES, TimePattern, parse_time_pattern, place_pattern

_EVENING = (18 * 60, 22 * 60)
_NOT_ATTENDED = (
    r"\b(?:not|no|never|closed|opens?|since|built|due|deadline|cancel\w*|skip|was|were|(?:book|reply) by)\b|n't"
)
_REPEATS = rf"\b(?:every|weekly|regular|{WEEKDAY}s|weekdays?|(?:weekend|morning|afternoon|evening)s)\b"
_DATE = rf"\d\S* (?:of )?{MONTH}\b|\b{MONTH} \d\d?(?!\d)|\d{{4}}-\d\d-|\b\d\d?[./]\d\d?[./]"
_PLAIN_TIME = (
    rf"{_DATE}|{CLOCK}|\b(?:on|in|this|next) (?:{WEEKDAY}s?|{MONTH}|weekend)\b|\bat \d\d?$"
    r"|\b(?:tomorrow|tonight|today|morning|afternoon|evening)"
)
_ZONE_CITIES = {"uk": "london", "bst": "london", "gmt": "utc", "cet": "berlin", "cest": "berlin"}
_ZONE_CITIES |= {"eastern": "new york", "pacific": "los angeles"}


@lru_cache(maxsize=1024)
def read_time(text: str, today: date, minutes: int | None = None) -> TimePattern:
    """Read when something takes place. Clauses such as "closed on Mondays" are skipped."""
    clauses = split("[,;]", _unbracket(text))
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
    return pattern


def is_time(text: str, today: date) -> bool:
    """Whether the text is a time and nothing else. Meals are things to choose."""
    pattern = read_time(text, today)
    is_thing = search(rf"lunch\b|breakfast|{_NOT_ATTENDED}", text)
    return bool(pattern.has_days or pattern.hours) and not pattern.rest and not is_thing


def share_month(labels: Sequence[str], context: str) -> list[str]:
    """Add the month to "7", "14", "21 March", from a later label, an earlier one or the context."""
    months = [search(rf"\b{MONTH}\b(?: \d{{4}})?", label) if search(_DATE, label) else None for label in labels]
    stated = search(rf"(?<=\bin ){MONTH}\b", context)
    completed = []
    for index, label in enumerate(labels):
        lead = rf"(?:^|\b(?:{join_patterns(WEEKDAYS)},?|the|on) )"
        day = search(rf"{lead}{NUMBER}(?:(?: ?[-\u2013] ?| to ){NUMBER})?(?=$|,| at )", label)
        fallback = stated if search("[a-z]", label) else None
        month = next(filter(None, (*months[index:], *reversed(months[:index]), fallback)), None)
        needs_month = not months[index]
        completed.append(
            f"{label[: day.end()]} {month[0]}{label[day.end() :]}" if day and month and needs_month else label
        )
    return completed


def place_items(items: Sequence[ListItem], context: str, request: ParseRequest) -> list[When]:
    """Return each item's own time, completed from the context. None if the item states no time."""
    today, minutes = request.today, parse_minutes(context)
    shared = read_time(context, today)
    labels = share_month([item.label for item in items], context)
    times: list[When] = []
    dated = (each for label in labels if is_time(label, today) and (each := read_time(label, today)).has_days)
    day = shared if _is_fixed(shared, context) else next(dated, None)
    for label, item in zip(labels, items, strict=True):
        text = ", ".join(part for part in (label, *item.facts) if _states_time(part, today, is_day_fixed=day is shared))
        own = read_time(text, today, minutes)
        if not (own.has_days or own.hours):
            times.append(None)
            continue
        day = own if own.has_days else day
        hours = own.hours or _read_hours(item.text, today) or _read_hours(context, today)
        repeats = bool(search(_REPEATS, text) or search(r"\b(?:every|weekly|regular)\b", context))
        repeats |= not (own.dates or shared.dates) and bool(search("weekend", text))  # which one is not stated
        local = request.model_copy(update={"timezone": find_zone(item.text) or request.timezone})
        times.append(_place((day or own)._replace(hours=hours), shared, local, repeats=repeats))
    return times


def find_occasion(context: str, request: ParseRequest) -> When:
    """Return the fixed time in "Dinner on Friday at 19:00". "In July" and "next week" fix none."""
    pattern = read_time(context, request.today)
    if not _is_fixed(pattern, context) and (pattern.has_days or not search(CLOCK, context)):
        return None
    pattern = pattern._replace(hours=_read_hours(context, request.today))
    return _place(pattern, pattern, request, repeats=bool(search(_REPEATS, context)))


def find_window(name: str, context: str, today: date) -> TimeWindow:
    """Return where to look for the open time `name`, such as "evening" or "weekend"."""
    pattern = read_time(remove(r"\b(?:which|what) weekend\b", context), today)
    first = min((days.first for days in pattern.dates), default=date.min)
    last = max((days.last for days in pattern.dates), default=date.max)
    window = TimeWindow(None if first == date.min else first, None if last == date.max else last)
    if unit := search(r"\bweek(end)?s?$", name):
        return window._replace(weekdays=frozenset([5 if unit[1] else 0]), days=2 if unit[1] else 7)
    hours = _read_hours(f"{name}, {context}", today)
    weekdays = frozenset[int]() if first == last else pattern.weekdays
    span = (max(hours[0][0], min(8 * 60, hours[0][1] - 60)), hours[-1][1]) if hours else None
    return window._replace(weekdays=weekdays, hours=span, minutes=parse_minutes(context))


def find_written_date(candidate: Candidate, request: ParseRequest) -> Interval | None:
    """Return the single date plainly written in an option, with its hours if unambiguous, or None."""
    clauses = split(r"[,;]|\. ", _unbracket(candidate.description))
    parts = [*split(" on ", "".join(clauses[:1])), *clauses[1:]]  # "Gala on 13 June", not "Spa, expires on 13 June"
    text = ", ".join(part for part in parts if is_time(part, request.today))
    if not search(_DATE, text) or (search(r"\b20\d\d\b|next year", request.question) and not search(r"\d{4}", text)):
        return None
    pattern = read_time(text, request.today)
    if len(pattern.dates) != 1 or pattern.dates[0].first == date.min or pattern.dates[0].last == date.max:
        return None
    is_exact = len(pattern.hours) == 1 and search(r"\d ?[ap]m\b|\b(?:0\d|1[3-9]|2\d):\d\d", text)
    when = _place(pattern if is_exact else pattern._replace(hours=()), pattern, request, repeats=False)
    return when if isinstance(when, Interval) else None


def find_zone(text: str) -> str | None:
    """Return the IANA name for "London time" or "CET"."""
    match = search(r"\b((?-i:[A-Z]\w+ )?(?-i:[A-Z]\w+)) time\b|\b(utc|gmt|bst|ces?t)\b(?![+-])", text)
    name = (match[1] or match[2]).lower() if match else ""
    cities = (_ZONE_CITIES.get(each, each) for each in (name, name.rpartition(" ")[2]) if each)
    return next((zone for city in cities if (zone := _load_zones().get(city))), None)


@cache
def _load_zones() -> dict[str, str]:
    """Islands are left out, because "Christmas time" and "Easter time" are not zones."""
    regions = ("Africa/", "America/", "Asia/", "Australia/", "Europe/", "Pacific/Auckland", "UTC")
    zones = sorted(zone for zone in available_timezones() if zone.startswith(regions))
    return {zone.rpartition("/")[2].replace("_", " ").lower(): zone for zone in zones}


def _unbracket(text: str) -> str:
    return text.replace("(", ", ").replace(")", ", ")


def _states_time(text: str, today: date, *, is_day_fixed: bool) -> bool:
    """Not "night train" or "Hotel August", nor "Sunday roast" if the day is settled."""
    if search(_PLAIN_TIME, text):
        return True
    has_weekday = not is_day_fixed and bool(read_time(text, today).weekdays)
    return has_weekday or any(is_time(part, today) for part in split(",", _unbracket(text)))


def _read_hours(text: str, today: date) -> tuple[Hours, ...]:
    return read_time(text, today).hours or ((_EVENING,) if search(r"\b(?:dinner|supper)\b", text) else ())


def _is_fixed(pattern: TimePattern, text: str) -> bool:
    if len(pattern.dates) != 1 or len(pattern.weekdays) == 1:
        return len(pattern.dates) < 2 and len(pattern.weekdays) == 1
    first, last = pattern.dates[0]
    return first == last or bool((last - first).days <= 31 and search(_DATE, text) and not search("between", text))


def _place(pattern: TimePattern, shared: TimePattern, request: ParseRequest, *, repeats: bool) -> When:
    """A weekday is the first such day in the dates that the question names, or else the next one."""
    hours = ((pattern.hours[0][0], pattern.hours[-1][1]),) if pattern.hours else ()
    dates = (DateRange(pattern.dates[0].first, pattern.dates[-1].last),) if pattern.dates else ()
    if pattern.weekdays and not repeats and not (dates and (dates[0].last - dates[0].first).days < 6):
        earliest = max([request.today + timedelta(days=1), *(days.first for days in (dates or shared.dates)[:1])])
        opening = next((day for day in sorted(pattern.weekdays) if (day - 1) % 7 not in pattern.weekdays), 0)
        first = earliest + timedelta(days=(opening - earliest.weekday()) % 7)
        dates = (DateRange(first, first + timedelta(days=max((day - opening) % 7 for day in pattern.weekdays))),)
    if dates and not repeats:
        if dates[0].last - dates[0].first >= MAX_DURATION:
            return None
        pattern, hours = pattern._replace(weekdays=frozenset()), hours if dates[0].first == dates[0].last else ()
    return next(iter(place_pattern(pattern._replace(dates=dates, hours=hours), request.today, request.zone)), None)
