"""Parse iCalendar text leniently, so that one bad line does not reject the file, and resolve its time zones."""

import re
from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from datetime import datetime, timedelta, timezone, tzinfo
from functools import cache
from operator import eq
from typing import Any, NamedTuple
from zoneinfo import ZoneInfo, available_timezones

from icalendar import Calendar, Event, Timezone, vBroken, vDDDTypes
from icalendar.timezone.windows_to_olson import WINDOWS_TO_OLSON

from ingestion.parsers.calendars.limits import is_expandable, unfold_lines
from ingestion.parsers.calendars.unreadable import UnreadableEvent

_SAMPLE_MONTHS = (1, 4, 7, 10)
_OFFSET = re.compile(
    r"(?:UTC|GMT)\s*(?:(?P<sign>[+-])\s*(?P<hours>\d{1,2})(?:[:.]?(?P<minutes>\d\d))?)?", re.IGNORECASE
)
_OBSERVANCE = re.compile(r"^BEGIN:(STANDARD|DAYLIGHT)$(.*?)^END:\1$", re.IGNORECASE | re.MULTILINE | re.DOTALL)
_FIELD = re.compile(
    r"^(DTSTART|TZOFFSETFROM|TZOFFSETTO|RRULE|RDATE)(?:;[^:\n]*)?:([^\n]*)$", re.IGNORECASE | re.MULTILINE
)
_VALID_OFFSET = re.compile(r"[+-](?:[01]\d|2[0-3])[0-5]\d(?:[0-5]\d)?")

_LINE = re.compile(r'(?P<name>[A-Za-z0-9-]+)(?:;(?:[^":]|"[^"]*")*)?:(?P<value>.*)', re.DOTALL)
_HEADERS = frozenset({"METHOD", "PRODID", "X-WR-CALNAME", "X-WR-RELCALID", "X-WR-TIMEZONE", "X-CLIPSTART", "X-CLIPEND"})
_FREE_BUSY_RANGE = {"DTSTART": "X-CLIPSTART", "DTEND": "X-CLIPEND"}  # Outlook's headers for the same thing
_RULE = re.compile(r"RRULE[^:]*:.", re.IGNORECASE)
_WITHIN_A_DAY = re.compile("HOUR|MINUTE|SECOND", re.IGNORECASE)
_RULE_PROPERTIES = frozenset({"RRULE", "EXRULE"})
_TIME_PROPERTIES = frozenset({"DTSTART", "DTEND", "RECURRENCE-ID", "RDATE", "EXDATE"})
_SCHEDULE_PROPERTIES = frozenset({"DTSTART", "DTEND", "DURATION", "RECURRENCE-ID"})
_END_PROPERTIES = frozenset({"DTEND", "DURATION"})
_FIELDS = _TIME_PROPERTIES | _RULE_PROPERTIES | {
    "UID", "SUMMARY", "LOCATION", "CLASS", "CATEGORIES", "STATUS", "TRANSP", "DURATION", "SEQUENCE", "DTSTAMP",
    "LAST-MODIFIED", "ATTENDEE", "ORGANIZER", "X-MICROSOFT-CDO-BUSYSTATUS", "X-MICROSOFT-CDO-INTENDEDSTATUS",
    "X-MICROSOFT-CDO-ALLDAYEVENT", "X-PARLEY-FREE", "DESCRIPTION", "X-APPLE-TRAVEL-DURATION",
    "X-APPLE-TRAVEL-RETURN-DURATION",
}  # fmt: skip
"""The event properties in use. Others are dropped, so a damaged attachment cannot spoil an event."""

_DAYS = re.compile(r'(?P<head>[^:"]*(?:"[^"]*"[^:"]*)*):(?P<days>\d{8}(?:,\d{8})*)')
_ZONE_OR_TYPE = re.compile(r';(?:TZID|VALUE)=(?:"[^"]*"|[^;:"]*)', re.IGNORECASE)
_BLANK = re.compile(r':\s+(?=[\dP+][^:"]*$)')
_DURATION = re.compile(r"(DURATION[^:]*):\+?P((?:T?\d+[WDHMS])+)", re.IGNORECASE)
_RULE_PART = re.compile(r"(?:FREQ|UNTIL|COUNT|INTERVAL|WKST|BY[A-Z]+|RSCALE=(?!GREGORIAN\b)[^;]*)(?:=|$)")


