"""Wishes against options in other words and languages, by the shipped embedder."""

import pytest

from actors.matching.similarity import Meaning
from actors.voting.frame import frame_of
from actors.voting.stance import issue_stance
from parley.ballots import NO_OPINION
from parley.preferences import KnownPreference
from tests.encoders import shipped_embedder
from tests.unit.actors.cards import card, issue, proposal, said


@pytest.fixture(scope="module")
def meaning() -> Meaning:
    return Meaning(shipped_embedder())


@pytest.mark.parametrize(
    ("wish", "better", "worse"),
    [
        (said("dealbreaker", "Einzelzimmer", 1), "Inn (single rooms, garden, €90)", "Hut (one dormitory, €40)"),
        (said("dealbreaker", "reachable by train", 1), "Inn, next to the train", "Hut, reachable only by car"),
        (said("dealbreaker", "Klettern", -1), "Museum mit Führung", "Ausflug zum Kletterpark"),
        (said("dealbreaker", "dogs", -1), "Museum mit Führung", "Tierheim (Hunde ausführen, 5 €)"),
        (said("skill", "cooking", 1), "Ana does the cooking", "Ben does the cooking"),
    ],
)
async def test_a_wish_in_other_words_moves_and_does_not_veto(
    meaning: Meaning, wish: KnownPreference, better: str, worse: str
) -> None:
    ana, asked = card(wish), issue("Which one", better, worse)
    frame = frame_of(ana, proposal("Which one?", asked), asked)
    first, second = (await meaning.judge(lambda near: issue_stance(ana, frame, near))).stances
    assert first.score > second.score + 0.5 and second.veto is None


async def test_two_things_are_not_alike_for_being_german(meaning: Meaning) -> None:
    ana, asked = card(said("like", "Nähen", 1)), issue("Was", "Wir backen eine Torte", "Besuch bei der Feuerwehr")
    frame = frame_of(ana, proposal("Was machen wir?", asked), asked)
    judged = await meaning.judge(lambda near: issue_stance(ana, frame, near))
    assert [each.score for each in judged.stances] == [NO_OPINION, NO_OPINION]
