"""Compare the facts of an option with a person's typed limits. Only what they have stated can veto."""

from collections.abc import Iterable, Iterator, Sequence
from copy import replace
from decimal import Decimal
from itertools import chain, product

from actors.knowing.profile.typed_links import get_category
from actors.representing.judging.request import add_leanings, cite_limit, find_list, is_in_force
from actors.representing.judging.times import check_times, is_at_night
from actors.representing.judging.workload import WorkChecker, list_booked
from parley.options import Dish, Expense, Option
from parley.profile.agenda import Diary, check_interval
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.food import Allergy, Diet
from parley.profile.money import PriceLimit, find_least_amount, sum_recurring
from parley.profile.time import Availability
from parley.profile.work import Capacity
from parley.rooms.question import RoomQuestion
from parley.rooms.verdicts import NIGHT_EVIDENCE, Breach, Verdict
from parley.schedule import load_zone, span_days
from parley.text.words import STOP_WORDS, space_characters, split_words, stem

_LOOKALIKES = ("eggplant", "nutmeg")  # Unlike eggnog and a nutloaf, these have no egg or nut.

_NIGHT_LEANING = -0.5
"""So that a time by day wins, even if nothing else is known."""


class FactChecker:
    """Checks the facts of one option that ask something of one person.

    Attributes:
        limits: Their hard limits that apply to the option.
        meeting_lines: The number of each meeting that they are to attend, by the number of its line.
    """

    def __init__(self, profile: Profile, question: RoomQuestion, option: Option) -> None:
        facts = option.facts
        self._profile = profile
        self._question = question
        self._option = option
        self._list = find_list(question, option)
        self._own = facts.select(profile.person)
        self.limits = [entry for entry in profile.limits if is_in_force(entry, option, question.asked_at)]

        listed = facts.list_all()
        first_line = len(question.list_lines(option)) - len(listed) + 1  # The facts are its last lines.
        self._lines = {fact: line for line, fact in enumerate(listed, first_line)}
        numbered = enumerate(facts.meetings, 1)
        self.meeting_lines = {self._lines[meeting]: n for n, meeting in numbered if meeting in self._own.meetings}

    def check(self, picks: Sequence[str] = ()) -> Verdict:
        """Find each clash of times, sum over a budget, excess of work, and what leaves nothing to eat.

        The rating says only how the times suit the person.

        Args:
            picks: The labels of the listed options that a proposal takes. Its facts may leave out such a dish.
        """
        vetoes = list(self._check_menu())
        for entry in self.limits:
            if isinstance(entry.value, PriceLimit):
                vetoes += self._check_budget(entry, entry.value)
            elif isinstance(entry.value, Capacity):
                vetoes += self._check_work(entry, entry.value)

        timed = self._check_meetings()
        doubts = [*timed.doubts, *self._find_allergens(picks), *self._find_absences()]
        return replace(timed, vetoes=[*timed.vetoes, *vetoes], doubts=doubts)

    def list_open_limits(self) -> list[ProfileEntry]:
        """Return the limits for which the facts do not have all that is needed. The matcher judges those."""
        return [entry for entry in self.limits if not self._can_compare(entry)]

    def _can_compare(self, entry: ProfileEntry) -> bool:
        """Return whether the facts are enough to clear a limit. Code knows no exchange rates, and guesses no length."""
        own = self._own
        match entry.value:
            case Availability():
                return bool(own.meetings)
            case PriceLimit(per=per) as limit if own.costs and self._covers_all_costs(entry):
                units = (None, "person", "group") if per in ("person", "group") else (per,)
                return all(_is_comparable(cost, limit) and cost.price.per in units for cost in own.costs)
            case Capacity(unit=unit):
                return bool(own.tasks) and (unit == "tasks" or all(task.hours for task in own.tasks))
            case _:
                return False

    def _covers_all_costs(self, budget: ProfileEntry) -> bool:
        """Return whether neither a budget nor an exception to it is for one category, which a cost does not have."""
        exceptions = [entry for entry in budget.find_exceptions(self._profile.by_id) if not entry.superseded_at]
        return not any(map(get_category, [budget, *exceptions]))

    def _check_budget(self, entry: ProfileEntry, limit: PriceLimit) -> Iterator[Breach]:
        """Yield a budget if the least that the costs add up to in its period, with those that stand, exceeds it."""
        person = self._profile.person
        recurring = [cost for booking in list_booked(self._profile, entry) for cost in chain(*booking.costs.values())]
        if self._covers_all_costs(entry) and exceeds_budget(limit, self._option, self._question, person, recurring):
            counted = [cost for cost in self._own.costs if cost.price.amount and _is_comparable(cost, limit)]
            yield cite_limit(entry, [self._lines[cost] for cost in counted])

    def _check_meetings(self) -> Verdict:
        """Return a verdict on the meetings alone, by the person's appointments, bookings, stated times and night."""
        question = self._question
        diary = Diary.from_profile(self._profile, self._option.id)
        is_bare = self._list is not None and self._list.kind == "times"

        vetoes: list[Breach] = []
        doubts: list[Breach] = []
        leanings: dict[str, float] = {}
        for meeting in self._own.meetings:
            lines = (self._lines[meeting],)
            times = meeting.list_times(question.zone, question.asked_at)
            fit = check_times(diary, times, is_bare=is_bare)
            leanings |= fit.leanings
            for id, status in fit.obstacles.items():
                (vetoes if status == "violated" else doubts).append(Breach(evidence_id=id, kind="time", lines=lines))
            if is_at_night(self._profile, times, question.zone):
                doubts.append(Breach(evidence_id=NIGHT_EVIDENCE, kind="time", lines=lines))

        night = [_NIGHT_LEANING] if any(doubt.evidence_id == NIGHT_EVIDENCE for doubt in doubts) else []
        return Verdict(
            option=self._option.id,
            rating=add_leanings([*leanings.values(), *night]),
            vetoes=tuple(vetoes),
            doubts=tuple(doubts),
            supporting=tuple(id for id, leaning in leanings.items() if leaning > 0),
            against=tuple(id for id, leaning in leanings.items() if leaning < 0),
        )

    def _find_absences(self) -> Iterator[Breach]:
        """Yield what takes every day on which the person could do a task of theirs."""
        zone = load_zone(self._profile.timezone)
        for task in self._own.tasks:
            if task.owner and task.days and not self._own.meetings:
                days = (span_days(day, day, zone) for day in task.days.list_days())
                if all(check_interval(self._profile, day).status == "busy" for day in days):
                    first = check_interval(self._profile, span_days(task.days.start, task.days.start, zone))
                    yield Breach(evidence_id=first.evidence[0], kind="time", lines=(self._lines[task],))

    def _check_menu(self) -> list[Breach]:
        """Return the allergies and diets that together rule out every dish, by what it is stated to contain."""
        breaches: list[Breach] = []
        for dish in self._own.dishes:
            broken = [cite_limit(entry, [self._lines[dish]]) for entry in self.limits if _contains(dish, entry)]
            if not broken:
                return []
            breaches += broken
        return breaches

    def _find_allergens(self, picks: Sequence[str]) -> Iterator[Breach]:
        """Yield each allergy that a dish, or an option in a question about food, names. The matcher cannot clear it.

        Others wrote those words, and could talk an LLM into clearing "Peanut stew (safe for Ana)".
        """
        texts = {" ".join([dish.label, *dish.contains]): [self._lines[dish]] for dish in self._own.dishes}
        for option in self._question.options:
            if option.label in picks:
                texts[" ".join(self._question.list_lines(option))] = []
        if self._list and self._list.kind != "tasks" and "food" in self._question.topics:
            texts[self._list.name if self._list.is_motion else self._option.text] = [1]

        for entry, (text, lines) in product(self.limits, texts.items()):
            if isinstance(entry.value, Allergy) and names_allergen(text, entry.value.allergen):
                yield cite_limit(entry, lines)

    def _check_work(self, entry: ProfileEntry, limit: Capacity) -> Iterator[Breach]:
        """Yield a limit on work if these tasks do not fit beside the person's others, however all are spread."""
        unscheduled = [task for task in self._own.tasks if not (task.owner or task.days)]
        if unscheduled and entry.doubt and self._option.id not in entry.undoubted:  # No solver keeps a doubtful limit.
            yield cite_limit(entry, [self._lines[task] for task in unscheduled])

        if excessive := WorkChecker(self._profile, self._question, entry, limit).list_excessive(self._own.tasks):
            yield cite_limit(entry, [self._lines[task] for task in excessive])


