"""Expand a calendar into occurrences with the same IDs that calendar APIs use."""

import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from datetime import UTC, date, datetime, timedelta, tzinfo
from functools import reduce
from typing import Any, Literal, NamedTuple
from zoneinfo import ZoneInfo

from icalendar import Calendar, vDuration, vText

from ingestion.parsers.base import CalendarEvent, ParseOptions, clean_text
from ingestion.parsers.calendars.cancellations import Cancellation, CancellationIndex, get_occurrence_date
from ingestion.parsers.calendars.parsing import describe_unreadable
from ingestion.parsers.calendars.recurrence import (
    Component,
    expand_events,
    get_sequence,
    normalize_series,
    to_all_day_date,
)
from ingestion.parsers.calendars.unreadable import UnreadableEvent
from ingestion.parsers.dates.written_dates import to_aware_datetime

BusyStatus = Literal["busy", "free", "unsure"]

_ADDRESS = re.compile(r"[\w.+-]+@[\w-]+(?:\.[\w-]+)+")
_HOLIDAY = re.compile(r"\d{8}_\w+@google\.com")  # UID format of Google's public holiday calendars.
_FREE = frozenset({"FREE", "WORKINGELSEWHERE"})

_MAX_UID_LENGTH = 500
_MAX_TRAVEL = timedelta(days=1)
_TRAVEL_THERE = "X-APPLE-TRAVEL-DURATION"
_TRAVEL_BACK = "X-APPLE-TRAVEL-RETURN-DURATION"
_UNREADABLE = "Events without a readable time"
_EVENT_ERRORS = (ValueError, TypeError, KeyError, AttributeError, OverflowError, IndexError)


def _classify_busy_status(event: Any, series: Sequence[Any], owner: frozenset[str]) -> BusyStatus:
    """Classify an occurrence as "busy", "free" or "unsure".

    Apps mark all-day events as free by default. That fits birthdays and weekly reminders, but proves nothing for an
    event that happens once, spans several days or has attendees. Those are "unsure", as are tentative events and
    unanswered invitations.

    Args:
        event: The occurrence.
        series: All components with its UID.
        owner: Result of `infer_owner`.
    """
    status = _get_upper(event, "STATUS")
    shown_as = _get_upper(event, "X-MICROSOFT-CDO-BUSYSTATUS")
    reply = _find_reply(event, owner)
    if status == "CANCELLED" or reply in ("DECLINED", "DELEGATED") or _get_upper(event, "X-PARLEY-FREE"):
        return "free"

    if shown_as == "OOF" or (_get_upper(event, "TRANSP") != "TRANSPARENT" and shown_as not in _FREE):
        is_open = "TENTATIVE" in (status, shown_as, reply) or reply == "NEEDS-ACTION"
        return "unsure" if is_open else "busy"

    is_chosen = shown_as == "WORKINGELSEWHERE" or not is_all_day(event)
    if is_chosen or any(map(_is_annual, series)):
        return "free"
    is_repeated = any("RRULE" in component for component in series)
    is_reminder = is_repeated and _count_days(event) <= 1 and not _get_attendees(event)
    return "free" if is_reminder else "unsure"


def infer_owner(title: str, events: Iterable[Any], names: Iterable[str]) -> frozenset[str]:
    """Return the calendar owner's case-folded names and email addresses.

    These are the user's `names` plus any address in `title`, or else the only participant common to all meetings.
    """
    known = {name.casefold() for name in names}
    if found := _ADDRESS.findall(title.casefold()):
        return frozenset(known | set(found))
    participants = [set(_iter_participants(event)) for event in events if _get_attendees(event)]

    common: set[str] = reduce(set.intersection, participants) if participants else set()
    return frozenset(known | (common if len(common) == 1 else set()))


def is_invitation(event: Any, owner: frozenset[str]) -> bool:
    """Return whether the event's organiser, and so its author, is someone other than `owner`."""
    organizer = event.get("ORGANIZER")
    name = str(getattr(organizer, "params", {}).get("CN", "")).casefold()
    return organizer is not None and owner.isdisjoint({_normalize_address(organizer), name})


def list_companions(event: Any, owner: frozenset[str]) -> list[str]:
    """Return the names of an event's organiser and attendees, except `owner` and those who have only an address."""
    names: list[str] = []
    for guest in (event.get("ORGANIZER"), *_get_attendees(event)):
        name = clean_property(getattr(guest, "params", {}).get("CN"))
        if name and "@" not in name and owner.isdisjoint({_normalize_address(guest), name.casefold()}):
            names.append(name)
    return list(dict.fromkeys(names))


