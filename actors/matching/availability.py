"""Is a person free at a time? Their calendar and what they said about their time, against a candidate (pure).

No calendar and no statement is unknown, never free. A statement of one date outdoes a rule of weekdays that is older;
what is in the calendar outdoes "free on Saturdays".
"""

from collections.abc import Iterable, Sequence
from datetime import date, datetime, time, timedelta
from typing import Literal, NamedTuple
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

from actors.matching.domains import names_an_event, only_of, with_month
from actors.matching.times import (
    Stretch,
    TimePattern,
    absence,
    excepted,
    is_aside,
    is_incidental,
    is_of_a_habit,
    is_stale,
    local_date,
    makes_exception,
    only_time,
    patterns,
    scope_of_only,
    seconds_in,
    subtracted,
)
from parley.ballots import Candidate
from parley.preferences import Busy, KnownPreference, PreferenceCard, PreferenceKind

WAKING = (9 * 60, 22 * 60)
"""Minutes of a local day in which something that takes "a day" could be."""

NEEDED = timedelta(hours=4)
"""A whole day is possible while one free stretch of this length is left in its waking hours."""

FIRM = 0.65
"""Strength from which "I can't" is meant as a fact and not as a leaning."""

WEEKEND = timedelta(days=3)
"""Beyond this length a candidate is a journey: what is usual on Mondays does not rule out a week."""

LONGEST = timedelta(days=366)
"""What names more days than this is no time to meet, and its days are not looked at one by one."""

Status = Literal["free", "busy", "partly", "unknown"]


class Availability(NamedTuple):
    """`share`: how much of the time is free, 0..1. `evidence`: what says so. `leaning`: -1..1, how welcome the time is.

    `leanings`: the statements behind it.
    """

    status: Status
    share: float
    evidence: tuple[str, ...] = ()
    leaning: float = 0.0
    leanings: tuple[str, ...] = ()
    displaced: float = 0.0  # hours of busy entries this would displace


class TimeRule(NamedTuple):
    """What a person said about their time, read. `only`: the times it does not name are ruled out, in `scope`."""

    known: KnownPreference
    times: tuple[TimePattern, ...]
    only: bool
    sign: int
    doubtful: bool = False
    scope: tuple[TimePattern, ...] = (TimePattern(),)

    @property
    def firm(self) -> bool:
        """Whether it says can or cannot, rather than would rather."""
        kind = self.known.preference.kind
        if kind is PreferenceKind.DEALBREAKER:
            return True
        return kind is PreferenceKind.AVAILABILITY and self.known.preference.strength >= FIRM and not self.doubtful

    @property
    def dated(self) -> bool:
        return any(pattern.dated for pattern in self.times)


def zone_of(name: str) -> ZoneInfo:
    """The zone, or UTC for a name that is none."""
    try:
        return ZoneInfo(name)
    except (ZoneInfoNotFoundError, ValueError):
        return ZoneInfo("UTC")


def statements(card: PreferenceCard, today: date = date.min) -> list[TimeRule]:
    """Everything current the person said about times and nothing but times, hardest first."""
    zone = zone_of(card.timezone)
    found = [statement for known in card.current if (statement := _statement(known, zone, today)) is not None]
    named: dict[str, list[TimePattern]] = {}
    for each in found:
        named.setdefault(each.known.preference.quote, []).extend(each.times)
    found = [x for x in found if not is_aside((said := x.known.preference).object, said.quote, named[said.quote])]
    return sorted(found, key=lambda each: (not each.firm, each.known.evidence_id))


def _statement(known: KnownPreference, zone: ZoneInfo, today: date) -> TimeRule | None:
    preference = with_month(known.preference, zone)
    if preference.kind in (PreferenceKind.SKILL, PreferenceKind.RELATION, PreferenceKind.FACT):
        return None
    said = local_date(preference.valid_from, zone)
    stated = preference.kind is PreferenceKind.AVAILABILITY
    if not (stated or only_time(preference.object, said) or _about_doing(preference.object, said)):
        return None
    times = patterns(preference.object, said)
    if not times or any(test(preference.object, preference.quote) for test in (is_of_a_habit, names_an_event)):
        return None
    if stated and preference.polarity > 0 and (left_out := excepted(preference.object, said)):
        return TimeRule(known, left_out, False, -1)
    if not stated or preference.polarity > 0:
        if preference.polarity > 0 and (scope := _reach_of_only(preference.object, preference.quote, said)):
            return TimeRule(known, times, True, 1, scope=scope)
        return TimeRule(known, times, False, preference.polarity)
    times = absence(preference.object, preference.quote, said)
    told = preference.object, preference.quote, said
    doubtful = preference.strength < 1 and (is_incidental(*told) or is_stale(*told, today))
    return TimeRule(known, times, False, -1, doubtful) if times else None


