"""Link a person's files in the journal, and retract or restore what one replaces of another.

An event counts for as long as some file that holds it has not lost it to a newer one. This is worked out anew after
each import and each answer, so a retry changes nothing and an answer can be changed.
"""

import asyncio
from collections import Counter, defaultdict
from collections.abc import Awaitable, Callable, Iterable, Iterator, Sequence, Set
from dataclasses import dataclass, field
from datetime import datetime
from uuid import uuid4
from zoneinfo import ZoneInfo

from ingestion.events.project_copies import build_passage_key
from ingestion.events.versions import collect_retracted_ids, get_file_hash, get_item_id
from ingestion.replacements.files import (
    CalendarPair,
    FileComparison,
    ImportedFile,
    compare_notes,
    group_by_file,
    normalize_file_name,
)
from memory.journal.events import EventQuery, PostgresJournal
from memory.journal.file_queries import FileQueries
from parley.errors import RequestError
from parley.events import JournalEvent
from parley.events.imports import ChunkImported, FilesLinked, ItemImported
from parley.events.project import PassagesReplaced
from parley.events.twin import Corrected, PreferenceStated, Retracted
from parley.identity import twin_address
from parley.journal import NewEvent, StoredEvent, select, select_events
from parley.profile.claims import identify_claim

_SAMPLE_SENTENCES = 8
_SIMILAR_TRANSCRIPTS = 4

type Edits = dict[tuple[str, str], list[StoredEvent]]
"""The outdated events of edited messages and fields, by the newer and the earlier file."""


