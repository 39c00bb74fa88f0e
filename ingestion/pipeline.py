"""Import one uploaded file into the journal, dead-lettering it if it cannot be parsed.

Event keys derive from content, so an import is idempotent and can be retried after a crash at any point.
Nothing here calls an LLM. With one, and for a bulk import, the person's text is left to `serving.workers.text_queue`.
"""

import asyncio
import hashlib
import logging
import math
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from functools import partial
from itertools import batched
from zoneinfo import ZoneInfo

from ingestion.events.authorship import adapt_upload, build_item_id
from ingestion.events.chunking import Wordpieces
from ingestion.events.claims import ClaimHistory
from ingestion.events.items import DocumentItems, build_appointment_events, build_fact_versions, list_item_ids
from ingestion.events.normalise import build_document_events, build_shared_events, mark_private, summarize_contents
from ingestion.events.statements import FoldEntries, build_statement_events, collect_sources, read_offline
from ingestion.events.upload import UploadContext
from ingestion.events.versions import ItemVersion, find_private_items, find_settled, reconcile_versions
from ingestion.extraction.llm import measure_source, trim_context
from ingestion.parsers.base import (
    DEFAULT_OCR_LANGUAGES,
    DEFAULT_SPEECH_MODEL,
    Item,
    ParsedDocument,
    ParseOptions,
    RejectedInputError,
)
from ingestion.replacements.store import ReplacementStore
from memory.files.originals import OriginalStore
from memory.journal.documents import DocumentStore
from memory.journal.events import AfterAppend, EventQuery, PostgresJournal
from memory.journal.file_queries import AnsweredFile, FileQueries
from memory.journal.registry import Registry
from memory.journal.text_queue import TextQueue, add_texts
from memory.journal.uploads import FileContents, FileJob, FileKey
from memory.postgres import Connection
from parley.errors import IngestionError, RequestError, SyncError
from parley.events.base import ByteRange
from parley.events.imports import ChunkImported, DocumentImported, ItemImported
from parley.events.twin import PreferenceStated
from parley.identity import twin_address
from parley.journal import NewEvent, StoredEvent, select, select_events
from parley.people import Person
from parley.ports import Clock
from parley.profile.extraction import Author, ExtractedStatement, SourceText
from parley.records import Value
from parley.system.concurrency import Backoff
from parley.system.log import bind_scope

log = logging.getLogger(__name__)

_MAX_MESSAGES_AT_ONCE = 1000  # With more new ones by its owner, a file is a bulk import.
_DRAFTS_PER_COMMIT = 1000
_ITEMS_PER_COMMIT = 250  # Each with its extracted statements.
_CHUNKS_PER_COMMIT = 20
MAX_ATTEMPTS = 5


class JobOutcome(Value):
    """The result of a background job. A dead-lettered file counts as done.

    Attributes:
        again: Whether to retry the job.
        reason: Why it failed.
        after_s: Seconds to wait before retrying.
        has_next_step: Whether the job has queued itself again, to go on with its work.
    """

    again: bool = False
    reason: str = ""
    after_s: float = 0.0
    has_next_step: bool = False


DONE = JobOutcome()


@dataclass(frozen=True)
class IngestionStores:
    """The stores, models and limits that the pipeline depends on."""

    documents: DocumentStore
    originals: OriginalStore
    registry: Registry
    journal: PostgresJournal
    open_queue: Callable[[str], TextQueue]
    clock: Clock
    wordpieces: Wordpieces
    limit_bytes: int
    has_llm: bool
    fold_entries: FoldEntries
    tries: int = MAX_ATTEMPTS
    retry_s: float = 1.0
    ocr_languages: str = DEFAULT_OCR_LANGUAGES
    speech_model: str = DEFAULT_SPEECH_MODEL

    def build_parse_options(self, person: Person, now: datetime) -> ParseOptions:
        """Return the options for a file that a person uploaded at `now`."""
        return ParseOptions(
            now=now,
            timezone=person.timezone,
            names=(person.name, *person.aliases),
            limit_bytes=self.limit_bytes,
            ocr_languages=self.ocr_languages,
            speech_model=self.speech_model,
        )


