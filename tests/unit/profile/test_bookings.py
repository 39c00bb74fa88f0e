"""Bookings and their calendar copies in a profile."""

import pytest

from actors.knowing.profile.fold import ProfileFold
from parley.events.imports import CalendarCovered
from parley.events.twin import TwinEvent
from parley.journal import StoredEvent
from parley.profile.calendars import derive_event_uid
from tests.fakes.events import make_appointment, make_time_booked

UID = derive_event_uid("room", 1)
TIME = {"start": "2026-06-12T10:00:00Z", "end": "2026-06-12T11:00:00Z"}
BOOKING = {"room": "room", "project": "work", "title": "Layoffs", "slots": [TIME], "uids": [UID]}
EXCHANGE_ID = "040000008200E00074C5B7101A82E008" + b"vCal-Uid\x01\0\0\0".hex() + UID.encode().hex() + "00"


def fold_with_booking(other: TwinEvent) -> ProfileFold:
    fold = ProfileFold("ana", "Ana", "UTC")
    times = dict.fromkeys(("occurred_at", "recorded_at"), TIME["start"])
    events = [make_time_booked(**BOOKING), other]
    fold.read(
        StoredEvent(stream="twin/ana", key=event.kind, event=event, version=version, transaction_id="t", **times)
        for version, event in enumerate(events, 1)
    )
    return fold


@pytest.mark.parametrize(
    ("uid", "count"),
    [(UID, 1), (UID.upper(), 1), (f"{UID}@example.org", 1), (EXCHANGE_ID, 1), (derive_event_uid("x", 1), 2)],
)
def test_copy_is_recognised_by_its_uid(uid: str, count: int) -> None:
    fold = fold_with_booking(make_appointment(f"event:{uid}:2026-06-12T10:00:00+00:00", title="Renamed", **TIME))
    assert len(fold.profile.busy) == count


def test_guest_sees_only_the_time_and_only_beside_a_shared_calendar() -> None:
    fold = fold_with_booking(CalendarCovered(project="choir", **TIME))
    assert [appointment.busy.title for appointment in fold.build_shared_profile(frozenset({"choir"})).busy] == [""]
    assert fold.build_shared_profile(frozenset({"work", "club"})).busy == ()
