"""Interval and price arithmetic, shared by both matchers.

Nothing here reads text or looks at a second option.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from datetime import UTC, datetime, time, timedelta
from decimal import Decimal
from typing import Literal, NamedTuple
from zoneinfo import ZoneInfo

from actors.matching.interface import Assessment, MatchOption, MatchRequest, ScoreContribution
from actors.matching.wording import build_calendar_check, build_check, describe_contribution
from parley.attributes import ConstraintCheck, ConstraintStatus, Price
from parley.night import MAX_SITTING
from parley.options import Candidate
from parley.pricing import MAX_FIXED_PERIOD, WHOLE_DAY, convert_price
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.values import AccessNeed, Availability, Capacity, Diet, PriceLimit
from parley.schedule import Interval, Recurrence, expand, list_occurrences

WAKING_HOURS = (time(9), time(22))
"""The part of a day in which a whole-day option could take place."""

MIN_FREE_STRETCH = timedelta(hours=4)
"""A whole day is possible while one free stretch of this length is left."""

MAX_ROUTINE_CONFLICT = timedelta(days=3, hours=1)
"""Weekly routines do not rule out anything longer than this. The extra hour allows for a clock change."""

DEFAULT_DURATION = timedelta(hours=2)
HORIZON = timedelta(days=366)
SAMPLED_OCCURRENCES = 8

MAX_MISSED_SHARE = 0.2
"""A person who would miss more of a series vetoes it until they say otherwise. For less, they are only asked."""

_MAX_CITED_APPOINTMENTS = 8

_TIME_WEIGHTS = {"preferred": 0.6, "avoided": -0.6, "available": 0.5, "only": 0.5}

type Span = tuple[datetime, datetime]
"""A half-open range in UTC."""


class TimeStatus(NamedTuple):
    """Whether a person is free.

    Attributes:
        status: `unknown` if neither a calendar nor a statement covers the time. `partly` if some of a day is taken.
        evidence: The journal IDs of the appointments, calendars or entries that show it.
        displaced_hours: The time of the appointments that it overlaps.
    """

    status: Literal["free", "busy", "partly", "unknown"]
    evidence: tuple[str, ...] = ()
    displaced_hours: float = 0.0


def check_interval(profile: Profile, interval: Interval) -> TimeStatus:
    """Check whether the person is free in an interval. Midnight to midnight means their own whole days."""
    agenda = _Agenda(profile, interval.start, interval.end)
    statuses, hours = agenda.check_conflicts(), agenda.displaced_hours
    if violated := tuple(key for key, status in statuses.items() if status == "violated"):
        return TimeStatus("busy", violated, hours)
    if agenda.conflicts:
        certain = any(conflict.certain for conflict in agenda.conflicts)
        return TimeStatus("partly" if certain else "unknown", tuple(statuses), hours)
    stated = [entry.id for entry, value in agenda.find_covering_entries() if value.state in ("available", "only")]
    evidence = (*agenda.find_covering_calendars(), *stated)
    return TimeStatus("free" if evidence else "unknown", evidence, hours)


def has_stated_hours(profile: Profile, interval: Interval) -> bool:
    """Return whether the person has said when they sleep, or that these very hours suit them."""
    if any(isinstance(each.value, Availability) and each.value.routine == "sleep" for each in profile.current):
        return True
    agenda = _Agenda(profile.model_copy(update={"busy": ()}), interval.start, interval.end)
    return any(
        value.state != "avoided"
        and all(each.start_time and each.end_time for each in value.recurrences)
        and all(each.end - each.start <= MAX_SITTING for each in value.intervals)
        for _, value in agenda.find_covering_entries()
    )


def assess_typed(request: MatchRequest, option: MatchOption) -> Assessment:
    """Assess an option by its time, prices and stated attributes.

    Constraints that these do not decide get no check: see `list_open_constraints`.
    """
    assessment = _assess_time(request, option)
    checks = (_check_attributes(entry, request, option.candidate) for entry in request.profile.constraints)
    return assessment.model_copy(update={"checks": (*assessment.checks, *filter(None, checks))})


def list_open_constraints(profile: Profile, option: MatchOption, assessment: Assessment) -> list[ProfileEntry]:
    """List the hard constraints that have no check yet.

    In an assignment, capacity is checked over all tasks later.
    """
    checked = {check.evidence_id for check in assessment.checks}
    if option.kind == "task":
        checked |= {entry.id for entry in profile.constraints if isinstance(entry.value, Capacity)}
    return [entry for entry in profile.constraints if entry.id not in checked]


def is_only_a_time(option: MatchOption) -> bool:
    """Return whether an option stands for a time and nothing else."""
    categories = set(option.candidate.attributes.categories)
    return categories == {"time"} or (option.kind == "time" and not categories)


def has_time(option: MatchOption) -> bool:
    """Return whether an option takes place at some stated time, even one that could not be parsed."""
    attributes = option.candidate.attributes
    typed = option.candidate.start is not None or attributes.recurrence is not None
    return typed or option.kind == "time" or "time" in attributes.categories


def is_in_force(entry: ProfileEntry, candidate: Candidate, asked_at: datetime) -> bool:
    """Return whether an entry holds at an option's time.

    An undated option may be at any time after `asked_at`.
    """
    if entry.valid_until is not None and entry.valid_until <= (candidate.start or asked_at):
        return False
    return candidate.end is None or entry.valid_from <= entry.stated_at or entry.valid_from < candidate.end


def load_zone(name: str) -> ZoneInfo:
    """Load a time zone, or UTC if the name is not valid."""
    try:
        return ZoneInfo(name)
    except (KeyError, ValueError, OSError):
        return ZoneInfo("UTC")


# Attributes and prices


def _check_attributes(entry: ProfileEntry, request: MatchRequest, candidate: Candidate) -> ConstraintCheck | None:
    attributes = candidate.attributes
    match value := entry.value:
        case Availability():
            return None
        case _ if not is_in_force(entry, candidate, request.asked_at):
            return build_check(entry, candidate, "met")
        case Diet() if value.name and attributes.diets.get(value.name) is False:
            return build_check(entry, candidate, "violated")
        case AccessNeed() if attributes.access.get(value.need) is False:
            return build_check(entry, candidate, "violated")
        case PriceLimit() if value.category is None or value.category in attributes.categories:
            return check_price(entry, value, candidate, request.group_size)
        case PriceLimit():
            check = check_price(entry, value, candidate, request.group_size)
            return check if check and check.status == "met" else None
        case _:
            return None


def check_price(
    entry: ProfileEntry, limit: PriceLimit, candidate: Candidate, group_size: int
) -> ConstraintCheck | None:
    """Compare an option's price with a limit, whatever their categories. Return None if it has no price.

    A price in the limit's own unit takes precedence. The result is unknown for another currency, for a unit that
    cannot be converted, for prices on both sides of the limit, and if a disputed price would change it.
    A price without a unit is taken at face value; if it would fit when shared, the veto comes with a question.

    Args:
        entry: The profile entry that states the limit. The check cites it.
        group_size: The number of people, used to convert between prices per person and per group.
    """
    if not (prices := _list_prices(candidate)):
        return None
    readings = ([price for price in prices if price.disputed is disputed] for disputed in (False, True))
    checks = [_compare_prices(entry, limit, candidate, each, max(1, group_size)) for each in readings if each]
    statuses = {check.status for check in checks}
    if all(price.disputed for price in prices):
        statuses.add("met")  # the other reading is that it has no price
    return checks[0] if len(statuses) == 1 else build_check(entry, candidate, "unknown")


def list_compared_amounts(limit: PriceLimit, candidate: Candidate, group_size: int) -> set[Decimal]:
    """Return every amount, in the limit's unit, on which the result of `check_price` can depend.

    Args:
        group_size: The number of people, used to convert between prices per person and per group.
    """
    prices, people = _list_prices(candidate), max(1, group_size)
    amounts = {amount for price in prices for amount in convert_price(price, limit.per, candidate, people)}
    if limit.per == "person":
        amounts |= {price.amount / people for price in prices if price.per is None}
    return amounts


def _list_prices(candidate: Candidate) -> tuple[Price, ...]:
    if candidate.attributes.prices or candidate.price is None:
        return candidate.attributes.prices
    return (Price(amount=Decimal(str(candidate.price))),)


def _compare_prices(
    entry: ProfileEntry, limit: PriceLimit, candidate: Candidate, prices: Sequence[Price], people: int
) -> ConstraintCheck:
    comparable = [price for price in prices if len({price.currency, limit.currency} - {None}) < 2 or not price.amount]
    comparable = [price for price in comparable if price.per == limit.per] or comparable
    ranges = [convert_price(price, limit.per, candidate, people) for price in comparable]
    if ranges and all(lowest > limit.amount for lowest, _ in ranges):
        fits_if_shared = all(price.per is None and price.amount / people <= limit.amount for price in comparable)
        return build_check(entry, candidate, "violated", disputed=fits_if_shared and limit.per == "person")
    fits = bool(ranges) and all(highest <= limit.amount for _, highest in ranges)
    return build_check(entry, candidate, "met" if fits else "unknown")


# Times


class _Conflict(NamedTuple):
    """Time that an appointment or an entry takes. An `absence` takes whole days; a `routine` repeats."""

    evidence_id: str
    spans: list[Span]
    kind: Literal["appointment", "absence", "routine"]
    certain: bool = True


class _Agenda:
    """One person's appointments and stated availability during one interval."""

    def __init__(self, profile: Profile, start: datetime, end: datetime) -> None:
        self._profile, self._zone = profile, load_zone(profile.timezone)
        start, end = _localise_days(start, end, self._zone)
        self._length = min(end - start, HORIZON) if end > start else DEFAULT_DURATION
        self._span = (start, start + self._length)
        self._windows = self._list_windows()
        self._entries = [(entry, entry.value) for entry in profile.current if isinstance(entry.value, Availability)]
        if self._length > MAX_SITTING:
            self._entries = [(entry, value) for entry, value in self._entries if value.routine != "sleep"]
        appointments = list(self._find_appointments())
        self.displaced_hours = sum(
            _sum_durations(each.spans) / timedelta(hours=1) for each in appointments if each.certain
        )
        self._tentative = [span for each in appointments if not each.certain for span in each.spans]
        conflicts = [*(each for each in appointments if each.certain), *self._find_stated_conflicts()]
        self.conflicts = [each for each in conflicts if _intersect(each.spans, self._windows)]

    def check_conflicts(self) -> dict[str, ConstraintStatus]:
        """Return a status for each appointment and entry that overlaps the interval, by journal ID."""
        certain = [conflict for conflict in self.conflicts if conflict.certain]
        blocking = [conflict for conflict in certain if self._is_blocked([conflict])]
        if not blocking and self._is_blocked(certain):
            blocking = certain
        statuses: dict[str, ConstraintStatus] = {conflict.evidence_id: "met" for conflict in self.conflicts}
        statuses.update((each.evidence_id, "unknown") for each in self.conflicts if self._may_block(each))
        statuses.update((each.evidence_id, "violated") for each in blocking)
        return statuses

    def find_covering_calendars(self) -> list[str]:
        """Return the calendars that together cover the interval, or nothing if they leave a gap."""
        spans = {each.evidence_id: (each.start, each.end) for each in self._profile.calendars}
        if _subtract(self._windows, _subtract(spans.values(), self._tentative)):
            return []
        return [key for key, span in spans.items() if _intersect([span], self._windows)]

    def find_covering_entries(self) -> Iterator[tuple[ProfileEntry, Availability]]:
        """Yield the entries that describe the interval. Avoiding some hours says nothing about a whole day."""
        for entry, value in self._entries:
            if value.state == "unavailable" or (self._length > MAX_ROUTINE_CONFLICT and _is_weekly(value)):
                continue
            covered = _intersect(self._expand(value), self._find_scope(entry, value))
            needed = 0.5 if self._length < WHOLE_DAY or value.state == "avoided" else 0.2
            if self.measure_share(covered) >= needed:
                yield entry, value

    def measure_share(self, spans: Iterable[Span]) -> float:
        """Return how much of the relevant hours the spans cover, from 0 to 1."""
        return _sum_durations(_intersect(self._windows, spans)) / _sum_durations(self._windows)

    def _list_windows(self) -> list[Span]:
        if self._length < WHOLE_DAY:
            return [self._span]
        first = self._span[0].astimezone(self._zone).date()
        days = (first + timedelta(days=offset) for offset in range(self._length.days + 2))
        waking = (_to_utc(*(datetime.combine(day, hour, self._zone) for hour in WAKING_HOURS)) for day in days)
        return _intersect(waking, [self._span])

    def _is_blocked(self, conflicts: Sequence[_Conflict]) -> bool:
        taken = [span for conflict in conflicts for span in conflict.spans]
        if self._length < WHOLE_DAY:
            return bool(taken)
        absences = [span for conflict in conflicts if conflict.kind == "absence" for span in conflict.spans]
        if self._length > MAX_FIXED_PERIOD:
            return self.measure_share(absences) > 0.5 or self.measure_share(taken) > 0.9
        only_routines = all(conflict.kind == "routine" for conflict in conflicts)
        needed = DEFAULT_DURATION if only_routines else MIN_FREE_STRETCH
        return _sum_durations(_intersect(self._windows, absences)) >= MIN_FREE_STRETCH or not all(
            any(end - start >= min(needed, _sum_durations([window])) for start, end in _subtract([window], taken))
            for window in self._windows
        )

    def _may_block(self, conflict: _Conflict) -> bool:
        """Whether the result depends on something unknown, such as the hour of a whole-day option."""
        if self._length < WHOLE_DAY:
            return True
        return (
            conflict.kind != "appointment"
            and _sum_durations(_intersect(self._windows, conflict.spans)) >= MIN_FREE_STRETCH
        )

    def _find_appointments(self) -> Iterator[_Conflict]:
        titles = Counter(known.busy.title for known in self._profile.busy if known.busy.all_day)
        for known in self._profile.busy:
            busy = known.busy
            span = _localise_days(busy.start, busy.end, self._zone) if busy.all_day else (busy.start, busy.end)
            if span[0] < self._span[1] and span[1] > self._span[0]:
                # A single day whose title repeats is a reminder, such as bin day.
                is_absence = busy.all_day and (titles[busy.title] == 1 or busy.end - busy.start > timedelta(hours=25))
                spans = _intersect([self._span], [span])
                yield _Conflict(known.evidence_id, spans, "absence" if is_absence else "appointment", not busy.unsure)

    def _find_stated_conflicts(self) -> Iterator[_Conflict]:
        for entry, value in self._entries:
            may_pause = self._length > MAX_ROUTINE_CONFLICT and value.state == "unavailable" and _is_weekly(value)
            if not value.is_hard or (may_pause and (entry.status == "suggested" or self._length > MAX_FIXED_PERIOD)):
                continue
            is_absence = value.state == "unavailable" and any(
                each.end - each.start >= WHOLE_DAY for each in value.intervals
            )
            for certain in (False,) if may_pause else (True, False):
                taken = self._find_taken_time(entry, value, certain=certain)
                yield _Conflict(entry.id, taken, "absence" if is_absence else "routine", certain)

    def _find_taken_time(self, entry: ProfileEntry, value: Availability, *, certain: bool) -> list[Span]:
        """Return the time that an entry rules out for `certain`, or else all the time that it may rule out."""
        taken = self._find_scope(entry, value)
        if value.state == "unavailable":
            taken = _intersect(taken, self._expand(value, widen=not certain))
        for other, times in self._entries:
            same_sentence = value.state == times.state == "only" and other.quote == entry.quote
            trusted = certain or other.status == "confirmed" or entry.status == "suggested"
            if same_sentence or (trusted and _is_exception(other, times, entry, value)):
                free = _intersect(self._expand(times, widen=certain), self._find_scope(other, times))
                taken = _subtract(taken, free)
        return taken

    def _find_scope(self, entry: ProfileEntry, value: Availability) -> list[Span]:
        start = entry.valid_from if entry.valid_from > entry.stated_at else self._span[0]
        valid = _intersect([self._span], [(start, entry.valid_until or self._span[1])])
        return _subtract(valid, [(each.start, each.end) for each in value.exceptions])

    def _expand(self, value: Availability, *, widen: bool = False) -> list[Span]:
        """Expand the times. `widen` includes every time at which a rule without a first day might apply."""
        zone = load_zone(value.timezone) if value.timezone else self._zone
        window = Interval(start=self._span[0], end=self._span[1])
        intervals = list(value.intervals)
        for recurrence in value.recurrences:
            found = expand(recurrence, window, zone)
            if found is None and widen:
                widened = expand(_drop_counting(recurrence), window, zone)
                found = [window] if widened is None else widened
            intervals += found or []
        return [(each.start, each.end) for each in intervals]


