"""Ports: the Protocols that adapters implement, and through which packages of one layer use each other."""

from collections.abc import AsyncGenerator, Callable, Mapping, Sequence
from datetime import UTC, datetime, timedelta
from typing import Any, NamedTuple, Protocol, runtime_checkable

from pydantic import Field
from pydantic.alias_generators import to_snake

from parley.events import JournalEvent
from parley.identity import derive_id
from parley.journal import NewEvent, StoredEvent
from parley.ledger import Ledger
from parley.records import Authorship, Entity, Fact, Fence, Memory, Value
from parley.rooms.config import Mode
from parley.rooms.debate import Message, Opening, Rejoinder
from parley.rooms.lessons import Lesson
from parley.rooms.proposals import Proposal
from parley.rooms.question import RoomQuestion
from parley.rooms.verdicts import DraftToJudge, ResponseToDraft
from parley.schedule import Interval, Period

NO_EVENT = ""
"""The journal ID that selects entries without one in `MemoryStore.forget` and `FactGraph.retract`."""


class Clock(Protocol):
    """A source of the current time."""

    def now(self) -> datetime:
        """Return the current time as an aware datetime in UTC."""


class Journal(Protocol):
    """The append-only event log, the source of truth. All methods raise `SyncError` if it fails."""

    async def append(
        self, events: Sequence[NewEvent], transaction_id: str, *, fence: Fence | None = None
    ) -> list[StoredEvent]:
        """Write events, to one or several streams, and their outbox rows in one transaction.

        Returns:
            The stored event for each new one. A stream and key that already exist are not written again.

        Raises:
            Fenced: The lease named by `fence` has a newer owner.
        """

    async def read(self, stream: str, *, after: int = 0, limit: int = 1000) -> list[StoredEvent]:
        """Return up to `limit` events with a version above `after`, oldest first.

        Args:
            stream: The address of a journal stream, such as "twin/ana".
        """

    async def read_room(self, stream: str) -> list[StoredEvent]:
        """Return the events that a room's present state needs, oldest first.

        Of an earlier count that did not close it, some questions and the summary may be missing.
        """

    async def read_ledger(self, project: str) -> Ledger:
        """Return the ledger of a project's plan. That of an unknown project is empty."""

    async def head(self, stream: str) -> int:
        """Return the version of the stream's last event, or 0 if it has none."""

    async def find(self, stream: str, key: str) -> StoredEvent | None:
        """Return the stream's event with this natural key, or None.

        Args:
            stream: The address of a journal stream, such as "twin/ana".
        """


class LockingJournal(Journal, Protocol):
    """A journal in which rival writers can take turns, as those must who want a room's last seat."""

    async def append_locked(
        self,
        stream: str,
        kinds: Sequence[type[JournalEvent]],
        decide: Callable[[Sequence[StoredEvent]], Sequence[NewEvent]],
        transaction_id: str,
    ) -> list[StoredEvent]:
        """Lock a stream, and append what the pure function `decide` makes of its events of these `kinds`."""


class Leases(Protocol):
    """Ownership of stream addresses. Methods that take a fence raise `Fenced` if it is stale."""

    async def claim(self, address: str, owner: str) -> tuple[int, int]:
        """Take the lease on an address, so that its previous owner can no longer write.

        Args:
            address: The address of a twin or room, such as "twin/ana".
            owner: Identifies the process that takes the lease.

        Returns:
            The lease's new epoch, and the journal position that is stored with it.
        """

    async def advance(self, fence: Fence, before: int, after: int) -> None:
        """Move the journal position stored with the lease from `before` to `after`, by compare-and-swap."""

    async def beat(self, fence: Fence) -> None:
        """Record a heartbeat of the owner."""

    async def alarm(self, fence: Fence, name: str, in_s: float) -> float:
        """Set an alarm that survives `release`, once per `name`, and return the seconds left.

        Args:
            fence: The token of the caller's lease.
            in_s: The delay in seconds.
        """

    async def clear_alarm(self, fence: Fence) -> None:
        """Cancel the alarm, if there is one."""

    async def release(self, fence: Fence) -> None:
        """Mark the address as needing no owner. Its epoch is kept."""


class Snapshots(Protocol):
    """The saved state of a stream's owner, and the events that complete it. Without one, the whole stream is read."""

    async def load(self, address: str, schema: str) -> tuple[str, list[StoredEvent]] | None:
        """Return the state's JSON and its events as they are now, oldest first, or None.

        Args:
            address: The address of a journal stream, such as "twin/ana".
            schema: The ID of the state's format, such as "profile-2". A state of another format is ignored.
        """

    async def save(self, fence: Fence, schema: str, state: str, event_ids: Sequence[str]) -> None:
        """Replace the snapshot of the fence's address, unless the fence is stale. `state` must hold nobody's words."""


