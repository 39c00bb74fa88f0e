"""The night that is assumed for a person who has not said when they sleep."""

from collections.abc import Iterable
from datetime import datetime, time, timedelta
from zoneinfo import ZoneInfo

from parley.identity import derive_id
from parley.options import Candidate
from parley.proposals import Proposal
from parley.schedule import MAX_SITTING, Interval, span_hours

NIGHT_EVIDENCE = str(derive_id("assumption", "night"))
"""Stands in for a journal ID where a check rests only on the clock in the person's time zone."""

AWAKE = (time(7), time(23))
_MAX_OVERRUN = timedelta(hours=2)


def list_sittings(candidate: Candidate, proposal: Proposal) -> list[Interval]:
    """List a candidate's times, without days and stays. A bare "at 11:00" is placed on the day of the question."""
    zone = ZoneInfo(proposal.timezone)
    times = candidate.list_times(zone, proposal.asked_at)
    if not times and (rule := candidate.attributes.recurrence) and rule.start_time:
        times = [span_hours(proposal.asked_at.date(), rule.start_time, rule.end_time, rule.get_zone(zone))]
    return [each for each in times if each.end - each.start <= MAX_SITTING]


def list_outside(hours: tuple[time, time], times: Iterable[Interval], zone: ZoneInfo) -> list[Interval]:
    """Return the times that start outside these local hours, or run on for two hours or more after them."""

    def is_inside(at: datetime) -> bool:
        return hours[0] <= at.astimezone(zone).time() < hours[1]

    return [x for x in times if not (is_inside(x.start) and is_inside(max(x.start, x.end - _MAX_OVERRUN)))]
