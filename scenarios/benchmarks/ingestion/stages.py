"""Time each stage of ingestion separately, in this process."""

import asyncio
import hashlib
import shutil
import tempfile
import time
from collections.abc import Generator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime
from itertools import batched
from pathlib import Path

from actors.profile.fold import ProfileFold
from actors.profile.memories import build_memories
from graph import embedded_falkordb
from graph.projection import build_personal_facts
from ingestion.events.chunking import split_chunks
from ingestion.events.drafts import UploadContext
from ingestion.events.mentions import TEXTS_PER_JOB, ExtractEntities, build_mention_drafts
from ingestion.events.normalise import build_document_drafts
from ingestion.extraction.offline.extractor import OfflineExtractor
from ingestion.extraction.privacy import find_private_spans
from ingestion.parsers.base import ParsedDocument, ParseOptions
from ingestion.parsers.registry import parse_file
from memory import embedded_postgres
from memory.encoders.embedding import LocalEmbedder
from memory.encoders.tokenizer import WordPieceTokenizer
from memory.journal.events import PostgresJournal
from memory.postgres import Postgres
from parley.clock import FixedClock
from parley.extraction import Author, SourceText
from parley.ports import FactGraph, Journal, Recall
from parley.records import Draft, Episode, EpisodeKind
from parley.settings import Settings

AUTHOR = Author(uid="stages", name="Stages")
NOW = datetime(2026, 6, 1, 9, tzinfo=UTC)
_COMMIT_SIZE, _BATCH_SIZE = 1_000, 500  # drafts in one commit, events in one round of the projector


@dataclass
class StageTimer:
    """Accumulates seconds by stage name."""

    seconds: dict[str, float] = field(default_factory=dict[str, float])

    @contextmanager
    def measure(self, stage: str, *, wall_clock: bool = False) -> Generator[None]:
        """Add the block's CPU time to a stage, or its `wall_clock` time if other processes do the work."""
        clock = time.perf_counter if wall_clock else time.process_time
        started = clock()
        yield
        self.seconds[stage] = self.seconds.get(stage, 0.0) + clock() - started


class PrecomputedEmbedder:
    """Caches vectors, so that embedding can be timed separately from writing to the stores."""

    def __init__(self, embedder: LocalEmbedder) -> None:
        self._embedder = embedder
        self.model, self.dimension = embedder.model, embedder.dimension
        self._vectors: dict[str, list[float]] = {}

    async def precompute(self, texts: Sequence[str]) -> None:
        """Embed and cache the texts that are not cached yet."""
        fresh = [text for text in dict.fromkeys(texts) if text not in self._vectors]
        self._vectors.update(zip(fresh, await self._embedder.embed(fresh), strict=True))

    async def embed(self, texts: Sequence[str]) -> list[list[float]]:
        """Return one vector per text, from the cache where possible."""
        await self.precompute([text for text in texts if text not in self._vectors])
        return [self._vectors[text] for text in texts]


def time_stages(documents: Sequence[str], settings: Settings) -> dict[str, float]:
    """Ingest Markdown documents into temporary stores, and return seconds by stage in pipeline order."""
    return asyncio.run(_time_stages(documents, settings))


async def _time_stages(documents: Sequence[str], settings: Settings) -> dict[str, float]:
    timer, drafts = StageTimer(), list[Draft]()
    extract, wordpieces = _build_extractor(settings), WordPieceTokenizer()
    if extract is not None:
        await extract(["Ana Brandt moved to Porto."])  # models are loaded before they are timed
    await OfflineExtractor().extract([SourceText(text="I get around by boat.", written_at=NOW)], AUTHOR)
    for number, text in enumerate(documents):
        drafts += await _time_parsing(timer, f"notes-{number}.md", text.encode(), wordpieces, extract)
    await _time_stores(timer, drafts)
    return timer.seconds