def is_all_day(event: Any) -> bool:
    """Return whether an event has a date-only start or Outlook's all-day flag."""
    start = getattr(event.get("DTSTART"), "dt", None)
    return not isinstance(start, datetime) or _get_upper(event, "X-MICROSOFT-CDO-ALLDAYEVENT") == "TRUE"


def _find_reply(event: Any, owner: frozenset[str]) -> str:
    """Return the owner's reply to an invitation, such as "ACCEPTED", or "". An organiser need not reply.

    If the owner is not found among the participants and every invitee declined, return "DECLINED".
    """
    organizer = _normalize_address(event.get("ORGANIZER", ""))
    answers = {
        _normalize_address(guest): str(guest.params.get("PARTSTAT", "")).upper() for guest in _get_attendees(event)
    }
    for guest in _get_attendees(event):
        if owner & {_normalize_address(guest), str(guest.params.get("CN", "")).casefold()}:
            address = _normalize_address(guest)
            return "" if (address, answers[address]) == (organizer, "NEEDS-ACTION") else answers[address]

    invited = {answer for address, answer in answers.items() if address != organizer}
    return "DECLINED" if organizer not in owner and invited == {"DECLINED"} else ""


def _is_annual(event: Any) -> bool:
    """Return whether an event is yearly, like a birthday, or a public holiday."""
    rule: Any = event.get("RRULE")
    yearly = rule is not None and not isinstance(rule, list) and "YEARLY" in map(str, rule.get("FREQ", ()))
    return yearly or _HOLIDAY.fullmatch(str(event.get("UID", ""))) is not None


def _count_days(event: Any) -> float:
    """Return an event's length in days, or 1 if its start and end cannot be compared."""
    start, end = (getattr(event.get(name), "dt", None) for name in ("DTSTART", "DTEND"))
    if isinstance(start, date) and isinstance(end, date) and type(start) is type(end):
        return (end - start) / timedelta(days=1)
    return 1


def _get_attendees(event: Any) -> list[Any]:
    found: Any = event.get("ATTENDEE", [])
    return found if isinstance(found, list) else [found]


def _iter_participants(event: Any) -> Iterator[str]:
    """Yield the email addresses of an event's attendees and organiser."""
    yield from map(_normalize_address, _get_attendees(event))
    if "ORGANIZER" in event:
        yield _normalize_address(event["ORGANIZER"])


def _normalize_address(guest: Any) -> str:
    """Return an attendee's or organiser's email address, case-folded and without "mailto:"."""
    return str(guest).casefold().removeprefix("mailto:").strip()


def _get_upper(event: Any, name: str) -> str:
    """Return an event's property in upper case, or "" if it is missing."""
    return str(event.get(name, "")).strip().upper()


class CalendarContext(NamedTuple):
    """A calendar's file name, title, and the zone of times that have none."""

    name: str
    title: str
    zone: tzinfo


@dataclass
class ExpandedCalendar:
    """Busy occurrences, cancellations, occurrences that take no time, and warnings."""

    events: list[CalendarEvent] = field(default_factory=list)
    cancelled: list[Cancellation] = field(default_factory=list)
    free: list[Cancellation] = field(default_factory=list)
    left_out: list[str] = field(default_factory=list)
    unreadable: list[UnreadableEvent] = field(default_factory=list)
    skipped: Counter[str] = field(default_factory=Counter[str])


def normalize_uids(calendar: Calendar) -> list[Component]:
    """Return the calendar's events, deriving missing UIDs in place from title and start."""
    events: list[Component] = []
    parts: list[Any] = calendar.walk("VEVENT")
    for event in parts:
        uid = event.get("UID")
        if isinstance(uid, list) or not str(uid or "").strip():
            event["UID"] = f"{clean_property(event.get('SUMMARY'))}@{format_time_property(event, 'DTSTART')}"
        event["UID"] = vText(" ".join(str(event["UID"]).split())[:_MAX_UID_LENGTH])
        events.append(event)
    return events


