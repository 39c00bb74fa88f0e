"""Normalise event series and expand them with recurring-ical-events."""

import logging
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from datetime import UTC, date, datetime, time, timedelta, tzinfo
from typing import Any

import recurring_ical_events
from icalendar import Calendar

from ingestion.parsers.base import ParseOptions, RejectedInputError
from ingestion.parsers.calendars.parsing import describe_unreadable, format_skipped_warning, format_truncated_warning
from ingestion.parsers.calendars.unreadable import UnreadableEvent
from parley.iterables import group_by

log = logging.getLogger(__name__)

Component = Any  # icalendar property types vary with the input.

STEP = timedelta(days=35)  # Expand in steps, to hit the event limit before memory runs out.

_END_OF_DAY = time(23, 59, 59)


def expand_events(
    name: str, events: list[Component], options: ParseOptions, left_out: list[str], unreadable: list[UnreadableEvent]
) -> Iterator[Component]:
    """Yield the occurrences within `options.window`, retrying series by series if one fails.

    Args:
        name: File name for error messages.
        left_out: Receives warnings about skipped or truncated series.
        unreadable: Receives their events.

    Raises:
        RejectedInputError: If there are too many occurrences.
    """
    try:
        yield from list(_expand_window(name, events, options))
        return
    except RejectedInputError:
        raise
    except Exception as error:  # noqa: BLE001  Each library raises its own exceptions.
        log.info("Calendar expansion failed; retrying each series: %s", type(error).__name__)

    series = group_by(events, lambda event: str(event["UID"]))
    read = 0
    truncated = 0
    count = 0
    for members in series.values():
        batch, is_complete = _expand_series(name, [event.copy() for event in members], options)
        if not is_complete:
            unreadable.extend(map(describe_unreadable, members))
        if batch is None:
            continue
        read += 1
        truncated += not is_complete
        count += len(batch)
        _check_event_limit(name, count, options)
        yield from batch

    if truncated:
        left_out.append(format_truncated_warning(truncated))
    if read < len(series):
        left_out.append(format_skipped_warning(len(series) - read))


def _expand_series(name: str, members: list[Component], options: ParseOptions) -> tuple[list[Component] | None, bool]:
    """Return a series' occurrences (None if unreadable) and whether its rule could be applied.

    If expansion fails, the rule is removed from `members` and it is tried again.
    """
    for is_complete in (True, False):
        try:
            return list(_expand_window(name, members, options)), is_complete
        except RejectedInputError:
            raise
        except Exception as error:  # noqa: BLE001
            log.info("Could not expand an event: %s", type(error).__name__)
        for event in members:
            event.pop("RRULE", None)
    return None, False


def _expand_window(name: str, events: list[Component], options: ParseOptions) -> Iterator[Component]:
    """Yield the occurrences within `options.window`, or raise `RejectedInputError` if there are too many.

    The window is expanded one `STEP` at a time, so an occurrence that spans two steps is yielded twice.
    """
    series, changes, excepted = _split_exceptions(events)
    rules = _build_query(series)
    singles = _build_query(changes)

    start, end = options.window
    count = 0
    while start < end:
        span = start, min(start + STEP, end)
        batch = [occurrence for occurrence in rules.between(*span) if _occurrence_key(occurrence) not in excepted]
        batch += singles.between(*span)
        count += len(batch)
        _check_event_limit(name, count, options)
        yield from batch
        start += STEP


def _occurrence_key(occurrence: Component) -> tuple[str, date]:
    """Return an occurrence's UID and its start in UTC.

    An ambiguous daylight-saving time never equals a time in another zone.
    """
    start = occurrence["DTSTART"].dt
    return str(occurrence["UID"]), start.astimezone(UTC) if isinstance(start, datetime) else start


def _build_query(events: Iterable[Component]) -> Any:
    """Build the recurring-ical-events query that finds these events' occurrences between two times."""
    calendar = Calendar()
    calendar.subcomponents.extend(events)
    return recurring_ical_events.of(calendar)


def _check_event_limit(name: str, count: int, options: ParseOptions) -> None:
    """Raise `RejectedInputError` if `count` occurrences exceed `options.limit_events`."""
    if count > options.limit_events:
        raise RejectedInputError(
            "too_large", f"{name!r} has more than {options.limit_events:,} events.", "Export a shorter period."
        )  # fmt: skip


def normalize_series(events: Sequence[Any], zone: tzinfo) -> None:
    """Make the start, end and exceptions of one UID's components comparable, in place.

    Floating times take the zone of their start, or else `zone`. A date-only UNTIL is inclusive. An override wins over
    an EXDATE for the same date, unless the file keeps several versions of the series and the exclusion is newer.
    """
    for event in events:
        _localize_times(event, zone)

    moved = [(start, get_sequence(event)) for event in events for start in _iter_times(event, "RECURRENCE-ID")]
    keeps_versions = sum("RECURRENCE-ID" not in event for event in events) > 1
    for event in events:
        for rule in _ensure_list(event.get("RRULE")):
            ends = _ensure_list(rule.get("UNTIL"))
            rule["UNTIL"] = [_normalize_until(until, event["DTSTART"].dt, zone) for until in ends]
            if not rule["UNTIL"]:
                del rule["UNTIL"]

        if "RECURRENCE-ID" not in event and moved:
            version = get_sequence(event) if keeps_versions else 0
            _drop_exclusions(event, [start for start, sequence in moved if sequence >= version])


