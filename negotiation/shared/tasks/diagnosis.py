"""Explain why tasks do not fit, and find the smallest changes with which they do.

Each change is verified by solving again. A change with a size is looked for with secret hours rounded down, so that it
fits the true hours without revealing them.
"""

from bisect import bisect_left
from collections.abc import Iterable, Iterator
from dataclasses import replace
from datetime import timedelta
from math import inf
from time import monotonic

from negotiation.shared.opinions import Opinions
from negotiation.shared.tasks.problem import Problem, Worker, build_problem
from negotiation.shared.tasks.search import Found, Search
from parley.issues.assignment import MAX_EXTRA_WEEKS, AssignmentIssue
from parley.profile.hours import FULL_DAY_HOURS
from parley.rooms.question import RoomQuestion
from parley.rooms.results import Shortfall
from parley.schedule import SERIES_HORIZON

_EXTRA_HOURS = (*range(1, 20), *range(20, 100, 5), *range(100, 501, 50))
_MAX_SECONDS = 60.0
_SECONDS_PER_TRY = 5.0


class Diagnosis:
    """Examines a `problem` that is proven to have no plan. After a minute, it makes do with what it has found."""

    def __init__(self, opinions: Opinions, problem: Problem) -> None:
        self._opinions = opinions
        self._proposal = opinions.proposal
        self._problem = problem
        self._deadline = monotonic() + _MAX_SECONDS
        self._is_cut_short = False

    def explain(self) -> Shortfall:
        """Return why the tasks do not fit, and what would help: more hours, a later end, a rule or a task fewer."""
        ballots = {person: self._opinions.get_ballot(person) for person in self._problem.workers}
        if self._fits(self._lift_hours(person for person in ballots if ballots[person].needs_period)):
            return Shortfall(
                bottleneck="No period was given, so only one week's or month's hours count.", lacks_period=True
            )

        bottleneck = self._name_bottleneck()
        if self._is_cut_short:
            bottleneck = "No plan keeps every rule and limit. The search stopped before it found which is in the way."

        changes = (
            self._find_extra_hours(),
            self._find_later_end(),
            self._find_rule_to_lift(),
            self._find_task_to_drop(),
        )
        return Shortfall(bottleneck=bottleneck, changes=tuple(filter(None, changes)))

    def _fits(self, problem: Problem) -> bool:
        """Return whether the solver finds a plan in the time left, and note if the search was cut short."""
        result = Found(None, inf)
        if monotonic() <= self._deadline:
            result = Search(problem, is_scored=False, seconds=_SECONDS_PER_TRY).run()
        self._is_cut_short |= result.plan is None and not result.is_impossible
        return result.plan is not None

    def _fits_coarsely(self, tasks: Iterable[AssignmentIssue]) -> bool:
        """Return whether these tasks fit when people's secret hours are rounded down."""
        return self._fits(build_problem(self._opinions, self._proposal.with_issues(tasks), is_coarse=True))

    def _lift_hours(self, people: Iterable[str]) -> Problem:
        """Return the problem without these people's own limits on total hours. The organiser's limits stay."""
        workers = dict(self._problem.workers)
        for person in people:
            workers[person] = replace(workers[person], max_hours=self._proposal.hours.get(person, inf))
        return replace(self._problem, workers=workers)

    def _name_bottleneck(self) -> str:
        """Return a sentence on what keeps the tasks from fitting.

        One kind of rule after another is lifted. The last one that it takes is the bottleneck.
        """
        for name, window in self._problem.windows.items():
            if window.first > window.last:
                return f"No day is left for “{name}”, given the period and the tasks before and after it."

        problem = replace(self._problem, apart=())
        if self._fits(problem):
            return "Too few people can take on the tasks that need different people."

        workers = {person: replace(worker, max_tasks=inf) for person, worker in problem.workers.items()}
        problem = replace(problem, workers=workers, min_tasks=0)
        if self._fits(problem):
            return "The tasks do not fit into the limits on tasks per person."
        if self._fits(replace(problem, order=())):
            return f"The tasks cannot be done in time in their order. The longest chain is {_describe_chain(problem)}."

        hours = sum(task.hours for task in problem.tasks.values())
        when = " by the time they are due" if any(task.due for task in self._proposal.tasks) else ""
        return f"The tasks ({hours:g} h) do not fit into the hours of those who can do them{when}."

    def _find_later_end(self) -> str:
        """Return a clause with the fewest extra weeks in which the tasks fit, or "" if more time does not help."""
        period = self._proposal.period
        if period is None or len(period.list_days()) <= 2:  # A longer one may have other working days.
            return ""

        def fits(weeks: int) -> bool:
            """Return whether the tasks fit if the period ends so many weeks later."""
            end = period.end + timedelta(weeks=weeks)
            return self._fits_coarsely(task.extend_period(period.end, end) for task in self._proposal.tasks)

        delays = range(1, min(MAX_EXTRA_WEEKS, (period.start + SERIES_HORIZON - period.end).days // 7) + 1)
        index = bisect_left(delays, True, key=fits)
        if index == len(delays):
            return ""
        end = period.end + timedelta(weeks=delays[index])
        return f"the period ended {delays[index]} {'weeks' if index else 'week'} later, on {end.day} {end:%B %Y}"

    def _find_rule_to_lift(self) -> str:
        """Return a clause with the first of the organiser's rules without which the tasks fit, or ""."""
        for change, proposal in _list_relaxations(self._proposal):
            if self._fits(build_problem(self._opinions, proposal)):
                return change
        return ""

    def _find_task_to_drop(self) -> str:
        """Return a clause with the smallest task without which the rest fit, or "". No other task may wait for it."""
        tasks = self._proposal.tasks
        awaited = {name for task in tasks for name in task.after}
        for task in sorted(tasks, key=lambda issue: issue.hours or 0):
            others = [other for other in tasks if other is not task]
            if others and task.name not in awaited and self._fits_coarsely(others):
                return f"“{task.name}” were dropped"
        return ""

    def _find_extra_hours(self) -> str:
        """Return a clause with the fewest extra hours with which the tasks fit, or "".

        Everybody gets the same, so that the answer points to nobody.
        """
        problem = build_problem(self._opinions, self._proposal, is_coarse=True)
        days = len(self._proposal.period.list_days()) if self._proposal.period else 0

        def fits(hours: int) -> bool:
            """Return whether the tasks fit if everybody has so many more hours in all."""
            longer = {person: _add_hours(worker, hours, days) for person, worker in problem.workers.items()}
            return self._fits(replace(problem, workers=longer))

        index = bisect_left(_EXTRA_HOURS, True, key=fits)
        return f"everybody had {_EXTRA_HOURS[index]} h more in all" if index < len(_EXTRA_HOURS) else ""


def _add_hours(worker: Worker, hours: float, days: int) -> Worker:
    """Spread more hours over the working days among the first `days`, without going beyond a full day."""
    daily = list(worker.daily)
    working_days = [day for day in range(days) if daily[day]]
    for day in working_days:
        daily[day] = max(daily[day], min(FULL_DAY_HOURS, daily[day] + hours / len(working_days)))
    return replace(worker, daily=tuple(daily), max_hours=worker.max_hours + hours)


def _list_relaxations(question: RoomQuestion) -> Iterator[tuple[str, RoomQuestion]]:
    """Yield the proposal without each of the organiser's rules in turn, with a clause that says so."""

    def change(task: AssignmentIssue, **fields: object) -> RoomQuestion:
        """Return the question with these fields of one task replaced."""
        return question.with_issues(task.replace(**fields) if other is task else other for other in question.tasks)

    rules = question.rules
    if rules.max_tasks_each:
        raised = rules.replace(max_tasks_each=rules.max_tasks_each + 1)
        yield f"one person could have {raised.max_tasks_each} tasks", question.replace(rules=raised)
    if rules.min_tasks_each:
        yield "there were no minimum of tasks per person", question.replace(rules=rules.replace(min_tasks_each=None))

    for task in question.tasks:
        if task.due:
            yield f"“{task.name}” were not due until the end", change(task, due=None)
        for name in task.not_same_person:
            others = [other for other in task.not_same_person if other != name]
            yield f"one person could do both “{name}” and “{task.name}”", change(task, not_same_person=others)

    for task in question.tasks:
        for name in task.after:
            others = [other for other in task.after if other != name]
            yield f"“{task.name}” did not wait for “{name}”", change(task, after=others)


def _describe_chain(problem: Problem) -> str:
    """Name the chain of dependent tasks that takes the most hours, and those hours."""
    chains: dict[str, tuple[float, list[str]]] = {}
    for name, earlier in problem.predecessors.items():
        hours, names = max((chains[task] for task in earlier), default=(0.0, list[str]()))
        chains[name] = hours + problem.tasks[name].hours, [*names, f"“{name}”"]

    hours, names = max(chains[later] for _, later in problem.order)
    return f"{', then '.join(names)} ({hours:g} h)"
