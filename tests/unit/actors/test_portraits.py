"""What the reader adds to a portrait: which sentence tells of work."""

import pytest

from tests.unit.actors.cards import card, said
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
