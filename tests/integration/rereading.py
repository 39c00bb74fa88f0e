"""A person whose files are imported offline, and read again by an LLM."""

from dataclasses import dataclass

from actors.twin import Twin
from ingestion.pipeline import IngestionPipeline
from memory.journal.text_queue import TextQueue
from parley.profile.entries import ProfileEntry
from serving.workers.ingestion_composition import build_ingestion_stores
from tests.fakes.extraction import ScriptedExtraction
from tests.integration.imports import build_file, drain, receive
from tests.integration.twin_fixtures import TwinHarness

SUSHI = "I love sushi."
JAZZ = "I love jazz."


@dataclass
class Owner:
    harness: TwinHarness
    uid: str
    twin: Twin
    queue: TextQueue

    async def import_offline(self, form: str, *texts: str, project: str | None = None) -> None:
        place = await receive(self.harness, self.uid, build_file(form, self.uid, *texts), project)
        await IngestionPipeline(build_ingestion_stores(self.harness.adapters)).import_file(place)
        await self.harness.read_offline(self.uid)

    async def reread(self, model: ScriptedExtraction) -> str:
        await self.queue.move("offline", "again")
        await drain(self.harness, self.uid, model)
        return "\n".join(model.prompts)

    async def list_subjects(self) -> list[str]:
        return sorted(entry.value.key.partition(":")[2] for entry in (await self.twin.memory.profile()).entries)

    async def find(self, quote: str) -> ProfileEntry:
        [entry] = [known for known in (await self.twin.memory.profile()).entries if known.quote == quote]
        return entry
