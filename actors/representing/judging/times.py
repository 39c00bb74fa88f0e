"""Compare an option's meetings with a person's calendar and stated times."""

from collections import Counter
from collections.abc import Iterator, Sequence
from datetime import time, timedelta
from typing import NamedTuple
from zoneinfo import ZoneInfo

from parley.attributes import LimitStatus
from parley.profile.agenda import Agenda, Diary, FreeTime, has_stated_hours
from parley.profile.entries import Profile
from parley.rooms.question import RoomQuestion
from parley.schedule import MAX_SITTING, Interval, Period, load_zone, span_days

_MAX_MISSED_SHARE = 0.2
"""A person who would miss more of a series vetoes it. For less, they are only asked."""

_MAX_CITED_APPOINTMENTS = 8
_AWAKE = (time(7), time(23))
_MAX_OVERRUN = timedelta(hours=2)

# How far each of these speaks for a time, from -1 to 1.
_STATED_LEANINGS = {"preferred": 0.6, "avoided": -0.6, "available": 0.5, "only": 0.5}
_FREE_LEANING = 0.4
_TAKEN_LEANING = -0.6


class TimeFit(NamedTuple):
    """How a meeting suits a person, by the journal IDs of their appointments, calendars and entries.

    Attributes:
        obstacles: What rules it out, or may.
        leanings: How far each speaks for it, from -1 to 1.
    """

    obstacles: dict[str, LimitStatus]
    leanings: dict[str, float]


def check_times(diary: Diary, times: Sequence[Interval], *, is_bare: bool) -> TimeFit:
    """Check a meeting's one time, or the occurrences of its series.

    Being free counts in its favour only if the option `is_bare`: a time and nothing else.
    """
    agendas = _build_agendas(diary, times)
    results = [agenda.check_conflicts() for agenda in agendas]
    missed = sum("violated" in result.values() for result in results) / max(1, len(results))

    obstacles: dict[str, LimitStatus] = {}
    for result in results:
        for id, status in result.items():
            if status != "met" and obstacles.get(id) != "violated":
                obstacles[id] = status if missed > _MAX_MISSED_SHARE else "unknown"

    if missed:
        stated = {entry.id for entry in diary.entries}
        firmest = sorted(obstacles, key=lambda id: obstacles[id] != "violated")
        appointments = [id for id in firmest if id not in stated][:_MAX_CITED_APPOINTMENTS]
        cited = {id: status for id, status in obstacles.items() if id in stated or id in appointments}
        return TimeFit(cited, {firmest[0]: -min(1, 0.1 + 2 * missed)})

    counts = Counter(leaning for agenda in agendas for leaning in _list_leanings(agenda, is_bare=is_bare))
    calendars = {calendar.evidence_id for calendar in diary.calendars}  # Few reach to the end of a series.
    usual = {id: leaning for (id, leaning), count in counts.items() if 2 * count >= len(agendas) or id in calendars}
    return TimeFit(obstacles, usual)


def _build_agendas(diary: Diary, times: Sequence[Interval]) -> list[Agenda]:
    """Build an agenda for each time, with only the appointments near it: a calendar may hold thousands."""
    dated = [(known.busy.start.toordinal() - 2, known.busy.end.toordinal() + 2, known) for known in diary.busy]
    agendas = []
    for start, end in ((interval.start, interval.end) for interval in times):
        near = [known for first, last, known in dated if first <= end.toordinal() and start.toordinal() <= last]
        agendas.append(Agenda(diary._replace(busy=near), start, end))
    return agendas


def _list_leanings(agenda: Agenda, *, is_bare: bool) -> Iterator[tuple[str, float]]:
    """Yield each stated time, appointment or calendar that speaks for or against a possible time, and how far."""
    for entry, value in agenda.find_covering_entries():
        if is_bare or value.state in ("preferred", "avoided"):
            yield entry.id, _STATED_LEANINGS[value.state]

    if conflicts := [conflict for conflict in agenda.conflicts if conflict.certain]:
        taken = agenda.measure_share(span for conflict in conflicts for span in conflict.spans)
        yield conflicts[0].evidence_id, _TAKEN_LEANING * taken
    elif is_bare and (calendars := agenda.find_covering_calendars()):
        yield calendars[0], _FREE_LEANING


def is_at_night(profile: Profile, times: Sequence[Interval], room_zone: ZoneInfo) -> bool:
    """Return whether a meeting may be in the night of a person who has not stated their hours.

    One that is at night on the organiser's clock too was meant to be.
    """
    own_zone = load_zone(profile.timezone)
    sittings = [interval for interval in times if interval.end - interval.start <= MAX_SITTING]
    nights = [sitting for sitting in sittings if _is_by_day(sitting, room_zone) and not _is_by_day(sitting, own_zone)]
    return bool(nights) and not has_stated_hours(profile, nights[0])


def _is_by_day(interval: Interval, zone: ZoneInfo) -> bool:
    """Return whether an interval starts in the waking hours of a zone, and ends less than two hours after them."""
    moments = (interval.start, max(interval.start, interval.end - _MAX_OVERRUN))
    return all(_AWAKE[0] <= moment.astimezone(zone).time() < _AWAKE[1] for moment in moments)


def list_busy_times(profile: Profile, question: RoomQuestion, period: Period) -> list[Interval]:
    """Return the times that appointments and hard limits certainly take on these days of the room's zone."""
    days = span_days(period.start, period.end, question.zone)
    agenda = FreeTime(Diary.from_profile(profile), (days.start, days.end))
    blocks = list(agenda.list_appointments())
    for entry, value in agenda.entries:
        blocks += agenda.list_blocks(entry, value)

    spans = sorted(span for block in blocks if block.certain for span in block.spans)
    return [Interval(start=start, end=end) for start, end in spans if start < end]
