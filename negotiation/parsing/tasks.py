"""Settle what a room's tasks say about each other and about their period, however they were given."""

from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from graphlib import CycleError, TopologicalSorter
from zoneinfo import ZoneInfo

from negotiation.parsing.interface import ParseRequest
from parley.errors import RequestError
from parley.options import MAX_SHIFT
from parley.questions import Issue
from parley.questions.assignment import AssignmentIssue
from parley.schedule import SERIES_HORIZON, Period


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
    tasks = [each for each in issues if isinstance(each, AssignmentIssue)]
    stated = given or _join_periods(tasks) or default
    tasks = list(_release_times(tasks, stated, request.zone))
    period, due = stated or _join_periods(tasks), [task.due for task in tasks if task.due]
    if due and period is None:
        period = make_period(request.today, max(due))
    linked, apart = dict[str, AssignmentIssue](), set[frozenset[str]]()
    for task in tasks:
        others = [x for x in _find_tasks(task.not_same_person, task, tasks) if {x, task.name} not in apart]
        apart.update(frozenset((each, task.name)) for each in others)
        after = _find_tasks(task.after, task, tasks)
        linked[task.name] = task.replace(after=after, not_same_person=others, period=task.period or period)
        _check_days(linked[task.name], request.today)
    _join_periods(linked.values())  # all of them together must be a period too
    _check_order(linked)
    return tuple(linked.get(each.name, each) for each in issues)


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
    """Keep a time that was read from the text only for a shift.

    Beside a period, a time that all tasks share is the occasion that they prepare. Hours of work within a longer time
    do not take all of it, so that is their period.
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
    periods = [task.period for task in tasks if task.period]
    return make_period(min(x.start for x in periods), max(x.end for x in periods)) if periods else None


def _find_tasks(names: Iterable[str], task: AssignmentIssue, tasks: Sequence[AssignmentIssue]) -> list[str]:
    others, found = [each.name for each in tasks if each is not task], list[str]()
    for name in names:
        matches = [name] if name in others else [each for each in others if each.casefold() == name.casefold()]
        if not matches:
            raise RequestError(
                f"{task.name!r} refers to {name!r}, which is not another task",
                what_to_do=f"add that task, or name one of these: {'; '.join(others) or 'none'}",
            )
        found += matches
    return list(dict.fromkeys(found))


def _check_days(task: AssignmentIssue, today: date) -> None:
    if task.period and task.period.end < today:
        raise RequestError(f"the period of {task.name!r} is past", what_to_do="give one that ends today or later")
    if task.period and task.due and task.due < max(today, task.period.start):
        raise RequestError(f"{task.name!r} is due before work can start", what_to_do="give a later due date")


def _check_order(tasks: dict[str, AssignmentIssue]) -> None:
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
