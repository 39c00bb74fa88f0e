"""Check hard limits against the tables.

What an option names can always break a limit, but only a dish that the tables know whole can clear one. Where they
cannot tell, the person is asked only if the limit bears on the option.
"""

from collections.abc import Collection, Iterable
from typing import NamedTuple

from actors.representing.judging.facts import exceeds_budget
from offline.text.durations import parse_minutes
from offline.text.foods import translate_food
from offline.text.labels import (
    MEALS,
    OUTINGS,
    TRIPS,
    LabelPart,
    ParsedLabel,
    categorise_terms,
    find_categories,
    find_list_categories,
    read_label,
)
from offline.text.prices import parse_prices
from offline.text.subjects import Subject
from offline.text.tables import INGREDIENT_SECTIONS, load_tables, normalise
from parley.attributes import LimitStatus, Topic
from parley.profile.access import AccessNeed
from parley.profile.conditions import Conditional, TextLimit
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.food import Allergy, Diet
from parley.profile.money import PriceLimit
from parley.profile.time import Availability
from parley.profile.work import Capacity
from parley.rooms.question import RoomQuestion
from parley.text.words import collect_stems

_SEVERITY: tuple[LimitStatus, ...] = ("met", "unknown", "violated")
_CROSS_REACTIVE_GROUPS = frozenset({"tree nut", "shellfish", "fish"})
_MIXED_GROUPS = frozenset({"nut", "seafood", "shellfish"})
_ALLERGEN_DIETS = ("gluten_free", "dairy_free")
_AVOIDABLE_ON_A_MENU = frozenset({"meat", "seafood", "gelatin", "alcohol"})


class _Substance(NamedTuple):
    """Something to avoid: a term, or a normalised name. It is not `exact` if a qualifier was lost ("unripe banana")."""

    name: str
    exact: bool = True


