"""What has to be there: met, contradicted, or not known."""

import pytest

from actors.matching.domains import Domain
from actors.matching.preference_match import Offer, impression
from tests.unit.actors.cards import everything_is_near, said


@pytest.mark.parametrize(
    ("need", "offer", "outcome"),
    [
        ("dogs allowed", "Inn, dogs welcome", "met"),
        ("dogs allowed", "Inn, dogs not allowed", "veto"),
        ("dog-friendly", "Hotel, no dogs", "veto"),
        ("dogs allowed (Rex)", "Hotel, no pets", "veto"),
        ("dogs allowed", "Hut, no hot water", "unknown"),
        ("subtitles (sottotitoli)", "Film without subtitles", "veto"),
        ("fast wifi", "Hut, no wifi", "veto"),
        ("distance from neighbours", "Hut, no neighbours", "unknown"),
    ],
)
def test_a_need_is_held_against_what_an_offer_admits_and_lacks(need: str, offer: str, outcome: str) -> None:
    found = impression(said("dealbreaker", need, 1, 1.0), Offer(offer, Domain.PLACE, "Where?"), everything_is_near)
    assert found is not None
    assert ("veto" if found.veto else "unknown" if found.unknown else "met") == outcome
