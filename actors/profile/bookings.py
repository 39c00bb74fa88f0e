"""Keep a decision from standing in its own way: as a booking, or as a copy in the person's calendar."""

import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from itertools import dropwhile
from zoneinfo import ZoneInfo

from parley.issues import Issue
from parley.profile.calendars import Booking, KnownBusy, Slot, derive_event_uid
from parley.rooms.question import RoomQuestion
from parley.schedule import Interval

_DERIVED_UID = re.compile(r"[0-9a-f]{8}-[0-9a-f]{4}-5[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}")


def find_event_uid(item: str) -> str | None:
    """Return the UID in the item name `event:<uid>:<recurrence>`, if it has the form of Parley's own.

    Calendars may change its case or add a domain, and Exchange wraps it in a hexadecimal ID (MS-OXCICAL).
    """
    uid = item.removeprefix("event:")
    with suppress(ValueError):
        uid = bytes.fromhex(uid.partition(":")[0]).decode("latin-1")
    found = _DERIVED_UID.search(uid.lower())
    return found[0] if found else None


def list_competing(
    appointments: Sequence[KnownBusy], bookings: Mapping[str, Booking], question: RoomQuestion
) -> tuple[KnownBusy, ...]:
    """Return the appointments that count in a room. `bookings` are by journal ID, oldest first.

    Left out are the room's own events, later bookings that overlap them, and the occasion whose details the
    room decides.
    """
    own_uids = set()
    for issue in question.issues:
        most_events = max(1, len(issue.candidates)) if issue.picks_several else 1
        own_uids.update(derive_event_uid(question.room, issue.name, number + 1) for number in range(most_events))

    own_bookings = [booking for booking in bookings.values() if booking.room == question.room]
    own_slots = [slot for booking in own_bookings for slot in booking.slots]
    later = set(dropwhile(lambda id: bookings[id].room != question.room, bookings))  # and its own
    occasions = _find_occasions(bookings, question)

    def competes(appointment: KnownBusy) -> bool:
        """Whether an appointment is not the room's own event, its occasion, or a later booking of the same time."""
        if appointment.uid in own_uids or appointment.evidence_id in occasions:
            return False
        return not (appointment.evidence_id in later and any(slot.overlaps(appointment.busy) for slot in own_slots))

    return tuple(filter(competes, appointments))


def _find_occasions(bookings: Mapping[str, Booking], question: RoomQuestion) -> set[str]:
    """Return the IDs of the project's bookings that include every time that the room could choose.

    The room then decides a detail of that occasion, such as a dinner during a booked trip.
    """
    related = {id: booking for id, booking in bookings.items() if booking.project == question.project and booking.slots}
    times = _list_times(question) if related else []
    if not times:
        return set()
    return {id for id, booking in related.items() if all(_is_part(issue, time, booking.slots) for issue, time in times)}


def select_other_plans(bookings: dict[str, Booking], question: RoomQuestion) -> dict[str, Booking]:
    """Return the person's work bookings from other rooms, except those that this room or a later booking replaces."""
    replaced = {question.room, *question.project_context.supersedes}

    plans: dict[str, Booking] = {}
    for id, booking in reversed(bookings.items()):
        if booking.work and replaced.isdisjoint([booking.room, booking.decision]):
            plans[id] = booking
        replaced.update(booking.replaces)
    return plans


def _list_times(question: RoomQuestion) -> list[tuple[Issue, Interval]]:
    """Return every time that the room could choose; nothing while the twins are still to propose days."""
    if any(issue.subject_kind == "time" for issue in question.open_issues):
        return []

    times: list[tuple[Issue, Interval]] = []
    for issue in question.issues:
        subjects = map(issue.find_subject, issue.candidates)
        for subject in subjects:
            times += [(issue, time) for time in subject.list_times(ZoneInfo(question.timezone), question.asked_at)]
    return times


def _is_part(issue: Issue, time: Interval, slots: Sequence[Slot]) -> bool:
    """Return whether a time that an issue could choose belongs to the occasion that is booked in these slots.

    A place or a task may share a booked time. Another meeting has to be a part of booked days.
    """
    if not issue.decides_time:
        return any(slot.overlaps(time) for slot in slots)
    days = (slot for slot in slots if slot.all_day and (slot.start, slot.end) != (time.start, time.end))
    return any(slot.start <= time.start and time.end <= slot.end for slot in days)
