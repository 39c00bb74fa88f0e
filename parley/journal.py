"""An event with its place in the journal."""

from collections.abc import Iterable, Mapping, Sequence
from enum import StrEnum
from typing import TYPE_CHECKING, Annotated, Any, Generic, Self, TypeGuard, overload, override
from uuid import UUID

from pydantic import AwareDatetime, Field, TypeAdapter, ValidationError, model_validator
from typing_extensions import TypeVar

from parley.events import JournalEvent
from parley.events.base import Event
from parley.identity import Address, derive_id
from parley.records import Value


class EpisodeKind(StrEnum):
    """The type of a journal event, which determines the schema of its payload."""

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
    TALLY = "tally"
    VERDICT = "verdict"
    SUBMISSION = "submission"
    WAITING = "waiting"
    WAITED = "waited"
    ACTION = "action"


class Untyped(Event):
    """An event whose kind has no class yet."""

    kind: EpisodeKind
    payload: dict[str, Any]


_EVENTS = TypeAdapter[JournalEvent](JournalEvent)

E = TypeVar("E", bound=JournalEvent, default=JournalEvent, covariant=True)


def parse_event(kind: str, payload: Mapping[str, Any]) -> JournalEvent | Untyped:
    """Validate a stored event. Raises ValidationError."""
    try:
        return _EVENTS.validate_python({**payload, "kind": str(kind)})
    except ValidationError as error:
        if any(each["type"] == "union_tag_invalid" and not each["loc"] for each in error.errors()):
            return Untyped(kind=EpisodeKind(kind), payload=dict(payload))
        raise


class Draft(Value, Generic[E]):
    """An event that has not been appended to the journal yet.

    Attributes:
        key: A natural key, unique within the stream. Appending the same key again changes nothing.
        occurred_at: When the event happened, as opposed to when it was stored.
    """

    stream: Address
    key: Annotated[str, Field(min_length=1, max_length=512)]
    occurred_at: AwareDatetime
    event: E

    # From here to `id`: for callers that still use dictionaries.
    if TYPE_CHECKING:

        def __init__(self, *, event: E = ..., **fields: Any) -> None: ...

    @model_validator(mode="before")
    @classmethod
    def _parse_payload(cls, data: Any) -> Any:
        if isinstance(data, dict) and "payload" in data:
            data = dict(data)
            data["event"] = parse_event(data.pop("kind", None) or data["event"].kind, data.pop("payload"))
        return data

    @override
    def model_copy(self, *, update: Mapping[str, Any] | None = None, deep: bool = False) -> Self:
        return self.replace(**(update or {}))

    @property
    def kind(self) -> Any:
        """The event's tag."""
        return EpisodeKind(self.event.kind) if self.event.kind in EpisodeKind else self.event.kind

    @property
    def payload(self) -> dict[str, Any]:
        """The event as JSON data."""
        if isinstance(self.event, Untyped):
            return self.event.payload
        return self.event.model_dump(mode="json", exclude={"kind"})

    @property
    def id(self) -> UUID:
        """The journal ID, derived from the stream and the key."""
        return derive_id("episode", self.stream, self.key)


class Episode(Draft[E], Generic[E]):
    """A stored journal event. `version` numbers the events of a stream from 1, without gaps."""

    version: int = Field(ge=1)
    recorded_at: AwareDatetime
    transaction_id: str

    def with_event(self, event: JournalEvent) -> "Episode":
        """Return a record with the same place in the journal, but another event."""
        return Episode(
            stream=self.stream,
            key=self.key,
            occurred_at=self.occurred_at,
            event=event,
            version=self.version,
            recorded_at=self.recorded_at,
            transaction_id=self.transaction_id,
        )

    def narrow[Expected: JournalEvent](self, expected: type[Expected]) -> "Episode[Expected]":
        """Return this episode with the type of its event. Raises ValueError if it has another."""
        (narrowed,) = select([self], expected)
        return narrowed

    if TYPE_CHECKING:

        def __init__(self, *, event: E = ..., **fields: Any) -> None: ...


@overload
def select[Selected: JournalEvent](records: Iterable[Episode], *types: type[Selected]) -> "list[Episode[Selected]]": ...
@overload
def select[Selected: JournalEvent](records: Iterable[Draft], *types: type[Selected]) -> "list[Draft[Selected]]": ...
def select(records: Iterable[Draft], *types: type[JournalEvent]) -> Sequence[Draft]:
    """Return the episodes or drafts whose event has one of these types, in their order."""
    return [each for each in records if isinstance(each.event, types)]


def has_event[Selected: JournalEvent](episode: Episode, type: type[Selected]) -> "TypeGuard[Episode[Selected]]":
    """Return whether an episode's event has this type. Unlike `isinstance`, this narrows the episode itself."""
    return isinstance(episode.event, type)


def select_events[Selected: JournalEvent](records: Iterable[Draft], *types: type[Selected]) -> list[Selected]:
    """Like `select`, but return the bare events."""
    return [each.event for each in select(records, *types)]
