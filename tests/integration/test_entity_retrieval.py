"""Named entities lead chat retrieval to people and places, on real stores and with spaCy."""

from unittest.mock import AsyncMock

import pytest

from actors.chatting.retrieval import RetrievalRequest
from ingestion.entities import EntityExtractor, select_backends
from ingestion.events.mentions import MentionTagger
from parley.errors import RetrievalError
from parley.events.twin import Forgotten
from parley.identity import new_transaction, twin_address
from parley.journal import NewEvent
from tests.integration.twin_fixtures import TwinHarness

SISTER = "Maria Lindqvist is my sister."
BAKERY = "Maria Lindqvist sells sourdough."
PLACE = "The umbrella broke in Lisbon."
SISTER_QUESTION = "What job does my sister have?"
PLACE_QUESTION = "Which cities have I been to?"
DISTRACTORS = [
    f"The {job} job meant {what}."
    for job in ("office", "summer", "teaching", "delivery")
    for what in ("long trips across town", "visiting many places", "travelling abroad")
]


async def import_notes(harness: TwinHarness, uid: str) -> None:
    """Share all notes except BAKERY with a project of the same ID as the person."""
    await harness.project(uid, await harness.person(uid))
    await harness.activate(uid)
    for number, text in enumerate([SISTER, BAKERY, PLACE, *DISTRACTORS]):
        await harness.upload(uid, f"{number}.md", text, None if text == BAKERY else uid)
    await harness.project_everything()


async def extract_entities(harness: TwinHarness, uid: str) -> None:
    adapters = harness.adapters
    tagger = MentionTagger(
        adapters.journal, adapters.names, EntityExtractor(select_backends(adapters.settings)).extract
    )
    await tagger.tag_next_batch(uid)
    await harness.project_everything()


async def retrieve(harness: TwinHarness, uid: str, question: str, projects: frozenset[str] | None = None) -> list[str]:
    twin = harness.twins[uid]
    request = RetrievalRequest(question, "s", "", "guest" if projects else uid, projects)
    found = await twin.memory.retrieval.gather(request)
    assert found.evidence
    return [evidence.quote for evidence in found.evidence]


async def retract(harness: TwinHarness, uid: str, ids: list[str]) -> None:
    event = Forgotten(ids=ids)
    key = new_transaction()
    now = harness.adapters.clock.now()
    new = NewEvent(stream=twin_address(uid), key=key, occurred_at=now, event=event)
    await harness.adapters.journal.append([new], key)
    await harness.project_everything()


async def test_place_is_found_by_type_and_search_survives_graph_outage(
    harness: TwinHarness, monkeypatch: pytest.MonkeyPatch
) -> None:
    await import_notes(harness, "traveller")
    before = await retrieve(harness, "traveller", PLACE_QUESTION)
    await extract_entities(harness, "traveller")
    assert (await retrieve(harness, "traveller", PLACE_QUESTION)).index(PLACE) < before.index(PLACE)

    monkeypatch.setattr(harness.graph, "search_entities", AsyncMock(side_effect=RetrievalError("unavailable")))
    assert await retrieve(harness, "traveller", PLACE_QUESTION) == before


async def test_entity_leads_neither_guests_to_private_text_nor_anyone_to_deleted_text(harness: TwinHarness) -> None:
    await import_notes(harness, "host")
    before = await retrieve(harness, "host", SISTER_QUESTION, frozenset({"host"}))
    await extract_entities(harness, "host")
    assert SISTER in before
    assert BAKERY not in before
    assert await retrieve(harness, "host", SISTER_QUESTION, frozenset({"host"})) == before

    assert BAKERY in await retrieve(harness, "host", SISTER_QUESTION)
    memories = await harness.memory_store.list_memories("host")
    await retract(harness, "host", [memory.metadata["journal_id"] for memory in memories if memory.text == BAKERY])
    assert BAKERY not in await retrieve(harness, "host", SISTER_QUESTION)
