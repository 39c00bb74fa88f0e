"""The indexes of a profile find what comparing all pairs would, and its caches go with it."""

import weakref
from copy import replace
from datetime import timedelta
from unittest.mock import Mock

import pytest

from actors.knowing.profile import validity
from actors.knowing.profile.citations import SourceIndex, is_source
from actors.knowing.profile.fold import drop_credential_entries
from actors.knowing.profile.typed_links import share_subject
from parley.profile.tastes import Preference
from parley.records import Evidence, Span
from tests.profiles import NOW, make_entry, make_profile

NEXT_WEEK = NOW + timedelta(days=7)
TEA = Preference(subject="tea", score=1)


def test_entries_on_different_subjects_are_not_compared(monkeypatch: pytest.MonkeyPatch) -> None:
    compare = Mock(wraps=share_subject)
    monkeypatch.setattr(validity, "share_subject", compare)
    entries = [make_entry(replace(TEA, subject=f"tea {number}"), valid_until=NEXT_WEEK) for number in range(20)]

    validity.resolve_entries({entry.id: entry for entry in entries})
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
