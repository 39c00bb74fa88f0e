"""Weekly appointments appear in the profile as routines."""

from datetime import UTC, datetime, timedelta

import pytest

from actors.knowing.profile.corrections import find_entry
from parley.errors import RequestError
from parley.profile.calendars import Busy, KnownBusy
from parley.profile.entries import Profile
from serving.api.profile_view import find_routines
from tests.profiles import make_profile

WINTER = datetime(2026, 3, 19, 19, tzinfo=UTC)


def make_calendar(starts: list[datetime]) -> Profile:
    appointments = [Busy(start=start, end=start + timedelta(hours=2), title="dentist") for start in starts]
    busy = [KnownBusy(evidence_id=str(number), busy=appointment) for number, appointment in enumerate(appointments)]
    return make_profile(busy=busy, timezone="Europe/Lisbon")


def list_routines(starts: list[datetime], now: datetime = WINTER) -> list[tuple[str, bool]]:
    return [(entry.description, entry.superseded) for entry in find_routines(make_calendar(starts), now)]


def test_weekly_appointment_is_one_entry_in_local_time() -> None:
    weekly = [WINTER, WINTER + timedelta(weeks=1), WINTER + timedelta(weeks=2, hours=-1)]  # the clocks change
    assert list_routines(weekly) == [("Busy Thursdays 19:00 to 21:00 (dentist)", False)]
    assert list_routines(weekly, WINTER + timedelta(weeks=3)) == [("Busy Thursdays 19:00 to 21:00 (dentist)", True)]


def test_two_or_monthly_appointments_are_not_a_routine() -> None:
    assert list_routines([WINTER, WINTER + timedelta(weeks=1)]) == []
    assert list_routines([WINTER - timedelta(weeks=4 * month) for month in (3, 2, 1, 0)]) == []


def test_isolated_later_appointment_does_not_extend_a_routine() -> None:
    starts = [WINTER + timedelta(weeks=week) for week in (-9, -8, -7, 1)]
    assert list_routines(starts) == [("Busy Thursdays 19:00 to 21:00 (dentist)", True)]


def test_routine_cannot_be_corrected_in_the_profile() -> None:
    profile = make_calendar([WINTER + timedelta(weeks=week) for week in (-2, -1, 0)])
    [routine] = find_routines(profile, WINTER)
    with pytest.raises(RequestError, match="appointment"):
        find_entry(profile, routine.id)
