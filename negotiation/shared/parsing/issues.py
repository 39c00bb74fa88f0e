"""Build issues from typed values. Both parsers use this, so they give the same IDs and time slots."""

from collections import Counter
from collections.abc import Iterable, Sequence
from datetime import date, time, timedelta
from typing import NamedTuple
from zoneinfo import ZoneInfo

from negotiation.shared.parsing.given import MAX_DURATION
from negotiation.shared.parsing.interface import ParseRequest
from parley.attributes import OptionAttributes
from parley.errors import RequestError
from parley.identity import derive_id
from parley.issues import Issue
from parley.issues.assignment import AssignmentIssue
from parley.issues.base import MAX_CANDIDATES
from parley.issues.choice import ChoiceIssue, SubsetIssue
from parley.issues.time import TimeIssue
from parley.issues.yes_no import YesNoIssue
from parley.options import Candidate
from parley.schedule import WEEKDAY_CODES, Interval, Recurrence, span_days, span_hours

type When = Interval | Recurrence | None
type Hours = tuple[int, int]
"""Start and end in minutes since midnight."""

_DEFAULT_WINDOW = timedelta(days=27)
_WORKING_DAY = (9 * 60, 17 * 60)
_AFTER_WORK = 19 * 60
_MAX_MEETING_MINUTES = 4 * 60
_ONLY_A_TIME = OptionAttributes(categories=("time",))


class TimeWindow(NamedTuple):
    """Where to look for a time that the question leaves open.

    Attributes:
        first: The first possible day; tomorrow by default.
        last: The last possible day; four weeks from `first` by default.
        weekdays: The days on which the event can start (0 is Monday). Empty means any.
        hours: The part of each day to use.
        minutes: The length of a meeting.
        days: The length of an event that takes whole days.
        rrule: For a meeting that repeats until `last`, its weekly RFC 5545 rule without the weekday.
    """

    first: date | None = None
    last: date | None = None
    weekdays: frozenset[int] = frozenset()
    hours: Hours | None = None
    minutes: int | None = None
    days: int = 1
    rrule: str | None = None


def make_candidate(
    label: str, facts: Sequence[str], when: When, attributes: OptionAttributes, *, fallback: bool = False
) -> Candidate:
    """Build a candidate. Its ID is its start if it is only a time, and otherwise its label.

    Args:
        facts: Details beyond the label, such as "outdoors".
        when: Its time: one interval, a recurrence, or None.
        fallback: It is a second choice.
    """
    label = " ".join(label.split())[:300]
    id = label.casefold()[:128]

    start = None
    end = None
    if isinstance(when, Interval):
        start = when.start
        end = when.end
        if attributes.categories == ("time",):
            id = f"{start:%Y-%m-%dT%H:%M}".removesuffix("T00:00")
    else:
        attributes = attributes.replace(recurrence=when)

    return Candidate(
        id=id, label=label, start=start, end=end, facts=tuple(facts), fallback=fallback, attributes=attributes
    )


def make_choice(name: str, candidates: Sequence[Candidate], occasion: When) -> ChoiceIssue | TimeIssue:
    """Build the choice of one candidate, for an occasion. If all of them are only times, it is the choice of a time."""
    if _are_times(candidates):
        return TimeIssue(name=name, candidates=_make_distinct(candidates))
    return ChoiceIssue(name=name, candidates=_make_distinct(candidates), occasion=occasion)


def make_subset(
    name: str, candidates: Sequence[Candidate], occasion: When, *, seats: int | None = None, personal: bool = False
) -> SubsetIssue:
    """Build the choice of several candidates. The arguments are the fields of `SubsetIssue`."""
    if _are_times(candidates):
        occasion = None
    return SubsetIssue(
        name=name, candidates=_make_distinct(candidates), occasion=occasion, seats=seats, personal=personal
    )


def make_task(task: Candidate, hours: float | None, people: Iterable[str], request: ParseRequest) -> AssignmentIssue:
    """Build the assignment of a task to one of `people`, or to any participant if there are none.

    Args:
        hours: The effort of the task, if known.
        people: The IDs of those who may do it.
        request: Supplies the participants and their names.
    """
    uids = sorted(set(people) or request.participants)
    candidates = tuple(Candidate(id=uid, label=request.participants[uid]) for uid in uids)
    subject = _make_subject(task).with_attributes(categories=("task",))
    return AssignmentIssue(name=task.label[:190], candidates=candidates, hours=hours, subject=subject)


def make_yes_no(plan: Candidate) -> YesNoIssue:
    """Build the question of whether to carry out a plan."""
    return YesNoIssue(name=plan.label[:190], subject=_make_subject(plan))


def make_open_time(name: str, window: TimeWindow, request: ParseRequest) -> Issue:
    """Build a time issue with a window's slots as candidates. If any whole day will do, twins propose the days.

    Raises:
        RequestError: No slot fits in the window.
    """
    tomorrow = request.today + timedelta(days=1)
    first = max(window.first or tomorrow, min(tomorrow, window.last or tomorrow))
    last = min(window.last or first + _DEFAULT_WINDOW, first + MAX_DURATION)
    first = min(first, last)

    if window.rrule:
        last = min(last, first + timedelta(days=6))
        window = window._replace(minutes=window.minutes or (None if window.hours else 60))

    days = [first + timedelta(days=offset) for offset in range((last - first).days + 1)]
    if not (window.weekdays or window.hours or window.days > 1 or window.rrule or _is_meeting(window)):
        whole = span_days(first, last, request.zone)
        return TimeIssue(name=name, not_before=whole.start, not_after=whole.end)

    if not (slots := _list_slots(window, days, request.zone)):
        raise RequestError(f"no {name} fits between {first} and {last}", what_to_do="name more days, or list the times")
    if window.rrule:
        slots = [_repeat_slot(slot, window) for slot in slots]
    return TimeIssue(name=name, candidates=tuple(slots[:MAX_CANDIDATES]))