@runtime_checkable
class Embedder(Protocol):
    """A sentence embedding model."""

    @property
    def model(self) -> str:
        """The model's name."""

    @property
    def dimension(self) -> int:
        """The length of its vectors."""

    async def embed(self, texts: Sequence[str]) -> list[list[float]]:
        """Return one unit vector per text, in order.

        Raises:
            RetrievalError: The model is unavailable.
        """


class NewMemory(Value):
    """What a twin writes into its namespace. `journal_id` derives the memory's id; `whose`, `speaker`: see Evidence."""

    journal_id: str
    text: str
    whose: Authorship
    domain: str
    source: str
    importance: float
    created_at: datetime
    transaction_id: str
    speaker: str | None = None
    session_id: str | None = None
    turn: int | None = None
    expiration_date: str | None = None  # ISO date; only for low-importance chat
    embedded_text: str | None = None  # what is embedded, when it is not the text itself
    extra: dict[str, str | int | float | bool | None] = Field(default_factory=dict)

    @property
    def expires_at(self) -> datetime:
        """The first instant after its last UTC day, or the maximum time."""
        if self.expiration_date is None:
            return datetime.max.replace(tzinfo=UTC)
        return datetime.fromisoformat(self.expiration_date).replace(tzinfo=UTC) + timedelta(days=1)

    def derive_id(self, person: str) -> str:
        """Derive its stable ID from its owner, its journal event and its part of that event."""
        return str(derive_id("memory", person, self.journal_id, self.extra.get("part", 0)))


class MemoryHit(NamedTuple):
    """A memory that a search has found, as a part of a journal event, and its cosine with the query."""

    journal_id: str
    cosine: float
    part: int = 0


class MemoryStore(Protocol):
    """A vector store with one namespace of memories per person. All methods raise `RetrievalError`."""

    async def write(self, person: str, memories: Sequence[NewMemory]) -> list[str]:
        """Store memories and return their IDs in order. Idempotent by journal ID and part."""

    async def search(self, person: str, query: str, *, limit: int = 60) -> list[Memory]:
        """Return the most similar unexpired memories, best first, with the cosine as `score`."""

    async def find_nearest(self, person: str, query: str, *, limit: int, entries: bool) -> list[MemoryHit]:
        """Return the nearest memories without their texts, best first. They may have expired.

        Args:
            entries: Search the entries, choices and values, whose source is "preference", or else all other memories.
        """

    async def load_entry_vectors(self, person: str, journal_ids: Sequence[str] | None) -> dict[str, list[bytes]] | None:
        """Return the unit vectors of these entries, or of all, as native float32 by journal ID.

        An entry has one for each of its parts. A store that does not hand out its vectors returns None.
        """

    async def list_memories(self, person: str) -> list[Memory]:
        """Return all of a person's memories, including expired ones, in any order."""

    async def forget(self, person: str, journal_ids: Sequence[str]) -> int:
        """Delete the memories of these journal events and return their number."""

    async def delete_expired(self, at: datetime) -> int:
        """Delete everyone's memories that have expired by `at` and return their number."""

    async def clear(self, person: str) -> int:
        """Delete all of a person's memories and return their number."""