def expand_calendar(
    calendar: Calendar, context: CalendarContext, lines: dict[tuple[str, str], tuple[int, int]], options: ParseOptions
) -> ExpandedCalendar:
    """Expand all events within `options.window`, sorted by start. Unreadable events are skipped.

    Args:
        lines: Byte range of each event's line in the document text, by (uid, recurrence).

    Raises:
        RejectedInputError: If there are too many occurrences.
    """
    expanded = ExpandedCalendar()
    user_zone = ZoneInfo(options.timezone)
    by_uid = _group_active_events(calendar, expanded, context.zone)
    cancellations = CancellationIndex(expanded.cancelled)
    active = [event for events in by_uid.values() for event in events]
    overrides = {
        (str(event["UID"]), get_recurrence_id(event, context.zone))
        for event in active
        if not _applies_to_following(event)
    }
    owner = infer_owner(f"{context.title} {context.name}", active, options.names)

    seen: set[tuple[str, str, datetime]] = set()
    for component in expand_events(context.name, active, options, expanded.left_out, expanded.unreadable):
        series = by_uid[str(component["UID"])]
        status = _classify_busy_status(component, series, owner)
        try:
            event = _build_event(component, series, lines, user_zone, unsure=status == "unsure")
        except _EVENT_ERRORS:
            expanded.skipped[_UNREADABLE] += 1
            expanded.unreadable.append(describe_unreadable(component))
            continue

        key = (event.uid, event.recurrence)
        if (*key, event.start) in seen or _is_cancelled(event, cancellations, key in overrides, user_zone):
            continue
        seen.add((*key, event.start))
        if status == "free" or event.end <= event.start:
            expanded.free.append(Cancellation(uid=event.uid, occurrence=event.recurrence, stated=event.revised_at))
        else:
            expanded.events.append(event)

    free_uids = {occurrence.uid for occurrence in expanded.free}
    expanded.skipped["Unreadable travel times"] = sum(map(_count_unreadable_travel, active))
    expanded.skipped["Times of cancelled events"] = len(expanded.cancelled)
    expanded.skipped["Times of events that are free, declined or take no time"] = len(free_uids)

    if not expanded.left_out:  # Otherwise some of these have been reported as unreadable.
        start, end = options.window
        reason = f"Times of events with no occurrence from {start:%Y-%m-%d} to {end:%Y-%m-%d}"
        expanded.skipped[reason] = len(by_uid.keys() - {uid for uid, _, _ in seen})
    expanded.events.sort(key=lambda event: (event.start, event.end, event.uid))
    return expanded


def _group_active_events(calendar: Calendar, expanded: ExpandedCalendar, zone: tzinfo) -> dict[str, list[Component]]:
    """Group the events that are not cancelled by UID, and normalise each series in place.

    Cancellations, and the count of events without a start, go to `expanded`.
    """
    by_uid: dict[str, list[Component]] = defaultdict(list)
    cancels_all = str(calendar.get("METHOD", "")).upper() == "CANCEL"
    for event in normalize_uids(calendar):
        if cancels_all or str(event.get("STATUS", "")).upper() == "CANCELLED":
            expanded.cancelled.append(_build_cancellation(event, cancels_all, zone))
        elif getattr(event.get("DTSTART"), "dt", None) is not None:
            by_uid[str(event["UID"])].append(event)
        else:
            expanded.skipped[_UNREADABLE] += 1

    for series in by_uid.values():
        normalize_series(series, zone)
    return by_uid


def _build_cancellation(event: Component, is_message: bool, zone: tzinfo) -> Cancellation:
    """Convert a cancelled event to a `Cancellation`.

    `is_message` means that the file is a CANCEL message, in which DTSTAMP is the time of cancelling.
    """
    return Cancellation(
        uid=str(event["UID"]),
        occurrence=get_recurrence_id(event, zone),
        following=_applies_to_following(event),
        stated=_get_revision_time(event, is_message),
    )


def _applies_to_following(event: Component) -> bool:
    """Return whether a change to one occurrence also applies to all later ones."""
    first = event.get("RECURRENCE-ID")
    return getattr(first, "dt", None) is not None and str(first.params.get("RANGE", "")).upper() == "THISANDFUTURE"


def _is_cancelled(event: CalendarEvent, cancellations: CancellationIndex, has_override: bool, zone: ZoneInfo) -> bool:
    """Return whether a cancellation covers an occurrence.

    One that was edited individually (`has_override`) survives the cancellation of its series.
    """
    day = get_occurrence_date(event.recurrence, event.start, zone)
    for cancellation in cancellations.find(event.uid, event.recurrence, day):
        cancels_series = cancellation.following or not cancellation.occurrence
        if cancellation.occurrence == event.recurrence or not (has_override and cancels_series):
            return True
    return False


