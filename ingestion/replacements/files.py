"""Imported notes and calendars, as the journal holds them."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from functools import cached_property

from ingestion.events.stored_texts import join_chunks
from ingestion.events.versions import get_file_hash
from parley.events.imports import AppointmentImported, CalendarCovered, ChunkImported, DocumentImported, FilesRepeated
from parley.events.twin import PreferenceStated
from parley.journal import StoredEvent, select, select_events
from parley.profile.withheld import fingerprint_sentence
from parley.text.quotation import split_quotable
from parley.text.words import split_words


@dataclass
class ImportedFile:
    """A file with its events, also those that a newer file has replaced.

    Attributes:
        repetition: Its latest upload, if it has had several.
        events: Everything but its entries and appointments, by journal ID.
        appointments: Those that it lists, by journal ID. Files that list the same appointment share its event.
    """

    document: StoredEvent[DocumentImported]
    calendar: CalendarCovered | None = None
    repetition: StoredEvent[FilesRepeated] | None = None
    events: dict[str, StoredEvent] = field(default_factory=dict)
    entries: list[StoredEvent] = field(default_factory=list)
    appointments: dict[str, AppointmentImported] = field(default_factory=dict)

    @property
    def name(self) -> str:
        """The name under which it was first uploaded."""
        return self.document.event.name

    @property
    def arrival(self) -> StoredEvent:
        """The first event of its latest upload."""
        return self.repetition or self.document

    @cached_property
    def text(self) -> str:
        """Its continuous text. A chat's export has none."""
        chunks = select(self.events.values(), ChunkImported)
        return join_chunks(chunks).decode() if chunks else ""

    def came_after(self, other: ImportedFile) -> bool:
        """Return whether it was imported later than another file."""
        return self.document.version > other.document.version

    @cached_property
    def sentences(self) -> set[str]:
        """The fingerprints of the sentences in its text."""
        return {fingerprint_sentence(sentence) for sentence in split_quotable(self.text) if split_words(sentence)}

    def may_replace(self, earlier: ImportedFile) -> bool:
        """Return whether it is a note that may be a newer version of another one of its name."""
        if not (self.text and earlier.text) or self.calendar or earlier.calendar:
            return False
        if earlier.arrival.version >= self.arrival.version:
            return False
        project = (self.repetition or self.document).event.project
        if earlier.document.event.project not in (None, project):  # Each project may have got its own "notes.md".
            return False
        return self.has_same_source(earlier) or self.arrival.transaction_id != earlier.arrival.transaction_id

    def has_same_source(self, other: ImportedFile) -> bool:
        """Return whether both come from one connection, or from the watched folder."""
        own = self.document.event
        others = other.document.event
        return bool(own.connection and own.connection == others.connection) or (own.is_watched and others.is_watched)


def group_by_file(stored: Sequence[StoredEvent]) -> dict[str, ImportedFile]:
    """Return the files whose `DocumentImported` is among these events, by SHA-256."""
    files = {document.event.sha256: ImportedFile(document) for document in select(stored, DocumentImported)}
    for stored_event in stored:
        event = stored_event.event
        file = files.get(get_file_hash(event) or "")
        if file and isinstance(event, PreferenceStated):
            file.entries.append(stored_event)
        elif file and isinstance(event, AppointmentImported):
            file.appointments[str(stored_event.id)] = event
        elif file:
            file.events[str(stored_event.id)] = stored_event

    for repetition in select(stored, FilesRepeated):
        if file := files.get(repetition.event.sha256):
            file.repetition = repetition

    appointments = {str(appointment.id): appointment.event for appointment in select(stored, AppointmentImported)}
    for calendar in select_events(stored, CalendarCovered):
        if file := files.get(calendar.sha256 or ""):
            file.calendar = calendar
            file.appointments |= {id: appointments[id] for id in calendar.appointments if id in appointments}
    return files