def _drop_exclusions(event: Any, overridden: Sequence[date]) -> None:
    """Remove the `overridden` starts from an event's EXDATEs, in place."""

    def is_overridden(start: date) -> bool:
        return any(_is_same_occurrence(start, other) for other in overridden)

    for exclusions in _ensure_list(event.get("EXDATE")):
        exclusions.dts = [excluded for excluded in exclusions.dts if not is_overridden(excluded.dt)]


def _split_exceptions(events: Sequence[Any]) -> tuple[list[Any], list[Any], set[tuple[str, datetime]]]:
    """Separate the exceptions from normalised series that recur several times a day.

    recurring-ical-events 3.8 matches an exception by both its UTC time and its local time. So it would also remove a
    second occurrence, if the two are as far apart as their zone is from UTC.

    Returns:
        The remaining events, the overrides, and the (UID, start) pairs to exclude.
    """
    frequent = _find_frequent_series(events)

    rest: list[Any] = []
    changes: list[Any] = []
    excepted: set[tuple[str, datetime]] = set()
    for event in events:
        uid = str(event["UID"])
        starts = [*_iter_times(event, "RECURRENCE-ID"), *_iter_times(event, "EXDATE")]
        if uid not in frequent or not all(isinstance(start, datetime) for start in starts):
            rest.append(event)
            continue

        excepted |= {(uid, start.astimezone(UTC)) for start in starts}
        copy = event.copy()
        copy.pop("EXDATE", None)
        if "RECURRENCE-ID" in event:
            changes.append(copy)
        else:
            rest.append(copy)
    return rest, changes, excepted


def _find_frequent_series(events: Sequence[Any]) -> set[str]:
    """Return the UIDs of the series that recur several times a day.

    A series with several versions, or with a change to a range of occurrences, is omitted: the library resolves those.
    """
    frequent: set[str] = set()
    ranged: set[str] = set()
    for event in events:
        if any(map(_recurs_within_a_day, _ensure_list(event.get("RRULE")))):
            frequent.add(str(event["UID"]))
        if any("RANGE" in original.params for original in _ensure_list(event.get("RECURRENCE-ID"))):
            ranged.add(str(event["UID"]))

    versions = Counter(str(event["UID"]) for event in events if "RECURRENCE-ID" not in event)
    return {uid for uid in frequent - ranged if versions[uid] == 1}


def _recurs_within_a_day(rule: Any) -> bool:
    return "HOURLY" in _ensure_list(rule.get("FREQ")) or len(_ensure_list(rule.get("BYHOUR"))) > 1


def get_sequence(event: Any) -> int:
    """Return how often an event has been revised."""
    sequence = str(event.get("SEQUENCE", "0"))
    return int(sequence) if sequence.isdecimal() else 0


def _localize_times(event: Any, zone: tzinfo) -> None:
    """Give an event's floating times the zone of its start, or else `zone`, in place.

    The RECURRENCE-ID of an all-day event becomes a date.
    """
    start = event["DTSTART"].dt
    event_zone = (start.tzinfo if isinstance(start, datetime) else None) or zone
    for name in ("DTSTART", "DTEND", "RECURRENCE-ID", "RDATE", "EXDATE"):
        for value in _ensure_list(event.get(name)):
            for moment in value.dts:
                if isinstance(moment.dt, datetime) and moment.dt.tzinfo is None:
                    moment.dt = moment.dt.replace(tzinfo=event_zone)
                if name == "RECURRENCE-ID" and isinstance(moment.dt, datetime) and not isinstance(start, datetime):
                    moment.dt = to_all_day_date(moment.dt, zone)


def to_all_day_date(at: datetime, zone: tzinfo) -> date:
    """Return the day that an all-day event means by a start or end that is written as a time.

    This is its date in its own zone, unless it is 00:00:00 or 23:59:59 only in `zone`.
    """
    for local in (at, at.astimezone(zone)):
        if local.time() == time() or local.time().replace(microsecond=0) == _END_OF_DAY:
            return local.date()
    return at.date()


def _normalize_until(until: Any, start: Any, zone: tzinfo) -> Any:
    """Convert a rule's UNTIL to the type of `start`: a date, or a time in UTC. A bare date includes its whole day."""
    if not isinstance(start, datetime):
        return to_all_day_date(until, zone) if isinstance(until, datetime) else until
    if not isinstance(until, datetime):
        until = datetime.combine(until, _END_OF_DAY)
    if until.tzinfo is None:
        until = until.replace(tzinfo=start.tzinfo)
    return until.astimezone(UTC)


def _iter_times(event: Any, name: str) -> Iterator[Any]:
    """Yield every date or time in an event's property `name`."""
    for value in _ensure_list(event.get(name)):
        yield from (moment.dt for moment in value.dts)


def _is_same_occurrence(start: date, other: date) -> bool:
    """Return whether two starts are the same. A date matches any time on that day."""
    if isinstance(start, datetime) and isinstance(other, datetime):
        return start == other
    return (start.year, start.month, start.day) == (other.year, other.month, other.day)


def _ensure_list(value: Any) -> list[Any]:
    """Return the values of a property that may be missing, single or repeated."""
    if value is None:
        return []
    return list(value) if isinstance(value, list) else [value]
