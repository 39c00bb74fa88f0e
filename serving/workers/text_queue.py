"""The job that drains a person's queue, step by step: their messages first, then their files, newest first.

With an LLM, a step reads several batches at once, and journals each as soon as it is answered. Other steps consolidate
the entries: now and then during a large import, and at the end of any.

The extractor finds the sentences on which the LLM fails. Their texts are set aside with a dead letter, and so is a
whole batch if the LLM fails on any text at all.

A file's text comes from the journal, so what was forgotten or erased meanwhile is not sent. Its statements are
journaled together with the queue's progress, under the import's transaction ID, so that erasure treats them as part
of the upload.
"""

import asyncio
import logging
import time
from collections import defaultdict
from collections.abc import Awaitable, Callable, Iterator, Mapping, Sequence, Set
from datetime import datetime
from functools import partial
from zoneinfo import ZoneInfo

from actors.hosting.directory import TwinHandle
from actors.profile.fold import ProfileFold
from actors.profile.rereading import hide_successors, merge_readings
from actors.twin_memory import TwinMemory
from ingestion.events.authorship import add_doubt
from ingestion.events.claims import ClaimHistory
from ingestion.events.edits import extract_changes, find_edits
from ingestion.events.mentions import build_name_events
from ingestion.events.statements import read_offline
from ingestion.events.stored_texts import StatementIndex, StoredText, rebuild_texts
from ingestion.events.upload import UploadContext, build_event
from ingestion.events.versions import hash_parts
from ingestion.extraction.job import build_extractor
from ingestion.extraction.llm import MAX_BATCH_CHARS, PARALLEL_BATCHES, trim_context
from ingestion.replacements.store import ReplacementStore
from ingestion.steps.editing import load_earlier_versions
from memory.journal.events import EventQuery
from memory.journal.file_queries import FileQueries
from memory.journal.text_queue import READ_TEXT_TASK, QueuedFile, QueuedText, TextQueue, TextState
from parley.errors import LlmError, LlmUnavailable, SyncError, is_outage
from parley.events.project import SentencesWithheld
from parley.events.twin import Corrected, Forgotten, PreferenceStated, Retracted
from parley.identity import project_address, twin_address
from parley.journal import NewEvent, StoredEvent, select
from parley.people import Person
from parley.ports import ChatModel
from parley.profile.entries import ProfileEntry, Statement
from parley.profile.extraction import Author, ExtractedStatement, Extraction, SourceText
from parley.profile.unread import MAX_LISTED_FAILURES
from parley.profile.withheld import fingerprint_statements
from parley.system.concurrency import finish_all
from parley.system.log import bind_scope
from serving.composition import Adapters

log = logging.getLogger(__name__)

_BAD_PASSAGE = "The LLM refused a passage, or gave no usable answer about it in time. The rest was read."
_INTERNAL_ERROR = "The text could not be read, because of an internal error."
_OFFLINE_BATCH_CHARS = 500_000
_SLOW_STEP_S = 10.0  # after which further small uploads do not wait for it
_LINGER_S = 0.2  # for a further upload
_MAX_GATHER_S = 10.0  # for files that are still being parsed

type Batch = Sequence[QueuedText]


def group_by_file(texts: Sequence[QueuedText]) -> list[list[QueuedText]]:
    """Group texts by their file, in order. All messages form one group."""
    groups: defaultdict[str | None, list[QueuedText]] = defaultdict(list)
    for text in texts:
        groups[text.sha256].append(text)
    return list(groups.values())


def pack_batches(texts: Sequence[QueuedText], max_chars: int) -> list[Batch]:
    """Pack texts in order into batches of up to `max_chars`, each of one source and one state.

    Sources are released to different projects, so a wording must not draw on another.
    """
    batches: list[Batch] = []
    latest: dict[tuple[str, TextState], list[QueuedText]] = {}
    room: dict[tuple[str, TextState], int] = {}
    for text in texts:
        kind = (text.source, text.state)
        if kind not in latest or text.chars > room[kind]:
            latest[kind] = []
            room[kind] = max_chars
            batches.append(latest[kind])
        latest[kind].append(text)
        room[kind] -= text.chars
    return batches