def number_duplicates(issues: Iterable[Issue]) -> tuple[Issue, ...]:
    """Give every issue its own name: "day", "day (2)"."""
    named: dict[str, Issue] = {}
    for issue in issues:
        name = f"{issue.name[:190]} ({len(named) + 1})" if issue.name in named else issue.name
        named[name] = issue.replace(name=name)
    return tuple(named.values())


def derive_subject_id(label: str) -> str:
    """Derive the ID of a task, or of what a yes/no issue asks about, as a hash of its label.

    Erasure removes names from labels but keeps IDs, so the ID must not repeat the label.
    """
    return derive_id("subject", label).hex[:16]


def _make_subject(candidate: Candidate) -> Candidate:
    """Return a candidate with a hashed ID, as the subject of a task or of a yes/no issue."""
    return candidate.replace(id=derive_subject_id(candidate.label))


def _are_times(candidates: Sequence[Candidate]) -> bool:
    """Return whether there are candidates, and each is a date or a series and nothing else."""
    return bool(candidates) and all(
        (candidate.start or candidate.series) and candidate.attributes.categories == ("time",)
        for candidate in candidates
    )


def _make_distinct(candidates: Sequence[Candidate]) -> tuple[Candidate, ...]:
    """Number the candidates that repeat an ID, and label those that share a label with their full description."""
    labels = Counter(candidate.label.casefold() for candidate in candidates)
    seen: Counter[str] = Counter()
    distinct = []
    for candidate in candidates:
        seen[candidate.id] += 1
        key = candidate.id if seen[candidate.id] == 1 else f"{candidate.id[:120]} ({seen[candidate.id]})"
        label = candidate.label if labels[candidate.label.casefold()] == 1 else candidate.description[:300]
        distinct.append(candidate.replace(id=key, label=label))
    return tuple(distinct)


def _is_meeting(window: TimeWindow) -> bool:
    """Return whether the time sought has a stated length of at most four hours."""
    return window.minutes is not None and window.minutes <= _MAX_MEETING_MINUTES


def _list_slots(window: TimeWindow, days: Sequence[date], zone: ZoneInfo) -> list[Candidate]:
    """Return the times to vote on within these days: runs of days, single days, or hours for a meeting.

    A meeting without stated hours is on a working day, with an evening as second choice.
    """
    starts = [day for day in days if not window.weekdays or day.weekday() in window.weekdays]
    if window.days > 1:
        length = timedelta(days=window.days - 1)
        return [_make_day_slot(day, day + length, zone) for day in starts if day + length <= days[-1]]
    if window.minutes is None or not _is_meeting(window):
        hours = window.hours
        return [_make_hour_slot(day, hours, zone) if hours else _make_day_slot(day, day, zone) for day in starts]

    opens, closes = window.hours or _WORKING_DAY
    if not window.weekdays and len(days) > 2 and opens < _WORKING_DAY[1]:
        starts = [day for day in starts if day.weekday() < 5]
    minutes = range(opens, max(opens, closes - window.minutes) + 1, 60 if len(days) <= 7 else 120)
    slots = [_make_hour_slot(day, (start, start + window.minutes), zone) for day in starts for start in minutes]

    if len(days) > 14 and len(slots) > MAX_CANDIDATES:  # spread them over the whole window
        return [slots[index * len(slots) // MAX_CANDIDATES] for index in range(MAX_CANDIDATES)]
    if not window.hours:
        evening = (_AFTER_WORK, _AFTER_WORK + window.minutes)
        slots += [_make_hour_slot(day, evening, zone, fallback=True) for day in starts]
    return slots


def _repeat_slot(slot: Candidate, window: TimeWindow) -> Candidate:
    """Turn a single slot into a series on its weekday and hours, with the window's rule and last day."""
    start = slot.start
    end = slot.end
    assert start is not None
    assert end is not None

    hours = {"start_time": start.time(), "end_time": end.time()} if start.time() != end.time() else {}
    rule = f"{window.rrule};BYDAY={WEEKDAY_CODES[start.weekday()]}"
    series = Recurrence.model_validate({"rrule": rule, "first_day": start.date(), "last_day": window.last, **hours})
    label = f"{start:%A}s, {start:%H:%M} to {end:%H:%M}" if hours else f"{start:%A}s"
    return make_candidate(label, (), series, slot.attributes, fallback=slot.fallback)


def _make_day_slot(first: date, last: date, zone: ZoneInfo) -> Candidate:
    """Build a candidate for the whole days from `first` to `last`, labelled with their dates."""
    label = " to ".join(f"{day:%A} {day.day} {day:%B}" for day in sorted({first, last})) + f" {last:%Y}"
    return make_candidate(label, (), span_days(first, last, zone), _ONLY_A_TIME)


def _make_hour_slot(day: date, hours: Hours, zone: ZoneInfo, *, fallback: bool = False) -> Candidate:
    """Build a candidate for these hours of a day. `fallback` marks it as a second choice."""
    start, end = (time(minutes // 60 % 24, minutes % 60) for minutes in hours)
    label = f"{day:%A} {day.day} {day:%B %Y}, {start:%H:%M} to {end:%H:%M}"
    return make_candidate(label, (), span_hours(day, start, end, zone), _ONLY_A_TIME, fallback=fallback)
