"""Bookings and their calendar copies in a profile."""

from typing import Any

import pytest

from actors.profile.fold import ProfileFold
from parley.journal import Episode
from parley.profile.bookings import derive_event_uid

UID = derive_event_uid("room", "when", 1)
TIME = {"start": "2026-06-12T10:00:00Z", "end": "2026-06-12T11:00:00Z"}
BOOKING = {"room": "room", "project": "work", "title": "Layoffs", "slots": [TIME], "uids": [UID]}
EXCHANGE_ID = "040000008200E00074C5B7101A82E008" + b"vCal-Uid\x01\0\0\0".hex() + UID.encode().hex() + "00"


def fold_with_booking(kind: str, payload: dict[str, Any]) -> ProfileFold:
    fold, times = ProfileFold("ana", "Ana", "UTC"), dict.fromkeys(("occurred_at", "recorded_at"), TIME["start"])
    events = [("booking", BOOKING | {"room_version": 1, "checked_version": 0}), (kind, TIME | payload)]
    fold.read(
        Episode(stream="twin/ana", kind=name, key=name, payload=data, version=version, transaction_id="t", **times)
        for version, (name, data) in enumerate(events, 1)
    )
    return fold


@pytest.mark.parametrize(
    ("uid", "count"),
    [(UID, 1), (UID.upper(), 1), (f"{UID}@example.org", 1), (EXCHANGE_ID, 1), (derive_event_uid("x", "when", 1), 2)],
)
def test_copy_is_recognised_by_its_uid(uid: str, count: int) -> None:
    fold = fold_with_booking("busy", {"title": "Renamed", "item": f"event:{uid}:2026-06-12T10:00:00+00:00"})
    assert len(fold.profile.busy) == count


def test_guest_sees_only_the_time_and_only_beside_a_shared_calendar() -> None:
    fold = fold_with_booking("calendar", {"project": "choir"})
    assert [each.busy.title for each in fold.build_shared_profile(frozenset({"choir"})).busy] == [""]
    assert fold.build_shared_profile(frozenset({"work", "club"})).busy == ()