class IngestionPipeline:
    """Runs file import jobs.

    A rejected file is dead-lettered at once. Other failures are retried with backoff, up to `stores.tries` attempts.
    """

    def __init__(self, stores: IngestionStores) -> None:
        self._stores = stores

    async def import_file(self, place: FileKey) -> JobOutcome:
        """Parse one queued file, and append its events to the journal."""
        documents = self._stores.documents
        job = await documents.start_file(place)
        if job is None:
            return DONE
        if job.attempts > self._stores.tries:
            reason = "The worker crashed on every attempt to import this file."
            await documents.dead_letter_file(job, "worker_lost", reason)
            return DONE
        try:
            with bind_scope(transaction=job.transaction_id, twin=job.person):
                await _FileImport(self._stores, job).run()
        except RejectedInputError as rejection:
            await documents.dead_letter_file(job, rejection.code, rejection.describe())
        except RequestError as error:  # it was erased meanwhile, or holds what cannot be stored
            await documents.references.delete_unreferenced([job.sha256])
            return await self._retry_or_dead_letter(job, "unreadable", f"It could not be read: {type(error).__name__}.")
        except SyncError as error:
            return await self._retry_or_dead_letter(job, "store_unavailable", str(error))
        except Exception as error:
            log.exception("File import failed", extra={"upload": job.upload, "place": job.place})
            return await self._retry_or_dead_letter(job, "unreadable", f"It could not be read: {type(error).__name__}.")
        return DONE

    async def _retry_or_dead_letter(self, job: FileJob, code: str, reason: str) -> JobOutcome:
        if job.attempts >= self._stores.tries:
            await self._stores.documents.dead_letter_file(job, code, reason)
            return DONE
        await self._stores.documents.requeue_file(job, code, reason)
        backoff = Backoff(initial_s=self._stores.retry_s, max_s=math.inf)
        return JobOutcome(again=True, reason=reason, after_s=backoff.compute_delay(job.attempts - 1))


def preview_file(
    name: str, data: bytes, person: Person, stores: IngestionStores, answers: tuple[AnsweredFile, ...] = ()
) -> tuple[str, FileContents]:
    """Parse a file without storing anything, and return its format label and a content summary.

    Raises:
        RejectedInputError: If it cannot be parsed.
    """
    now = stores.clock.now()
    document = _parse_document(name, data, stores.build_parse_options(person, now))
    upload = UploadContext(
        person=Author(uid=person.uid, name=person.name, aliases=person.aliases, timezone=person.timezone),
        sha256=hashlib.sha256(data).hexdigest(),
        name=name,
        size=len(data),
        uploaded_at=now,
        answers=answers,
    )
    events = build_document_events(document, upload, stores.wordpieces)
    items = DocumentItems(document, upload, stores.wordpieces)
    return document.source, summarize_contents(document, upload, items, events)