class FactGraph(Protocol):
    """A temporal graph with one group per person or project. All methods raise `RetrievalError`."""

    async def put_facts(self, facts: Sequence[Fact]) -> None:
        """Store facts. Each but a statement ends the one before it in its slot, in any order of arrival. Idempotent."""

    async def put_entities(self, group: str, entities: Sequence[Entity]) -> None:
        """Store entities, merging their attributes with stored ones. Idempotent.

        Args:
            group: The graph partition of a person or project, such as "person-ana".
        """

    async def delete_entity(self, group: str, entity: Entity) -> None:
        """Delete an entity of a graph partition, such as "project-trip", with its facts."""

    async def retract(self, group: str, evidence_ids: Sequence[str]) -> int:
        """Delete the facts of these events and return their number. Facts they superseded hold again.

        Args:
            group: The graph partition of a person or project, such as "person-ana".
            evidence_ids: The journal IDs of the events.
        """

    async def set_linked_ends(self, group: str, source: Entity, ends: Mapping[str, datetime]) -> None:
        """Set when the facts of statements end. All that are not named hold until their stated end, if any.

        Args:
            group: The graph partition of a person, such as "person-ana".
            source: The node from which the facts start.
            ends: The latest time until which each event's facts hold, by its journal ID.
        """

    async def cypher(self, group: str, query: str, **params: Any) -> list[dict[str, Any]]:
        """Run a read-only Cypher query, which must filter by `$group`, and return its rows.

        Args:
            group: The graph partition of a person or project, such as "person-ana".
        """

    async def list_facts(self, group: str, at: datetime, *, slot: tuple[Entity, str, str] | None = None) -> list[Fact]:
        """List the facts with `valid_at <= at < invalid_at`, ordered by `valid_at`, then ID.

        Args:
            group: The graph partition of a person or project, such as "person-ana".
            slot: Read only the slot with this source, relation and name.
        """

    async def search(
        self,
        group: str,
        query: str,
        *,
        anchor: Entity | None,
        at: datetime,
        grace_days: int = 90,
        limit: int = 5,
        relations: Sequence[str] = (),
    ) -> list[Fact]:
        """Search statements and votes by meaning and keywords, best first.

        Args:
            group: The group to search.
            query: The search text.
            anchor: The source that facts must have, or None for any.
            at: The time at which facts must be valid.
            grace_days: Also return facts that ended within this many days before `at`.
            limit: The maximum number of facts.
            relations: Search the facts with these relations instead.
        """

    async def search_entities(self, group: str, text: str, *, limit: int = 10) -> list[Entity]:
        """Search the named entities of a group, such as people and places, by meaning, best first."""

    async def clear(self, group: str) -> int:
        """Delete a group and return the number of its facts."""

    async def reconnect(self) -> None:
        """Forget all that is known about the database, after it was replaced by an empty one."""

    async def compact(self) -> bool:
        """Rewrite the database's files without deleted data. Return False if that is not possible."""


class Tool(Value):
    """The arguments of one tool. The LLM reads the subclass's docstring and field descriptions."""

    @classmethod
    def get_name(cls) -> str:
        """Return the tool's name: that of its class, in snake case."""
        return to_snake(cls.__name__)


class ChatMessage(Value):
    """One message of an LLM prompt."""

    role: str  # system, user, assistant
    content: str


class ChatModel(Protocol):
    """An LLM. Its methods raise `LlmError` once retries are exhausted."""

    async def complete(self, messages: Sequence[ChatMessage], *, schema: type[Value] | None = None) -> str:
        """Return the complete response. JSON of `schema` is asked for; `parley.llm.answers` checks it."""

    def stream(self, messages: Sequence[ChatMessage]) -> AsyncGenerator[str]:
        """Yield the response in pieces as it is generated."""


class Observer(Protocol):
    """The interface through which the projector delivers events to a twin."""

    async def observe(self, batch: Sequence[StoredEvent]) -> int:
        """Apply events of one person's stream to their projections, in order and at least once.

        Returns:
            The version of the last event applied.

        Raises:
            SyncError: The batch was not acknowledged and must be delivered again.
        """

    async def restore_linked_ends(self) -> None:
        """Write again when the person's linked views ended, after their facts were restored."""


class Learner(Protocol):
    """The interface through which twins learn from what their people submit to a room."""

    async def build_events(self, lesson: Lesson) -> list[NewEvent]:
        """Build the twins' events, which the room appends with the submission. It calls no twin and no LLM."""


class Participant(Protocol):
    """The interface through which a room calls a twin. A twin that raises `VoteError` is absent."""

    @property
    def person(self) -> str:
        """The ID of the person represented."""

    async def write_position(self, question: RoomQuestion, mode: Mode) -> Opening:
        """Return the person's position and confidential note. The twin reads none of the debate for them.

        In a poll there is no note, and code words the position. It proposes what the person likes for open lists.
        """

    async def write_reply(self, question: RoomQuestion) -> Rejoinder:
        """Answer one of the others' messages if there is anything to say, and add to the note what they bring up."""

    async def judge(self, question: RoomQuestion, draft: DraftToJudge) -> ResponseToDraft:
        """Give a verdict on each option of a draft, and strike the lines that misstate or expose the person."""

    async def write_objection(
        self, question: RoomQuestion, proposal: Proposal, entry_ids: Sequence[str]
    ) -> Message | None:
        """Object to a posted proposal in words, from those of these entries that the group may hear."""

    async def list_busy_times(self, question: RoomQuestion, period: Period) -> list[Interval]:
        """Return when the person is certainly not free on these days of the room's zone, without saying why."""

    async def digest_limits(self) -> str:
        """Return a hash that changes with the person's hard limits. A check has it as `limits_version`."""
