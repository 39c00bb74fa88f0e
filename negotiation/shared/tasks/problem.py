"""A task plan as plain numbers. Tasks are known by name, people by ID, and days count from 0."""

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import timedelta
from functools import cached_property
from graphlib import TopologicalSorter
from itertools import combinations
from math import inf
from statistics import fmean
from typing import NamedTuple

from negotiation.shared.opinions import Opinions, list_acceptable
from parley.issues.assignment import ASSUMED_TASK_HOURS, MAX_EXTRA_WEEKS, AssignmentIssue
from parley.options import NO_OPINION
from parley.profile.entries import Profile
from parley.profile.hours import WorkingHours, compute_working_hours
from parley.rooms.ballots import round_down_to_scale
from parley.rooms.question import RoomQuestion
from parley.schedule import Period, load_zone

_WHOLE_DAY = timedelta(hours=20)

LOAD_PENALTY = 0.3
"""Points for the square of a load, in average tasks: a second task needs a fit that is 0.6 better, a third 1.2."""

EPSILON = 1e-4
"""Hours or points that are only a rounding error."""

type Owners = Mapping[str, str]
"""The person who does each task."""


class Days(NamedTuple):
    """The days from `first` to `last`, both included."""

    first: int
    last: int


@dataclass(frozen=True)
class Task:
    """Work for one person, who may interrupt it.

    Attributes:
        hours: Its effort, or 0 if that is unknown.
        fit: The points for giving it to each person who may do it.
        window: When it may be done. None if it needs no dates.
    """

    hours: float
    fit: Mapping[str, float]
    window: Days | None = None


@dataclass(frozen=True)
class Worker:
    """What one person can take on: hours on each day, hours in all, and a number of tasks."""

    daily: tuple[float, ...] = ()
    max_hours: float = inf
    max_tasks: float = inf

    def sum_hours(self, days: Days) -> float:
        """Return the hours that they have on these days."""
        return sum(self.daily[days.first : max(0, days.last + 1)])


@dataclass(frozen=True)
class DatedSplit:
    """An owner for each task, and dates for each that has a window."""

    owners: Owners
    dates: Mapping[str, Days] = field(default_factory=dict[str, Days])


@dataclass(frozen=True)
class Problem:
    """Tasks, people and rules.

    Attributes:
        order: Pairs of tasks with windows, of which the first ends before the second starts. They form no cycle.
        apart: Pairs of tasks that need different owners.
        min_tasks: The fewest tasks that each person gets.
        handover: The days from the end of a task to the start of one that waits for it, 0 or 1.
    """

    tasks: Mapping[str, Task]
    workers: Mapping[str, Worker]
    order: tuple[tuple[str, str], ...] = ()
    apart: tuple[tuple[str, str], ...] = ()
    min_tasks: int = 0
    handover: int = 1

    @cached_property
    def predecessors(self) -> dict[str, list[str]]:
        """What each task waits for. Every task is listed after those."""
        waits_for: dict[str, list[str]] = {name: [] for name in self.tasks}
        for earlier, later in self.order:
            waits_for[later].append(earlier)
        return {name: waits_for[name] for name in TopologicalSorter(waits_for).static_order()}

    @cached_property
    def windows(self) -> dict[str, Days]:
        """The windows of the tasks that have one, in the order of `predecessors`."""
        windows = {name: self.tasks[name].window for name in self.predecessors}
        return {name: window for name, window in windows.items() if window}

    @cached_property
    def average_hours(self) -> float:
        """The mean of the known efforts, which stands in for an unknown one when loads are compared."""
        return fmean([task.hours for task in self.tasks.values() if task.hours] or [1.0])

    def get_effort(self, task: str) -> float:
        """Return the hours with which a task counts towards a load."""
        return self.tasks[task].hours or self.average_hours

    def price_load(self, hours: float) -> float:
        """Return the penalty for one person's load, in points. It grows with the square, to spread the work evenly."""
        return LOAD_PENALTY * (hours / self.average_hours) ** 2

    def score(self, owners: Owners) -> float:
        """Return the objective: the fit of all owners, less the price of their loads."""
        loads = dict.fromkeys(self.workers, 0.0)
        for task, person in owners.items():
            loads[person] += self.get_effort(task)
        fit = sum(self.tasks[task].fit[person] for task, person in owners.items())
        return fit - sum(map(self.price_load, loads.values()))


