"""Converts a room's decided times to iCalendar events (RFC 5545 and RFC 7986)."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, date, datetime, timedelta
from heapq import merge
from operator import attrgetter
from typing import TYPE_CHECKING, Literal, NamedTuple
from zoneinfo import ZoneInfo

from memory.journal.events import PostgresJournal
from parley.events.project import TaskMarked
from parley.identity import derive_id, project_address, sanitize_title
from parley.journal import StoredEvent
from parley.options import Meeting
from parley.plan import PlanLine, list_plan_lines
from parley.profile.calendars import build_slot, derive_event_uid
from parley.rooms.summary import Closing, Departure
from parley.schedule import write_rule
from serving.room_index import ListedRoom, load_decided_rooms, query_rooms

if TYPE_CHECKING:
    from icalendar import Calendar


@dataclass(frozen=True)
class FeedEvent:
    """One calendar event.

    Attributes:
        start: A date for an all-day event, which must not shift between time zones; otherwise a UTC datetime.
            A series starts in its own zone, so that it keeps its hour when the clocks change.
        end: Exclusive, of the same type as `start`. None if unknown.
        sequence: Increases whenever the event changes.
        rrule: The RFC 5545 rule of a series.
        transparency: Set if it takes no time.
    """

    uid: str
    summary: str
    description: str
    start: date
    end: date | None
    status: Literal["CONFIRMED", "TENTATIVE", "CANCELLED"]
    changed_at: datetime = field(compare=False)
    sequence: int = field(default=0, compare=False)
    rrule: str | None = None
    transparency: Literal["TRANSPARENT"] | None = None


class Removal(NamedTuple):
    """From `at` on, these `lines` are out of the plan for one `cause`: the ID of a room, or of a task's own line."""

    at: datetime
    cause: str
    lines: Collection[str]

    @classmethod
    def from_mark(cls, mark: StoredEvent[TaskMarked]) -> "Removal":
        """Return the removal of a task that is done. That of a task which is open again has no lines."""
        return cls(mark.occurred_at, mark.event.line, [mark.event.line] if mark.event.is_done else [])


class _Decided(NamedTuple):
    """A calendar event, the `people` whom it concerns, and the IDs of the `lines` of the plan that state it."""

    event: FeedEvent
    people: set[str]
    lines: set[str]


class RoomCalendar:
    """Every time that a room has decided. Reasons are never included, because third parties store calendars.

    Args:
        removals: All of its project's in order, including those that were undone, so that no event's sequence falls.
    """

    def __init__(self, room: ListedRoom, removals: Iterable[Removal] = ()) -> None:
        self._changes: list[tuple[datetime, list[_Decided]]] = []
        decided: list[_Decided] = []
        removed: dict[str, Collection[str]] = {}
        own = [step for closing in room.closings for step in (closing, *closing.departures)]

        for step in merge(own, removals, key=attrgetter("at")):
            match step:
                case Closing():
                    lines = list_plan_lines(step.question, step.adopted)
                    decided = [*_build_events(step, lines, room.title), *_build_due_dates(step, lines)]
                case Departure():
                    decided = [one._replace(people=one.people - {step.person}) for one in decided]
                case Removal():
                    removed[step.cause] = step.lines

            gone = set().union(*removed.values())
            holding = [one for one in decided if not one.lines <= gone]
            is_own = not isinstance(step, Removal)
            if is_own or (decided and holding != self._changes[-1][1]):
                self._changes.append((step.at, holding))

    def list_events(self, person: str | None = None) -> list[FeedEvent]:
        """Return the events that a person attends, or all. Those that no longer apply are cancelled."""
        return self._replay(person, is_mailed=False)

    def list_invitations(self, person: str) -> list[FeedEvent]:
        """Return the calendar events to mail to a person, including cancellations.

        A tentative event is left out. It cancels the earlier invitation only if its time differs.
        """
        return self._replay(person, is_mailed=True)

    def _replay(self, person: str | None, *, is_mailed: bool) -> list[FeedEvent]:
        """Replay the room's changes, and return the latest state of each calendar event.

        Args:
            person: Only the events that this person attends or attended. None for all.
            is_mailed: Whether tentative events are left out, as for invitations.
        """
        known: dict[str, FeedEvent] = {}
        for sequence, (at, decided) in enumerate(self._changes):
            current = {uid: replace(event, status="CANCELLED") for uid, event in known.items()}
            attended = [event for event, people, _ in decided if person is None or person in people]
            for event in attended:
                old = known.get(event.uid)
                if event.status != "TENTATIVE" or not is_mailed:
                    current[event.uid] = event
                elif old and (old.start, old.end, old.rrule) == (event.start, event.end, event.rrule):
                    current[event.uid] = old

            for uid, event in current.items():
                if event != known.get(uid):
                    known[uid] = replace(event, sequence=sequence, changed_at=at)
        return list(known.values())


async def load_calendars(journal: PostgresJournal, rooms: Sequence[ListedRoom]) -> list[RoomCalendar]:
    """Return the calendars of rooms, in which ended lines and done tasks are cancelled."""
    removals = {}
    for project in {room.asked.project for room in rooms}:
        removals[project] = await _load_removals(journal, project)
    return [RoomCalendar(room, removals[room.asked.project]) for room in rooms]


