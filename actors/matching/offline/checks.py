"""Check hard constraints against the tables.

No result depends on a network's score or on another option.
"""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from parley.attributes import ConstraintCheck, ConstraintStatus
from parley.matching import MatchOption, MatchRequest, Screening, has_time, is_only_a_time
from parley.profile.access import AccessNeed
from parley.profile.assessment import build_check
from parley.profile.conditions import Conditional, TextConstraint
from parley.profile.entries import ProfileEntry
from parley.profile.food import Allergy, Diet
from parley.profile.money import PriceLimit
from parley.profile.work import Capacity
from parley.text.durations import parse_minutes, remove_durations
from parley.text.foods import translate_food
from parley.text.labels import (
    MEALS,
    OUTINGS,
    TRIPS,
    LabelPart,
    ParsedLabel,
    categorise_terms,
    find_categories,
    read_heading,
    read_label,
)
from parley.text.numerals import digitise_numbers
from parley.text.tables import INGREDIENT_SECTIONS, Terms, load_tables, normalise
from parley.text.words import collect_stems, split_words

_SEVERITY: tuple[ConstraintStatus, ...] = ("met", "unknown", "violated")
_CROSS_REACTIVE_GROUPS = frozenset({"tree nut", "shellfish", "fish"})
_MIXED_GROUPS = frozenset({"nut", "seafood", "shellfish"})
_AVOIDABLE_ON_A_MENU = frozenset({"meat", "seafood", "gelatin", "alcohol"})


class _Substance(NamedTuple):
    """Something to avoid: a term, or a normalised name. It is not `exact` if a qualifier was lost ("unripe banana")."""

    name: str
    exact: bool = True


def screen_option(request: MatchRequest, option: MatchOption, entries: Sequence[ProfileEntry]) -> Screening:
    """Check one option against the constraints that arithmetic left open."""
    checker = _Checker(request, option)
    return Screening(
        checks=tuple(map(checker.check, entries)),
        suspected=frozenset(entry.id for entry in entries if checker.may_contain_allergen(entry)),
    )


def would_be_met_if_abstract(request: MatchRequest, option: MatchOption, entry: ProfileEntry) -> bool:
    """Return whether a constraint is met if the issue is abstract, and nothing that is known says otherwise."""
    if option.kind != "option" or has_time(option) or option.candidate.attributes.prices:
        return False
    if find_issue_topics(option.issue, request.question) & (MEALS | {"activity", "item", "task"}):
        return False
    checker = _Checker(request, option, topics=frozenset({"other"}))
    return not checker.names_occupation and checker.check(entry).status == "met"


def find_issue_topics(issue: str, question: str) -> Terms:
    """Return what an issue is about."""
    topics, asked = find_categories(issue), find_categories(read_heading(question))
    if normalise(issue) in ("film", "movie", "book"):
        return frozenset({"other"})
    return topics | (asked - {"other"}) if topics == {"place"} else topics or asked


