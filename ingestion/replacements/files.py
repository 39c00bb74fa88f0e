"""Imported notes and calendars, as the journal holds them."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from functools import cached_property

from ingestion.events.stored_texts import join_chunks
from ingestion.events.versions import get_file_hash
from parley.events.imports import AppointmentImported, CalendarCovered, ChunkImported, DocumentImported
from parley.events.twin import PreferenceStated
from parley.journal import StoredEvent, select, select_events
from parley.profile.withheld import fingerprint_sentence
from parley.text.quotation import split_quotable


@dataclass
class ImportedFile:
    """A file with its events, also those that a newer file has replaced.

    Attributes:
        events: Everything but its entries and appointments, by journal ID.
        appointments: Those that it lists, by journal ID. Files that list the same appointment share its event.
    """

    document: StoredEvent[DocumentImported]
    calendar: CalendarCovered | None = None
    events: dict[str, StoredEvent] = field(default_factory=dict)
    entries: list[StoredEvent] = field(default_factory=list)
    appointments: dict[str, AppointmentImported] = field(default_factory=dict)

    @property
    def name(self) -> str:
        """The name under which it was first uploaded."""
        return self.document.event.name

    @cached_property
    def text(self) -> str:
        """Its continuous text. A chat's export has none."""
        chunks = select(self.events.values(), ChunkImported)
        return join_chunks(chunks).decode() if chunks else ""

    def came_after(self, other: "ImportedFile") -> bool:
        """Return whether it was imported later than another file."""
        return self.document.version > other.document.version

    def is_newer_note(self, earlier: "ImportedFile") -> bool:
        """Return whether it replaces a note of the same name."""
        new = self.document.event
        old = earlier.document.event
        if not (self.came_after(earlier) and self.text and earlier.text) or earlier.calendar:
            return False
        if old.project not in (None, new.project):  # Each project may have got its own "notes.md".
            return False
        if (new.connection and new.connection == old.connection) or (new.is_watched and old.is_watched):
            return True

        before = set(map(fingerprint_sentence, split_quotable(earlier.text)))
        repeated = before.intersection(map(fingerprint_sentence, split_quotable(self.text)))
        return 2 * len(repeated) > len(before)  # Two short notes may share only their heading.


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

    appointments = {str(appointment.id): appointment.event for appointment in select(stored, AppointmentImported)}
    for calendar in select_events(stored, CalendarCovered):
        if file := files.get(calendar.sha256 or ""):
            file.calendar = calendar
            file.appointments |= {id: appointments[id] for id in calendar.appointments if id in appointments}
    return files
