"""Find the best task plan with the smallest program that settles it. See docs/decisions/solver.md."""

from collections.abc import Sequence
from dataclasses import dataclass
from math import inf

from negotiation.options.milp import MAX_SECONDS
from negotiation.options.tasks.dates import Windows, date_tasks, narrow_windows, separate_windows
from negotiation.options.tasks.model import TaskModel
from negotiation.options.tasks.problem import EPSILON, DatedSplit, Problem

MAX_EXACT_TASKS = 10
_GAP_PER_TASK = 0.02
"""With more tasks, a search stops this many points per task short of the best. Scores are far less precise."""


@dataclass(frozen=True)
class Result:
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

    def run(self) -> Result:
        """Choose owners first. If they cannot be given dates, fix the handovers first, or else decide all at once."""
        windows = narrow_windows(self.problem)
        relaxed = self._solve(windows)
        if relaxed.plan or relaxed.is_impossible or not self.problem.order:
            return relaxed
        restricted = self._solve(separate_windows(self.problem, windows))
        if restricted.plan and (self._gap or not self.is_scored):
            return Result(restricted.plan, relaxed.bound)
        complete = self._solve(windows, by_day=True)
        plans = filter(None, (complete.plan, restricted.plan))
        best = max(plans, key=lambda plan: self.problem.score(plan.owners), default=None)
        return Result(best, min(relaxed.bound, complete.bound))

    def is_settled(self, result: Result) -> bool:
        """Return whether a result is proven to be the best, or there is no plan."""
        if result.plan is None:
            return result.is_impossible
        return self.problem.score(result.plan.owners) >= result.bound - EPSILON

    @property
    def _gap(self) -> float:
        size = len(self.problem.tasks)
        return _GAP_PER_TASK * size if size > MAX_EXACT_TASKS else 0.0

    def _solve(self, windows: Windows, *, by_day: bool = False) -> Result:
        problem = self.problem
        if any(last < first for first, last in windows.values()):
            return Result(None, -inf)
        model = TaskModel(problem, windows, is_scored=self.is_scored)
        for plan in self.excluded:
            model.exclude(plan.owners)
        if by_day:
            model.add_days()
        solution = model.program.solve(self._gap, self.seconds)
        if not solution.values:
            return Result(None, -solution.bound)
        owners = model.read_owners(solution)
        plan = date_tasks(problem, owners, narrow_windows(problem, owners))
        return Result(plan or date_tasks(problem, owners, model.read_windows(solution)), -solution.bound)