def _reach_of_only(when: str, sentence: str, said: date) -> tuple[TimePattern, ...]:
    """Where all but this time is ruled out; empty without an "only" of it."""
    if (only := only_of(when, sentence, said)) is None:
        return ()
    return (patterns(only["part"], said) if only["part"] else scope_of_only(when, said)) or (TimePattern(),)


def _about_doing(text: str, said: date) -> bool:
    """ "work weekends", "fly before 7 am": a time with a bare verb in front of it."""
    first, _, rest = text.partition(" ")
    return first in ("work", "meet", "start", "come", "go", "do", "working", "meeting") and only_time(rest, said)


def span_of(candidate: Candidate, zone: ZoneInfo, said: date) -> tuple[Stretch, ...]:
    """The candidate's times: its own, or those its label names ("Saturday 13 June", "2026-06-13 evening").

    Whole days are the person's own, also where the room counts its days in another zone.
    """
    if candidate.start is not None:
        return (_own_days(candidate.start, candidate.end or candidate.start + timedelta(hours=2), zone),)
    dated = [pattern for text in (candidate.label, candidate.id) for pattern in patterns(text, said) if pattern.dated]
    spans: list[Stretch] = []
    for pattern in dated[:1]:
        for first, last in pattern.dates:
            if date.min < first and last < date.max and last - first <= LONGEST:
                start = datetime.combine(first, time(), zone)
                spans += pattern.within(start, datetime.combine(last + timedelta(days=1), time(), zone), zone)
    return tuple(spans)


def _own_days(start: datetime, end: datetime, zone: ZoneInfo) -> Stretch:
    """From midnight to midnight, somewhere, is from midnight to midnight here."""
    if start.time() != time() or end.time() != time() or start.date() >= end.date():
        return start, end
    return datetime.combine(start.date(), time(), zone), datetime.combine(end.date(), time(), zone)


def availability(card: PreferenceCard, candidate: Candidate, said: date) -> Availability:
    """How free the person is at the candidate's time. `said`: the local day of the question."""
    zone = zone_of(card.timezone)
    heard = statements(card, said)
    spans = span_of(candidate, zone, said)
    if not spans:
        return _recurring(heard, candidate, said)
    parts = [_in_span(card, heard, start, end, zone) for start, end in spans]
    worst = min(parts, key=lambda part: part.share if part.status != "unknown" else 0.5)
    return worst._replace(
        leaning=sum(part.leaning for part in parts) / len(parts), displaced=sum(part.displaced for part in parts)
    )


def _recurring(heard: Sequence[TimeRule], candidate: Candidate, said: date) -> Availability:
    """A weekday without a date ("Fri evening"): what the person said of such days, not the calendar."""
    asked = patterns(candidate.label, said)
    if not asked:
        return Availability("unknown", 0.5)
    if not any(each.weekdays for each in asked):  # an hour of whatever day
        heard = [each for each in heard if not any(one.weekdays or one.dated for one in each.times)]
    touching = [each for each in heard if any(a.touches(b) for a in asked for b in each.times)]
    outside = [each for each in heard if each.only and not any(_widens(one, each) for one in touching)]
    outside = [each for each in outside if any(_covers(b, a) for a in asked for b in each.scope)]
    covering = [each for each in touching if any(_covers(b, a) for a in asked for b in each.times)]
    touching = [each for each in touching if not any(_is_exception(one, each) for one in touching)]
    against = [each for each in covering if each.firm and each.sign < 0 and each in touching] + outside
    leaning, leanings = _lean([each for each in touching if each not in against])
    if against:
        return Availability("busy", 0.0, tuple(each.known.evidence_id for each in against))
    for each in covering:
        if each.firm and each.sign > 0:
            return Availability("free", 1.0, (each.known.evidence_id,), leaning, leanings)
    return Availability("unknown", 0.5, (), leaning, leanings)


