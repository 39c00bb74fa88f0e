"""Read queued texts of files, and journal their statements together with the queue's progress.

The text comes from the journal, so what was forgotten or erased meanwhile is not sent. Events are written under their
import's transaction ID, so that erasure treats them as part of the upload.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime
from functools import partial
from zoneinfo import ZoneInfo

from actors.directory import TwinHandle
from actors.profile.fold import ProfileFold
from actors.profile.merging import hide_successors, merge_readings
from actors.twin_memory import TwinMemory
from ingestion.events.claims import ClaimHistory
from ingestion.events.drafts import UploadContext, build_event
from ingestion.events.offline_reading import read_offline
from ingestion.events.stored_texts import StatementIndex, StoredText, rebuild_texts
from ingestion.events.versions import hash_parts
from ingestion.extraction.job import build_extractor
from ingestion.extraction.llm import trim_context
from ingestion.replacements.store import ReplacementStore
from memory.journal.events import EventQuery
from memory.journal.file_queries import FileQueries
from memory.text_queue.store import QueuedFile, QueuedText, TextQueue, TextState
from parley.errors import SyncError
from parley.events.project import SentencesWithheld
from parley.events.twin import Corrected, Forgotten, PreferenceStated, Retracted
from parley.extraction import Author, ExtractedStatement, Extraction, SourceText
from parley.identity import project_address, twin_address
from parley.journal import NewEvent, StoredEvent, select
from parley.log import bind_scope
from parley.people import Person
from parley.ports import ChatModel
from parley.profile.entries import ProfileEntry, Statement
from parley.profile.withheld import fingerprint_statements
from serving.composition import Adapters


def group_by_file(texts: Sequence[QueuedText]) -> list[list[QueuedText]]:
    """Group texts by their file, in order. All messages form one group."""
    groups = defaultdict[str | None, list[QueuedText]](list)
    for text in texts:
        groups[text.sha256].append(text)
    return list(groups.values())


class FileReader:
    """Its methods raise a retryable `SyncError` if the text was forgotten or erased while they ran."""

    def __init__(self, adapters: Adapters, person: Person, model: ChatModel | None) -> None:
        self._adapters, self._has_llm, self._extractor = adapters, model is not None, build_extractor(model)
        self._author = Author.model_validate(dict(person), extra="ignore")
        self._queue, self._stream = TextQueue(adapters.postgres, person.uid), twin_address(person.uid)
        self._history = FileQueries(adapters.journal.query_events, person.uid)

    async def read(self, twin: TwinHandle | None, batch: Sequence[QueuedText]) -> None:
        """Extract texts together. The upload of the newest shows the cost and any caution. Raises LlmError."""
        fold, texts = await self._load(batch)
        if not texts:
            return
        is_bulk = any(text.is_bulk for text in texts)
        if is_bulk and self._has_llm:  # It takes long, and a worker can find its named entities meanwhile.
            await self._adapters.names.schedule(self._author.uid)
        newest = max(text.source.written_at for text in texts)
        is_ahead = is_bulk or await self._queue.has_older([each.id for each in batch], newest)
        sources = [source.replace(ahead_of_history=is_ahead) for source in self._list_sources(texts)]
        index = StatementIndex(fold.statements)
        read_before = {id for text in texts for id in text.select_own(index)}
        projects = await self._adapters.registry.list_person_projects(self._author.uid)
        author = self._author.replace(projects=[(each.id, each.title) for each in projects])
        with bind_scope(transaction=texts[-1].stored.transaction_id):
            if twin:
                known = await twin.call(TwinMemory.list_current_entries, read_before)
                extraction = await self._extractor.extract(sources, author, known)
            else:
                extraction = await read_offline(sources, author, self._history, self._fold_entries)
        if extraction.cautions and (file := await self._queue.find_file(texts[-1].id)):
            await self._adapters.documents.report_cautions(file, extraction.cautions)
        for queued in group_by_file(batch):
            await self._commit(queued, texts, extraction, None if self._has_llm else "offline")

    async def set_aside(self, failed: Sequence[QueuedText]) -> None:
        """Put texts of one file on the person's list of unread text."""
        _, texts = await self._load(failed)
        extraction = await self._extractor.mark_unread([text.source for text in texts], self._author)
        await self._commit(failed, texts, extraction, "failed")

    async def _load(self, batch: Sequence[QueuedText]) -> tuple[ProfileFold, list[StoredText]]:
        ids = {each.id for each in batch}
        files = {each.sha256 for each in batch if each.sha256}
        events = await self._history.read_claims(files=files, keys=await self._queue.list_keys(ids))
        fold = self._fold(events)
        texts = rebuild_texts(events, ids, ClaimHistory(self._author, events, self._adapters.clock.now()))
        if gone := ids.difference(text.id for text in texts):
            await self._queue.mark(gone, "replaced")
        return fold, texts

    def _list_sources(self, texts: Sequence[StoredText]) -> Iterator[SourceText]:
        numbers = dict[str, int]()
        for text in texts:
            source = trim_context(text.source) if text.is_bulk and self._has_llm else text.source
            yield source.replace(file=numbers.setdefault(text.sha256, len(numbers)), project=text.stored.event.project)

    def _fold_entries(self, _: Author, events: Sequence[StoredEvent]) -> Sequence[ProfileEntry]:
        return self._fold(events).profile.current

    def _fold(self, events: Sequence[StoredEvent]) -> ProfileFold:
        fold = ProfileFold(self._author.uid, self._author.name, self._author.timezone)
        fold.read(select(events, PreferenceStated, Corrected, Retracted, Forgotten))
        return fold

    async def _commit(
        self, queued: Sequence[QueuedText], texts: Sequence[StoredText], extraction: Extraction, state: TextState | None
    ) -> None:
        """Journal one file's part of a result, merged with what the person has changed meanwhile."""
        adapters, uid, now = self._adapters, self._author.uid, self._adapters.clock.now()
        found = {text: list[ExtractedStatement]() for text in texts if text.sha256 == queued[0].sha256}
        for each in extraction.statements:
            if texts[each.source] in found:
                found[texts[each.source]].append(each)
        ids = {text.id for text in found}
        file = await self._queue.find_file(min(ids)) if ids else None
        if file is None:
            return
        may_share = state != "failed" and file.project in await adapters.registry.get_memberships(uid)
        fields = {"person": self._author, "size": 0, "project": file.project if may_share else None}
        upload = UploadContext.model_validate(dict(file) | fields, extra="ignore")

        async def plan(query: EventQuery) -> list[NewEvent]:
            statements, sources = [each.statement for each in extraction.statements], [text.source for text in found]
            events = await FileQueries(query, uid).read_claims(statements, sources, [file.sha256], keys)
            claims = ClaimHistory(self._author, events, now)
            current = rebuild_texts(events, ids, claims)
            if [text.source.own_text for text in current] != [text.source.own_text for text in found]:
                raise SyncError("part of the text was forgotten or erased while it was being read", retryable=True)
            stated = {text: text.list_statements(each, claims) for text, each in found.items()}
            update = _ProfileUpdate(self._fold(events), claims, file, upload, now)
            if state == "failed":
                return list(update.add_unread(stated))
            return [*update.merge(stated, is_rereading=queued[0].state == "again"), *claims.build_silencing_events()]

        keys, finish = await self._queue.list_keys(ids), partial(self._queue.finish, file, ids, state)
        await adapters.journal.transact(self._stream, plan, file.transaction_id, finish)
        if any(text.is_calendar_note for text in found):  # An earlier export keeps the entries that this one repeats.
            replacements = ReplacementStore(adapters.journal, uid, ZoneInfo(upload.timezone), now)
            await replacements.link_file(file.sha256, file.transaction_id)


