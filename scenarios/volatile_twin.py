"""The product's `Twin` on stores in memory, for the library and the benchmarks."""

import asyncio
from collections import defaultdict
from collections.abc import Mapping, Sequence
from contextlib import suppress
from datetime import datetime
from typing import Any, Self, cast

import numpy as np

from actors.chat.confirmation import LIMITS_LINK
from actors.dependencies import Principal, TwinDependencies
from actors.learning import ChoiceLearner
from actors.profile.corrections import build_correction
from actors.profile.memories import as_stored
from actors.profile.rereading import hide_successors, merge_readings
from actors.twin import Twin
from ingestion.events.chat import ChatTurnInput, build_message_event
from ingestion.events.claims import ClaimHistory
from ingestion.events.edits import collect_earlier_versions, extract_changes, find_edits
from ingestion.events.stored_texts import StatementIndex, StoredText, rebuild_texts
from ingestion.events.upload import UploadContext, build_event
from ingestion.events.versions import get_item_id
from ingestion.extraction.grounding import IndexedText, Segment
from memory.retrieval.mem0_store import plan_rows
from memory.retrieval.windows import unpack_hits
from negotiation.rooms import Rooms
from negotiation.shared.advice import AdviceReader
from parley.chat import Answer
from parley.clock import next_timestamp
from parley.errors import LlmError
from parley.events.chat import MessageSent
from parley.events.imports import ChunkImported, DocumentImported, ItemImported
from parley.events.twin import PreferenceStated, Retracted
from parley.identity import new_transaction, twin_address
from parley.journal import NewEvent, StoredEvent, select, select_events
from parley.people import Project
from parley.ports import ChatModel, Clock, Embedder, FactGraph, MemoryStore, NewMemory
from parley.profile.decisions import OwnChoice
from parley.profile.extraction import Author, Caution, ExtractedStatement, Extraction, SourceText
from parley.records import Memory
from scenarios.volatile_import import ParsedFile, build_file_events, load_tokenizer
from scenarios.volatile_journal import VolatileJournal, VolatileLeases
from scenarios.volatile_workspace import VolatileWorkspace
from serving.jobs import build_answerer, build_extractor, build_matcher, build_parser, build_twin_jobs

PROJECT = Project(id="group", title="The group")
"""The project that everybody is in. It has no texts and no earlier decisions."""


class VolatileMemoryStore:
    """What a twin needs of a `MemoryStore`: the rows of `Mem0Store`, searched by exact cosine. Nothing expires."""

    def __init__(self, embedder: Embedder) -> None:
        self._embedder = embedder
        self._memories = defaultdict[str, dict[str, NewMemory]](dict)  # by person and ID
        self._vectors: dict[str, np.ndarray] = {}  # by text
        self._rows: dict[str, tuple[list[NewMemory], list[NewMemory]]] = {}  # by person, until their memories change
        self._embedding_lock = asyncio.Lock()  # Concurrent searches would each embed all new rows.

    async def write(self, person: str, memories: Sequence[NewMemory]) -> None:
        """Store the memories that are new. They are embedded at the next search."""
        self._rows.pop(person, None)
        for new in memories:
            self._memories[person].setdefault(new.derive_id(person), new)

    async def search(self, person: str, query: str, *, limit: int = 60, source: str | None = None) -> list[Memory]:
        """Return a person's memories that are most similar to `query`, best first, with the cosine as `score`.

        If `questions` is false, memories that are questions are left out. With a `source`, so are those of any other.
        """
        if person not in self._rows:
            self._rows[person] = plan_rows(person, list(self._memories[person].values()))
        single, windows = self._rows[person]
        rows = [*single, *windows]
        rows = [row for row in rows if source in (None, row.source)]
        texts = [query, *(row.embedded_text or row.text for row in rows)]

        async with self._embedding_lock:
            new = list(dict.fromkeys(text for text in texts if text not in self._vectors))
            embedded = np.array(await self._embedder.embed(new), dtype=np.float32)
            self._vectors.update(zip(new, embedded, strict=True))

        vectors = np.array([self._vectors[text] for text in texts])
        cosines = vectors[1:] @ vectors[0]
        best = np.argsort(-cosines, kind="stable")[:limit]
        hits = [as_stored(person, rows[index]).with_score(float(cosines[index])) for index in best]
        return unpack_hits(hits, limit)

    async def list_memories(self, person: str) -> list[Memory]:
        """Return all of a person's memories, the last written first."""
        return [as_stored(person, new) for new in reversed(self._memories[person].values())]

    async def forget(self, person: str, journal_ids: Sequence[str]) -> None:
        """Delete the memories of these journal events."""
        self._rows.pop(person, None)
        stored = self._memories[person]
        self._memories[person] = {id: new for id, new in stored.items() if new.journal_id not in journal_ids}


