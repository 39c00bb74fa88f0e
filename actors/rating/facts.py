"""Compare the facts of a proposal with a person's typed limits. Only what they have stated can veto."""

from collections.abc import Collection, Iterator, Sequence
from datetime import timedelta
from decimal import Decimal
from itertools import product
from math import ceil
from typing import NamedTuple

from actors.matching.limits import check_dish
from parley.options import Candidate, convert_price
from parley.profile.agenda import assess_time
from parley.profile.assessment import is_in_force
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.food import Allergy
from parley.profile.hours import FEWEST_DAYS
from parley.profile.money import PriceLimit
from parley.profile.work import Capacity
from parley.rooms.facts import AssignedTask
from parley.rooms.proposals import Breach, LimitKind, Resolution
from parley.rooms.question import RoomQuestion
from parley.schedule import SERIES_HORIZON, Period, load_zone, span_days

_KINDS: dict[str, LimitKind] = {"time": "time", "money": "money", "work": "hours", "food": "food", "access": "access"}
_DAY = timedelta(days=1)


class LimitFinding(NamedTuple):
    """A limit that a proposal breaks or, unless that `is_certain`, may break."""

    breach: Breach
    is_certain: bool


def cite_limit(entry: ProfileEntry, lines: Sequence[int], *, is_certain: bool) -> LimitFinding:
    """Return the finding that these lines break a hard limit, or may."""
    kind = _KINDS.get(entry.value.disclosure, "other")
    return LimitFinding(Breach(evidence_id=entry.id, kind=kind, lines=tuple(lines)), is_certain)


