"""What code works out for the mediator: how the listed options fare, when all are free, and a split of the tasks.

It is advice, and decides nothing.
"""

import asyncio
from collections.abc import Iterable, Iterator, Sequence
from datetime import date, datetime
from statistics import fmean
from zoneinfo import ZoneInfo

from negotiation.debate.mediator import CountAdvice
from negotiation.shared.opinions import Opinions
from negotiation.shared.panel import Panel
from negotiation.shared.state import RoomHistory
from negotiation.shared.tasks.planning import plan_tasks
from negotiation.shared.turns import run_together
from parley.issues import Issue
from parley.issues.base import describe_interval
from parley.options import Candidate, Choice
from parley.profile.agenda import span_waking_hours, subtract
from parley.rooms.question import RoomQuestion

_MAX_DAYS = 31


async def compute_advice(
    history: RoomHistory, twins: Panel, now: datetime, meetings: Iterable[datetime]
) -> CountAdvice:
    """Sum up the round's ballots, and compare calendars on the days of the options and of further `meetings`."""
    question = history.build_proposal(history.current)
    opinions = Opinions(question, history.current.ballots, now)

    options = {}
    starts = list(meetings)
    for issue in question.shared_issues:
        for candidate in issue.candidates:
            label = candidate.label if issue.judges_candidates else f"{issue.name}: {candidate.label}"
            options[label] = _describe_support(opinions, issue, candidate)
            starts += filter(None, [issue.find_subject(candidate).start])

    zone = ZoneInfo(question.timezone)
    days = sorted({start.astimezone(zone).date() for start in starts if start >= now})
    return CountAdvice(
        options=options,
        free_times=await _list_free_times(question, twins, days[:_MAX_DAYS]),
        split=await asyncio.to_thread(_describe_split, opinions) if question.tasks else (),
    )


def _describe_support(opinions: Opinions, issue: Issue, candidate: Candidate) -> str:
    """Say how a listed option fares, too coarsely to tell anybody's rating."""
    if opinions.list_vetoers(issue, candidate.id):
        return "as listed, not possible for somebody"
    ratings = [opinions.get_rating(person, issue.name, candidate.id) for person in opinions.people]
    scores = [rating.score for rating in ratings if rating.is_opinion]
    return f"rated about {round(2 * fmean(scores)) / 2:g} of 5" if scores else "nobody has a view"


async def _list_free_times(question: RoomQuestion, twins: Panel, days: Sequence[date]) -> list[str]:
    """Return the waking hours of these days at which nobody who must attend is known to be busy."""
    if not days:
        return []
    zone = ZoneInfo(question.timezone)
    free = [span_waking_hours(day, zone) for day in days]
    required = [person for person in question.participants if person not in question.optional]
    calls = [twins.try_call(person, lambda twin: twin.list_busy_times(question, days)) for person in required]
    for busy in await run_together(calls):
        free = subtract(free, [(interval.start, interval.end) for interval in busy or ()])
    return [f"{start.astimezone(zone):%a} {describe_interval(start, end, zone)}" for start, end in free] or ["never"]


def _describe_split(opinions: Opinions) -> list[str]:
    """Return the solver's best split in words, or why there is none. With many tasks, this blocks for seconds."""
    splits = plan_tasks(opinions, keep=1)
    if splits.found:
        return list(_describe_tasks(opinions.proposal, splits.found[0]))
    shortfall = splits.report.shortfall
    return [f"{shortfall.bottleneck} {shortfall.remedy}".strip()] if shortfall else []


def _describe_tasks(question: RoomQuestion, split: Sequence[Choice]) -> Iterator[str]:
    tasks = {task.name: task for task in question.tasks}
    for choice in split:
        yield from tasks[choice.issue].list_decided(choice, ZoneInfo(question.timezone))
