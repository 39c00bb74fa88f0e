"""What a calendar has every week is on the profile."""

from datetime import UTC, datetime, timedelta

import pytest

from actors.card.card import CardFold
from actors.card.corrections import correction_drafts
from actors.matching.availability import availability
from parley.errors import RequestError
from scenarios.simulation.card_twin import read_files
from scenarios.simulation.sitting import recorded
from serving.learning.routines import routines
from tests.unit.actors.cards import candidate, card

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


def with_a_calendar(title: str, note: str) -> CardFold:
    event = f"UID:1\nDTSTART:20260108T190000Z\nDTEND:20260108T210000Z\nRRULE:FREQ=WEEKLY\nSUMMARY:{title}"
    calendar = f"BEGIN:VCALENDAR\nVERSION:2.0\nBEGIN:VEVENT\n{event}\nEND:VEVENT\nEND:VCALENDAR\n"
    drafts = read_files("ana", {"week.ics": calendar.encode(), "note.txt": note.encode()}, WINTER)
    fold = CardFold("ana", "Ana", "UTC")
    fold.read(recorded(each, WINTER, at) for at, each in enumerate(drafts, start=1))
    return fold


@pytest.mark.parametrize(
    ("title", "note", "over"),
    [
        ("Choir", "1 March 2026\n\nI quit the choir.", True),
        ("Choir", "1 March 2026\n\nI've stopped going to choir on Thursdays.", True),
        ("Choir", "1 March 2026\n\nThursday choir has finished for good.", True),
        ("Choir", "I quit the choir.", False),
        ("Choir", "1 March 2025\n\nI quit the choir.", False),
        ("Choir", "1 March 2026\n\nI quit the Monday choir.", False),
        ("Choir", "1 March 2026\n\nChoir has moved from Thursday to Friday.", False),
        ("Choir", "1 March 2026\n\nMy sister quit the choir.", False),
        ("Choir", "1 March 2026\n\nI quit the choir.\n\n9 March 2026\n\nI love the choir.", False),
        ("Dialysis", "1 March 2026\n\nI quit the Thursday choir.", False),
        ("Stop smoking group", "1 March 2026\n\nI gave up smoking.", False),
    ],
)
def test_a_series_that_was_quit_is_over_on_the_profile_and_in_rooms(title: str, note: str, over: bool) -> None:
    fold = with_a_calendar(title, note)
    assert [each.superseded for each in routines(fold.card, WINTER)] == [over]
    next_week = candidate("Dinner", WINTER + timedelta(weeks=1))
    assert availability(fold.open_card, next_week, WINTER.date()).status == ("unknown" if over else "busy")


def test_a_single_reunion_does_not_keep_a_routine_going() -> None:
    starts = [WINTER + timedelta(weeks=week) for week in (-9, -8, -7, 1)]
    assert told(starts) == [("Thursdays 19:00 to 21:00 (dentist)", True)]


def test_who_corrects_a_routine_is_sent_to_their_calendar() -> None:
    fold = with_a_calendar("Choir", "Rain.")
    [routine] = routines(fold.card, WINTER)
    with pytest.raises(RequestError, match="appointment"):
        correction_drafts(fold, routine.id, "not_me", "key", WINTER)
