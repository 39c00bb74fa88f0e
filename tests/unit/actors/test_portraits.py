"""Who asks for a portrait, and which sentence tells of work."""

from collections.abc import Sequence

import pytest

from actors.chat.question_context import Asked
from actors.chat.reply import read_and_compose
from actors.matching.similarity import Meaning
from memory.encoders.foreign import is_foreign
from tests.encoders import RememberingEmbedder
from tests.unit.actors.cards import NOW, card, said
from tests.unit.actors.test_passages import NOTES, ask
from tests.unit.actors.village import Village


async def test_many_years_of_a_dislike_are_no_trade() -> None:
    text = "Leave the raisins out, I have been picking them out of buns for thirty years.\n\nI fit kitchens for a firm."
    reply = await ask("Describe me.", card(), NOTES.model_copy(update={"quote": text}))
    assert reply.answer == "I fit kitchens for a firm."


async def test_a_job_of_long_ago_in_english_does_not_hide_todays_in_german() -> None:
    village = Village({"nora": "Nora"})
    *_, answer = await village.talk("nora", "I worked as a waiter as a student.", "Ich bin Ärztin.", "What's my job?")
    assert "Ärztin" in answer


@pytest.mark.parametrize("question", ["What do I do for a living?", "What's my job?"])
async def test_a_visitors_job_is_not_told_as_ones_own(question: str) -> None:
    note = NOTES.model_copy(update={"quote": "My mother is visiting. She works as a pharmacist in Derby."})
    assert not (await ask(question, card(), note)).known


async def test_a_sentence_that_is_a_fact_and_a_limit_is_told_once() -> None:
    quote = "I don't drink wine."
    known = card(said("fact", "don't drink", 0, quote=quote, id="a"), said("dealbreaker", "wine", -1, quote=quote))
    assert (await ask("Describe me.", known)).answer == quote


async def test_an_english_question_has_nothing_foreign_embedded_which_would_load_a_second_encoder() -> None:
    embedded: list[str] = []

    class Watched(RememberingEmbedder):
        async def embed(self, texts: Sequence[str]) -> list[list[float]]:
            embedded.extend(texts)
            return await super().embed(texts)

    await read_and_compose(Asked("Where was the bakery?", card(), NOW, [NOTES]), Meaning(Watched()), None)
    assert "Where was the bakery?" in embedded and not any(map(is_foreign, embedded))
