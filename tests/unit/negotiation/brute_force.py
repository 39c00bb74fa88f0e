"""Small task plans, and the best score that brute force finds for them."""

from collections.abc import Iterator, Mapping
from itertools import combinations, combinations_with_replacement, product
from math import inf, isclose
from random import Random
from statistics import fmean

from negotiation.shared.tasks.problem import Days, Owners, Problem, Task, Worker
from negotiation.shared.tasks.search import Search


def generate_small(seed: int) -> Problem:
    """Draw up to five tasks for up to three people over five days, with every kind of rule."""
    rng = Random(seed)
    workers = dict[str, Worker]()
    tasks = dict[str, Task]()
    for person in "xyz"[: rng.randint(2, 3)]:
        daily = tuple(rng.choices([0, 1, 2, 3], k=5))
        workers[person] = Worker(daily, rng.choice([inf, inf, 6]), rng.choice([inf, inf, 2]))
    for name in "abcde"[: rng.randint(3, 5)]:
        fit = {person: rng.uniform(-2.5, 2.5) for person in rng.sample([*workers], rng.randint(2, len(workers)))}
        tasks[name] = Task(rng.randint(1, 4), fit, Days(rng.choice([0, 0, 1]), rng.choice([2, 4, 4, 4])))
    pairs = list(combinations(tasks, 2))
    order = rng.sample(pairs, rng.randint(1, 3))
    apart = rng.sample(pairs, rng.randint(0, 1))
    return Problem(tasks, workers, tuple(order), tuple(apart), rng.choice([0, 0, 1]), rng.choice([0, 1, 1]))


def is_valid(problem: Problem, owners: Owners, dates: Mapping[str, Days]) -> bool:
    """Check a plan against every rule, without any of the solver's code."""
    for name, task in problem.tasks.items():
        if not (task.window and task.window.first <= dates[name].first <= dates[name].last <= task.window.last):
            return False
    if any(dates[earlier].last + problem.handover > dates[later].first for earlier, later in problem.order):
        return False
    for person, worker in problem.workers.items():
        own = {name: task.hours for name, task in problem.tasks.items() if owners[name] == person}
        if sum(own.values()) > worker.max_hours or not problem.min_tasks <= len(own) <= worker.max_tasks:
            return False
        for first, last in combinations_with_replacement(range(len(worker.daily)), 2):
            needed = sum(own[name] for name in own if first <= dates[name].first and dates[name].last <= last)
            if needed > sum(worker.daily[first : last + 1]) + 1e-3:
                return False
    return all(owners[one] != owners[other] for one, other in problem.apart)


def matches_brute_force(problem: Problem) -> bool:
    """Return whether the solver finds a valid plan with the best score, or proves rightly that there is none."""
    result = Search(problem).run()
    best = _find_best_score(problem)
    if best is None or result.plan is None:
        return best is None and result.is_impossible
    owners = result.plan.owners
    return is_valid(problem, owners, result.plan.dates) and isclose(_score(problem, owners), best, abs_tol=1e-6)


def _score(problem: Problem, owners: Owners) -> float:
    average = fmean(task.hours for task in problem.tasks.values())
    total = 0.0
    for person in problem.workers:
        own = [task for name, task in problem.tasks.items() if owners[name] == person]
        total += sum(task.fit[person] for task in own) - 0.3 * (sum(task.hours for task in own) / average) ** 2
    return total


def _find_best_score(problem: Problem) -> float | None:
    people = product(*(task.fit for task in problem.tasks.values()))
    splits = [dict(zip(problem.tasks, person, strict=True)) for person in people]
    timelines = list(_list_timelines(problem))
    for owners in sorted(splits, key=lambda split: -_score(problem, split)):
        if any(is_valid(problem, owners, dates) for dates in timelines):
            return _score(problem, owners)
    return None


def _list_timelines(problem: Problem) -> Iterator[dict[str, Days]]:
    """Try every last day of the tasks that others wait for. Longer dates never hurt otherwise."""
    awaited = sorted({earlier for earlier, _ in problem.order})
    for ends in product(range(5), repeat=len(awaited)):
        dates = {name: task.window for name, task in problem.tasks.items() if task.window}
        for name, end in zip(awaited, ends, strict=True):
            dates[name] = Days(dates[name].first, end)
        for earlier, later in problem.order:
            dates[later] = Days(max(dates[later].first, dates[earlier].last + problem.handover), dates[later].last)
        yield dates