def _covers(rule: TimePattern, asked: TimePattern) -> bool:
    """Whether everything that is asked falls under the rule."""
    if rule.weekdays and not (asked.weekdays and asked.weekdays <= rule.weekdays):
        return False
    first, last = asked.minutes or WAKING
    return rule.minutes is None or (rule.minutes[0] <= first and last <= rule.minutes[1])


def _in_span(
    card: PreferenceCard, heard: Sequence[TimeRule], start: datetime, end: datetime, zone: ZoneInfo
) -> Availability:
    windows, long = _windows(start, end, zone), end - start > WEEKEND
    heard = [each for each in heard if each.known.preference.reaches(start, end)]
    entries = [(known, *_when(known.busy, zone)) for known in card.busy]
    taken = [(known.evidence_id, a, b) for known, a, b in entries if not known.busy.unsure]
    for statement in heard:
        if statement.firm and (statement.dated or statement.only or not long):
            taken += _ruled_out(statement, heard, start, end, zone)
    hits = [(key, max(a, start), min(b, end)) for key, a, b in taken if a < end and b > start]
    free = subtracted(windows, [(a, b) for _, a, b in hits])
    leant = (each for each in heard if each.dated or not long or not any(one.minutes for one in each.times))
    leaning, leanings = _lean([each for each in leant if not each.firm or each.sign > 0], start, end, zone)
    share = seconds_in(free) / seconds_in(windows) if seconds_in(windows) else 0.0
    displaced = sum((min(b, end) - max(a, start)).total_seconds() / 3600
                    for known, a, b in entries if not known.busy.unsure and a < end and b > start)  # fmt: skip
    evidence = tuple(dict.fromkeys(key for key, a, b in hits if _covers_any(windows, a, b)))
    unsure = [(a, b) for known, a, b in entries if known.busy.unsure]
    known = _known_free(_spoken_for(card, unsure), heard, windows, zone)
    result = Availability("free", share, known, leaning, leanings, displaced)
    if evidence:
        away = _days_away(card, heard)
        missed = seconds_in(windows) - seconds_in(subtracted(windows, [(a, b) for key, a, b in hits if key in away]))
        possible = _is_possible(free, windows, end - start) and missed < NEEDED.total_seconds()
        return result._replace(status="partly" if possible else "busy", evidence=evidence, share=share * possible)
    return result if known else result._replace(status="unknown", share=0.5)


def _when(busy: Busy, zone: ZoneInfo) -> Stretch:
    return _own_days(busy.start, busy.end, zone) if busy.all_day else (busy.start, busy.end)


def _spoken_for(card: PreferenceCard, unsure: Sequence[Stretch]) -> list[tuple[str, datetime, datetime]]:
    """The times of which the calendars say that what is not busy is free."""
    return [(x.evidence_id, a, b) for x in card.calendars for a, b in subtracted([(x.start, x.end)], unsure)]


def _days_away(card: PreferenceCard, heard: Sequence[TimeRule]) -> set[str]:
    """The evidence of what takes whole dates: no other hours make up for a good stretch of one."""
    told = (each for each in heard if each.sign < 0 and all(x.dated and not x.minutes for x in each.times))
    return {each.known.evidence_id for each in told} | {each.evidence_id for each in card.days_away}


def _is_possible(free: Sequence[Stretch], windows: Sequence[Stretch], length: timedelta) -> bool:
    """A whole day bears an appointment as long as one good stretch is left; a timed candidate bears none."""
    if length < timedelta(hours=20):
        return False
    days = max(1, round(length / timedelta(days=1)))
    left = sum(1 for start, end in windows if any(
        min(b, end) - max(a, start) >= NEEDED for a, b in free if a < end and b > start))  # fmt: skip
    return left >= days


def _windows(start: datetime, end: datetime, zone: ZoneInfo) -> list[Stretch]:
    """The hours that matter: a timed candidate's own, the waking hours of whole days."""
    if end - start < timedelta(hours=20):
        return [(start, end)]
    return list(TimePattern(minutes=WAKING).within(start, end, zone))


