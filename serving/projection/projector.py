"""Projects the outbox into the memory store and the graph, in order and at least once.

A person's events go to their twin. The projector itself writes the facts of projects and rooms.
It calls no LLM, and waits for none.
"""

import asyncio
import logging
from collections import defaultdict
from collections.abc import AsyncGenerator, Callable, Collection, Mapping, Sequence
from contextlib import asynccontextmanager
from dataclasses import dataclass
from itertools import batched
from typing import Protocol

from actors.knowing.profile.memories import list_retracted_ids
from graph.ontology import proposal
from graph.projection import build_personal_facts, build_project_facts, build_proposal_nodes, find_voter
from memory.journal.documents import DocumentStore
from memory.journal.events import PostgresJournal
from memory.journal.leases import PostgresLeases
from memory.journal.outbox import Outbox, OutboxBatch
from memory.journal.registry import Registry
from parley.errors import ServerError, SyncError
from parley.events.project import DocumentShared, MessagePosted, MessageWithdrawn
from parley.events.room import ProposalMade, ResultReached, RoomOpened
from parley.events.twin import Forgotten, Retracted
from parley.identity import derive_id, parse_owner, person_group, project_address, project_group, twin_address
from parley.journal import StoredEvent, select
from parley.ledger import LEDGER_EVENTS
from parley.ports import FactGraph, Observer
from parley.text.quotation import name_or_default
from serving.projection.recounts import may_affect_rooms
from serving.stores.plan_store import PlanStore
from serving.stores.room_index import read_listed_room, read_rooms, read_stream

log = logging.getLogger(__name__)

_BATCH_ROWS = 500
_BATCH_FACTS = 200
_MAX_GATHERING_S = 10.0  # how long the events of one file wait for those of the next files of its upload
_MAX_SLOW_STREAMS = 4  # Each holds up to a batch of events in memory.


class RoomFollower(Protocol):
    """Has rooms checked for recounts and conflicts, without waiting for an LLM."""

    async def follow_events(self, events: Sequence[StoredEvent]) -> None:
        """Check the rooms that these new events of one twin or room may affect."""

    async def follow_queues(self) -> None:
        """Recount the open rooms that were counted while text was waiting which has now been read."""

    async def follow_reading(self, person: str) -> None:
        """Tell a person's rooms how far their text has been read."""


@dataclass(frozen=True)
class ProjectorDependencies:
    """The stores that the projector uses. `observer` returns the twin for a UID."""

    outbox: Outbox
    journal: PostgresJournal
    registry: Registry
    documents: DocumentStore
    leases: PostgresLeases
    graph: FactGraph
    plans: PlanStore
    observer: Callable[[str], Observer]
    recounts: RoomFollower | None = None  # None during a rebuild.


