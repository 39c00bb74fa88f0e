"""The tools that survey a profile, without a graph as in the library. Every model output here is scripted."""

from copy import replace
from datetime import UTC, date, datetime, timedelta

import pytest

from parley.events.twin import EntriesLinked, LinkAnswered
from parley.profile.facts import Relationship
from parley.profile.tastes import Preference
from parley.profile.work import Skill
from parley.testing.scripted.evidence import read_items
from scenarios.library.in_memory.twin import Discard
from tests.unit.actors.chat.support import Script, ScriptedModel, call, make_world
from tests.unit.actors.world import TwinWorld
from tests.unit.wording import Containing


@pytest.fixture
def world() -> TwinWorld:
    world = make_world(ScriptedModel())
    world.dependencies = replace(world.dependencies, graph=Discard())
    return world


async def use(world: TwinWorld, tool: list[Script], asker: str = "") -> list[str]:
    """Return the results that the LLM gets after calling a tool."""
    model = world.model
    model.script = [*tool, "Hm. [chat] [no statement]"]
    await world.chat("ana", "Well?", asker=asker)
    return [item["result"] for item in read_items(model.prompts[-1]) if "result" in item]


async def like(world: TwinWorld, subject: str, year: int, score: float = 0.6, **fields: object) -> str:
    return await world.add_entry(Preference(subject=subject, score=score), year, **fields)


async def test_skills_are_listed_wherever_they_are_filed(world: TwinWorld) -> None:
    await world.add_entry(Skill(name="welding"), 2020, filed_under="work")
    await like(world, "jazz", 2021)
    _, skill = await use(world, call("list_entries", category="skills"))
    assert "welding" in skill.lower()


async def test_a_change_is_told_once_until_its_link_is_undone(world: TwinWorld) -> None:
    coffee = await like(world, "coffee", 2020)
    espresso = await like(world, "espresso", 2021)
    tea = await like(world, "only tea", 2024, reason="my heart races", private=True)
    await world.append(EntriesLinked(later=espresso, earlier=coffee, relation="repeats"))
    await world.append(EntriesLinked(later=tea, earlier=espresso, relation="ends"))
    _, change = await use(world, call("list_changes"))
    assert change.startswith("Formerly: 2020-05-01: Likes coffee. Ended by: 2024-05-01: Likes only tea")
    assert "my heart races" in change
    assert change.endswith("(private).")

    await world.append(LinkAnswered(entry=espresso, other=tea, holds=False))
    assert await use(world, call("list_changes")) == [Containing("no change")]


async def test_neither_a_repetition_nor_a_passing_wish_is_a_change(world: TwinWorld) -> None:
    await like(world, "jazz", 2020)
    await like(world, "jazz", 2021, score=1)
    await like(world, "soup", 2021, valid_until=datetime(2021, 6, 1, tzinfo=UTC))
    assert await use(world, call("list_changes")) == [Containing("no change")]


async def test_a_return_to_a_view_is_a_second_change(world: TwinWorld) -> None:
    for year, score in ((2020, 0.6), (2021, -0.6), (2022, 0.6)):
        await like(world, "jazz", year, score)
    _, second, first = await use(world, call("list_changes"))
    assert second.endswith("2022-05-01: Likes jazz.")
    assert first == Containing("Dislikes jazz", "changed again")


async def test_a_name_brings_its_relation_and_history(world: TwinWorld) -> None:
    boss = await world.add_entry(Relationship(relation="boss", name="Sam Reed"), 2020)
    friend = await world.add_entry(Relationship(relation="friend", name="Sam"), 2023)
    await world.add_entry(Relationship(relation="aunt", name="Samira"), 2023)
    await world.append(EntriesLinked(later=friend, earlier=boss, relation="ends"))
    assert (await use(world, call("look_up_name", name="Sam")))[2:] == [
        "2023-05-01: Friend: Sam",
        "Formerly: 2020-05-01: Boss: Sam Reed. Ended by: 2023-05-01: Friend: Sam.",
    ]


async def test_a_chat_partner_who_is_never_named_is_found(world: TwinWorld) -> None:
    days = [date(2024, 1, 13) + timedelta(weeks=week) for week in range(20)]
    lines = [f"{day:%d/%m/%Y}, 10:00 - Sam Reed: Mum called.\n{day:%d/%m/%Y}, 10:01 - Ana Sousa: Ok\n" for day in days]
    await world.upload("ana", "chat.txt", "".join(lines), shared=False)
    results = await use(world, call("look_up_name", name="sam"))
    assert results[1].endswith("20, from 2024-01-13 to 2024-05-25.")

    twin = await world.twin("ana")
    _, excerpts = await twin.memory.retrieval.find_chats("sam")
    assert {text.valid_from.month for text in excerpts.evidence if text.whose == "own"} == {1, 2, 3, 4, 5}


@pytest.mark.parametrize(
    "tool", [call("list_entries", category="people"), call("list_changes"), call("look_up_name", name="Sam")]
)
async def test_a_guest_gets_no_survey(world: TwinWorld, tool: list[Script]) -> None:
    assert not await use(world, tool, asker="ben")
