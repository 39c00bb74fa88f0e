"""Interval and price arithmetic. 9 January 2027 is a Saturday."""

from datetime import UTC, datetime, timedelta

import pytest

from actors.representing.judging.facts import FactChecker
from parley.options import Expense, Facts, Meeting, Option, make_option
from parley.profile.agenda import check_interval
from parley.profile.entries import Profile
from parley.profile.food import Allergy
from parley.profile.money import PriceLimit
from parley.profile.time import Availability
from parley.schedule import Interval
from tests.profiles import make_entry, make_profile
from tests.unit.rating.fixtures import (
    get_status,
    make_question,
    timed,
)

SATURDAYS = "FREQ=WEEKLY;BYDAY=SA"


def span(day: int, hour: int = 0, hours: int = 24) -> Interval:
    start = datetime(2027, 1, day, hour, tzinfo=UTC)
    return Interval(start=start, end=start + timedelta(hours=hours))


def repeat(rrule: str = SATURDAYS, state: str = "unavailable", **fields: object) -> Availability:
    return Availability.model_validate({"state": state, "recurrences": [{"rrule": rrule} | fields]})


def check(profile: Profile, when: Interval | Option) -> list[str]:
    """Return what code finds in a time or an option: "violated", "unknown", "met", or "open" for the matcher."""
    option = when
    if isinstance(when, Interval):
        option = make_option("Then", Facts(meetings=[Meeting(label="Then", start=when.start, end=when.end)]))
    checker = FactChecker(profile, make_question(), option)
    status = get_status(checker.check())
    return ["open"] if status == "met" and checker.list_open_limits() else [status]


@pytest.mark.parametrize(
    ("value", "when", "status"),
    [
        (repeat(), span(9), "violated"),
        (repeat(), span(10), "met"),
        (repeat(), span(8, hours=72), "violated"),
        (repeat(), span(4, hours=168), "met"),
        (repeat("FREQ=DAILY;BYMONTH=1"), span(4, hours=168), "violated"),
        (repeat(end_time="12:00"), span(9, 11, 2), "violated"),
        (repeat(end_time="12:00"), span(9, 12, 2), "met"),
        (repeat(end_time="12:00"), span(9), "met"),
        (repeat(end_time="17:00"), span(9), "unknown"),
        (repeat(start_time="22:00", end_time="06:00"), span(10, 5, 2), "violated"),
        (repeat(f"{SATURDAYS};INTERVAL=2"), span(9), "unknown"),
        (repeat(f"{SATURDAYS};INTERVAL=2"), span(10), "met"),
        (repeat(f"{SATURDAYS};INTERVAL=2", first_day="2027-01-02"), span(9), "met"),
        (repeat(f"{SATURDAYS};INTERVAL=2", first_day="2027-01-02"), span(16), "violated"),
        (repeat(state="only"), span(9, 18, 2), "met"),
        (repeat(state="only"), span(10), "violated"),
        (repeat(f"{SATURDAYS};INTERVAL=2", "only"), span(9), "unknown"),
        (repeat().model_copy(update={"exceptions": (span(9),)}), span(9), "met"),
        (repeat().model_copy(update={"timezone": "Asia/Tokyo"}), span(8, 18, 2), "violated"),
        (Availability(intervals=(span(9),)), span(4, hours=168), "violated"),
        (Availability(intervals=(span(9),)), span(1, hours=744), "unknown"),
    ],
)
def test_stated_availability(value: Availability, when: Interval, status: str) -> None:
    assert check(make_profile(value), when) == [status]


def test_whole_days_are_the_persons_own() -> None:
    profile = make_profile(repeat(), timezone="America/Los_Angeles")
    assert [check(profile, span(day)) for day in (8, 9, 10)] == [["met"], ["violated"], ["met"]]


def test_entries_apply_only_between_their_validity_dates() -> None:
    dates = {"valid_from": span(5).start, "valid_until": span(12).start}
    profile = make_profile(make_entry(repeat(), **dates), make_entry(Allergy(allergen="egg"), **dates))
    assert [check(profile, span(day)) for day in (2, 9, 16)] == [["met"], ["violated"], ["met"]]