def _assess_time(request: MatchRequest, option: MatchOption) -> Assessment:
    candidate = option.candidate
    entries = [entry for entry in request.profile.current if isinstance(entry.value, Availability)]
    upcoming = tuple(
        entry for entry in entries if not _is_over(entry, min(candidate.start or request.asked_at, request.asked_at))
    )
    profile = request.profile.model_copy(update={"entries": upcoming})
    constraints = {entry.id: entry for entry in entries if entry.value.is_hard}
    statuses: dict[str, ConstraintStatus] = dict.fromkeys(constraints, "met")
    hours = None
    series = candidate.series
    if series and (occurrences := list_occurrences(series, request.asked_at, load_zone(request.timezone))):
        return _assess_series(candidate, _build_agendas(profile, occurrences), constraints)
    if candidate.start is not None:
        agenda = _Agenda(profile, candidate.start, candidate.end or candidate.start)
        statuses |= agenda.check_conflicts()
        contributions = _score_time(agenda)
        hours = agenda.displaced_hours if agenda.displaced_hours or agenda.find_covering_calendars() else None
    elif (recurrence := candidate.attributes.recurrence) and (agendas := _sample_agendas(recurrence, profile, request)):
        statuses |= _check_occurrences(agendas, any_day=recurrence.rrule == "FREQ=DAILY")
        scores = Counter(score for agenda in agendas for score in _score_time(agenda))
        contributions = [score for score in _score_time(agendas[0]) if scores[score] > 2 or "BY" in recurrence.rrule]
    else:
        undecided = {entry.id for entry in upcoming} if has_time(option) else set[str]()
        statuses = {key: status for key, status in statuses.items() if key not in undecided}
        contributions = []
    checks = (
        build_check(constraints[key], candidate, status)
        if key in constraints
        else build_calendar_check(key, candidate, status)
        for key, status in statuses.items()
        if key in constraints or status != "met"
    )
    return Assessment(checks=tuple(checks), contributions=tuple(contributions), displaced_hours=hours)