class _Checker:
    """One option, read once and checked against any number of constraints. `topics` replace those of its issue."""

    def __init__(self, request: MatchRequest, option: MatchOption, topics: Terms = frozenset()) -> None:
        self._tables, self._option, self._group_size = load_tables(), option, request.group_size
        self._attributes = attributes = option.candidate.attributes
        self._text = ", ".join((option.candidate.description, *attributes.contains))
        self.label: ParsedLabel = read_label(self._text)
        self._is_task, self._is_time = option.kind == "task", is_only_a_time(option)
        if self._is_task or self._is_time:
            self.topics = frozenset({"task" if self._is_task else "time"})
        else:
            self.topics = topics or find_issue_topics(option.issue, request.question)
        self._named = categorise_terms(self.label.terms) | (find_categories(option.candidate.label) & MEALS)
        self._stated = frozenset(attributes.categories) - {"time", "other"}
        self._categories = (
            self.topics | self._stated | self._named | (find_categories(option.candidate.label) & OUTINGS)
        )
        if self._is_task:
            self._categories = self.topics
        elif not self.topics and "task" in self._named:
            self._categories |= {"activity"}
        self._is_delegated = option.candidate.owner not in (None, request.profile.person)
        kinds = set(attributes.categories) or (
            {"task"} if option.candidate.owner else find_categories(request.plan_title)
        )
        self._is_item = bool(request.plan_title)
        self._is_inedible_item = self._is_item and bool(kinds) and kinds <= {"task", "other"}
        self._is_prose = self.label.is_prose
        has_dish = any(self._tables.sections[term] == "dish" for term in self.label.terms)
        # A title such as "Peanuts" means nothing, but what is stated after it does.
        barriers = {term for rule in self._tables.access.values() for term in rule.barriers}
        has_details = bool(attributes.contains) or any(
            part.phrase.absent & self._tables.sections.keys() or part.contents.certain & barriers
            for part in self.label.parts[1:]
        )
        is_food_event = bool(self._named & MEALS) and bool(
            find_categories(option.candidate.label) & (MEALS | {"activity"})
        )
        self._is_abstract = self.topics == {"other"} and not (
            has_dish or is_food_event or has_details or self._stated & (MEALS | OUTINGS)
        )

    @property
    def names_occupation(self) -> bool:
        """Whether the option is the name of an outing or a task, rather than a statement that mentions one."""
        return not self._is_prose and bool(self._named & (OUTINGS | {"task"}))

    def check(self, entry: ProfileEntry) -> ConstraintCheck:
        """Check one hard constraint."""
        candidate, disputed = self._option.candidate, False
        match value := entry.value:
            case Allergy() | Diet() | AccessNeed() if self._is_abstract:
                status = "met"
            case Allergy():
                substances = _resolve_substances(value.allergen)
                status = _find_worst_status(self._check_allergen(each) for each in substances)
                disputed = any(self._is_claimed_absent(each.name) for each in substances)
            case Diet():
                status = self._check_diet(value)
                excluded = self._tables.diets[value.name].excludes if value.name else value.excludes
                disputed = all(map(self._is_claimed_absent, excluded))
            case AccessNeed():
                status, disputed = self._check_access(value), self._attributes.access.get(value.need, False)
            case PriceLimit():
                return self._check_price(entry, value)
            case Capacity() if self._is_item and not (candidate.has_hours or parse_minutes(self._text)):
                status = "met"
            case TextConstraint(topic="time") if self._is_delegated:
                status = "met"
            case TextConstraint(topic="other" | "travel" | "access") if self._is_delegated:
                status = self._check_delegated(value)
            case Capacity():
                may_be_work = self._concerns(frozenset({"task"})) or parse_minutes(self._text) is not None
                status = "unknown" if may_be_work and not (self._is_time or self._fits_capacity(value)) else "met"
            case TextConstraint(topic="money") if entry.is_suspected and not self._may_cost_money():
                status = "met"
            case TextConstraint():
                status = self._check_text(value, is_suspected=entry.is_suspected)
            case Conditional():
                status = self._check_conditional(value)
            case _:
                status = "unknown"
        if status == "violated" and (disputed or self._may_be_idiom()):
            return build_check(entry, candidate, "disputed")
        return build_check(entry, candidate, status)

    def may_contain_allergen(self, entry: ProfileEntry) -> bool:
        """Whether the entry is an allergy, and the tables list its allergen for some recipes of this option."""
        if self._is_inedible_item:  # a cookie banner has no recipe
            return False
        return isinstance(entry.value, Allergy) and any(
            self._may_contain(part, substance.name)
            for part in self.label.parts
            for substance in _resolve_substances(entry.value.allergen)
            if self._tables.is_food(substance.name) and not part.figurative
        )

    def _concerns(self, categories: Terms) -> bool:
        # If only the label tells what the option is, its unrecognised words could be anything.
        unclear = not self.topics and bool(self.label.unrecognised) and (self._is_prose or not self._stated)
        return not self._is_abstract and (unclear or not self._categories or bool(self._categories & categories))

    def _may_be_idiom(self) -> bool:
        """Whether too little is understood to be sure that a known word is meant literally: "paid peanuts"."""
        is_physical = bool((self.topics | self._stated) & (MEALS | OUTINGS | {"task"}))
        return self._is_prose or (bool(self.label.unrecognised) and not is_physical)

    def _may_cost_money(self) -> bool:
        """False for a statement that has no price and is not known to be about a meal, an outing or a purchase."""
        is_bought = bool((self.topics | self._stated) & (MEALS | OUTINGS | {"item"}))
        is_outing = bool(self._named & (TRIPS | {"activity"}))
        return is_bought or is_outing or bool(self._attributes.prices) or not self._is_prose

    # Food

    def _may_be_food(self) -> bool:
        if self._is_task or self._is_abstract or normalise(self._text) == "water":
            return False
        if (self._named | self._stated) & MEALS:
            return True
        if self._is_inedible_item:
            return False
        if self._named and not self.label.unrecognised:
            return "place" in self._named and bool(self.topics & MEALS)
        # Only the first phrase can show that it is something else: anybody can append words to a dish.
        first = categorise_terms(term for part in self.label.parts[:1] for term in part.phrase.terms)
        context = self.topics | (frozenset() if self._is_prose else self._stated)
        return bool(self.topics & MEALS) or ((self._is_prose or first <= {"place"}) and context <= {"place", "item"})

    def _check_allergen(self, substance: _Substance) -> ConstraintStatus:
        if substance.name in self._tables.sections and not self._tables.is_food(substance.name):
            return self._check_thing(substance, relevant=self._concerns(OUTINGS - {"travel"}))
        return self._check_food(substance, allergy=True)

    def _check_diet(self, diet: Diet) -> ConstraintStatus:
        if self._is_task:
            return "met"
        statuses = [self._check_food(each) for name in diet.excludes for each in _resolve_substances(name, self._text)]
        if diet.name is None:
            return _find_worst_status(statuses)
        rule = self._tables.diets[diet.name]
        statuses += [self._check_food(_Substance(name)) for name in rule.excludes]
        for part in self.label.parts:
            if any(name == diet.name or (name, diet.name) == ("vegetarian", "vegan") for name in part.phrase.denied):
                return "violated"
            if diet.name in part.diets or self._attributes.diets.get(diet.name):
                continue
            if diet.name == "kosher" and {"meat", "milk"} <= part.contents.certain:
                return "violated"
            if rule.doubts and (rule.doubts | {"anything"}) & part.contents.possible and "meat" not in part.absent:
                statuses.append("unknown")
        return _find_worst_status(statuses)

    def _check_food(self, substance: _Substance, *, allergy: bool = False) -> ConstraintStatus:
        name, parts = substance.name, self.label.parts
        if hits := [part for part in parts if self._contains(part, name, allergy=allergy)]:
            eaten = bool((self.topics | self._stated) & MEALS) or self._is_prose
            is_place_name = bool(self.topics & TRIPS) and all(map(self._has_only_ingredients, hits))
            if is_place_name and not (eaten or allergy):
                return "met"
            literal = eaten or not (is_place_name or all(part.figurative for part in hits))
            return "violated" if literal and (substance.exact or allergy) else "unknown"
        if self._is_stated_absent(name) and not self._is_prose:
            return "met"
        kinds = self._tables.expand(name).certain
        if any(kinds & self._tables.diets[diet].excludes for part in parts for diet in part.phrase.denied):
            return "unknown"
        if not self._may_be_food():
            return "met"
        if allergy and kinds & _CROSS_REACTIVE_GROUPS & self.label.contents.certain:
            return "unknown"
        can_choose = not allergy and bool(kinds & _AVOIDABLE_ON_A_MENU)
        if can_choose and name == "alcohol" and "drink" not in self._categories and "food" in self._categories:
            return "unknown" if name in self.label.contents.possible else "met"
        open_parts = [part for part in parts if not self._tables.is_covered(name, part.absent)]
        if any(self._may_contain(part, name) for part in open_parts):
            return "unknown"
        if (parts and not open_parts) or (can_choose and "menu" in self.label.contents.certain):
            return "met"
        recognised = any(
            self._tables.is_food(term) and self._tables.sections[term] != "marker" for term in self.label.terms
        )
        return "met" if recognised and all(self._is_fully_listed(part, name) for part in open_parts) else "unknown"

    def _contains(self, part: LabelPart, name: str, *, allergy: bool = False) -> bool:
        written = " ".join((*part.phrase.unrecognised, *part.phrase.terms)).split()
        if name in part.contents.certain or (name not in self._tables.sections and set(name.split()) <= set(written)):
            return True
        groups = self._tables.expand(name).certain & _MIXED_GROUPS
        mixed = any((group, True) in part.contents.unspecified for group in groups if allergy or group != "nut")
        return mixed and not self._tables.is_covered(name, part.absent)

    def _may_contain(self, part: LabelPart, name: str) -> bool:
        kinds = self._tables.expand(name).certain if self._tables.sections.get(name) in INGREDIENT_SECTIONS else ()
        return name in part.contents.possible or any(group in kinds for group, _ in part.contents.unspecified)

    def _is_fully_listed(self, part: LabelPart, name: str) -> bool:
        """Whether the tables would show the substance if this part had it."""
        if part.phrase.unrecognised or "anything" in part.contents.possible or name not in self._tables.sections:
            return False
        if self._has_only_ingredients(part):
            return True
        # A dish may list only "milk" although it has butter, so something of the same kind leaves a doubt.
        kinds = self._tables.expand(name).certain
        related = {each for each in kinds if self._tables.sections[each] == "ingredient"} & part.contents.possible
        return "tracked" in kinds and not related

    def _has_only_ingredients(self, part: LabelPart) -> bool:
        return all(self._tables.sections[term] not in ("dish", "eatery") for term in part.phrase.terms)

    def _is_claimed_absent(self, name: str) -> bool:
        """Whether anything in the option claims to be without it, so that a veto deserves a question."""
        in_label = any(self._tables.is_covered(name, part.absent) for part in self.label.parts)
        return in_label or self._is_stated_absent(name)

    def _is_stated_absent(self, name: str) -> bool:
        absent = {each.name for text in self._attributes.free_from for each in _resolve_substances(text) if each.exact}
        absent.update(*(self._tables.diets[diet].excludes for diet, suits in self._attributes.diets.items() if suits))
        return self._tables.is_covered(name, frozenset(absent))

    # Everything else

    def _check_access(self, need: AccessNeed) -> ConstraintStatus:
        rule, parts = self._tables.access[need.need], self.label.parts
        absent = {term for part in parts for term in part.phrase.absent}
        missing = {term for term in absent if rule.feature & self._tables.expand(term).certain}
        claims = [part for part in parts if rule.feature & part.contents.certain]
        provided = bool(rule.overcomes & absent) or any(not part.phrase.doubtful for part in claims)
        barriers = rule.barriers & self.label.contents.certain
        if rule.feature & missing or ((missing or barriers) and (self._is_prose or not claims)):
            return "violated"
        if self._attributes.access.get(need.need) and not self._is_prose:
            return "met"
        obstacles = rule.barriers & self.label.contents.possible
        if not missing and not any("ground floor" in part.phrase.terms for part in claims):
            obstacles -= rule.overcomes
        if provided:
            has_caveat = any(part.phrase.doubtful and part.phrase.terms for part in parts[1:])
            return "unknown" if obstacles or has_caveat or self._is_prose else "met"
        may_be_venue = self._categories <= MEALS and (bool(self.label.unrecognised) or not self._named)
        suspected = claims or rule.barriers & self.label.contents.possible
        return "unknown" if suspected or may_be_venue or self._concerns(OUTINGS) else "met"

    def _fits_capacity(self, capacity: Capacity) -> bool:
        """Whether the option ends in a duration within the limit, and nothing else in it could multiply that."""
        name, _, effort = digitise_numbers(self._text.lower(), minimum=2).replace("(", ", ").rpartition(", ")
        minutes = parse_minutes(effort)
        is_plain = set(split_words(remove_durations(effort))) <= {
            "a",
            "per",
            "each",
            "person",
            "in",
            "total",
            capacity.per,
        }
        may_repeat = any(
            word[0].isdigit() or word == "every" or word.endswith(("ly", "days")) for word in split_words(name)
        )
        if minutes is None or not is_plain or may_repeat or self._attributes.recurrence:
            return False
        return capacity.unit == "hours" and minutes <= 60 * capacity.amount

    def _check_price(self, entry: ProfileEntry, limit: PriceLimit) -> ConstraintCheck:
        candidate = self._option.candidate
        finding = limit.check_price(candidate, self._group_size)
        scope = next((group for group in (MEALS, TRIPS) if limit.category in group), frozenset({limit.category or ""}))
        if finding is None:
            paid = scope if limit.category else TRIPS if limit.per == "night" else OUTINGS | MEALS | {"item"}
            is_dish = bool(self._named) and self._categories <= MEALS and not self.label.unrecognised
            relevant = self._concerns(paid) and not (self._is_task or is_dish)
            return build_check(entry, candidate, "unknown" if relevant else "met")
        if self._categories & scope:
            return build_check(entry, candidate, finding)
        unclear = self._categories <= {"place", "time"} or limit.category in ("place", "activity", "other")
        return build_check(entry, candidate, "unknown" if unclear else "met")

    def _check_text(self, constraint: TextConstraint, *, is_suspected: bool) -> ConstraintStatus:
        if normalise(self._option.candidate.label) in map(normalise, constraint.excludes):
            return "violated"
        relevant = {
            "food": self._may_be_food(),
            "time": has_time(self._option) or bool(self._categories & TRIPS),
            "money": bool(self._attributes.prices) or self._concerns(OUTINGS | {"item"}),
            "travel": self._concerns(OUTINGS),
        }.get(constraint.topic, self._concerns(OUTINGS | {"task", "item"}))
        substances = [each for name in constraint.excludes for each in _resolve_substances(name, self._text)]
        if not substances:
            named = read_label(constraint.text)
            terms = named.terms.union(*(part.absent for part in named.parts))
            related = terms & self.label.contents.possible or collect_stems(constraint.text) & collect_stems(self._text)
            if is_suspected and self._is_abstract and self._is_prose:  # almost any two sentences share a word
                related = False
            about_food = any(map(self._tables.is_food, terms)) and self._may_be_food()
            about_anything = constraint.topic == "other" and not self._is_abstract
            return "unknown" if relevant or related or about_food or about_anything else "met"
        return _find_worst_status(
            self._check_food(each)
            if (constraint.topic == "food" or self._tables.is_food(each.name)) and not self._is_abstract
            else self._check_thing(each, relevant=relevant)
            for each in substances
        )

    def _check_delegated(self, constraint: TextConstraint) -> ConstraintStatus:
        """Somebody else does the work. Tables cannot tell a refusal to do it from a principle against its result."""
        excluded = categorise_terms(read_label(", ".join(constraint.excludes)).terms)
        is_clear = excluded == {"task"} or self._check_text(constraint, is_suspected=False) == "met"
        return "met" if is_clear else "unknown"

    def _check_thing(self, thing: _Substance, *, relevant: bool) -> ConstraintStatus:
        name, known = thing.name, thing.name in self._tables.sections
        if hits := [part for part in self.label.parts if self._contains(part, name)]:
            in_a_name = (
                known
                and not self._is_prose
                and all(self._only_modifies(part, name) for part in hits)
                and not self._is_task
            )
            return "violated" if thing.exact and not (in_a_name or (known and self._is_abstract)) else "unknown"
        if any(name in part.absent for part in self.label.parts) or self._is_stated_absent(name):
            return "unknown" if self._is_prose else "met"
        if name in self.label.contents.possible or (not known and collect_stems(name) & collect_stems(self._text)):
            return "unknown"
        clear = (part.phrase for part in self.label.parts if not part.phrase.doubtful)
        sections = {self._tables.sections[term] for phrase in clear for term in phrase.terms}
        if self._tables.sections.get(name) == "travel" and (self.topics & TRIPS or "travel" in sections):
            return "met" if "travel" in sections and not self._is_prose else "unknown"
        listed = known and (self._tables.is_tracked(name) or self._tables.sections[name] != "marker")
        understood = bool(self.label.terms) and not self.label.unrecognised
        return "met" if not relevant or (listed and understood) else "unknown"

    def _only_modifies(self, part: LabelPart, name: str) -> bool:
        """Whether the thing is followed by an unrecognised word or by a place, as in "flight museum"."""
        heads = [term for term in part.phrase.terms[-1:] if self._tables.sections[term] == "place"]
        return part.phrase.doubtful or any(name not in self._tables.expand(term).possible for term in heads)

    def _check_conditional(self, conditional: Conditional) -> ConstraintStatus:
        subject = read_label(conditional.subject)
        if subject.terms & self.label.contents.possible or collect_stems(conditional.subject) & collect_stems(
            self._text
        ):
            return "unknown"
        categories = categorise_terms(subject.terms)
        if not categories or subject.unrecognised:
            return "met" if self._is_abstract else "unknown"
        relevant = self._concerns(categories if categories <= MEALS else OUTINGS | categories)
        return "unknown" if relevant else "met"


def _resolve_substances(name: str, option_text: str = "") -> list[_Substance]:
    """Look up the name of something to avoid. It may list several things, and is exact if the option repeats it."""
    tables = load_tables()
    if term := tables.terms.get(normalise(name)) or tables.terms.get(normalise(translate_food(name))):
        return [_Substance(term)]
    substances: list[_Substance] = []
    qualified = any(tables.roles.get(word) == "neutral" for word in normalise(name).split())
    for phrase in (part.phrase for part in read_label(name).parts):
        terms = [term for term in (*phrase.terms, *sorted(phrase.absent)) if term not in ("food", "drink", "anything")]
        exact = len(terms) == 1 and not phrase.unrecognised and not qualified
        substances += [_Substance(term, exact or normalise(name) in normalise(option_text)) for term in terms]
        if phrase.unrecognised or len(phrase.terms) > 1:
            substances.append(_Substance(" ".join((*phrase.unrecognised, *phrase.terms))))
    return substances or [_Substance(normalise(name) or name)]


def _find_worst_status(statuses: Iterable[ConstraintStatus]) -> ConstraintStatus:
    return max(statuses, key=_SEVERITY.index, default="met")
