"""Imported calendars and notes, as the journal holds them, and the comparison of two notes."""

import re
from collections import defaultdict
from collections.abc import Sequence, Set
from dataclasses import dataclass, field
from datetime import datetime
from functools import cached_property
from pathlib import PurePosixPath
from typing import NamedTuple

from ingestion.events.versions import collect_retracted_ids, get_file_hash, get_item_id
from parley.events.imports import AppointmentImported, CalendarCovered, ChunkImported, DocumentImported, ItemImported
from parley.events.twin import Retracted
from parley.journal import Episode, select, select_events
from parley.text.quotation import split_quotable

_COPY_NUMBER = re.compile(r" ?\(\d{1,3}\)$")


@dataclass
class ImportedFile:
    """A file with its events, also those that a newer file has replaced.

    Attributes:
        events: Everything but its appointments, by journal ID.
        appointments: Those that it lists, by journal ID. Files that list the same appointment share its event.
    """

    document: Episode[DocumentImported]
    calendar: CalendarCovered | None = None
    events: dict[str, Episode] = field(default_factory=dict)
    appointments: dict[str, AppointmentImported] = field(default_factory=dict)

    @property
    def name(self) -> str:
        """The name under which it was first uploaded."""
        return self.document.event.name

    @property
    def ids(self) -> set[str]:
        """The journal IDs of all that it holds."""
        return {*self.events, *self.appointments}

    @cached_property
    def sentences(self) -> set[str]:
        """The sentences of its text. Empty for a chat's export, whose messages have versions of their own."""
        texts = select_events(self.events.values(), ChunkImported, ItemImported)
        return {sentence for each in texts for sentence in split_quotable(each.text)}

    @property
    def is_transcript(self) -> bool:
        """Whether its text is split into turns."""
        return bool(select(self.events.values(), ItemImported))

    def came_after(self, other: "ImportedFile") -> bool:
        """Return whether it was imported later than another file."""
        return self.document.version > other.document.version

    def may_replace(self, other: "ImportedFile") -> bool:
        """Return whether these are two calendars, or two notes."""
        if self is other:
            return False
        if self.calendar or other.calendar:
            return bool(self.calendar and other.calendar)
        return bool(self.sentences and other.sentences)

    def find_past(self, moment: datetime) -> set[str]:
        """Return the IDs of the appointments that have ended by a moment."""
        return {id for id, each in self.appointments.items() if each.busy.end <= moment}


class FileComparison(NamedTuple):
    """What a newer file would take from an earlier one.

    Attributes:
        replaceable: The journal IDs that go if the person confirms it.
        question: Why they are asked. Empty if they are not.
        shown: The journal IDs that go unless they object.
        evidence: What shows that.
    """

    replaceable: Set[str]
    question: str = ""
    shown: Set[str] = frozenset()
    evidence: str = ""

    def select_removed(self, answer: bool | None) -> Set[str]:
        """Return the IDs that go, given the person's answer, if any."""
        if answer is None:
            return self.shown
        return self.replaceable if answer else frozenset()


def group_by_file(stored: Sequence[Episode]) -> dict[str, ImportedFile]:
    """Return the files whose `DocumentImported` is among these events, by SHA-256."""
    files = {each.event.sha256: ImportedFile(each) for each in select(stored, DocumentImported)}
    appointments = {str(each.id): each.event for each in select(stored, AppointmentImported)}
    edited = collect_retracted_ids(stored)
    items = defaultdict[str, dict[str, Episode]](dict)
    for episode in stored:
        if isinstance(episode.event, Retracted):
            continue
        file = files.get(get_file_hash(episode.event) or "")
        if file and isinstance(episode.event, AppointmentImported):
            file.appointments[str(episode.id)] = episode.event
        elif item := get_item_id(episode.event):
            items[item][str(episode.id)] = episode
        elif file:
            file.events[str(episode.id)] = episode
    for file in files.values():
        for item in file.document.event.items:
            file.events |= {id: each for id, each in items[item].items() if id not in edited}
    for calendar in select_events(stored, CalendarCovered):
        if file := files.get(calendar.sha256 or ""):
            file.calendar = calendar
            file.appointments |= {id: appointments[id] for id in calendar.appointments if id in appointments}
    return files


def compare_notes(newer: ImportedFile, earlier: ImportedFile) -> FileComparison:
    """Return what `newer` would take from `earlier`, with a question if it looks like a version of it."""
    return FileComparison(earlier.ids, _find_likeness(newer, earlier))


def normalize_file_name(name: str) -> str:
    """Drop the extension, and the number that a browser adds to a repeated download."""
    return _COPY_NUMBER.sub("", name.removesuffix(PurePosixPath(name).suffix))


def _find_likeness(newer: ImportedFile, earlier: ImportedFile) -> str:
    if not newer.came_after(earlier):
        return ""
    repeated, length = sum(map(len, earlier.sentences & newer.sentences)), sum(map(len, earlier.sentences))
    if normalize_file_name(newer.name) == normalize_file_name(earlier.name):
        # Meeting programs give all of their transcripts one name.
        is_other_meeting = earlier.is_transcript and repeated < length / 4
        return "" if is_other_meeting else "Both files have the same name."
    if newer.document.transaction_id == earlier.document.transaction_id:  # A folder's notes often share a template.
        return ""
    return "It repeats most of the earlier text." if repeated > length / 2 else ""
