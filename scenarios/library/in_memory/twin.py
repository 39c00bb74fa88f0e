"""The product's `Twin` on stores in memory, for the library and the benchmarks."""

import asyncio
from collections import defaultdict
from collections.abc import Sequence
from contextlib import suppress
from copy import replace
from datetime import datetime
from typing import Any, Self, cast

import numpy as np

from actors.advising.learning import ChoiceLearner
from actors.chatting.confirmation import LIMITS_LINK
from actors.chatting.job import LlmAnswerer
from actors.hosting.dependencies import Principal, TwinDependencies
from actors.hosting.jobs import LlmTwinJobs, TwinJobs
from actors.knowing.profile.memories import as_stored
from actors.knowing.scanning import Scanner
from actors.representing.judging.llm import LlmMatcher
from actors.twin import Twin
from ingestion.events.chat import ChatTurnInput, build_message_event
from ingestion.extraction.job import LlmExtractor
from memory.retrieval.index import SearchIndex
from negotiation.questions.advice import AdviceReader
from negotiation.questions.job import LlmParser
from negotiation.rooms import Rooms
from offline import fallback
from parley.chat import Answer
from parley.clock import next_timestamp
from parley.errors import LlmError
from parley.events.chat import MessageSent
from parley.identity import new_transaction, twin_address
from parley.journal import NewEvent, StoredEvent
from parley.people import Project, Teammate
from parley.ports import ChatModel, Clock, Embedder, FactGraph, MemoryStore, NewMemory
from parley.profile.decisions import OwnChoice
from parley.profile.entries import ProfileEntry
from parley.profile.extraction import Author, Caution, Extraction, PreferenceExtractor, SourceText
from parley.records import Memory, MemoryHit, SavedVector
from parley.settings.groups import EVIDENCE_TOKENS, RoomSettings
from scenarios.library.in_memory.importing import GivenFile, ImportReport, InMemoryImporter
from scenarios.library.in_memory.index import InMemoryIndex
from scenarios.library.in_memory.journal import InMemoryJournal, InMemoryLeases
from scenarios.library.in_memory.workspace import InMemoryWorkspace

PROJECT = Project(id="group", title="The group")
"""The project that everybody is in. It has no texts and no earlier decisions."""


