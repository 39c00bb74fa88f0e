"""Answer "Am I free on Saturday?" from the calendar and the typed availability, and search the calendar."""

from collections.abc import Iterator
from copy import replace
from datetime import timedelta

from actors.chatting.availability import describe_availability
from actors.chatting.interface import AnswerRequest, Reply
from offline.text.times import parse_times
from parley.schedule import Interval, expand, span_days

_MAX_TIMES = 7


def answer_availability(question: str, request: AnswerRequest) -> Reply | None:
    """Say whether the person is free at each time that a question names, or return None if it names none.

    A bare weekday means the next one.
    """
    intervals = sorted(_find_intervals(question, request), key=lambda interval: interval.start)[:_MAX_TIMES]
    if not intervals:
        return None
    is_yes_no = len(intervals) == 1 and not (question.startswith("wh") or {"busy", "away"} & {*question.split()})
    return describe_availability(intervals, request, is_yes_no=is_yes_no)


def search_calendar(question: str, request: AnswerRequest) -> Reply | None:
    """Show the owner the days that a question names. Return None if they are empty, or if a guest asks."""
    intervals = sorted(_find_intervals(question, request), key=lambda interval: interval.start)[:_MAX_TIMES]
    if not (intervals and request.is_owner):
        return None
    days = describe_availability(intervals, request)
    return replace(days, kind="search", text=f"In your calendar:\n{days.text}") if days.evidence else None


def _find_intervals(question: str, request: AnswerRequest) -> Iterator[Interval]:
    """Yield the times that a question names, day by day for up to a week."""
    today = request.now.astimezone(request.zone).date()
    times = parse_times(question, today, request.zone)
    for interval in times.intervals:
        first = interval.start.astimezone(request.zone).date()
        length = round((interval.end - interval.start) / timedelta(days=1))
        if 1 < length <= _MAX_TIMES:
            for offset in range(length):
                day = first + timedelta(days=offset)
                yield span_days(day, day, request.zone)
        else:
            yield interval

    for recurrence in times.recurrences:
        first = max(today, recurrence.first_day or today)
        last = recurrence.last_day or first + timedelta(days=6)
        if first <= last:
            yield from expand(recurrence, span_days(first, last, request.zone), request.zone) or ()