@dataclass
class _FileImport:
    """One import in progress."""

    stores: IngestionStores
    job: FileJob
    statements: dict[SourceText, list[ExtractedStatement]] = field(default_factory=dict)
    claims: ClaimHistory = field(init=False)
    last_version: int = 0
    done: int = 0
    total: int = 0
    source: str = field(default="document")

    @property
    def _queue(self) -> TextQueue:
        return self.stores.open_queue(self.job.person)

    @property
    def _history(self) -> FileQueries:
        return FileQueries(self.stores.journal.query_events, self.job.person)

    async def run(self) -> None:
        """Parse the file, and journal it in batches."""
        document = await self._load_and_parse()
        upload = await self._load_upload(document)
        items = DocumentItems(document, upload, self.stores.wordpieces)
        await self.stores.documents.report_speakers(self.job, items.authorship.speakers)
        self.job = self.job.replace(project=upload.project)
        borders = await self._load_chunk_ends()
        events = await asyncio.to_thread(build_document_events, document, upload, self.stores.wordpieces, borders)
        await self.stores.documents.report_contents(self.job, summarize_contents(document, upload, items, events))
        chunks = select(events, ChunkImported)
        self.source = document.source
        self.total = len(chunks) + len(document.items) + len(document.stated) + len(document.events)
        head = [new_event for new_event in events if not isinstance(new_event.event, ChunkImported)]
        known, new = await self._split_known(document.items, items)
        own = {item: source for item in new if (source := items.build_source(item))}
        is_bulk = await self._is_bulk(list(own))
        sources = collect_sources(document, upload)
        is_new = await self.stores.journal.find(head[0].stream, head[0].key) is None
        await self._report_progress(0)
        if appointments := build_appointment_events(document, upload):  # They precede the claim that the rest is free.
            for batch in batched(appointments, _DRAFTS_PER_COMMIT):
                self._track_version(await self.stores.journal.append(batch, self.job.transaction_id))
            await self._report_progress(len(document.events))
        texts = [*(sources if is_new else ()), *own.values()]
        texts = sorted(dict.fromkeys(texts), key=lambda source: source.written_at)
        if texts and not (is_bulk or self.stores.has_llm):
            await self._extract(texts, upload.writer)
        await self._apply_corrections(texts, document, upload)
        imported = await self._append_document(head, sources, document, upload)
        for batch in batched(chunks, _CHUNKS_PER_COMMIT):
            await self._append_chunks(batch, imported, is_own=bool(sources))
        if is_bulk:  # By thread and time, so that a reply comes right after its question.
            new.sort(key=lambda item: (item.thread, item.at.timestamp() if item.at else 0))
        for batch in batched(new, _DRAFTS_PER_COMMIT if is_bulk else _ITEMS_PER_COMMIT):
            await self._append_items(batch, items, own, is_bulk=is_bulk)
        for batch in batched(known, _DRAFTS_PER_COMMIT):  # They cost nothing more, unless a project may lack them.
            await self._append_versions([items.build_version(item, ()) for item in batch if upload.project], len(batch))
        facts = list(build_fact_versions(document, upload, self.claims))
        await self._append_versions(facts, len(document.stated))
        store = ReplacementStore(self.stores.journal, self.job.person, ZoneInfo(upload.timezone), upload.uploaded_at)
        linked = await store.link_file(upload.sha256, self.job.transaction_id)
        self._track_version(each for each in linked if each.stream == twin_address(self.job.person))
        await self.stores.documents.mark_read(self.job, self.last_version)

    async def _extract(self, sources: Sequence[SourceText], author: Author) -> None:
        claims = ClaimHistory(author, await self._history.read_claims(), self.job.uploaded_at)
        is_ahead = await self._queue.has_waiting()
        texts = list[SourceText]()
        for source in sources:
            text = claims.blank_text(source.text, source.written_at, source.dated_by)
            texts.append(source.replace(text=text, ahead_of_history=is_ahead, project=self.job.project))
        projects = await self.stores.registry.list_person_projects(author.uid)
        author = author.replace(projects=[(each.id, each.title) for each in projects])
        extraction = await read_offline(texts, author, self._history, self.stores.fold_entries)
        await self.stores.documents.report_cautions(self.job, extraction.cautions)
        for each in extraction.statements:
            self.statements.setdefault(sources[each.source], []).append(each)

    async def _apply_corrections(
        self, sources: Sequence[SourceText], document: ParsedDocument, upload: UploadContext
    ) -> None:
        """If extraction is left to the queue, only the entries of corrected sentences are known now."""
        found = [each.statement for statements in self.statements.values() for each in statements]
        for version in build_fact_versions(document, upload):
            found += [each.statement for each in select_events(version.events, PreferenceStated)]
        self.claims = ClaimHistory(upload.writer, await self._history.read_claims(found, sources), self.job.uploaded_at)
        self.statements = {each: self.claims.settle(each, self.statements.get(each, ())) for each in sources}

    async def _load_chunk_ends(self) -> list[int]:
        """Return the end offsets of the chunks journaled by an earlier import of this file."""
        stream = twin_address(self.job.person)
        ends = list[int]()
        while True:
            chunk = await self.stores.journal.find(stream, f"chunk:{self.job.sha256}:{len(ends)}")
            if chunk is None or not isinstance(chunk.event, ChunkImported):
                return ends
            ends.append(chunk.event.end)

    async def _append_document(
        self, events: Sequence[NewEvent], sources: Sequence[SourceText], document: ParsedDocument, upload: UploadContext
    ) -> DocumentImported:
        """Journal the document event, `events[0]`, in one commit with its statements, and return it as it is stored.

        The first attempt thus settles how the text is read. A second reading would bring back removed entries.
        """
        first, *others = *events, *self.claims.build_silencing_events()
        found: list[ExtractedStatement] = []
        for index, text in enumerate(sources):
            found += [each.replace(source=index) for each in self.statements.get(text, ())]
        stated = build_statement_events(document, upload, found)
        statements = [new.event.statement for new in stated]
        quotes = [(each.span.start, each.span.end) for each in statements if each.private and each.span]
        first = first.replace(event=first.event.replace(private_quotes=quotes, deferred=self.stores.has_llm))
        stored = await self.stores.journal.append([first, *others, *stated], self.job.transaction_id)
        self._track_version(stored)
        await self._share(events)
        return select_events(stored, DocumentImported)[0]

    async def _append_chunks(
        self, batch: Sequence[NewEvent[ChunkImported]], imported: DocumentImported, *, is_own: bool
    ) -> None:
        """Journal chunks, and queue the new ones if the text `is_own`."""
        journal = self.stores.journal
        stream = twin_address(self.job.person)
        chunks = [mark_private(self.claims.blank_event(chunk), imported.private_quotes) for chunk in batch]
        is_calendar = chunks[0].event.is_calendar  # Its notes are never shared, so it is not held back.
        is_held_back = is_own and imported.deferred and not is_calendar
        chunks = [chunk.replace(event=chunk.event.replace(deferred=is_held_back)) for chunk in chunks]
        earlier: list[StoredEvent] = []

        async def decide(query: EventQuery) -> Sequence[NewEvent]:
            earlier[:] = await FileQueries(query, self.job.person).read_keys([chunk.key for chunk in chunks])
            return chunks

        async def queue(connection: Connection, events: Sequence[StoredEvent]) -> None:
            self._track_version(events)
            if is_own and (imported.deferred or not is_calendar):
                new = [each for each in select(events, ChunkImported) if each not in earlier]
                sizes = {str(each.id): size for each in new if (size := _measure_chunk(each.event))}
                await add_texts(connection, self.job.person, sizes, "waiting" if imported.deferred else "offline")

        await journal.transact(stream, decide, self.job.transaction_id, queue)
        if self.job.project:
            await self._share(await self._select_read_chunks(earlier) if is_held_back else chunks)
        await self._report_progress(len(batch))

    async def _select_read_chunks(self, stored: Sequence[StoredEvent]) -> list[NewEvent[ChunkImported]]:
        """Return the chunks that the queue has read, with the private quotes that it found."""
        unread = await self._find_unread(stored)
        quotes = list[ByteRange]()
        for each in select(await self._history.read_claims(files=[self.job.sha256]), PreferenceStated):
            span = each.event.statement.span
            if each.event.statement.private and span and span.document == self.job.sha256:
                quotes.append((span.start, span.end))
        return [mark_private(each, quotes) for each in select(stored, ChunkImported) if str(each.id) not in unread]

    async def _find_unread(self, stored: Sequence[StoredEvent]) -> set[str]:
        """Return the IDs of texts that may yet prove private. The queue shares each only for its first upload."""
        unread = await self._queue.select_unread(stored)
        of_other_uploads = {str(each.id) for each in stored if each.transaction_id != self.job.transaction_id}
        await self._queue.share_later(self.job, unread & of_other_uploads)
        return unread

    async def _load_and_parse(self) -> ParsedDocument:
        job = self.job
        stores = self.stores
        person = await stores.registry.get_person(job.person)
        data = await stores.originals.read(job.sha256)
        if hashlib.sha256(data).hexdigest() != job.sha256:
            raise IngestionError(f"the stored original of {job.name!r} is damaged")
        options = stores.build_parse_options(person, job.uploaded_at)
        document = await asyncio.to_thread(_parse_document, job.name, data, options)
        await self._protect_offsets(document)
        if document.text_is_upload:
            await stores.originals.delete_text(job.sha256)
        else:
            await stores.originals.put_text(job.sha256, document.text)
        return document

    async def _load_upload(self, document: ParsedDocument) -> UploadContext:
        job = self.job
        stores = self.stores
        person = await stores.registry.get_person(job.person)
        upload = UploadContext(
            person=Author(uid=person.uid, name=person.name, aliases=person.aliases, timezone=person.timezone),
            sha256=job.sha256,
            name=job.name,
            size=job.size,
            project=job.project if job.project in await stores.registry.get_memberships(job.person) else None,
            uploaded_at=job.uploaded_at,
            own=job.own,
            answers=await stores.documents.list_speaker_answers(job.person),
            members=await self._list_other_members(),
        )
        return adapt_upload(document, upload)

    async def _list_other_members(self) -> tuple[str, ...]:
        if self.job.project is None:
            return ()
        project = await self.stores.registry.get_project(self.job.project)
        members = await self.stores.registry.list_people(list(project.members))
        return tuple(member.name for member in members if member.uid != self.job.person)

    async def _protect_offsets(self, document: ParsedDocument) -> None:
        """Reject a repeated file if a newer parser would move the text that its journaled chunks refer to.

        Lengths are compared, because erasure blanks text in place. A calendar's text changes with the upload date.
        """
        job = self.job
        stores = self.stores
        chunk = await stores.journal.find(twin_address(job.person), f"chunk:{job.sha256}:0")
        if chunk is None or chunk.transaction_id == job.transaction_id or document.calendar is not None:
            return
        if len(await stores.originals.read_text(job.sha256)) != len(document.text.encode()):
            raise RejectedInputError(
                "already_imported",
                f"{job.name!r} was imported before, and would now be read differently.",
                "To replace it, delete all uploads of this file and upload it again.",
            )

    async def _split_known(self, everything: Sequence[Item], items: DocumentItems) -> tuple[list[Item], list[Item]]:
        """Separate the items that the journal holds already, from another export or attempt, from the new ones."""
        known = list[Item]()
        new = list[Item]()
        for batch in batched(everything, _DRAFTS_PER_COMMIT):
            names = [build_item_id(item) for item in batch]
            stored = await self.stores.journal.read_items(twin_address(self.job.person), names)
            self._track_version(stored)
            items.note_stored(stored)
            settled = find_settled(stored)
            for item in batch:
                (known if settled and items.identify(item) in settled else new).append(item)
        return known, new

    async def _is_bulk(self, own: Sequence[Item]) -> bool:
        """Web pages have no useful order. An interrupted import stays bulk, however little is left of it."""
        if len(own) > _MAX_MESSAGES_AT_ONCE and all(item.kind != "page" for item in own):
            return True
        waiting = (await self._queue.measure("waiting")).get(self.job.sha256)
        return waiting is not None and waiting.is_bulk

    async def _append_items(
        self, batch: Sequence[Item], items: DocumentItems, own: Mapping[Item, SourceText], *, is_bulk: bool
    ) -> None:
        """Journal messages or posts, and queue the person's `own`."""
        deferred = is_bulk or self.stores.has_llm
        versions = list[ItemVersion]()
        sizes = dict[str, int]()
        for item in batch:
            source = own.get(item)
            statements = self.statements.get(source, ()) if source else ()
            versions.append(items.build_version(item, statements, deferred=deferred, is_bulk=is_bulk))
            if source:
                sizes[build_item_id(item)] = measure_source(trim_context(source) if is_bulk else source)

        async def queue(connection: Connection, events: Sequence[StoredEvent]) -> None:
            new: dict[str, int] = {}
            for each in select(events, ItemImported):
                revision = each.event.revision
                if revision.item in sizes and not revision.arrived_late:
                    new[str(each.id)] = sizes[revision.item]
            await add_texts(connection, self.job.person, new, "waiting" if deferred else "offline")

        await self._append_versions(versions, len(batch), queue)

    async def _append_versions(
        self, versions: Sequence[ItemVersion], count: int, after: AfterAppend | None = None
    ) -> None:
        if versions := [ItemVersion(each.revision, [*map(self.claims.blank_event, each.events)]) for each in versions]:
            journal = self.stores.journal
            stream = twin_address(self.job.person)
            scope = list_item_ids(versions)
            decide = partial(reconcile_versions, versions)
            self._track_version(await journal.reconcile(stream, scope, decide, self.job.transaction_id, after))
            if self.job.project:
                await self._share_versions(versions)
        await self._report_progress(count)

    async def _share_versions(self, versions: Sequence[ItemVersion]) -> None:
        """Hold back what is private or erased, and the person's messages that extraction may still find private."""
        read = partial(self.stores.journal.read_items, twin_address(self.job.person), list_item_ids(versions))
        unread = await self._find_unread(await read())
        earlier = await read()  # Statements may have arrived before the queue was asked.
        private = find_private_items(earlier, unread)
        stored = {each.key: each.event.text for each in select(earlier, ItemImported)}
        current = find_settled(earlier)
        shareable: list[NewEvent] = []
        for new in select((each.events[0] for each in versions), ItemImported):
            item = new.event
            is_erased = stored.get(new.key, item.text) != item.text
            is_current = (item.revision.item, item.revision.digest) in current
            is_never_read = item.deferred and item.is_own_writing and not is_current
            if not (is_never_read or is_erased or (item.revision.item, item.text) in private):
                shareable.append(new)
        await self._share(shareable)

    async def _share(self, events: Sequence[NewEvent]) -> None:
        events = [self.claims.blank_event(each, is_shared=True) for each in events]
        if self.job.project and (shared := build_shared_events(self.job.project, self.job.person, events)):
            await self.stores.journal.append(shared, self.job.transaction_id)

    async def _report_progress(self, count: int) -> None:
        self.done += count
        await self.stores.documents.report_progress(self.job, self.source, self.total, self.done)

    def _track_version(self, appended: Iterable[StoredEvent]) -> None:
        self.last_version = max(self.last_version, *(each.version for each in appended), 0)


def _measure_chunk(chunk: ChunkImported) -> int:
    """Of a calendar, only the notes are read."""
    return sum(note.end - note.start for note in chunk.notes) if chunk.is_calendar else len(chunk.text)


def _parse_document(name: str, data: bytes, options: ParseOptions) -> ParsedDocument:
    from ingestion.parsers.registry import parse_file  # The scheduler imports this module, but only workers parse.

    return parse_file(name, data, options)