class Discard:
    """Takes the place of the graph, the snapshots and the stream of an answer: it keeps nothing, and finds nothing."""

    async def _drop(self, *_: object, **__: object) -> None:
        return None

    async def _find(self, *_: object, **__: object) -> tuple[()]:
        """Return no results, in place of a search of the graph."""
        return ()

    put_facts = set_linked_ends = retract = save = load = publish = _drop
    search = search_entities = _find


class VolatileTwin:
    """One person, their `journal` and their `twin`. Call `activate` first.

    It also serves as the twin's `PeopleLookup`.

    Args:
        model: None means offline mode.
        graph: Without one, the twin answers from its profile and its memories alone.
        memory_store: Replaces the `VolatileMemoryStore`.

    Attributes:
        unread: The sentences that were not wholly understood. A journal keeps only that there were some.
        spoke_at: The time of the person's last words.
    """

    def __init__(
        self,
        person: Author,
        embedder: Embedder,
        clock: Clock,
        model: ChatModel | None = None,
        graph: FactGraph | None = None,
        memory_store: MemoryStore | None = None,
    ) -> None:
        leases = VolatileLeases()
        self.person = person
        self.clock = clock
        self.model = model
        self.embedder = embedder
        self.journal = VolatileJournal(clock, leases)
        self._extractor = build_extractor(model)
        self.unread: list[str] = []
        self.spoke_at: datetime | None = None

        discard = cast(Any, Discard())
        dependencies = TwinDependencies(
            journal=self.journal,
            leases=leases,
            snapshots=discard,
            memory_store=memory_store or cast(MemoryStore, VolatileMemoryStore(embedder)),
            graph=graph or discard,
            embedder=embedder,
            people=cast(Any, self),
            rooms=Rooms(self.journal, clock),
            clock=clock,
            publish=discard.publish,
            extractor=self._extractor,
            matcher=build_matcher(model),
            jobs=build_twin_jobs(model),
            answerer=build_answerer(model, embedder),
            request_reader=AdviceReader(build_parser(model)),
            default_mode="speak_for_me",
            releases_all=True,
            open_workspace=self._open_workspace,
        )
        self.twin = Twin(Principal(person.uid, person.name, person.aliases, person.timezone), dependencies)

    async def activate(self) -> Self:
        """Activate the twin, and return this object."""
        await self.twin.activate("memory")
        return self

    async def _open_workspace(self) -> VolatileWorkspace:
        """Return what the twin's chat tools work on."""
        return VolatileWorkspace(self.twin, self.clock)

    def tick(self) -> datetime:
        """Return the time for the person's next words. It is after their last, even if the clock has stopped."""
        self.spoke_at = next_timestamp(self.clock, self.spoke_at)
        return self.spoke_at

    async def read_events(self) -> list[StoredEvent]:
        """Return the person's whole journal, oldest first."""
        return await self.journal.read_all(twin_address(self.person.uid))

    async def append(self, events: Sequence[NewEvent]) -> None:
        """Journal events, and wait until the twin has projected them."""
        await self.twin.memory.observe(await self.journal.append(events, new_transaction()))

    async def import_files(self, files: Sequence[ParsedFile]) -> frozenset[Caution]:
        """Journal the files and the statements in the person's own text, and return the extractor's cautions.

        Text that the twin has read before is not read again.

        Raises:
            LlmError: Nothing was imported, or the entries are not consolidated yet. Repeat the call.
        """
        now = self.clock.now()
        earlier = await self.read_events()
        new_events = _build_unread_events(files)
        events = [new.to_stored(version=1, recorded_at=now, transaction_id="unsaved") for new in new_events]
        unread_ids = _find_own_texts(events) - {str(stored.id) for stored in earlier}
        claims = ClaimHistory(self.person, earlier)
        texts = rebuild_texts(events, unread_ids, claims)

        uploads = {upload.sha256: upload for _, upload in files}
        sources = _list_sources(texts, uploads, now)

        profile = await self.twin.memory.profile()
        edits = (
            await find_edits(texts, collect_earlier_versions(_link_namesakes(files, earlier), earlier))
            if self.model
            else [None] * len(texts)
        )
        extraction = await extract_changes(self._extractor, sources, edits, self.person, profile.current)

        found = _group_statements(extraction, sources)
        stated: list[NewEvent] = []
        unblanked = rebuild_texts(events, unread_ids, ClaimHistory(self.person, ()))  # to see what was left out
        for number, text in enumerate(unblanked):
            statements = text.list_statements(found[number], claims)
            stated += hide_successors(statements, self.twin.memory.fold, now)
            stated += [text.build_event(statement, uploads[text.sha256]) for statement in statements]

        self._note_unread(sources, extraction)
        new_events = self._mark_documents(new_events, files, texts, extraction)
        await self.append([*map(claims.blank_event, new_events), *stated, *claims.build_silencing_events()])
        await self._hide_secrets()
        return extraction.cautions | await self.consolidate()

    async def read_set_aside(self) -> frozenset[Caution]:
        """Read again the texts and messages with a passage on which the LLM failed, and return any caution.

        Raises:
            LlmError: What has been read stays. Repeat the call.
        """
        memory = self.twin.memory
        cautions = await self._reread_failed_texts()
        await memory.read_messages(list(memory.fold.state.set_aside))
        await self._hide_secrets()
        return cautions | await self.consolidate()

    async def _reread_failed_texts(self) -> frozenset[Caution]:
        """Extract again the parts of files that have a passage set aside, and merge that with their first reading."""
        now = self.clock.now()
        fold = self.twin.memory.fold
        events = await self.read_events()
        claims = ClaimHistory(self.person, events)
        failed = StatementIndex({id: statement for id, statement in fold.statements.items() if statement.is_set_aside})
        texts = [text for text in rebuild_texts(events, _find_own_texts(events), claims) if text.select_own(failed)]

        uploads: dict[str, UploadContext] = {}
        for file in select_events(events, DocumentImported):
            uploads[file.sha256] = UploadContext(
                person=self.person, sha256=file.sha256, name=file.name, size=file.size, uploaded_at=now
            )
        sources = _list_sources(texts, uploads, now)
        extraction = await self._extractor.extract(sources, self.person, fold.profile.current)
        found = _group_statements(extraction, sources)

        known = StatementIndex(fold.statements)
        changes: list[NewEvent] = []
        for number, text in enumerate(texts):
            statements = text.list_statements(found[number], claims)
            added, replaced = merge_readings(text.select_own(known), statements, fold.state.corrected)
            changes += hide_successors(statements, fold, now)
            changes += [text.build_event(statement, uploads[text.sha256]) for statement in added]
            if replaced:
                key = f"retracted:reread:{replaced[0]}"
                changes.append(build_event(self.person, key, now, Retracted(ids=tuple(replaced))))

        await self.append([*changes, *claims.build_silencing_events()])
        return extraction.cautions

    async def consolidate(self) -> frozenset[Caution]:
        """Have the LLM, if any, link the new entries to the others, and return any caution. Raises LlmUnavailable."""
        is_complete = await self.twin.memory.consolidate()
        await self.twin.memory.observe([])
        return frozenset() if is_complete else frozenset({"not_compared"})

    async def _hide_secrets(self) -> None:
        """Make the entries confidential that a request for secrecy in another file, or in a newer copy, covers."""
        events = await self.read_events()
        items = select_events(events, ItemImported)
        messages = {item.revision.item: item for item in items if item.confidential}

        fold = self.twin.memory.fold
        exposed = {entry.id for entry in fold.profile.entries if not entry.confidential}
        for stated in select(events, PreferenceStated):
            id = str(stated.id)
            message = messages.get(get_item_id(stated.event) or "")
            if id in exposed and message:
                await self.append(build_correction(fold, [id], "private", f"confided:{id}", self.clock.now()))

    def _note_unread(self, sources: Sequence[SourceText], extraction: Extraction) -> None:
        """Add the sentences that were not understood to `unread`."""
        for number, spans in extraction.unread.items():
            self.unread += [sources[number].text[start:end] for start, end in spans]

    def _mark_documents(
        self, events: Sequence[NewEvent], files: Sequence[ParsedFile], texts: Sequence[StoredText], found: Extraction
    ) -> list[NewEvent]:
        """Return the events, with each file's own saying how its `texts` were read, as a server's does."""
        numbers: defaultdict[str, list[int]] = defaultdict(list)
        for number, text in enumerate(texts):
            numbers[text.sha256].append(number)

        marked: list[NewEvent] = []
        for new in events:
            event = new.event
            if isinstance(event, DocumentImported):
                is_whole = found.unread.keys().isdisjoint(numbers[event.sha256])
                event = event.replace(deferred=self.model is not None, is_understood=is_whole)
            marked.append(new.replace(event=event))
        return marked

    async def build_message(self, text: str, session: str, at: datetime) -> NewEvent[MessageSent]:
        """Build the event for the person's next message in a chat session."""
        turns = await self.journal.read_turns(self.person.uid, session, last=1)
        number = turns[0].event.turn + 1 if turns else 1
        version = await self.journal.head(twin_address(self.person.uid)) + 1  # An erased turn frees its number.
        turn = ChatTurnInput(
            person=self.person,
            session_id=session,
            message_id=str(version),
            role="person",
            sender=self.person.uid,
            turn=number,
            content=text,
            said_at=at,
            is_follow_up=bool(turns),
        )
        return build_message_event(turn)

    async def chat(self, text: str) -> Answer:
        """Journal the person's next chat message, and return the twin's answer."""
        had_unread = self.twin.memory.fold.state.unread.covers_messages
        message = await self.build_message(text, "chat", self.tick())
        await self.journal.append([message], new_transaction())
        answer = await self.twin.reply("chat", message.event.message_id)
        with suppress(LlmError):  # The answer has said that it waits.
            await self.read_waiting()

        recorded = await self.twin.memory.recorder.report(str(message.id))
        is_first_unread = self.twin.memory.fold.state.unread.covers_messages and not had_unread
        if is_first_unread or LIMITS_LINK in answer.links:  # Otherwise the chat has handled these sentences.
            self.unread += [text[start:end] for start, end in recorded.unread]
        return answer

    async def learn_choice(self, choice: OwnChoice) -> None:
        """Journal a choice in place of any earlier one on its matter, and read its reason. Raises LlmError."""
        await self.append(await build_learner(self.journal, [self]).build_choice_events(self.person.uid, choice))
        await self.read_waiting()

    async def read_waiting(self) -> None:
        """Read the messages, comments and reasons that a server's queue would read. Raises LlmError."""
        memory = self.twin.memory
        await memory.observe([])
        if waiting := list(memory.fold.state.unextracted):
            await memory.read_messages(waiting)
            await memory.observe([])

    async def get_person(self, uid: str) -> Author:
        """Return the only person whom the twin knows."""
        return self.person

    async def list_person_projects(self, person: str) -> list[Project]:
        """Return `PROJECT`."""
        return [PROJECT]

    async def get_memberships(self, person: str) -> frozenset[str]:
        """Return the ID of `PROJECT`."""
        return frozenset([PROJECT.id])


