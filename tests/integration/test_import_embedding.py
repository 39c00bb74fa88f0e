"""What an import sends to the embedder, on real stores and with the scripted LLM."""

from collections.abc import Sequence
from pathlib import Path

import pytest

from actors.hosting.jobs import LlmTwinJobs
from ingestion.extraction.job import LlmExtractor
from ingestion.pipeline import IngestionPipeline
from ingestion.reading.queue import QueueReader
from parley.identity import person_group
from parley.testing import ScriptedLlm
from serving.workers.ingestion_composition import build_ingestion_stores
from tests.encoders import RememberingEmbedder
from tests.integration.imports import build_file, receive
from tests.integration.twin_fixtures import open_harness

SUBJECTS = ("sushi", "jazz", "hiking")


@pytest.fixture
def embedded(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """The texts that reach the model behind the cache. Every batch counts as that of a large import."""
    seen: list[str] = []
    embed = RememberingEmbedder.embed

    async def record(embedder: RememberingEmbedder, texts: Sequence[str]) -> list[list[float]]:
        seen.extend(texts)
        return await embed(embedder, texts)

    monkeypatch.setattr(RememberingEmbedder, "embed", record)
    monkeypatch.setattr("memory.encoders.caching._MAX_SHARED_BATCH_CHARS", 0)
    return seen


async def test_each_message_and_each_entry_is_embedded_once(
    tmp_path: Path, fresh_database: str, falkordb_socket: str, embedded: list[str]
) -> None:
    async with open_harness(tmp_path, fresh_database, falkordb_socket) as harness:
        llm = ScriptedLlm()
        uid = await harness.person("embla")
        twin = await harness.activate(uid, jobs=LlmTwinJobs(llm))
        stores = build_ingestion_stores(harness.adapters)
        export = build_file("export", uid, *(f"I love {subject}." for subject in SUBJECTS))

        await IngestionPipeline(stores).import_file(await receive(harness, uid, export))
        await harness.project_everything()
        reader = QueueReader(stores, uid, LlmExtractor(llm))
        while await reader.read_files(twin.memory):
            pass
        await harness.project_everything()

        for subject in SUBJECTS:
            message, entry = [text for text in embedded if subject in text]
            assert message != entry

        now = harness.adapters.clock.now()
        [fact] = await harness.graph.search(person_group(uid), "Which music?", anchor=None, at=now, limit=1)
        assert fact.target.name == "jazz"
