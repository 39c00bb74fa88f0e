"""Link a person's files in the journal, and retract or restore what one replaces of another."""

import asyncio
from collections import Counter, defaultdict
from collections.abc import Awaitable, Callable, Iterable, Set
from dataclasses import dataclass, field
from datetime import datetime
from uuid import uuid4
from zoneinfo import ZoneInfo

from ingestion.events.shared_context import build_passage_key
from ingestion.events.versions import collect_retracted_ids, get_file_hash, get_item_id
from ingestion.replacements.files import normalize_file_name
from ingestion.replacements.history import FileHistory
from memory.journal.events import EventQuery, PostgresJournal
from memory.journal.file_queries import FileQueries
from parley.errors import RequestError
from parley.events import JournalEvent
from parley.events.imports import ChunkImported, FilesLinked, ItemImported
from parley.events.project import PassagesReplaced
from parley.events.twin import Retracted
from parley.identity import twin_address
from parley.journal import NewEvent, StoredEvent, select, select_events

_SAMPLE_SENTENCES = 8
_SIMILAR_TRANSCRIPTS = 4

type Edits = dict[tuple[str, str], list[StoredEvent]]
"""The outdated events of edited messages and fields, by the newer and the earlier file."""


@dataclass(frozen=True)
class ReplacementStore:
    """The replacements among one person's files, which are named by SHA-256. Writes are atomic and safe to retry."""

    journal: PostgresJournal
    person: str
    zone: ZoneInfo
    now: datetime

    async def link_file(self, sha256: str, transaction_id: str) -> list[StoredEvent]:
        """Compare an imported file with the others, remove what is shown to be outdated, and return the new events."""
        return await self._transact(sha256, _FileUpdate.link, transaction_id)

    async def answer(self, newer: str, earlier: str, transaction_id: str, *, replaces: bool) -> None:
        """Record whether one file replaces another, and retract or restore accordingly.

        Raises:
            RequestError: A file has not been imported (404), or cannot be a version of the other (422).
        """
        await self._transact(newer, lambda update: update.answer(earlier, replaces=replaces), transaction_id)

    async def load(self, files: Set[str]) -> tuple[FileHistory, Edits]:
        """Return the history of some files' relatives, and the messages and fields that those files edit."""
        query = FileQueries(self.journal.query_events, self.person)
        history = FileHistory(files, self.zone)
        history.add_rulings(await query.read_links(files))
        linked = {sha256 for pair in history.answers if not files.isdisjoint(pair) for sha256 in pair}
        await _load_files(query, history, history.list_versions(linked))
        return history, _group_edits(history, await _read_edited_items(query, history))

    async def _transact(
        self, sha256: str, change: Callable[["_FileUpdate"], Awaitable[None]], transaction_id: str
    ) -> list[StoredEvent]:
        async def decide(run: EventQuery) -> list[NewEvent]:
            query = FileQueries(run, self.person)
            history = FileHistory({sha256}, self.zone)
            history.add_rulings(await query.read_links({sha256}))
            update = _FileUpdate(self.person, sha256, self.now, query, history)
            await change(update)
            return update.events

        return await self.journal.transact(twin_address(self.person), decide, transaction_id)


