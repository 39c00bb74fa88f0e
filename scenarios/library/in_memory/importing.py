"""Runs the server's import on stores in memory: unpacking, the pipeline, and the reading of the queue."""

import asyncio
from collections.abc import Collection, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime
from functools import cache
from hashlib import sha256
from io import BytesIO
from typing import Any, NamedTuple, cast

from actors.knowing.profile.rereading import FoldedEntries
from ingestion.events.upload import build_event
from ingestion.events.versions import collect_retracted_ids
from ingestion.parsers.archives import MAX_BYTES
from ingestion.parsers.base import RejectedInputError, UnpackedFile
from ingestion.pipeline import run_import
from ingestion.reading.queue import QueueReader
from ingestion.steps.replacing import answer_replacement
from ingestion.steps.stores import IngestionStores
from ingestion.unpacking import Unpacker, merge_mail_folders
from memory.encoders.tokenizer import WordPieceTokenizer
from memory.journal.file_queries import ALL_MINE
from memory.journal.uploads import FileJob
from offline import fallback
from parley.clock import FixedClock
from parley.events.imports import DocumentImported, FilesLinked, FileUnread
from parley.identity import derive_event_id, new_transaction, twin_address
from parley.journal import NewEvent, select
from parley.ports import ChatModel, Clock
from parley.profile.entries import ProfileEntry
from parley.profile.extraction import Author, Caution, PreferenceExtractor
from scenarios.library.in_memory.journal import InMemoryJournal, InMemoryLeases
from scenarios.library.in_memory.stores import InMemoryFileJournal, InMemoryTextQueue, InMemoryUpload

_load_tokenizer = cache(WordPieceTokenizer)


class GivenFile(NamedTuple):
    """A file to import. With `typed_at`, it holds words that the person has typed about themselves at that time."""

    name: str
    data: bytes
    typed_at: datetime | None = None


class ImportReport(NamedTuple):
    """The `warnings` about files that were not wholly imported, and the `cautions` about what was read."""

    warnings: list[str]
    cautions: frozenset[Caution]


