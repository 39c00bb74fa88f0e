"""The integer program of a task plan: a generalised assignment problem, to which days can be added."""

from collections import defaultdict
from itertools import product
from math import gcd

from negotiation.options.milp import Program, Solution
from negotiation.options.tasks.dates import Windows, count_days_needed
from negotiation.options.tasks.problem import EPSILON, Days, Owners, Problem

_STEPS_PER_TASK = 16
_EVEN_STEPS = 32


class TaskModel:
    """Chooses owners who have the hours for their tasks within `windows`.

    The order of tasks is only approximated until `add_days` is called.

    Args:
        is_scored: Look for the best owners. Otherwise any will do.
    """

    def __init__(self, problem: Problem, windows: Windows, *, is_scored: bool) -> None:
        self.program = Program()
        self._problem, self._windows = problem, windows
        self._owns = dict[tuple[str, str], int]()
        self._progress = dict[tuple[str, int], int]()
        for name, task in problem.tasks.items():
            for person, fit in task.fit.items():
                self._owns[name, person] = self.program.add_binary(-fit if is_scored else 0)
            self.program.require({self._owns[name, person]: 1 for person in task.fit}, least=1, most=1)
        for person in problem.workers:
            own = {name: variable for (name, owner), variable in self._owns.items() if owner == person}
            self._limit_work(person, own)
            if is_scored:
                self._price_load(own)
        self._limit_chains()

    def exclude(self, owners: Owners) -> None:
        """Rule out exactly these owners."""
        self.program.forbid([self._owns[pair] for pair in owners.items()])

    def add_days(self) -> None:
        """Also decide who works how long on which task on each day, which makes the model exact but large."""
        problem, program = self._problem, self.program
        days_work = defaultdict[tuple[str, int], dict[int, float]](dict)
        for name in self._windows:
            for key, share in self._spread_task(name).items():
                days_work[key][share] = problem.tasks[name].hours
        for (person, day), work in days_work.items():
            program.require(work, most=problem.workers[person].daily[day])
        for earlier, later in problem.order:
            for day in range(self._windows[later].first - problem.handover, self._windows[earlier].last):
                is_done = program.add_binary()
                program.require({is_done: 1, self._progress[earlier, day]: -1}, most=0)
                program.require({self._progress[later, day + problem.handover]: 1, is_done: -1}, most=0)

    def read_owners(self, solution: Solution) -> Owners:
        """Return the owners in a solution."""
        return dict(solution.select(self._owns))

    def read_windows(self, solution: Solution) -> Windows:
        """Return the windows. After `add_days`, each ends on the day on which the solution completes its task."""
        windows = dict(self._windows)
        for (name, day), progress in self._progress.items():
            if solution.values[progress] > 1 - EPSILON / 10 and day < windows[name].last:
                windows[name] = Days(windows[name].first, day)
        return windows

    def _limit_work(self, person: str, own: dict[str, int]) -> None:
        problem, program, worker = self._problem, self.program, self._problem.workers[person]
        program.require(dict.fromkeys(own.values(), 1), least=problem.min_tasks)
        program.require(dict.fromkeys(own.values(), 1), most=worker.max_tasks)
        program.require({own[name]: problem.tasks[name].hours for name in own}, most=worker.max_hours)
        for one, other in problem.apart:
            if one in own and other in own:
                program.forbid([own[one], own[other]])

        windows = {name: window for name, window in self._windows.items() if name in own}
        for first, last in sorted({(one.first, other.last) for one, other in product(set(windows.values()), repeat=2)}):
            within = [name for name, window in windows.items() if first <= window.first and window.last <= last]
            work = {own[name]: problem.tasks[name].hours for name in within}
            hours = worker.sum_hours(Days(first, last))
            if sum(work.values()) > hours:
                program.require(work, most=hours)

    def _price_load(self, own: dict[str, int]) -> None:
        """Buy the load in ever dearer steps. They meet the square at every load of a few tasks with round hours."""
        problem = self._problem
        terms = {variable: problem.get_effort(name) for name, variable in own.items()}
        common = gcd(*(round(60 * hours) for hours in terms.values())) / 60
        unit = max(common, problem.average_hours / _STEPS_PER_TASK)
        steps, most = 0, sum(terms.values())
        while steps * unit < most:
            width = max(1, steps // _EVEN_STEPS)
            price = problem.price_load((steps + width) * unit) - problem.price_load(steps * unit)
            terms[self.program.add_amount(1, price)] = -width * unit
            steps += width
        self.program.require(terms, most=0)

    def _limit_chains(self) -> None:
        """Each task of a chain takes at least as many days as its owner needs at their fastest."""
        problem, program = self._problem, self.program
        ends = {name: program.add_amount(max(0, window.last)) for name, window in self._windows.items()}
        for name in dict.fromkeys(name for pair in problem.order for name in pair):
            task, (first, last) = problem.tasks[name], self._windows[name]
            start = {ends[name]: 1.0}
            for person in task.fit:
                worker = problem.workers[person]
                days = [
                    day for day in range(first, last + 1) if worker.sum_hours(Days(day, last)) + EPSILON >= task.hours
                ]
                lengths = (count_days_needed(worker, task.hours, range(day, last + 1)) for day in days)
                start[self._owns[name, person]] = 1 - min(lengths, default=1)
            program.require(start, least=first)
            for earlier in problem.predecessors[name]:
                program.require(start | {ends[earlier]: -1}, least=problem.handover)

    def _spread_task(self, name: str) -> dict[tuple[str, int], int]:
        """Add and return the share of a task that each person does on each day, and track their running total."""
        program, people, (first, last) = self.program, self._problem.tasks[name].fit, self._windows[name]
        days, shares = range(first, last + 1), dict[tuple[str, int], int]()
        for person in people:
            own = {(person, day): program.add_amount(1) for day in days if self._problem.workers[person].daily[day]}
            program.require(dict.fromkeys(own.values(), 1) | {self._owns[name, person]: -1}, least=0, most=0)
            shares |= own
        for day in days:
            parts = [shares[person, day] for person in people if (person, day) in shares]
            if day > first:
                parts.append(self._progress[name, day - 1])
            self._progress[name, day] = program.add_amount(1)
            program.require(dict.fromkeys(parts, 1) | {self._progress[name, day]: -1}, least=0, most=0)
        return shares
