"""The time that a room's decision takes in one person's availability."""

from parley.identity import derive_id
from parley.profile.calendars import Busy
from parley.records import Value
from parley.schedule import Interval


class Slot(Interval):
    """One occurrence of a decision. With `all_day`, it means the same dates in every time zone."""

    all_day: bool = False

    def overlaps(self, other: Interval | Busy) -> bool:
        """Return whether they share any time. One may start when the other ends."""
        return self.start < other.end and other.start < self.end


class Booking(Value):
    """What a decision takes of one person's time. It replaces the earlier ones of its room.

    Attributes:
        title: Shown only to the person.
        slots: Empty if the decision takes none of the person's time, or once that is released.
        uids: The iCalendar UIDs of the decision's events.
        room_version: The version of the room's stream that it was derived from.
        checked_version: `Position.booking_version`. The journal refuses slots that overlap a later booking.
    """

    room: str
    project: str
    title: str
    slots: tuple[Slot, ...]
    uids: tuple[str, ...]
    room_version: int
    checked_version: int | None

    def list_appointments(self) -> list[Busy]:
        """Return one appointment per slot."""
        return [Busy(start=each.start, end=each.end, all_day=each.all_day, title=self.title) for each in self.slots]


def derive_event_uid(room: str, issue: str, number: int) -> str:
    """Return the iCalendar UID of an issue's n-th decided time, from 1. It stays the same when the time moves."""
    return str(derive_id("calendar", room, issue, number))
