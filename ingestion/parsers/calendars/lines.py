"""Group the lines of iCalendar text by component, and repair those that apps export in a non-standard form."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field

from ingestion.parsers.calendars.limits import is_expandable, unfold_lines

_LINE = re.compile(r'(?P<name>[A-Za-z0-9-]+)(?:;(?:[^":]|"[^"]*")*)?:(?P<value>.*)', re.DOTALL)
_HEADERS = frozenset({"METHOD", "PRODID", "X-WR-CALNAME", "X-WR-RELCALID", "X-WR-TIMEZONE", "X-CLIPSTART", "X-CLIPEND"})
_FREE_BUSY_RANGE = {"DTSTART": "X-CLIPSTART", "DTEND": "X-CLIPEND"}  # Outlook's headers for the same thing
RULE_PROPERTIES = frozenset({"RRULE", "EXRULE"})
TIME_PROPERTIES = frozenset({"DTSTART", "DTEND", "RECURRENCE-ID", "RDATE", "EXDATE"})
_FIELDS = TIME_PROPERTIES | RULE_PROPERTIES | {
    "UID", "SUMMARY", "LOCATION", "CLASS", "CATEGORIES", "STATUS", "TRANSP", "DURATION", "SEQUENCE", "DTSTAMP",
    "LAST-MODIFIED", "ATTENDEE", "ORGANIZER", "X-MICROSOFT-CDO-BUSYSTATUS", "X-MICROSOFT-CDO-INTENDEDSTATUS",
    "X-MICROSOFT-CDO-ALLDAYEVENT", "X-PARLEY-FREE", "DESCRIPTION", "X-APPLE-TRAVEL-DURATION",
    "X-APPLE-TRAVEL-RETURN-DURATION", "CREATED",
}  # fmt: skip
"""The event properties in use. Others are dropped, so a damaged attachment cannot spoil an event."""
_TASK_FIELDS = _FIELDS - {"DTEND"} | {"COMPLETED", "PERCENT-COMPLETE"}

_DAYS = re.compile(r'(?P<head>[^:"]*(?:"[^"]*"[^:"]*)*):(?P<days>\d{8}(?:,\d{8})*)')
_ZONE_OR_TYPE = re.compile(r';(?:TZID|VALUE)=(?:"[^"]*"|[^;:"]*)', re.IGNORECASE)
_BLANK = re.compile(r':\s+(?=[\dP+][^:"]*$)')
_DURATION = re.compile(r"(DURATION[^:]*):\+?P((?:T?\d+[WDHMS])+)", re.IGNORECASE)
_RULE_PART = re.compile(r"(?:FREQ|UNTIL|COUNT|INTERVAL|WKST|BY[A-Z]+|RSCALE=(?!GREGORIAN\b)[^;]*)(?:=|$)")


@dataclass
class CalendarLines:
    """The lines of one VCALENDAR. `strays` counts invalid lines."""

    headers: dict[str, str] = field(default_factory=dict)
    events: list[list[str]] = field(default_factory=list)
    tasks: list[list[str]] = field(default_factory=list)
    zones: list[list[str]] = field(default_factory=list)
    strays: int = 0


def split_calendars(text: str) -> Iterator[CalendarLines]:
    """Yield the lines of each VCALENDAR in a text, grouped into headers, events, tasks and zones."""
    part = CalendarLines()
    within: list[str] = []
    for line in unfold_lines(text).split("\n"):
        match = _LINE.fullmatch(line.lstrip("\ufeff"))
        if match is None:
            part.strays += bool(line.strip()) and bool(within)
            continue

        name = match["name"].upper()
        value = match["value"].strip()
        if name == "BEGIN":
            _open_component(part, within, value.upper())
        if "VTIMEZONE" in within:
            part.zones[-1].append(line.strip())
        elif within and name not in ("BEGIN", "END"):
            _add_property(part, within[-1], name, line)

        if name == "END" and value.upper() in within:
            while within.pop() != value.upper():
                pass
            if value.upper() == "VCALENDAR":
                yield part
                part = CalendarLines()

    if part.headers or part.events or part.tasks:
        yield part


def _open_component(part: CalendarLines, within: list[str], kind: str) -> None:
    """Push a component onto the stack `within`, and start a new list of lines if it has one."""
    if kind in ("VCALENDAR", "VEVENT", "VTODO", "VTIMEZONE") and kind in within:  # the one before was never closed
        del within[within.index(kind) :]
    within.append(kind)
    if kind == "VEVENT":
        part.events.append([])
    elif kind == "VTODO":
        part.tasks.append([])
    elif kind == "VTIMEZONE":
        part.zones.append([])


def _add_property(part: CalendarLines, within: str, name: str, line: str) -> None:
    """Store a content line of the component `within` in `part`, unless it is a property that is not used."""
    if within == "VEVENT" and name in _FIELDS:
        part.events[-1].append(_repair_property(name, line))
    elif within == "VTODO" and name == "DUE":  # It is then repaired, and given its zone, as an event's end is.
        part.tasks[-1].append(_repair_property("DTEND", f"DTEND{line.strip()[len(name) :]}"))
    elif within == "VTODO" and name in _TASK_FIELDS:
        part.tasks[-1].append(_repair_property(name, line))
    elif within == "VCALENDAR" and name in _HEADERS:
        part.headers.setdefault(name, line.strip())
    elif within == "VFREEBUSY" and name == "FREEBUSY":
        part.events += _convert_busy_periods(line)
    elif within == "VFREEBUSY" and (header := _FREE_BUSY_RANGE.get(name)):
        part.headers.setdefault(header, f"{header}:{line.rpartition(':')[2].strip()}")


def _convert_busy_periods(line: str) -> Iterator[list[str]]:
    """Yield an event for each busy period of a FREEBUSY property (RFC 5545, section 3.8.2.6). Its times are UTC."""
    parameters, _, periods = line.strip().upper().rpartition(":")
    if "FBTYPE=FREE" not in parameters.split(";"):
        status = "STATUS:TENTATIVE" if "FBTYPE=BUSY-TENTATIVE" in parameters else "STATUS:CONFIRMED"
        for period in periods.split(","):
            start, _, end = period.partition("/")
            yield [f"UID:{period}", f"DTSTART:{start}", f"{'DURATION' if 'P' in end else 'DTEND'}:{end}", status]


def _repair_property(name: str, line: str) -> str:
    """Rewrite the non-standard dates, durations and rules that some apps export."""
    if name in RULE_PROPERTIES and is_expandable(line):  # A repair must not let a rule past the limits.
        return _repair_rule(re.sub(r"[\s\\]", "", line))  # Exchange's blanks, Ruby's escaped semicolons
    if name not in TIME_PROPERTIES and name != "DURATION":
        return line.strip()
    line = _BLANK.sub(":", line.strip())
    return _repair_duration(line) if name == "DURATION" else _repair_date(line)


def _repair_rule(line: str) -> str:
    """Drop unknown rule parts, but keep a non-Gregorian RSCALE."""
    head, _, value = line.partition(":")
    return f"{head}:{';'.join(part for part in value.split(';') if _RULE_PART.match(part.upper()))}"


def _repair_date(line: str) -> str:
    """Drop the zone from a date-only value (ownCloud writes DTSTART;TZID=Europe/Berlin;VALUE=DATE)."""
    match = _DAYS.fullmatch(line)
    return line if match is None else f"{_ZONE_OR_TYPE.sub('', match['head'])};VALUE=DATE:{match['days']}"


def _repair_duration(line: str) -> str:
    """Move weeks and days before the T (Synology writes PT1W)."""
    match = _DURATION.fullmatch(line)
    if match is None:
        return line
    parts = re.findall(r"\d+[WDHMS]", match[2].upper())
    days = "".join(part for part in parts if part[-1] in "WD")
    hours = "".join(part for part in parts if part[-1] in "HMS")
    return f"{match[1]}:P{days}{'T' if hours else ''}{hours}"