class InMemoryImporter:
    """Imports one person's files into a journal, with a `model` for appointments. Unread text stays in the `queue`."""

    def __init__(self, person: Author, journal: InMemoryJournal, clock: Clock, model: ChatModel | None = None) -> None:
        self._person = person
        self._clock = clock
        self._model = model
        self._journal = InMemoryFileJournal(journal, person.uid)
        self._lock = asyncio.Lock()
        self.queue = InMemoryTextQueue(self._journal.events)

    async def import_files(
        self, files: Sequence[GivenFile], extractor: PreferenceExtractor, known: Sequence[ProfileEntry] = ()
    ) -> ImportReport:
        """Import files as one upload, and read all text that waits. `known` has the secrets and soft limits so far.

        Raises:
            RejectedInputError: None of the files can be imported.
            LlmUnavailable: The text goes on waiting.
        """
        upload = InMemoryUpload(self._person)
        stores = self._build_stores(upload)
        reader = QueueReader(stores, self._person.uid, extractor)

        async def list_known() -> Sequence[ProfileEntry]:
            return known

        async with self._lock:
            await self._journal_files(files, upload, stores)
            while batches := await reader.list_batches():
                await reader.read_batches(batches, list_known)
            await self._report_unknown_authors(upload)
        return ImportReport(upload.warnings, frozenset(upload.cautions))

    async def answer_replacements(self, links: Collection[str], *, replaces: bool) -> None:
        """Answer the questions of the `FilesLinked` with these journal IDs: replace the earlier notes, or keep them."""
        stores = self._build_stores(InMemoryUpload(self._person))
        async with self._lock:
            for link in select(self._journal.events, FilesLinked):
                if str(link.id) in links:
                    await answer_replacement(stores, link, replaces=replaces)

    def _build_stores(self, upload: Any) -> IngestionStores:
        """Return the pipeline's dependencies, with a `InMemoryUpload` for most of them."""
        return IngestionStores(
            documents=upload,
            originals=upload,
            registry=upload,
            journal=cast(Any, self._journal),
            open_queue=lambda _: cast(Any, self.queue),
            clock=self._clock,
            wordpieces=_load_tokenizer().offsets,
            limit_bytes=MAX_BYTES,
            fold_profile=FoldedEntries,
            schedule_names=upload.schedule_names,
            keeps_names=False,
            model=self._model,
        )

    async def _journal_files(self, files: Sequence[GivenFile], upload: InMemoryUpload, stores: IngestionStores) -> None:
        """Run the pipeline on each file. As on a server, a rejected one is an error only if all are."""
        typed = {file.name: file.typed_at for file in files}
        parts = list(_unpack(files, upload.warnings))
        errors = [part.error for part in parts if part.error]
        for part in parts:
            if not part.error:
                job = self._build_job(part, typed.get(part.name))
                upload.originals[job.sha256] = part.data
                try:
                    await run_import(stores, job)
                except RejectedInputError as error:
                    errors.append(error)

        if errors and len(errors) == len(parts):
            raise errors[0]
        upload.warnings += [f"Skipped a file: {error.describe()}" for error in errors]

    def _build_job(self, file: UnpackedFile, typed_at: datetime | None) -> FileJob:
        """Return a file's job. Its IDs come from its content, so importing it again is a retry, which adds nothing.

        Only a file that has been replaced is a new upload, which brings it back.
        """
        content_hash = sha256(file.data).hexdigest()
        document = derive_event_id(twin_address(self._person.uid), f"document:{content_hash}")
        id = new_transaction() if str(document) in collect_retracted_ids(self._journal.events) else content_hash[:32]
        return FileJob(
            upload=id,
            place=0,
            person=self._person.uid,
            project=None,
            name=file.name,
            sha256=content_hash,
            media_type="",
            size=len(file.data),
            own=None,
            attempts=1,
            uploaded_at=typed_at or self._clock.now(),
            transaction_id=id,
            is_description=typed_at is not None,
        )

    async def _report_unknown_authors(self, upload: InMemoryUpload) -> None:
        """Warn of each file about whose authors a server would ask, and count it as unread."""
        for stored in select(self._journal.events, DocumentImported):
            file = stored.event
            speakers = upload.speakers.get(file.sha256)
            if speakers and speakers.needs_answer:
                names = ", ".join(sorted(speakers.names - {ALL_MINE}))
                advice = f" If they are one of {names}, set `aliases`." if names else ""
                upload.warnings.append(f"It is unclear which words in {file.name} are {self._person.name}'s.{advice}")

                event = FileUnread(sha256=file.sha256, name=file.name)
                unread = build_event(self._person, f"unread:{file.sha256}", stored.recorded_at, event)
                await self._journal.append([unread], stored.transaction_id)


def _unpack(files: Sequence[GivenFile], warnings: list[str]) -> Iterator[UnpackedFile]:
    """Yield each file or zip member, even if it is rejected. Add to `warnings` what is left out."""
    for name, content in merge_mail_folders([(file.name, BytesIO(file.data)) for file in files]):
        unpacker = Unpacker(name, content, MAX_BYTES)
        try:
            yield from unpacker.iter_files()
        except RejectedInputError as error:
            yield UnpackedFile(name, b"", error)
        else:
            warnings += unpacker.left_out


def read_files(person: str, files: Mapping[str, bytes], now: datetime) -> list[NewEvent]:
    """Return a simulated person's events for files, given as content by name. Uses no LLM. Raises RejectedInputError.

    The files count as understood, because that person cannot be asked to confirm their limits.
    """
    clock = FixedClock(now)
    journal = InMemoryJournal(clock, InMemoryLeases())
    importer = InMemoryImporter(Author(uid=person, name=person.title()), journal, clock)
    work = importer.import_files([GivenFile(*file) for file in files.items()], fallback.build_extractor())
    with ThreadPoolExecutor(1) as pool:  # The caller's thread may run an event loop.
        pool.submit(asyncio.run, work).result()
    return [stored for stored in journal.share(twin_address(person)).events if not isinstance(stored.event, FileUnread)]
