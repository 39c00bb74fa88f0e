"""Parse iCalendar events, and list when they occur."""

from datetime import UTC

from ingestion.parsers.base import ParsedDocument
from ingestion.parsers.registry import parse_file
from tests.unit.parsers.builders import calendar, make_parse_options


def parse_events(*events: str, **changes: object) -> ParsedDocument:
    return parse_file("c.ics", calendar(*events), make_parse_options(**changes))


def occurrences(document: ParsedDocument) -> list[tuple[str, str]]:
    """Return (recurrence ID, start) pairs in UTC, without the year."""
    return [(event.recurrence[5:16], event.start.astimezone(UTC).isoformat()[5:16]) for event in document.events]


WEEKLY = "UID:w\nSUMMARY:Choir\nDTSTART:20260604T190000Z\nDTEND:20260604T210000Z\nRRULE:FREQ=WEEKLY;COUNT=4"


def export(
    *events: str, headers: str = "X-WR-CALNAME:Home", name: str = "home.ics", **changes: object
) -> ParsedDocument:
    data = calendar(*events).replace(b"VERSION:2.0", f"VERSION:2.0\n{headers}".replace("\n", "\r\n").encode())
    return parse_file(name, data, make_parse_options(**changes))


def starts(document: ParsedDocument) -> list[str]:
    return [event.start.astimezone(UTC).isoformat()[5:16] for event in document.events]