@pytest.mark.parametrize(("rule_status", "status"), [("suggested", "met"), ("confirmed", "unknown")])
def test_a_free_date_is_an_exception_to_a_routine(rule_status: str, status: str) -> None:
    profile = make_profile(
        make_entry(repeat(), status=rule_status), Availability(state="available", intervals=(span(9),))
    )
    assert check(profile, span(9)) + check(profile, span(16)) == [status, "violated"]


def test_a_free_date_from_a_file_only_brings_a_question() -> None:
    free = Availability(state="available", intervals=(span(9),))
    profile = make_profile(repeat(), make_entry(free, span={"document": "diary", "start": 0, "end": 9}))
    assert check(profile, span(9)) == ["unknown"]


@pytest.mark.parametrize(
    ("absence", "status"),
    [(repeat(), "violated"), (repeat("FREQ=WEEKLY;BYDAY=MO"), "met"), (Availability(intervals=(span(16),)), "unknown")],
)
def test_a_series_is_vetoed_only_if_much_of_it_is_missed(absence: Availability, status: str) -> None:
    assert check(make_profile(absence), timed("Choir", span(9, 18).start, repeats=SATURDAYS)) == [status]


def test_a_time_that_was_not_parsed_stays_open() -> None:
    assert check(make_profile(repeat()), make_option("After the harvest")) == ["open"]


@pytest.mark.parametrize(
    ("when", "expected"),
    [
        (span(9, 11, 2), ("busy", ("dentist",))),
        (span(9), ("partly", ("dentist",))),
        (span(10), ("free", ("calendar",))),
        (span(20), ("unknown", ())),
    ],
)
def test_calendars(when: Interval, expected: tuple[object, ...]) -> None:
    profile = make_profile(
        busy=[{"evidence_id": "dentist", "busy": {"title": "Dentist", **span(9, 10, 2).model_dump()}}],
        calendars=[{"evidence_id": "calendar", **span(4, hours=168).model_dump()}],
    )
    assert check_interval(profile, when) == expected
    assert check(profile, when) == (["violated"] if expected[0] == "busy" else ["met"])


@pytest.mark.parametrize("zone", ["America/Los_Angeles", "Pacific/Auckland"])
def test_the_first_and_last_representable_years(zone: str) -> None:
    always = Interval(start=datetime(1, 1, 1, tzinfo=UTC), end=datetime(9999, 12, 31, tzinfo=UTC))
    profile = make_profile(Availability(intervals=(always,)), timezone=zone)
    assert check(profile, always) == check(profile, span(9)) == ["violated"]


@pytest.mark.parametrize(
    ("unit", "prices", "status"),
    [
        ("person", [(30, "EUR", "person")], "met"),
        ("person", [(31, None, None)], "violated"),
        ("person", [(60, "EUR", "group")], "met"),
        ("person", [(62, "EUR", "group")], "violated"),
        ("person", [(20, "EUR", "group"), (25, "EUR", "person")], "violated"),
        ("person", [(20, "GBP", "person")], "open"),
        ("person", [(0, "GBP", "person")], "met"),
        ("person", [(20, "EUR", "night")], "open"),
        ("person", [(40, "EUR", "night")], "violated"),
        ("group", [(20, "EUR", "person")], "violated"),
        ("night", [(90, "EUR", None)], "open"),
        ("night", [(210, "EUR", "week")], "open"),
    ],
)
def test_a_limit_of_30_euros_in_a_group_of_two(unit: str, prices: list[tuple[object, ...]], status: str) -> None:
    limit = PriceLimit.model_validate({"amount": 30, "currency": "EUR", "per": unit})
    stated = [dict(zip(("amount", "currency", "per"), price, strict=True)) for price in prices]
    boat = make_option("Boat", Facts(costs=[Expense(label="Boat", price=price) for price in stated]))
    assert check(make_profile(limit), boat) == [status]


def test_a_confirmed_routine_is_asked_about_for_a_long_trip() -> None:
    profile = make_profile(make_entry(repeat(), status="confirmed"))
    assert [check(profile, span(4, hours=24 * days)) for days in (5, 7, 31)] == [["met"], ["unknown"], ["met"]]


@pytest.mark.parametrize("amount", ["1e-9999999", "0e-9999999"])
def test_an_amount_cannot_be_written_out_to_millions_of_digits(amount: str) -> None:
    assert len(f"{PriceLimit.model_validate({'amount': amount}).amount:f}") < 10
