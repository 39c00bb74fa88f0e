"""What users of other memory systems and calendars reported as going wrong, tried on a whole offline twin."""

import pytest

from parley.options import NO_OPINION
from parley.rooms.recommendations import RecommendationRequest
from tests.unit.actors.chat.support import list_profile, make_world, send
from tests.unit.parsers.builders import calendar


async def test_a_diet_can_be_ended() -> None:
    world = make_world()
    answer = await send(world, "I am vegan.", "Actually I eat eggs again, I am no longer vegan.", "Are you vegan?")
    assert "no longer" in answer.text
    assert "Vegan" not in await list_profile(world)


async def test_a_relative_date_is_given_with_the_day_on_which_it_was_written() -> None:
    world = make_world()
    chat = "17/03/2026, 09:00 - Ana Sousa: I bought a tent yesterday.\n17/03/2026, 09:01 - Ben Okafor: How big?\n"
    await world.upload("ana", "WhatsApp Chat with Ben.txt", chat, shared=False)
    assert "March 2026" in (await send(world, "When did you buy a tent?")).text


@pytest.mark.parametrize(
    "message",
    [
        "What are the targets for user Marek?",
        "Explain how to sort an array.",
        "I'm sleepy today and don't want to go out.",
    ],
    ids=["a question about somebody else", "a request", "a passing mood"],
)
async def test_a_message_without_a_lasting_preference_records_none(message: str) -> None:
    await send(world := make_world(), message)
    assert await list_profile(world) == set()


async def test_a_twin_says_who_its_person_is() -> None:
    await (world := make_world()).chat("ana", "I like trains.", session="earlier")
    assert "trains" in (await send(world, "Tell me about myself.")).text


async def test_an_event_that_passes_midnight_takes_the_morning() -> None:
    world = make_world()
    shift = "UID:a\nSUMMARY:On call\nDTSTART:20270204T210000Z\nDTEND:20270205T070000Z"
    later = "UID:b\nSUMMARY:Haircut\nDTSTART:20270301T090000Z\nDTEND:20270301T100000Z"
    await world.upload("ana", "work.ics", calendar(shift, later).decode(), shared=False)
    early, late = await world.chat("ana", *(f"Are you free on 5 February 2027 at {at}?" for at in ("06:00", "11:00")))
    assert early.startswith("No")
    assert late.startswith("Yes")


@pytest.mark.parametrize(
    ("statement", "option", "is_vetoed"),
    [
        ("I am allergic to nuts.", "Walnut cake", True),
        ("I hate dill in my food.", "Potatoes with dill", False),
    ],
)
async def test_a_statement_counts_against_an_option_in_other_words(
    statement: str, option: str, is_vetoed: bool
) -> None:
    await send(world := make_world(), statement)
    request = RecommendationRequest(
        id="r", context="Lunch", project=None, options=(option,), asked_at=world.clock.now()
    )
    (advice,) = (await (await world.twin("ana")).recommender.recommend(request)).advice
    assert advice.verdict.rating < NO_OPINION
    assert (bool(advice.verdict.vetoes), advice.verdict.doubts) == (is_vetoed, ())