class _ProfileUpdate:
    """Builds the events for what was found in one file."""

    def __init__(
        self, fold: ProfileFold, claims: ClaimHistory, file: QueuedFile, upload: UploadContext, now: datetime
    ) -> None:
        self._fold, self._claims, self._file, self._upload, self._now = fold, claims, file, upload, now
        self._index = StatementIndex(fold.statements)

    def add_unread(self, found: Mapping[StoredText, Sequence[Statement]]) -> Iterator[NewEvent]:
        for text, statements in found.items():
            known = {each.key for each in text.select_own(self._index).values()}
            for statement in statements:
                if statement.key not in known:
                    yield text.build_event(statement, self._upload)

    def merge(self, found: Mapping[StoredText, Sequence[Statement]], *, is_rereading: bool) -> Iterator[NewEvent]:
        for text, statements in found.items():
            old = text.select_own(self._index)
            added, retracted = merge_readings(old, statements, self._fold.state.corrected)
            if any(each.private for each in statements):
                yield from hide_successors(statements, self._fold, self._now)
            for statement in added:
                new = text.build_event(statement, self._upload)
                yield new
                if statement.private and self._file.project and (old or is_rereading):
                    yield self._withhold(new, self._file.project)
            if retracted:
                key = f"retracted:reread:{hash_parts(*retracted)}"
                yield build_event(self._upload.person, key, self._now, Retracted(ids=tuple(retracted)))
            stated = [*statements, *(each for each in old.values() if not each.is_unread)]
            if not is_rereading:
                withheld = [each for each in stated if each.private]
                yield from text.build_project_copies(self._upload, withheld, self._claims)

    def _withhold(self, stated: NewEvent[PreferenceStated], project: str) -> NewEvent:
        """The project has had a copy of the sentence since it was read offline."""
        fingerprints = tuple(sorted(fingerprint_statements([stated.event.statement])))
        event = SentencesWithheld(person=self._fold.person, cause=str(stated.id), fingerprints=fingerprints)
        return NewEvent(
            stream=project_address(project), key=f"correction:{stated.id}", occurred_at=self._now, event=event
        )