class FileReader:
    """Extracts entries from the queued texts of one person's files, and journals them.

    Its methods raise a retryable `SyncError` if the text was forgotten or erased while they ran.
    """

    def __init__(self, adapters: Adapters, person: Person, model: ChatModel | None) -> None:
        self._adapters = adapters
        self._has_llm = model is not None
        self._extractor = build_extractor(model)
        self._author = Author.model_validate(dict(person), extra="ignore")
        self._queue = TextQueue(adapters.postgres, person.uid)
        self._stream = twin_address(person.uid)
        self._history = FileQueries(adapters.journal.query_events, person.uid)

    async def read(self, twin: TwinHandle | None, batch: Sequence[QueuedText]) -> None:
        """Extract entries from a batch of texts and journal them, offline if there is no `twin`. Raises LlmError.

        The upload of the newest text shows the cost and any caution.
        """
        texts = await self._load(batch)
        if not texts:
            return

        sources = list(self._list_sources(texts))
        if self._has_llm and batch[0].is_of_large_import:
            sources = list(map(trim_context, sources))
            await self._adapters.names.schedule(self._author.uid)  # A worker can find named entities meanwhile.

        projects = await self._adapters.registry.list_person_projects(self._author.uid)
        author = self._author.replace(projects=[(project.id, project.title) for project in projects])

        with bind_scope(transaction=texts[-1].stored.transaction_id):
            if twin:
                known = await twin.call(TwinMemory.list_adjusted_entries)
                documents = {text.sha256 for text in texts if text.source.part}
                edits = await find_edits(texts, await load_earlier_versions(self._queue, self._history, documents))
                extraction = await extract_changes(self._extractor, sources, edits, author, known)
            else:
                newest = max(source.written_at for source in sources)
                is_bulk = any(text.is_bulk for text in texts)
                is_ahead = is_bulk or await self._queue.has_older([text.id for text in batch], newest)
                sources = [source.replace(ahead_of_history=is_ahead) for source in sources]
                extraction = await read_offline(sources, author, self._history, self._fold_entries)

        if extraction.doubts:
            extraction = await self._ask_about_authors(texts, extraction)
        if extraction.cautions:
            for file in await self._queue.list_files([texts[-1].id]):
                await self._adapters.documents.report_cautions(file, extraction.cautions)

        failed = {texts[found.source].id for found in extraction.statements if found.statement.is_set_aside}
        await _write_dead_letters(
            self._adapters, self._author.uid, [text for text in batch if text.id in failed], _BAD_PASSAGE
        )
        await self._commit(batch, texts, extraction, failed)

    async def set_aside(self, failed: Sequence[QueuedText]) -> None:
        """Put texts of one file on the person's list of unread text."""
        texts = await self._load(failed)
        extraction = await self._extractor.mark_unread([text.source for text in texts], self._author)
        await self._commit(failed, texts, extraction, {text.id for text in texts})

    async def _ask_about_authors(self, texts: Sequence[StoredText], extraction: Extraction) -> Extraction:
        """Ask the person about the documents whose author the LLM is unsure of, and keep only those as doubts.

        Where a format or the person has named the author already, there is nothing to ask, and they get a caution.
        """
        documents = self._adapters.documents
        uid = self._author.uid
        asked: dict[int, Sequence[str]] = {}
        for index, names in extraction.doubts.items():
            sha256 = texts[index].sha256
            speakers = await documents.find_speakers(uid, sha256)
            if speakers and texts[index].source.part and not speakers.is_answered:
                await documents.ask_about_speakers(uid, sha256, add_doubt(speakers, names, self._author))
                asked[index] = names

        if len(asked) < len(extraction.doubts):
            return extraction.replace(doubts=asked)
        return extraction.replace(cautions=extraction.cautions - {"unclear_author"})

    async def _load(self, batch: Sequence[QueuedText]) -> list[StoredText]:
        """Load a batch's texts from the journal. Mark those gone as replaced."""
        ids = {queued.id for queued in batch}
        events = await self._history.read_claims(keys=await self._queue.list_keys(ids))
        texts = rebuild_texts(events, ids, ClaimHistory(self._author, events, self._adapters.clock.now()))
        if gone := ids.difference(text.id for text in texts):
            await self._queue.mark(gone, "replaced")
        return texts

    def _list_sources(self, texts: Sequence[StoredText]) -> Iterator[SourceText]:
        """Yield each text as the extractor's input, with its project and a number for its file."""
        numbers: dict[str, int] = {}
        for text in texts:
            number = numbers.setdefault(text.sha256, len(numbers))
            yield text.source.mark_imported(self._adapters.clock.now()).replace(
                file=number, project=text.stored.event.project
            )

    def _fold_entries(self, _: Author, events: Sequence[StoredEvent]) -> Sequence[ProfileEntry]:
        """Return the current entries that these events give."""
        return self._fold(events).profile.current

    def _fold(self, events: Sequence[StoredEvent]) -> ProfileFold:
        """Build the author's profile from the statements, corrections and retractions among these events."""
        fold = ProfileFold(self._author.uid, self._author.name, self._author.timezone)
        fold.read(select(events, PreferenceStated, Corrected, Retracted, Forgotten))
        return fold

    async def _commit(
        self, queued: Sequence[QueuedText], texts: Sequence[StoredText], extraction: Extraction, failed: Set[str]
    ) -> None:
        """Journal the statements extracted from the `queued` texts, in one commit for all files of an upload.

        The same commit records that they are read, or set aside if their IDs are among the `failed`.
        """
        found: dict[StoredText, list[ExtractedStatement]] = {text: [] for text in texts}
        for extracted in extraction.statements:
            found[texts[extracted.source]].append(extracted)

        by_upload: defaultdict[str, list[QueuedFile]] = defaultdict(list)  # A connection has many uploads.
        for file in await self._queue.list_files({text.id for text in texts}):
            by_upload[file.transaction_id].append(file)

        unclear = {texts[index].sha256 for index in extraction.doubts}
        for files in by_upload.values():
            hashes = {file.sha256 for file in files}
            of_upload = {text: found[text] for text in texts if text.sha256 in hashes}
            await self._commit_upload(
                files, of_upload, extraction.names, failed, unclear, is_rereading=queued[0].state == "again"
            )

    async def _commit_upload(
        self,
        files: Sequence[QueuedFile],
        found: Mapping[StoredText, Sequence[ExtractedStatement]],
        names: Mapping[str, str],
        failed: Set[str],
        unclear: Set[str],
        *,
        is_rereading: bool,
    ) -> None:
        """Journal what was `found` in some files of one upload, merged with what the person has changed meanwhile.

        The files whose author is `unclear`, named by SHA-256, are not shared: nobody has judged what is private there.
        """
        adapters = self._adapters
        uid = self._author.uid
        now = adapters.clock.now()
        project = files[0].project
        transaction = files[0].transaction_id

        may_share = project in await adapters.registry.get_memberships(uid)
        fields = {"person": self._author, "size": 0, "project": project if may_share else None}
        uploads = {file.sha256: UploadContext.model_validate(dict(file) | fields, extra="ignore") for file in files}
        uploads |= {sha256: uploads[sha256].replace(project=None) for sha256 in uploads.keys() & unclear}
        ids = {text.id for text in found}
        keys = await self._queue.list_keys(ids)

        wants_names = adapters.settings.ingestion.entities and not adapters.settings.has_gemini
        named = build_name_events([text.stored for text in found], names) if wants_names else []

        async def plan(query: EventQuery) -> list[NewEvent]:
            """Return the events to append, given the journal as it is under the stream's lock.

            Raises a retryable SyncError if some of the text was forgotten or erased meanwhile.
            """
            statements = [extracted.statement for of_text in found.values() for extracted in of_text]
            sources = [text.source for text in found]
            events = await FileQueries(query, uid).read_claims(statements, sources, keys)
            claims = ClaimHistory(self._author, events, now)
            current = rebuild_texts(events, ids, claims)
            if [text.source.own_text for text in current] != [text.source.own_text for text in found]:
                raise SyncError("part of the text was forgotten or erased while it was being read", retryable=True)

            stated = {text: text.list_statements(extracted, claims) for text, extracted in found.items()}
            update = _ProfileUpdate(self._fold(events), claims, project, uploads, now)
            return [*update.merge(stated, failed, is_rereading=is_rereading), *claims.build_silencing_events(), *named]

        read = None if self._has_llm else "offline"
        states: dict[str, TextState | None] = {id: "failed" if id in failed else read for id in ids}
        finish = partial(self._queue.finish, files, states)
        await adapters.journal.transact(self._stream, plan, transaction, finish)

        replacements = ReplacementStore(adapters.journal, uid, ZoneInfo(self._author.timezone), now)
        for calendar in {text.sha256 for text in found if text.is_calendar_note}:
            await replacements.link_file(calendar, transaction)  # An earlier export keeps the entries that it repeats.