def _build_agendas(profile: Profile, occurrences: Sequence[Interval]) -> list[_Agenda]:
    """Give each agenda only the appointments near it, since a calendar may hold thousands."""
    timed = [(known.busy.start.toordinal() - 2, known.busy.end.toordinal() + 2, known) for known in profile.busy]
    agendas = []
    for each in occurrences:
        day = each.start.toordinal()
        near = tuple(known for first, last, known in timed if first <= day <= last)
        agendas.append(_Agenda(profile.model_copy(update={"busy": near}), each.start, each.end))
    return agendas


def _assess_series(candidate: Candidate, agendas: Sequence[_Agenda], entries: dict[str, ProfileEntry]) -> Assessment:
    """Check every occurrence. Unless all of them are blocked, the person decides whether to miss some."""
    results = [agenda.check_conflicts() for agenda in agendas]
    missed = sum("violated" in result.values() for result in results) / len(results)
    obstacles: dict[str, ConstraintStatus] = {}
    for key, status in (item for result in results for item in result.items()):
        if status != "met" and obstacles.get(key) != "violated":
            obstacles[key] = status if missed > MAX_MISSED_SHARE else "unknown"
    checks = [build_check(x, candidate, obstacles.get(key, "met"), disputed=missed < 1) for key, x in entries.items()]
    appointments = [key for key in obstacles if key not in entries][:_MAX_CITED_APPOINTMENTS]
    checks += (build_calendar_check(key, candidate, obstacles[key], disputed=missed < 1) for key in appointments)
    if missed:
        key, reason = next(iter(obstacles)), "would miss some of the dates"
        scores = [ScoreContribution(evidence_id=key, weight=-min(1, 0.1 + 2 * missed), confidence=0.9, reason=reason)]
    else:
        counts = Counter(score for agenda in agendas for score in _score_time(agenda))
        calendars = agendas[0].find_covering_calendars()  # few calendars reach to the end of a series
        scores = [x for x, count in counts.items() if 2 * count >= len(agendas) or x.evidence_id in calendars]
    hours = sum(agenda.displaced_hours for agenda in agendas)
    is_known = hours or agendas[0].find_covering_calendars()
    return Assessment(checks=tuple(checks), contributions=tuple(scores), displaced_hours=hours if is_known else None)


