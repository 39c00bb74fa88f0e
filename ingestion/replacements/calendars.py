"""What a calendar file shows to be outdated in another. In doubt, an appointment stays."""

import re
from collections import defaultdict
from datetime import datetime
from zoneinfo import ZoneInfo

from ingestion.parsers.calendars.cancellations import Cancellation, CancellationIndex, get_occurrence_date
from ingestion.replacements.files import ImportedFile
from parley.events.imports import AppointmentImported, ChunkImported
from parley.profile.calendars import Busy, hash_uid

_RECURRENCE = re.compile(r":((?:\d{4}-\d\d-\d\d(?:T[\d:.+-]+)?)?)$")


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
        assert new is not None
        assert old is not None
        self._newer = newer
        self._earlier = earlier
        self._zone = zone
        self._new = new.origin
        self._old = old.origin
        self._new_stamps = new.appointments
        self._old_stamps = old.appointments
        began = min(new.start, newer.document.recorded_at)
        self._past = {id for id, appointment in earlier.appointments.items() if appointment.busy.end <= began}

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

    def find_outdated(self) -> set[str]:
        """Return the journal IDs of the earlier file's appointments that are gone, and of the text about them."""
        absent = {id: old for id, old in self._earlier.appointments.items() if self._is_absent(id, old)}
        revised = {id for id, old in absent.items() if self._is_moved(id, old) or self._is_cancelled(id, old)}
        if self._is_newer_version():
            return self._add_text(revised | self._find_missing(absent))
        return self._add_text(revised) if revised and self._earlier_is_invitation else revised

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
        is_later = self._is_later()
        if is_later is None and self._newer.name == self._earlier.name:  # Some programs export no times of change.
            is_later = self._newer.came_after(self._earlier)
        if not (self._new.period and is_later):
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