class LimitChecker:
    """One option, read once and checked against any number of limits. `topics` are those of its list."""

    def __init__(self, profile: Profile, question: RoomQuestion, subject: Subject, topics: Collection[Topic]) -> None:
        self._tables = load_tables()
        self._profile = profile
        self._question = question
        self._subject = subject
        self._text = subject.text
        self.label: ParsedLabel = read_label(self._text)

        facts = subject.option.facts.select(profile.person)
        self._costs = facts.costs
        self._is_prose = self.label.is_prose
        self._is_task = subject.kind == "tasks"
        self._is_time = subject.kind == "times"
        self._has_time = self._is_time or bool(facts.meetings) or any(task.days for task in facts.tasks)

        # Three sources tell the option's categories: what its list asks for, what it names, and its facts.
        self._topics: Collection[Topic] = topics
        self._asked = find_list_categories(subject.list_name, question.text)
        if self._is_task or self._is_time:
            self._topics = ()
            self._asked = frozenset({"task" if self._is_task else "time"})
        self._named = categorise_terms(self.label.terms) | (find_categories(subject.label) & (MEALS | OUTINGS))
        self._stated = frozenset({"food"} if facts.dishes else ())
        self._categories = self._asked if self._is_task else self._asked | self._stated | self._named

    def check(self, entry: ProfileEntry) -> LimitStatus:
        """Check the option against one limit that code could not compare with its facts."""
        match value := entry.value:
            case Allergy():
                return _find_worst_status(map(self._check_allergen, _resolve_substances(value.allergen)))
            case Diet():
                is_allergen = value.name in _ALLERGEN_DIETS
                return self._limit_to_topic(self._check_diet(value), "food", is_allergen=is_allergen)
            case AccessNeed():
                return self._limit_to_topic(self._check_access(value), "place")
            case PriceLimit():
                return self._check_price(entry, value)
            case TextLimit():
                return self._check_text(value)
            case Availability():  # A time that could not be read.
                may_apply = self._is_time
            case Capacity() if self._is_task:  # The solver counts tasks, and hours if they are stated.
                may_apply = value.unit == "hours" and not all(task.hours for task in self._subject.option.facts.tasks)
            case Capacity():
                may_apply = not self._is_time and bool(parse_minutes(self._text) or self._may_be_work())
            case Conditional():
                may_apply = self._may_concern(value.subject, or_time=not self._is_listed(value.subject))
            case _:
                may_apply = True
        return "unknown" if may_apply else "met"

    def _is_listed(self, name: str) -> bool:
        """Whether an option of the room has all the words of a name. A condition for it is then about that alone."""
        return any(collect_stems(name) <= collect_stems(label) for label in self._question.list_labels())

    def _limit_to_topic(self, status: LimitStatus, topic: Topic, *, is_allergen: bool = False) -> LimitStatus:
        """Return a limit's status, relaxed if the room is not about the limit's topic.

        Outside its topic a limit raises no doubt, and only an allergen counts in a name such as "Chicken Run".
        """
        if topic in self._topics or (self._is_task and topic == "place"):
            return status
        is_literal = is_allergen or self.label.names_dish or not self.label.unrecognised
        return "violated" if status == "violated" and is_literal else "met"

    def _may_be_food(self) -> bool:
        """Whether the room is about food, and the option is not known to be something else."""
        if "food" not in self._topics or normalise(self._text) == "water":
            return False
        if (self._named | self._stated) & MEALS:
            return True
        if self._named and not self.label.unrecognised:
            return "place" in self._named and bool(self._asked & MEALS)
        # Only the first phrase can show that it is something else: anybody can append words to a dish.
        first = categorise_terms(term for part in self.label.parts[:1] for term in part.phrase.terms)
        return bool(self._asked & MEALS) or self._is_prose or first | self._stated <= {"place", "item"}

    def _may_be_outing(self) -> bool:
        """Whether the room is about a place or an activity, and the option is not known to be a dish or a thing."""
        if "place" not in self._topics:
            return False
        if (self._named | self._stated) & OUTINGS:
            return True
        is_something_else = bool(self._named) and self._named <= MEALS | {"item"} and not self.label.unrecognised
        return not is_something_else

    def _may_be_work(self) -> bool:
        """Whether the option is called a task, or names physical work. "React" alone may be a framework."""
        is_physical = "task" in self._named and "tracked" in self.label.contents.possible
        return is_physical or "task" in self._asked | find_categories(self._subject.label)

    def _may_concern(self, words: str, *, or_time: bool = False) -> bool:
        """Whether a limit in the person's own words, with no topic, may be about the option.

        Args:
            or_time: Words that the tables do not know may also be about its time.
        """
        if self._names_any(words):
            return True

        label = read_label(words)
        categories = categorise_terms(label.terms)
        if categories and categories <= MEALS:
            return self._may_be_food()
        if categories & OUTINGS and not label.unrecognised:
            return self._may_be_outing()
        is_physical = self._may_be_work() or self._may_be_outing() or (not categories and self._may_be_food())
        return is_physical or (or_time and self._has_time)

    def _names_any(self, words: str) -> bool:
        """Whether the option has one of these words, or may involve a thing that they name."""
        label = read_label(words)
        terms = label.terms.union(*(part.absent for part in label.parts))
        return bool(terms & self.label.contents.possible or collect_stems(words) & collect_stems(self._text))

    def _check_allergen(self, substance: _Substance) -> LimitStatus:
        """Check the option for one allergen, which is a food or something that one can meet at a place."""
        if substance.name in self._tables.sections and not self._tables.is_food(substance.name):
            is_visited = self._may_be_outing() and self._categories != {"travel"}
            return self._check_thing(substance, relevant=is_visited)
        return self._limit_to_topic(self._check_food(substance, allergy=True), "food", is_allergen=True)

    def _check_diet(self, diet: Diet) -> LimitStatus:
        """Check the option against a diet: the foods that it lists, and the rules of its name, such as "kosher"."""
        if self._is_task:
            return "met"

        substances = [substance for name in diet.excludes for substance in _resolve_substances(name, self._text)]
        statuses = [self._check_food(substance) for substance in substances]
        if diet.name is None:
            return _find_worst_status(statuses)

        rule = self._tables.diets[diet.name]
        statuses += [self._check_food(_Substance(name)) for name in rule.excludes]
        for part in self.label.parts:
            if any(name == diet.name or (name, diet.name) == ("vegetarian", "vegan") for name in part.phrase.denied):
                return "violated"
            if diet.name in part.diets:
                continue
            if diet.name == "kosher" and {"meat", "milk"} <= part.contents.certain:
                return "violated"
            if rule.doubts and (rule.doubts | {"anything"}) & part.contents.possible and "meat" not in part.absent:
                statuses.append("unknown")
        return _find_worst_status(statuses)

    def _check_food(self, substance: _Substance, *, allergy: bool = False) -> LimitStatus:
        """Return whether the option has a food ("violated"), may have it ("unknown") or is free of it ("met").

        Args:
            allergy: Be stricter: related foods raise a doubt, and a menu to choose from is no way out.
        """
        name = substance.name
        parts = self.label.parts
        if hits := [part for part in parts if self._contains(part, name, allergy=allergy)]:
            eaten = bool((self._asked | self._stated) & MEALS) or self._is_prose
            is_place_name = bool(self._asked & TRIPS) and all(map(self._has_only_ingredients, hits))
            if is_place_name and not (eaten or allergy):
                return "met"
            literal = eaten or not (is_place_name or all(part.figurative for part in hits))
            return "violated" if literal and (substance.exact or allergy) else "unknown"

        kinds = self._tables.expand(name).certain
        if any(kinds & self._tables.diets[diet].excludes for part in parts for diet in part.phrase.denied):
            return "unknown"
        if not self._may_be_food():
            return "met"
        if allergy and kinds & _CROSS_REACTIVE_GROUPS & self.label.contents.certain:
            return "unknown"

        open_parts = [part for part in parts if not self._tables.is_covered(name, part.absent)]
        if any(self._may_contain(part, name) for part in open_parts):
            return "unknown"
        can_choose = not allergy and bool(kinds & _AVOIDABLE_ON_A_MENU) and self._has_menu()
        if can_choose or (parts and not open_parts):
            return "met"

        recognised = any(
            self._tables.is_food(term) and self._tables.sections[term] != "marker" for term in self.label.terms
        )
        return "met" if recognised and all(self._is_fully_listed(part, name) for part in open_parts) else "unknown"

    def _has_menu(self) -> bool:
        """Whether the option is a place with a choice of dishes, unlike "Italian saltimbocca" or "French dip"."""
        if "menu" not in self.label.contents.certain:
            return False
        names_food = any(self._tables.sections[term] in ("dish", *INGREDIENT_SECTIONS) for term in self.label.terms)
        may_be_dish = names_food or self.label.parts[0].phrase.doubtful
        return "place" in self._asked or not may_be_dish

    def _contains(self, part: LabelPart, name: str, *, allergy: bool = False) -> bool:
        """Whether a part of the label surely has a substance, also within a mixed group such as "seafood".

        Unspecified "nuts" count as every kind of nut only for an `allergy`.
        """
        written = " ".join((*part.phrase.unrecognised, *part.phrase.terms)).split()
        if name in part.contents.certain or (name not in self._tables.sections and set(name.split()) <= set(written)):
            return True
        groups = self._tables.expand(name).certain & _MIXED_GROUPS
        mixed = any((group, True) in part.contents.unspecified for group in groups if allergy or group != "nut")
        return mixed and not self._tables.is_covered(name, part.absent)

    def _may_contain(self, part: LabelPart, name: str) -> bool:
        """Whether some recipes or kinds of a part of the label have a substance."""
        kinds = self._tables.expand(name).certain if self._tables.sections.get(name) in INGREDIENT_SECTIONS else ()
        return name in part.contents.possible or any(group in kinds for group, _ in part.contents.unspecified)

    def _is_fully_listed(self, part: LabelPart, name: str) -> bool:
        """Whether the tables would show the substance if this part had it."""
        is_partly_known = part.phrase.unrecognised or "anything" in part.contents.possible
        if is_partly_known or name not in self._tables.sections:
            return False
        if self._has_only_ingredients(part):
            return not part.phrase.terms or self._tables.servings.isdisjoint(normalise(self._text).split())

        # A dish may list only "milk" although it has butter, so something of the same kind leaves a doubt.
        kinds = self._tables.expand(name).certain
        related = {kind for kind in kinds if self._tables.sections[kind] == "ingredient"} & part.contents.possible
        return "tracked" in kinds and not related

    def _has_only_ingredients(self, part: LabelPart) -> bool:
        """Whether a part of the label names no dish and no eatery, whose contents would be uncertain."""
        return all(self._tables.sections[term] not in ("dish", "eatery") for term in part.phrase.terms)

    def _check_access(self, need: AccessNeed) -> LimitStatus:
        """Check the option against an access need, by the barriers and the features that it names or denies."""
        rule = self._tables.access[need.need]
        parts = self.label.parts
        absent = {term for part in parts for term in part.phrase.absent}
        missing = {term for term in absent if rule.feature & self._tables.expand(term).certain}
        claims = [part for part in parts if rule.feature & part.contents.certain]
        provided = bool(rule.overcomes & absent) or any(not part.phrase.doubtful for part in claims)
        barriers = rule.barriers & self.label.contents.certain

        if rule.feature & missing or ((missing or barriers) and (self._is_prose or not claims)):
            return "violated"

        obstacles = rule.barriers & self.label.contents.possible
        if not missing and not any("ground floor" in part.phrase.terms for part in claims):
            obstacles -= rule.overcomes
        if provided:
            has_caveat = any(part.phrase.doubtful and part.phrase.terms for part in parts[1:])
            return "unknown" if obstacles or has_caveat or self._is_prose else "met"
        suspected = claims or rule.barriers & self.label.contents.possible
        return "unknown" if suspected or self._may_be_outing() else "met"

    def _check_price(self, entry: ProfileEntry, limit: PriceLimit) -> LimitStatus:
        """Check the option's price against a limit. The limit is met if the option is clearly outside its category.

        An outing without a price leaves it unknown. So does another currency, or a higher sum in its text: its cost is
        only the least that it may come to.
        """
        exceptions = [other.value for other in entry.find_exceptions(self._profile.by_id)]
        if any(isinstance(other, PriceLimit) and self._is_of(other.category) for other in exceptions):
            return "met"

        is_covered = limit.category is None or self._is_of(limit.category)
        if not self._costs:
            is_stay = limit.per != "night" or bool(self._categories & TRIPS)
            return "unknown" if self._may_be_outing() and is_covered and is_stay and not entry.doubt else "met"

        currencies = {limit.currency, *(cost.price.currency for cost in self._costs if cost.price.amount)} - {None}
        is_exceeded = exceeds_budget(limit, self._subject.option, self._question, self._profile.person)
        named = [
            price.amount for price in parse_prices(self._text) if price.per in (None, "person", "household", limit.per)
        ]
        if not is_exceeded and len(currencies) < 2 and max(named, default=0) <= limit.amount:
            return "met"
        if is_covered:
            return "violated" if is_exceeded else "unknown"
        unclear = self._categories <= {"place", "time"} or limit.category in ("place", "activity", "other")
        return "unknown" if unclear else "met"

    def _is_of(self, category: str | None) -> bool:
        """Whether the option is of a category, where drinks count as food, and lodging as travel."""
        scope = next((group for group in (MEALS, TRIPS) if category in group), frozenset({category or ""}))
        return bool(self._categories & scope)

    def _check_text(self, limit: TextLimit) -> LimitStatus:
        """Check a limit in free text by the things that it excludes. Without any, it is unknown where it may apply."""
        if normalise(self._subject.label) in map(normalise, limit.excludes):
            return "violated"
        substances = [substance for name in limit.excludes for substance in _resolve_substances(name, self._text)]
        if not substances:
            return "unknown" if self._bears_on(limit) or self._names_any(limit.text) else "met"

        statuses: list[LimitStatus] = []
        for substance in substances:
            if limit.topic == "food" or self._tables.is_food(substance.name):
                statuses.append(self._limit_to_topic(self._check_food(substance), "food"))
                continue
            status = self._check_thing(substance, relevant=self._bears_on(limit))
            is_about_place = self._tables.sections.get(substance.name) in (*OUTINGS, "marker")
            statuses.append(self._limit_to_topic(status, "place") if is_about_place else status)
        return _find_worst_status(statuses)

    def _bears_on(self, limit: TextLimit) -> bool:
        """Whether the topic of a limit in free text may concern the option."""
        match limit.topic:
            case "food":
                return self._may_be_food()
            case "time":
                return self._has_time or (self._may_be_outing() and bool(self._categories & TRIPS))
            case "money":
                return bool(self._costs) or self._may_be_outing()
            case "travel":
                return self._may_be_outing()
            case _ if limit.topic == "access" or limit.excludes:
                return self._may_be_work() or self._may_be_outing()
            case _:
                return self._may_concern(limit.text)

    def _check_thing(self, thing: _Substance, *, relevant: bool) -> LimitStatus:
        """Check whether the option involves a thing to avoid that is no food, such as flying or cats.

        Args:
            relevant: The limit may concern this kind of option, so what is not understood leaves a doubt.
        """
        name = thing.name
        known = thing.name in self._tables.sections
        if hits := [part for part in self.label.parts if self._contains(part, name)]:
            in_a_name = (
                known
                and not self._is_prose
                and all(self._only_modifies(part, name) for part in hits)
                and not self._is_task
            )
            return "violated" if thing.exact and not in_a_name else "unknown"

        if any(name in part.absent for part in self.label.parts):
            return "unknown" if self._is_prose else "met"
        may_involve = name in self.label.contents.possible and (relevant or self._is_task)
        if may_involve or (not known and collect_stems(name) & collect_stems(self._text)):
            return "unknown"

        clear = (part.phrase for part in self.label.parts if not part.phrase.doubtful)
        sections = {self._tables.sections[term] for phrase in clear for term in phrase.terms}
        if self._tables.sections.get(name) == "travel" and relevant and (self._asked & TRIPS or "travel" in sections):
            return "met" if "travel" in sections and not self._is_prose else "unknown"

        listed = known and (self._tables.is_tracked(name) or self._tables.sections[name] != "marker")
        understood = bool(self.label.terms) and not self.label.unrecognised
        return "met" if not relevant or (listed and understood) else "unknown"

    def _only_modifies(self, part: LabelPart, name: str) -> bool:
        """Whether the thing is followed by an unrecognised word or by a place, as in "flight museum"."""
        heads = [term for term in part.phrase.terms[-1:] if self._tables.sections[term] == "place"]
        return part.phrase.doubtful or any(name not in self._tables.expand(term).possible for term in heads)