class Projector:
    """Drains the outbox, one `step` at a time. Its host holds a lock, so that only one runs.

    Attributes:
        has_files: Whether an uploaded file was waiting for the last step, and with it the person who uploaded it.
        is_gathering: Whether the last step let the events of an upload of many files wait for a larger batch.
        is_behind: Whether the last step left work for the next.
    """

    def __init__(self, dependencies: ProjectorDependencies) -> None:
        self.has_files = False
        self.is_gathering = False
        self.is_behind = False
        self._deps = dependencies
        self._running: dict[str, asyncio.Task[int]] = {}
        self._paused: Collection[str] | None = ()
        self._plan_locks: defaultdict[str, asyncio.Lock] = defaultdict(asyncio.Lock)

    async def step(self, timeout_s: float | None = None, answer_wait_s: float = 0.0) -> bool:
        """Project one batch per stream. Return whether anything was projected or is still running.

        Args:
            timeout_s: After this, slow streams continue in the background, so that a large file blocks nobody else.
                None waits for all.
            answer_wait_s: How long a chat message waits for its answer, so that it does not slow that down.
        """
        projected = await self._collect_finished()

        gathering = await self._deps.outbox.list_gathering(_MAX_GATHERING_S)
        self.is_gathering = bool(gathering)

        busy = [*self._running, *gathering]
        batches = await self._deps.outbox.fetch_pending(_BATCH_ROWS, busy, answer_wait_s)
        is_full = sum(len(batch.rows) for batch in batches) == _BATCH_ROWS
        if is_full:  # One long import can fill the page, and must not hide the other streams.
            busy += [batch.stream for batch in batches]
            batches += await self._deps.outbox.fetch_pending(_BATCH_ROWS, busy, answer_wait_s)

        for batch in batches:
            if not self._is_paused(batch.stream):
                self._running[batch.stream] = asyncio.create_task(self._project(batch))
        if self._running:
            await asyncio.wait(self._running.values(), timeout=timeout_s)
        while len(slow := self._list_unfinished()) > _MAX_SLOW_STREAMS:
            await asyncio.wait(slow, return_when=asyncio.FIRST_COMPLETED)
        projected += await self._collect_finished()

        await self._finish_files()
        if self._deps.recounts is not None:
            await self._deps.recounts.follow_queues()

        self.is_behind = bool(self._running or (is_full and projected))
        return bool(projected or self._running)

    def _list_unfinished(self) -> list[asyncio.Task[int]]:
        """List the tasks that are still projecting a batch."""
        return [task for task in self._running.values() if not task.done()]

    async def _collect_finished(self) -> int:
        """Release the finished streams, and return the number of rows that they projected."""
        ended = [self._running.pop(stream) for stream, task in [*self._running.items()] if task.done()]
        return sum(await asyncio.gather(*ended))

    @asynccontextmanager
    async def pause(self, streams: Collection[str] | None) -> AsyncGenerator[None]:
        """Pause these streams (None for all), after waiting for their running batches. Not reentrant."""
        self._paused = streams
        try:
            if running := [task for stream, task in self._running.items() if self._is_paused(stream)]:
                await asyncio.wait(running)
            yield
        finally:
            self._paused = ()

    def _is_paused(self, stream: str) -> bool:
        return self._paused is None or stream in self._paused

    async def rebuild_project(self, project: str) -> None:
        """Rebuild a project's part of the graph from the journal."""
        journal = self._deps.journal
        async with self._plan_locks[project]:
            await self._deps.graph.clear(project_group(project))

        await self._write_plan(project)
        await self._write_shared_facts(project, await read_stream(journal, project_address(project)))
        async for events in read_rooms(journal, await self._list_rooms(project)):
            await self._project_room(events[0].stream, events)

    async def repair_project(self, project: str, changed: Mapping[str, Collection[str]]) -> None:
        """Bring a project's graph in line with an erasure. Pause the changed streams first.

        Args:
            changed: The former IDs of the events that were blanked, replaced or deleted, by the address of the
                project or of one of its rooms. For a deleted room, the IDs of all its events.
        """
        journal = self._deps.journal
        graph = self._deps.graph
        group = project_group(project)

        for stream, ids in changed.items():
            is_room = stream != project_address(project)
            room = await read_listed_room(journal, stream) if is_room else []
            await graph.retract(group, [*ids, *(str(vote.id) for vote in room if find_voter(vote.event))])

            if room:
                await self._project_room(stream, room)
            elif is_room:
                await graph.delete_entity(group, proposal(derive_id("proposal", parse_owner(stream)).hex))
            else:
                await self._write_shared_facts(project, await journal.read_unwithdrawn(list(ids)))

        await self._write_plan(project)

    async def restore_project_facts(self, project: str) -> None:
        """Rebuild a project's part of the graph. Only its own new events wait meanwhile."""
        async with self.pause([project_address(project), *await self._list_rooms(project)]):
            await self.rebuild_project(project)

    async def restore_personal_facts(self, uid: str) -> None:
        """Rebuild a person's part of the graph. Their twin keeps running, and only their own new events wait."""
        journal = self._deps.journal
        stream = twin_address(uid)
        people = await self._deps.registry.list_people([uid])
        if not people:  # erased meanwhile
            return

        name = name_or_default(people[0].name, uid)
        position = 0
        async with self.pause([stream]):
            await self._deps.graph.clear(person_group(uid))
            retracted = set(list_retracted_ids(await journal.read_kinds(stream, [Retracted, Forgotten])))
            while events := await journal.read(stream, after=position, limit=_BATCH_ROWS):
                facts = build_personal_facts(uid, name, events)
                await self._deps.graph.put_facts([fact for fact in facts if fact.evidence_id not in retracted])
                position = events[-1].version

            await self._deps.observer(uid).restore_linked_ends()

    async def _list_rooms(self, project: str) -> list[str]:
        """List the addresses of all a project's rooms, oldest first."""
        newest_first = await self._deps.journal.find_rooms(
            "rooms_of_project", project=project, reader=None, limit=None, offset=0
        )
        return newest_first[::-1]

    async def _write_plan(self, project: str) -> None:
        """Write those facts of a project's plan that differ in the graph."""
        async with self._plan_locks[project]:  # Otherwise a write that began before an erasure could end after it.
            missing, outdated = await self._deps.plans.compare_graph(project)
            await self._deps.graph.retract(project_group(project), outdated)
            for facts in batched(missing, _BATCH_FACTS):
                await self._deps.graph.put_facts(facts)

    async def _project(self, batch: OutboxBatch) -> int:
        """Project one stream's batch, and take it off the outbox. Return its number of rows, or 0 if it failed."""
        try:
            kind = batch.stream.split("/", 1)[0]
            if kind == "twin":
                reached = await self._deps.observer(parse_owner(batch.stream)).observe(batch.events[-1:])
                if reached > batch.events[-1].version + _BATCH_ROWS:  # It has caught up with a long import.
                    await self._deps.outbox.acknowledge_texts(batch.stream, reached)
            elif kind == "project":
                await self._write_shared_facts(parse_owner(batch.stream), list(batch.events))
                if select(batch.events, *LEDGER_EVENTS):
                    await self._write_plan(parse_owner(batch.stream))
            else:
                await self._project_room(batch.stream, batch.events)

            if self._deps.recounts and any(may_affect_rooms(stored.event) for stored in batch.events):
                await self._deps.recounts.follow_events(batch.events)
        except Exception as error:  # one stream that cannot be projected must not stop the others
            reason = (
                f"{error.code}: {error}" if isinstance(error, ServerError) else f"SYNC_ERROR: {type(error).__name__}"
            )
            log.warning(
                "projection failed; the events stay in the outbox", extra={"stream": batch.stream}, exc_info=error
            )
            await self._deps.outbox.record_failure(batch.rows[0].id, reason)
            return 0

        await self._deps.outbox.acknowledge(batch.ids)
        return len(batch.ids)

    async def _project_room(self, stream: str, new: Sequence[StoredEvent]) -> None:
        """Write to the graph what a room's `new` events change of its question and its votes.

        Raises SyncError if the room's opening is missing.
        """
        votes = [stored for stored in new if find_voter(stored.event)]
        is_new = bool(select(new, RoomOpened))
        closings = [stored for stored in select(new, ResultReached) if stored.event.closed_by]
        if not (votes or closings or is_new):
            return

        frame = await self._deps.journal.read_kinds(stream, [RoomOpened, ProposalMade])
        if not select(frame, RoomOpened):
            raise SyncError(f"{stream} has no config event")
        project = frame[0].narrow(RoomOpened).event.config.question.project

        if closings or is_new:
            await self._deps.graph.put_entities(project_group(project), build_proposal_nodes([*frame, *closings]))
        await self._write_shared_facts(project, [*frame, *votes])

    async def _write_shared_facts(self, project: str, events: list[StoredEvent]) -> None:
        """Write the facts of a project's or a room's events to the graph, and retract those of withdrawn messages."""
        uids = {voter for stored in events if (voter := find_voter(stored.event))}
        uids |= {stored.event.person for stored in select(events, DocumentShared)}
        uids |= {stored.event.by for stored in select(events, MessagePosted) if stored.event.by}
        people = await self._deps.registry.list_people(list(uids)) if uids else []
        names = {person.uid: name_or_default(person.name, person.uid) for person in people}

        try:
            for facts in batched(build_project_facts(project, events, names), _BATCH_FACTS):
                await self._deps.graph.put_facts(facts)
            if withdrawn := [stored.event.message for stored in select(events, MessageWithdrawn)]:
                await self._deps.graph.retract(project_group(project), withdrawn)
        except ServerError as error:
            raise SyncError(f"{project}'s facts cannot be written: {error}", retryable=True) from error

    async def _finish_files(self) -> None:
        """Mark files as ingested once their twin has projected their last event."""
        files = await self._deps.documents.list_unprojected_files()
        self.has_files = bool(files)
        for person in {file.person for file in files}:
            position = await self._deps.leases.get_position(twin_address(person))
            if projected := [file for file in files if file.person == person and file.version <= position]:
                if self._deps.recounts:
                    await self._deps.recounts.follow_reading(person)
                await self._deps.documents.mark_ingested(*projected)