def _sample_agendas(recurrence: Recurrence, profile: Profile, request: MatchRequest) -> list[_Agenda]:
    """Build agendas for the next occurrences of an undated option. The calendar does not apply to those."""
    zone = load_zone(request.timezone)
    tomorrow = datetime.combine(request.asked_at.astimezone(zone).date() + timedelta(days=1), time(), zone)
    occurrences = expand(_drop_counting(recurrence), Interval(start=tomorrow, end=tomorrow + HORIZON), zone) or []
    stated = profile.model_copy(update={"busy": (), "calendars": ()})
    return [
        _Agenda(stated, each.start.astimezone(zone), each.end.astimezone(zone))
        for each in occurrences[:SAMPLED_OCCURRENCES]
    ]


def _check_occurrences(agendas: Sequence[_Agenda], *, any_day: bool) -> dict[str, ConstraintStatus]:
    """A constraint is violated if it blocks every occurrence, and unknown if it may block the next one or several."""
    results = [agenda.check_conflicts() for agenda in agendas]
    statuses: dict[str, ConstraintStatus] = {}
    for key in dict.fromkeys(key for result in results for key in result):
        affected = [result.get(key, "met") != "met" for result in results]
        if all(result.get(key) == "violated" for result in results):
            statuses[key] = "violated"
        elif sum(affected) * 2 >= len(affected) or (affected[0] and not any_day):
            statuses[key] = "unknown"
    return statuses


