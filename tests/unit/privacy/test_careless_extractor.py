"""A request for secrecy holds although the LLM omits the mark. Its answers are scripted."""

from dataclasses import replace

import pytest

from ingestion.extraction.job import build_extractor
from tests.fakes.extraction import ScriptedExtraction, claim
from tests.unit.actors.world import PROJECT, TwinWorld
from tests.unit.privacy.group import Group

WORDS = "I hate tacos, because of Zanzibar."


@pytest.mark.parametrize(
    ("message", "is_shown"),
    [
        (WORDS, True),
        (f"Keep this private: {WORDS}", False),
        (f"Between you and me, {WORDS}", False),
        (f"{WORDS} Please don't tell anyone.", False),
    ],
)
async def test_a_room_and_a_planner_read_only_what_was_not_confided(message: str, is_shown: bool) -> None:
    world = TwinWorld({"ana": "Ana", "ben": "Ben"})
    careless = ScriptedExtraction([claim("dislike", "I hate tacos", "tacos")])
    world.dependencies = replace(world.dependencies, extractor=build_extractor(careless))
    group = Group(world, {uid: await world.twin(uid) for uid in world.names})
    await group.allow("ana", mode="speak_for_me")
    await world.ask("ana", message, "m1", asker="ana")
    group.twins["ana"] = await world.twin("ana")  # asking has activated it anew
    await group.find_entry("ana", "tacos")

    room = await group.decide("Tacos", "Pizza")
    assert ("does not like tacos" in await group.read_everything(room, "ben")) is is_shown
    assert ("tacos" in str(await group.twins["ana"].brief(PROJECT, "lunch"))) is is_shown
