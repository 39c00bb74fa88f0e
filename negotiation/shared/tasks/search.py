"""Find the best task plan with the smallest program that settles it. See docs/reference/design.md."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import product
from math import gcd, inf

from negotiation.shared.tasks.dates import Windows, count_days_needed, date_tasks, narrow_windows, separate_windows
from negotiation.shared.tasks.problem import EPSILON, DatedSplit, Days, Owners, Problem
from negotiation.shared.tasks.program import MAX_SECONDS, Program, Solution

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
        self._problem = problem
        self._windows = windows
        self._owns: dict[tuple[str, str], int] = {}
        self._progress: dict[tuple[str, int], int] = {}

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
        problem = self._problem
        program = self.program
        days_work: defaultdict[tuple[str, int], dict[int, float]] = defaultdict(dict)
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
        """Constrain a person's number of tasks, total hours and hours in each window, and keep separated tasks apart.

        `own` has the variable for their doing each task, by its name.
        """
        problem = self._problem
        program = self.program
        worker = self._problem.workers[person]
        program.require(dict.fromkeys(own.values(), 1), least=problem.min_tasks)
        program.require(dict.fromkeys(own.values(), 1), most=worker.max_tasks)
        program.require({own[name]: problem.tasks[name].hours for name in own}, most=worker.max_hours)
        for task, other in problem.apart:
            if task in own and other in own:
                program.forbid([own[task], own[other]])

        windows = {name: window for name, window in self._windows.items() if name in own}
        spans = {(start.first, end.last) for start, end in product(set(windows.values()), repeat=2)}
        for first, last in sorted(spans):
            within = [name for name, window in windows.items() if first <= window.first and window.last <= last]
            work = {own[name]: problem.tasks[name].hours for name in within}
            hours = worker.sum_hours(Days(first, last))
            if sum(work.values()) > hours:
                program.require(work, most=hours)

    def _price_load(self, own: dict[str, int]) -> None:
        """Add the cost of a person's load, as a piecewise linear approximation of its square.

        The load is bought in ever dearer steps. They meet the square at every load of a few tasks with round hours.
        """
        problem = self._problem
        terms = {variable: problem.get_effort(name) for name, variable in own.items()}
        common = gcd(*(round(60 * hours) for hours in terms.values())) / 60
        unit = max(common, problem.average_hours / _STEPS_PER_TASK)

        steps = 0
        most = sum(terms.values())
        while steps * unit < most:
            width = max(1, steps // _EVEN_STEPS)
            price = problem.price_load((steps + width) * unit) - problem.price_load(steps * unit)
            terms[self.program.add_amount(1, price)] = -width * unit
            steps += width
        self.program.require(terms, most=0)

    def _limit_chains(self) -> None:
        """Constrain tasks that wait for each other to fit into their windows in order.

        Each task of a chain takes at least as many days as its owner needs at their fastest.
        """
        problem = self._problem
        program = self.program
        ends = {name: program.add_amount(max(0, window.last)) for name, window in self._windows.items()}

        for name in dict.fromkeys(name for pair in problem.order for name in pair):
            task = problem.tasks[name]
            first, last = self._windows[name]
            start = {ends[name]: 1.0}
            for person in task.fit:
                worker = problem.workers[person]
                days = range(first, last + 1)
                in_time = [day for day in days if worker.sum_hours(Days(day, last)) + EPSILON >= task.hours]
                lengths = (count_days_needed(worker, task.hours, range(day, last + 1)) for day in in_time)
                start[self._owns[name, person]] = 1 - min(lengths, default=1)

            program.require(start, least=first)
            for earlier in problem.predecessors[name]:
                program.require(start | {ends[earlier]: -1}, least=problem.handover)

    def _spread_task(self, name: str) -> dict[tuple[str, int], int]:
        """Add and return the share of a task that each person does on each day, and track their running total."""
        program = self.program
        people = self._problem.tasks[name].fit
        first, last = self._windows[name]
        days = range(first, last + 1)

        shares: dict[tuple[str, int], int] = {}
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


MAX_EXACT_TASKS = 10
_GAP_PER_TASK = 0.02
"""With more tasks, a search stops this many points per task short of the best. Scores are far less precise."""


@dataclass(frozen=True)
class Found:
    """The best plan that was found, if any, and a `bound` on the score of all plans."""

    plan: DatedSplit | None
    bound: float

    @property
    def is_impossible(self) -> bool:
        """Whether it is proven that there is no plan. A search that merely found none proves nothing."""
        return self.plan is None and self.bound == -inf


@dataclass(frozen=True)
class Search:
    """A search for one plan.

    Attributes:
        excluded: Plans whose owners are not to be found again.
        is_scored: Look for the best plan. Otherwise any will do.
        seconds: The most time for each of up to three programs.
    """

    problem: Problem
    excluded: Sequence[DatedSplit] = ()
    is_scored: bool = True
    seconds: float = MAX_SECONDS

    def run(self) -> Found:
        """Search for a plan, with up to three programs.

        Choose owners first. If they cannot be given dates, fix the handovers first, or else decide all at once.
        """
        windows = narrow_windows(self.problem)
        relaxed = self._solve(windows)
        if relaxed.plan or relaxed.is_impossible or not self.problem.order:
            return relaxed

        restricted = self._solve(separate_windows(self.problem, windows))
        if restricted.plan and (self._gap or not self.is_scored):
            return Found(restricted.plan, relaxed.bound)

        complete = self._solve(windows, by_day=True)
        plans = filter(None, (complete.plan, restricted.plan))
        best = max(plans, key=lambda plan: self.problem.score(plan.owners), default=None)
        return Found(best, min(relaxed.bound, complete.bound))

    def is_settled(self, result: Found) -> bool:
        """Return whether the search has proven that its plan is the best, or that there is none."""
        if result.plan is None:
            return result.is_impossible
        return self.problem.score(result.plan.owners) >= result.bound - EPSILON

    @property
    def _gap(self) -> float:
        """The points by which a plan may fall short of the best. Zero for a small problem."""
        size = len(self.problem.tasks)
        return _GAP_PER_TASK * size if size > MAX_EXACT_TASKS else 0.0

    def _solve(self, windows: Windows, *, by_day: bool = False) -> Found:
        """Solve one program for the owners within these windows, and date their tasks. `by_day` makes it exact."""
        problem = self.problem
        if any(last < first for first, last in windows.values()):
            return Found(None, -inf)

        model = TaskModel(problem, windows, is_scored=self.is_scored)
        for plan in self.excluded:
            model.exclude(plan.owners)
        if by_day:
            model.add_days()

        solution = model.program.solve(self._gap, self.seconds)
        if not solution.values:
            return Found(None, -solution.bound)

        owners = model.read_owners(solution)
        plan = date_tasks(problem, owners, narrow_windows(problem, owners))
        return Found(plan or date_tasks(problem, owners, model.read_windows(solution)), -solution.bound)