def _ruled_out(
    statement: TimeRule, heard: Sequence[TimeRule], start: datetime, end: datetime, zone: ZoneInfo
) -> list[tuple[str, datetime, datetime]]:
    """The stretches a firm statement takes out of the span."""
    named = [stretch for pattern in statement.times for stretch in pattern.within(start, end, zone)]
    if statement.sign < 0:
        excused = [stretch for later in heard if _excuses(later, statement) for pattern in later.times
                   for stretch in pattern.within(start, end, zone)]  # fmt: skip
        taken = subtracted(named, excused)
    else:
        others = (pattern for each in heard if _widens(each, statement) for pattern in each.times)
        named += [stretch for pattern in others for stretch in pattern.within(start, end, zone)]
        reach = (stretch for pattern in statement.scope for stretch in pattern.within(start, end, zone))
        taken = subtracted(reach, named) if statement.only else []
    return [(statement.known.evidence_id, a, b) for a, b in taken]


def _widens(other: TimeRule, only: TimeRule) -> bool:
    """ "Only Tuesdays and Thursdays" are two statements, and neither rules the other out."""
    return other.sign > 0 and other.known.preference.quote == only.known.preference.quote


def _excuses(later: TimeRule, rule: TimeRule) -> bool:
    """A date, or one weekday, that was said to work after the rule was stated is an exception to it."""
    said, ruled = later.known.preference.valid_from, rule.known.preference.valid_from
    one_day = later.firm and said > ruled and all(len(each.weekdays) == 1 for each in (*later.times, *rule.times))
    since = later.sign > 0 and not rule.dated and (one_day or (later.dated and said >= ruled))
    return since or _is_exception(later, rule)


def _is_exception(free: TimeRule, rule: TimeRule) -> bool:
    """Friday is, in "never on weekdays except Friday"."""
    together = rule.sign < 0 and _widens(free, rule) and makes_exception(rule.known.preference.quote)
    return together and any(each.narrows(other) for each in free.times for other in rule.times)


def _known_free(
    spoken_for: Sequence[tuple[str, datetime, datetime]],
    heard: Sequence[TimeRule],
    windows: Sequence[Stretch],
    zone: ZoneInfo,
) -> tuple[str, ...]:
    """Evidence that the windows are free: calendars that cover them, or statements that name all of their days."""
    covering = list(spoken_for)
    for each in heard:
        if each.firm and each.sign > 0:
            for start, end in windows:
                covering += [(each.known.evidence_id, a, b) for p in each.times for a, b in p.within(start, end, zone)]
    left = subtracted(windows, [(a, b) for _, a, b in covering])
    if left and not (seconds_in(windows) - seconds_in(left) >= NEEDED.total_seconds() and len(windows) == 1):
        return ()
    used = [key for key, a, b in covering if any(a < end and b > start for start, end in windows)]
    return tuple(dict.fromkeys(used))


def _lean(
    heard: Iterable[TimeRule],
    start: datetime | None = None,
    end: datetime | None = None,
    zone: ZoneInfo | None = None,
) -> tuple[float, tuple[str, ...]]:
    """How welcome the time is by what was said of such times, -1..1, and the statements' ids."""
    weights: list[float] = []
    ids: list[str] = []
    taken = False  # "any evening" does not make up for "choir on Tuesdays"
    for each in heard:
        if start is not None and end is not None and zone is not None:
            inside = seconds_in([s for p in each.times for s in p.within(start, end, zone)])
            share = inside / min(seconds_in([(start, end)]), 24 * 3600.0)
            if share < 0.1 or (end - start > timedelta(hours=20) and share < 0.9 and each.sign < 0):
                continue
        weights.append(each.sign * each.known.preference.strength)
        ids.append(each.known.evidence_id)
        taken = taken or (each.sign < 0 and each.known.preference.kind is PreferenceKind.AVAILABILITY)
    return (min(weights) if taken else max(-1.0, min(1.0, sum(weights))), tuple(ids))


def _covers_any(windows: Iterable[Stretch], start: datetime, end: datetime) -> bool:
    return any(start < b and end > a for a, b in windows)