@dataclass
class _FileUpdate:
    """Collects the `events` that follow from the import of the file `sha256`, or from an answer about it."""

    person: str
    sha256: str
    now: datetime
    query: FileQueries
    history: FileHistory
    events: list[NewEvent] = field(default_factory=list)

    async def link(self) -> None:
        history, sha256 = self.history, self.sha256
        await _load_files(self.query, self.history, history.list_relatives({sha256}))
        if sha256 not in history.files:  # It was erased meanwhile.
            return
        edited = await _read_edited_items(self.query, history)
        await self._notify_projects(sha256, edited, collect_retracted_ids(edited))
        if replacer := history.find_replacer(sha256):  # This upload may have shared it with another project.
            await self._notify_projects(replacer, history.files[sha256].events.values(), history.hidden.keys())
        await self._load_similar_files()
        for link in await asyncio.to_thread(list, history.find_links(sha256)):
            self._record_link(link.sha256, link.earlier, None)
        await self._settle({sha256})

    async def answer(self, earlier: str, *, replaces: bool) -> None:
        history, newer = self.history, self.sha256
        if edits := _group_edits(history, await _read_edited_items(self.query, history)).get((newer, earlier)):
            await self._answer_edits(edits, replaces=replaces)
            if (newer, earlier) not in history.answers:
                return
        history.add_rulings(await self.query.read_links({earlier}))
        await _load_files(self.query, self.history, history.list_relatives({newer, earlier}))
        _check_pair(history, newer, earlier)
        await self._load_similar_files()
        self._record_link(newer, earlier, replaces)
        if replaces and (earlier, newer) in history.answers:
            self._record_link(earlier, newer, False)
        await self._settle({newer, earlier})

    async def _load_similar_files(self) -> None:
        file = self.history.files[self.sha256]
        similar: set[str] = set()
        if file.calendar:
            similar = await self.query.list_calendars()
        elif file.is_transcript:
            similar = await self.query.find_holders(file.document.event.items, limit=_SIMILAR_TRANSCRIPTS)
        elif file.sentences:
            samples = sorted(file.sentences, key=lambda each: (len(each), each))[-_SAMPLE_SENTENCES:]
            similar = await self.query.find_notes(self.sha256, normalize_file_name(file.name), samples)
        await _load_files(self.query, self.history, self.history.list_versions(similar))

    def _record_link(self, newer: str, earlier: str, replaces: bool | None) -> None:
        answers = self.history.answers
        if (newer, earlier) not in answers or answers[newer, earlier] != replaces:
            answers[newer, earlier] = replaces
            self._append(FilesLinked(sha256=newer, earlier=earlier, replaces=replaces))

    async def _settle(self, reviewed: Set[str]) -> None:
        """Retract what no current file holds any more, and restore what one holds again."""
        history = self.history
        replaced = history.files.keys() & {earlier for (_, earlier), answer in history.answers.items() if answer}
        if items := {item for each in replaced for item in history.files[each].document.event.items}:
            await _load_files(self.query, self.history, await self.query.find_holders(items))
        retracted, restored = await asyncio.to_thread(history.find_changes, reviewed, self.now)
        stored = {id: each for file in history.files.values() for id, each in file.events.items()}
        for replacer in sorted({self.sha256, *retracted.values()}):
            ids = tuple(id for id, file in retracted.items() if file == replacer)
            restores = tuple(sorted(restored)) if replacer == self.sha256 else ()
            if ids or restores:
                self._append(Retracted(sha256=replacer, ids=ids, restores=restores))
                changed = [stored[id] for id in (*ids, *restores) if id in stored]
                await self._notify_projects(replacer, changed, set(ids))

    async def _answer_edits(self, edits: list[StoredEvent], *, replaces: bool) -> None:
        changed = {str(each.id): each for each in edits if (str(each.id) in self.history.hidden) != replaces}
        await self._notify_projects(self.sha256, changed.values(), changed.keys() if replaces else set())
        for id, each in changed.items():
            event = Retracted(sha256=self.sha256, item=get_item_id(each.event), ids=())
            self._append(event.replace(ids=[id]) if replaces else event.replace(restores=[id]))

    async def _notify_projects(self, cause: str, events: Iterable[StoredEvent], hidden: Set[str]) -> None:
        """Take the shared copies of those `events` that are `hidden` out of their projects, and restore the others'."""
        texts = select(events, ChunkImported, ItemImported)
        keys = {str(each.id): build_passage_key(self.person, each.event) for each in texts}
        shown = {key for id, key in keys.items() if id not in hidden}
        for is_undone, wanted in ((False, set(keys.values()) - shown), (True, shown)):
            by_project = defaultdict[str, list[str]](list)
            for passage in await self.query.find_shared_copies(wanted):
                by_project[passage.stream].append(str(passage.id))
            for stream, ids in by_project.items():
                event = PassagesReplaced(person=self.person, sha256=cause, ids=tuple(ids), is_undone=is_undone)
                self._append(event, stream)

    def _append(self, event: JournalEvent, stream: str | None = None) -> None:
        """It needs no natural key, because it is derived from the locked stream."""
        stream, key = stream or twin_address(self.person), f"{event.kind}:{uuid4().hex}"
        self.events.append(NewEvent(stream=stream, key=key, occurred_at=self.now, event=event))


async def _load_files(query: FileQueries, history: FileHistory, files: set[str]) -> None:
    if missing := files.difference(history.files):
        stored = await query.read_files(missing)
        history.add_files(stored)
        history.add_rulings([*await query.read_links(missing), *await query.read_rulings(stored)])


async def _read_edited_items(query: FileQueries, history: FileHistory) -> list[StoredEvent]:
    if items := await query.read_items({each.item for each in history.edits if each.item}):
        history.add_rulings(await query.read_rulings(items))
    return items


def _group_edits(history: FileHistory, items: list[StoredEvent]) -> Edits:
    """The same text under a new revision is no edit. Nor may the open version of a confidential message come back."""
    versions = select_events(items, ItemImported)
    wordings = Counter(item for item, _ in {(each.revision.item, each.text) for each in versions})
    ignored = {each.revision.item for each in versions if each.confidential or wordings[each.revision.item] == 1}
    replacers = {id: each.sha256 for each in history.edits if each.item not in ignored for id in each.ids}
    edits: Edits = defaultdict(list)
    for stored in items:
        newer, earlier = replacers.get(str(stored.id)), get_file_hash(stored.event)
        if newer and earlier and str(stored.id) not in history.gone:
            edits[newer, earlier].append(stored)
    return edits


def _check_pair(history: FileHistory, newer: str, earlier: str) -> None:
    advice = "Use `newer` and `earlier` from GET /uploads/{id}/review."
    if not {newer, earlier} <= history.files.keys():
        raise RequestError("This person has imported no such file.", 404, advice)
    if not history.files[newer].may_replace(history.files[earlier]):
        raise RequestError("A calendar can only replace another calendar, and a note another note.", 422, advice)
