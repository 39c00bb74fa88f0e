"""Describe candidates and times, for the summary of how a question was understood."""

from collections.abc import Sequence
from datetime import datetime, time, timedelta
from zoneinfo import ZoneInfo

from parley.options import Candidate
from parley.profile.description import describe_recurrence


def describe_candidates(candidates: Sequence[Candidate], zone: ZoneInfo, empty: str = "what is proposed") -> str:
    """List candidates with their facts and their times in `zone`, or return `empty` if there are none."""
    return "; ".join(_describe_candidate(each, zone) for each in candidates) or empty


def describe_interval(start: datetime, end: datetime, zone: ZoneInfo) -> str:
    """Write [start, end) in `zone`. Whole days are written as dates, with the last one included."""
    start, end = start.astimezone(zone), end.astimezone(zone)
    if start.time() == end.time() == time():
        first, last = start.date(), end.date() - timedelta(days=1)
        return str(first) if first == last else f"{first} to {last}"
    if start.date() == end.date():
        return f"{start:%Y-%m-%d %H:%M} to {end:%H:%M}"
    return f"{start:%Y-%m-%d %H:%M} to {end:%Y-%m-%d %H:%M}"


def _describe_candidate(candidate: Candidate, zone: ZoneInfo) -> str:
    details = list(candidate.facts)
    if candidate.start and candidate.end:
        details.append(describe_interval(candidate.start, candidate.end, zone))
    if candidate.series:
        details.append(describe_recurrence(candidate.series))
    return f"{candidate.label} ({', '.join(details)})" if details else candidate.label
