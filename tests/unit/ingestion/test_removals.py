"""Retraction of cancelled and missing calendar events."""

import asyncio
import hashlib
import re
from collections.abc import Sequence, Set
from datetime import UTC, timedelta
from itertools import permutations
from typing import cast

import pytest

from actors.knowing.profile.fold import ProfileFold
from ingestion.events.appointments import build_appointment_events
from ingestion.events.normalise import build_document_events
from ingestion.events.upload import UploadContext
from ingestion.events.versions import collect_retracted_ids, get_file_hash
from ingestion.parsers.calendars.ics import LIVE_HEADER
from ingestion.parsers.registry import parse_file
from ingestion.replacements.newer import Replacement
from memory.journal.file_queries import FileQueries
from parley.events.imports import AppointmentImported, DocumentImported
from parley.events.twin import Retracted
from parley.journal import NewEvent, StoredEvent, select
from parley.profile.extraction import Author
from parley.settings import REPOSITORY
from tests.unit.ingestion.calendar_versions import AUDIT, BOARD, CLASS, DINNER, export, fetch, meet, stamped
from tests.unit.parsers.builders import NOW, calendar, make_parse_options

ANA = Author(uid="ana", name="Ana", timezone="Europe/Lisbon")
HOUR = timedelta(hours=1)
ONCE = "UID:once\nSUMMARY:Dinner\nDTSTART:20260610T190000Z\nDTEND:20260610T210000Z"
WEEKLY = "UID:w\nSUMMARY:Choir\nDTSTART:20260604T190000Z\nDTEND:20260604T210000Z\nRRULE:FREQ=WEEKLY;COUNT=4"


class Stream:
    """An in-memory version of the pipeline's calendar import."""

    def __init__(self) -> None:
        self.stored: list[StoredEvent] = []

    def read(self, name: str, data: bytes, after: timedelta = timedelta(0)) -> None:
        at = NOW + after
        sha256 = hashlib.sha256(data).hexdigest()
        document = parse_file(name, data, make_parse_options(now=at))
        upload = UploadContext(person=ANA, sha256=sha256, name=name, size=len(data), uploaded_at=at)
        self._append(build_appointment_events(document, upload))
        self._append(
            build_document_events(document, upload, lambda text: [x.span() for x in re.finditer(r"\S+", text)])
        )
        replacement = Replacement(cast(FileQueries, self), upload)
        asyncio.run(replacement.compare_calendars())
        self._append(replacement.events)

    async def list_calendars(self) -> set[str]:
        hidden = collect_retracted_ids(self.stored)
        return {file.event.sha256 for file in select(self.stored, DocumentImported) if str(file.id) not in hidden}

    async def find_notes(self, _: str) -> set[str]:
        return await self.list_calendars()

    async def read_files(self, files: Set[str]) -> list[StoredEvent]:
        of_files = [stored for stored in self.stored if get_file_hash(stored.event) in files]
        return [*of_files, *select(self.stored, AppointmentImported)]

    async def read_rulings(self, _: object) -> Sequence[StoredEvent]:
        return select(self.stored, Retracted)

    async def read_claims(self, **_: object) -> list[StoredEvent]:
        return []

    async def find_shared_copies(self, _: object) -> list[StoredEvent]:
        return []

    def _append(self, events: Sequence[NewEvent]) -> None:
        for new in events:
            if all(stored.key != new.key for stored in self.stored):
                self.stored.append(new.to_stored(version=len(self.stored) + 1, recorded_at=NOW, transaction_id="t"))

    @property
    def busy(self) -> list[str]:
        """The dates of the profile's certain appointments."""
        fold = ProfileFold(ANA.uid, ANA.name, ANA.timezone)
        fold.read(self.stored)
        return [
            f"{appointment.busy.start.astimezone(UTC):%m-%d}"
            for appointment in fold.profile.busy
            if not appointment.busy.unsure
        ]


def message(event: str, method: str = "CANCEL") -> bytes:
    return calendar(event).replace(b"VERSION:2.0", f"VERSION:2.0\r\nMETHOD:{method}".encode())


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
    stream = Stream()
    stream.read("invite.ics", message(ONCE), -HOUR)
    stream.read("work.ics", export(ONCE))
    assert stream.busy == ["06-10"]


