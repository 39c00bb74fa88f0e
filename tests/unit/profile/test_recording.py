"""The twin extracts each of its person's messages exactly once. The extractor's answers are scripted."""

import asyncio
from collections.abc import Sequence
from copy import replace
from datetime import timedelta

import pytest

from actors.twin import Twin
from ingestion.events.chat import ChatTurnInput, build_message_event
from parley.profile.entries import ProfileEntry, Statement
from parley.profile.extraction import Author, ExtractedStatement, Extraction, ProfileUpdate, SourceText
from parley.profile.food import Allergy
from tests.unit.actors.world import TwinWorld


class ScriptedExtractor:
    """Reads "egg" as an allergy and "egg not kiwi" as one that replaces another. Finds nothing in "Hello"."""

    def __init__(self) -> None:
        self.texts: list[SourceText] = []
        self.crashes = False

    async def extract(
        self, texts: Sequence[SourceText], author: Author, known: Sequence[ProfileEntry] = ()
    ) -> Extraction:
        (source,) = texts
        self.texts.append(source)
        await asyncio.sleep(0)
        if self.crashes:
            raise RuntimeError("crash")
        if source.text == "Hello":
            return Extraction()
        allergen, _, replaced = source.text.partition(" not ")
        statement = Statement(
            value=Allergy(allergen=allergen),
            quote=source.text,
            origin="llm",
            stated_at=source.written_at,
            valid_from=source.written_at,
            supersedes=tuple(entry.value.key for entry in known if entry.quote == replaced),
        )
        return Extraction(statements=(ExtractedStatement(statement=statement, source=0, start=0, end=len(allergen)),))


@pytest.fixture
def extractor() -> ScriptedExtractor:
    return ScriptedExtractor()


@pytest.fixture
def world(extractor: ScriptedExtractor) -> TwinWorld:
    world = TwinWorld({"ana": "Ana", "ben": "Ben"})
    world.dependencies = replace(world.dependencies, extractor=extractor)
    return world


async def send(world: TwinWorld, text: str, role: str = "person") -> str:
    """Journal a turn without asking for a reply, and return its ID."""
    at = world.clock.advance(timedelta(minutes=1))
    fields = {"session_id": "s", "message_id": f"{at:%H%M}", "role": role, "sender": "ana", "turn": 1, "said_at": at}
    turn = ChatTurnInput.model_validate({"person": Author(uid="ana", name="Ana"), "content": text, **fields})
    (event,) = await world.journal.append([build_message_event(turn)], turn.message_id)
    return str(event.id)


async def report(twin: Twin, message: str) -> ProfileUpdate:
    """Return what a chat would report as recorded from a message."""
    await twin.memory.read_ahead_of_queue()
    return await twin.memory.recorder.report(message)


async def test_a_message_is_extracted_once_even_if_it_states_nothing(
    world: TwinWorld, extractor: ScriptedExtractor
) -> None:
    twin = await world.twin("ana")
    greeting = await send(world, "Hello")
    await send(world, "egg")
    await send(world, "kiwi", role="guest")
    await asyncio.gather(twin.memory.read_ahead_of_queue(), twin.memory.read_ahead_of_queue(), twin.memory.observe([]))
    recorded = await report(await world.twin("ana"), greeting)
    assert [source.text for source in extractor.texts] == ["Hello", "egg"]
    assert recorded == ProfileUpdate()


async def test_extraction_resumes_after_crash(world: TwinWorld, extractor: ScriptedExtractor) -> None:
    await send(world, "egg")
    extractor.crashes = True
    twin = await world.twin("ana")
    await twin.memory.read_ahead_of_queue()
    assert await twin.memory.has_waiting_text()
    extractor.crashes = False
    twin = await world.twin("ana")
    await twin.memory.read_ahead_of_queue()
    assert [entry.quote for entry in (await twin.memory.profile()).entries] == ["egg"]


async def test_an_amendment_ends_an_entry_and_inherits_its_privacy(world: TwinWorld) -> None:
    twin = await world.twin("ana")
    (kiwi,) = (await report(twin, await send(world, "kiwi"))).entries
    await twin.editor.correct(kiwi.id, "private", "t")
    recorded = await report(twin, await send(world, "egg not kiwi"))
    assert [entry.id for entry in recorded.ended] == [kiwi.id]
    assert [(entry.private, entry.confidential) for entry in recorded.entries] == [(True, True)]


async def test_a_confirmed_constraint_is_reported_instead_of_ended(world: TwinWorld) -> None:
    twin = await world.twin("ana")
    (kiwi,) = (await report(twin, await send(world, "kiwi"))).entries
    await twin.editor.correct(kiwi.id, "confirm", "t")
    recorded = await report(twin, await send(world, "egg not kiwi"))
    assert (recorded.ended, [entry.id for entry in recorded.protected]) == ((), [kiwi.id])
