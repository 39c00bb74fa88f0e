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
    return found[0] if (found := _DERIVED_UID.search(uid.lower())) else None


def list_competing(
    appointments: Sequence[KnownBusy], bookings: Mapping[str, Booking], proposal: RoomQuestion
) -> tuple[KnownBusy, ...]:
    """Return the appointments that count in a room. `bookings` are by journal ID, oldest first.

    Left out are the room's own events, later bookings that overlap them, and the occasion whose details the
    room decides.
    """
    uids = {
        derive_event_uid(proposal.room, issue.name, number + 1)
        for issue in proposal.issues
        for number in range(max(1, len(issue.candidates) if issue.picks_several else 0))
    }
    own = [slot for each in bookings.values() if each.room == proposal.room for slot in each.slots]
    later = set(dropwhile(lambda id: bookings[id].room != proposal.room, bookings))  # and its own
    related = {id: each for id, each in bookings.items() if each.project == proposal.project and each.slots}
    times = _list_times(proposal) if related else []
    occasions = {id for id, each in related.items() if times and all(_is_part(*x, each.slots) for x in times)}
    return tuple(
        each
        for each in appointments
        if each.uid not in uids
        and each.evidence_id not in occasions
        and not (each.evidence_id in later and any(slot.overlaps(each.busy) for slot in own))
    )


def select_other_plans(bookings: dict[str, Booking], proposal: RoomQuestion) -> dict[str, Booking]:
    """Return the bookings of work that count in a room: not its own, nor what it or a later one replaces."""
    revisited = [each for each in proposal.project_context.precedents if each.is_revisited and not each.is_protected]
    replaced = {proposal.room, *proposal.list_replaced(revisited)}
    plans = dict[str, Booking]()
    for id, booking in reversed(bookings.items()):
        if booking.work and replaced.isdisjoint([booking.room, *booking.replaces]):
            plans[id] = booking
        replaced.update(booking.replaces)
    return plans


def _list_times(proposal: RoomQuestion) -> list[tuple[Issue, Interval]]:
    """Return every time that the room could choose; nothing while the twins are still to propose days."""
    if any(issue.subject_kind == "time" for issue in proposal.open_issues):
        return []
    return [
        (issue, time)
        for issue in proposal.issues
        for candidate in issue.candidates
        for each in issue.list_checked(candidate)
        for time in each.list_times(ZoneInfo(proposal.timezone), proposal.asked_at)
    ]


def _is_part(issue: Issue, time: Interval, slots: Sequence[Slot]) -> bool:
    """A place, a task or a plan may share a booked time. Another meeting has to be a part of booked days."""
    if issue.may_share_time:
        return any(slot.overlaps(time) for slot in slots)
    days = (slot for slot in slots if slot.all_day and (slot.start, slot.end) != (time.start, time.end))
    return any(slot.start <= time.start and time.end <= slot.end for slot in days)
