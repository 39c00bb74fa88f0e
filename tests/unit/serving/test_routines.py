"""What a calendar has every week is on the profile."""

from datetime import UTC, datetime, timedelta

from serving.learning.routines import routines
from tests.unit.actors.cards import card

WINTER = datetime(2026, 3, 19, 19, tzinfo=UTC)


def told(starts: list[datetime], now: datetime = WINTER) -> list[tuple[str, bool]]:
    known = card(busy=[(start, start + timedelta(hours=2)) for start in starts])
    return [(each.object, each.superseded) for each in routines(known, now)]


def test_a_weekly_appointment_is_one_entry_in_local_time_until_its_last_is_over() -> None:
    weekly = [WINTER, WINTER + timedelta(weeks=1), WINTER + timedelta(weeks=2, hours=-1)]  # the clocks change
    assert told(weekly) == [("Thursdays 19:00 to 21:00 (dentist)", False)]
    assert told(weekly, WINTER + timedelta(weeks=3)) == [("Thursdays 19:00 to 21:00 (dentist)", True)]


def test_two_appointments_or_monthly_ones_are_no_routine() -> None:
    assert told([WINTER, WINTER + timedelta(weeks=1)]) == []
    assert told([WINTER - timedelta(weeks=4 * month) for month in (3, 2, 1, 0)]) == []
