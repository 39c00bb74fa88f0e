"""Build lists from typed values. Both parsers use this, so they give the same options and time slots."""

from collections.abc import Sequence
from copy import replace
from datetime import date, time, timedelta
from typing import NamedTuple
from zoneinfo import ZoneInfo

from negotiation.questions.interface import ParsedQuestion, ParseRequest
from parley.errors import RequestError
from parley.options import MAX_OPTIONS, Facts, Meeting, Option, OptionList, make_option
from parley.rooms.requests import ListRequest, OptionRequest
from parley.schedule import SERIES_HORIZON, WEEKDAY_CODES, Interval, Period, span_days, span_hours

type Hours = tuple[int, int]
"""Start and end in minutes since midnight."""

SEVERAL = 3
"""How many options a list picks if its question asks for several, and gives no number."""

_SLOT_DAYS = timedelta(days=27)
_WORKING_DAY = (9 * 60, 17 * 60)
_MAX_MEETING_MINUTES = 4 * 60


class TimeWindow(NamedTuple):
    """Where to look for a time that the question leaves open.

    Attributes:
        first: The first possible day; tomorrow by default.
        last: The last possible day; four weeks from `first` by default.
        weekdays: The days on which the event can start (0 is Monday). Empty means any.
        hours: The part of each day to use.
        minutes: The length of a meeting.
        days: The length of an event that takes whole days.
        repeats: For a meeting that repeats until `last`, its weekly RFC 5545 rule without the weekday.
    """

    first: date | None = None
    last: date | None = None
    weekdays: frozenset[int] = frozenset()
    hours: Hours | None = None
    minutes: int | None = None
    days: int = 1
    repeats: str = ""


def take_as_given(request: ParseRequest) -> ParsedQuestion:
    """Return the given lists as they are, without the facts that their words may state."""
    lists = []
    for given in request.lists:
        options = tuple(option.to_option() for option in given.list_options())
        lists.append(merge_list(given, OptionList(name=given.name, options=options)))
    return ParsedQuestion(lists=tuple(lists), timezone=request.timezone, parsed_by="rules")


def merge_list(given: ListRequest, read: OptionList) -> OptionList:
    """Return the list that a planner gave, with what they left out taken from `read`, which has the same options."""
    options = read.options
    if given.options:
        options = [_merge_option(*pair) for pair in zip(given.list_options(), read.options, strict=True)]
    if options and all(any(task.owner is None for task in option.facts.tasks) for option in options):
        read = replace(read, kind="tasks")
    if given.kind == "choice" and read.kind == "times" and options:  # A choice among mere times is a list of times.
        given = replace(given, kind="times")
    return replace(read, options=options, **given.model_dump(exclude={"options"}, exclude_none=True))


def _merge_option(given: OptionRequest, read: Option) -> Option:
    """Complete a given option. A bare label also gets the details that the question lists for it, such as "no lift"."""
    if "\n" not in given.text and not given.facts.model_fields_set:
        return make_option(f"{given.text}\n{read.details}", read.facts)
    return given.to_option(read.facts)


def make_motion(name: str, facts: Facts) -> OptionList:
    """Build the list of a yes/no question. `name` says what is proposed."""
    return OptionList(name=name[:200], options=(make_option("Yes", facts), make_option("No")))


def make_time_option(title: str, when: Interval, repeats: str = "") -> Option:
    """Build an option that is only a time, such as "Friday 12 June 2026". `title` names its meeting."""
    start = when.start
    last = when.end - timedelta.resolution
    label = f"{start:%A}s" if repeats else f"{start:%A} {start.day} {start:%B %Y}"
    if start.time() != when.end.time():
        label += f", {start:%H:%M} to {when.end:%H:%M}"
    elif last.date() != start.date():
        label = f"{start:%A} {start.day} {start:%B} to {last:%A} {last.day} {last:%B %Y}"

    meeting = Meeting(label=title, start=start, end=when.end, repeats=repeats)
    return make_option(label, Facts(meetings=(meeting,)))


def list_slots(title: str, window: TimeWindow, request: ParseRequest) -> tuple[Option, ...]:
    """Return the times to choose from, spread over a window. None if any whole day will do: a poll lists those itself.

    Raises:
        RequestError: No slot fits in the window.
    """
    if window.minutes and window.minutes > _MAX_MEETING_MINUTES:
        window = window._replace(minutes=None)
    if window.repeats and not (window.minutes or window.hours):
        window = window._replace(minutes=60)
    if not (window.weekdays or window.hours or window.minutes or window.days > 1):
        return ()

    tomorrow = request.today + timedelta(days=1)
    first = max(window.first or tomorrow, tomorrow)
    last = min(window.last or first + _SLOT_DAYS, first + (timedelta(days=6) if window.repeats else SERIES_HORIZON))
    slots = _find_slots(window, Period(start=min(first, last), end=last).list_days(), request.zone)
    if not slots:
        raise RequestError(f"no time fits between {first} and {last}", what_to_do="name more days, or list the times")

    if window.repeats and window.last and "COUNT" not in window.repeats and "UNTIL" not in window.repeats:
        window = window._replace(repeats=f"{window.repeats};UNTIL={window.last:%Y%m%d}")
    count = min(len(slots), MAX_OPTIONS)
    options = []
    for index in range(count):
        slot = slots[index * len(slots) // count]
        repeats = window.repeats and f"{window.repeats};BYDAY={WEEKDAY_CODES[slot.start.weekday()]}"
        options.append(make_time_option(title, slot, repeats))
    return tuple(options)


def _find_slots(window: TimeWindow, days: Sequence[date], zone: ZoneInfo) -> list[Interval]:
    """Return runs of days, parts of days, or the hours of a meeting, which by default is on a working day."""
    starts = [day for day in days if not window.weekdays or day.weekday() in window.weekdays]
    if window.days > 1 or not (window.hours or window.minutes):
        length = timedelta(days=window.days - 1)
        return [span_days(day, day + length, zone) for day in starts if day + length <= days[-1]]

    opens, closes = window.hours or _WORKING_DAY
    if window.minutes and not window.weekdays and len(days) > 2 and opens < _WORKING_DAY[1]:
        starts = [day for day in starts if day.weekday() < 5]
    minutes = window.minutes or closes - opens
    offsets = range(opens, max(opens, closes - minutes) + 1, 60 if len(days) <= 7 else 120)
    return [span_hours(day, _to_time(at), _to_time(at + minutes), zone) for day in starts for at in offsets]


def _to_time(minutes: int) -> time:
    return time(minutes // 60 % 24, minutes % 60)
