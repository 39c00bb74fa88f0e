"""The indexes of a profile find what comparing all pairs would, and its caches go with it."""

import weakref
from datetime import timedelta
from unittest.mock import Mock

import pytest

from actors.profile import validity
from actors.profile.citations import SourceIndex, is_source
from actors.profile.fold import drop_credential_entries
from actors.profile.selection import select_for_project
from actors.profile.validity import ExceptionIndex, stands_in
from parley.profile.entries import CheckedLink
from parley.profile.money import PriceLimit
from parley.profile.scope import Scope
from parley.profile.tastes import Preference
from parley.profile.time import Availability
from parley.profile.work import Capacity
from parley.records import Evidence, Span
from tests.profiles import NOW, make_entry, make_profile

NEXT_WEEK = NOW + timedelta(days=7)
TEA = Preference(subject="tea", score=1)


def only_on(day: str) -> Availability:
    return Availability.model_validate({"state": "only", "recurrences": [{"rrule": f"FREQ=WEEKLY;BYDAY={day}"}]})


def test_every_kind_of_exception_is_found() -> None:
    named = make_entry(Preference(subject="coffee", score=1))
    naming = make_entry(TEA, valid_until=NEXT_WEEK, supersedes=[named.key])
    linked = make_entry(Preference(subject="cola", score=1), links=[CheckedLink(other=naming.id, effect="narrowed")])
    entries = [named, naming, linked]

    budgets = [PriceLimit(amount=20), PriceLimit(amount=60, category="food")]
    hours = [Capacity(amount=5, unit="hours", per="week"), Capacity(amount=30, unit="hours", per="total")]
    for value in (TEA, only_on("MO"), only_on("TU"), *budgets, *hours):
        entries.append(make_entry(value))
        entries.append(make_entry(value, valid_until=NEXT_WEEK))
        entries.append(make_entry(value, scope=Scope(occasion="lunch")))

    index = ExceptionIndex(entries)
    for rule in entries:
        assert index.find(rule) == [entry for entry in entries if stands_in(entry, rule)]


def test_entries_on_different_subjects_are_not_compared(monkeypatch: pytest.MonkeyPatch) -> None:
    compare = Mock(wraps=stands_in)
    monkeypatch.setattr(validity, "stands_in", compare)
    entries = [make_entry(TEA.replace(subject=f"tea {number}"), valid_until=NEXT_WEEK) for number in range(20)]

    select_for_project(make_profile(*entries), "choir")
    assert compare.call_count == len(entries)


def test_the_entries_of_a_text_are_found_across_blocks() -> None:
    ranges = [(0, 10), (1_000, 1_024), (1_020, 1_030), (1_024, 1_025), (500, 5_000), (3_000, 3_010)]
    spans = [None, *(Span(document="diary", start=start, end=end) for start, end in ranges)]
    entries = [make_entry(TEA, span=span, stated_at=NOW) for span in spans]

    index = SourceIndex(entries)
    for span in spans:
        text = Evidence(id="text", source="chat", quote="Tea!", whose="own", span=span, valid_from=NOW)
        assert index.find(text) == [entry for entry in entries if is_source(text, entry)]


def test_what_is_derived_lives_as_long_as_its_profile() -> None:
    profile = make_profile(make_entry(TEA))
    derived = weakref.ref(drop_credential_entries(profile))
    assert derived() is drop_credential_entries(profile)

    del profile
    assert derived() is None
