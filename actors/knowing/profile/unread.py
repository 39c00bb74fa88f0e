"""The one rule for unread text: it leaves a person's limits in doubt until they confirm them, or until it is read.

The journal tells what was not understood. The text queue tells what waits, was skipped or has failed.
Only the fact is stored, once for a file and once for all messages between two confirmations.
"""

from collections.abc import Iterable, Mapping

from pydantic import BaseModel, Field

from parley.events.imports import DocumentImported, FileUnread
from parley.events.twin import LimitsConfirmed, MessageUnread
from parley.iterables import keep_first
from parley.journal import NewEvent, StoredEvent
from parley.profile.sources import TOLD, identify_source
from parley.profile.unread import UnreadCause, UnreadSource


class UnreadState(BaseModel):
    """The part of a fold that knows of unread text. Dictionaries are keyed by journal ID.

    Attributes:
        unclear: The source of each file that was not wholly understood, and of the first such message after each
            confirmation.
        confirmed: By source ID, the journal version at which the person last confirmed their limits for it.
    """

    unclear: dict[str, UnreadSource] = Field(default_factory=dict)
    confirmed: dict[str, int] = Field(default_factory=dict)

    @property
    def covers_messages(self) -> bool:
        """Whether the person is being asked because of a message, so that a further one changes nothing."""
        return any(source.id == TOLD for source in self.list_unconfirmed())

    def apply(self, event_id: str, stored: StoredEvent) -> None:
        """Change the state by one event of the journal."""
        match event := stored.event:
            case FileUnread() | DocumentImported(hides_limit=True):
                source = identify_source(stored.transaction_id, event.connection)
                self.unclear[event_id] = UnreadSource(id=source, file=event.name, since=stored.version)
            case MessageUnread() if not self.covers_messages:
                self.unclear[event_id] = UnreadSource(id=TOLD, file=None, since=stored.version)
            case LimitsConfirmed():
                self.confirmed |= dict.fromkeys(event.sources, stored.version)

    def list_unconfirmed(self) -> list[UnreadSource]:
        """List the `unclear` sources that are not confirmed, oldest first.

        A confirmation also covers the later files of its sources, but no later message.
        """
        unconfirmed = (
            source
            for source in self.unclear.values()
            if source.id not in self.confirmed or (source.id == TOLD and source.since > self.confirmed[TOLD])
        )
        return list(keep_first(unconfirmed, lambda source: source.id))

    def select_queued(self, imports: Iterable[UnreadSource], messages: Mapping[int, UnreadCause]) -> list[UnreadSource]:
        """Return the sources of the unread `imports` and waiting `messages` that no confirmation covers.

        Messages are given by their journal versions. A person with an LLM expects their text to be read, so what a
        source brings after a confirmation asks them again.
        """
        told = [UnreadSource(id=TOLD, file=None, since=version, cause=cause) for version, cause in messages.items()]
        return [source for source in (*imports, *told) if source.since > self.confirmed.get(source.id, 0)]


def build_unread_event(message: StoredEvent) -> NewEvent[MessageUnread]:
    """Build the event for a message that was not understood. None is needed while the state `covers_messages`."""
    event = MessageUnread()
    return NewEvent(
        stream=message.stream, key=f"{event.kind}:{message.id}", occurred_at=message.occurred_at, event=event
    )