def test_override_survives_series_cancellation() -> None:
    stream = make_stream(f"{WEEKLY}\nDTSTAMP:20260501T080000Z")
    kept = "UID:w\nSUMMARY:Choir\nLAST-MODIFIED:20260502T080000Z\n"
    kept += "RECURRENCE-ID:20260611T190000Z\nDTSTART:20260612T190000Z\nDTEND:20260612T210000Z"
    stream.read("work.ics", export(WEEKLY + "\nSTATUS:CANCELLED", kept), HOUR)
    assert stream.busy == ["06-12"]


def test_cancellation_is_idempotent() -> None:
    stream = make_stream(ONCE)
    for _ in range(2):
        stream.read("invite.ics", message(ONCE), HOUR)
    assert len(select(stream.stored, Retracted)) == 1


def read_all(*files: bytes) -> Stream:
    stream = Stream()
    for data in files:
        stream.read("calendar.ics", data)
    return stream


INVITED = meet("Launch", 20, "ORGANIZER:mailto:ben@example.org")
CLIPPED = "Work\r\nX-CLIPSTART:20260611T000000Z\r\nX-CLIPEND:20260614T000000Z"


@pytest.mark.parametrize(
    ("newer", "days"),
    [
        pytest.param(stamped(2, AUDIT, CLASS, DINNER), "10 12 13", id="deleted"),
        pytest.param(stamped(2, meet("Audit", 15), BOARD, CLASS, DINNER), "11 12 13 15", id="moved"),
        pytest.param(stamped(2, BOARD, CLASS, name=CLIPPED), "10 11 12", id="stated range"),
        pytest.param(stamped(2, AUDIT, CLASS), "10 12 13", id="shorter period"),
        pytest.param(stamped(2, BOARD, CLASS, DINNER), "10 11 12 13", id="later start"),
        pytest.param(stamped(2, AUDIT, BOARD, WEEKLY), "04 10 11 11 12 13 18 25", id="series outlasts range"),
        pytest.param(stamped(2, DINNER), "10 11 12 13", id="one event"),
        pytest.param(export(), "10 11 12 13", id="empty"),
        pytest.param(stamped(2, AUDIT, meet("Yoga", 16)), "10 11 12 13 16", id="one in common"),
        pytest.param(stamped(2, meet("Yoga", 16), AUDIT, name="Home"), "10 11 12 13 16", id="other calendar"),
        pytest.param(stamped(2, AUDIT, CLASS, DINNER).removesuffix(b"END:VCALENDAR\r\n"), "10 11 12 13", id="cut off"),
        pytest.param(stamped(2, AUDIT, BOARD.replace("T11", "Tx"), CLASS, DINNER), "10 11 12 13", id="unreadable"),
    ],
)
def test_export_removes_only_what_it_shows_to_be_gone(newer: bytes, days: str) -> None:
    earlier = stamped(1, AUDIT, BOARD, CLASS, DINNER)
    stream = read_all(earlier, newer)
    assert stream.busy == read_all(newer, earlier).busy == [f"06-{day}" for day in days.split()]


@pytest.mark.parametrize("newer", [stamped(1, AUDIT, CLASS, DINNER), export(AUDIT, CLASS, DINNER)])
def test_without_a_later_stamp_the_later_upload_of_a_name_holds(newer: bytes) -> None:
    assert read_all(stamped(1, AUDIT, BOARD, CLASS, DINNER), newer).busy == ["06-10", "06-12", "06-13"]


def test_google_export_has_no_later_start() -> None:
    exports = stamped(1, AUDIT, BOARD, CLASS), stamped(2, BOARD, CLASS)
    stream = read_all(*(export.replace(b"PRODID:", b"PRODID:-//Google Inc//") for export in exports))
    assert stream.busy == ["06-11", "06-12"]


@pytest.mark.parametrize(
    ("series", "days"), [([], "10 13"), ([f"{WEEKLY}\nEXDATE:20260618T190000Z"], "04 10 11 13 25")]
)
def test_change_of_a_series_holds_beyond_the_single_events(series: list[str], days: str) -> None:
    stream = read_all(stamped(1, AUDIT, DINNER, WEEKLY), stamped(2, AUDIT, DINNER, *series))
    assert stream.busy == [f"06-{day}" for day in days.split()]