def build_problem(
    opinions: Opinions, question: RoomQuestion, *, is_coarse: bool = False, asked: Collection[str] = ()
) -> Problem:
    """Build the problem of a proposal's tasks. Day 0 is the start of the room's period.

    Args:
        proposal: That of `opinions`, or a variation of it.
        is_coarse: Round down people's hours, so that a result may be published.
        asked: The people whose "if need be" hours may be used.
    """
    issues = {issue.name: issue for issue in question.tasks}
    period = opinions.proposal.period
    tasks: dict[str, Task] = {}
    order: list[tuple[str, str]] = []
    for name, issue in issues.items():
        fit = _rate_owners(issue, opinions)
        if period and not issue.is_fixed:
            tasks[name] = Task(issue.hours or ASSUMED_TASK_HOURS, fit, _find_window(issue, question, period))
            order += [(earlier, name) for earlier in issue.after if earlier in issues and not issues[earlier].is_fixed]
        else:
            tasks[name] = Task(issue.hours or 0.0, fit)

    people = sorted({person for issue in issues.values() for person in issue.assignees})
    workers = {
        person: _build_worker(person, opinions, question, is_coarse=is_coarse, is_asked=person in asked)
        for person in people
    }

    problem = Problem(tasks, workers, tuple(order), tuple(_list_apart(issues)), question.rules.min_tasks_each or 0)
    if question.period and _measure_depth(problem) > len(question.period.list_days()):
        return replace(problem, handover=0)
    return problem


def find_working_hours(person: str, opinions: Opinions, period: Period, *, is_coarse: bool = False) -> WorkingHours:
    """Return the hours that the person's twin has sent for this period, or else those of an empty profile."""
    ballot = opinions.get_ballot(person)
    sent = ballot.coarse_hours if is_coarse else ballot.working_hours
    if sent and sent.period == period:
        return sent
    return compute_working_hours(Profile(person=person, name=person), period, 7 * MAX_EXTRA_WEEKS)


def _rate_owners(issue: AssignmentIssue, opinions: Opinions) -> dict[str, float]:
    """Return the fit of each person who may do a task: the sum of all scores for that, measured from neutral."""
    voters = opinions.people
    fit: dict[str, float] = {}
    for owner in list_acceptable(issue, opinions):
        fit[owner.id] = sum(opinions.get_score(voter, issue.name, owner.id) - NO_OPINION for voter in voters)
    return fit


def _find_window(issue: AssignmentIssue, question: RoomQuestion, whole: Period) -> Days:
    """Return the days on which a task may be done, counted from the start of the `whole` period.

    They lie within the task's own days, from the day of the question, and on the right side of any fixed task.
    """
    zone = load_zone(question.timezone)
    own = issue.period or whole
    first = max(own.start, question.asked_at.astimezone(zone).date())
    last = min(own.end, issue.due or own.end)

    for other in question.tasks:
        fixed = other.find_fixed_days(zone)
        if fixed and other.name in issue.after:
            first = max(first, fixed.end + timedelta(days=1))
        if fixed and issue.name in other.after:
            last = min(last, fixed.start - timedelta(days=1))
    return Days((first - whole.start).days, (last - whole.start).days)


def _build_worker(
    person: str, opinions: Opinions, question: RoomQuestion, *, is_coarse: bool, is_asked: bool
) -> Worker:
    """Return what a person can take on, by the stricter of their own limits and the organiser's.

    `is_coarse` rounds their hours down for privacy, and `is_asked` adds those that they have only if need be.
    """
    ballot = opinions.get_ballot(person)
    period = opinions.proposal.period

    daily = ()
    limit = ballot.hours
    if period and question.period:  # The total also covers tasks at a fixed time, which may be on a day off.
        hours = find_working_hours(person, opinions, period, is_coarse=is_coarse)
        if is_asked and hours.if_need_be:
            hours = hours.if_need_be
        daily = hours.daily
        limit = hours.replace(period=period.replace(end=question.period.end)).total
    elif is_coarse and ballot.hours:
        limit = round_down_to_scale(ballot.hours)

    return Worker(
        daily,
        _find_lowest(question.hours.get(person), limit),
        _find_lowest(question.rules.max_tasks_each, ballot.max_tasks),
    )


def _find_lowest(*limits: float | None) -> float:
    """Return the lowest limit that is set, or infinity."""
    return min((limit for limit in limits if limit is not None), default=inf)


def _list_apart(issues: Mapping[str, AssignmentIssue]) -> Iterator[tuple[str, str]]:
    """Yield the pairs of tasks that need different owners, by a rule or because they are simultaneous."""
    for task, other in combinations(issues.values(), 2):
        if task.name in other.not_same_person or other.name in task.not_same_person or _are_simultaneous(task, other):
            yield task.name, other.name


def _are_simultaneous(task: AssignmentIssue, other: AssignmentIssue) -> bool:
    """Return whether two tasks take place at overlapping times.

    A task that is dated only by its day can be done before or after another.
    """
    first = task.time
    second = other.time
    if not (first and second and first.start < second.end and second.start < first.end):
        return False
    has_given_times = bool(task.candidates[0].start and other.candidates[0].start)
    return has_given_times or max(first.end - first.start, second.end - second.start) < _WHOLE_DAY


def _measure_depth(problem: Problem) -> int:
    """Return the most tasks that follow one another."""
    depths: dict[str, int] = {}
    for name, earlier in problem.predecessors.items():
        depths[name] = 1 + max((depths[task] for task in earlier), default=0)
    return max(depths.values())
