"""Which evenings and foods a whole note rules out: its dates, its lists, and days without their month."""

from datetime import UTC, date, datetime, timedelta

import pytest

from actors.matching.availability import availability
from ingestion.statements.reader import Said, Speaker, Statement, statements
from parley.ballots import Candidate
from parley.language.temporal.written_dates import at_midnight, header_date
from parley.preferences import KnownPreference, PreferenceKind
from tests.unit.actors.cards import NOW, card

pytestmark = pytest.mark.slow


def told(note: str) -> list[Statement]:
    dated = header_date(note, NOW.date())
    said = Said(at=at_midnight(dated or NOW, "UTC"), by="header" if dated else "upload", uploaded=NOW.date())
    return statements(note, Speaker(uid="ana", name="Ana"), said)


def taken(note: str, month: int = 6) -> list[int]:
    known = card(*(KnownPreference(evidence_id=f"e{at}", preference=x.stored()) for at, x in enumerate(told(note))))
    starts = (datetime(2026, month, day, 18, tzinfo=UTC) for day in range(2, 31))
    offered = {x.day: Candidate(id="time", label="time", start=x, end=x + timedelta(hours=2)) for x in starts}
    return [day for day, each in offered.items() if availability(known, each, NOW.date()).status == "busy"]


def refused(note: str) -> list[str]:
    return [each.object for each in told(note) if each.kind is PreferenceKind.DEALBREAKER]


@pytest.mark.parametrize(
    ("note", "days"),
    [
        ("## Away\n- 8-10 June\n- 20 June", [8, 9, 10, 20]),
        ("20 June: away at a wedding\n\nI'm away 8-10 June.", [8, 9, 10, 20]),
        ("Sounds good.\n\nOn 3 May 2025, Tom wrote:\n> Come!\n\nI'm away 8-10 June.", [8, 9, 10]),
        ("20 June\nI'm away 23-25 June.\n\n3 May\nRain.", []),
        ("3 October\nI'm away next week.", []),
        ("## Away\n- 20 December\n\n## Work\nI'm away next week.", [8, 9, 10, 11, 12, 13, 14]),
        ("Fri 20 June\nI'm away 23-25 June.", []),
        ("20 June 2025\nI'm away 23-25 June.", []),
    ],
)
def test_only_a_diary_is_dated_a_year_back_by_a_day_that_begins_a_line(note: str, days: list[int]) -> None:
    assert taken(note) == days


def test_an_absence_does_not_hold_since_its_first_day_of_last_year() -> None:
    assert taken("I will be away from 8 June to 10 June.") == [8, 9, 10]
    assert told("I've been vegan since 8 June.")[0].valid_from.date() == date(2025, 6, 8)


@pytest.mark.parametrize(
    ("note", "foods"),
    [
        ("I am allergic to the following:\n\n1. peanuts\n2. sesame\n3. kiwi", ["peanuts", "sesame", "kiwi"]),
        ("My allergies are:\ncelery\nsesame", ["celery", "sesame"]),
        ("I'm allergic to:\n- celery\n- sesame\nShopping\n- milk", ["celery", "sesame"]),
        ("I'm not allergic to these:\n- celery\n- sesame", []),
        ("My son is allergic to:\n- celery\n- sesame", []),
        ("I need to buy:\n- celery\n- sesame", []),
    ],
)
def test_what_introduces_a_list_holds_for_all_its_items(note: str, foods: list[str]) -> None:
    assert refused(note) == foods


def test_a_listed_day_heads_no_entry() -> None:
    assert taken("I can't make these dates:\n8 June\n12 June") == [8, 12]


def test_half_a_month_is_not_all_of_it() -> None:
    assert taken("I'm away the second half of June.") == list(range(16, 31))


def test_an_allergy_that_is_yet_to_be_checked_is_none() -> None:
    assert refused("I'm allergic to nuts and need to check if I'm allergic to celery.") == ["nuts"]
    assert refused("I'm allergic to celery so I always check if I can eat the soup.") == ["celery"]


@pytest.mark.parametrize(
    ("note", "month", "days"),
    [
        ("I can't do the 8th.", 6, [8]),
        ("I'm away from the 8th to the 10th.", 6, [8, 9, 10]),
        ("I'm free 8 to 12 June, except on the 8th.", 6, [8]),
        ("I can do any day in July except the 8th and 12th.", 7, [8, 12]),
        ("I'm away July 8th, 10th and 12th.", 6, []),
        ("I can't do the 3rd floor.", 6, []),
        ("I can't make Tom's 30th.", 6, []),
        ("I'm away from the 8th, back on the 12th.", 7, []),
        ("I couldn't make the 8th.", 6, []),
    ],
)
def test_a_day_without_its_month_is_of_its_sentences_or_the_next(note: str, month: int, days: list[int]) -> None:
    assert taken(note, month) == days
