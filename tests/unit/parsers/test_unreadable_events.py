"""An event that cannot be read makes its own dates unknown, and no others."""

import json

import pytest

from ingestion.parsers.registry import parse_file
from tests.unit.parsers.builders import calendar, make_parse_options

LUNCH = "SUMMARY:Lunch\nDTSTART:20260605T120000Z\nDTEND:20260605T130000Z"
TIMES = "DTSTART:20260610T090000Z\nDTEND:20260610T100000Z"


def list_unknown_days(name: str, data: bytes) -> list[int]:
    document = parse_file(name, data, make_parse_options())
    assert document.calendar
    assert document.calendar.start < document.calendar.end
    assert document.left_out
    assert all(event.unsure for event in document.unknown_times)
    return [event.start.day for event in document.unknown_times]


@pytest.mark.parametrize(
    ("event", "days"),
    [
        ("DTSTART:20260610T090000Z\nDTEND:soon", [10]),
        ("DTSTART:20260610T256100Z", [10]),
        ("DTSTART:soon\nDTEND:20260610T100000Z", [10]),
        ("DTEND:20260610T100000Z", [10]),
        ("DTSTART:20260610T090000Z\nDURATION:long", [10]),
        ("DTSTART;TZID=Atlantis:20260610T090000\nDURATION:PT1H\nRRULE:FREQ=WEEKLY;COUNT=2", [10, 17]),
        (f"{TIMES}\nRRULE:FREQ=WEEKLY;INTERVAL=0;UNTIL=20260625", [10, 17, 24]),
        (f"{TIMES}\nRRULE:FREQ=FORTNIGHTLY;BYDAY=WE,FR;UNTIL=20260618", [10, 12, 17]),
        (f"{TIMES}\nRRULE:FREQ=WEEKLY;BYDAY=XX;UNTIL=20260612", [10, 11, 12]),
        (f"{TIMES}\nRRULE:FREQ=SECONDLY;UNTIL=20260611", [10, 11]),
        (f"{TIMES}\nRRULE:BYDAY=WE;UNTIL=20260618", [10, 17]),
        ("DTSTART:20260610T090000Z\nDTEND:soon\nSTATUS:CANCELLED", []),
    ],
)
def test_icalendar(event: str, days: list[int]) -> None:
    assert list_unknown_days("work.ics", calendar(LUNCH, event)) == days


def test_google_json() -> None:
    item = {"id": "a", "start": {"dateTime": "2026-06-10T25:00:00Z"}, "end": {"dateTime": "later"}}
    response = {"kind": "calendar#events", "parley": {"whole": True}, "items": [item]}
    assert list_unknown_days("events.json", json.dumps(response).encode()) == [10]


def test_outlook_csv() -> None:
    rows = [
        "Subject,Start Date,Start Time,End Date,End Time",
        "Audit,6/16/2026,nine,6/16/2026,17:00",
        "Lunch,6/20/2026,12:00,6/20/2026,13:00",
    ]
    assert list_unknown_days("Calendar.csv", "\n".join(rows).encode()) == [16]


def test_event_without_any_readable_date_leaves_no_time_free() -> None:
    window = parse_file("work.ics", calendar(LUNCH, "DTSTART:soon"), make_parse_options()).calendar
    assert window
    assert window.start == window.end
