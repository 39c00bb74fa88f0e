"""A task plan as plain numbers. Tasks are known by name, people by ID, and days count from 0."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cached_property
from graphlib import TopologicalSorter
from math import inf
from statistics import fmean
from typing import NamedTuple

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
        waits_for = {name: list[str]() for name in self.tasks}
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
        """Return the points that one person's load costs."""
        return LOAD_PENALTY * (hours / self.average_hours) ** 2

    def score(self, owners: Owners) -> float:
        """Return the objective: the fit of all owners, less the price of their loads."""
        loads = dict.fromkeys(self.workers, 0.0)
        for task, person in owners.items():
            loads[person] += self.get_effort(task)
        fit = sum(self.tasks[task].fit[person] for task, person in owners.items())
        return fit - sum(map(self.price_load, loads.values()))

    def allows(self, owners: Owners) -> bool:
        """Return whether the owners keep every limit and rule that is not about dates."""
        for person, worker in self.workers.items():
            hours = [task.hours for name, task in self.tasks.items() if owners[name] == person]
            if sum(hours) > worker.max_hours + EPSILON or not self.min_tasks <= len(hours) <= worker.max_tasks:
                return False
        return all(owners[one] != owners[other] for one, other in self.apart)