async def _load_removals(journal: PostgresJournal, project: str) -> list[Removal]:
    """Return each time that lines have left a project's plan, or come back, oldest first."""
    marks = await journal.read_kinds(project_address(project), [TaskMarked])
    sources = [[Removal.from_mark(mark) for mark in marks]]
    for room in await load_decided_rooms(journal, project):
        removals = [Removal(closing.at, closing.question.room, closing.ends) for closing in room.closings]
        if any(removal.lines for removal in removals):
            sources.append(removals)
    return list(merge(*sources, key=attrgetter("at")))  # Unlike sorting, it keeps a stream's order under any clock.


def _build_events(closing: Closing, lines: Sequence[PlanLine], title: str) -> Iterator[_Decided]:
    """Yield a calendar event for each meeting that was adopted, with the people who attend it.

    UIDs depend on the room and the meeting's number, so a new date moves an event.
    """
    question = closing.question
    winner = closing.winner
    if winner is None:
        return

    meetings = winner.facts.meetings
    for number, meeting in enumerate(meetings, 1):
        if first := _find_first_time(meeting, question.zone):
            series = meeting.find_series(question.zone)
            event = FeedEvent(
                derive_event_uid(question.room, number),
                sanitize_title(meeting.label, title) if len(meetings) > 1 else title,
                sanitize_title(winner.label, ""),
                *first,
                status="TENTATIVE" if closing.provisional else "CONFIRMED",
                changed_at=closing.at,
                rrule=write_rule(series, question.zone) if series else None,
            )
            people = set(meeting.people or question.participants).difference(closing.absent.get(number, ()))
            yield _Decided(event, people, {line.id for line in lines if meeting in line.facts.meetings})


def _build_due_dates(closing: Closing, lines: Sequence[PlanLine]) -> Iterator[_Decided]:
    """Yield a calendar event on the last day of each task that was adopted, with its owner."""
    tasks = [(option, task) for option in closing.adopted for task in option.facts.tasks]
    for number, (option, task) in enumerate(tasks, 1):
        is_shift = any(meeting.label == task.label for meeting in option.facts.meetings)  # which has its own event
        if task.days and task.owner and not is_shift:
            event = FeedEvent(
                str(derive_id("calendar", closing.question.room, "task", number)),
                sanitize_title(f"Due: {task.label}", ""),
                sanitize_title(option.label, ""),
                task.days.end,
                task.days.end + timedelta(days=1),
                status="TENTATIVE" if closing.provisional else "CONFIRMED",
                changed_at=closing.at,
                transparency="TRANSPARENT",
            )
            yield _Decided(event, {task.owner}, {line.id for line in lines if task in line.facts.tasks})


def _find_first_time(meeting: Meeting, zone: ZoneInfo) -> tuple[date, date] | None:
    """Return the start and end of a meeting's first occurrence, as in `FeedEvent`, or None if it never takes place."""
    times = meeting.list_times(zone)
    if not times:
        return None

    slot = build_slot(times[0], zone)
    if slot.all_day:
        return slot.start.date(), slot.end.date()
    return (slot.start, slot.end) if meeting.repeats else (slot.start.astimezone(UTC), slot.end.astimezone(UTC))


async def list_feed_events(journal: PostgresJournal, person: str) -> list[FeedEvent]:
    """Return the calendar events of all of a person's rooms, including those that are cancelled."""
    calendars = await load_calendars(journal, await query_rooms(journal, "feed_rooms", person=person))
    return [event for calendar in calendars for event in calendar.list_events(person)]


def render_icalendar(events: Iterable[FeedEvent], feed_name: str | None = None) -> bytes:
    """Serialise events as an iCalendar file.

    Args:
        feed_name: Set this only for a subscription. Some programs import a named file as a separate calendar.
    """
    return build_icalendar(events, feed_name).to_ical()


def build_icalendar(events: Iterable[FeedEvent], feed_name: str | None = None) -> "Calendar":
    """Build a calendar of events.

    Args:
        feed_name: Set this only for a subscription. Some programs import a named file as a separate calendar.
    """
    from icalendar import Calendar, Event, vRecur  # a replica starts without it

    calendar = Calendar(version="2.0", prodid="-//Parley//Decisions//EN")
    if feed_name is not None:
        calendar.calendar_name = feed_name
        calendar.add("refresh-interval", timedelta(hours=1), {"VALUE": "DURATION"})

    for event in events:
        properties = {name: value for name, value in vars(event).items() if name not in ("changed_at", "rrule")}
        component = Event.new(**properties, stamp=event.changed_at, last_modified=event.changed_at)
        if event.rrule:
            component.add("rrule", vRecur.from_ical(event.rrule))
        calendar.add_component(component)

    if years := [component.start.year for component in calendar.events if "rrule" in component]:
        calendar.add_missing_timezones(date(min(years) - 1, 1, 1), date(max(years) + 11, 1, 1))
    return calendar