class ZoneResolver:
    """Resolves the zone names of one calendar, comparing definitions in `year`.

    The IANA database wins, because definitions in files are often outdated or partial. The file's definition is used if
    the name is not a place or the offsets never agree: Google's "Europe/lisbon" is an hour ahead of "Europe/Lisbon".
    """

    def __init__(self, definitions: Iterable[str], year: int) -> None:
        self._year = year
        defined = {name: zone for name, zone in map(_parse_vtimezone, definitions) if name and zone is not None}
        self._defined = {_normalize_name(name): zone for name, zone in defined.items()} | defined
        self._cache: dict[str, tzinfo | None] = {}
        self.unknown: set[str] = set()

    def resolve(self, name: str) -> tzinfo | None:
        """Return the zone for a name, or None after adding the name to `unknown`."""
        if name not in self._cache:
            self._cache[name] = self._look_up(name)
            if self._cache[name] is None:
                self.unknown.add(name)
        return self._cache[name]

    def _look_up(self, name: str) -> tzinfo | None:
        """Find a zone by its place, its definition in the file, its offset or its display name, without the cache."""
        place = _find_geographic_zone(name)
        defined = self._defined.get(name) or self._defined.get(_normalize_name(name))
        if place is not None and (defined is None or self._offsets_agree(place, defined)):
            return place
        return defined or _find_fixed_zone(name) or _parse_display_name(name, self._year)

    def _offsets_agree(self, place: tzinfo, defined: tzinfo) -> bool:
        """Return whether two zones have the same UTC offset in some season, or the same offsets in swapped seasons."""
        known = _sample_offsets(place, self._year)
        declared = _sample_offsets(defined, self._year)
        return any(map(eq, known, declared)) or set(known) == set(declared)  # Allow swapped seasons.


def _normalize_name(name: str) -> str:
    """Remove the escaping differences between a TZID property and a TZID parameter."""
    return " ".join(name.replace("\\", "").strip("\"'/: ").casefold().split())


def _sample_offsets(zone: tzinfo, year: int) -> list[timedelta | None]:
    """Return a zone's UTC offset on one day in each quarter of the year."""
    return [datetime(year, month, 15, 12, tzinfo=zone).utcoffset() for month in _SAMPLE_MONTHS]


def _find_geographic_zone(name: str) -> ZoneInfo | None:
    """Look up a Windows or IANA name, which may be prefixed ("/mozilla.org/2007/Europe/Berlin")."""
    parts = name.strip("\"'/: ").split("/")
    for start in range(len(parts) - 1):
        key = _index_zone_keys().get("/".join(parts[start:]).replace(" ", "_").casefold())
        if key is not None and not key.startswith("Etc/"):
            return ZoneInfo(key)
    windows = WINDOWS_TO_OLSON.get(parts[-1].strip())
    return ZoneInfo(windows) if len(parts) == 1 and windows and not windows.startswith("Etc/") else None


def _find_fixed_zone(name: str) -> tzinfo | None:
    """Look up an abbreviation or offset, such as "GMT", "Etc/GMT-2" or "UTC+11"."""
    bare = name.strip("\"'/: ")
    if (key := _index_zone_keys().get(bare.casefold()) or WINDOWS_TO_OLSON.get(bare)) is not None:
        return ZoneInfo(key)
    if bare.casefold().endswith(("/utc", "/gmt")):  # tzone://Microsoft/Utc
        return ZoneInfo("UTC")
    match = _OFFSET.fullmatch(bare)
    return timezone(_parse_offset(match)) if match is not None else None


def _parse_display_name(name: str, year: int) -> tzinfo | None:
    """Resolve an Outlook name such as "(UTC-05:00) Eastern Time (US & Canada)" or "Berlin, Bern"."""
    match = _OFFSET.search(name)
    offset = _parse_offset(match) if match is not None else None
    for place in _split_places(name):
        for key in _index_cities().get(place, ()):
            zone = ZoneInfo(key)
            winter = min(hours for hours in _sample_offsets(zone, year) if hours is not None)
            if offset is None or winter == offset:
                return zone
    return timezone(offset) if offset is not None else None


def _split_places(name: str) -> Iterator[str]:
    """Yield the case-folded parts of a zone's display name, each of which may be a place."""
    for part in re.split(r"[,;:/()]", name):
        yield part.strip().casefold().removesuffix(" time")


def _parse_offset(match: re.Match[str]) -> timedelta:
    offset = timedelta(hours=min(int(match["hours"] or 0), 14), minutes=int(match["minutes"] or 0))
    return -offset if match["sign"] == "-" else offset


@cache
def _index_zone_keys() -> dict[str, str]:
    """Map case-folded IANA keys to their proper spelling."""
    return {key.casefold(): key for key in available_timezones()}


@cache
def _index_cities() -> dict[str, tuple[str, ...]]:
    """Index IANA keys by their last part, such as "berlin" or "eastern"."""
    index: dict[str, tuple[str, ...]] = {}
    for key in sorted(available_timezones(), reverse=True):  # US/Eastern before Canada/Eastern
        area, _, city = key.rpartition("/")
        if area and area != "Etc":
            city = city.replace("_", " ").casefold()
            index[city] = (*index.get(city, ()), key)
    return index