def _build_event(
    component: Component,
    series: list[Component],
    lines: dict[tuple[str, str], tuple[int, int]],
    zone: ZoneInfo,
    *,
    unsure: bool,
) -> CalendarEvent:
    """Convert an occurrence to a busy time that includes the travel there and back.

    All-day events use the user's `zone`, wherever they were created. `lines` is as in `expand_calendar`.
    """
    begin = component["DTSTART"].dt
    finish = component["DTEND"].dt
    all_day = is_all_day(component)
    if all_day:
        if isinstance(begin, datetime):
            begin = to_all_day_date(begin, zone)
        if isinstance(finish, datetime):
            finish = to_all_day_date(finish, zone)
        finish = max(finish, begin + timedelta(days=1))
    else:
        begin -= _read_travel_time(component, _TRAVEL_THERE) or timedelta()
        finish += _read_travel_time(component, _TRAVEL_BACK) or timedelta()

    uid = str(component["UID"])
    recurrence = _compute_original_start(component, series, zone)
    return CalendarEvent(
        uid=uid,
        recurrence=recurrence,
        title=clean_property(component.get("SUMMARY")) or "busy",
        start=to_aware_datetime(begin, zone),
        end=to_aware_datetime(finish, zone),
        all_day=all_day,
        unsure=unsure,
        span=lines.get((uid, recurrence)) or lines.get((uid, ""), (0, 0)),
        revised_at=_get_revision_time(component),
    )


def _count_unreadable_travel(event: Component) -> int:
    """Count the travel times, there and back, that an event states but that cannot be read."""
    stated = {*event, *(name for name, _ in event.errors)}  # broken properties have been removed
    return sum(name in stated and _read_travel_time(event, name) is None for name in (_TRAVEL_THERE, _TRAVEL_BACK))


def _read_travel_time(component: Component, name: str) -> timedelta | None:
    """Return the travel time in the property `name`, capped at one day.

    A missing or unreadable value gives None, so that the appointment itself is still imported.
    """
    try:
        duration = vDuration.from_ical(component[name].to_ical().decode())
    except _EVENT_ERRORS:
        return None
    return min(abs(duration), _MAX_TRAVEL)


def _compute_original_start(component: Component, series: list[Component], zone: tzinfo) -> str:
    """Return the originally scheduled start, or "" for a single event.

    Occurrences after a THISANDFUTURE change carry its RECURRENCE-ID and are shifted by the same amount.
    """
    if not any(name in event for event in series for name in ("RRULE", "RDATE", "RECURRENCE-ID")):
        return ""
    first = component.get("RECURRENCE-ID")
    if not _applies_to_following(component):
        return _format_recurrence_id(first.dt, zone)
    change = next(event for event in series if "RECURRENCE-ID" in event and event["RECURRENCE-ID"].dt == first.dt)
    return _format_recurrence_id(component["DTSTART"].dt - _compute_shift(change), zone)


def _compute_shift(change: Component) -> timedelta:
    """Return how far a changed occurrence was moved from its original start."""
    after = change["DTSTART"].dt
    before = change["RECURRENCE-ID"].dt
    if isinstance(after, datetime) and isinstance(before, datetime) and after.tzinfo is not None and before.tzinfo:
        before = before.astimezone(after.tzinfo)  # Subtract in one zone to get the wall-clock difference.
    return after - before


def get_recurrence_id(event: Component, zone: tzinfo) -> str:
    """Return a component's RECURRENCE-ID in ISO 8601 (UTC), or "" if it describes the whole series."""
    value = getattr(event.get("RECURRENCE-ID"), "dt", None)
    return "" if value is None else _format_recurrence_id(value, zone)


def _format_recurrence_id(value: date | datetime, zone: tzinfo) -> str:
    """Format a start in ISO 8601, converting a time to UTC. A floating time is taken to be in `zone`."""
    if isinstance(value, datetime):
        return to_aware_datetime(value, zone).astimezone(UTC).isoformat()
    return value.isoformat()


def _get_revision_time(event: Component, use_dtstamp: bool = False) -> datetime | None:
    """Return when an event was last changed, or None if that is unknown.

    Without LAST-MODIFIED, DTSTAMP counts only for a revised event or with `use_dtstamp`: otherwise it is the export
    time.
    """
    revised = getattr(event.get("LAST-MODIFIED"), "dt", None)
    if revised is None and (use_dtstamp or get_sequence(event) > 0):
        revised = getattr(event.get("DTSTAMP"), "dt", None)
    return to_aware_datetime(revised, ZoneInfo("UTC")) if isinstance(revised, datetime) else None


def format_time_property(event: Component, name: str) -> str:
    """Format the event's property `name` in its own zone, or return "unknown" if it is missing."""
    value: Any = getattr(event.get(name), "dt", None)
    if isinstance(value, datetime):
        zone = f" {value.tzinfo}" if value.tzinfo is not None else ""
        return f"{value:%Y-%m-%d %H:%M}{zone}"
    return str(value) if value is not None else "unknown"


def clean_property(value: Any) -> str:
    """Return a property's first value as one line that UTF-8 and Postgres can store."""
    first = value[0] if isinstance(value, list) and value else value
    return " ".join(clean_text(str(first or "")).split())
