"""An event with its place in the journal."""

from enum import StrEnum
from typing import Annotated, Any
from uuid import UUID

from pydantic import AwareDatetime, Field

from parley.identity import Address, derive_id
from parley.records import Value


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
