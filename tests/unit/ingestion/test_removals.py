"""Retraction of cancelled and missing calendar events."""

from collections.abc import Sequence
from datetime import UTC, datetime, timedelta

import pytest

from ingestion.events.drafts import UploadContext
from ingestion.events.items import build_event_versions
from ingestion.events.removals import build_calendar_retractions, list_cancelled_series
from ingestion.events.versions import reconcile_versions
from ingestion.parsers.registry import parse_file
from parley.events.imports import AppointmentImported
from parley.events.twin import Retracted
from parley.extraction import Author
from parley.journal import Draft, Episode, select
from tests.unit.parsers.builders import NOW, calendar, make_parse_options

ANA = Author(uid="ana", name="Ana", timezone="Europe/Lisbon")
HOUR = timedelta(hours=1)
ONCE = "UID:once\nSUMMARY:Dinner\nDTSTART:20260610T190000Z\nDTEND:20260610T210000Z"
WEEKLY = "UID:w\nSUMMARY:Choir\nDTSTART:20260604T190000Z\nDTEND:20260604T210000Z\nRRULE:FREQ=WEEKLY;COUNT=4"


class Stream:
    """An in-memory version of the pipeline's calendar import."""

    def __init__(self) -> None:
        self.stored: list[Episode] = []

    def read(self, name: str, data: bytes, after: timedelta = timedelta(0)) -> None:
        at = NOW + after
        document = parse_file(name, data, make_parse_options(now=at))
        upload = UploadContext(
            person=ANA, sha256="0" * 64, name=name, size=len(data), uploaded_at=at
        )  # fmt: skip
        self._append(reconcile_versions(list(build_event_versions(document, upload)), self.stored), at)
        self._append(build_calendar_retractions(document, upload, self.stored), at)

    def _append(self, drafts: Sequence[Draft], at: datetime) -> None:
        for draft in drafts:
            self.stored.append(draft.to_episode(version=len(self.stored) + 1, recorded_at=at, transaction_id="t"))

    @property
    def busy(self) -> list[str]:
        """The dates of the active events."""
        gone = {id for each in self.stored if isinstance(each.event, Retracted) for id in each.event.ids}
        left = [
            each for each in self.stored if isinstance(each.event, AppointmentImported) and str(each.id) not in gone
        ]
        starts = [each.event.busy.start.astimezone(UTC) for each in left]
        return [f"{start:%m-%d}" for start in sorted(starts)]


def message(event: str, method: str = "CANCEL") -> bytes:
    return calendar(event).replace(b"VERSION:2.0", f"VERSION:2.0\r\nMETHOD:{method}".encode())


def export(*events: str, name: str = "Work") -> bytes:
    return calendar(*events).replace(b"VERSION:2.0", f"VERSION:2.0\r\nX-WR-CALNAME:{name}".encode())


def make_stream(*events: str) -> Stream:
    stream = Stream()
    stream.read("work.ics", export(*events))
    return stream


@pytest.mark.parametrize(
    "data", [message(ONCE), message(ONCE + "\nSTATUS:CANCELLED", "REQUEST"), calendar(ONCE + "\nSTATUS:CANCELLED")]
)
def test_separate_cancellation_file_retracts_event(data: bytes) -> None:
    stream = make_stream(ONCE, WEEKLY)
    stream.read("invite.ics", data, HOUR)
    assert stream.busy == ["06-04", "06-11", "06-18", "06-25"]


def test_series_cancellation_spares_similar_uids() -> None:
    stream = make_stream(WEEKLY, WEEKLY.replace("UID:w", "UID:w:2").replace("COUNT=4", "COUNT=1"))
    stream.read("invite.ics", message("UID:w\nDTSTART:20260604T190000Z"), HOUR)
    assert stream.busy == ["06-04"]


