"""Several days from the dates of a text, for an option's label and for somebody's absence; sums in words."""

from datetime import date, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from actors.matching.availability import span_of
from actors.matching.times import TimePattern, absence
from negotiation.framing.asks import ListItem
from negotiation.framing.times import Setting, spans_of
from parley.ballots import Candidate
from parley.language.amounts import PRICE, prices_in
from parley.language.numerals import in_digits
from parley.language.temporal.dates import Days, read_days
from parley.language.temporal.phrases import times_in

TODAY, UTC = date(2026, 2, 10), ZoneInfo("UTC")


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
        ("Thu 5 March 7pm to Sun 8 March 11am", 5, 8),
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
def test_an_option_has_all_its_days_whether_it_is_given_or_asked(label: str, first: int, last: int) -> None:
    days = [(march(day), march(day) + timedelta(days=1)) for day in range(first, last + 1)]
    assert list(span_of(Candidate(id="a", label=label), UTC, TODAY)) == days
    assert spans_of([ListItem(label)], Setting("", TODAY, "UTC")) == [(days[0][0], days[-1][1])]


@pytest.mark.parametrize(
    ("label", "start", "end"),
    [
        ("Sat 7 March 9pm to Sun 8 March 2am", march(7, 21), march(8, 2)),
        ("three hours from 2pm on 4 March", march(4, 14), march(4, 17)),
        ("Room 12, 4 March, 10-12", march(4, 10), march(4, 12)),
    ],
)
def test_a_number_that_counts_is_no_hour_and_a_night_out_no_two_days(
    label: str, start: datetime, end: datetime
) -> None:
    assert spans_of([ListItem(label)], Setting("", TODAY, "UTC")) == [(start, end)]


@pytest.mark.parametrize(
    "text", ["twice a week starting 4 march", "in two weeks on 4 march", "4 march, 3 days before it", "8/10, 4 march"]
)
def test_how_often_and_how_far_off_is_not_how_long(text: str) -> None:
    assert read_days(text, TODAY)[0] == [Days(date(2026, 3, 4), date(2026, 3, 4))]


def test_an_hour_before_the_next_date_is_no_listed_day() -> None:
    assert [each.first.day for each in read_days("fri 6 march 11 to 2, sat 7 march", TODAY)[0]] == [6, 7]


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
def test_an_absence_lasts_as_long_as_its_sentence_says(sentence: str, last: int) -> None:
    [when] = times_in(sentence)
    assert absence(when.text, sentence, TODAY) == (TimePattern(dates=(Days(date(2026, 3, 2), date(2026, 3, last)),)),)


@pytest.mark.parametrize(
    ("said", "meant"),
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
def test_a_sum_is_read_whole_or_not_at_all(said: str, meant: list[int]) -> None:
    assert [each.value for price in PRICE.findall(in_digits(said)) for each in prices_in(price)] == meant


def test_a_grand_is_a_thousand_only_where_it_is_counted() -> None:
    assert in_digits("three grand for a grand piano, that's grand") == "3000 for a grand piano, that's grand"


def test_an_option_has_its_price_also_in_words() -> None:
    assert prices_in("Rome for two nights, Two hundred and fifty euros") == prices_in("Rome, €250")


@pytest.mark.parametrize(("weeks", "first", "last"), [("first two", 1, 14), ("last 3", 11, 31)])
def test_some_weeks_of_a_month_are_not_all_of_it(weeks: str, first: int, last: int) -> None:
    [away] = absence("march", f"I'm away the {weeks} weeks of March.", TODAY)
    assert away.dates == (Days(date(2026, 3, first), date(2026, 3, last)),)
