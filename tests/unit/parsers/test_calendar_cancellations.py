"""iCalendar: occurrences and series that are cancelled."""

import pytest

from ingestion.parsers.registry import parse_file
from tests.unit.parsers.builders import calendar, make_parse_options
from tests.unit.parsers.calendars import WEEKLY, occurrences, parse_events


def test_cancel_one_occurrence() -> None:
    off = "UID:w\nSTATUS:CANCELLED\nRECURRENCE-ID:20260611T190000Z\nDTSTART:20260611T190000Z\nDTEND:20260611T210000Z"
    document = parse_events(WEEKLY, off)
    assert [there for there, _ in occurrences(document)] == ["06-04T19:00", "06-18T19:00", "06-25T19:00"]
    assert document.cancelled == (("w", "2026-06-11T19:00:00+00:00"),)


def test_cancel_whole_series() -> None:
    document = parse_events(WEEKLY + "\nSTATUS:CANCELLED")
    assert (document.events, document.cancelled) == ((), (("w", ""),))


def test_cancel_following_occurrences() -> None:
    off = "UID:w\nSTATUS:CANCELLED\nRECURRENCE-ID;RANGE=THISANDFUTURE:20260611T190000Z\nDTSTART:20260611T190000Z"
    document = parse_events(WEEKLY, off)
    assert [there for there, _ in occurrences(document)] == ["06-04T19:00"]
    assert document.cancelled == (("w", "2026-06-11T19:00:00+00:00/.."),)


def test_override_survives_open_ended_cancellation() -> None:
    off = "UID:w\nSTATUS:CANCELLED\nRECURRENCE-ID;RANGE=THISANDFUTURE:20260611T190000Z\nDTSTART:20260611T190000Z"
    last = "UID:w\nRECURRENCE-ID:20260625T190000Z\nDTSTART:20260626T190000Z\nDTEND:20260626T200000Z"
    assert [at for _, at in occurrences(parse_events(WEEKLY, off, last))] == ["06-04T19:00", "06-26T19:00"]


def test_occurrence_can_be_cancelled_by_its_day() -> None:
    off = "UID:w\nSTATUS:CANCELLED\nRECURRENCE-ID;VALUE=DATE:20260611\nDTSTART;VALUE=DATE:20260611"
    document = parse_events(WEEKLY, off)
    assert [there for there, _ in occurrences(document)] == ["06-04T19:00", "06-18T19:00", "06-25T19:00"]
    assert document.cancelled == (("w", "2026-06-11"),)


def test_cancellation_date_uses_event_zone() -> None:
    zone = "TZID=America/New_York"
    late = f"UID:n\nDTSTART;{zone}:20260604T210000\nDTEND;{zone}:20260604T220000\nRRULE:FREQ=DAILY;COUNT=3"
    off = "UID:n\nSTATUS:CANCELLED\nRECURRENCE-ID;VALUE=DATE:20260605\nDTSTART;VALUE=DATE:20260605"
    assert [at for _, at in occurrences(parse_events(late, off))] == ["06-05T01:00", "06-07T01:00"]


def test_cancel_from_date_onwards() -> None:
    off = "UID:w\nSTATUS:CANCELLED\nRECURRENCE-ID;VALUE=DATE;RANGE=THISANDFUTURE:20260618\nDTSTART:20260618T190000Z"
    assert [there for there, _ in occurrences(parse_events(WEEKLY, off))] == ["06-04T19:00", "06-11T19:00"]


def test_override_survives_series_cancellation() -> None:
    kept = "UID:w\nRECURRENCE-ID:20260611T190000Z\nDTSTART:20260612T190000Z\nDTEND:20260612T210000Z"
    document = parse_events(WEEKLY + "\nSTATUS:CANCELLED", kept)
    assert (occurrences(document), document.cancelled) == ([("06-11T19:00", "06-12T19:00")], (("w", ""),))


def test_cancellation_wins_over_series_in_same_file() -> None:
    document = parse_events(WEEKLY, WEEKLY + "\nSTATUS:CANCELLED")
    assert (document.events, document.cancelled) == ((), (("w", ""),))


@pytest.mark.parametrize("field", ["LAST-MODIFIED", "DTSTAMP"])
def test_cancel_message_records_its_time(field: str) -> None:
    event = f"UID:a\n{field}:20260520T080000Z\nDTSTART:20260610T100000Z\nDTEND:20260610T110000Z"
    data = calendar(event).replace(b"VERSION:2.0", b"VERSION:2.0\r\nMETHOD:CANCEL")
    assert parse_file("cancel.ics", data, make_parse_options()).cancelled == (("a", "@2026-05-20T08:00:00+00:00"),)
