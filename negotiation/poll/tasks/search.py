"""Choose the owners of tasks with a mixed-integer program. Tasks are known by label, and people by ID."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from itertools import pairwise, product
from math import ceil, inf
from statistics import fmean

from negotiation.poll.tasks.dates import Timetable, Windows
from negotiation.poll.tasks.program import Program

LOAD_PENALTY = 0.3
"""Points for the square of a load, in average tasks: a second task needs a rating that is 0.6 better, a third 1.2."""

_STEPS_PER_TASK = 8
_MAX_EXACT_TASKS = 10
_GAP_PER_TASK = 0.02
"""With more tasks, a search stops this many points per task short of the best. Ratings are far less precise."""
_ROUNDING_HOURS = 1e-4


@dataclass(frozen=True)
class Work:
    """One task.

    Attributes:
        hours: 0 if nobody has stated them.
        ratings: Of each person who can do it.
        is_shift: It has a fixed time, so it needs no working hours on its days.
    """

    hours: float
    ratings: Mapping[str, float]
    is_shift: bool = False


@dataclass(frozen=True)
class Worker:
    """What one person can take on. `daily` has their hours by the ordinal of the day, if those are known."""

    max_hours: float = inf
    max_tasks: float = inf
    min_tasks: int = 0
    daily: Mapping[int, float] | None = None


@dataclass(frozen=True)
class Problem:
    """Tasks, people, and the pairs of tasks that need different owners."""

    tasks: Mapping[str, Work]
    workers: Mapping[str, Worker]
    apart: Sequence[tuple[str, str]]
    timetable: Timetable

    @property
    def efforts(self) -> dict[str, float]:
        """The size of each task, in average tasks. One without hours counts as average."""
        average = fmean([task.hours for task in self.tasks.values() if task.hours] or [1.0])
        return {name: task.hours / average or 1.0 for name, task in self.tasks.items()}


@dataclass(frozen=True)
class Found:
    """An owner for each task, and the days of each that has some. Both are empty if the search found no split."""

    owners: Mapping[str, str]
    windows: Windows
    is_impossible: bool = False


def search(problem: Problem) -> Found:
    """Find the split with the best ratings and the most even loads. With many tasks, this blocks for seconds.

    The days of a chain are divided by effort. Only if nobody can keep those dates are they chosen with the owners.
    """
    timetable = problem.timetable
    found = _Model(problem, timetable.divide(problem.efforts)).solve()
    if found.owners or not timetable.order:
        return found

    model = _Model(problem, timetable.windows)
    model.choose_handovers()
    return model.solve()


class _Model:
    """Chooses owners who have the hours for their tasks within the `windows`."""

    def __init__(self, problem: Problem, windows: Windows) -> None:
        self._program = Program()
        self._problem = problem
        self._windows = windows
        self._owns: dict[tuple[str, str], int] = {}
        self._goes_on: dict[tuple[str, int], int] = {}

        for name, task in problem.tasks.items():
            for person, rating in task.ratings.items():
                self._owns[name, person] = self._program.add_binary(-rating)
            self._program.require({self._owns[name, person]: 1 for person in task.ratings}, least=1, most=1)

        for person, worker in problem.workers.items():
            own = {name: variable for (name, owner), variable in self._owns.items() if owner == person}
            self._limit_work(worker, own)
            self._price_load(own)

    def choose_handovers(self) -> None:
        """Also decide who works how long on which task on each day, and so when one task makes way for the next."""
        program = self._program
        work: defaultdict[tuple[str, int], dict[int, float]] = defaultdict(dict)
        shares: defaultdict[tuple[str, int], dict[int, float]] = defaultdict(dict)
        for name, window in self._windows.items():
            task = self._problem.tasks[name]
            for person in task.ratings:
                own = {day: program.add_amount(1) for day in window}
                program.require(dict.fromkeys(own.values(), 1) | {self._owns[name, person]: -1}, least=0, most=0)
                for day, share in own.items():
                    shares[name, day][share] = 1
                    work[person, day][share] = 0 if task.is_shift else task.hours

        for (person, day), hours in work.items():
            if (daily := self._problem.workers[person].daily) is not None:
                program.require(hours, most=daily.get(day, 0) + _ROUNDING_HOURS)

        for earlier in dict(self._problem.timetable.order):
            goes_on = {(earlier, day): program.add_binary() for day in self._windows[earlier]}
            self._goes_on |= goes_on
            for today, tomorrow in pairwise(goes_on.values()):
                program.require({today: 1, tomorrow: -1}, least=0)
            for key, variable in goes_on.items():
                program.require(shares[key] | {variable: -1}, most=0)
        for earlier, later in self._problem.timetable.order:
            for day in self._windows[earlier]:
                program.require(shares[later, day] | {self._goes_on[earlier, day]: 1}, most=1)

    def solve(self) -> Found:
        """Run the solver, and read its answer."""
        size = len(self._problem.tasks)
        solution = self._program.solve(_GAP_PER_TASK * size if size > _MAX_EXACT_TASKS else 0.0)
        if not solution.values:
            return Found({}, {}, solution.is_impossible)

        stops = {name: day + 1 for name, day in solution.select(self._goes_on)}
        return Found(dict(solution.select(self._owns)), self._problem.timetable.cut(stops) if stops else self._windows)

    def _limit_work(self, worker: Worker, own: Mapping[str, int]) -> None:
        """Constrain a person's tasks, their hours in all, and those in each run of days (Horn 1974).

        `own` has the variable for their doing each task, by its label.
        """
        program = self._program
        tasks = self._problem.tasks
        program.require(dict.fromkeys(own.values(), 1), least=worker.min_tasks)
        program.require(dict.fromkeys(own.values(), 1), most=worker.max_tasks)
        program.require({own[name]: tasks[name].hours for name in own}, most=worker.max_hours)
        for task, other in self._problem.apart:
            if task in own and other in own:
                program.require({own[task]: 1, own[other]: 1}, most=1)
        if worker.daily is None:
            return

        windows = {name: days for name, days in self._windows.items() if name in own and not tasks[name].is_shift}
        spans = {(first.start, last.stop) for first, last in product(windows.values(), repeat=2)}
        for start, stop in sorted(spans):
            within = [name for name, days in windows.items() if start <= days.start and days.stop <= stop]
            work = {own[name]: tasks[name].hours for name in within}
            hours = sum(worker.daily.get(day, 0) for day in range(start, stop)) + _ROUNDING_HOURS
            if sum(work.values()) > hours:
                program.require(work, most=hours)

    def _price_load(self, own: Mapping[str, int]) -> None:
        """Add the cost of a person's load, which is bought in ever dearer steps that follow its square."""
        efforts = self._problem.efforts
        terms = {variable: efforts[name] * _STEPS_PER_TASK for name, variable in own.items()}
        for step in range(ceil(sum(terms.values()))):
            terms[self._program.add_amount(1, LOAD_PENALTY * (2 * step + 1) / _STEPS_PER_TASK**2)] = -1
        self._program.require(terms, most=0)
