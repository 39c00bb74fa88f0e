"""Date ranges in option labels and absences, and amounts."""

from datetime import date, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from negotiation.questions.interface import ParseRequest
from offline.questions.parser import parse_question
from offline.text.prices import parse_prices
from offline.text.temporal.dates import take_dates
from offline.text.times import parse_times
from parley.rooms.requests import ListRequest
from parley.schedule import DateRange, Interval

TODAY = date(2026, 2, 10)
UTC = ZoneInfo("UTC")


def read_label(label: str) -> tuple[datetime, datetime]:
    listed = ListRequest(name="trip", options=(label,))
    request = ParseRequest(question="Which?", lists=(listed,), asked_at=datetime(2026, 2, 10, tzinfo=UTC))
    [meeting] = parse_question(request).options[0].facts.meetings
    return meeting.start, meeting.end


def march(day: int, hour: int = 0) -> datetime:
    return datetime(2026, 3, day, hour, tzinfo=UTC)


@pytest.mark.parametrize(
    ("label", "first", "last"),
    [
        ("Sat/Sun 14/15 March", 14, 15),
        ("Sat 7 + Sun 8 March", 7, 8),
        ("9, 10 and 11 March", 9, 11),
        ("between 2 and 6 March", 2, 6),
        ("Do., 5. März abends bis So., 8. März", 5, 8),
        ("Out 4 March, back 9 March", 4, 9),
        ("Four nights from Monday 9 March", 9, 13),
        ("Weekend of Friday 20 March", 20, 22),
    ],
)
def test_option_date_ranges(label: str, first: int, last: int) -> None:
    assert read_label(label) == (march(first), march(last + 1))


def test_a_number_before_a_date_is_not_a_day() -> None:
    assert read_label("Room 12, 4 March, 10-12") == (march(4, 10), march(4, 12))


@pytest.mark.parametrize(
    "text", ["twice a week starting 4 march", "in two weeks on 4 march", "4 march, 3 days before it", "8/10, 4 march"]
)
def test_frequency_and_offset_are_not_durations(text: str) -> None:
    assert take_dates(text, TODAY)[0] == [DateRange(date(2026, 3, 4), date(2026, 3, 4))]


def test_hour_before_a_date_is_not_a_day() -> None:
    assert [span.first.day for span in take_dates("fri 6 march 11 to 2, sat 7 march", TODAY)[0]] == [6, 7]


@pytest.mark.parametrize(
    ("sentence", "last"),
    [
        ("I'm away for three nights from 2 March.", 5),
        ("I'm abroad the week of 4 March.", 8),
        ("I'm away 2 March for 3 nights.", 5),
    ],
)
def test_absence_durations(sentence: str, last: int) -> None:
    assert parse_times(sentence, TODAY, UTC).intervals == (Interval(start=march(2), end=march(last + 1)),)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("£1.5m", [1_500_000]),
        ("chf 2'400", [2400]),
        ("80,- €", [80]),
        ("3 500 €", [3500]),
        ("two hundred and fifty euros", []),
    ],
)
def test_amount_formats(text: str, expected: list[int]) -> None:
    assert [price.amount for price in parse_prices(text)] == expected


@pytest.mark.parametrize(("weeks", "first", "last"), [("first two", 1, 14), ("last 3", 11, 31)])
def test_first_and_last_weeks_of_a_month(weeks: str, first: int, last: int) -> None:
    [absence] = parse_times(f"I'm away the {weeks} weeks of March.", TODAY, UTC).intervals
    assert absence == Interval(start=march(first), end=march(last) + timedelta(days=1))


@pytest.mark.parametrize(
    ("text", "first", "last"),
    [
        ("fridays from december", date(2026, 12, 1), date.max),
        ("since october", date(2025, 10, 1), date.max),
        ("after march", date(2026, 4, 1), date.max),
        ("until april", date.min, date(2026, 4, 30)),
        ("before april", date.min, date(2026, 3, 31)),
        ("from march to may", date(2026, 3, 1), date(2026, 5, 31)),
        ("between november and march 2027", date(2026, 11, 1), date(2027, 3, 31)),
        ("from 15 march until june", date(2026, 3, 15), date(2026, 6, 30)),
    ],
)
def test_a_month_can_start_or_end_a_period(text: str, first: date, last: date) -> None:
    assert take_dates(text, TODAY)[0] == [DateRange(first, last)]
