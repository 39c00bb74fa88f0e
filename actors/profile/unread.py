"""The one rule for unread text: it leaves a person's limits in doubt until they confirm them, or until it is read.

The journal tells what was not understood and what has failed. The text queue tells what waits or was skipped.
Only the fact is stored, once for a file and once for all messages, so a long history costs no more than a note.
"""

from collections.abc import Container, Iterable, Mapping
from datetime import datetime
from typing import NamedTuple

from pydantic import BaseModel, Field

from parley.events.imports import DocumentImported, FileUnread
from parley.events.twin import ExtractionFinished, LimitsConfirmed, MessageUnread, PreferenceStated
from parley.journal import NewEvent, StoredEvent
from parley.profile.entries import Statement
from parley.profile.sources import TOLD, identify_source
from parley.profile.unread import Unread, UnreadCause, UnreadSource


class _UnreadText(NamedTuple):
    """A file or, without a `file` hash and `name`, a message. The `source` with this ID brought it at `version`."""

    version: int
    source: str = TOLD
    file: str = ""
    name: str | None = None
    is_uploaded: bool = False  # and not fetched by a connection


class UnreadState(BaseModel):
    """The part of a fold that knows of unread text. Dictionaries are keyed by journal ID.

    Attributes:
        offline: What was read without an LLM: each file that was not wholly understood, and the first such message.
        failed: The `Unread` statements. Each counts until it is retracted, as when the LLM reads its text after all.
        confirmed: By source ID, the journal version at which the person last confirmed their limits for it.
        answered_at: When they last answered a question about unread text.
    """

    offline: dict[str, _UnreadText] = Field(default_factory=dict)
    failed: dict[str, _UnreadText] = Field(default_factory=dict)
    confirmed: dict[str, int] = Field(default_factory=dict)
    answered_at: datetime | None = None

    @property
    def covers_messages(self) -> bool:
        """Whether the person has been asked because of a message, so that a further one changes nothing."""
        return TOLD in self.confirmed or any(text.source == TOLD for text in self.offline.values())

    def apply(self, event_id: str, stored: StoredEvent) -> None:
        """Change the state by one event of the journal."""
        match event := stored.event:
            # Only 0.4.0 has read a file without deferring it.
            case (
                FileUnread()
                | DocumentImported(deferred=False, is_understood=False)
                | DocumentImported(hides_limit=True)
            ):
                source = identify_source(stored.transaction_id, event.connection)
                self.offline[event_id] = _UnreadText(stored.version, source, event.sha256, event.name)
            case MessageUnread() | ExtractionFinished(may_be_unread=True) if not self.covers_messages:
                self.offline[event_id] = _UnreadText(stored.version)
            case PreferenceStated(statement=Statement(value=Unread(), file=str(file))):
                source = identify_source(stored.transaction_id, event.connection)
                name = event.statement.source_file
                self.failed[event_id] = _UnreadText(stored.version, source, file, name, not event.connection)
            case PreferenceStated(statement=Statement(value=Unread())):
                self.failed[event_id] = _UnreadText(stored.version)
            case LimitsConfirmed():
                self.confirmed |= dict.fromkeys(event.sources, stored.version)
                self.answered_at = stored.occurred_at

    def is_answered_since(self, at: datetime) -> bool:
        """Return whether the person has answered a question about unread text at this time or later."""
        return self.answered_at is not None and self.answered_at >= at

    def select_unconfirmed(self, statements: Container[str]) -> dict[str, UnreadSource]:
        """Return the source of each unread text that no confirmation covers, by the text's journal ID, oldest first.

        Offline, a confirmation also covers what its sources bring later. A
        person with an LLM expects their text to be read, so a later failure in a message or a connection asks them
        again. An upload brings nothing later, so one answer covers all of it.

        Args:
            statements: The IDs of the statements that still stand.
        """
        texts = {id: text for id, text in self.offline.items() if text.source not in self.confirmed}
        for id, text in self.failed.items():
            is_new = not self._is_confirmed(text)
            if is_new and id in statements:
                texts[id] = text

        by_id: dict[str, UnreadSource] = {}
        unconfirmed: dict[str, UnreadSource] = {}
        for id, text in sorted(texts.items(), key=lambda item: item[1].version):
            cause: UnreadCause = "failed" if id in self.failed else "unclear"
            source = UnreadSource(id=text.source, file=text.name, since=text.version, cause=cause)
            unconfirmed[id] = by_id.setdefault(text.source, source)
        return unconfirmed

    def _is_confirmed(self, text: _UnreadText) -> bool:
        """Return whether the person has confirmed their limits since they gave their twin this text."""
        version = self.confirmed.get(text.source)
        return version is not None and (text.is_uploaded or text.version <= version)

    def select_queued(self, imports: Iterable[UnreadSource], messages: Mapping[int, UnreadCause]) -> list[UnreadSource]:
        """Return the sources of the unread `imports` and waiting `messages` that no confirmation covers.

        Messages are given by their journal versions.
        """
        told = [UnreadSource(id=TOLD, file=None, since=version, cause=cause) for version, cause in messages.items()]
        return [source for source in (*imports, *told) if source.since > self.confirmed.get(source.id, 0)]


def build_unread_event(message: StoredEvent) -> NewEvent[MessageUnread]:
    """Build the event for a message that was not understood. Its key is fixed, so only the first is stored."""
    event = MessageUnread()
    return NewEvent(stream=message.stream, key=event.kind, occurred_at=message.occurred_at, event=event)
