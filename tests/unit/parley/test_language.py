"""Parsing of dates, weekdays and hours in every locale."""

from datetime import date
from pathlib import Path

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from ingestion.parsers.dates.date_forms import MissingYear
from ingestion.parsers.dates.weekdays import find_weekdays
from offline.text.temporal.dates import take_dates
from offline.text.times import parse_time_pattern
from parley.schedule import DateRange
from parley.text import locale
from parley.text.locale import parse_month
from parley.text.words import fold_text

MONDAY = date(2026, 6, 1)


def days(first: str, last: str = "") -> DateRange:
    return DateRange(date.fromisoformat(first), date.fromisoformat(last or first))


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("12 june", days("2026-06-12")),
        ("am 12. juni", days("2026-06-12")),
        ("12.6.", days("2026-06-12")),
        ("12.-19. juni", days("2026-06-12", "2026-06-19")),
        ("vom 28. juni bis zum 3. juli", days("2026-06-28", "2026-07-03")),
        ("zwischen dem 5. und 12. juni", days("2026-06-05", "2026-06-12")),
        ("between 5 and 12 june", days("2026-06-05", "2026-06-12")),
        ("20 december to 5 january", days("2026-12-20", "2027-01-05")),
        ("28 december to 3 january 2028", days("2027-12-28", "2028-01-03")),
        ("anfang juli", days("2026-07-01", "2026-07-10")),
        ("ende märz", days("2027-03-20", "2027-03-31")),
        ("nächstes wochenende", days("2026-06-13", "2026-06-14")),
        ("next weekend", days("2026-06-13", "2026-06-14")),
        ("übermorgen", days("2026-06-03")),
        ("in den nächsten 10 tagen", days("2026-06-02", "2026-06-11")),
        ("the last friday in august", days("2026-08-28")),
        ("thursday the 11th", days("2026-06-11")),
        ("samstag, den 11.", days("2026-07-11")),
        ("friday 31st to sunday 2nd", days("2026-07-31", "2026-08-02")),
        ("the week of 17 june", days("2026-06-15", "2026-06-21")),
        ("vor dem 20. juni", DateRange(date.min, date(2026, 6, 19))),
        ("ab 5. juni", DateRange(date(2026, 6, 5), date.max)),
    ],
)
def test_dates_parse_as_written_and_folded(text: str, expected: DateRange) -> None:
    assert take_dates(text, MONDAY)[0] == [expected]
    assert take_dates(fold_text(text), MONDAY)[0] == [expected]


def test_listed_days_share_the_following_month() -> None:
    named, rest = take_dates("4, 11 and 18 july or 2. august", MONDAY)
    assert sorted(named) == [days("2026-07-04"), days("2026-07-11"), days("2026-07-18"), days("2026-08-02")]
    assert not any(letter.isdigit() for letter in rest)


@pytest.mark.parametrize(
    ("missing_year", "year"), [("next", 2027), ("near", 2026), ("latest", 2026)], ids=["next", "near", "latest"]
)
def test_missing_year_policy(missing_year: MissingYear, year: int) -> None:
    assert take_dates("3 may", MONDAY, missing_year)[0] == [days(f"{year}-05-03")]


def test_latest_policy_uses_previous_year() -> None:
    assert take_dates("3 december", MONDAY, "latest")[0] == [days("2025-12-03")]


@pytest.mark.parametrize(
    "text", ["when may we meet?", "31 february", "3 marketing people", "june 99", "monday 8.30", "0000-13-45"]
)
def test_non_dates_are_ignored(text: str) -> None:
    assert take_dates(text, MONDAY)[0] == []


PIECES = (
    "1 31 99 0000 9999 2026 in of may june juni dezember next week the first last to bis - . / between and 12.12. "
    "until 9999-12-31 0001-01-01 winter nächsten 999 tagen months"
)


@settings(deadline=None, max_examples=300)
@given(st.lists(st.sampled_from(PIECES.split(" ")), max_size=9))
def test_arbitrary_words_never_give_a_reversed_range(words: list[str]) -> None:
    for missing_year in ("next", "near", "latest"):
        for span in take_dates(" ".join(words), MONDAY, missing_year)[0]:
            assert span.first <= span.last


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("saturdays", {5}),
        ("samstags und sonntags", {5, 6}),
        ("monday to thursday", {0, 1, 2, 3}),
        ("fri-mon", {4, 5, 6, 0}),
        ("montag bis mittwoch", {0, 1, 2}),
        ("unter der woche", {0, 1, 2, 3, 4}),
        ("a sunny day", set[int]()),
    ],
)
def test_weekdays_are_read_in_every_language(text: str, expected: set[int]) -> None:
    assert find_weekdays(text) == expected


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("before 10 am", [(0, 600)]),
        ("vor 10 uhr", [(0, 600)]),
        ("nach 18 uhr", [(1080, 1440)]),
        ("18:00-20:30", [(1080, 1230)]),
        ("zwischen 9 und 11 uhr", [(540, 660)]),
        ("9-11 pm", [(1260, 1380)]),
        ("early mornings", [(300, 540)]),
        ("morgens und abends", [(300, 720), (1050, 1410)]),
        ("two people", []),
        ("samstag morgen", [(300, 720)]),
        ("after 6", [(1080, 1440)]),
        ("before 7", [(0, 420)]),
        ("ab 7 uhr", [(420, 1440)]),
        ("9.30 uhr", [(570, 630)]),
        ("sat 10-2", [(600, 840)]),
        ("7 pm to 4 am", [(1140, 1680)]),
        ("from 12 euros", []),
        ("3 to 5", []),
    ],
)
def test_hours_are_read_in_every_language(text: str, expected: list[tuple[int, int]]) -> None:
    assert list(parse_time_pattern(text, MONDAY, minutes=60).hours) == expected


def test_month_prefixes() -> None:
    assert [parse_month(name) for name in ("Mär", "Sept.", "Dezember", "Oct", "ma", "Foo")] == [
        3,
        9,
        12,
        10,
        None,
        None,
    ]


def test_invalid_locale_error_names_the_file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "xx.toml").write_text('code = "xx"\nmonths = ["one"]')
    monkeypatch.setattr(locale, "FOLDER", tmp_path)
    locale.load_locales.cache_clear()
    try:
        with pytest.raises(ValueError, match=r"xx\.toml"):
            locale.load_locales()
    finally:
        locale.load_locales.cache_clear()