@pytest.mark.parametrize(
    ("which", "left"),
    [
        ("RECURRENCE-ID:20260611T190000Z", ["06-04", "06-18", "06-25"]),
        ("RECURRENCE-ID;RANGE=THISANDFUTURE:20260611T190000Z", ["06-04"]),
        ("RECURRENCE-ID;VALUE=DATE:20260611", ["06-04", "06-18", "06-25"]),
        ("RECURRENCE-ID;VALUE=DATE;RANGE=THISANDFUTURE:20260618", ["06-04", "06-11"]),
    ],
)
def test_cancellation_scope(which: str, left: list[str]) -> None:
    stream = make_stream(WEEKLY)
    stream.read("invite.ics", message(f"UID:w\n{which}\nDTSTART:20260611T190000Z"), HOUR)
    assert stream.busy == left


def test_occurrence_date_uses_event_zone() -> None:
    zone = "TZID=America/New_York"
    stream = make_stream(
        f"UID:n\nDTSTART;{zone}:20260604T210000\nDTEND;{zone}:20260604T220000\nRRULE:FREQ=DAILY;COUNT=3"
    )
    stream.read("i.ics", message("UID:n\nRECURRENCE-ID;VALUE=DATE:20260605\nDTSTART;VALUE=DATE:20260605"), HOUR)
    assert stream.busy == ["06-05", "06-07"]


@pytest.mark.parametrize(
    ("known_at", "cancelled_at", "left"),
    [
        ("LAST-MODIFIED:20260525T080000Z", "LAST-MODIFIED:20260524T080000Z", ["06-10"]),
        ("LAST-MODIFIED:20260525T080000Z", "DTSTAMP:20260524T080000Z", ["06-10"]),
        ("LAST-MODIFIED:20260525T080000Z", "LAST-MODIFIED:20260526T080000Z", []),
        ("LAST-MODIFIED:20260525T080000Z", "CLASS:PUBLIC", []),
        ("CLASS:PUBLIC", "LAST-MODIFIED:20260524T080000Z", []),
    ],
)
def test_later_version_outlives_an_earlier_cancellation(known_at: str, cancelled_at: str, left: list[str]) -> None:
    stream = make_stream(f"{ONCE}\n{known_at}")
    stream.read("invite.ics", message(f"{ONCE}\n{cancelled_at}"), HOUR)
    assert stream.busy == left


def test_older_cancellation_retracts_nothing() -> None:
    stream = make_stream(ONCE)
    stream.read("invite.ics", message(ONCE), -HOUR)
    assert stream.busy == ["06-10"]


def test_override_survives_series_cancellation() -> None:
    stream = make_stream(WEEKLY)
    kept = "UID:w\nRECURRENCE-ID:20260611T190000Z\nDTSTART:20260612T190000Z\nDTEND:20260612T210000Z"
    stream.read("work.ics", export(WEEKLY + "\nSTATUS:CANCELLED", kept), HOUR)
    assert stream.busy == ["06-12"]


def test_missing_events_are_retracted_from_same_calendar_only() -> None:
    stream = make_stream(ONCE, WEEKLY)
    stream.read("home.ics", export("UID:h\nDTSTART:20260701T100000Z\nDTEND:20260701T110000Z", name="Home"), HOUR)
    assert stream.busy == ["06-04", "06-10", "06-11", "06-18", "06-25", "07-01"]
    stream.read("work.ics", export(ONCE), 2 * HOUR)
    assert stream.busy == ["06-10", "07-01"]


def test_older_export_retracts_nothing() -> None:
    stream = make_stream(ONCE, WEEKLY)
    stream.read("work.ics", export(ONCE), -HOUR)
    assert stream.busy == ["06-04", "06-10", "06-11", "06-18", "06-25"]


def test_cancellation_is_idempotent() -> None:
    stream = make_stream(ONCE)
    for _ in range(2):
        stream.read("invite.ics", message(ONCE), HOUR)
    assert len(select(stream.stored, Retracted)) == 1


def test_list_cancelled_series() -> None:
    off = "UID:w\nSTATUS:CANCELLED\nRECURRENCE-ID:20260611T190000Z\nDTSTART:20260611T190000Z"
    document = parse_file("c.ics", calendar(ONCE, WEEKLY, off), make_parse_options())
    assert list_cancelled_series(document) == ("event:w",)