def _score_time(agenda: _Agenda) -> list[ScoreContribution]:
    scores: list[tuple[str, float, str]] = []
    for entry, value in agenda.find_covering_entries():
        weight = _TIME_WEIGHTS[value.state]
        free = value.state in ("available", "only")
        scores.append((entry.id, weight, "is free then" if free else describe_contribution(value, weight)))
    if conflicts := [conflict for conflict in agenda.conflicts if conflict.certain]:
        taken = agenda.measure_share(span for conflict in conflicts for span in conflict.spans)
        scores.append((conflicts[0].evidence_id, -0.6 * taken, "is busy for part of that time"))
    elif calendars := agenda.find_covering_calendars():
        scores.append((calendars[0], 0.4, "is free then"))
    return [
        ScoreContribution(evidence_id=key, weight=weight, confidence=0.9, reason=reason)
        for key, weight, reason in scores
    ]


def _is_over(entry: ProfileEntry, now: datetime) -> bool:
    value = entry.value
    if isinstance(value, Availability) and not value.recurrences and all(each.end <= now for each in value.intervals):
        return True
    return entry.valid_until is not None and entry.valid_until <= now


def _is_exception(entry: ProfileEntry, times: Availability, rule: ProfileEntry, rule_times: Availability) -> bool:
    """Whether "I am free on the 13th" overrides a routine that is no newer, or an absence that is older."""
    if times.state != "available" or times.recurrences:
        return False
    return entry.stated_at >= rule.stated_at if rule_times.recurrences else entry.stated_at > rule.stated_at