async def _time_parsing(
    timer: StageTimer, name: str, data: bytes, wordpieces: WordPieceTokenizer, extract: ExtractEntities | None
) -> list[Draft]:
    """Time the stages of an ingestion worker. Building the drafts repeats them, so that is not timed."""
    with timer.measure("parsing"):
        document = parse_file(name, data, ParseOptions(now=NOW))
    with timer.measure("chunks and passages"):
        list(split_chunks(document.text, wordpieces.offsets, document.pages))
        find_private_spans(document.text)
    with timer.measure("preferences"):
        await OfflineExtractor().extract([SourceText(text=document.text, written_at=NOW, dated_by="upload")], AUTHOR)
    upload = _build_upload(name, data, document)
    drafts = build_document_drafts(document, upload, wordpieces.offsets)
    chunk_drafts = [draft for draft in drafts if draft.kind is EpisodeKind.CHUNK]
    with timer.measure("entities"):
        if extract is not None:
            drafts += [
                draft
                for batch in batched(chunk_drafts, TEXTS_PER_JOB)
                for draft in await build_mention_drafts(batch, extract)
            ]
    return drafts


def _build_upload(name: str, data: bytes, document: ParsedDocument) -> UploadContext:
    sha256 = hashlib.sha256(data).hexdigest()
    return UploadContext(person=AUTHOR, sha256=sha256, name=document.name, size=len(data), uploaded_at=NOW)


async def _time_stores(timer: StageTimer, drafts: Sequence[Draft]) -> None:
    """Time the journal and both projections on temporary servers."""
    from graph.graphiti_graph import open_graph
    from memory.retrieval.mem0_recall import Mem0Recall

    folder = Path(tempfile.mkdtemp(prefix="parley-stages-"))
    clock, embedder = FixedClock(NOW), PrecomputedEmbedder(LocalEmbedder())
    servers = [(embedded_postgres, folder / "postgres"), (embedded_falkordb, folder / "graph")]
    try:
        for _, path in servers:
            path.mkdir()
        conninfo, socket = (server.start_or_join(path) for server, path in servers)
        postgres = await Postgres(conninfo, connections=2).open()
        recall = await Mem0Recall(conninfo, embedder, clock).open()
        graph = open_graph(socket, embedder, clock)
        try:
            await _time_projection(
                timer, await _time_journal(timer, PostgresJournal(postgres, clock), drafts), embedder, recall, graph
            )
        finally:
            await graph.close()
            await recall.close()
            await postgres.close()
    finally:
        for server, path in servers:
            server.stop(path)
        shutil.rmtree(folder, ignore_errors=True)


async def _time_journal(timer: StageTimer, journal: Journal, drafts: Sequence[Draft]) -> list[Episode]:
    with timer.measure("journal", wall_clock=True):
        return [each for batch in batched(drafts, _COMMIT_SIZE) for each in await journal.append(batch, "stages")]


async def _time_projection(
    timer: StageTimer, episodes: Sequence[Episode], embedder: PrecomputedEmbedder, recall: Recall, graph: FactGraph
) -> None:
    fold = ProfileFold(AUTHOR.uid, AUTHOR.name, "UTC")
    for batch in batched(episodes, _BATCH_SIZE):
        with timer.measure("profile"):
            fold.read(batch)
        memories, facts = build_memories(AUTHOR.uid, batch), build_personal_facts(AUTHOR.uid, AUTHOR.name, batch)
        names = [end.name for fact in facts for end in (fact.source, fact.target)]
        with timer.measure("embedding passages"):
            await embedder.precompute([memory.text for memory in memories])
        with timer.measure("embedding facts"):
            await embedder.precompute([*names, *(fact.text for fact in facts)])
        with timer.measure("memories", wall_clock=True):
            await recall.write(AUTHOR.uid, memories)
        with timer.measure("graph", wall_clock=True):
            await graph.put_facts(facts)


def _build_extractor(settings: Settings) -> ExtractEntities | None:
    if not settings.ingestion.entities:
        return None
    from ingestion.entities import make_extractor

    return make_extractor(settings).extract