class _ProfileUpdate:
    """Builds the events for what was found in files that were given to one `project`. `uploads` has them by SHA-256."""

    def __init__(
        self,
        fold: ProfileFold,
        claims: ClaimHistory,
        project: str | None,
        uploads: Mapping[str, UploadContext],
        now: datetime,
    ) -> None:
        self._fold = fold
        self._claims = claims
        self._project = project
        self._uploads = uploads
        self._now = now
        self._index = StatementIndex(fold.statements)

    def merge(
        self, found: Mapping[StoredText, Sequence[Statement]], failed: Set[str], *, is_rereading: bool
    ) -> Iterator[NewEvent]:
        """Yield the events that add each text's new statements, and retract the earlier ones that they replace.

        Further events share the text with the file's project, and keep its private sentences from it.

        Args:
            failed: The IDs of the texts that are set aside. They are shared once all of their words are read.
            is_rereading: Whether the texts were read offline before, so that their project already has its copies.
        """
        for text, statements in found.items():
            upload = self._uploads[text.sha256]
            old = text.select_own(self._index)
            added, retracted = merge_readings(old, statements, self._fold.state.corrected)
            if any(statement.private for statement in statements):
                yield from hide_successors(statements, self._fold, self._now)

            for statement in added:
                new = text.build_event(statement, upload)
                yield new
                if statement.private and not statement.is_set_aside and self._project and (old or is_rereading):
                    yield self._withhold(new, self._project)

            if retracted:
                key = f"retracted:reread:{hash_parts(*retracted)}"
                yield build_event(upload.person, key, self._now, Retracted(ids=tuple(retracted)))

            stated = [*statements, *(earlier for earlier in old.values() if not earlier.is_unread)]
            if not is_rereading and text.id not in failed:
                withheld = [statement for statement in stated if statement.private]
                yield from text.build_project_copies(upload, withheld, self._claims)

    def _withhold(self, stated: NewEvent[PreferenceStated], project: str) -> NewEvent:
        """Build the event that hides a private statement's sentences from a project.

        The project has had a copy of the sentence since it was read offline.
        """
        fingerprints = tuple(sorted(fingerprint_statements([stated.event.statement])))
        event = SentencesWithheld(person=self._fold.person, cause=str(stated.id), fingerprints=fingerprints)
        return NewEvent(
            stream=project_address(project), key=f"correction:{stated.id}", occurred_at=self._now, event=event
        )


