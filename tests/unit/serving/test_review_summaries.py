"""The review of a large import stays short."""

from copy import replace
from datetime import UTC, datetime, timedelta

from parley.profile.conditions import TextLimit
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.food import Diet
from parley.profile.tastes import Opinion
from parley.profile.values import ProfileValue
from parley.profile.work import Skill
from parley.records import Span
from serving.api.import_review import compare_profiles, merge_notes

FILE = "a" * 64


def build_entry(day: int, value: ProfileValue) -> ProfileEntry:
    at = datetime(2026, 1, 1, tzinfo=UTC) + timedelta(days=day)
    span = Span(document=FILE, start=0, end=1)
    return ProfileEntry(id=str(day), value=value, quote="…", origin="llm", stated_at=at, valid_from=at, span=span)


def test_an_old_diet_is_listed_before_a_hundred_newer_limits() -> None:
    values = [Diet(name="vegan"), *(TextLimit(text=f"Never route {number}") for number in range(100))]
    before = Profile(person="ana", name="Ana")
    after = replace(before, entries=[build_entry(day, value) for day, value in enumerate(values)])
    difference = compare_profiles(before, after, {FILE})
    assert [entry.id for entry in difference.learned[:2]] == ["0", "100"]
    assert difference.totals == ["More hard limits: 76."]


def test_the_examples_come_from_each_category_and_the_rest_is_counted() -> None:
    skills = [Skill(name=f"craft {number}") for number in range(10)]
    views = [Opinion(statement=f"Rule {number} is fair") for number in range(100)]
    before = Profile(person="ana", name="Ana")
    after = replace(before, entries=[build_entry(day, value) for day, value in enumerate([*skills, *views])])
    difference = compare_profiles(before, after, {FILE})
    assert {entry.category for entry in difference.learned} == {"skills", "views"}
    assert difference.totals == ["Also learned: Skills (8), Views and values (97)."]


def test_equal_notes_become_one_line_with_their_total() -> None:
    notes = [(f"{number}.txt", f"Notices were left out: {1000 + number % 2:,}.") for number in range(200)]
    assert merge_notes([*notes, ("a.pdf", "Not read: a picture."), ("b.pdf", "Not read: a picture.")]) == [
        "0.txt, 1.txt and 198 other files: Notices were left out: 200,100.",
        "a.pdf and b.pdf: Not read: a picture.",
    ]