def test_event_that_moves_back_holds_in_any_order() -> None:
    exports = [stamped(number, meet("Audit", day), DINNER) for number, day in enumerate([10, 11, 10], 1)]
    for order in permutations(exports):
        assert read_all(*order).busy == ["06-10", "06-13"]


def test_outdated_invitation_that_arrives_late_is_not_busy() -> None:
    first, moved = (meet("Audit", day, f"LAST-MODIFIED:202605{day}T080000Z") for day in (10, 11))
    assert read_all(message(moved, "REQUEST"), message(first, "REQUEST")).busy == ["06-11"]


def test_cancellation_outlasts_the_other_changes_in_its_file() -> None:
    def change(day: int, *events: str) -> bytes:
        return stamped(day, *events, name="Work\r\nMETHOD:REQUEST")

    first = change(2, f"{AUDIT}\nSTATUS:CANCELLED", meet("Board", 15))
    stream = read_all(stamped(1, AUDIT, BOARD), first, change(3, meet("Board", 16)))
    assert stream.busy == ["06-16"]
    assert hashlib.sha256(first).hexdigest() in asyncio.run(stream.list_calendars())


def test_invitation_stays_while_another_account_lists_it() -> None:
    last = meet("Yoga", 25)
    stream = read_all(stamped(1, AUDIT, INVITED, last), stamped(2, BOARD, INVITED), stamped(3, AUDIT, last))
    assert stream.busy == ["06-10", "06-11", "06-20", "06-25"]


def test_numbered_uids_do_not_make_two_calendars_one() -> None:
    def number(*events: str) -> list[str]:
        return [re.sub("UID:.*", f"UID:{at}", event) for at, event in enumerate(events)]

    stream = read_all(stamped(1, *number(AUDIT, BOARD)), stamped(2, *number(CLASS, DINNER)))
    assert stream.busy == ["06-10", "06-11", "06-12", "06-13"]


def test_snapshot_replaces_only_its_own_connection() -> None:
    assert read_all(fetch("work", AUDIT, BOARD), fetch("home", BOARD), fetch("work")).busy == ["06-11"]


def test_second_csv_counts_too() -> None:
    stream = Stream()
    header = "Subject,Start Date,Start Time,End Date,End Time"
    for day in (16, 17):
        stream.read("Calendar.csv", f"{header}\nAudit,6/{day}/2026,9:00,6/{day}/2026,17:00".encode())
    assert stream.busy == ["06-16", "06-17"]


def read_reported(*names: str) -> Stream:
    return read_all(*((REPOSITORY / "tests/fixtures/reported" / name).read_bytes() for name in names))


def test_two_outlook_accounts() -> None:
    assert read_reported("outlook-work.ics", "outlook-private.ics").busy == ["01-05", "03-16", "06-20", "06-27"]


def test_older_export() -> None:
    assert read_reported("outlook-work.ics", "outlook-work-june.ics").busy == ["03-16", "06-27"]


@pytest.mark.parametrize(
    ("change", "days"),
    [("DUE;VALUE=DATE:20260615", [15]), ("DUE;VALUE=DATE:20260612\nSTATUS:COMPLETED", []), ("PRIORITY:1", [])],
)
@pytest.mark.parametrize("header", ["BEGIN:VCALENDAR", "BEGIN:VCALENDAR\nX-WR-CALNAME:Tasks", f"{LIVE_HEADER}live-1"])
def test_a_newer_export_moves_or_finishes_a_task(header: str, change: str, days: list[int]) -> None:
    stream = Stream()
    for number, lines in enumerate(["DUE;VALUE=DATE:20260612", change], 1):
        task = f"UID:t\nSUMMARY:Thesis\nLAST-MODIFIED:2026052{number}T080000Z\n{lines}"
        stream.read("tasks.ics", f"{header}\nBEGIN:VTODO\n{task}\nEND:VTODO\nEND:VCALENDAR".encode(), number * HOUR)

    fold = ProfileFold("ana", "Ana", "Europe/Lisbon")
    fold.read(stream.stored)
    assert ([known.busy.start.day for known in fold.profile.deadlines], fold.profile.busy) == (days, ())
