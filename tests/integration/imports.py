"""Build files, import them into a twin of a `TwinHarness`, and read what it has learnt."""

import json
from typing import Any

from actors.hosting.dependencies import Principal
from actors.twin import Twin
from ingestion.extraction.job import LlmExtractor
from ingestion.reading.queue import QueueReader
from memory.journal.uploads import READ_ALL, FileKey, NewFile, NewUpload, ReadingChoice
from memory.retrieval.catalogue import is_history
from offline import fallback
from parley.events.twin import PreferenceStated, TwinEvent
from parley.identity import new_transaction, person_group, twin_address
from parley.journal import StoredEvent, select
from parley.profile.entries import Statement
from serving.workers.ingestion_composition import build_ingestion_stores
from tests.fakes.extraction import ScriptedExtraction
from tests.integration.twin_fixtures import TwinHarness


def telegram(*messages: dict[str, Any], name: str = "Club") -> bytes:
    return json.dumps({"name": name, "type": "private_group", "id": 77, "messages": list(messages)}).encode()


def message(id: int, by: str, text: str, edited: int | None = None) -> dict[str, Any]:
    record = {"id": id, "type": "message", "from": by, "from_id": f"user{len(by)}", "text": text}
    record |= {"date": "2026-05-01T10:00:00", "date_unixtime": str(1777629600 + id)}
    return record | ({"edited": "2026-05-02T10:00:00", "edited_unixtime": str(edited)} if edited else {})


async def events[E: TwinEvent](harness: TwinHarness, uid: str, kind: type[E]) -> list[StoredEvent[E]]:
    return select(await harness.adapters.journal.read(twin_address(uid)), kind)


async def load_knowledge(harness: TwinHarness, uid: str) -> tuple[list[str], list[str], list[str]]:
    """Return the profile, memory and graph texts once the projections have caught up."""
    twin = harness.twins.get(uid) or await harness.activate(uid)
    await harness.project_everything()
    entries = await twin.memory.profile()
    memories = await harness.adapters.index.list_memories(uid)
    in_mem0 = await harness.memory_store.list_memories(uid)
    assert {memory.id for memory in in_mem0} == {memory.id for memory in memories if not is_history(memory)}
    facts = await harness.graph.list_facts(person_group(uid), harness.adapters.clock.now())
    return (
        sorted(entry.value.describe() for entry in entries.current),
        sorted(memory.text for memory in memories),
        sorted(fact.text.split(" (")[0] for fact in facts if fact.relation not in ("AUTHORED", "HAS_TWIN", "MENTIONS")),
    )


def build_file(form: str, uid: str, *texts: str) -> NewFile:
    if form == "note":
        return NewFile(name="a.md", media_type="text/markdown", data="\n\n".join(texts).encode())
    data = telegram(*(message(number, uid.title(), text) for number, text in enumerate(texts, 1)))
    return NewFile(name="result.json", media_type="application/json", data=data)


async def receive(
    harness: TwinHarness, uid: str, file: NewFile, project: str | None = None, reading: ReadingChoice = READ_ALL
) -> FileKey:
    new = NewUpload(uid, project, [file], new_transaction(), reading=reading)
    upload = await harness.adapters.documents.create_upload(new)
    return FileKey(upload=upload, place=0)


def build_extractor(model: ScriptedExtraction | None):
    return LlmExtractor(model) if model else fallback.build_extractor()


async def read_batch(
    harness: TwinHarness, uid: str, model: ScriptedExtraction | None, twin: Twin | None = None
) -> bool:
    twin = twin or Twin(
        Principal(uid, uid.title(), (), "UTC"), harness.build_dependencies()
    )  # It only reads: no lease.
    reader = QueueReader(build_ingestion_stores(harness.adapters), uid, build_extractor(model))
    return await reader.read_files(twin.memory)


async def drain(harness: TwinHarness, uid: str, model: ScriptedExtraction | None, twin: Twin | None = None) -> None:
    while await read_batch(harness, uid, model, twin):
        pass


async def load_statements(harness: TwinHarness, uid: str) -> list[Statement]:
    return [stored.event.statement for stored in await events(harness, uid, PreferenceStated)]
