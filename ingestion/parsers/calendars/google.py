"""Parse a Google Calendar `events.list` response by converting it to iCalendar.

Items become the events that Google's own export would contain, so IDs match in both. The connector adds `"parley":
{"whole": <full snapshot or only changes>, "calendar": <calendar ID>}`.
"""

import re
from collections.abc import Iterator
from datetime import UTC, date, datetime
from typing import Any, cast, override
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

from ingestion.parsers.base import ParsedDocument, ParseOptions, Parser, RejectedInputError
from ingestion.parsers.calendars.ics import CalendarIdentity, parse_calendar_text
from ingestion.parsers.json_fields import Record, as_list, as_records, get_record, parse_json_object

_KIND = re.compile(rb'"kind"\s*:\s*"calendar#events"')
_SNIFF_BYTES = 8192
_MAX_ITEMS = 100_000
_RULE = re.compile(r"(?:RRULE|EXRULE|RDATE|EXDATE)[:;][^\r\n\x00]{1,20000}", re.IGNORECASE)
_NOT_BUSY = frozenset({"workingLocation", "birthday"})  # All other event types count as busy.
_ESCAPES = {"\\": "\\\\", ";": "\\;", ",": "\\,", "\n": "\\n"}


class GoogleCalendarParser(Parser):
    """Parser for Google Calendar JSON, detected by its "kind" field."""

    @override
    def can_parse(self, name: str, data: bytes) -> bool:
        """Return whether the file is a JSON object of the kind "calendar#events"."""
        if data.lstrip(b"\xef\xbb\xbf \t\r\n")[:1] != b"{":
            return False
        return any(_KIND.search(part) for part in (data[:_SNIFF_BYTES], data[-_SNIFF_BYTES:]))

    @override
    def parse(self, name: str, data: bytes, options: ParseOptions) -> ParsedDocument:
        """Parse the busy times within `options.window`, and the events now cancelled or free."""
        response = parse_json_object(name, data)
        metadata = get_record(response, "parley")
        items = as_list(response.get("items"))
        if len(items) > _MAX_ITEMS:
            raise RejectedInputError(
                "too_large", f"{name!r} has more than {_MAX_ITEMS:,} events.", "Ask for a shorter period."
            )

        title = _clean_value(response.get("summary"))
        identity = CalendarIdentity(
            id=_build_calendar_id(metadata, title),
            whole=metadata.get("whole") is True,
            media_type="application/json",
            live_id=_clean_value(metadata.get("live_id")) or None,
            is_fetched=bool(metadata),
        )

        zone = _resolve_zone(response.get("timeZone"), "UTC")
        lines = [line for event in as_records(items) for line in _format_vevent(event, zone)]
        text = "\r\n".join(["BEGIN:VCALENDAR", f"X-WR-CALNAME:{_escape(title)}", *lines, "END:VCALENDAR", ""])
        return parse_calendar_text(name, text, options, identity)


def _build_calendar_id(metadata: Record, title: str) -> str:
    """Build the ID "google:<address>".

    The primary calendar is identified by its title (the owner's address), as in Google's export.
    """
    address = _clean_value(metadata.get("calendar"))
    return f"google:{title if address in ('', 'primary') else address}".casefold()[:300]


def _format_vevent(event: Record, zone: ZoneInfo) -> Iterator[str]:
    """Yield the iCalendar lines of one of Google's events."""
    series = _clean_value(event.get("recurringEventId"))
    uid = _clean_value(event.get("iCalUID")) or (f"{series or _clean_value(event.get('id'))}@google.com")

    yield "BEGIN:VEVENT"
    yield f"UID:{_escape(uid)}"
    for field, key in (("DTSTART", "start"), ("DTEND", "end"), ("RECURRENCE-ID", "originalStartTime")):
        if (key != "originalStartTime" or series) and (time_value := _format_time(event.get(key), zone)):
            yield f"{field}{time_value}"

    if title := _clean_value(event.get("summary")):
        yield f"SUMMARY:{_escape(title)}"
    if place := _clean_value(event.get("location")):
        yield f"LOCATION:{_escape(place)}"
    if (visibility := event.get("visibility")) in ("private", "confidential"):
        yield f"CLASS:{visibility.upper()}"
    if updated := _format_utc(event.get("updated")):
        yield f"LAST-MODIFIED:{updated}"

    yield from _format_status(event)
    for rule in as_list(event.get("recurrence")):
        if isinstance(rule, str) and _RULE.fullmatch(rule):
            yield rule
    yield "END:VEVENT"


def _format_status(event: Record) -> Iterator[str]:
    """Yield the properties that say whether the event takes the user's time."""
    replies = [guest.get("responseStatus") for guest in as_records(event.get("attendees")) if guest.get("self") is True]
    is_unanswered = "needsAction" in replies and get_record(event, "organizer").get("self") is not True
    if event.get("status") == "cancelled":
        yield "STATUS:CANCELLED"
    elif is_unanswered or "tentative" in (event.get("status"), *replies):
        yield "STATUS:TENTATIVE"
    if event.get("transparency") == "transparent" and event.get("eventType") != "outOfOffice":
        yield "TRANSP:TRANSPARENT"
    if event.get("eventType") in _NOT_BUSY or "declined" in replies:
        yield "X-PARLEY-FREE:TRUE"


def _format_time(value: Any, zone: ZoneInfo) -> str:
    """Convert one of Google's times to what follows the property's name in iCalendar, such as ";VALUE=DATE:20260612".

    `zone` applies if the time names none. A missing time gives "", and an invalid one is kept behind ":?".
    """
    if not isinstance(value, dict):
        return f":?{_escape(_clean_value(value))}" if value else ""
    time_value = cast(Record, value)

    try:
        if isinstance(time_value.get("date"), str):
            return f";VALUE=DATE:{date.fromisoformat(time_value['date']):%Y%m%d}"
        at = datetime.fromisoformat(str(time_value.get("dateTime")))
        event_zone = _resolve_zone(time_value.get("timeZone"), zone.key)
        local = at.replace(tzinfo=event_zone) if at.tzinfo is None else at.astimezone(event_zone)
    except ValueError, OverflowError:  # It stays unreadable, but may still show its day.
        return f":?{_escape(_clean_value(time_value.get('date') or time_value.get('dateTime')))}"

    stamp = f"{local.year:04d}{local:%m%dT%H%M%S}"
    return f":{stamp}Z" if event_zone.key == "UTC" else f";TZID={event_zone.key}:{stamp}"


def _format_utc(value: Any) -> str:
    """Convert an ISO 8601 time to iCalendar's form in UTC, or to "" if it is missing or invalid."""
    try:
        return f"{datetime.fromisoformat(str(value)).astimezone(UTC):%Y%m%dT%H%M%SZ}" if value else ""
    except ValueError, OverflowError:
        return ""


def _resolve_zone(name: Any, default: str) -> ZoneInfo:
    """Look up a zone. Falling back to `default` is safe, because the times carry their UTC offset."""
    try:
        return ZoneInfo(name) if isinstance(name, str) and re.fullmatch(r"[\w+/-]{1,60}", name) else ZoneInfo(default)
    except ZoneInfoNotFoundError, ValueError, OSError:
        return ZoneInfo(default)


def _clean_value(value: Any) -> str:
    """Return a string as one line of at most 2,000 characters, and "" for any other value."""
    return " ".join(value.split())[:2_000] if isinstance(value, str) else ""


def _escape(text: str) -> str:
    """Escape text for an iCalendar value, and drop its control characters."""
    return "".join(_ESCAPES.get(letter, letter) for letter in text if letter >= " ").encode("utf-8", "replace").decode()
