"""Turn a room's tasks and the twins' positions into a `Problem`."""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from datetime import timedelta
from itertools import combinations
from math import inf

from negotiation.options.eligibility import list_acceptable
from negotiation.options.opinions import Opinions
from negotiation.options.tasks.problem import Days, Problem, Task, Worker
from parley.bands import round_down_to_scale
from parley.options import NO_OPINION
from parley.profile.entries import Profile
from parley.profile.hours import WorkingHours, compute_working_hours
from parley.proposals import Proposal
from parley.questions.assignment import ASSUMED_TASK_HOURS, MAX_EXTRA_WEEKS, AssignmentIssue
from parley.schedule import Period, load_zone

_WHOLE_DAY = timedelta(hours=20)


def build_problem(opinions: Opinions, proposal: Proposal, *, is_coarse: bool = False) -> Problem:
    """Build the problem of a proposal's tasks. Day 0 is the start of the room's period.

    Args:
        proposal: That of `opinions`, or a variation of it.
        is_coarse: Round down the hours that people have not disclosed, so that a result may be published.
    """
    issues, period = {issue.name: issue for issue in proposal.tasks}, opinions.proposal.period
    tasks, order = dict[str, Task](), list[tuple[str, str]]()
    for name, issue in issues.items():
        tasks[name] = Task(issue.hours or 0.0, _rate_owners(issue, opinions))
        if period and not issue.is_fixed:
            tasks[name] = Task(
                issue.hours or ASSUMED_TASK_HOURS, tasks[name].fit, _find_window(issue, proposal, period)
            )
            order += [(each, name) for each in issue.after if each in issues and not issues[each].is_fixed]
    people = sorted({person for issue in issues.values() for person in issue.assignees})
    workers = {person: _build_worker(person, opinions, proposal, is_coarse=is_coarse) for person in people}
    problem = Problem(tasks, workers, tuple(order), tuple(_list_apart(issues)), proposal.rules.min_tasks_each or 0)
    if proposal.period and _measure_depth(problem) > len(proposal.period.list_days()):
        return replace(problem, handover=0)
    return problem


def find_working_hours(person: str, opinions: Opinions, period: Period, *, is_coarse: bool = False) -> WorkingHours:
    """Return the hours that the person's twin has sent for this period, or else those of an empty profile."""
    position = opinions.get_position(person)
    sent = position.coarse_hours if is_coarse else position.working_hours
    if sent and sent.period == period:
        return sent
    return compute_working_hours(Profile(person=person, name=person), period, 7 * MAX_EXTRA_WEEKS)


def _rate_owners(issue: AssignmentIssue, opinions: Opinions) -> dict[str, float]:
    voters, fit = opinions.list_attendees(issue), dict[str, float]()
    for owner in list_acceptable(issue, opinions):
        fit[owner.id] = sum(opinions.get_score(each, issue.name, owner.id) - NO_OPINION for each in voters)
    return fit


def _find_window(issue: AssignmentIssue, proposal: Proposal, whole: Period) -> Days:
    """Keep within the task's own days, from the day of the question, and on the right side of any fixed task."""
    zone, own = load_zone(proposal.timezone), issue.period or whole
    first, last = max(own.start, proposal.asked_at.astimezone(zone).date()), min(own.end, issue.due or own.end)
    for other in proposal.tasks:
        fixed = other.find_fixed_days(zone)
        if fixed and other.name in issue.after:
            first = max(first, fixed.end + timedelta(days=1))
        if fixed and issue.name in other.after:
            last = min(last, fixed.start - timedelta(days=1))
    return Days((first - whole.start).days, (last - whole.start).days)


def _build_worker(person: str, opinions: Opinions, proposal: Proposal, *, is_coarse: bool) -> Worker:
    position, period = opinions.get_position(person), opinions.proposal.period
    is_coarse = is_coarse and not position.named_limits
    daily, limit = (), position.hours
    if period and proposal.period:  # The total also covers tasks at a fixed time, which may be on a day off.
        hours = find_working_hours(person, opinions, period, is_coarse=is_coarse)
        daily, limit = hours.daily, hours.replace(period=period.replace(end=proposal.period.end)).total
    elif is_coarse and position.hours:
        limit = round_down_to_scale(position.hours)
    return Worker(
        daily,
        _find_lowest(proposal.hours.get(person), limit),
        _find_lowest(proposal.rules.max_tasks_each, position.max_tasks),
    )


def _find_lowest(*limits: float | None) -> float:
    return min((each for each in limits if each is not None), default=inf)


def _list_apart(issues: Mapping[str, AssignmentIssue]) -> Iterator[tuple[str, str]]:
    for one, other in combinations(issues.values(), 2):
        if one.name in other.not_same_person or other.name in one.not_same_person or _are_simultaneous(one, other):
            yield one.name, other.name


def _are_simultaneous(one: AssignmentIssue, other: AssignmentIssue) -> bool:
    """A task that is dated only by its day can be done before or after another."""
    first, second = one.time, other.time
    if not (first and second and first.start < second.end and second.start < first.end):
        return False
    has_given_times = bool(one.candidates[0].start and other.candidates[0].start)
    return has_given_times or max(first.end - first.start, second.end - second.start) < _WHOLE_DAY


def _measure_depth(problem: Problem) -> int:
    """Return the most tasks that follow one another."""
    depths = dict[str, int]()
    for name, earlier in problem.predecessors.items():
        depths[name] = 1 + max((depths[each] for each in earlier), default=0)
    return max(depths.values())
