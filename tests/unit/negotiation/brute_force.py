"""Small task plans, and the best score that brute force finds for them."""

from collections.abc import Iterator, Mapping
from itertools import combinations, product
from math import inf, isclose
from random import Random

from negotiation.poll.tasks.dates import Timetable, Windows
from negotiation.poll.tasks.search import Problem, Work, Worker, search

type Owners = Mapping[str, str]


def generate_small(seed: int) -> Problem:
    """Draw up to five tasks for up to three people over five days, with every kind of rule."""
    rng = Random(seed)
    workers = dict[str, Worker]()
    tasks = dict[str, Work]()
    for person in "xyz"[: rng.randint(2, 3)]:
        daily = dict(enumerate(rng.choices([0, 1, 2, 3], k=5)))
        workers[person] = Worker(rng.choice([inf, inf, 6]), rng.choice([inf, inf, 2]), rng.choice([0, 0, 1]), daily)
    for name in "abcde"[: rng.randint(3, 5)]:
        people = rng.sample([*workers], rng.randint(2, len(workers)))
        tasks[name] = Work(rng.randint(1, 4), {person: rng.uniform(0, 5) for person in people})

    pairs = list(combinations(tasks, 2))
    order = rng.sample(pairs, rng.randint(0, 3))
    after = {name: tuple(earlier for earlier, later in order if later == name) for name in tasks}
    asked = {name: range(rng.choice([0, 0, 1]), rng.choice([4, 5, 5])) for name in tasks}
    return Problem(tasks, workers, rng.sample(pairs, rng.randint(0, 1)), Timetable.build(asked, after))


def matches_brute_force(problem: Problem) -> bool:
    """Return whether the solver finds a valid split that is the best for its dates, or proves that there is none."""
    found = search(problem)
    people = product(*(task.ratings for task in problem.tasks.values()))
    splits = [dict(zip(problem.tasks, owners, strict=True)) for owners in people]
    if not found.owners:
        timelines = _list_timelines(problem)
        return found.is_impossible and not any(_is_valid(problem, *plan) for plan in product(splits, timelines))
    if not _is_valid(problem, found.owners, found.windows):
        return False

    best = max(_score(problem, owners) for owners in splits if _is_valid(problem, owners, found.windows))
    return isclose(_score(problem, found.owners), best, abs_tol=0.01)


def _is_valid(problem: Problem, owners: Owners, dates: Windows) -> bool:
    """Check a split against every rule, without any of the solver's code."""
    if not all(dates[name] and set(dates[name]) <= set(window) for name, window in problem.timetable.windows.items()):
        return False
    if any(dates[earlier].stop > dates[later].start for earlier, later in problem.timetable.order):
        return False
    for person, worker in problem.workers.items():
        own = {name: task.hours for name, task in problem.tasks.items() if owners[name] == person}
        if sum(own.values()) > worker.max_hours or not worker.min_tasks <= len(own) <= worker.max_tasks:
            return False
        for start, stop in combinations(range(6), 2):
            needed = sum(own[name] for name in own if start <= dates[name].start and dates[name].stop <= stop)
            if needed > sum((worker.daily or {})[day] for day in range(start, stop)):
                return False
    return all(owners[one] != owners[other] for one, other in problem.apart)


def _score(problem: Problem, owners: Owners) -> float:
    loads = dict.fromkeys(problem.workers, 0.0)
    for name, person in owners.items():
        loads[person] += problem.efforts[name]
    ratings = sum(problem.tasks[name].ratings[person] for name, person in owners.items())
    return ratings - 0.3 * sum(load**2 for load in loads.values())


def _list_timelines(problem: Problem) -> Iterator[Windows]:
    """Try every last day of the tasks that others wait for. Longer dates never hurt otherwise."""
    awaited = sorted(dict(problem.timetable.order))
    for stops in product(range(1, 6), repeat=len(awaited)):
        yield problem.timetable.cut(dict(zip(awaited, stops, strict=True)))