def build_learner(journal: VolatileJournal, twins: Sequence[VolatileTwin]) -> ChoiceLearner:
    """Return what lets these twins learn from votes and choices, through a journal that has their streams."""
    by_uid = {twin.person.uid: twin for twin in twins}

    async def next_time(uid: str) -> datetime:
        return by_uid[uid].tick()

    return ChoiceLearner(journal, twins[0].clock, next_time)


def _build_unread_events(files: Sequence[ParsedFile]) -> list[NewEvent]:
    """Return the files' events, one for each key, without extracting statements from the person's text."""
    by_key: dict[str, NewEvent] = {}
    for document, upload in files:
        for new in build_file_events(document, upload, load_tokenizer().offsets, deferred=True):
            by_key[new.key] = new
    return list(by_key.values())


def _list_sources(texts: Sequence[StoredText], uploads: Mapping[str, UploadContext], now: datetime) -> list[SourceText]:
    """Return texts as the extractor's input. `uploads` has their files by SHA-256."""
    sources: list[SourceText] = []
    for text in texts:
        file = list(uploads).index(text.sha256)
        is_description = uploads[text.sha256].is_description
        sources.append(text.source.mark_imported(now).replace(file=file, is_description=is_description))
    return sources


def _group_statements(extraction: Extraction, sources: Sequence[SourceText]) -> Mapping[int, list[ExtractedStatement]]:
    """Return the statements by the number of their source. A text whose author is in doubt counts as unread."""
    found: defaultdict[int, list[ExtractedStatement]] = defaultdict(list)
    for extracted in extraction.statements:
        found[extracted.source].append(extracted)
    for number in extraction.doubts:  # A server would ask whose words they are.
        source = sources[number]
        start, end = source.part or (0, len(source.text))
        found[number].append(Segment(IndexedText(number, source), start, end).mark_unread())
    return found


def _link_namesakes(files: Sequence[ParsedFile], earlier: Sequence[StoredEvent]) -> dict[str, str]:
    """Map the SHA-256 of each file to that of the last one of its name among the `earlier` events, if there is one."""
    latest = {document.name: document.sha256 for document in select_events(earlier, DocumentImported)}
    return {upload.sha256: latest[upload.name] for _, upload in files if upload.name in latest}


def _find_own_texts(events: Sequence[StoredEvent]) -> set[str]:
    """Return the IDs of the chunks and messages that the person wrote, and of the mails that they saved."""
    chunk_ids = {str(chunk.id) for chunk in select(events, ChunkImported) if chunk.event.deferred}
    items = select(events, ItemImported)
    message_ids = {str(item.id) for item in items if item.event.is_own_writing or item.event.is_saved_mail}
    return chunk_ids | message_ids
