"""An event with its place in the journal."""

from collections.abc import Iterable, Sequence
from datetime import datetime
from typing import Annotated, Generic, TypeGuard, TypeVar, overload
from uuid import UUID

from pydantic import AwareDatetime, Field

from parley.events import JournalEvent
from parley.identity import Address, derive_event_id
from parley.records import Value

E = TypeVar("E", bound=JournalEvent, default=JournalEvent, covariant=True)


class NewEvent(Value, Generic[E]):  # noqa: UP046  a type parameter could not be declared covariant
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
        return derive_event_id(self.stream, self.key)

    def to_stored(self, *, version: int, recorded_at: datetime, transaction_id: str) -> StoredEvent[E]:
        """Return the event at a place in the journal. An event that is appended again gets a new place."""
        return StoredEvent(
            stream=self.stream,
            key=self.key,
            occurred_at=self.occurred_at,
            event=self.event,
            version=version,
            recorded_at=recorded_at,
            transaction_id=transaction_id,
        )


class StoredEvent(NewEvent[E], Generic[E]):  # noqa: UP046
    """A stored journal event. `version` numbers the events of a stream from 1, without gaps."""

    version: int = Field(ge=1)
    recorded_at: AwareDatetime
    transaction_id: str

    def with_event(self, event: JournalEvent) -> StoredEvent:
        """Return a record with the same place in the journal, but another event."""
        return StoredEvent.model_validate(dict(self) | {"event": event})

    def narrow[Expected: JournalEvent](self, expected: type[Expected]) -> StoredEvent[Expected]:
        """Return this record, typed by its event. Raises ValueError if it has another."""
        (narrowed,) = select([self], expected)
        return narrowed


@overload
def select[Selected: JournalEvent](
    records: Iterable[StoredEvent], *types: type[Selected]
) -> list[StoredEvent[Selected]]: ...
@overload
def select[Selected: JournalEvent](records: Iterable[NewEvent], *types: type[Selected]) -> list[NewEvent[Selected]]: ...
def select(records: Iterable[NewEvent], *types: type[JournalEvent]) -> Sequence[NewEvent]:
    """Return the new or stored events that have one of these types, in their order."""
    return [record for record in records if isinstance(record.event, types)]


def has_event[Selected: JournalEvent](stored: StoredEvent, type: type[Selected]) -> TypeGuard[StoredEvent[Selected]]:
    """Return whether a stored event has this type. Unlike `isinstance`, this narrows the record itself."""
    return isinstance(stored.event, type)


def select_events[Selected: JournalEvent](records: Iterable[NewEvent], *types: type[Selected]) -> list[Selected]:
    """Return the `event` of each record that has one of these types, in their order."""
    return [record.event for record in select(records, *types)]