class FileHistory:
    """Some of a person's files, and what has become of them.

    Args:
        reviewed: The files whose edits of single items matter.
        zone: The person's time zone.

    Attributes:
        files: The files that were added, by SHA-256.
        answers: The person's answer, if any, for each linked pair of a newer and an earlier file.
        edits: The retractions of edited messages and fields.
        hidden: The file that has replaced each event, by journal ID.
        gone: The IDs of events that were removed in another way. They are never restored.
    """

    def __init__(self, reviewed: Set[str], zone: ZoneInfo) -> None:
        self._reviewed = reviewed
        self._zone = zone
        self._rulings: dict[int, StoredEvent] = {}
        self.files: dict[str, ImportedFile] = {}
        self.answers: dict[tuple[str, str], bool | None] = {}
        self.add_rulings([])

    def add_rulings(self, stored: Sequence[StoredEvent]) -> None:
        """Add journaled links, retractions and corrections, and recompute `answers`, `edits`, `hidden` and `gone`."""
        self._rulings |= {ruling.version: ruling for ruling in stored}
        rulings = [self._rulings[version] for version in sorted(self._rulings)]
        linked = {(link.sha256, link.earlier): link.replaces for link in select_events(rulings, FilesLinked)}
        self.answers = linked | self.answers

        self.edits: list[Retracted] = []
        self.hidden: dict[str, str] = {}
        self._confirmed: set[str] = set()
        others: list[StoredEvent] = []
        for stored_event in rulings:
            match event := stored_event.event:
                case Retracted(item=str()) if event.sha256 not in self._reviewed:
                    continue
                case Retracted(sha256=str(cause)):
                    if event.item:
                        self.edits.append(event)
                    self.hidden |= dict.fromkeys(event.ids, cause)
                    for id in event.restores:
                        self.hidden.pop(id, None)
                case Corrected(change="confirm"):
                    self._confirmed.update(event.ids)
                case _:
                    others.append(stored_event)

        self.gone = collect_retracted_ids(others)

    def add_files(self, stored: Sequence[StoredEvent]) -> None:
        """Group journal events by their file, and add those files to `files`. Each file's events must be complete."""
        self.files |= group_by_file(stored)

    def find_replacer(self, sha256: str) -> str | None:
        """Return the file that has replaced the whole of this one, if any."""
        return self.hidden.get(str(self.files[sha256].document.id))

    def list_relatives(self, files: Set[str]) -> set[str]:
        """Return these files, those that are linked to them, and every confirmed version of those."""
        linked = [pair for pair in self.answers if not files.isdisjoint(pair)]
        return self.list_versions(set(files).union(*linked))

    def list_versions(self, files: Set[str]) -> set[str]:
        """Return these files with all that the person has confirmed or rejected as their versions."""
        found = set(files)
        confirmed = [pair for pair, answer in self.answers.items() if answer]
        while further := [pair for pair in confirmed if len(found.intersection(pair)) == 1]:
            found.update(*further)
        return found.union(*map(self._list_rejected, found))

    def _list_rejected(self, sha256: str) -> list[str]:
        """List the files that the person has not let replace this one."""
        return [newer for (newer, earlier), answer in self.answers.items() if earlier == sha256 and answer is False]

    def compare(self, newer: str, earlier: str) -> FileComparison:
        """Return what the `newer` file replaces in the `earlier`, and what to ask. Both are given by SHA-256."""
        new = self.files[newer]
        old = self.files[earlier]
        if not new.calendar:
            return compare_notes(new, old)

        kept: set[str] = set()
        if self.answers.get((newer, earlier)) is None:
            for rejected in self.files.keys() & self._list_rejected(earlier):
                kept |= old.ids - self.files[rejected].ids
        return CalendarPair(new, old, self._zone).compare(kept)

    def find_links(self, sha256: str) -> Iterator[FilesLinked]:
        """Yield a link to each current file of which this one may be a newer or an older version."""
        for other, file in self.files.items():
            is_linked = (sha256, other) in self.answers or (other, sha256) in self.answers
            if is_linked or not self.files[sha256].may_replace(file) or self.find_replacer(other):
                continue

            found = {pair: self.compare(*pair) for pair in ((sha256, other), (other, sha256))}
            # Links in both directions could remove both versions of an appointment.
            pair = max(found, key=lambda pair: (len(found[pair].shown), bool(found[pair].question)))
            if found[pair].shown or found[pair].question:
                yield FilesLinked(sha256=pair[0], earlier=pair[1])

    def find_changes(self, reviewed: Set[str], now: datetime) -> tuple[dict[str, str], set[str]]:
        """Return the IDs to retract, each with the file that replaces it, and the IDs to restore.

        Args:
            reviewed: Files that are judged again even if they have been replaced. Their relatives must be present.
            now: A replaced calendar keeps the appointments before this time that no newer file covers.
        """
        held = set(self._confirmed)
        lost: dict[str, str] = {}
        for sha256, file in self.files.items():
            replacer = None if sha256 in reviewed else self.find_replacer(sha256)
            losses: dict[str, str] = {} if replacer else self._find_losses(sha256)
            replacer = replacer or losses.get(str(file.document.id))
            if replacer:
                for id in file.ids - file.find_past(now):
                    lost.setdefault(id, replacer)
            else:
                held |= (file.ids - losses.keys()) | self.find_survivors(file, self.files.values())
            lost.update(losses)

        retracted = set(lost).difference(held, self.hidden, self.gone)
        present = {id for file in self.files.values() for id in file.ids}
        restored = (held & present & self.hidden.keys()) - self.gone
        return {id: lost[id] for id in sorted(retracted)}, restored

    def _find_losses(self, sha256: str) -> dict[str, str]:
        """Map the journal IDs that a file loses to newer ones to the file that takes each."""
        losses: dict[str, str] = {}
        for (newer, earlier), answer in self.answers.items():
            if earlier == sha256 and newer in self.files:
                losses |= dict.fromkeys(self.compare(newer, earlier).select_removed(answer), newer)
        return losses

    def find_survivors(self, newer: ImportedFile, earlier: Iterable[ImportedFile]) -> set[str]:
        """Find the entries that outlive their `earlier` file: confirmed ones, and those that `newer` repeats."""
        claims = {identify_claim(stated.statement) for stated in select_events(newer.events.values(), PreferenceStated)}
        survivors = set(self._confirmed)
        for file in earlier:
            for entry in select(file.events.values(), PreferenceStated):
                if identify_claim(entry.event.statement) in claims or entry.event.statement.quote in newer.sentences:
                    survivors.add(str(entry.id))
        return survivors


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
        """Load the history of the files linked to these (by SHA-256), and the old versions of the items they edit."""
        query = FileQueries(self.journal.query_events, self.person)
        history = FileHistory(files, self.zone)
        history.add_rulings(await query.read_links(files))
        linked = {sha256 for pair in history.answers if not files.isdisjoint(pair) for sha256 in pair}
        await _load_files(query, history, history.list_versions(linked))
        return history, _group_edits(history, await _read_edited_items(query, history))

    async def _transact(
        self, sha256: str, change: Callable[["_FileUpdate"], Awaitable[None]], transaction_id: str
    ) -> list[StoredEvent]:
        """Apply `change` to a file while the person's stream is locked, and journal and return its events."""

        async def decide(run: EventQuery) -> list[NewEvent]:
            """Load the file's links, apply `change`, and return the events that it has collected."""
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
        """Link a newly imported file to its possible versions, and retract what is shown to be outdated."""
        history = self.history
        sha256 = self.sha256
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
        """Record whether this file `replaces` an earlier one, and retract or restore accordingly.

        Raises `RequestError` if either is not imported, or they are not two calendars or two notes.
        """
        history = self.history
        newer = self.sha256

        edited = await _read_edited_items(self.query, history)
        if edits := _group_edits(history, edited).get((newer, earlier)):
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
        """Add the files that may be versions of this one to the history: calendars, or similar transcripts or notes."""
        file = self.history.files[self.sha256]
        similar: set[str] = set()
        if file.calendar:
            similar = await self.query.list_calendars()
        elif file.is_transcript:
            similar = await self.query.find_holders(file.document.event.items, limit=_SIMILAR_TRANSCRIPTS)
        elif file.sentences:
            samples = sorted(file.sentences, key=lambda sentence: (len(sentence), sentence))[-_SAMPLE_SENTENCES:]
            similar = await self.query.find_notes(self.sha256, normalize_file_name(file.name), samples)

        await _load_files(self.query, self.history, self.history.list_versions(similar))

    def _record_link(self, newer: str, earlier: str, replaces: bool | None) -> None:
        """Add a link between two files with the person's answer (None if there is none), unless it is known."""
        answers = self.history.answers
        if (newer, earlier) not in answers or answers[newer, earlier] != replaces:
            answers[newer, earlier] = replaces
            self._append(FilesLinked(sha256=newer, earlier=earlier, replaces=replaces))

    async def _settle(self, reviewed: Set[str]) -> None:
        """Collect the events that retract what no current file holds, and restore what one holds again.

        Copies in projects follow. The `reviewed` files are judged again even if they have been replaced.
        """
        history = self.history
        replaced = history.files.keys() & {earlier for (_, earlier), answer in history.answers.items() if answer}
        if items := {item for sha256 in replaced for item in history.files[sha256].document.event.items}:
            await _load_files(self.query, self.history, await self.query.find_holders(items))

        retracted, restored = await asyncio.to_thread(history.find_changes, reviewed, self.now)
        stored = {id: event for file in history.files.values() for id, event in file.events.items()}
        for replacer in sorted({self.sha256, *retracted.values()}):
            ids = tuple(id for id, file in retracted.items() if file == replacer)
            restores = tuple(sorted(restored)) if replacer == self.sha256 else ()
            if ids or restores:
                self._append(Retracted(sha256=replacer, ids=ids, restores=restores))
                changed = [stored[id] for id in (*ids, *restores) if id in stored]
                await self._notify_projects(replacer, changed, set(ids))

    async def _answer_edits(self, edits: list[StoredEvent], *, replaces: bool) -> None:
        """Retract the earlier versions of edited items if this file `replaces` them, and otherwise restore them."""
        changed = {str(old.id): old for old in edits if (str(old.id) in self.history.hidden) != replaces}
        await self._notify_projects(self.sha256, changed.values(), changed.keys() if replaces else set())
        for id, old in changed.items():
            event = Retracted(sha256=self.sha256, item=get_item_id(old.event), ids=())
            self._append(event.replace(ids=[id]) if replaces else event.replace(restores=[id]))

    async def _notify_projects(self, cause: str, events: Iterable[StoredEvent], hidden: Set[str]) -> None:
        """Collect the events that withdraw the projects' copies of the `hidden` texts, and restore the other texts'.

        `hidden` holds journal IDs, and `cause` is the SHA-256 of the replacing file.
        """
        texts = select(events, ChunkImported, ItemImported)
        keys = {str(text.id): build_passage_key(self.person, text.event) for text in texts}
        shown = {key for id, key in keys.items() if id not in hidden}

        for is_undone, wanted in ((False, set(keys.values()) - shown), (True, shown)):
            by_project: defaultdict[str, list[str]] = defaultdict(list)
            for passage in await self.query.find_shared_copies(wanted):
                by_project[passage.stream].append(str(passage.id))
            for stream, ids in by_project.items():
                event = PassagesReplaced(person=self.person, sha256=cause, ids=tuple(ids), is_undone=is_undone)
                self._append(event, stream)

    def _append(self, event: JournalEvent, stream: str | None = None) -> None:
        """Collect an event for a stream, by default the person's.

        It needs no natural key, because it is derived from the locked stream.
        """
        stream = stream or twin_address(self.person)
        key = f"{event.kind}:{uuid4().hex}"
        self.events.append(NewEvent(stream=stream, key=key, occurred_at=self.now, event=event))


