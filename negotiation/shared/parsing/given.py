"""Validate the issues that a planner gives, merge them with what a parser found in their labels, and link tasks."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from datetime import date, datetime, timedelta
from graphlib import CycleError, TopologicalSorter
from zoneinfo import ZoneInfo

from pydantic import TypeAdapter

from negotiation.shared.parsing.interface import ParseRequest
from parley.attributes import OptionAttributes
from parley.errors import RequestError
from parley.issues import Issue, IssueKind
from parley.issues.assignment import MAX_TASKS, AssignmentIssue
from parley.issues.base import ListIssue
from parley.issues.request import IssueRequest, OptionRequest
from parley.issues.yes_no import MOTION_ANSWERS
from parley.options import MAX_SHIFT, Candidate
from parley.schedule import SERIES_HORIZON, Interval, Period, Recurrence, start_series
from parley.text.words import find_duplicate

MAX_ISSUES = 8
MAX_DURATION = timedelta(days=366)
_YEARS = range(1970, 2200)

_ISSUE = TypeAdapter[Issue](Issue)


def get_given_kind(given: IssueRequest, request: ParseRequest) -> IssueKind | None:
    """Return the kind that an issue's fields state or imply, or None if it depends on the words.

    Seats imply a subset, a task's fields or options that are all participants a task, and options with a start a day.
    """
    if given.kind or given.seats:
        return given.kind or "subset"
    if given.after or given.not_same_person or given.due or given.period or (given.hours and not given.options):
        return "assignment"
    if given.options and all(option.candidate_id in request.participants for option in given.options):
        return "assignment"
    return "day" if given.options and all(option.start for option in given.options) else None


def is_yes_no(labels: Iterable[str]) -> bool:
    """Return whether these labels are "yes", "no" and similar answers, rather than things to judge."""
    return {"yes", "no"} <= {label.casefold() for label in labels} <= MOTION_ANSWERS.keys()


def merge_issue(given: IssueRequest, parsed: Issue, request: ParseRequest) -> Issue:
    """Build the issue that the planner asked for, with what they left out taken from `parsed`.

    A parsed list has one candidate per given option, and becomes whichever kind of list was asked for. Fields that
    this kind does not have are dropped.
    """
    kind = parsed.kind
    candidates = [_to_candidate(option, request) for option in given.options]
    if isinstance(parsed, ListIssue):
        kind = get_given_kind(given, request) or kind
        if candidates:
            candidates = [merge_candidate(*pair) for pair in zip(candidates, parsed.candidates, strict=True)]

    fields = dict(parsed) | given.model_dump(exclude={"options"}, exclude_defaults=True)
    fields |= given.model_dump(include={"after", "not_same_person", "due"}, exclude_unset=True)  # even if empty
    fields |= {"kind": kind, "candidates": candidates or parsed.candidates}
    if fields.get("occasion"):
        fields["occasion"] = _find_shared_time(given.options) or fields["occasion"]
    return _ISSUE.validate_python(fields, extra="ignore")


def _find_shared_time(options: Sequence[OptionRequest]) -> Interval | None:
    """Return the time that all options have, or None if they differ or have none."""
    times = {(option.start, option.end) for option in options}
    if len(times) != 1:
        return None
    start, end = times.pop()
    return Interval(start=start, end=end) if start and end else None


def merge_candidate(given: Candidate, parsed: Candidate) -> Candidate:
    """Add parsed values wherever `given` has none."""
    timed = given if given.start or given.attributes.recurrence else parsed
    own = given.attributes
    found = parsed.attributes
    attributes = OptionAttributes(
        categories=own.categories or found.categories,
        prices=own.prices or found.prices,
        recurrence=timed.attributes.recurrence,
        contains=own.contains or tuple(ingredient for ingredient in found.contains if ingredient not in own.free_from),
        free_from=own.free_from
        or tuple(ingredient for ingredient in found.free_from if ingredient not in own.contains),
        diets=found.diets | own.diets,
        access=found.access | own.access,
        stands_for=own.stands_for or found.stands_for,
    )

    facts = (*given.facts, *(fact for fact in parsed.facts if fact not in given.description))
    ceiling = given.ceiling or parsed.ceiling
    return given.replace(start=timed.start, end=timed.end, facts=facts, attributes=attributes, ceiling=ceiling)


def check_given(issues: Sequence[IssueRequest]) -> None:
    """Raise RequestError (400) if the start and end of any given option fail `check_time`."""
    for issue in issues:
        for option in issue.options:
            check_time(option.label, option.start, option.end)


def check_time(label: str, start: datetime | None, end: datetime | None) -> None:
    """Raise RequestError (400) for half a time, or one that is backwards, over a year long or in unsupported years.

    Args:
        label: The name of what takes place, for the error message.
    """
    if start is None or end is None:
        if start or end:
            raise RequestError(f"{label!r} has only one of start and end", what_to_do="give both or neither")
        return

    if end <= start:
        raise RequestError(f"{label!r} ends before it starts", what_to_do="give an end after its start")
    if start.year not in _YEARS or end.year not in _YEARS:
        raise RequestError(
            f"{label!r} is outside the supported years",
            what_to_do=f"give times in the years {_YEARS.start} to {_YEARS.stop - 1}",
        )
    if end - start > MAX_DURATION:
        raise RequestError(
            f"{label!r} lasts longer than a year", what_to_do="give a start and an end at most 366 days apart"
        )


def check_issues(issues: Sequence[Issue], participants: Collection[str]) -> None:
    """Raise RequestError (400) if the issues are too many for one room, share a name, or fail their own check."""
    tasks = sum(issue.subject_kind == "task" for issue in issues)
    if len(issues) - tasks > MAX_ISSUES or tasks > MAX_TASKS:
        raise RequestError(
            f"{len(issues)} issues are too many for one room",
            what_to_do=f"split it up: at most {MAX_ISSUES} a room, and {MAX_TASKS} tasks",
        )
    if duplicate := find_duplicate([issue.name for issue in issues]):
        raise RequestError(f"two issues are called {duplicate!r}", what_to_do="give every issue its own name")
    for issue in issues:
        issue.check(participants)


def date_recurrence(recurrence: Recurrence, request: ParseRequest) -> Recurrence:
    """Start a repeating meeting on its first occurrence. "At 10:00" and "at weekends" stay without dates.

    Raises:
        RequestError: It ends before its first occurrence (400).
    """
    if not (recurrence.first_day or (recurrence.start_time and "BY" in recurrence.rrule)):
        return recurrence
    try:
        return start_series(recurrence, request.today + timedelta(days=1))
    except ValueError as error:
        raise RequestError(str(error), what_to_do="give a later `last_day`") from None


def _to_candidate(option: OptionRequest, request: ParseRequest) -> Candidate:
    """Convert a given option into a candidate, with a first day for any recurrence."""
    attributes = option.attributes
    if attributes.recurrence:
        attributes = attributes.replace(recurrence=date_recurrence(attributes.recurrence, request))
    return Candidate(
        id=option.candidate_id,
        label=option.label,
        start=option.start,
        end=option.end,
        facts=option.facts,
        fallback=option.fallback,
        attributes=attributes,
    )


def link_tasks(
    issues: Sequence[Issue], given: Period | None, default: Period | None, request: ParseRequest
) -> tuple[Issue, ...]:
    """Return the issues with exact names in the tasks' references, and a period on all tasks or on none.

    Args:
        given: The period of tasks without their own. If None, it is the span of the other tasks' periods.
        default: The period if there is no other. If None too, it lasts until the last due date.

    Raises:
        RequestError: A name is unknown, the order is impossible, or the days are past or too many (400).
    """
    tasks = [issue for issue in issues if isinstance(issue, AssignmentIssue)]
    stated = given or _join_periods(tasks) or default
    tasks = list(_release_times(tasks, stated, request.zone))
    period = stated or _join_periods(tasks)
    due = [task.due for task in tasks if task.due]
    if due and period is None:
        period = make_period(request.today, max(due))

    linked: dict[str, AssignmentIssue] = {}
    apart: set[frozenset[str]] = set()
    for task in tasks:
        named = _find_tasks(task.not_same_person, task, tasks)
        others = [name for name in named if {name, task.name} not in apart]
        apart.update(frozenset((name, task.name)) for name in others)
        after = _find_tasks(task.after, task, tasks)
        linked[task.name] = task.replace(after=after, not_same_person=others, period=task.period or period)
        _check_days(linked[task.name], request.today)

    _join_periods(linked.values())  # all of them together must be a period too
    _check_order(linked)
    return tuple(linked.get(issue.name, issue) for issue in issues)


def make_period(start: date, end: date) -> Period:
    """Return the period of some tasks. Raises RequestError (400) if it is empty or too long."""
    if end < start or end - start > SERIES_HORIZON:
        raise RequestError(
            f"tasks cannot be planned from {start} to {end}", what_to_do="give an end within a year after the start"
        )
    return Period(start=start, end=end)


def _release_times(
    tasks: Sequence[AssignmentIssue], period: Period | None, zone: ZoneInfo
) -> Iterator[AssignmentIssue]:
    """Yield the tasks, each without its fixed start and end unless it is a shift.

    Beside a period, a time that all tasks share is the occasion that they prepare. Hours of work within a longer time
    do not take all of it, so that becomes their period.
    """
    is_occasion = period is not None and period.start < period.end and len({task.subject.timing for task in tasks}) == 1
    for task in tasks:
        undated = task.replace(subject=task.subject.replace(start=None, end=None))
        if is_occasion:
            yield undated
        elif task.hours and task.time and task.time.end - task.time.start > MAX_SHIFT:
            yield undated.replace(period=task.period or task.find_fixed_days(zone))
        else:
            yield task


def _join_periods(tasks: Iterable[AssignmentIssue]) -> Period | None:
    """Return the span of the tasks' periods, or None if they have none. Raises RequestError if it is too long."""
    periods = [task.period for task in tasks if task.period]
    if not periods:
        return None
    return make_period(min(period.start for period in periods), max(period.end for period in periods))


