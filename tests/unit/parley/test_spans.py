"""Date ranges in option labels and absences, and spelled-out amounts."""

from datetime import date, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from negotiation.shared.parsing.interface import ParseRequest
from offline.questions.parser import parse_question
from offline.text.numerals import digitise_numbers
from offline.text.prices import parse_prices
from offline.text.temporal.dates import take_dates
from offline.text.times import parse_times
from parley.issues.request import IssueRequest, OptionRequest
from parley.schedule import DateRange, Interval

TODAY = date(2026, 2, 10)
UTC = ZoneInfo("UTC")


def read_label(label: str) -> tuple[datetime | None, datetime | None]:
    issue = IssueRequest(name="trip", options=(OptionRequest(label=label),))
    request = ParseRequest(question="Which?", issues=(issue,), asked_at=datetime(2026, 2, 10, tzinfo=UTC))
    [option] = parse_question(request).issues[0].candidates
    return option.start, option.end


def march(day: int, hour: int = 0) -> datetime:
    return datetime(2026, 3, day, hour, tzinfo=UTC)


@pytest.mark.parametrize(
    ("label", "first", "last"),
    [
        ("Sat/Sun 14/15 March", 14, 15),
        ("14./15.3.", 14, 15),
        ("Sat 7 + Sun 8 March", 7, 8),
        ("9, 10 and 11 March", 9, 11),
        ("between 2 and 6 March", 2, 6),
        ("Do., 5. März abends bis So., 8. März", 5, 8),
        ("Out 4 March, back 9 March", 4, 9),
        ("16/03 - 20/03", 16, 20),
        ("Four nights from Monday 9 March", 9, 13),
        ("Malta, 5 nights, leaving 12 March", 12, 17),
        ("10 Tage Rom ab 2.3.", 2, 11),
        ("A fortnight starting 2 March", 2, 15),
        ("20 March (3 nights)", 20, 23),
        ("Sat 21 March, overnight", 21, 22),
        ("w/c 9 March", 9, 15),
        ("Woche vom 16. März", 16, 22),
        ("KW 11", 9, 15),
        ("Weekend of Friday 20 March", 20, 22),
    ],
)
def test_option_date_ranges(label: str, first: int, last: int) -> None:
    assert read_label(label) == (march(first), march(last + 1))


@pytest.mark.parametrize(
    ("label", "start", "end"),
    [
        ("Sat 7 March 9pm to Sun 8 March 2am", march(7, 21), march(8, 2)),
        ("three hours from 2pm on 4 March", march(4, 14), march(4, 17)),
        ("Room 12, 4 March, 10-12", march(4, 10), march(4, 12)),
    ],
)
def test_option_hours(label: str, start: datetime, end: datetime) -> None:
    assert read_label(label) == (start, end)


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
        ("Ich bin ab dem 2. März für zwei Wochen weg.", 15),
        ("I'm abroad the week commencing 2 March.", 8),
        ("I'm away w/c 2 March.", 8),
        ("I'm away w/c Monday 2 March.", 8),
        ("I'm away 2 March for 3 nights.", 5),
    ],
)
def test_absence_durations(sentence: str, last: int) -> None:
    assert parse_times(sentence, TODAY, UTC).intervals == (Interval(start=march(2), end=march(last + 1)),)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("three and a half thousand dollars", [3500]),
        ("viereinhalbtausend euro", [4500]),
        ("1.5 thousand pounds", [1500]),
        ("a couple of thousand euros", [2000]),
        ("4 tsd. euro", [4000]),
        ("eine halbe million franken", [500_000]),
        ("£1.5m", [1_500_000]),
        ("chf 2'400", [2400]),
        ("80,- €", [80]),
        ("3 500 €", [3500]),
        ("a few thousand euros", []),
    ],
)
def test_amount_formats(text: str, expected: list[int]) -> None:
    assert [price.amount for price in parse_prices(text)] == expected


def test_grand_means_thousand_only_as_an_amount() -> None:
    assert digitise_numbers("three grand for a grand piano, that's grand") == "3000 for a grand piano, that's grand"


def test_spelled_out_price() -> None:
    assert parse_prices("Rome for two nights, Two hundred and fifty euros") == parse_prices("Rome, €250")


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


def test_a_search_for_notes_from_a_month_stays_in_that_month() -> None:
    assert take_dates("notes from december", TODAY, "latest")[0] == [DateRange(date(2025, 12, 1), date(2025, 12, 31))]