def _resolve_substances(name: str, option_text: str = "") -> list[_Substance]:
    """Resolve the name of something to avoid, which may list several things, to terms of the tables or plain names.

    A term that lost a qualifier ("unripe banana") is marked inexact, unless `option_text` repeats the whole name.
    """
    tables = load_tables()
    if term := tables.terms.get(normalise(name)) or tables.terms.get(normalise(translate_food(name))):
        return [_Substance(term)]

    substances: list[_Substance] = []
    qualified = any(tables.roles.get(word) == "neutral" for word in normalise(name).split())
    for part in read_label(name).parts:
        phrase = part.phrase
        terms = [term for term in (*phrase.terms, *sorted(phrase.absent)) if term not in ("food", "drink", "anything")]
        exact = len(terms) == 1 and not phrase.unrecognised and not qualified
        substances += [_Substance(term, exact or normalise(name) in normalise(option_text)) for term in terms]
        if phrase.unrecognised or len(phrase.terms) > 1:
            substances.append(_Substance(" ".join((*phrase.unrecognised, *phrase.terms))))
    return substances or [_Substance(normalise(name) or name)]


def _find_worst_status(statuses: Iterable[LimitStatus]) -> LimitStatus:
    """Return "violated" if any status is, else "unknown" if any is, else "met"."""
    return max(statuses, key=_SEVERITY.index, default="met")