class InMemoryStore:
    """What a twin needs of a `MemoryStore`: the rows of `Mem0Store`, searched by exact cosine. Nothing expires."""

    def __init__(self, embedder: Embedder) -> None:
        self._embedder = embedder
        self._memories = defaultdict[str, dict[str, NewMemory]](dict)  # by person and ID
        self._vectors: dict[str, np.ndarray] = {}  # by text
        self._embedding_lock = asyncio.Lock()  # Concurrent searches would each embed all new rows.

    async def write(self, person: str, memories: Sequence[NewMemory]) -> None:
        """Store the memories that are new. They are embedded at the next search."""
        for new in memories:
            if new.vector:
                self._vectors[new.embedded_text or new.text] = np.array(new.vector, dtype=np.float32)
            self._memories[person].setdefault(new.derive_id(person), replace(new, vector=None) if new.vector else new)

    async def search(self, person: str, query: str, *, limit: int = 60) -> list[Memory]:
        """Return a person's memories that are most similar to `query`, best first, with the cosine as `score`."""
        nearest = await self._rank(list(self._memories[person].values()), query, limit)
        return [as_stored(person, row).with_score(cosine) for row, cosine in nearest]

    async def find_nearest(self, person: str, query: str, *, limit: int) -> list[MemoryHit]:
        """Return the nearest memories that are no entries, best first."""
        rows = [row for row in self._memories[person].values() if row.source != "preference"]
        nearest = await self._rank(rows, query, limit)
        return [MemoryHit(row.journal_id, cosine, row.place[1]) for row, cosine in nearest]

    async def load_entry_vectors(self, person: str, journal_ids: Sequence[str] | None) -> dict[str, list[bytes]]:
        """Return the vectors of these entries, or of all, as native float32 by journal ID."""
        rows = [row for row in self._memories[person].values() if row.source == "preference"]
        rows = [row for row in rows if journal_ids is None or row.journal_id in journal_ids]
        vectors = defaultdict[str, list[bytes]](list)
        for row, vector in zip(rows, await self._embed([row.embedded_text or row.text for row in rows]), strict=True):
            vectors[row.journal_id].append(vector.tobytes())
        return vectors

    async def list_vectors(self, person: str) -> list[SavedVector]:
        """Return the vectors of all of a person's memories."""
        rows = list(self._memories[person].values())
        vectors = await self._embed([row.embedded_text or row.text for row in rows])
        return [SavedVector.pack([row.place], vector) for row, vector in zip(rows, vectors.tolist(), strict=True)]

    async def _rank(self, rows: Sequence[NewMemory], query: str, limit: int) -> list[tuple[NewMemory, float]]:
        """Return the rows that are nearest to a query with their cosines, best first."""
        vectors = await self._embed([query, *(row.embedded_text or row.text for row in rows)])
        cosines = vectors[1:] @ vectors[0]
        return [(rows[index], float(cosines[index])) for index in np.argsort(-cosines, kind="stable")[:limit]]

    async def _embed(self, texts: Sequence[str]) -> np.ndarray:
        """Return the vectors of texts, shape (texts, dimension). Each text is embedded only once."""
        async with self._embedding_lock:
            new = list(dict.fromkeys(text for text in texts if text not in self._vectors))
            embedded = np.array(await self._embedder.embed(new), dtype=np.float32)
            self._vectors.update(zip(new, embedded, strict=True))
        return np.array([self._vectors[text] for text in texts])

    async def list_memories(self, person: str) -> list[Memory]:
        """Return all of a person's memories, the last written first."""
        return [as_stored(person, new) for new in reversed(self._memories[person].values())]

    async def forget(self, person: str, journal_ids: Sequence[str]) -> None:
        """Delete the memories of these journal events."""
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


class _NotingExtractor:
    """An extractor that adds to `unread` the sentences that it has not wholly understood."""

    def __init__(self, extractor: PreferenceExtractor, unread: list[str]) -> None:
        self._extract = extractor.extract
        self._unread = unread

    async def extract(
        self, texts: Sequence[SourceText], author: Author, known: Sequence[ProfileEntry] = ()
    ) -> Extraction:
        """Find what the author states about themselves."""
        extraction = await self._extract(texts, author, known)
        for number, spans in extraction.unread.items():
            self._unread += [texts[number].text[start:end] for start, end in spans]
        return extraction


