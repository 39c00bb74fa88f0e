"""A calendar that is out of use shows no free time."""

from datetime import timedelta

import pytest

from actors.knowing.profile.fold import ProfileFold
from ingestion.events.appointments import build_appointment_events
from ingestion.events.normalise import build_document_events
from ingestion.events.upload import UploadContext
from ingestion.parsers.base import ParsedDocument
from ingestion.parsers.calendars.ics import LIVE_HEADER
from ingestion.parsers.registry import parse_file
from parley.profile.agenda import check_interval
from parley.profile.extraction import Author
from parley.schedule import Interval
from tests.unit.parsers.builders import NOW, calendar, four_letter_pieces, make_parse_options
from tests.unit.parsers.calendars import export
from tests.unit.wording import Containing

OLD = "SUMMARY:Dentist\nDTSTART:20190610T060000Z\nDTEND:20190610T070000Z"
BIRTHDAY = "SUMMARY:Mum\nDTSTART;VALUE=DATE:20190620\nRRULE:FREQ=YEARLY\nDTSTAMP:20260601T000000Z"
WEEKLY = f"{OLD}\nRRULE:FREQ=WEEKLY"
EXPORTED_TODAY = f"{WEEKLY}\nDTSTAMP:20260601T000000Z"
ABANDONED = f"{EXPORTED_TODAY}\nLAST-MODIFIED:20190701T000000Z"
ENDED = [(), (ABANDONED,), (OLD,), (OLD, BIRTHDAY), (f"{WEEKLY}\nDTSTAMP:20190701T000000Z",)]


def check_tomorrow(document: ParsedDocument) -> str:
    """Import a calendar, and return whether its person is free for an hour tomorrow."""
    upload = UploadContext(person=Author(uid="ana", name="Ana"), sha256="0" * 64, name="c", size=1, uploaded_at=NOW)
    events = [*build_document_events(document, upload, four_letter_pieces), *build_appointment_events(document, upload)]
    fold = ProfileFold("ana", "Ana", "UTC")
    fold.read([new.to_stored(version=at, recorded_at=NOW, transaction_id="t") for at, new in enumerate(events, 1)])

    start = NOW + timedelta(days=1)
    return check_interval(fold.profile, Interval(start=start, end=start + timedelta(hours=1))).status


@pytest.mark.parametrize("events", [*ENDED, (f"{EXPORTED_TODAY}\nCREATED:20190601T000000Z",)])
def test_an_ended_calendar_shows_no_free_time_and_says_so(events: tuple[str, ...]) -> None:
    document = export(*events)
    assert check_tomorrow(document) == "unknown"
    assert document.warnings[0] == Containing("not show", "free")


@pytest.mark.parametrize(
    "event",
    [
        OLD.replace("201906", "202605"),
        OLD.replace("201906", "202609"),
        f"{WEEKLY}\nDTSTAMP:20260501T000000Z",
        f"{EXPORTED_TODAY}\nCREATED:20190601T000000Z\nLAST-MODIFIED:20260101T000000Z",
        f"{EXPORTED_TODAY}\nCREATED:00001231T000000Z",
    ],
)
def test_a_calendar_in_use_shows_free_time(event: str) -> None:
    document = export(OLD, event)
    assert check_tomorrow(document) == "free"
    assert not document.warnings


def test_an_ended_outlook_table_shows_no_free_time() -> None:
    table = b"Subject,Start Date,Start Time,End Date,End Time\nDentist,6/20/2019,10:00,6/20/2019,11:00\n"
    document = parse_file("calendar.csv", table, make_parse_options())
    assert document.calendar.end == document.calendar.start


@pytest.mark.parametrize(("events", "status"), [((), "free"), ((OLD,), "unknown"), ((ABANDONED,), "unknown")])
def test_a_connected_calendar_may_be_empty_but_not_abandoned(events: tuple[str, ...], status: str) -> None:
    feed = calendar(*events).replace(b"BEGIN:VCALENDAR\r\n", f"{LIVE_HEADER}live-1\n".encode())
    assert check_tomorrow(parse_file("feed.ics", feed, make_parse_options())) == status
