"""Ideas that a twin shows only to its person. Every model answer here is scripted."""

from dataclasses import replace

from actors.matching.job import build_matcher
from tests.fakes.room_people import issue, make_config
from tests.unit.actors.world import PROJECT
from tests.unit.negotiation.test_llm_parser import ScriptedModel
from tests.unit.privacy.group import Group


async def list_ideas(group: Group, *listed: str) -> list[str]:
    asked, filled = (
        make_config(("ana", "ben"), {"project": PROJECT, "issues": [issue("choice", *each)]}).proposal
        for each in ((), listed)
    )
    return [each.label for each in (await group.twins["ana"].suggest_privately(asked, filled))["choice"]]


async def test_ideas_stay_the_same_until_the_room_has_them() -> None:
    group = await Group.create(ana="I love pottery.")
    world, model = group.world, ScriptedModel(*({"ideas": [{"label": x}]} for x in ("Pottery class", "Ceramics")))
    world.dependencies = replace(world.dependencies, matcher=build_matcher(model, world.dependencies.embedder))
    group.twins["ana"] = await world.twin("ana")
    assert await list_ideas(group, "Bowling") == await list_ideas(group, "Bowling", "Golf") == ["Pottery class"]
    assert await list_ideas(group, "Bowling", "Pottery class") == []


async def test_offline_ideas_are_of_the_same_kind_as_the_listed_options() -> None:
    group = await Group.create(ana="I love hiking. I love tacos.")
    assert await list_ideas(group, "Pizza", "Sushi") == ["Tacos"]
