"""Recurrence rules, and the parsers of times, prices and durations."""

from datetime import date, time
from zoneinfo import ZoneInfo

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from pydantic import ValidationError

from offline.text.durations import parse_minutes
from offline.text.prices import parse_prices
from offline.text.times import parse_times
from parley.description import describe_recurrence
from parley.schedule import Interval, Recurrence, expand, span_days

BERLIN = ZoneInfo("Europe/Berlin")
MONDAY = date(2026, 6, 1)
FORTNIGHTLY = "FREQ=WEEKLY;INTERVAL=2;BYDAY=SA"


def june(first: int, last: int) -> Interval:
    return span_days(date(2026, 6, first), date(2026, 6, last), BERLIN)


def test_a_rule_counts_from_its_first_day_until_its_last() -> None:
    rule = Recurrence(rrule=FORTNIGHTLY, first_day=date(2026, 5, 30), last_day=date(2026, 6, 26))
    assert expand(rule, june(1, 30), BERLIN) == [june(13, 13)]


def test_a_rule_without_its_first_day_is_unknown_only_where_it_could_apply() -> None:
    assert expand(Recurrence(rrule=FORTNIGHTLY), june(6, 6), BERLIN) is None
    assert expand(Recurrence(rrule=FORTNIGHTLY), june(7, 12), BERLIN) == []
    assert expand(Recurrence(rrule="FREQ=MONTHLY"), june(7, 7), BERLIN) is None


def test_a_day_of_the_month_is_put_into_words() -> None:
    assert describe_recurrence(Recurrence(rrule="FREQ=MONTHLY;BYMONTHDAY=1")) == "every month on day 1"


def test_a_night_shift_reaches_into_the_next_day() -> None:
    shift = Recurrence(rrule="FREQ=WEEKLY;BYDAY=FR", start_time=time(22), end_time=time(6))
    [found] = expand(shift, june(6, 6), BERLIN) or []
    assert (found.start.hour, found.end.hour) == (0, 6)


def test_local_hours_hold_across_a_change_of_the_clocks() -> None:
    daily = Recurrence(rrule="FREQ=DAILY", start_time=time(9), end_time=time(10))
    found = expand(daily, span_days(date(2026, 3, 28), date(2026, 3, 29), BERLIN), BERLIN) or []
    assert [f"{interval.start:%H%z}" for interval in found] == ["09+0100", "09+0200"]


def test_a_window_of_decades_is_not_expanded() -> None:
    assert expand(Recurrence(rrule="FREQ=DAILY"), span_days(MONDAY, date(2100, 1, 1), BERLIN), BERLIN) is None


@pytest.mark.parametrize(
    "rule",
    [
        "Mondays",
        "FREQ=SECONDLY",
        "FREQ=DAILY;BYHOUR=9",
        "FREQ=DAILY;INTERVAL=0",
        "FREQ=WEEKLY;BYDAY=XX",
        "FREQ=YEARLY;BYMONTH=2;BYMONTHDAY=30",
    ],
)
def test_a_rule_that_selects_no_days_is_refused(rule: str) -> None:
    with pytest.raises(ValidationError, match="`rrule`"):
        Recurrence(rrule=rule)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("weekdays 9-5", [("WEEKLY;BYDAY=MO,TU,WE,TH,FR", time(9), time(17))]),
        ("before 10am", [("DAILY", None, time(10))]),
        ("every other Saturday", [("WEEKLY;INTERVAL=2;BYDAY=SA", None, None)]),
        ("the last Monday of the month", [("MONTHLY;BYDAY=-1MO", None, None)]),
        ("weekdays except Friday", [("WEEKLY;BYDAY=MO,TU,WE,TH", None, None)]),
        ("Monday and Friday afternoons", [("WEEKLY;BYDAY=MO,FR", time(12), time(18))]),
        ("Mondays after 3pm and Fridays", [("WEEKLY;BYDAY=MO", time(15), None), ("WEEKLY;BYDAY=FR", None, None)]),
    ],
)
def test_repeating_times_are_parsed(text: str, expected: list[tuple[str, time | None, time | None]]) -> None:
    rules = tuple(Recurrence(rrule=f"FREQ={rule}", start_time=start, end_time=end) for rule, start, end in expected)
    assert parse_times(text, MONDAY, BERLIN) == ((), rules, "")


@pytest.mark.parametrize(
    ("text", "first", "last"), [("8 to 20 June", 8, 20), ("the next three weeks", 2, 22), ("until 5 June", 1, 5)]
)
def test_dates_are_parsed_and_other_words_are_left(text: str, first: int, last: int) -> None:
    assert parse_times(f"Away {text}", MONDAY, BERLIN) == ((june(first, last),), (), "away")


def test_words_that_only_look_like_times_are_left() -> None:
    assert parse_times("sun terrace, 20 eur per night", MONDAY, BERLIN) == ((), (), "sun terrace, 20 eur per night")


PIECES = "0 1 24 31 1900 2199 june from until before after at to - , and except every other friday pm 24:00 night weeks"


@settings(deadline=None)
@given(st.lists(st.sampled_from(PIECES.split()), max_size=9).map(" ".join))
def test_whatever_is_parsed_expands_inside_the_window(text: str) -> None:
    window = june(3, 20)
    for rule in parse_times(text, MONDAY, BERLIN).recurrences:
        assert all(
            window.start <= interval.start < interval.end <= window.end
            for interval in expand(rule, window, BERLIN) or []
        )


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("19:00, £12.50pp", [(12.5, "GBP", "person")]),
        ("1.200 Euro total, or €40 per person per night", [(1200, "EUR", "group"), (40, "EUR", "night")]),
        ("20-30 kr", [(20, None, None), (30, None, None)]),
        ("Room 5 €30", [(30, "EUR", None)]),
        ("3 European cities, 12 km", []),
    ],
)
def test_prices_are_parsed(text: str, expected: list[tuple[float, str | None, str | None]]) -> None:
    assert [(price.amount, price.currency, price.per) for price in parse_prices(text)] == expected


@pytest.mark.parametrize(
    ("text", "minutes"),
    [("1.5 h", 90), ("2h30", 150), ("an hour and a half", 90), ("half an hour", 30), ("€26 an hour", None)],
)
def test_durations_are_parsed(text: str, minutes: int | None) -> None:
    assert parse_minutes(text) == minutes


@pytest.mark.parametrize(
    "rule", ["MONTHLY;BYDAY=20MO,1TU", "YEARLY;BYMONTH=1,12;BYDAY=+9MO,1TU", "DAILY;BYMONTH=2;BYSETPOS=1,2,3"]
)
def test_a_rule_that_would_fail_or_stall_only_when_expanded_is_refused(rule: str) -> None:
    with pytest.raises(ValidationError, match="`rrule`"):
        Recurrence(rrule=f"FREQ={rule}")
