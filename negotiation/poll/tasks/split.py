"""Share out a list of tasks by each person's verdict on doing each, or say why they do not fit."""

from collections.abc import Mapping
from copy import replace
from dataclasses import dataclass
from datetime import date, timedelta
from itertools import combinations, product
from math import inf
from random import Random

from negotiation.poll.tasks.dates import Timetable
from negotiation.poll.tasks.search import Found, Problem, Work, Worker, search
from parley.options import NO_OPINION, Option, OptionList, make_option
from parley.rooms.outcomes import Outcome
from parley.rooms.question import RoomQuestion
from parley.rooms.verdicts import TwinVerdicts, WorkLimits
from parley.schedule import MAX_SITTING, Period

_ASSUMED = "Assumed: eight hours on each working day, where somebody has not said how much time they have."


@dataclass(frozen=True)
class Split:
    """The listed tasks in order, as new options with their owners and days.

    `note` says what it assumed, or why they do not fit.
    """

    options: tuple[Option, ...]
    outcome: Outcome
    note: str = ""


def split_tasks(
    question: RoomQuestion, listed: OptionList, verdicts_by_person: Mapping[str, TwinVerdicts], rng: Random
) -> Split:
    """Give every task an owner among the people in `verdicts_by_person`. With many tasks, this blocks for seconds.

    Args:
        verdicts_by_person: By person ID, with people's marks applied.
        rng: Decides between equal splits.
    """
    people = rng.sample(sorted(verdicts_by_person), len(verdicts_by_person))
    problem = _build_problem(question, listed, {person: verdicts_by_person[person] for person in people})
    for name, task in problem.tasks.items():
        if not task.ratings:
            return Split((), "all_vetoed", f"Nobody can take on “{name}”. It would help to change or remove it.")
    for name, window in problem.timetable.windows.items():
        if not window:
            return Split((), "all_vetoed", f"No day is left for “{name}”, given the tasks before and after it.")

    found = search(problem)
    if found.owners:
        workloads = filter(None, (verdicts_by_person[owner].workload for owner in found.owners.values()))
        is_assumed = any(workload.working_hours and workload.working_hours.assumed for workload in workloads)
        return Split(
            tuple(_assign(option, found) for option in listed.options), "decided", _ASSUMED if is_assumed else ""
        )
    if found.is_impossible:
        return Split((), "all_vetoed", _explain(problem))
    return Split((), "incomplete", "The search stopped before it found a split. It would help to list fewer tasks.")


def _build_problem(
    question: RoomQuestion, listed: OptionList, verdicts_by_person: Mapping[str, TwinVerdicts]
) -> Problem:
    """Convert the tasks, the verdicts and the caps into numbers."""
    tasks = {option.label: _build_work(option, verdicts_by_person) for option in listed.options}
    workers = {person: _build_worker(question, twin_verdicts) for person, twin_verdicts in verdicts_by_person.items()}
    apart = [(one.label, other.label) for one, other in combinations(listed.options, 2) if _are_apart(one, other)]

    asked = {option.label: _find_days(option, question) for option in listed.options}
    after = {option.label: option.facts.tasks[0].after for option in listed.options}
    timetable = Timetable.build({name: days for name, days in asked.items() if days is not None}, after)
    return Problem(tasks, workers, apart, timetable)


def _build_work(option: Option, verdicts_by_person: Mapping[str, TwinVerdicts]) -> Work:
    """Return a task's hours, which a shift's time states too, and the rating of each person who can do it."""
    task = option.facts.tasks[0]
    ratings = {}
    for person, twin_verdicts in verdicts_by_person.items():
        verdict = twin_verdicts.get_verdict(option.id)
        if not (verdict.vetoes or verdict.misses):
            ratings[person] = NO_OPINION if verdict.rating is None else verdict.rating

    lengths = (meeting.end - meeting.start for meeting in option.facts.meetings)
    attended = sum(length / timedelta(hours=1) for length in lengths if length <= MAX_SITTING)
    return Work(task.hours or attended, ratings, is_shift=bool(option.facts.meetings))


def _build_worker(question: RoomQuestion, twin_verdicts: TwinVerdicts) -> Worker:
    """Return what a person can take on, by the stricter of their own limits and the organiser's."""
    workload = twin_verdicts.workload or WorkLimits()
    daily = None
    if working := workload.working_hours:
        daily = {day.toordinal(): hours for day, hours in working.select(working.period).items()}

    max_hours = _find_lowest(workload.hours, question.hours.get(twin_verdicts.person))
    max_tasks = _find_lowest(workload.max_tasks, question.rules.max_tasks_each)
    return Worker(max_hours, max_tasks, question.rules.min_tasks_each or 0, daily)


def _find_lowest(*limits: float | None) -> float:
    """Return the lowest limit that is set, or infinity."""
    return min((limit for limit in limits if limit is not None), default=inf)


def _are_apart(one: Option, other: Option) -> bool:
    """Return whether two tasks need different owners, by a rule or because their hours overlap."""
    if one.label in other.facts.tasks[0].not_same_person or other.label in one.facts.tasks[0].not_same_person:
        return True
    shifts = product(one.facts.meetings, other.facts.meetings)
    return any(first.start < second.end and second.start < first.end for first, second in shifts)


def _find_days(option: Option, question: RoomQuestion) -> range | None:
    """Return the day of a shift, or the days of another task from that of the question on. None if it has none."""
    if option.facts.meetings:
        day = option.facts.meetings[0].start.astimezone(question.zone).toordinal()
        return range(day, day + 1)
    days = option.facts.tasks[0].days
    today = question.asked_at.astimezone(question.zone).date()
    return range(max(days.start, today).toordinal(), days.end.toordinal() + 1) if days else None


def _assign(option: Option, found: Found) -> Option:
    """Return a listed task with its owner, who alone attends a shift, and the days that the order leaves it."""
    task = replace(option.facts.tasks[0], owner=found.owners[option.label])
    if task.days and not option.facts.meetings:
        window = found.windows[option.label]
        task = replace(task, days=Period(start=date.fromordinal(window[0]), end=date.fromordinal(window[-1])))
    shifts = [replace(meeting, people=(task.owner,)) for meeting in option.facts.meetings]
    return make_option(option.text, replace(option.facts, meetings=shifts, tasks=(task,)))


def _explain(problem: Problem) -> str:
    """Say which kind of rule keeps the tasks from fitting, by lifting each in turn. It names no person or limit."""
    problem = replace(problem, apart=())
    if search(problem).owners:
        return "Too few people can take on the tasks that need different people."

    workers = {person: replace(worker, max_tasks=inf, min_tasks=0) for person, worker in problem.workers.items()}
    problem = replace(problem, workers=workers)
    if search(problem).owners:
        return "The tasks do not fit into the limits on tasks per person."

    if search(replace(problem, timetable=Timetable({}, []))).owners:
        return "The tasks cannot be done on their days and in their order. More time would help."
    hours = sum(task.hours for task in problem.tasks.values())
    return (
        f"The tasks ({hours:g} h) do not fit into the hours of those who can do them. "
        "More time, more people or fewer tasks would help."
    )