class InMemoryTwin:
    """One person, their `journal` and their `twin`. Call `activate` first.

    It also serves as the twin's `PeopleLookup`.

    Args:
        model: None means offline mode.
        graph: Without one, the twin answers from its profile and its memories alone.
        memory_store: Replaces the `InMemoryStore`.
        index: Replaces the `InMemoryIndex`.
        rooms: Say how sure the twin must be of its words. By default, as sure as on a new server.
        scanner: Without one, searches serve alone.
        evidence_tokens: As in the settings.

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
        index: SearchIndex | None = None,
        *,
        rooms: RoomSettings | None = None,
        scanner: Scanner | None = None,
        evidence_tokens: int = EVIDENCE_TOKENS,
    ) -> None:
        leases = InMemoryLeases()
        self.person = person
        self.clock = clock
        self.model = model
        self.embedder = embedder
        self.journal = InMemoryJournal(clock, leases)
        self.importer = InMemoryImporter(person, self.journal, clock, model)
        self._extractor = LlmExtractor(model) if model else fallback.build_extractor()
        thresholds = (rooms or RoomSettings()).thresholds
        self.jobs: TwinJobs = LlmTwinJobs(model, thresholds) if model else fallback.build_twin_jobs()
        self.unread: list[str] = []
        self.spoke_at: datetime | None = None

        self.index = index or InMemoryIndex()
        discard = cast(Any, Discard())
        dependencies = TwinDependencies(
            journal=self.journal,
            leases=leases,
            snapshots=discard,
            memory_store=memory_store or cast(MemoryStore, InMemoryStore(embedder)),
            index=self.index,
            graph=graph or discard,
            embedder=embedder,
            people=cast(Any, self),
            rooms=Rooms(self.journal, clock),
            clock=clock,
            publish=discard.publish,
            extractor=self._extractor,
            matcher=LlmMatcher(model) if model else fallback.build_matcher(),
            jobs=self.jobs,
            answerer=LlmAnswerer(model, evidence_tokens) if model else fallback.build_answerer(embedder),
            scanner=scanner,
            evidence_scale=evidence_tokens / EVIDENCE_TOKENS,
            request_reader=AdviceReader(LlmParser(model) if model else fallback.build_parser()),
            default_mode="speak_for_me",
            releases_all=True,
            check_imports=self.importer.queue.check_imports,
            open_workspace=self._open_workspace,
        )
        self.twin = Twin(Principal(person.uid, person.name, person.aliases, person.timezone), dependencies)

    async def activate(self) -> Self:
        """Activate the twin, and return this object."""
        await self.twin.activate("memory")
        return self

    async def _open_workspace(self) -> InMemoryWorkspace:
        """Return what the twin's chat tools work on."""
        return InMemoryWorkspace(self.twin, self.clock)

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

    async def import_files(self, files: Sequence[GivenFile]) -> ImportReport:
        """Import files, read all text that waits, and consolidate the entries. What was read before is not read again.

        Raises:
            RejectedInputError: None of the files can be imported.
            LlmError: What has been read stays. Repeat the call.
        """
        extractor = _NotingExtractor(self._extractor, self.unread)
        known = await self.twin.memory.list_adjusted_entries()
        try:
            warnings, cautions = await self.importer.import_files(files, extractor, known)
        finally:
            await self.twin.memory.observe([])
        return ImportReport(warnings, cautions | await self.consolidate())

    async def read_set_aside(self) -> ImportReport:
        """Read again the messages and texts with a passage on which the LLM failed. Raises LlmError."""
        await self.twin.memory.read_messages(list(self.twin.memory.fold.state.failed_messages))
        await self.importer.queue.mark(list(self.importer.queue.texts), "waiting")
        return await self.import_files([])

    async def consolidate(self) -> frozenset[Caution]:
        """Have the LLM, if any, link the new entries to the others, and return any caution. Raises LlmUnavailable."""
        is_complete = await self.twin.memory.consolidate()
        await self.twin.memory.observe([])
        return frozenset() if is_complete else frozenset({"not_compared"})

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
        answer = await self.twin.replier.reply("chat", message.event.message_id)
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
        """Return the twin's person, or anybody else with their ID for a name."""
        return self.person if uid == self.person.uid else Author(uid=uid, name=uid)

    async def list_person_projects(self, person: str) -> list[Project]:
        """Return `PROJECT`."""
        return [PROJECT]

    async def list_teammates(self, person: str, among: list[str] | None = None) -> list[Teammate]:
        """Return those whom the twin was told of."""
        return [teammate for teammate in self.person.teammates if among is None or teammate.uid in among]

    async def get_memberships(self, person: str) -> frozenset[str]:
        """Return the ID of `PROJECT`."""
        return frozenset([PROJECT.id])


def build_learner(journal: InMemoryJournal, twins: Sequence[InMemoryTwin]) -> ChoiceLearner:
    """Return what lets these twins learn from votes and choices, through a journal that has their streams."""
    by_uid = {twin.person.uid: twin for twin in twins}

    async def next_time(uid: str) -> datetime:
        return by_uid[uid].tick()

    return ChoiceLearner(journal, twins[0].clock, next_time)
