"""Parse iCalendar text leniently, so that one bad line does not reject the file."""

import re
from collections import Counter
from collections.abc import Iterator
from datetime import datetime, tzinfo
from typing import Any, NamedTuple

from icalendar import Calendar, Event, vBroken, vDDDTypes

from ingestion.parsers.calendars.limits import is_expandable
from ingestion.parsers.calendars.lines import RULE_PROPERTIES, TIME_PROPERTIES, CalendarLines, split_calendars
from ingestion.parsers.calendars.unreadable import UnreadableEvent
from ingestion.parsers.calendars.zones import ZoneResolver

_RULE = re.compile(r"RRULE[^:]*:.", re.IGNORECASE)
_WITHIN_A_DAY = re.compile("HOUR|MINUTE|SECOND", re.IGNORECASE)
_SCHEDULE_PROPERTIES = frozenset({"DTSTART", "DTEND", "DURATION", "RECURRENCE-ID"})
_END_PROPERTIES = frozenset({"DTEND", "DURATION"})


class ParsedCalendar(NamedTuple):
    """A calendar with resolved zones, warnings about skipped content, events whose times are in doubt, and tasks."""

    calendar: Calendar
    left_out: list[str]
    unreadable: list[UnreadableEvent]
    tasks: list[Any]


def parse_components(text: str, year: int) -> ParsedCalendar:
    """Merge the events of one or more concatenated calendars.

    Args:
        text: iCalendar text with LF line breaks.
        year: Year in which the file's zone definitions are compared with the IANA database.
    """
    strays = 0
    unreadable = 0
    truncated = 0
    unknown: Counter[str] = Counter()
    calendar: Calendar | None = None
    doubtful: list[UnreadableEvent] = []
    tasks: list[Any] = []

    for part in split_calendars(text):
        zones = ZoneResolver(("\n".join(zone) for zone in part.zones), year)
        if calendar is None:
            calendar = _parse_headers(part)
        strays += part.strays
        for lines in part.events:
            event = _parse_event(lines)
            if event is None:
                unreadable += 1
                doubtful.append(UnreadableEvent.from_lines(lines))
                continue
            truncated += "RRULE" not in event and any(map(_RULE.match, lines))
            _apply_zones(event, zones)
            if doubt := _find_doubt(event, lines, zones):
                doubtful.append(doubt)
            calendar.subcomponents.append(event)
        for task in filter(None, map(_parse_event, part.tasks)):
            _apply_zones(task, zones)
            tasks.append(task)
        unknown.update(zones.unknown)

    warnings = list(_format_warnings(strays, unreadable, truncated, sorted(unknown)))
    return ParsedCalendar(calendar or Calendar(), warnings, doubtful, tasks)


def _find_doubt(event: Any, lines: list[str], zones: ZoneResolver) -> UnreadableEvent | None:
    """Describe a parsed event as unreadable if it lost its start, its zone or some of its dates.

    Return None if it is intact, or if it is a cancellation, which needs none of them.
    """
    if str(event.get("STATUS", "")).upper() == "CANCELLED":
        return None

    start = event.get("DTSTART")
    broken = {name for name, _ in event.errors}
    if not hasattr(start, "dt") or start.params.get("TZID") in zones.unknown or broken & {"RDATE", *_END_PROPERTIES}:
        return UnreadableEvent.from_lines(lines)
    if "RRULE" in broken or ("RRULE" not in event and any(map(_RULE.match, lines))):
        return describe_unreadable(event, lines)
    return None


def describe_unreadable(event: Any, lines: list[str] | None = None) -> UnreadableEvent:
    """Convert a parsed event that cannot be expanded to an `UnreadableEvent`, from which its times are estimated.

    `lines` are its original ones, if parsing dropped any. A series that recurs at most daily keeps its time of day.
    """
    found = UnreadableEvent.from_lines(lines or [str(line) for line in event.content_lines()])
    start, end = (getattr(event.get(name), "dt", None) for name in ("DTSTART", "DTEND"))
    if not (isinstance(start, datetime) and isinstance(end, datetime) and start.tzinfo and end.tzinfo):
        return found
    rule = found.fields.get("RRULE", "")
    if start < end and rule and not _WITHIN_A_DAY.search(rule):
        return UnreadableEvent(found.fields, (start, end))
    return found


def _format_warnings(strays: int, unreadable: int, truncated: int, unknown: list[str]) -> Iterator[str]:
    """Yield warnings about invalid lines, unreadable events, truncated series and up to five unknown zones."""
    if strays:
        yield f"Invalid calendar lines were left out: {strays}."
    if unreadable:
        yield format_skipped_warning(unreadable)
    if truncated:
        yield format_truncated_warning(truncated)
    for name in unknown[:5]:
        yield f"The time zone {name[:100]!r} is not known: its times are read as local ones."


def format_skipped_warning(count: int) -> str:
    """Return the warning for `count` unreadable events."""
    return f"Events that cannot be read were left out: {count}."


def format_truncated_warning(count: int) -> str:
    """Return the warning for `count` series that were reduced to their first date."""
    return f"Events of which only the first date is known, since their rules cannot be read: {count}."


def _parse_headers(part: CalendarLines) -> Calendar:
    """Build a calendar that has the part's headers and no events."""
    return Calendar.from_ical("\r\n".join(["BEGIN:VCALENDAR", *part.headers.values(), "END:VCALENDAR", ""]))


def _parse_event(lines: list[str]) -> Any:
    """Parse an event without its broken properties; None if its time is unknown."""
    lines = [line for line in lines if not line.upper().startswith(tuple(RULE_PROPERTIES)) or is_expandable(line)]
    try:
        event: Any = Event.from_ical("\r\n".join(["BEGIN:VEVENT", *lines, "END:VEVENT", ""]))
    except Exception:  # noqa: BLE001  Each property type raises its own exceptions.
        return None

    for name in list(event):
        values = event[name] if isinstance(event[name], list) else [event[name]]
        valid = [value for value in values if not isinstance(value, vBroken)]
        if len(valid) < len(values):
            if name in _SCHEDULE_PROPERTIES and not (name in _END_PROPERTIES and _is_day(event.get("DTSTART"))):
                return None
            event.pop(name)
            if valid:
                event[name] = valid
    return event


def _is_day(start: Any) -> bool:
    """Return whether a DTSTART property holds a date without a time."""
    return isinstance(start, vDDDTypes) and not isinstance(start.dt, datetime)


def _apply_zones(event: Any, zones: ZoneResolver) -> None:
    """Give an event's times the zones that their TZID parameters name, in place. An unknown name leaves no zone."""
    for name in TIME_PROPERTIES & set(event):
        fields = event[name] if isinstance(event[name], list) else [event[name]]
        for value in fields:
            if zone_name := getattr(value, "params", {}).get("TZID"):
                zone = zones.resolve(str(zone_name))
                for moment in getattr(value, "dts", ()):
                    moment.dt = _replace_zone(moment.dt, zone)


def _replace_zone(value: Any, zone: tzinfo | None) -> Any:
    """Give a time, or both ends of a period, another zone without converting it. Dates and UTC times stay."""
    if isinstance(value, tuple):
        return tuple(_replace_zone(bound, zone) for bound in value)
    if not isinstance(value, datetime) or value.tzname() == "UTC":
        return value
    return value.replace(tzinfo=zone)
