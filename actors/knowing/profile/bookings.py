"""Keep a decision from conflicting with its own booking, or with its copy in the person's calendar."""

import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from copy import replace
from itertools import dropwhile

from parley.options import MAX_OPTIONS, OptionList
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

    Left out are the room's own events, later bookings that overlap them, the occasion whose details the room decides,
    and what was booked for the lines that it ends.
    """
    own_bookings = [booking for booking in bookings.values() if booking.room == question.room]
    own_uids = {uid for booking in own_bookings for uid in booking.uids}
    own_uids.update(derive_event_uid(question.room, number) for number in range(1, MAX_OPTIONS + 1))
    own_slots = [slot for booking in own_bookings for slot in booking.slots]
    later = set(dropwhile(lambda id: bookings[id].room != question.room, bookings))  # and its own
    occasions = _find_occasions(bookings, question)

    def competes(appointment: KnownBusy) -> bool:
        """Whether an appointment is none of those that are left out."""
        if appointment.uid in own_uids or appointment.evidence_id in occasions:
            return False
        if appointment.is_freed(question.project_context.ends):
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
    return {id for id, booking in related.items() if all(_is_part(*time, booking.slots) for time in times)}


def select_other_duties(bookings: Mapping[str, Booking], question: RoomQuestion) -> dict[str, Booking]:
    """Return the tasks and recurring costs that would stand beside a room's decision: those that it does not end."""
    freed = question.project_context.ends
    others = {}
    for id, booking in bookings.items():
        tasks = {line: task for line, task in booking.tasks.items() if line not in freed}
        costs = {line: costs for line, costs in booking.costs.items() if line not in freed}
        if (tasks or costs) and booking.room != question.room:
            others[id] = replace(booking, tasks=tasks, costs=costs)
    return others


def _list_times(question: RoomQuestion) -> list[tuple[OptionList, Interval]]:
    """Return every time that the room could choose, with its list; nothing while days are still to be listed."""
    if any(listed.kind == "times" and not listed.options for listed in question.lists):
        return []

    times: list[tuple[OptionList, Interval]] = []
    for listed in question.lists:
        meetings = dict.fromkeys(meeting for option in listed.options for meeting in option.facts.meetings)
        for meeting in meetings:
            times += [(listed, time) for time in meeting.list_times(question.zone, question.asked_at)]
    return times


def _is_part(listed: OptionList, time: Interval, slots: Sequence[Slot]) -> bool:
    """Return whether a time on a list belongs to the occasion that is booked in these slots.

    Tasks, and places that are all for the same occasion, may share a booked time. Another meeting has to be a part of
    booked days.
    """
    is_one_occasion = len(listed.options) > 1 and len({option.facts.meetings for option in listed.options}) == 1
    if listed.kind == "tasks" or is_one_occasion:
        return any(slot.overlaps(time) for slot in slots)
    days = (slot for slot in slots if slot.all_day and (slot.start, slot.end) != (time.start, time.end))
    return any(slot.start <= time.start and time.end <= slot.end for slot in days)