class FactChecker:
    """Checks the facts that ask something of one person.

    Args:
        profile: As it applies to `Facts.to_question`, whose candidates its entries may be exempt from.

    Attributes:
        meeting_lines: The number of each meeting that the person is to attend, by the number of its line.
    """

    def __init__(self, profile: Profile, question: RoomQuestion, resolution: Resolution) -> None:
        facts = resolution.facts
        self._profile = profile
        self._question = question
        self._zone = load_zone(question.timezone)
        self._own = facts.select(profile.person)
        self._subjects = dict(
            zip(facts.tasks, (task.subject for task in facts.to_question(question).tasks), strict=True)
        )

        listed = [*facts.meetings, *facts.costs, *facts.dishes, *facts.tasks]
        first_line = len(resolution.list_lines(question)) - len(listed) + 1  # The facts are its last lines.
        self._lines = {fact: line for line, fact in enumerate(listed, first_line)}
        numbered = enumerate(facts.meetings, 1)
        self.meeting_lines = {self._lines[meeting]: n for n, meeting in numbered if meeting in self._own.meetings}

    def check(self) -> list[LimitFinding]:
        """Return each clash of times, sum over a budget, excess of work, and what leaves nothing to eat."""
        findings = [*self._check_meetings(), *self._check_menu()]
        for entry in self._profile.limits:
            if isinstance(entry.value, PriceLimit):
                findings += self._check_budget(entry, entry.value)
            elif isinstance(entry.value, Capacity):
                findings += self._check_work(entry, entry.value)
        return findings

    def _check_meetings(self) -> Iterator[LimitFinding]:
        """Yield the appointments, bookings and stated times that clash with a meeting."""
        question = self._question
        for meeting in self._own.meetings:
            candidate = meeting.to_candidate(self._zone)
            assessment = assess_time(self._profile, candidate, question.asked_at, question.timezone, has_time=True)
            for check in assessment.checks:
                if check.status != "met":
                    breach = Breach(evidence_id=check.evidence_id, kind="time", lines=(self._lines[meeting],))
                    yield LimitFinding(breach, check.status == "violated")

    def _check_budget(self, entry: ProfileEntry, limit: PriceLimit) -> Iterator[LimitFinding]:
        """Yield a budget if the least that the costs add up to, in its period, exceeds it.

        A cost has no category and there are no exchange rates, so such budgets are for the LLM.
        """
        if limit.category:
            return

        total = Decimal(0)
        lines: list[int] = []
        is_certain = True
        for cost in self._own.costs:
            candidate = cost.to_candidate()
            is_comparable = len({cost.price.currency, limit.currency} - {None}) < 2
            if not (is_comparable and is_in_force(entry, candidate, self._question.asked_at)):
                continue

            payers = max(1, len(cost.people or self._question.participants))
            lowest, _ = convert_price(cost.price, limit.per, candidate, payers)
            if lowest:
                total += lowest
                lines.append(self._lines[cost])
                is_certain &= _surely_applies(entry, candidate)

        if total > limit.amount:
            yield cite_limit(entry, lines, is_certain=is_certain and not entry.begins_later)

    def _check_menu(self) -> Iterator[LimitFinding]:
        """Yield the allergies and diets that together rule out every dish, by what it is stated to contain."""
        lines: dict[str, list[int]] = {}  # by entry ID
        is_certain = True
        for dish in self._own.dishes:
            candidate = dish.to_candidate()
            broken = [entry for entry in self._list_limits(candidate) if check_dish(entry, candidate) == "breach"]
            if not broken:
                return

            is_certain &= any(_surely_applies(entry, candidate) for entry in broken)
            for entry in broken:
                lines.setdefault(entry.id, []).append(self._lines[dish])

        for id, numbers in lines.items():
            entry = self._profile.by_id[id]
            yield cite_limit(entry, numbers, is_certain=is_certain and not (entry.doubt and not entry.undoubted))

    def find_allergens(self, picks: Collection[str]) -> list[LimitFinding]:
        """Return a doubt for each dish that names the person's allergen, so that the LLM alone cannot clear it.

        Args:
            picks: The labels of the listed options that the proposal takes. Its facts may leave out such a dish.
        """
        dishes: dict[Candidate, list[int]] = {dish.to_candidate(): [self._lines[dish]] for dish in self._own.dishes}
        for issue in self._question.lists:
            dishes |= {candidate: [] for candidate in issue.candidates if candidate.label in picks}

        findings = []
        for dish, lines in dishes.items():
            allergies = [entry for entry in self._list_limits(dish) if isinstance(entry.value, Allergy)]
            named = [entry for entry in allergies if check_dish(entry, dish) != "cannot_tell"]
            findings += [cite_limit(entry, lines, is_certain=False) for entry in named]
        return findings

    def _list_limits(self, candidate: Candidate) -> list[ProfileEntry]:
        """Return the person's hard limits that are in force for a candidate."""
        return [entry for entry in self._profile.limits if is_in_force(entry, candidate, self._question.asked_at)]

    def _check_work(self, entry: ProfileEntry, limit: Capacity) -> Iterator[LimitFinding]:
        """Yield a limit on work if the person's tasks exceed it, however they are spread over their days."""
        tasks = [task for task in self._own.tasks if self._subjects[task].id not in entry.exempt]
        for days, group in _group_by_days(tasks):
            if not self._holds_throughout(entry, days):
                continue

            load = len(group) if limit.unit == "tasks" else sum(task.hours or 0 for task in group)
            if not limit.amount:
                is_exceeded = True
            elif limit.per == "total":
                is_exceeded = load > limit.amount
            elif days and load:
                booked = self._sum_booked(entry, days) if limit.unit == "hours" else 0
                is_exceeded = load + booked > limit.amount * ceil(len(days.list_days()) / FEWEST_DAYS[limit.per])
            else:  # Work without dates can take as many weeks as it needs.
                is_exceeded = False

            if is_exceeded:
                is_certain = all(_surely_applies(entry, self._subjects[task]) for task in group)
                yield cite_limit(entry, [self._lines[task] for task in group], is_certain=is_certain)

    def _holds_throughout(self, entry: ProfileEntry, days: Period | None) -> bool:
        """Return whether a limit holds on the first and the last of these days or, without days, from now on."""
        if days is None:
            return not (entry.valid_until or entry.paused or entry.begins_later)
        span = span_days(days.start, days.end, load_zone(self._profile.timezone))
        edges = (span.start, span.end - _DAY)
        return all(entry.holds_during(start, start + _DAY) for start in edges)

    def _sum_booked(self, entry: ProfileEntry, days: Period) -> float:
        """Return the hours of work that other rooms have booked on these days, where a limit applies."""
        total = 0.0
        for booking in self._profile.plans.values():
            if entry.scope.project in (None, booking.project):
                total += sum(hours for day, hours in booking.work.items() if days.start <= day <= days.end)
        return total


def _group_by_days(tasks: Sequence[AssignedTask]) -> Iterator[tuple[Period | None, Sequence[AssignedTask]]]:
    """Yield all tasks without days, and then each run of days with the tasks that must be done within it."""
    if tasks:
        yield None, tasks

    dated = [(task.days, task) for task in tasks if task.days]
    for start, end in product({days.start for days, _ in dated}, {days.end for days, _ in dated}):
        within = [task for days, task in dated if start <= days.start and days.end <= end]
        if within and end - start <= SERIES_HORIZON:
            yield Period(start=start, end=end), within


def _surely_applies(entry: ProfileEntry, candidate: Candidate) -> bool:
    """Return whether a limit is neither stale nor for an occasion that the candidate may not be."""
    return not entry.doubt or candidate.id in entry.undoubted
