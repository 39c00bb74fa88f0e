"""Core records: memories, graph facts and the evidence that refers to them."""

import math
import struct
from collections.abc import Sequence
from datetime import datetime
from typing import Any, Literal, NamedTuple, Self, override

from pydantic import AwareDatetime, BaseModel, ConfigDict, Field

from parley.identity import Address


class Value(BaseModel):
    """Base class of immutable models that reject unknown fields."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    @override
    def __replace__(self, **changes: object) -> Self:
        """Return a validated copy with these fields changed, for `copy.replace`. Pydantic's own does not validate.

        Raises:
            ValidationError: A field is unknown, or a value is invalid.
        """
        fields = {name: getattr(self, name) for name in self.model_fields_set}
        return self.model_validate(fields | changes, by_name=True)


class Span(Value):
    """The byte range [start, end) of a quote in a stored document, or in the extracted text of a PDF."""

    document: str  # sha256 of the file as uploaded, hex
    start: int
    end: int
    page: int | None = None


EvidenceSource = Literal[
    "chat", "document", "preference", "calendar", "context", "graph", "result", "decision", "profile"
]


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


class Memory(NamedTuple):
    """One text in Mem0 or the search index. `metadata` holds the contract of memory/retrieval/mem0_store.py.

    It is not validated, because a search reads hundreds.
    """

    id: str  # uuid5 of the journal id
    person: str
    text: str
    metadata: dict[str, Any]
    score: float = 0.0  # similarity to the query

    def with_score(self, score: float) -> Memory:
        """Return a copy with `score` as its similarity to a search query."""
        return Memory(self.id, self.person, self.text, self.metadata, score)


class MemoryHit(NamedTuple):
    """A result of a vector search, without its text.

    Attributes:
        journal_id: The ID of the event that the memory comes from.
        cosine: The cosine similarity between the memory and the query.
        part: Which of that event's memories it is, if the event has several.
    """

    journal_id: str
    cosine: float
    part: int = 0


class SavedVector(Value):
    """The unit vector of a memory, or of several messages that share one.

    Attributes:
        parts: For each memory, the journal ID of its event, and which of that event's memories it is.
        numbers: Little-endian floats of 16 bits. In JSON they are Base64.
    """

    model_config = ConfigDict(ser_json_bytes="base64", val_json_bytes="base64")

    parts: tuple[tuple[str, int], ...] = Field(min_length=1)
    numbers: bytes

    @classmethod
    def pack(cls, parts: Sequence[tuple[str, int]], vector: Sequence[float]) -> Self:
        """Return a vector in this form."""
        return cls(parts=tuple(parts), numbers=struct.pack(f"<{len(vector)}e", *vector))

    def unpack(self) -> list[float]:
        """Return its numbers."""
        return list(struct.unpack_from(f"<{len(self.numbers) // 2}e", self.numbers))

    @property
    def journal_ids(self) -> list[str]:
        """The IDs of the events that it rests on."""
        return [id for id, _ in self.parts]

    def is_valid(self, dimension: int) -> bool:
        """Return whether it is a unit vector of this length, which one from a file need not be."""
        return len(self.numbers) == 2 * dimension and math.isclose(math.hypot(*self.unpack()), 1, abs_tol=0.01)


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
    Statements do not: their person's profile says when they end.
    """

    group: str
    source: Entity
    relation: str  # one of graph.ontology.RELATIONS
    target: Entity
    text: str
    embedded_text: str | None = Field(default=None, exclude=True)  # if it is not `text`. Only its vector is stored.
    vector: list[float] | None = Field(default=None, exclude=True)  # if that is known already
    slot: str = ""
    valid_at: AwareDatetime
    invalid_at: AwareDatetime | None = None
    evidence_id: str  # a journal id
    attributes: dict[str, Attribute] = Field(default_factory=dict)
    score: float = 0.0


class Fence(Value):
    """A fencing token: the address and epoch of the lease that authorises a write."""

    address: Address
    epoch: int
