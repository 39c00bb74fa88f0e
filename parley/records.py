"""Core records: journal events, memories, graph facts and the evidence that refers to them."""

from datetime import datetime
from enum import StrEnum
from typing import Annotated, Any, Literal
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, ConfigDict, Field

from parley.identity import Address, derive_id


class Value(BaseModel):
    """Base class of immutable models that reject unknown fields."""

    model_config = ConfigDict(frozen=True, extra="forbid")


class EpisodeKind(StrEnum):
    """The type of a journal event, which determines the schema of its payload."""

    CHAT_TURN = "chat_turn"
    DOCUMENT = "document"
    CHUNK = "chunk"
    PREFERENCE = "preference"
    EXTRACTION = "extraction"
    BUSY = "busy"
    BOOKING = "booking"
    CALENDAR = "calendar"
    ITEM = "item"
    MENTIONS = "mentions"
    RETRACTED = "retracted"
    SUMMARY = "summary"
    CONTEXT = "context"
    RECOMMENDATION = "recommendation"
    CHOICE = "choice"
    CORRECTION = "correction"
    RATING = "rating"
    MEMORY = "memory"
    CONSENT = "consent"
    DISCLOSURE = "disclosure"
    ERASED = "erased"
    # a room's phases
    CHARTER = "charter"
    PROJECT_CONTEXT = "project_context"
    CONCESSIONS = "concessions"
    POSITION = "position"
    POOL = "pool"
    BALLOT = "ballot"
    UNSEALED = "unsealed"
    GROUPS = "groups"
    MOVE = "move"
    TURN = "turn"
    DEBATED = "debated"
    VERSION = "version"
    ABSENCE = "absence"
    FAILURE = "failure"
    REVISED = "revised"
    TALLY = "tally"
    VERDICT = "verdict"
    SUBMISSION = "submission"
    COUNT = "count"
    WAITING = "waiting"
    WAITED = "waited"
    ACTION = "action"


class Draft(Value):
    """An event that has not been appended to the journal yet.

    Attributes:
        key: A natural key, unique within the stream. Appending the same key again changes nothing.
        occurred_at: When the event happened, as opposed to when it was stored.
    """

    stream: Address
    kind: EpisodeKind
    key: Annotated[str, Field(min_length=1, max_length=512)]
    occurred_at: AwareDatetime
    payload: dict[str, Any]

    @property
    def id(self) -> UUID:
        """The journal ID, derived from the stream and the key."""
        return derive_id("episode", self.stream, self.key)


class Episode(Draft):
    """A stored journal event. `version` numbers the events of a stream from 1, without gaps."""

    version: int
    recorded_at: AwareDatetime
    transaction_id: str


class Span(Value):
    """The byte range [start, end) of a quote in a stored document, or in the extracted text of a PDF."""

    document: str  # sha256 of the file as uploaded, hex
    start: int
    end: int
    page: int | None = None


EvidenceSource = Literal["chat", "document", "preference", "calendar", "context", "graph", "verdict", "profile"]


Authorship = Literal["own", "other", "unknown", "record"]
"""Who wrote a text, from the twin's point of view.

`own`: its person; only these texts are repeated in the first person. `other`: somebody else. `unknown`: the author
could not be determined. `record`: Parley generated it from stored data.
"""


class Evidence(Value):
    """A source of an answer or a score.

    Attributes:
        id: Its journal ID.
        quote: The text, verbatim.
        whose: Who wrote the quote.
        speaker: The author if `whose` is `other`, or who supplied the text if it is `unknown`. None if that is not
            known, or if the twin's own person supplied it.
    """

    id: str
    source: EvidenceSource
    quote: str
    whose: Authorship
    source_file: str | None = None
    valid_from: datetime | None = None
    span: Span | None = None
    speaker: str | None = None
    score: float = 0.0


class Memory(Value):
    """One entry of a Mem0 namespace. `metadata` holds the contract of memory/retrieval/mem0_recall.py."""

    id: str  # uuid5 of the journal id
    person: str
    text: str
    metadata: dict[str, Any]
    score: float = 0.0  # similarity to the query


Attribute = str | int | float | bool | tuple[str, ...] | tuple[float, ...]
"""A property of a graph node or edge: a primitive, or a list of primitives of one type."""


class Entity(Value):
    """A node of the fact graph, named by kind and key: its id is derived from (group, label, key)."""

    label: str  # one of graph.ontology.LABELS
    key: str
    name: str
    attributes: dict[str, Attribute] = Field(default_factory=dict)


class Fact(Value):
    """`source -[relation]-> target`, true from `valid_at` until `invalid_at` (None: still).

    Facts with the same (source, relation, slot) supersede each other by `valid_at`; `slot=""` means the target's key.
    """

    group: str
    source: Entity
    relation: str  # one of graph.ontology.RELATIONS
    target: Entity
    text: str
    slot: str
    valid_at: AwareDatetime
    invalid_at: AwareDatetime | None = None
    evidence_id: str  # a journal id
    attributes: dict[str, Attribute] = Field(default_factory=dict)
    score: float = 0.0


class Fence(Value):
    """A fencing token: the address and epoch of the lease that authorises a write."""

    address: Address
    epoch: int
