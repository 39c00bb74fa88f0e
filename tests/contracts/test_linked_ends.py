"""A twin tells the real graph when its person's linked views ended."""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from graph.graphiti_graph import GraphitiGraph
from parley.events.twin import EntriesLinked, LinkAnswered, Retracted
from parley.profile.tastes import Preference
from tests.unit.actors.chat.support import ScriptedModel, call, read_items
from tests.unit.actors.world import TwinWorld


async def list_ends(graph: GraphitiGraph) -> dict[str, int | None]:
    """Return the year in which each liking of 2022 ended."""
    facts = await graph.list_facts("person-ana", datetime(2022, 1, 1, tzinfo=UTC))
    return {fact.target.name: fact.invalid_at and fact.invalid_at.year for fact in facts if fact.relation == "LIKES"}


@pytest.mark.parametrize("reversal", ["undo", "removal"])
async def test_an_edge_ends_with_its_view_and_holds_again_without_the_link(graph: GraphitiGraph, reversal: str) -> None:
    world = TwinWorld({"ana": "Ana"})
    world.dependencies = replace(world.dependencies, graph=graph)
    coffee = await world.add_entry(Preference(subject="coffee", score=1), 2020)
    espresso = await world.add_entry(Preference(subject="espresso", score=1), 2021)
    tea = await world.add_entry(Preference(subject="only tea", score=1), 2024)
    await world.append(EntriesLinked(later=espresso, earlier=coffee, relation="repeats"))
    twin = await world.twin("ana")
    assert await list_ends(graph) == {"coffee": None, "espresso": None}

    await world.append(EntriesLinked(later=tea, earlier=espresso, relation="ends"))
    await twin.memory.observe([])
    assert await list_ends(graph) == {"coffee": 2024, "espresso": 2024}

    await twin.editor.correct(coffee, "private", "t")  # That writes its edge anew.
    await twin.memory.observe([])
    assert await list_ends(graph) == {"coffee": 2024, "espresso": 2024}

    await graph.clear("person-ana")
    await twin.memory.repair_projections()
    assert await list_ends(graph) == {"coffee": 2024, "espresso": 2024}

    undo = LinkAnswered(entry=espresso, other=tea, holds=False)
    await world.append(undo if reversal == "undo" else Retracted(ids=(tea,)))
    await world.twin("ana")  # A new instance does not know what the last one wrote.
    assert await list_ends(graph) == {"coffee": None, "espresso": None}


async def test_the_graph_finds_a_change_of_long_ago_by_its_topic(graph: GraphitiGraph) -> None:
    model = ScriptedModel(*call("look_up_name", name="strong coffees"), "Hm. [chat]")
    world = TwinWorld({"ana": "Ana"}, model)
    world.dependencies = replace(world.dependencies, graph=graph)
    await world.add_entry(
        Preference(subject="coffee", score=1), 2018, valid_until=datetime(2019, 1, 1, tzinfo=UTC), was_ended=True
    )
    await world.chat("ana", "Did I ever like those?")
    assert read_items(model.prompts[-1])[-1]["result"].startswith("Formerly: 2018-05-01: Loves coffee, until")