async def _load_files(query: FileQueries, history: FileHistory, files: set[str]) -> None:
    """Add the files that the history lacks to it, with their links, retractions and corrections."""
    if missing := files.difference(history.files):
        stored = await query.read_files(missing)
        history.add_files(stored)
        history.add_rulings([*await query.read_links(missing), *await query.read_rulings(stored)])


async def _read_edited_items(query: FileQueries, history: FileHistory) -> list[StoredEvent]:
    """Return the events of the items in `history.edits`, and add their retractions and corrections to the history."""
    if items := await query.read_items({edit.item for edit in history.edits if edit.item}):
        history.add_rulings(await query.read_rulings(items))
    return items


def _group_edits(history: FileHistory, items: list[StoredEvent]) -> Edits:
    """Group the outdated events of edited items by the newer and the earlier file.

    The same text under a new revision is no edit. Nor may the open version of a confidential message come back.
    """
    versions = select_events(items, ItemImported)
    distinct = {(version.revision.item, version.text) for version in versions}
    wordings = Counter(item for item, _ in distinct)
    ignored = {item for item, count in wordings.items() if count == 1}
    ignored |= {version.revision.item for version in versions if version.confidential}

    real_edits = [edit for edit in history.edits if edit.item not in ignored]
    replacers = {id: edit.sha256 for edit in real_edits for id in edit.ids}

    edits: Edits = defaultdict(list)
    for stored in items:
        newer = replacers.get(str(stored.id))
        earlier = get_file_hash(stored.event)
        if newer and earlier and str(stored.id) not in history.gone:
            edits[newer, earlier].append(stored)
    return edits


def _check_pair(history: FileHistory, newer: str, earlier: str) -> None:
    """Raise `RequestError` unless both files are imported, and are two calendars or two notes."""
    advice = "Use `newer` and `earlier` from the upload's review."
    if not {newer, earlier} <= history.files.keys():
        raise RequestError("This person has imported no such file.", 404, advice)
    if not history.files[newer].may_replace(history.files[earlier]):
        raise RequestError("A calendar can only replace another calendar, and a note another note.", 422, advice)
