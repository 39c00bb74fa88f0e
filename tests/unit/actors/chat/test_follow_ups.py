"""A follow-up keeps the evidence of the last answer, as far as its sender may still see it."""

from unittest.mock import AsyncMock

import pytest

from actors.chatting.project_context import SharedContext
from memory.retrieval.namespace import Namespace
from parley.events.twin import Retracted
from parley.profile.facts import PersonalFact
from parley.rooms.debate import DisclosureChange
from parley.testing.scripted.evidence import read_items
from tests.unit.actors.chat.support import ScriptedModel, make_world, script_citation, script_command, send
from tests.unit.actors.world import PROJECT, TwinWorld

BOAT = "The boat was sold in March."
WHEN = "When was the boat sold?"


@pytest.fixture
def model() -> ScriptedModel:
    return ScriptedModel(script_citation("In March.", "boat"), "Hm. [chat] [no statement]")


async def ask_why(world: TwinWorld, model: ScriptedModel, asker: str = "") -> str:
    """Return the evidence for a follow-up whose own words find no text, as in a large memory."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Namespace, "search", AsyncMock(return_value=[]))
        patch.setattr("memory.retrieval.namespace._MAX_SMALL_NAMESPACE", 0)
        patch.setattr(SharedContext, "search", AsyncMock(return_value=([], True)))
        world.graph.stored.clear()
        await world.chat("ana", "And why?", asker=asker)
    return str(read_items(model.prompts[-1]))


async def test_a_cited_message_returns_with_the_one_after_it(model: ScriptedModel) -> None:
    world = make_world(model)
    chat = f"13/03/2025, 10:00 - Ana Sousa: {BOAT}\n13/03/2025, 10:01 - Sam: The hull leaked.\n"
    await world.upload("ana", "WhatsApp Chat with Sam.txt", chat, shared=False)
    await world.chat("ana", WHEN, "Thanks.")
    evidence = await ask_why(world, model)
    assert BOAT in evidence
    assert "The hull leaked." in evidence


@pytest.mark.parametrize("removal", ["forget", "retract"])
async def test_what_was_removed_since_does_not_return(model: ScriptedModel, removal: str) -> None:
    world = make_world(model)
    await world.upload("ana", "notes.md", BOAT, shared=False)
    [cited] = (await send(world, WHEN)).evidence
    if removal == "forget":
        model.script[:0] = script_command("forget", "Forget that sale", "March")
        await world.chat("ana", "Forget that sale", session="other")
    else:
        await world.append(Retracted(ids=(cited.id.partition(":")[0],)))
    assert BOAT not in await ask_why(world, model)


@pytest.mark.parametrize("author", ["ana", "ben"])
async def test_a_guest_keeps_a_shared_text_only_while_in_its_project(model: ScriptedModel, author: str) -> None:
    world = make_world(model)
    await world.upload(author, "notes.md", BOAT)
    await world.chat("ana", WHEN, asker="ben")
    assert BOAT in await ask_why(world, model, "ben")

    world.get_memberships = AsyncMock(side_effect=lambda uid: frozenset([PROJECT] if uid == "ana" else []))
    assert BOAT not in await ask_why(world, model, "ben")


@pytest.mark.usefixtures("numbered_fillers")
@pytest.mark.parametrize("asker", ["", "ben"])
async def test_a_cited_entry_stays_in_a_large_profile(model: ScriptedModel, asker: str) -> None:
    world = make_world(model)
    boat = await world.add_entry(PersonalFact(text=BOAT), 2020, quote=BOAT, audience="group", wording=BOAT)
    for number in range(45):
        filler = {"quote": "And why?", "audience": "group", "wording": f"{number} {'Why not? ' * 90}"}
        await world.add_entry(PersonalFact(text=f"Wonders why {number}"), 2021, **filler)
    twin = await world.twin("ana")
    await twin.editor.change_disclosure(DisclosureChange(project=PROJECT, mode="speak_for_me"), "t1")
    if not asker:  # The LLM first writes searches for the owner's message.
        model.script.insert(0, '{"searches": []}')
    await world.chat("ana", WHEN, asker=asker)
    assert "sold in March" in await ask_why(world, model, asker)

    await (await world.twin("ana")).editor.correct(boat, "self" if asker else "not_me", "t2")
    assert "sold in March" not in await ask_why(world, model, asker)
