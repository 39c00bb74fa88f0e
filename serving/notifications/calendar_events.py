"""Converts the times of the plan's decisions to iCalendar events (RFC 5545 and RFC 7986)."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from datetime import UTC, date, datetime, timedelta
from typing import TYPE_CHECKING, Literal
from zoneinfo import ZoneInfo

from memory.journal.events import PostgresJournal
from parley.identity import derive_id, sanitize_title
from parley.options import Meeting
from parley.plan import Decision
from parley.profile.calendars import build_slot, derive_event_uid
from parley.schedule import write_rule
from serving.plan_store import PlanStore

if TYPE_CHECKING:
    from icalendar import Calendar

type EventStatus = Literal["CONFIRMED", "TENTATIVE", "CANCELLED"]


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
    status: EventStatus
    changed_at: datetime = field(compare=False)
    sequence: int = field(default=0, compare=False)
    rrule: str | None = None
    transparency: Literal["TRANSPARENT"] | None = None


def list_events(decision: Decision, person: str | None = None) -> list[FeedEvent]:
    """Return a decision's calendar events: those of one person, or all. One that no longer applies is cancelled.

    Reasons are never included, because third parties store calendars.
    """
    return [*_list_meetings(decision, person), *_list_due_dates(decision, person)]


def _list_meetings(decision: Decision, person: str | None) -> Iterator[FeedEvent]:
    """Yield an event for each meeting. Its UID depends on the room and the meeting's number."""
    meetings = decision.number_meetings()
    for number, stated in meetings.items():
        line, meeting = max(stated, key=lambda pair: pair[0].version)
        first = _find_first_time(meeting, decision.zone)
        if first is None:
            continue

        attended = [one for one, _ in stated if not person or meeting in decision.select_facts(one, person).meetings]
        if attended or person in line.absent:
            series = meeting.find_series(decision.zone)
            yield FeedEvent(
                derive_event_uid(decision.room_id, number),
                sanitize_title(meeting.label, decision.title) if len(meetings) > 1 else decision.title,
                sanitize_title(decision.headline or line.text, ""),
                *first,
                status=_find_status(decision, is_on=any(one.state != "ended" for one in attended)),
                changed_at=line.changed_at or decision.decided_at,
                sequence=line.version,
                rrule=write_rule(series, decision.zone) if series else None,
            )


def _list_due_dates(decision: Decision, person: str | None) -> Iterator[FeedEvent]:
    """Yield an event on the last day of each task, unless that is a shift, which has its own."""
    for number, line in enumerate((line for line in decision.lines if line.task), 1):
        if line.task and line.due and person in (None, line.owner) and not line.facts.meetings:
            yield FeedEvent(
                str(derive_id("calendar", decision.room_id, "task", number)),
                sanitize_title(f"Due: {line.task.label}", ""),
                sanitize_title(decision.headline or decision.title, ""),
                line.due,
                line.due + timedelta(days=1),
                status=_find_status(decision, is_on=line.state == "holds"),
                changed_at=line.changed_at or decision.decided_at,
                sequence=line.version,
                transparency="TRANSPARENT",
            )


def _find_status(decision: Decision, *, is_on: bool) -> EventStatus:
    if not is_on:
        return "CANCELLED"
    return "TENTATIVE" if decision.is_provisional else "CONFIRMED"


def _find_first_time(meeting: Meeting, zone: ZoneInfo) -> tuple[date, date] | None:
    """Return the start and end of a meeting's first occurrence, as in `FeedEvent`, or None if it never takes place."""
    times = meeting.list_times(zone)
    if not times:
        return None

    slot = build_slot(times[0], zone)
    if slot.all_day:
        return slot.start.date(), slot.end.date()
    return (slot.start, slot.end) if meeting.repeats else (slot.start.astimezone(UTC), slot.end.astimezone(UTC))


async def list_feed_events(journal: PostgresJournal, plans: PlanStore, person: str) -> list[FeedEvent]:
    """Return a person's calendar events in all their projects, including those that are cancelled."""
    events = []
    for project in await journal.find_rooms("feed_projects", person=person):
        for decision in (await plans.load(project)).decisions:
            events += list_events(decision, person)
    return events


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
