"""What the reader adds to a portrait: which sentence tells of work, and whether plainly."""

from tests.unit.actors.cards import card, said
from tests.unit.actors.test_passages import NOTES, ask


async def test_many_years_of_a_dislike_are_no_trade() -> None:
    text = "Leave the raisins out, I have been picking them out of buns for thirty years.\n\nI fit kitchens for a firm."
    reply = await ask("Describe me.", card(), NOTES.model_copy(update={"quote": text}))
    assert reply.answer == "I fit kitchens for a firm."


async def test_a_trade_that_is_plain_is_told_without_doubt() -> None:
    text = "It rained.\n\nTwenty years a freelance photographer and I still forget the spare battery."
    reply = await ask("What do I do for a living?", card(), NOTES.model_copy(update={"quote": text}))
    assert (reply.known, reply.answer) == (True, text.partition("\n\n")[2])


async def test_a_sentence_that_is_a_fact_and_a_limit_is_told_once() -> None:
    quote = "I don't drink wine."
    known = card(said("fact", "don't drink", 0, quote=quote, id="a"), said("dealbreaker", "wine", -1, quote=quote))
    assert (await ask("Describe me.", known)).answer == quote
