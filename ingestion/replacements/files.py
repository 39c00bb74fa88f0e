"""Imported calendars and notes, as the journal holds them, and what a newer one shows about an earlier one."""

import re
from collections import defaultdict
from collections.abc import Sequence, Set
from dataclasses import dataclass, field
from datetime import datetime
from functools import cached_property
from pathlib import PurePosixPath
from typing import NamedTuple
from zoneinfo import ZoneInfo

from ingestion.events.versions import collect_retracted_ids, get_file_hash, get_item_id
from ingestion.parsers.calendars.cancellations import Cancellation, CancellationIndex, get_occurrence_date
from parley.events.imports import AppointmentImported, CalendarCovered, ChunkImported, DocumentImported, ItemImported
from parley.events.twin import Retracted
from parley.journal import StoredEvent, select, select_events
from parley.profile.calendars import Busy, hash_uid
from parley.text.quotation import split_quotable

_COPY_NUMBER = re.compile(r" ?\(\d{1,3}\)$")
_RECURRENCE = re.compile(r":((?:\d{4}-\d\d-\d\d(?:T[\d:.+-]+)?)?)$")


@dataclass
class ImportedFile:
    """A file with its events, also those that a newer file has replaced.

    Attributes:
        events: Everything but its appointments, by journal ID.
        appointments: Those that it lists, by journal ID. Files that list the same appointment share its event.
    """

    document: StoredEvent[DocumentImported]
    calendar: CalendarCovered | None = None
    events: dict[str, StoredEvent] = field(default_factory=dict)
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
        return {sentence for imported in texts for sentence in split_quotable(imported.text)}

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
        return {id for id, appointment in self.appointments.items() if appointment.busy.end <= moment}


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
        """Return the journal IDs to retract: `replaceable` for a yes, none for a no, `shown` without an answer."""
        if answer is None:
            return self.shown
        return self.replaceable if answer else frozenset()


def group_by_file(stored: Sequence[StoredEvent]) -> dict[str, ImportedFile]:
    """Return the files whose `DocumentImported` is among these events, by SHA-256."""
    files = {document.event.sha256: ImportedFile(document) for document in select(stored, DocumentImported)}
    appointments = {str(appointment.id): appointment.event for appointment in select(stored, AppointmentImported)}
    edited = collect_retracted_ids(stored)

    items: defaultdict[str, dict[str, StoredEvent]] = defaultdict(dict)
    for stored_event in stored:
        if isinstance(stored_event.event, Retracted):
            continue
        file = files.get(get_file_hash(stored_event.event) or "")
        if file and isinstance(stored_event.event, AppointmentImported):
            file.appointments[str(stored_event.id)] = stored_event.event
        elif item := get_item_id(stored_event.event):
            items[item][str(stored_event.id)] = stored_event
        elif file:
            file.events[str(stored_event.id)] = stored_event

    for file in files.values():
        for item in file.document.event.items:
            file.events |= {id: event for id, event in items[item].items() if id not in edited}

    for calendar in select_events(stored, CalendarCovered):
        if file := files.get(calendar.sha256 or ""):
            file.calendar = calendar
            file.appointments |= {id: appointments[id] for id in calendar.appointments if id in appointments}
    return files


def compare_notes(newer: ImportedFile, earlier: ImportedFile) -> FileComparison:
    """Compare two text files: all of `earlier` can be replaced, but only if the person confirms it.

    They are asked if `newer` has the same name or repeats most of the text.
    """
    return FileComparison(earlier.ids, _find_likeness(newer, earlier))


def normalize_file_name(name: str) -> str:
    """Drop the extension, and the number that a browser adds to a repeated download."""
    return _COPY_NUMBER.sub("", name.removesuffix(PurePosixPath(name).suffix))


def _find_likeness(newer: ImportedFile, earlier: ImportedFile) -> str:
    """Return why `newer` looks like a version of the `earlier` note, as a sentence for the person, or ""."""
    if not newer.came_after(earlier):
        return ""

    repeated = sum(map(len, earlier.sentences & newer.sentences))
    length = sum(map(len, earlier.sentences))
    if normalize_file_name(newer.name) == normalize_file_name(earlier.name):
        # Meeting programs give all of their transcripts one name.
        is_other_meeting = earlier.is_transcript and repeated < length / 4
        return "" if is_other_meeting else "Both files have the same name."
    if newer.document.transaction_id == earlier.document.transaction_id:  # A folder's notes often share a template.
        return ""
    return "It repeats most of the earlier text." if repeated > length / 2 else ""


