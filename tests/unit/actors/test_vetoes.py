"""Allergies and diets against labels that are worded to mislead."""

from pathlib import Path

import pytest

from actors.voting.relevance import vetoed_by_words
from parley.ballots import Candidate, Issue, Proposal
from parley.preferences import PreferenceCard
from tests.unit.actors.village import Village
from tests.unit.sources.readings import NOW

_, *BLOCKS = map(str.splitlines, Path(__file__).with_name("vetoes.txt").read_text("utf-8").split("\n\n"))


async def card_of(said: str) -> PreferenceCard:
    village = Village({"ana": "Ana"})
    await village.upload("ana", "me.md", said, shared=False)
    return await (await village.twin("ana")).current_card()


def vetoed(card: PreferenceCard, *labels: str) -> set[str]:
    menu = Issue(name="menu", candidates=tuple(Candidate(id=each, label=each) for each in labels))
    asked = Proposal(
        id="p",
        room="r",
        project="p",
        question="What do we eat?",
        participants=("ana", "ben"),
        issues=(menu,),
        asked_at=NOW,
    )
    return {label for _, label in vetoed_by_words(card, asked)}


@pytest.mark.parametrize("block", BLOCKS, ids=lambda block: block[0])
async def test_what_somebody_cannot_have_is_vetoed_and_nothing_else(block: list[str]) -> None:
    said, *rows = block
    found = vetoed(await card_of(said), *(row[2:] for row in rows))
    assert [row for row in rows if (row[2:] in found) == (row[0] == "o")] == []


async def test_a_dish_is_vetoed_wherever_it_is_bought() -> None:
    dishes = ("Peanut curry from the Thai restaurant", "Soup from the cafe")
    assert vetoed(await card_of("I'm allergic to peanuts."), *dishes) == {dishes[0]}