def _parse_vtimezone(block: str) -> tuple[str, tzinfo | None]:
    """Return a VTIMEZONE's name and zone, dropping impossible historical offsets such as +5328."""
    named = re.search(r"^TZID(?:;[^:\n]*)?:([^\n]*)$", block, re.IGNORECASE | re.MULTILINE)
    name = named[1].strip() if named is not None else ""
    rules = "\n".join(filter(None, map(_repair_observance, _OBSERVANCE.finditer(block))))
    if not name or not rules:
        return name, None

    try:
        parsed: Any = Timezone.from_ical(f"BEGIN:VTIMEZONE\nTZID:{name}\n{rules}\nEND:VTIMEZONE\n")
        zone = parsed.to_tz(lookup_tzid=False)
        _sample_offsets(zone, 2000)
    except Exception:  # noqa: BLE001  Each library raises its own exceptions.
        return name, None
    return name, zone


def _repair_observance(part: re.Match[str]) -> str:
    """Rewrite a STANDARD or DAYLIGHT block so that icalendar accepts it. Return "" if it is beyond repair."""
    fields = {match[1].upper(): match[2].strip() for match in _FIELD.finditer(part[2])}
    after = fields.get("TZOFFSETTO", "")
    if not _VALID_OFFSET.fullmatch(after) or "DTSTART" not in fields:
        return ""

    if not _VALID_OFFSET.fullmatch(fields.get("TZOFFSETFROM", "")):
        fields["TZOFFSETFROM"] = after
    if "T" not in fields["DTSTART"].upper():
        fields["DTSTART"] += "T000000"
    if "T" not in fields.get("RDATE", "T").upper():
        del fields["RDATE"]

    kind = part[1].upper()
    return "\n".join([f"BEGIN:{kind}", *(f"{key}:{value}" for key, value in fields.items()), f"END:{kind}"])


class ParsedCalendar(NamedTuple):
    """A calendar with resolved time zones, warnings about skipped content, and the events whose times are in doubt."""

    calendar: Calendar
    left_out: list[str]
    unreadable: list[UnreadableEvent]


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

    for part in _split_calendars(text):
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
        unknown.update(zones.unknown)

    warnings = list(_format_warnings(strays, unreadable, truncated, sorted(unknown)))
    return ParsedCalendar(calendar or Calendar(), warnings, doubtful)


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
    """Describe a parsed event that cannot be expanded. `lines` are its original ones, if it has lost any."""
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


# --- lines


@dataclass
class _CalendarLines:
    """The lines of one VCALENDAR. `strays` counts invalid lines."""

    headers: dict[str, str] = field(default_factory=dict)
    events: list[list[str]] = field(default_factory=list)
    zones: list[list[str]] = field(default_factory=list)
    strays: int = 0


def _split_calendars(text: str) -> Iterator[_CalendarLines]:
    """Yield the lines of each VCALENDAR in a text, grouped into headers, events and zones."""
    part = _CalendarLines()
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
                part = _CalendarLines()

    if part.headers or part.events:
        yield part


def _open_component(part: _CalendarLines, within: list[str], kind: str) -> None:
    """Push a component onto the stack `within`, and start a new list of lines if it is an event or a zone."""
    if kind in ("VCALENDAR", "VEVENT", "VTIMEZONE") and kind in within:  # the one before was never closed
        del within[within.index(kind) :]
    within.append(kind)
    if kind == "VEVENT":
        part.events.append([])
    elif kind == "VTIMEZONE":
        part.zones.append([])


def _add_property(part: _CalendarLines, within: str, name: str, line: str) -> None:
    """Store a content line of the component `within` in `part`, unless it is a property that is not used."""
    if within == "VEVENT" and name in _FIELDS:
        part.events[-1].append(_repair_property(name, line))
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


# --- components


def _parse_headers(part: _CalendarLines) -> Calendar:
    """Build a calendar that has the part's headers and no events."""
    return Calendar.from_ical("\r\n".join(["BEGIN:VCALENDAR", *part.headers.values(), "END:VCALENDAR", ""]))


def _parse_event(lines: list[str]) -> Any:
    """Parse an event without its broken properties; None if its time is unknown."""
    lines = [line for line in lines if not line.upper().startswith(tuple(_RULE_PROPERTIES)) or is_expandable(line)]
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
    """Resolve TZID parameters using only this calendar's zones."""
    for name in _TIME_PROPERTIES & set(event):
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


def _repair_property(name: str, line: str) -> str:
    """Rewrite the non-standard dates, durations and rules that some apps export."""
    if name in _RULE_PROPERTIES and is_expandable(line):  # A repair must not let a rule past the limits.
        return _repair_rule(re.sub(r"[\s\\]", "", line))  # Exchange's blanks, Ruby's escaped semicolons
    if name not in _TIME_PROPERTIES and name != "DURATION":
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
