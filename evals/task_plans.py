"""Task plans: agreement with brute force on small cases, and the solver's time and gap on large ones."""

from collections.abc import Iterator, Mapping
from itertools import combinations, combinations_with_replacement, product
from math import inf, isclose
from random import Random
from statistics import fmean, median
from time import process_time
from typing import TextIO

from evals.bench import Bench
from negotiation.options.tasks.problem import Days, Owners, Problem, Task, Worker
from negotiation.options.tasks.search import Search
from scenarios.reporting import Figures, Progress, print_table

_WEEKS = 8


def generate_small(seed: int) -> Problem:
    """Draw up to five tasks for up to three people over five days, with every kind of rule."""
    rng = Random(seed)
    workers, tasks = dict[str, Worker](), dict[str, Task]()
    for person in "xyz"[: rng.randint(2, 3)]:
        daily = tuple(rng.choices([0, 1, 2, 3], k=5))
        workers[person] = Worker(daily, rng.choice([inf, inf, 6]), rng.choice([inf, inf, 2]))
    for name in "abcde"[: rng.randint(3, 5)]:
        fit = {person: rng.uniform(-2.5, 2.5) for person in rng.sample([*workers], rng.randint(2, len(workers)))}
        tasks[name] = Task(rng.randint(1, 4), fit, Days(rng.choice([0, 0, 1]), rng.choice([2, 4, 4, 4])))
    pairs = list(combinations(tasks, 2))
    order, apart = rng.sample(pairs, rng.randint(1, 3)), rng.sample(pairs, rng.randint(0, 1))
    return Problem(tasks, workers, tuple(order), tuple(apart), rng.choice([0, 0, 1]), rng.choice([0, 1, 1]))


def generate_large(seed: int, load: float) -> Problem:
    """Draw 60 tasks in chains of three for 12 people over eight weeks. They need the share `load` of all hours."""
    rng, days = Random(seed), 7 * _WEEKS
    workers, tasks = dict[str, Worker](), dict[str, Task]()
    for number in range(12):
        rate, week_away = rng.choice([8, 10, 15, 20]) / 5, rng.randrange(2 * _WEEKS)
        workers[f"p{number}"] = Worker(tuple(rate * (day % 7 < 5 and day // 7 != week_away) for day in range(days)))
    sizes = [rng.uniform(1, 4) for _ in range(60)]
    scale = load * sum(sum(each.daily) for each in workers.values()) / sum(sizes)
    for number, size in enumerate(sizes):
        fit = {person: rng.uniform(-2.5, 2.5) for person in rng.sample([*workers], 10)}
        tasks[f"t{number}"] = Task(round(size * scale), fit, Days(0, days - 1 if number % 10 else days - 15))
    order = tuple((f"t{number - 1}", f"t{number}") for number in range(60) if number % 3)
    return Problem(tasks, workers, order, tuple(rng.sample(order, 10)))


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
    result, best = Search(problem).run(), _find_best_score(problem)
    if best is None or result.plan is None:
        return best is None and result.is_impossible
    owners = result.plan.owners
    return is_valid(problem, owners, result.plan.dates) and isclose(_score(problem, owners), best, abs_tol=1e-6)


def _score(problem: Problem, owners: Owners) -> float:
    average, total = fmean(task.hours for task in problem.tasks.values()), 0.0
    for person in problem.workers:
        own = [task for name, task in problem.tasks.items() if owners[name] == person]
        total += sum(task.fit[person] for task in own) - 0.3 * (sum(task.hours for task in own) / average) ** 2
    return total


def _find_best_score(problem: Problem) -> float | None:
    people = product(*(task.fit for task in problem.tasks.values()))
    splits = [dict(zip(problem.tasks, each, strict=True)) for each in people]
    timelines = list(_list_timelines(problem))
    for owners in sorted(splits, key=lambda each: -_score(problem, each)):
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


def run(bench: Bench, progress: Progress) -> tuple[dict[str, Figures], dict[str, dict[str, Figures]]]:
    """Return the figures of 1,000 small cases, and of four large ones at each load. There are no baselines."""
    small = [generate_small(bench.seed + number) for number in range(1000)]
    figures: dict[str, Figures] = {
        "small": {
            "cases": len(small),
            "plans": sum(_find_best_score(each) is not None for each in small),
            "equal to brute force": sum(map(matches_brute_force, small)),
        }
    }
    for load in (0.5, 0.7, 0.85):
        large = [generate_large(bench.seed + number, load) for number in range(bench.limit or 4)]
        figures[f"60 x 12, {load:.0%} load"] = _measure(large)
    return figures, {}


def print_results(title: str, figures: Mapping[str, Figures], stream: TextIO) -> None:
    """Print one table for the small cases, and one for the large ones."""
    rows = {name: {"": row} for name, row in figures.items()}
    print_table(title, {"small": rows.pop("small")}, stream)
    print_table("", rows, stream)


def _measure(problems: list[Problem]) -> Figures:
    """The gap is the distance to a proven bound, in points per task."""
    seconds, gaps = list[float](), list[float]()
    for problem in problems:
        started = process_time()
        result = Search(problem).run()
        seconds.append(process_time() - started)
        if result.plan and is_valid(problem, result.plan.owners, result.plan.dates):
            gaps.append((result.bound - _score(problem, result.plan.owners)) / len(problem.tasks))
    return {
        "cases": len(problems),
        "plans": len(gaps),
        "median CPU s": median(seconds),
        "most CPU s": max(seconds),
        "median gap": median(gaps or [inf]),
        "largest gap": max(gaps, default=inf),
    }
