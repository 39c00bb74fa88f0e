"""Google API responses parse to the same events as Google's .ics export."""

from datetime import timedelta
from typing import Any

import pytest

from ingestion.parsers.base import CalendarEvent, ParsedDocument, RejectedInputError
from ingestion.parsers.calendars.google import GoogleCalendarParser
from ingestion.parsers.registry import find_parser, parse_file
from tests.unit.parsers.builders import calendar, make_parse_options
from tests.unit.parsers.samples.google_calendar import MOVED, MOVED_ITEM, SERIES, at, body, item


def api(*items: Any, whole: bool = True) -> ParsedDocument:
    return parse_file("google-calendar/primary.json", body(*items, whole=whole), make_parse_options())


def facts(document: ParsedDocument) -> list[tuple[str, str, Any, Any, bool, Any]]:
    def summarize(event: CalendarEvent) -> tuple[str, str, Any, Any, bool, Any]:
        return event.uid, event.recurrence, event.start, event.end, event.all_day, event.revised_at

    return [summarize(event) for event in document.events]


def export(*events: str) -> ParsedDocument:
    data = calendar(*events).replace(b"PRODID:-//test//EN", b"PRODID:-//Google Inc//Google Calendar 70.9054//EN")
    return parse_file(
        "ana.ics", data.replace(b"VERSION:2.0", b"VERSION:2.0\r\nX-WR-CALNAME:ana@club.example"), make_parse_options()
    )


UPDATED = {"updated": "2026-05-20T08:00:00.000Z"}


def test_api_occurrences_match_ics_export() -> None:
    days = ("2026-06-04", "2026-06-18")
    single = [
        item(
            f"choir_{day}", f"{day}T20:00:00", f"{day}T22:00:00", iCalUID="choir@google.com", recurringEventId="choir",
            originalStartTime=at(f"{day}T20:00:00"), **UPDATED,
        )
        for day in days
    ]  # fmt: skip
    assert facts(api(*single, MOVED_ITEM)) == facts(export(SERIES, MOVED))
    assert len(facts(export(SERIES, MOVED))) == 3


def test_api_rules_match_ics_export() -> None:
    series = item("choir", recurrence=["RRULE:FREQ=WEEKLY;COUNT=3"], **UPDATED)
    assert facts(api(series, MOVED_ITEM)) == facts(export(SERIES, MOVED))
    assert len(facts(api(series, MOVED_ITEM))) == 3


def test_api_all_day_events_match_ics_export() -> None:
    day = item("trip", start={"date": "2026-06-12"}, end={"date": "2026-06-14"})
    document = api({**day, "start": {"date": "2026-06-12"}, "end": {"date": "2026-06-14"}})
    assert facts(document) == facts(
        export("UID:trip@google.com\nDTSTART;VALUE=DATE:20260612\nDTEND;VALUE=DATE:20260614")
    )
    assert document.events[0].end - document.events[0].start == timedelta(days=2)


def test_calendar_id_matches_ics_export() -> None:
    found = api(item("a")).calendar
    exported = export(SERIES).calendar
    assert found is not None
    assert exported is not None
    assert (found.origin.id, found.origin.is_whole) == (exported.origin.id, True) == ("google:ana@club.example", True)


@pytest.mark.parametrize(
    "more",
    [
        {"transparency": "transparent"},
        {"eventType": "workingLocation"},
        {"eventType": "birthday"},
        {"attendees": [{"email": "b@club.example"}, {"self": True, "responseStatus": "declined"}]},
    ],
)
def test_change_to_free_cancels_event(more: dict[str, Any]) -> None:
    assert api(item("a", **more)).events == ()
    assert api(item("a", **more), whole=False).cancelled == (("a@google.com", ""),)


@pytest.mark.parametrize("kind", ["default", "focusTime", "outOfOffice", "fromGmail"])
def test_other_event_types_are_busy(kind: str) -> None:
    assert len(api(item("a", eventType=kind)).events) == 1


def test_deleted_event_is_cancelled_by_uid() -> None:
    gone = {"id": "choir", "status": "cancelled", "iCalUID": "choir@google.com"}
    assert api(gone, whole=False).cancelled == (("choir@google.com", ""),)


def test_deleted_occurrence_is_cancelled_by_original_start() -> None:
    gone = {
        "id": "choir_20260611T180000Z", "status": "cancelled", "recurringEventId": "choir",
        "iCalUID": "choir@google.com", "originalStartTime": {"dateTime": "2026-06-11T18:00:00Z"},
    }  # fmt: skip
    assert api(gone, whole=False).cancelled == (("choir@google.com", "2026-06-11T18:00:00+00:00"),)


def test_change_list_has_empty_window() -> None:
    found = api(item("a"), whole=False).calendar
    assert found is not None
    assert (found.origin.is_whole, found.end - found.start) == (False, timedelta(0))


def test_special_characters_in_title_round_trip() -> None:
    title = "Dinner, at six; C:\\wine\\red END:VEVENT"
    assert api(item("a", summary=title)).events[0].title == title


def test_title_cannot_add_lines() -> None:
    document = api(
        item("a", summary="x\r\nRRULE:FREQ=DAILY", recurrence=["RRULE:FREQ=DAILY;COUNT=2\r\nRDATE:20260101"])
    )
    assert len(document.events) == 1


@pytest.mark.parametrize(
    "data",
    [
        b'{"kind": "calendar#events", "items": ' + b"[" * 200_000,
        b'{"kind": "calendar#events", "items": [' + b"9" * 5_000 + b"]}",
        b'{"kind": "calendar#events", "items"',
    ],
)
def test_damaged_and_hostile_answers_are_rejected(data: bytes) -> None:
    assert isinstance(find_parser("x.json", data), GoogleCalendarParser)
    with pytest.raises(RejectedInputError) as rejection:
        parse_file("x.json", data, make_parse_options())
    assert rejection.value.code == "malformed"


def test_wrongly_typed_fields_are_skipped() -> None:
    strange = [{"id": 7, "start": [], "end": "x", "recurrence": {"a": 1}, "attendees": ["x", 1]}, 7, None, "x"]
    assert api(*strange, item("a")).events[0].uid == "a@google.com"
