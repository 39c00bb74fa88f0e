"""Parse iCalendar files into busy times.

icalendar and recurring-ical-events handle recurrence. Large or expensive calendars are parsed in the sandbox.
"""

import re
from collections.abc import Sequence
from datetime import datetime, time, timedelta
from pathlib import PurePosixPath
from typing import Any, NamedTuple
from zoneinfo import ZoneInfo

from icalendar import Calendar

from ingestion.parsers.base import CalendarEvent, CalendarWindow, ParsedDocument, ParseOptions, RejectedInputError
from ingestion.parsers.calendars.agenda import render_agenda
from ingestion.parsers.calendars.limits import estimate_expansion_steps
from ingestion.parsers.calendars.occurrences import CalendarContext, expand_calendar, normalize_uids
from ingestion.parsers.calendars.parsing import parse_components
from ingestion.parsers.calendars.zones import ZoneResolver
from ingestion.parsers.documents.text import decode_text
from ingestion.parsers.sandbox import ResourceLimits, run_sandboxed

LIVE_HEADER = "BEGIN:VCALENDAR\nX-PARLEY-CALENDAR:"
"""How a connector's file starts. The calendar's ID follows."""
MIN_FREE_HORIZON = timedelta(days=60)
_MAX_INLINE_STEPS = 200_000  # One or two seconds of expansion.
_MAX_INLINE_SIZE = 1 << 20  # bytes
_MESSAGE_METHODS = frozenset({"REQUEST", "REPLY", "ADD", "CANCEL", "REFRESH", "COUNTER", "DECLINECOUNTER"})


class CalendarIdentity(NamedTuple):
    """A calendar's ID (derived if empty), whether it is a full snapshot, its media type and its connection."""

    id: str = ""
    whole: bool = True
    media_type: str = "text/calendar"
    live_id: str | None = None


class IcsParser:
    """Parser for iCalendar files, detected by their first line or extension."""

    def can_parse(self, name: str, data: bytes) -> bool:
        """Return whether the file is in this format."""
        return _has_signature(data) or name.lower().endswith((".ics", ".ical"))

    def validate(self, name: str, data: bytes) -> None:
        """Reject a file that does not start with BEGIN:VCALENDAR."""
        if not _has_signature(data):
            raise RejectedInputError(
                "malformed", f"{name!r} is not an iCalendar file.", "Export the calendar again as .ics."
            )

    def parse(self, name: str, data: bytes, options: ParseOptions) -> ParsedDocument:
        """Parse the busy times within `options.window` and the interval that the calendar covers."""
        self.validate(name, data)
        text, _ = decode_text(name, data)
        live = re.match(rf"{LIVE_HEADER}([\w-]{{1,64}})\n", text)
        identity = CalendarIdentity(live[1], live_id=live[1]) if live else CalendarIdentity()
        return parse_calendar_text(name, text, options, identity)


def parse_calendar_text(name: str, text: str, options: ParseOptions, identity: CalendarIdentity) -> ParsedDocument:
    """Parse iCalendar text, in the sandbox if it is large or expensive to expand.

    Args:
        name: The name of the uploaded file.
        identity: The calendar's ID, whether the text is a full snapshot of it, and the connection that it came from.

    Raises:
        RejectedInputError: If it has no readable event or exceeds a limit.
    """
    text = re.sub(r"\r\n?", "\n", text)
    steps = estimate_expansion_steps(name, text, options.window[1].year)
    if steps <= _MAX_INLINE_STEPS and len(text) <= _MAX_INLINE_SIZE:
        return _parse_calendar(name, text, options, identity)
    data = text.encode("utf-8", "replace")
    arguments = {"name": name, "options": options.model_dump(mode="json"), "identity": list(identity)}
    return ParsedDocument.model_validate(
        run_sandboxed(name, "calendars.ics:parse_in_sandbox", data, arguments, ResourceLimits.for_size(len(data)))
    )


def parse_in_sandbox(data: bytes, arguments: dict[str, Any]) -> dict[str, Any]:
    """Do the work of `parse_calendar_text` in the child process and return the document as JSON."""
    options = ParseOptions.model_validate(arguments["options"])
    return _parse_calendar(
        arguments["name"], data.decode(), options, CalendarIdentity(*arguments["identity"])
    ).model_dump(mode="json")


def _has_signature(data: bytes) -> bool:
    return b"BEGIN:VCALENDAR" in data[:2048].replace(b"\x00", b"").upper()


