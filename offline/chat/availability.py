"""Answer "Am I free on Saturday?" from the calendar and the typed availability, and search the calendar."""

from collections.abc import Iterator
from datetime import timedelta

from actors.chat.availability import describe_availability
from actors.chat.interface import AnswerRequest, Reply
from actors.profile.citations import cite_appointment
from offline.text.times import parse_times
from parley.profile.calendars import KnownBusy
from parley.profile.description import format_period
from parley.records import Evidence
from parley.schedule import Interval, expand, span_days
from parley.text.quotation import quote_text
from parley.text.words import measure_overlap

_MAX_TIMES = 7
_MAX_TITLES = 3
_MIN_SHARED_WORDS = 0.5  # of a question or of a title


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
    """Show the owner the days that a question names, or else the next appointments whose titles have its words.

    Return None if nothing is found, or if a guest asks.
    """
    if not request.is_owner:
        return None

    intervals = sorted(_find_intervals(question, request), key=lambda interval: interval.start)[:_MAX_TIMES]
    if intervals:
        days = describe_availability(intervals, request)
        return days.replace(kind="search", text=f"In your calendar:\n{days.text}") if days.evidence else None

    coming: dict[str, KnownBusy] = {}
    for appointment in request.profile.busy:
        if appointment.busy.end > request.now:
            coming.setdefault(appointment.busy.title, appointment)

    lines = ["Next in your calendar:"]
    evidence: list[Evidence] = []
    for title, appointment in coming.items():
        shared = max(measure_overlap(question, title), measure_overlap(title, question))
        if shared >= _MIN_SHARED_WORDS and len(evidence) < _MAX_TITLES:
            period = format_period(appointment.busy.start, appointment.busy.end, request.zone)
            lines.append(f"- {quote_text(title)}: {period}")
            evidence.append(cite_appointment(appointment, request.zone))
    return Reply(kind="search", text="\n".join(lines), evidence=tuple(evidence)) if evidence else None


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
