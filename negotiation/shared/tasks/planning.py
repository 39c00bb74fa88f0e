"""Share out a room's tasks: the best splits, or with a period the one best plan with dates."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import timedelta

from negotiation.shared.opinions import Opinions
from negotiation.shared.tasks.dates import date_tasks, narrow_windows
from negotiation.shared.tasks.diagnosis import Diagnosis
from negotiation.shared.tasks.problem import DatedSplit, Owners, Problem, build_problem, find_working_hours
from negotiation.shared.tasks.search import Search
from parley.identity import derive_id
from parley.options import Choice, derive_option_id
from parley.rooms.question import RoomQuestion
from parley.rooms.results import Pool, TaskReport
from parley.schedule import Period, load_zone

_STABILITY_BONUS = 0.1
"""Points for leaving a task with its owner in a recount."""


@dataclass(frozen=True)
class Splits:
    """Ways to share out the tasks, best first. `exact` means that no better one was missed."""

    found: Sequence[tuple[Choice, ...]]
    exact: bool
    report: TaskReport


def plan_tasks(opinions: Opinions, keep: int, earlier: Sequence[Pool] = ()) -> Splits:
    """Find the `keep` best splits, or say why there is none. With many tasks, this blocks for seconds.

    Args:
        earlier: A problem that one of these pools has solved is not solved again. Where the solver decides, the first
            plan among them is changed only for a reason.
    """
    proposal = opinions.proposal
    problem = build_problem(opinions, proposal)
    keep = 1 if proposal.is_left_to_solver else keep
    widest = build_problem(opinions, proposal, asked=problem.workers)
    digest = derive_id("tasks", repr((problem, widest.workers, proposal.tasks, keep))).hex
    report = TaskReport(digest=digest, assumed=_list_assumed(problem, opinions))

    known = [(pool, _list_splits(pool, problem)) for pool in earlier]
    for pool, splits in known:
        if pool.tasks.digest == digest and (splits or pool.tasks.shortfall):
            return Splits(splits, pool.exact, report.replace(shortfall=pool.tasks.shortfall))
    standing = next((splits[0] for _, splits in known if splits), None)
    if standing and proposal.is_left_to_solver:
        problem = _favour(problem, _read_owners(standing))

    best = Search(problem).run()
    if best.plan is None and widest.workers != problem.workers:
        problem = _add_doubtful_time(problem, widest)
        best = Search(problem).run()
    if best.is_impossible:
        report = report.replace(shortfall=Diagnosis(opinions, problem).explain())

    plans: list[DatedSplit] = []
    plan = best.plan
    while plan:
        plans.append(_date_plan(plan, opinions))
        plan = Search(problem, excluded=plans).run().plan if len(plans) < keep else None
    return Splits([_build_choices(split, proposal) for split in plans], Search(problem).is_settled(best), report)


def sum_hours(question: RoomQuestion, choices: Iterable[Choice]) -> dict[str, float]:
    """Return the assigned hours by person ID. Tasks without stated hours are ignored."""
    owners = _read_owners(choices)
    taken: dict[str, float] = {}
    for task in question.tasks:
        if task.hours and task.name in owners:
            taken[owners[task.name]] = taken.get(owners[task.name], 0.0) + task.hours
    return dict(sorted(taken.items()))


def _list_splits(pool: Pool, problem: Problem) -> list[tuple[Choice, ...]]:
    """Return the distinct ways in which a pool's listed options share out the problem's tasks."""
    splits = {}
    for option in pool.options:
        split = tuple(choice for choice in option.choices if choice.issue in problem.tasks)
        splits[derive_option_id(split)] = split
    return list(splits.values())


def _read_owners(choices: Iterable[Choice]) -> Owners:
    """Return the ID of the person chosen for each task, by its name."""
    return {choice.issue: choice.candidates[0].id for choice in choices if choice.candidates}


def _list_assumed(problem: Problem, opinions: Opinions) -> tuple[str, ...]:
    """Return the people whose working hours in the room's period are only assumed."""
    period = opinions.proposal.period
    given = opinions.proposal.hours
    if period is None:
        return ()

    unstated = [person for person in problem.workers if person not in given]
    return tuple(person for person in unstated if find_working_hours(person, opinions, period).assumed)


def _add_doubtful_time(problem: Problem, widest: Problem) -> Problem:
    """Return the problem with the hours that people have only if need be, which `widest` includes.

    Each person in turn is spared theirs if the tasks still fit.
    """
    wide = replace(problem, workers=widest.workers)
    for person, worker in problem.workers.items():
        spared = replace(wide, workers={**wide.workers, person: worker})
        if spared != wide and Search(spared, is_scored=False).run().plan:
            wide = spared
    return wide


def _date_plan(plan: DatedSplit, opinions: Opinions) -> DatedSplit:
    """Date a plan's tasks as early as they can be done.

    A task's hours and days may reveal its owner's pace, so secret hours are rounded down if there is time for that.
    """
    coarse = build_problem(opinions, opinions.proposal, is_coarse=True)
    dated = date_tasks(coarse, plan.owners, narrow_windows(coarse, plan.owners))
    return dated or plan


def _favour(problem: Problem, owners: Owners) -> Problem:
    """Return the problem with a small bonus for leaving each task with its present owner."""
    tasks = dict(problem.tasks)
    for name, owner in owners.items():
        fit = tasks[name].fit
        if owner in fit:
            tasks[name] = replace(tasks[name], fit={**fit, owner: fit[owner] + _STABILITY_BONUS})
    return replace(problem, tasks=tasks)


def _build_choices(plan: DatedSplit, question: RoomQuestion) -> tuple[Choice, ...]:
    """Convert a plan into one choice for each task, with its owner and any calendar dates."""
    period = question.period
    choices: list[Choice] = []
    for task in question.tasks:
        dates = None
        if period and task.name in plan.dates:
            start, end = (period.start + timedelta(days=day) for day in plan.dates[task.name])
            dates = Period(start=start, end=end)
        elif period:
            dates = task.find_fixed_days(load_zone(question.timezone))
        owner = next(candidate for candidate in task.candidates if candidate.id == plan.owners[task.name])
        choices.append(Choice(issue=task.name, candidates=(owner,), dates=dates))
    return tuple(choices)
