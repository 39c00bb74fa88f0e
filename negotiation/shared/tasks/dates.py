"""Find the days on which tasks can be done, and date them once they have owners."""

from collections.abc import Iterable, Mapping

from negotiation.shared.tasks.problem import EPSILON, DatedSplit, Days, Owners, Problem, Worker

type Windows = Mapping[str, Days]


def narrow_windows(problem: Problem, owners: Owners | None = None) -> Windows:
    """Return each task's earliest start and latest end, by the critical path method (Kelley and Walker 1959).

    Every plan lies within them. Without `owners`, each task is taken to go to whoever is fastest.
    """

    def count_days(name: str, days: range) -> int:
        """Return the fewest days from the start of a task until the next one can start, working on `days` in order."""
        task = problem.tasks[name]
        people = [owners[name]] if owners else task.fit
        fewest = min(count_days_needed(problem.workers[person], task.hours, days) for person in people)
        return fewest - 1 + problem.handover

    windows = dict(problem.windows)
    for name, (first, last) in problem.windows.items():
        for earlier in problem.predecessors[name]:
            start, end = windows[earlier]
            first = max(first, start + count_days(earlier, range(start, end + 1)))
        windows[name] = Days(first, last)

    for name in reversed(problem.windows):
        start, end = windows[name]
        for earlier in problem.predecessors[name]:
            first, last = windows[earlier]
            windows[earlier] = Days(first, min(last, end - count_days(name, range(end, start - 1, -1))))
    return windows


def count_days_needed(worker: Worker, hours: float, days: Iterable[int]) -> int:
    """Return how many of the days, in their order, the work takes. One more than there are if they are too few."""
    count = 1
    for day in days:
        hours -= worker.daily[day]
        if hours <= EPSILON:
            break
        count += 1
    return count


def separate_windows(problem: Problem, windows: Windows) -> Windows:
    """Divide the time along each chain of tasks by their hours, so that any dates within the result keep the order."""
    remaining = dict.fromkeys(windows, 0.0)
    for name in reversed(problem.windows):
        remaining[name] += problem.tasks[name].hours
        for earlier in problem.predecessors[name]:
            remaining[earlier] = max(remaining[earlier], remaining[name])

    chain_ends = {name: window.last for name, window in windows.items()}
    for name in reversed(problem.windows):
        for earlier in problem.predecessors[name]:
            chain_ends[earlier] = max(chain_ends[earlier], chain_ends[name])

    separate: dict[str, Days] = {}
    for name, (first, last) in windows.items():
        first = max([first, *(separate[earlier].last + problem.handover for earlier in problem.predecessors[name])])
        task = problem.tasks[name]
        share = round((chain_ends[name] + 1 - first) * task.hours / remaining[name])
        days = range(first, last + 1)
        fewest = min(count_days_needed(problem.workers[person], task.hours, days) for person in task.fit)
        separate[name] = Days(first, min(last, first + max(share, fewest) - 1))
    return separate


def date_tasks(problem: Problem, owners: Owners, targets: Windows) -> DatedSplit | None:
    """Date the tasks, with each owner working as early as they can, first on the task whose target ends first.

    Return None if a task overruns its window. If the targets keep the order and can be met at all, this meets them
    (Horn 1974).
    """
    free = {person: list(worker.daily) for person, worker in problem.workers.items()}
    dates: dict[str, Days] = {}
    for name in sorted(problem.windows, key=lambda task: targets[task].last):
        first, last = problem.windows[name]
        first = max([first, *(dates[earlier].last + problem.handover for earlier in problem.predecessors[name])])
        days = _take_hours(free[owners[name]], problem.tasks[name].hours, range(first, last + 1))
        if days is None:
            return None
        dates[name] = days
    return DatedSplit(owners, dates)


def _take_hours(free: list[float], hours: float, days: range) -> Days | None:
    """Take the earliest free hours on these days out of `free`, and return when they are. None if there are too few."""
    first = days.stop
    for day in days:
        if free[day] <= EPSILON:
            continue
        first = min(first, day)
        taken = min(hours, free[day])
        free[day] -= taken
        hours -= taken
        if hours <= EPSILON:
            return Days(first, day)
    return None
