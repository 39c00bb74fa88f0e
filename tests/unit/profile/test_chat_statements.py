"""Chat messages reach the profile and rooms through the offline extractor, with their privacy."""

import pytest

from negotiation.poll.state import Poll
from negotiation.room_state.state import RoomHistory
from parley.profile.entries import Profile
from parley.profile.food import Allergy
from tests.unit.actors.world import TwinWorld


async def chat(world: TwinWorld, *messages: str) -> Profile:
    await world.chat("ana", *messages)
    return await (await world.twin("ana")).memory.profile()


@pytest.mark.parametrize(
    "messages",
    [
        ["Between us, I'm allergic to eggs."],
        ["Tell no one, but I'm allergic to eggs."],
        ["I'm allergic to eggs.", "Please keep what I just said private."],
        ["Between us, I'm allergic to eggs.", "Sorry, I meant I'm allergic to sesame."],
        ["Between us, I'm no longer allergic to eggs."],
    ],
)
async def test_confidential_statements_are_private(messages: list[str]) -> None:
    profile = await chat(TwinWorld({"ana": "Ana"}, keyless=True), *messages)
    assert {entry.private for entry in profile.entries} == {True}


@pytest.mark.parametrize(
    ("message", "holds"),
    [
        ("I'm no longer allergic to eggs.", False),
        ("I never grew out of my egg allergy.", True),
        ("Have I outgrown my egg allergy?", True),
        ("My son is no longer allergic to eggs.", True),
        ("I love eggs.", True),
    ],
)
async def test_an_allergy_from_a_file_ends_only_when_its_person_says_so(message: str, holds: bool) -> None:
    await (world := TwinWorld({"ana": "Ana"}, keyless=True)).upload(
        "ana", "me.md", "Allergies: eggs, kiwi", shared=False
    )
    values = [entry.value for entry in (await chat(world, message)).limits]
    assert (Allergy(allergen="kiwi") in values, Allergy(allergen="egg") in values) == (True, holds)


@pytest.mark.parametrize(
    ("message", "dish"),
    [("I'm allergic to lupin.", "Vegan lupin burger"), ("I can't eat gluten.", "Flourless barley cake")],
)
async def test_a_constraint_from_chat_vetoes_in_the_next_room(message: str, dish: str) -> None:
    await chat(world := TwinWorld({"ana": "Ana", "ben": "Ben"}, keyless=True), message)
    await world.decide("What do we eat?", dish, "Apples")
    poll = Poll(RoomHistory(await world.journal.read("room/r1")))
    assert [option.label for option in poll.question.options if poll.get_verdict("ana", option).vetoes] == [dish]
