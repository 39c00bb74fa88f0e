"""An event with its place in the journal."""

from collections.abc import Iterable, Sequence
from datetime import datetime
from typing import Annotated, Generic, TypeGuard, overload
from uuid import UUID

from pydantic import AwareDatetime, Field
from typing_extensions import TypeVar

from parley.events import JournalEvent
from parley.identity import Address, derive_id
from parley.records import Value

E = TypeVar("E", bound=JournalEvent, default=JournalEvent, covariant=True)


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

    @property
    def id(self) -> UUID:
        """The journal ID, derived from the stream and the key."""
        return derive_id("episode", self.stream, self.key)

    def to_episode(self, *, version: int, recorded_at: datetime, transaction_id: str) -> "Episode[E]":
        """Return the event at a place in the journal. An episode that is appended again gets a new place."""
        return Episode(
            stream=self.stream,
            key=self.key,
            occurred_at=self.occurred_at,
            event=self.event,
            version=version,
            recorded_at=recorded_at,
            transaction_id=transaction_id,
        )


class Episode(Draft[E], Generic[E]):
    """A stored journal event. `version` numbers the events of a stream from 1, without gaps."""

    version: int = Field(ge=1)
    recorded_at: AwareDatetime
    transaction_id: str

    def with_event(self, event: JournalEvent) -> "Episode":
        """Return a record with the same place in the journal, but another event."""
        return Episode.model_validate(dict(self) | {"event": event})

    def narrow[Expected: JournalEvent](self, expected: type[Expected]) -> "Episode[Expected]":
        """Return this episode with the type of its event. Raises ValueError if it has another."""
        (narrowed,) = select([self], expected)
        return narrowed


@overload
def select[Selected: JournalEvent](records: Iterable[Episode], *types: type[Selected]) -> "list[Episode[Selected]]": ...
@overload
def select[Selected: JournalEvent](records: Iterable[Draft], *types: type[Selected]) -> "list[Draft[Selected]]": ...
def select(records: Iterable[Draft], *types: type[JournalEvent]) -> Sequence[Draft]:
    """Return the episodes or drafts whose event has one of these types, in their order."""
    return [each for each in records if isinstance(each.event, types)]


def has_event[Selected: JournalEvent](episode: Episode, type: type[Selected]) -> TypeGuard["Episode[Selected]"]:
    """Return whether an episode's event has this type. Unlike `isinstance`, this narrows the episode itself."""
    return isinstance(episode.event, type)


def select_events[Selected: JournalEvent](records: Iterable[Draft], *types: type[Selected]) -> list[Selected]:
    """Like `select`, but return the bare events."""
    return [each.event for each in select(records, *types)]