def _parse_calendar(name: str, text: str, options: ParseOptions, identity: CalendarIdentity) -> ParsedDocument:
    calendar, left_out = parse_components(text, options.now.year)
    title = _get_header(calendar, "X-WR-CALNAME")
    zone_name = _get_header(calendar, "X-WR-TIMEZONE")
    zone = (ZoneResolver((), options.now.year).resolve(zone_name) if zone_name else None) or ZoneInfo(options.timezone)
    events = normalize_uids(calendar)
    if not events and (left_out or "END:VCALENDAR" not in text.upper()):
        raise RejectedInputError(
            "malformed", f"{name!r} holds no event that can be read.", "Export the calendar again."
        )
    is_snapshot = identity.whole and _is_snapshot(calendar, events, identity)
    context = CalendarContext(name=name, title=title, zone=zone)
    rendered = render_agenda(events, context, options)
    has_authorship = is_snapshot and not identity.id  # Authorship is unknown in invitations and API responses.
    expanded = expand_calendar(calendar, context, rendered.lines, options)
    cancelled = expanded.cancelled if is_snapshot else [*expanded.cancelled, *expanded.free]
    span = _infer_window(
        expanded.events, title or name, identity.id or build_calendar_id(calendar, name), is_snapshot, options
    )
    return ParsedDocument(
        name=name,
        media_type=identity.media_type,
        text=rendered.text,
        invitations=rendered.invitations if has_authorship else ((0, len(rendered.text.encode())),),
        private_from=rendered.notes_from,
        notes=rendered.notes if has_authorship else (),
        text_is_upload=False,
        source="calendar",
        events=tuple(expanded.events),
        calendar=_clip_window(span, calendar).replace(live_id=identity.live_id),
        cancelled=tuple(sorted({each.encoded for each in cancelled})),
        warnings=(*left_out, *expanded.left_out),
    ).with_skipped(expanded.skipped)


def _get_header(calendar: Calendar, name: str) -> str:
    return " ".join(str(calendar.get(name, "")).split())


def _is_snapshot(calendar: Calendar, events: Sequence[Any], identity: CalendarIdentity) -> bool:
    """Return whether this is a complete calendar rather than an invitation or a single event."""
    if _get_header(calendar, "METHOD").upper() in _MESSAGE_METHODS:
        return False
    has_name = identity.id or _get_header(calendar, "X-WR-CALNAME") or _get_header(calendar, "X-WR-RELCALID")
    return bool(has_name) or len({str(event["UID"]) for event in events}) > 1


def _clip_window(span: CalendarWindow, calendar: Calendar) -> CalendarWindow:
    """Restrict the window to the export range that Outlook records."""
    first, last = (_parse_timestamp(_get_header(calendar, name)) for name in ("X-CLIPSTART", "X-CLIPEND"))
    start = min(max(span.start, first or span.start), span.end)
    return span.replace(start=start, end=max(start, min(span.end, last or span.end)))


def _parse_timestamp(text: str) -> datetime | None:
    try:
        return datetime.strptime(text, "%Y%m%dT%H%M%S%z")
    except ValueError:
        return None


def build_calendar_id(calendar: Calendar, name: str) -> str:
    """Build a "producer:name" ID that is the same in every export of a calendar.

    Version digits in PRODID are ignored. An unnamed calendar uses the file name without download suffixes such as "
    (1)". A Google ID in the file name wins over the title, which need not be unique.
    """
    google_id = _GOOGLE_ID.search(name)
    title = (
        calendar.get("X-WR-RELCALID")
        or (google_id and google_id[0])
        or calendar.get("X-WR-CALNAME")
        or _normalize_stem(name)
    )
    producer = " ".join(re.sub(r"[\d.]+", "", str(calendar.get("PRODID", ""))).split())
    if "google" in producer.lower():
        producer = "google"
    return f"{producer}:{' '.join(str(title).split())}".casefold()[:300]


_GOOGLE_ID = re.compile(r"[^_/\\]+@(?:group|import)\.calendar\.google\.com")


def _normalize_stem(name: str) -> str:
    stem = PurePosixPath(name.replace("\\", "/")).stem
    return (
        re.sub(r"[\s_.-]*(?:\(\d{1,3}\)|\d{4}-?\d{2}-?\d{2}(?:T?\d{4,6})?|- ?(?:copy|kopie|cópia))$", "", stem) or stem
    )


def _infer_window(
    events: Sequence[CalendarEvent], name: str, id: str, is_snapshot: bool, options: ParseOptions
) -> CalendarWindow:
    """Infer the interval in which "not busy" means "free", which files do not state.

    It starts today, or with the first event if earlier. It ends on the day of the last event but at least 60 days
    ahead, since an empty far future is unknown rather than free. Invitations and change lists get an empty window.
    """
    if not is_snapshot:
        return CalendarWindow(start=options.now, end=options.now, name=name, id=id, whole=False)
    zone = ZoneInfo(options.timezone)
    today = datetime.combine(options.now.astimezone(zone).date(), time(), zone)
    start = min([today, *(event.start for event in events)])
    last = max((event.end for event in events), default=today)
    midnight = datetime.combine(last.astimezone(zone).date(), time(), zone)
    close = midnight if midnight == last else midnight + timedelta(days=1)
    return CalendarWindow(start=start, end=max(close, today + MIN_FREE_HORIZON), name=name, id=id)