def _find_tasks(names: Iterable[str], task: AssignmentIssue, tasks: Sequence[AssignmentIssue]) -> list[str]:
    """Return the exact names of the other tasks to which `task` refers. Raises RequestError for an unknown one."""
    others = [other.name for other in tasks if other is not task]
    found: list[str] = []
    for name in names:
        matches = [name] if name in others else [other for other in others if other.casefold() == name.casefold()]
        if not matches:
            raise RequestError(
                f"{task.name!r} refers to {name!r}, which is not another task",
                what_to_do=f"add that task, or name one of these: {'; '.join(others) or 'none'}",
            )
        found += matches
    return list(dict.fromkeys(found))


def _check_days(task: AssignmentIssue, today: date) -> None:
    """Raise RequestError if a task's period is past, or if it is due before work can start."""
    if task.period and task.period.end < today:
        raise RequestError(f"the period of {task.name!r} is past", what_to_do="give one that ends today or later")
    if task.period and task.due and task.due < max(today, task.period.start):
        raise RequestError(f"{task.name!r} is due before work can start", what_to_do="give a later due date")


def _check_order(tasks: dict[str, AssignmentIssue]) -> None:
    """Raise RequestError if tasks wait for each other in a cycle, or if their fixed times contradict their order."""
    try:
        TopologicalSorter({name: task.after for name, task in tasks.items()}).prepare()
    except CycleError as error:
        cycle = ", then ".join(map(repr, error.args[1]))
        raise RequestError(f"these tasks wait for each other: {cycle}", what_to_do="remove one `after`") from None

    for task in tasks.values():
        for earlier in (tasks[name] for name in task.after):
            if task.time and earlier.time and task.time.start < earlier.time.start:
                raise RequestError(
                    f"{task.name!r} takes place before {earlier.name!r}, for which it waits",
                    what_to_do="change its time, or remove the `after`",
                )
