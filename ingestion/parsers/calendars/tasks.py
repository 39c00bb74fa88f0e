"""Read a calendar's tasks (VTODO) as deadlines: the day on which each open one is due. They take no time.

Each task is made an event, so that its zone, its series and its exceptions are read as those of events are.
"""

from collections.abc import Sequence
from contextlib import suppress
from copy import replace
from datetime import date, datetime, timedelta
from typing import NamedTuple
from zoneinfo import ZoneInfo

from icalendar import Calendar, Event

from ingestion.parsers.base import CalendarEvent, ParseOptions
from ingestion.parsers.calendars.cancellations import Cancellation
from ingestion.parsers.calendars.occurrences import CalendarContext, clean_property, expand_calendar, get_recurrence_id
from ingestion.parsers.calendars.recurrence import Component
from parley.schedule import SUPPORTED_YEARS, span_days

_SERIES_PROPERTIES = ("RRULE", "RDATE", "EXDATE", "RECURRENCE-ID")
_KEPT_PROPERTIES = ("UID", "SUMMARY", "SEQUENCE", "DTSTAMP", "LAST-MODIFIED", *_SERIES_PROPERTIES)


class Tasks(NamedTuple):
    """A calendar's tasks.

    Attributes:
        text: A line for each open one, even if it has no date.
        deadlines: Each spans the day on which a task is due.
        cancelled: Those that are finished or have no date, for which an earlier export may have a deadline.
    """

    text: str
    deadlines: list[CalendarEvent]
    cancelled: list[Cancellation]


def read_tasks(tasks: Sequence[Component], context: CalendarContext, offset: int, options: ParseOptions) -> Tasks:
    """Read parsed tasks, whose DUE has become their DTEND. Their text starts at byte `offset` of the document."""
    zone = ZoneInfo(options.timezone)
    calendar = Calendar()
    text = ""
    spans: dict[tuple[str, str], tuple[int, int]] = {}
    leads: dict[tuple[str, str], timedelta] = {}
    for task in tasks:
        event = _convert_to_event(task)
        uid = str(event["UID"])
        calendar.add_component(event)
        is_open = not _is_finished(task)
        due = _find_due(task, zone)
        if is_open:
            line = _describe(event, due)
            spans.setdefault((uid, ""), (offset, offset + len(line.encode())))
            offset += len(line.encode()) + 1
            text += f"{line}\n"

        if is_open and due:
            # A series counts from its start, so each of its dates lies the same number of days before a deadline.
            is_series = any(name in task for name in _SERIES_PROPERTIES)
            start = (_get_time(task, "DTSTART") or _get_time(task, "DTEND")) if is_series else due
            leads[uid, get_recurrence_id(task, context.zone)] = due - _to_day(start, zone)
            event.add("DTSTART", start)
            event.add("DURATION", timedelta(days=1))
        else:
            event.add("STATUS", "CANCELLED")

    expanded = expand_calendar(calendar, context, spans, options)
    deadlines = []
    for occurrence in expanded.events:
        lead = leads.get((occurrence.uid, occurrence.recurrence), leads.get((occurrence.uid, ""), timedelta()))
        day = _to_day(occurrence.start, zone) + lead
        whole_day = span_days(day, day, zone)
        if not occurrence.recurrence or whole_day.end > options.now:  # Of a series, only what is to come is open.
            deadlines.append(replace(occurrence, start=whole_day.start, end=whole_day.end, all_day=True))
    return Tasks(text, deadlines, expanded.cancelled)


def _convert_to_event(task: Component) -> Component:
    """Return an event with a task's identity and series, but no time yet."""
    event = Event({name: task[name] for name in _KEPT_PROPERTIES if name in task})
    event["SUMMARY"] = clean_property(task.get("SUMMARY")) or "Task"
    event["UID"] = clean_property(task.get("UID")) or event["SUMMARY"]
    return event


def _describe(task: Component, due: date | None) -> str:
    """Return a line such as "Hand in thesis: an open task, due 2026-06-12"."""
    when = f"due {due}" if due else "without a due date"
    return f"{task['SUMMARY']}: {'a repeating' if 'RRULE' in task else 'an open'} task, {when}"


def _is_finished(task: Component) -> bool:
    """Return whether a task is completed or cancelled. Its STATUS decides, since a reopened one may keep COMPLETED."""
    if status := str(task.get("STATUS", "")).upper():
        return status in ("COMPLETED", "CANCELLED")
    return "COMPLETED" in task or task.get("PERCENT-COMPLETE") == 100


def _find_due(task: Component, zone: ZoneInfo) -> date | None:
    """Return the day on which a task is due, or None if it does not say. A start alone is no deadline."""
    start, duration, due = (_get_time(task, name) for name in ("DTSTART", "DURATION", "DTEND"))
    with suppress(OverflowError):
        if due is None and isinstance(start, date) and isinstance(duration, timedelta):
            due = start + duration
        if _is_supported(due) and _is_supported(start or due):
            return _to_day(due, zone)
    return None


def _is_supported(time: object) -> bool:
    return isinstance(time, date) and time.year in SUPPORTED_YEARS


def _get_time(task: Component, name: str) -> Component:
    return getattr(task.get(name), "dt", None)


def _to_day(time: date, zone: ZoneInfo) -> date:
    """Return the day of a date or a time, in the user's `zone`."""
    if isinstance(time, datetime):
        return (time.astimezone(zone) if time.tzinfo else time).date()
    return time
