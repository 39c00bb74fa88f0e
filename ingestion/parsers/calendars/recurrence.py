"""Normalise event series and expand them with recurring-ical-events."""

import logging
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from datetime import UTC, date, datetime, time, timedelta, tzinfo
from typing import Any

import recurring_ical_events
from icalendar import Calendar

from ingestion.parsers.base import ParseOptions, RejectedInputError
from ingestion.parsers.calendars.parsing import describe_unreadable, format_skipped_warning, format_truncated_warning
from ingestion.parsers.calendars.unreadable import UnreadableEvent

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
    series: dict[str, list[Component]] = defaultdict(list)
    for event in events:
        series[str(event["UID"])].append(event)
    read = truncated = count = 0
    for members in series.values():
        batch, is_complete = _expand_series(name, [each.copy() for each in members], options)
        if not is_complete:
            unreadable.extend(map(describe_unreadable, members))
        if batch is None:
            continue
        read = read + 1
        truncated = truncated + (not is_complete)
        count = count + len(batch)
        _check_event_limit(name, count, options)
        yield from batch
    left_out += [format_truncated_warning(truncated)] if truncated else []
    left_out += [format_skipped_warning(len(series) - read)] if read < len(series) else []


def _expand_series(name: str, members: list[Component], options: ParseOptions) -> tuple[list[Component] | None, bool]:
    """Return a series' occurrences (None if unreadable) and whether its rule could be applied."""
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
    """Yield the occurrences in the window. One that spans two steps is yielded twice."""
    series, changes, excepted = _split_exceptions(events)
    rules = _build_query(series)
    singles = _build_query(changes)
    start, end = options.window
    count = 0
    while start < end:
        span = start, min(start + STEP, end)
        batch = [each for each in rules.between(*span) if _occurrence_key(each) not in excepted]
        batch += singles.between(*span)
        count += len(batch)
        _check_event_limit(name, count, options)
        yield from batch
        start += STEP


def _occurrence_key(occurrence: Component) -> tuple[str, date]:
    """Key by UTC, because an ambiguous daylight-saving time never equals a time in another zone."""
    start = occurrence["DTSTART"].dt
    return str(occurrence["UID"]), start.astimezone(UTC) if isinstance(start, datetime) else start


def _build_query(events: Iterable[Component]) -> Any:
    calendar = Calendar()
    calendar.subcomponents.extend(events)
    return recurring_ical_events.of(calendar)


def _check_event_limit(name: str, count: int, options: ParseOptions) -> None:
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
    moved = [(each, get_sequence(event)) for event in events for each in _iter_times(event, "RECURRENCE-ID")]
    keeps_versions = sum("RECURRENCE-ID" not in event for event in events) > 1
    for event in events:
        for rule in _ensure_list(event.get("RRULE")):
            rule["UNTIL"] = [
                _normalize_until(each, event["DTSTART"].dt, zone) for each in _ensure_list(rule.get("UNTIL"))
            ]
            if not rule["UNTIL"]:
                del rule["UNTIL"]
        if "RECURRENCE-ID" not in event and moved:
            version = get_sequence(event) if keeps_versions else 0
            overridden = [each for each, sequence in moved if sequence >= version]
            for each in _ensure_list(event.get("EXDATE")):
                each.dts = [
                    kept for kept in each.dts if not any(_is_same_occurrence(kept.dt, other) for other in overridden)
                ]


def _split_exceptions(events: Sequence[Any]) -> tuple[list[Any], list[Any], set[tuple[str, datetime]]]:
    """Separate the exceptions from normalised series that recur several times a day.

    recurring-ical-events would remove a second occurrence there
    (findings/recurring-ical-events-one-exdate-takes-two.sh).

    Returns:
        The remaining events, the overrides, and the (UID, start) pairs to exclude.
    """
    frequent = {str(each["UID"]) for each in events if any(map(_recurs_within_a_day, _ensure_list(each.get("RRULE"))))}
    frequent -= {
        str(each["UID"]) for each in events for id in _ensure_list(each.get("RECURRENCE-ID")) if "RANGE" in id.params
    }
    versions = Counter(str(each["UID"]) for each in events if "RECURRENCE-ID" not in each)
    frequent = {uid for uid in frequent if versions[uid] == 1}  # The library chooses among several versions.
    rest: list[Any] = []
    changes: list[Any] = []
    excepted: set[tuple[str, datetime]] = set()
    for event in events:
        uid = str(event["UID"])
        starts = [*_iter_times(event, "RECURRENCE-ID"), *_iter_times(event, "EXDATE")]
        if uid not in frequent or not all(isinstance(each, datetime) for each in starts):
            rest.append(event)
            continue
        excepted |= {(uid, each.astimezone(UTC)) for each in starts}
        (changes if "RECURRENCE-ID" in event else rest).append(copy := event.copy())
        copy.pop("EXDATE", None)
    return rest, changes, excepted


def _recurs_within_a_day(rule: Any) -> bool:
    return "HOURLY" in _ensure_list(rule.get("FREQ")) or len(_ensure_list(rule.get("BYHOUR"))) > 1


def get_sequence(event: Any) -> int:
    """Return how often an event has been revised."""
    sequence = str(event.get("SEQUENCE", "0"))
    return int(sequence) if sequence.isdecimal() else 0


def _localize_times(event: Any, zone: tzinfo) -> None:
    start = event["DTSTART"].dt
    own = (start.tzinfo if isinstance(start, datetime) else None) or zone
    for name in ("DTSTART", "DTEND", "RECURRENCE-ID", "RDATE", "EXDATE"):
        for value in _ensure_list(event.get(name)):
            for each in value.dts:
                if isinstance(each.dt, datetime) and each.dt.tzinfo is None:
                    each.dt = each.dt.replace(tzinfo=own)
                if name == "RECURRENCE-ID" and isinstance(each.dt, datetime) and not isinstance(start, datetime):
                    each.dt = to_all_day_date(each.dt, zone)


def to_all_day_date(at: datetime, zone: tzinfo) -> date:
    """Return the date on which `at` is 00:00:00 or 23:59:59, trying its own zone and then `zone`."""
    for local in (at, at.astimezone(zone)):
        if local.time() == time() or local.time().replace(microsecond=0) == _END_OF_DAY:
            return local.date()
    return at.date()


def _normalize_until(until: Any, start: Any, zone: tzinfo) -> Any:
    if not isinstance(start, datetime):
        return to_all_day_date(until, zone) if isinstance(until, datetime) else until
    if not isinstance(until, datetime):
        until = datetime.combine(until, _END_OF_DAY)
    return (until if until.tzinfo is not None else until.replace(tzinfo=start.tzinfo)).astimezone(UTC)


def _iter_times(event: Any, name: str) -> Iterator[Any]:
    for value in _ensure_list(event.get(name)):
        yield from (each.dt for each in value.dts)


def _is_same_occurrence(one: date, other: date) -> bool:
    """Compare two starts. A date matches any time on that day."""
    if isinstance(one, datetime) and isinstance(other, datetime):
        return one == other
    return (one.year, one.month, one.day) == (other.year, other.month, other.day)


def _ensure_list(value: Any) -> list[Any]:
    return [] if value is None else list(value) if isinstance(value, list) else [value]
