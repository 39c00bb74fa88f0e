"""Import files with an LLM: a worker parses each, the LLM reads a person's small ones together, a worker stores each.

In between, a file only waits in the scheduler's event loop. After a crash it is parsed again, and the response cache
answers the requests that had finished.
"""

import asyncio
import time
from collections.abc import AsyncGenerator, Sequence
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from functools import partial
from weakref import WeakValueDictionary

from ingestion.extraction.grounding import GroundedBatch
from ingestion.extraction.job import build_extractor
from ingestion.extraction.llm import MAX_BATCH_CHARS, measure_segment, measure_source
from ingestion.pipeline import DONE, IngestionPipeline, JobOutcome, ParsedFile, StatementsByText, extract_files
from memory.backlog.store import BacklogStore
from memory.journal.uploads import PARALLEL_FILES, FileKey
from parley.errors import SyncError
from parley.ports import ChatModel
from serving.composition import Adapters
from serving.ingestion_composition import build_ingestion_stores
from serving.workers.pool import WorkerPool

_LINGER_S = 0.2  # for a further upload
_MAX_GATHER_S = 3.0  # for files that are still being parsed
_MAX_OPEN_BYTES = 16_000_000  # of one person's files, from parsing to storing
_MIN_OPEN_FILES = 2  # however large, so that one is parsed while the LLM reads the other


@dataclass(eq=False)
class _WaitingFile:
    parsed: ParsedFile
    unread_chars: int
    outcome: JobOutcome | None = None


@dataclass
class ReadingQueue:
    """One person's parsed files, oldest first.

    Attributes:
        lock: Held from loading the person's entries until new ones are journaled, so that each request sees what the
            one before it found.
    """

    files: list[_WaitingFile] = field(default_factory=list[_WaitingFile])
    lock: asyncio.Lock = field(default_factory=asyncio.Lock)
    _open_sizes: list[int] = field(default_factory=list[int])
    _closed: asyncio.Event = field(default_factory=asyncio.Event)

    @asynccontextmanager
    async def reserve_memory(self, size: int) -> AsyncGenerator[None]:
        """Wait until a file of `size` bytes may be parsed. Otherwise a slow LLM lets parsed files pile up."""
        while len(self._open_sizes) >= _MIN_OPEN_FILES and sum(self._open_sizes) + size > _MAX_OPEN_BYTES:
            self._closed.clear()
            await self._closed.wait()
        self._open_sizes.append(size)
        try:
            yield
        finally:
            self._open_sizes.remove(size)
            self._closed.set()


class LlmImporter:
    """Runs the file jobs of a server that has an LLM."""

    def __init__(self, adapters: Adapters, pool: WorkerPool) -> None:
        self._adapters, self._pool = adapters, pool
        self._queues = WeakValueDictionary[str, ReadingQueue]()

    def get_queue(self, person: str) -> ReadingQueue:
        """Return a person's queue, which lasts for as long as somebody refers to it."""
        return self._queues.setdefault(person, ReadingQueue())

    async def import_file(self, key: FileKey, model: ChatModel) -> JobOutcome:
        """Import a file, however long the LLM takes. Retry after `SyncError` or `ActorUnavailable`."""
        found = await self._adapters.documents.find_owner_and_size(key)
        if found is None:
            return DONE
        person, size = found
        queue = self.get_queue(person)
        async with queue.reserve_memory(size):
            return await self._parse_and_read(key, queue, model)

    async def _parse_and_read(self, key: FileKey, queue: ReadingQueue, model: ChatModel) -> JobOutcome:
        parsed = await self._pool.run(_parse_file, key)
        if isinstance(parsed, JobOutcome):
            return parsed
        file = _WaitingFile(parsed, sum(map(measure_source, parsed.sources)))
        queue.files.append(file)
        try:
            async with queue.lock:
                if file.outcome is None:  # Otherwise it was read together with an earlier file.
                    await self._import_group(await self._gather(file, queue), model)
        finally:
            queue.files.remove(file)
        assert file.outcome is not None
        return file.outcome

    async def _gather(self, first: _WaitingFile, queue: ReadingQueue) -> list[_WaitingFile]:
        """Wait briefly for the person's other files, and return those that fit into one request with `first`."""
        deadline = time.monotonic() + _MAX_GATHER_S
        while True:
            await asyncio.sleep(_LINGER_S)
            expected = await self._adapters.documents.count_unread_files(first.parsed.job.person)
            waiting = [each for each in queue.files if each.outcome is None]
            is_full = sum(each.unread_chars for each in waiting) >= MAX_BATCH_CHARS
            if is_full or len(waiting) >= min(expected, PARALLEL_FILES) or time.monotonic() > deadline:
                return _select_group(first, waiting)

    async def _import_group(self, group: Sequence[_WaitingFile], model: ChatModel) -> None:
        await self._report_progress(group)
        extractor = build_extractor(model, partial(self._count_batch, group))
        parsed = [file.parsed for file in group]
        results = await extract_files(parsed, extractor, build_ingestion_stores(self._adapters, model))
        outcomes = await self._pool.run(_store_files, parsed, results)
        for file, outcome in zip(group, outcomes, strict=True):
            file.outcome = outcome

    async def _count_batch(self, group: Sequence[_WaitingFile], batch: GroundedBatch) -> None:
        for segment in batch.segments:
            file = group[segment.parent.source.file]
            file.unread_chars = max(0, file.unread_chars - measure_segment(segment))
        await self._report_progress(group)

    async def _report_progress(self, group: Sequence[_WaitingFile]) -> None:
        """Stop if an upload was undone, so that no more of it is sent. The other files are retried."""
        backlog = BacklogStore(self._adapters.postgres)
        for file in group:
            if not await backlog.report_unread(file.parsed.job, file.unread_chars):
                file.outcome = DONE
        if any(file.outcome for file in group):
            raise SyncError("an upload was undone while it was being read", retryable=True)


def _select_group(first: _WaitingFile, waiting: Sequence[_WaitingFile]) -> list[_WaitingFile]:
    """Fill one request, in the order of writing. Files that share a text stay apart, as only one will store it."""
    group, chars = [first], first.unread_chars
    texts = {source.text for source in first.parsed.sources}
    for file in waiting:
        own = {source.text for source in file.parsed.sources}
        if chars + file.unread_chars <= MAX_BATCH_CHARS and texts.isdisjoint(own):
            group.append(file)
            chars += file.unread_chars
            texts |= own
    return sorted(group, key=lambda file: (file.parsed.sources[0].written_at, file.parsed.job.place))


async def _parse_file(adapters: Adapters, key: FileKey) -> ParsedFile | JobOutcome:
    return await IngestionPipeline(build_ingestion_stores(adapters, adapters.model)).parse_file(key)


async def _store_files(
    adapters: Adapters, files: Sequence[ParsedFile], results: Sequence[StatementsByText]
) -> list[JobOutcome]:
    pipeline = IngestionPipeline(build_ingestion_stores(adapters, adapters.model))
    return [await pipeline.store_file(file, statements) for file, statements in zip(files, results, strict=True)]