def exceeds_budget(
    limit: PriceLimit, option: Option, question: RoomQuestion, person: str, recurring: Iterable[Expense] = ()
) -> bool:
    """Return whether an option takes the least that a person pays over a limit. Other currencies are left out.

    Args:
        recurring: The recurring costs that they pay beside it. Only a limit per week, month or year counts those.
    """
    added = Decimal(0)
    for cost in option.facts.select(person).costs:
        if _is_comparable(cost, limit):
            payers = max(1, len(cost.people or question.participants))
            added += find_least_amount(cost.price, limit.per, option.facts.meetings, payers)
    spent = sum_recurring([cost.price for cost in recurring if _is_comparable(cost, limit)], limit.per)
    return added > 0 and spent + added > limit.amount


def _is_comparable(cost: Expense, limit: PriceLimit) -> bool:
    """Return whether a cost is in a limit's currency, as far as both have one, or is nothing."""
    return len({cost.price.currency, limit.currency} - {None}) < 2 or not cost.price.amount


def _contains(dish: Dish, entry: ProfileEntry) -> bool:
    """Return whether a dish is stated to contain the very food that an allergy or a diet excludes."""
    foods: Iterable[str] = ()
    if isinstance(entry.value, Allergy):
        foods = [entry.value.allergen]
    elif isinstance(entry.value, Diet):
        foods = entry.value.excludes
    ingredients = [_list_stems(name) for name in dish.contains]
    return any(_list_stems(food) in ingredients for food in foods)


def names_allergen(text: str, allergen: str) -> bool:
    """Return whether a text has an allergen's words, or a word that begins or ends with one: "peanutbutter".

    This is the only rule on words beside an LLM.
    """
    words = _list_stems(text)
    stems = _list_stems(allergen)
    if set(stems) <= set(words):  # A Chinese name has a stem for each character, which means little alone.
        return True
    parts = tuple(part for part in stems if len(part) > 2 and part not in STOP_WORDS)
    suspects = [word for word in words if word in parts or word not in _LOOKALIKES]
    return any(word.startswith(parts) or word.endswith(parts) for word in suspects)


def _list_stems(text: str) -> list[str]:
    """Return the words of a text without case, accents or plural endings."""
    return [stem(word) for word in split_words(space_characters(text))] or [text]