class QueueReader:
    """Reads one person's queue with `model`, or offline if the server has none.

    Its methods are safe to repeat. They raise `LlmUnavailable`, or another `ServerError` if a store is down or the text
    changed while it was being read. The text then goes on waiting.
    """

    def __init__(self, adapters: Adapters, person: str, model: ChatModel | None) -> None:
        self._adapters = adapters
        self._person = person
        self._model = model
        self._queue = TextQueue(adapters.postgres, person)

    async def read_messages(self, twin: TwinHandle) -> bool:
        """Have the person's twin extract entries from a batch of waiting messages. Return whether there was one."""

        async def read(batch: Batch) -> None:
            """Have the twin read these messages, and take those off the queue that it does not set aside."""
            ids = [text.id for text in batch]
            failed = await twin.call(TwinMemory.read_messages, ids)
            await _write_dead_letters(
                self._adapters, self._person, [text for text in batch if text.id in failed], _BAD_PASSAGE
            )
            await self._queue.mark(failed, "failed")
            await self._queue.mark(set(ids).difference(failed), None)

        async def set_aside(batch: Batch) -> None:
            """Have the twin list these messages as unread, and mark them as failed."""
            ids = [text.id for text in batch]
            await twin.call(TwinMemory.set_messages_aside, ids)
            await self._queue.mark(ids, "failed")

        batch = await self._queue.list_messages()
        if batch:
            await self._read_batch(batch, read, set_aside)
            await self._end_step()
        return bool(batch)

    async def read_files(self, twin: TwinHandle | None = None) -> bool:
        """Consolidate entries if that is due, or else read batches of imported text. Return whether it did either.

        An LLM needs the `twin`. Once no text is left, the files that wait to be shared are queued again.
        """
        if self._model:
            await self._wait_for_further_files()
            batches = await self._list_batches(PARALLEL_BATCHES, MAX_BATCH_CHARS)
        else:
            await self._report_not_compared(await self._queue.list_unconsolidated())
            await self._queue.mark_consolidated()
            await self._queue.move("again", "offline")
            batches = await self._list_batches(1, _OFFLINE_BATCH_CHARS)

        next_text = batches[0][0] if batches else None
        if not batches:
            await self._queue.requeue_files_to_share()
        if twin and await self._consolidate(twin, next_text):
            return True
        if not batches:
            return False

        files = FileReader(self._adapters, await self._adapters.registry.get_person(self._person), self._model)
        read = partial(self._read_batch, read=partial(files.read, twin), set_aside=files.set_aside)
        reading = asyncio.create_task(finish_all(map(read, batches)))
        await finish_all([reading, self._read_small_uploads_beside(reading, batches, read)])
        await self._end_step()
        return True

    async def _read_small_uploads_beside(
        self, reading: asyncio.Task[list[None]], batches: Sequence[Batch], read: Callable[[Batch], Awaitable[None]]
    ) -> None:
        """Read other small uploads while an LLM is still `reading` these batches.

        Finding a sentence that hangs takes several timeouts, and the person's next file may state an allergy.
        """
        taken = {text.id for batch in batches for text in batch}
        while self._model:
            await asyncio.wait([reading], timeout=_SLOW_STEP_S)
            if reading.done():
                return

            due = await self._queue.list_file_texts(PARALLEL_BATCHES * MAX_BATCH_CHARS)
            small = [text for text in due if text.state == "waiting" and not text.is_of_large_import]
            if further := pack_batches([text for text in small if text.id not in taken], MAX_BATCH_CHARS):
                await read(further[0])

    async def _list_batches(self, count: int, max_chars: int) -> list[Batch]:
        """List the next batches of imported text: up to `count`, of up to `max_chars` each."""
        return pack_batches(await self._queue.list_file_texts(count * max_chars), max_chars)[:count]

    async def _end_step(self) -> None:
        """Show that the files no longer wait for the LLM, and schedule the next step."""
        await self._queue.report_delay(None)
        await self._queue.schedule()

    async def _consolidate(self, twin: TwinHandle, next_text: QueuedText | None) -> bool:
        """Have the twin take a step of consolidation, and return whether one was due.

        A small upload is read and consolidated without waiting for a large one, and no upload waits for second
        readings. The newest upload that waits for the step shows its cost and any caution.
        """
        files = await self._queue.list_unconsolidated()
        if files and not await twin.call(TwinMemory.count_held_entries):
            await self._queue.mark_consolidated()
            files = []

        if next_text is None:
            more_to_come = False
        elif next_text.state == "again":
            more_to_come = not files
        elif next_text.is_of_large_import:
            more_to_come = not await self._queue.has_small_unconsolidated()
        else:
            return False

        transaction = files[-1].transaction_id if files else None
        step = twin.call(TwinMemory.consolidate_next, transaction, more_to_come=more_to_come)
        result = await self._report_outage(step)
        if result == "idle":
            if files and not more_to_come:  # Their entries have just been forgotten, or the LLM removed.
                await self._queue.mark_consolidated()
            return False

        if result == "postponed":
            await self._report_not_compared(files)
        await self._end_step()
        return True

    async def _report_not_compared(self, files: Sequence[QueuedFile]) -> None:
        """Tell the person, on the newest of these files if any, that some entries stay unspoken for now."""
        if files:
            await self._adapters.documents.report_cautions(files[-1], frozenset({"not_compared"}))

    async def _report_outage[R](self, work: Awaitable[R]) -> R:
        """Await work. If it raises `LlmUnavailable`, also show on the unfinished files why they wait."""
        try:
            return await work
        except LlmUnavailable as error:
            await self._queue.report_delay(f"Waiting for the LLM. {error} The file can already be searched.")
            raise

    async def _wait_for_further_files(self) -> None:
        """Wait a few seconds for files that are still being parsed, unless a batch is full.

        Small files then share a request, and so the tokens of its instructions.
        """
        deadline = time.monotonic() + _MAX_GATHER_S
        while time.monotonic() < deadline:
            waiting = await self._queue.measure("waiting")
            if not 0 < sum(amount.chars for amount in waiting.values()) < MAX_BATCH_CHARS:
                return
            await asyncio.sleep(_LINGER_S)
            if not await self._adapters.documents.count_unread_files(self._person):
                return

    async def _read_batch(
        self, batch: Batch, read: Callable[[Batch], Awaitable[None]], set_aside: Callable[[Batch], Awaitable[None]]
    ) -> None:
        """Read a batch, or set all of it aside if the LLM fails whatever the words. An outage is raised."""
        try:
            with bind_scope(twin=self._person):
                await self._report_outage(read(batch))
        except LlmUnavailable:
            raise
        except LlmError as error:
            await _write_dead_letters(self._adapters, self._person, batch, str(error))
            for texts in group_by_file(batch):
                await set_aside(texts)
                if len(texts) > MAX_LISTED_FAILURES:  # The rest would fare no better.
                    await self._queue.set_file_aside(texts[0])
        except Exception as error:
            if is_outage(error):
                raise
            log.error("a text cannot be read or stored", extra={"twin": self._person, "error": type(error).__name__})
            parts = group_by_file(batch) if batch[0].sha256 else [[message] for message in batch]
            if len(parts) > 1:  # That confines a bug to the file or message that triggers it.
                for part in parts:
                    await self._read_batch(part, read, set_aside)
            else:
                await _write_dead_letters(self._adapters, self._person, batch, _INTERNAL_ERROR)
                await set_aside(batch)


async def _write_dead_letters(adapters: Adapters, person: str, failed: Batch, reason: str) -> None:
    """Record that texts could not be read. Each file has one dead letter, and all messages share one."""
    if not failed:
        return

    write = partial(
        adapters.documents.dead_letter_job, READ_TEXT_TASK, person=person, code="unread", reason=reason, attempts=1
    )
    if failed[0].sha256 is None:
        await write({"person": person}, source="messages", name="Messages")
    for file in await TextQueue(adapters.postgres, person).list_files([text.id for text in failed]):
        await write({"person": person, "upload": file.upload, "place": file.place}, source=file.source, name=file.name)