def _split_item(appointment: AppointmentImported) -> tuple[str, str]:
    """Return an appointment's UID and recurrence ID."""
    uid, *rest = _RECURRENCE.split(appointment.revision.item.removeprefix("event:"))
    return uid, "".join(rest)


def _hash_series(appointment: AppointmentImported) -> str:
    """Return the hash of an appointment's UID, which all occurrences of a series share."""
    return hash_uid(_split_item(appointment)[0])


class CalendarPair:
    """Two calendar files, of which `newer` may be a newer version of `earlier`. `zone` is the person's time zone."""

    def __init__(self, newer: ImportedFile, earlier: ImportedFile, zone: ZoneInfo) -> None:
        new = newer.calendar
        old = earlier.calendar
        if not (new and old):
            raise ValueError("Both files must be calendars.")
        self._newer = newer
        self._earlier = earlier
        self._zone = zone
        self._new = new.origin
        self._old = old.origin
        self._new_stamps = new.appointments
        self._old_stamps = old.appointments
        self._past = earlier.find_past(min(new.start, newer.document.recorded_at))

        self._share_id = self._new.id == self._old.id
        self._are_one_source = self._share_id and self._new.is_fetched and self._old.is_fetched
        self._are_whole = self._new.is_whole and self._old.is_whole
        self._are_untitled = (new.name, old.name) == (newer.name, earlier.name)
        self._earlier_is_invitation = not (self._old.is_whole or old.cancelled)

        self._cancellations = CancellationIndex(map(Cancellation.decode, new.cancelled))
        self._listed = {appointment.revision.item: id for id, appointment in newer.appointments.items()}
        self._new_series: defaultdict[str, list[Busy]] = defaultdict(list)
        for appointment in newer.appointments.values():
            self._new_series[_hash_series(appointment)].append(appointment.busy)

    def compare(self, kept: Set[str]) -> FileComparison:
        """Sort the appointments that only the earlier file has into those that are gone and those that may be.

        Args:
            kept: The journal IDs that the person has kept although some file lacked them. A connected calendar leaves
                these alone. An export then has to ask about everything, since it may be of another calendar.
        """
        absent = {id: old for id, old in self._earlier.appointments.items() if self._is_absent(id, old)}
        if self._are_one_source:
            absent = {id: old for id, old in absent.items() if id not in kept}
        revised = {id for id, old in absent.items() if self._is_moved(id, old) or self._is_cancelled(id, old)}
        outdated = revised | self._find_missing(absent)
        replaceable = outdated | self._find_doubtful(absent)

        if self._is_newer_version() and (self._are_one_source or not kept):
            shown = self._add_text(outdated)
            evidence = "It is a newer version of the same calendar."
            question = "It may be an export of a shorter period."
        else:
            shown = self._add_text(revised) if revised and self._earlier_is_invitation else revised
            evidence = "It cancels or changes appointments."
            question = self._find_likeness()
        return FileComparison(self._add_text(replaceable), question if replaceable - shown else "", shown, evidence)

    def _find_missing(self, absent: dict[str, AppointmentImported]) -> set[str]:
        """Return the IDs of the absent appointments that the newer file would list if it is of the same calendar."""
        missing = {id for id, old in absent.items() if self._is_covered(old) or old.revision.item in self._listed}
        if self._new.states_period:
            return missing

        deleted = {_hash_series(absent[id]) for id in missing} - self._new_series.keys()
        of_series = {id for id, old in absent.items() if _hash_series(old) in deleted or self._is_skipped(old)}
        return missing | (of_series - self._past)

    def _is_skipped(self, appointment: AppointmentImported) -> bool:
        """Return whether the newer file has occurrences of an appointment's series both before and after it."""
        starts = [busy.start for busy in self._new_series.get(_hash_series(appointment), [])]
        return bool(starts) and min(starts) < appointment.busy.start < max(starts)

    def _find_doubtful(self, absent: dict[str, AppointmentImported]) -> set[str]:
        """Return the IDs of the `absent` appointments, not yet past, that may be deleted or merely not exported.

        There are none if the newer file states its period. An invitation speaks only for its own series.
        """
        if self._new.states_period:
            return set()
        if self._new.is_whole:
            return absent.keys() - self._past
        return {id for id, old in absent.items() if _hash_series(old) in self._new_series} - self._past

    def _is_absent(self, id: str, appointment: AppointmentImported) -> bool:
        """Return whether the newer file lacks an appointment of the earlier one.

        An event that cannot be read is still there. Without a UID, it is known by its title.
        """
        names = (_hash_series(appointment), hash_uid(appointment.busy.title))
        return id not in self._newer.appointments and not any(name in self._new.unreadable for name in names)

    def _is_covered(self, appointment: AppointmentImported) -> bool:
        """Return whether an appointment overlaps the period of the newer file."""
        period = self._new.period
        return period is not None and period[0] < appointment.busy.end and appointment.busy.start < period[1]

    def _is_later(self, new: datetime | None = None, old: datetime | None = None) -> bool | None:
        """Return whether the `new` time of change is after the `old`, or None if one is unknown or they are equal.

        They default to those of the files. Two fetches of one calendar go by the files' times, then by import order.
        """
        if self._are_one_source and self._new.stamp == self._old.stamp:
            return self._newer.came_after(self._earlier)
        if self._are_one_source:
            new = None
            old = None
        new = new or self._new.stamp
        old = old or self._old.stamp
        return new > old if new and old and new != old else None

    def _is_newer_version(self) -> bool:
        """Return whether the newer file is shown to be a later version of the same calendar."""
        if not (self._new.period and self._is_later()):
            return False
        if self._old.is_fetched:
            return self._are_one_source
        return self._old.is_whole and self._is_same_calendar()

    def _is_same_calendar(self) -> bool:
        """Return whether both files are of one calendar, going by its ID or else by their events.

        Two accounts share invitations, so most of the owner's own events must have kept their UID and title.
        """
        if self._new.is_identified or self._old.is_identified:
            return self._share_id

        own = set(self._old.own_series)
        before: set[str] = set()
        shared: set[str] = set()
        for old in filter(self._is_covered, self._earlier.appointments.values()):
            if (series := _hash_series(old)) in own:
                before.add(series)
                if any(new.title == old.busy.title for new in self._new_series.get(series, [])):
                    shared.add(series)
        return (self._share_id or self._are_untitled) and 2 * len(shared) > len(before)

    def _is_moved(self, id: str, appointment: AppointmentImported) -> bool:
        """Return whether the newer file has a later version of an appointment.

        Some programs number their events from 1, so a UID alone does not identify one.
        """
        successor = self._listed.get(appointment.revision.item)
        if successor is None or not self._is_later(self._new_stamps.get(successor), self._old_stamps.get(id)):
            return False
        if self._share_id and self._new.is_identified:
            return True

        new = self._newer.appointments[successor].busy
        old = appointment.busy
        if self._are_whole:  # Each account has its own reply, and may have missed an update.
            return bool(self._new_stamps.get(successor)) and new.title == old.title and new.start != old.start
        return new.title == old.title or new.start == old.start

    def _is_cancelled(self, id: str, appointment: AppointmentImported) -> bool:
        """Return whether the newer file cancels an appointment, and does so after its last change."""
        if appointment.revision.item in self._listed:
            return False
        uid, recurrence = _split_item(appointment)
        day = get_occurrence_date(recurrence, appointment.busy.start, self._zone)
        for cancellation in self._cancellations.find(uid, recurrence, day):
            is_later = self._is_later(cancellation.stated, self._old_stamps.get(id))
            if is_later or (is_later is None and self._newer.came_after(self._earlier)):
                return True
        return False

    def _find_likeness(self) -> str:
        """Return why the newer file may be a version of the earlier one, as a sentence for the person, or ""."""
        is_later = self._is_later()
        if self._old.is_fetched or not (self._newer.came_after(self._earlier) if is_later is None else is_later):
            return ""
        before = set(map(_hash_series, self._earlier.appointments.values()))
        shared = len(before.intersection(self._new_series))
        if shared and (not self._are_whole or 2 * shared > min(len(before), len(self._new_series))):
            return "Both files have appointments in common."
        return "Both may be exports of the same calendar." if self._share_id and self._are_whole else ""

    def _add_text(self, removed: set[str]) -> set[str]:
        """Return the IDs of the `removed` appointments, and of the earlier file's events that go with them.

        Those are all of its events if it has no upcoming appointment of its own left, and else the chunks that name one
        of the removed.
        """
        earlier = self._earlier
        remaining = earlier.appointments.keys() - self._newer.appointments.keys() - removed - self._past
        if not remaining:
            return removed | earlier.events.keys()

        titles = {f"{earlier.appointments[id].busy.title}: " for id in removed}
        events = {id: stored.event for id, stored in earlier.events.items()}
        texts = {id: event.text for id, event in events.items() if isinstance(event, ChunkImported)}
        return removed | {id for id, text in texts.items() if any(title in text for title in titles)}