def _is_weekly(value: Availability) -> bool:
    """Whether the value is an open-ended routine on certain weekdays or at certain hours."""
    return not value.intervals and all(
        each.last_day is None
        and "BYMONTH=" not in each.rrule
        and ("BYDAY" in each.rrule or each.start_time or each.end_time)
        for each in value.recurrences
    )


def _drop_counting(recurrence: Recurrence) -> Recurrence:
    """Turn "every other Saturday" into "every Saturday" if it has no first day to count from."""
    parts = [part for part in recurrence.rrule.split(";") if not part.startswith(("INTERVAL=", "COUNT="))]
    return recurrence if recurrence.first_day else recurrence.model_copy(update={"rrule": ";".join(parts)})


def _localise_days(start: datetime, end: datetime, zone: ZoneInfo) -> Span:
    """Whole days anywhere are the same whole days in `zone`. Other times stay as they are."""
    if start.time() == end.time() == time() and start < end:
        start, end = start.replace(tzinfo=zone), end.replace(tzinfo=zone)
    return _to_utc(start, end)


def _to_utc(start: datetime, end: datetime) -> Span:
    """Convert to UTC. Open ends such as the year 9999 are moved far enough inwards for date arithmetic."""
    earliest, latest = datetime(1000, 1, 1, tzinfo=UTC), datetime(9000, 1, 1, tzinfo=UTC)
    start, end = (min(max(moment, earliest), latest).astimezone(UTC) for moment in (start, end))
    return start, end


def _subtract(spans: Iterable[Span], removed: Iterable[Span]) -> list[Span]:
    gaps = sorted(_to_utc(start, end) for start, end in removed if start < end)
    left: list[Span] = []
    for start, end in spans:
        position = start
        for gap_start, gap_end in gaps:
            if gap_start >= end:
                break
            if gap_start > position:
                left.append((position, gap_start))
            position = max(position, gap_end)
        if position < end:
            left.append((position, end))
    return left


def _intersect(spans: Iterable[Span], others: Iterable[Span]) -> list[Span]:
    spans = list(spans)
    return _subtract(spans, _subtract(spans, others))


def _sum_durations(spans: Iterable[Span]) -> timedelta:
    return sum((end - start for start, end in spans), timedelta())
