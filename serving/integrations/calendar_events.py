"""Converts a room's decided times to iCalendar events (RFC 5545 and RFC 7986)."""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, date, datetime, time, timedelta
from typing import TYPE_CHECKING, Literal
from zoneinfo import ZoneInfo

from negotiation.config import RoomConfig, read_config
from parley.ballots import Candidate, Choice, Option
from parley.identity import sanitize_title
from parley.profile.bookings import derive_event_uid
from parley.records import Episode, EpisodeKind
from parley.schedule import write_rule
from serving.api.room_view import RoomView
from serving.schemas.rooms import RoomState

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


def build_calendar_events(episodes: Sequence[Episode], person: str | None = None) -> list[FeedEvent]:
    """Build an event for every time that a room has decided. Those that no longer apply are cancelled.

    Reasons are never included, because third parties store calendars.

    Args:
        episodes: All of the room's journal events.
        person: If given, include only what this person attends.
    """
    config, view = read_config(episodes[0].payload), RoomView(episodes)
    known: dict[str, FeedEvent] = {}
    state: RoomState | None = None
    decided, cancelled = list[FeedEvent](), False
    changes = [episode for episode in episodes if episode.kind in (EpisodeKind.VERDICT, EpisodeKind.ACTION)]
    for sequence, change in enumerate(changes):
        if change.kind is EpisodeKind.ACTION:
            cancelled = change.payload["status"] == "cancelled"
        else:
            before, state = state, view.rewind_to(change.version).build_state()
            if before and "alternative" in change.payload:  # An accepted decision may be none of this round's options.
                state = before.model_copy(update={"verdict": state.verdict, "participants": state.participants})
            decided = list(_build_verdict_events(state, config, change.occurred_at, person))
        current = {uid: replace(event, status="CANCELLED") for uid, event in known.items()}
        current |= {event.uid: event for event in decided if not cancelled}
        for uid, event in current.items():
            if event != known.get(uid):
                known[uid] = replace(event, sequence=sequence, changed_at=change.occurred_at)
    return list(known.values())


def _build_verdict_events(
    state: RoomState, config: RoomConfig, at: datetime, person: str | None
) -> Iterator[FeedEvent]:
    """Yield one verdict's events. UIDs depend on the room and issue, so a new date moves the event."""
    positions, zone = Counter[str](), ZoneInfo(config.proposal.timezone)
    tentative = state.verdict is not None and (
        state.verdict.outcome in ("tied", "decided_by_few") or state.verdict.provisional
    )
    absent_from = {issue.name for issue in state.issues if person and not issue.concerns(person)}
    for option, people in _list_chosen_options(state):
        times = [
            (choice.issue, each, _find_first_time(each, zone))
            for choice in option.choices
            for each in _list_attended(choice, state)
        ]
        several = sum(first is not None for _, _, first in times) > 1
        for issue, candidate, first in times:
            positions[issue] += 1
            if first is not None and issue not in absent_from and person in (None, *people):
                yield FeedEvent(
                    derive_event_uid(state.room_id, issue, positions[issue]),
                    sanitize_title(issue if several else config.title or state.question, "Decision"),
                    sanitize_title(state.labels.get(option.id, option.label), ""),
                    *first,
                    status="TENTATIVE" if tentative else "CONFIRMED",
                    changed_at=at,
                    rrule=write_rule(candidate.series, zone) if candidate.series else None,
                )


def _list_chosen_options(state: RoomState) -> list[tuple[Option, Sequence[str]]]:
    """Return the winner with all participants, or each subgroup's option with its people."""
    if state.verdict is None:
        return []
    if state.verdict.winner is not None:
        return [(state.verdict.winner, state.participants)]
    return [(each, part.people) for part in state.verdict.subgroups for each in state.options if each.id == part.option]


def _list_attended(choice: Choice, state: RoomState) -> Sequence[Candidate]:
    """The "yes" to "Shall we meet every Monday?" stands for that meeting."""
    issue = next(each for each in state.issues if each.name == choice.issue)
    is_accepted = issue.is_yes_or_no and not issue.plan and choice.label.casefold() == "yes"
    return [issue.subject] if issue.subject and is_accepted else choice.candidates


def _find_first_time(candidate: Candidate, zone: ZoneInfo) -> tuple[date, date | None] | None:
    if candidate.start:
        return _convert_interval(candidate.start, candidate.end, zone)
    if not (times := candidate.list_times(zone)):
        return None
    start, end = times[0].start, times[0].end
    return (start.date(), end.date()) if start.time() == end.time() == time.min else (start, end)


def _convert_interval(start: datetime, end: datetime | None, zone: ZoneInfo) -> tuple[date, date | None]:
    """Return dates if both ends are midnight, as given or in the room's zone; otherwise UTC times."""
    if end is None:
        return start.astimezone(UTC), None
    for first, last in ((start, end), (start.astimezone(zone), end.astimezone(zone))):
        if first.time() == last.time() == time.min:
            return first.date(), last.date()
    return start.astimezone(UTC), end.astimezone(UTC)


def render_icalendar(events: Iterable[FeedEvent], feed_name: str | None = None) -> bytes:
    """Serialise events as an iCalendar file. See `build_icalendar`."""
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
    for each in events:
        properties = {name: value for name, value in vars(each).items() if name not in ("changed_at", "rrule")}
        event = Event.new(**properties, stamp=each.changed_at, last_modified=each.changed_at)
        if each.rrule:
            event.add("rrule", vRecur.from_ical(each.rrule))
        calendar.add_component(event)
    if years := [each.start.year for each in calendar.events if "rrule" in each]:
        calendar.add_missing_timezones(date(min(years) - 1, 1, 1), date(max(years) + 11, 1, 1))
    return calendar
