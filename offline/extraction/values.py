"""Turn the object of a predicate ("nuts and eggs", "Friday evenings") into typed values.

Each reader takes the object's text and an `ExtractionContext`, and returns nothing unless it understands every word.
"""

import re
from collections.abc import Callable, Mapping, Sequence
from copy import replace
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from typing import Literal, NamedTuple, get_args
from zoneinfo import ZoneInfo

from offline.extraction.clauses import has_preposition, is_known_thing, make_word_set, split_items
from offline.extraction.people import is_about_others, is_person_name
from offline.extraction.privacy import is_sensitive
from offline.text.foods import translate_food
from offline.text.labels import categorise_terms, read_label
from offline.text.numerals import digitise_counts
from offline.text.prices import parse_bare_price
from offline.text.tables import FOOD_SECTIONS, find_section, load_tables, normalise
from offline.text.times import ParsedTimes, parse_times
from parley.attributes import AccessFeature, Category, DietName
from parley.profile.access import AccessNeed
from parley.profile.conditions import TextLimit
from parley.profile.food import Allergy, Diet
from parley.profile.money import PriceLimit
from parley.profile.scope import Scope
from parley.profile.tastes import Preference
from parley.profile.time import Availability
from parley.profile.values import ProfileValue
from parley.profile.work import Capacity, Skill
from parley.schedule import Recurrence
from parley.text.words import split_words

MAX_PHRASE_CHARS = 300

_DIETS: dict[DietName, str] = {
    "vegetarian": "vegetarian|veggie",
    "vegan": "vegan|plant based",
    "pescatarian": "pesc[ae]tarian",
    "halal": "halal",
    "kosher": "kosher",
    "gluten_free": "gluten free|co?eliac",
    "dairy_free": "(dairy|lactose) free",
    "alcohol_free": "alcohol free|teetotal+(er)?|non drinker",
}
_ACCESS: dict[AccessFeature, str] = {
    "step_free": "wheelchair|step free|level access|mobility scooter|(para|quadri|tetra)plegic|rollator|walking frame",
    "limited_walking": "crutches|walking stick|cane|limited mobility",
    "hearing": "deaf|hard of hearing|hearing (aids?|loop)|sign language interpreter",
    "vision": "blind|visually impaired|partially sighted",
    "assistance_animal": "(guide|assistance|service) dog",
}
_BEFORE_CONDITION = (
    r"(?:(?:strict|lifelong|committed|full time|electric|manual|powered|registered|legally|profoundly) )*"
)
_AFTER_CONDITION = r"(?: (?:user|bound|access\w*|disease|diet|food|meat|meals?|options?|venues?|hotel|room))*"
_CONDITION_NAMES = "|".join([*_DIETS.values(), *_ACCESS.values()])
_OWN_LIMIT = re.compile(rf"\b(?:(?:{_CONDITION_NAMES})(?: user| diet| disease| only)?|allerg\w+|intoleran\w+)$")
_CONDITION_VALUES = [
    *((pattern, Diet(name=name)) for name, pattern in _DIETS.items()),
    *((pattern, AccessNeed(need=need)) for need, pattern in _ACCESS.items()),
]
_CONDITIONS = [
    (re.compile(f"{_BEFORE_CONDITION}(?:{pattern}){_AFTER_CONDITION}"), value) for pattern, value in _CONDITION_VALUES
]
_CATEGORY_WORDS: dict[Category, frozenset[str]] = {
    "drink": make_word_set("drink drinks drinking wine beer coffee tea juice cocktails alcohol"),
    "food": make_word_set("food foods eat eating cuisine dish meal meals dinner lunch restaurant grilled salad"),
    "lodging": make_word_set("hotel hotels hostel hostels accommodation rent"),
    "travel": make_word_set("trip trips holiday holidays vacation travel flight flights"),
    "place": make_word_set("place places visiting city"),
    "activity": make_word_set("hobby hobbies sport sports game games play"),
}
_HABITUAL = make_word_set(
    "every each never always only usually work works weekday weekends mornings afternoons evenings nights"
)
_NOT_FOODS = make_word_set(
    "food foods known severe bad mild serious seasonal breakfast lunch dinner drive kids children"
)
SEVERITIES = make_word_set("severe bad mild serious slight nasty terrible deadly life-threatening lifelong")
_TRADES = make_word_set("developer dev engineer programmer expert specialist")
_PRACTITIONERS = ("er", "or", "ant", "ian", "chef", "cook")
_RANKS = make_word_set(
    "senior junior lead professional freelance experienced technical good great full-stack fullstack web"
)
_EXCEPTION = re.compile(r",? \b(?:only|just|except(?: for)?|apart from|other than|but(?: not)?)\b ")
_AT_MOST = re.compile(r"^(?:at most|up to|no more than|max|under|around|about) |,? (?:at (?:the )?most|max|tops)$")
_WORKLOAD = re.compile(
    r"(\d{1,3}(?:\.\d)?) ?(?:(hours?|hrs?|h)|tasks?|jobs?)(?:(?: a| per| each|/) ?(day|week|month)| in total)?"
)


@dataclass(frozen=True)
class ExtractionContext:
    """What a reader needs besides the object.

    Attributes:
        written_at: When the text was written.
        zone: The author's time zone.
        project: The ID of "this project", if there is one.
        titles: The titles of the author's projects, by ID.
        clause: The clause or label that the object belongs to.
        is_form: On a form, "Friday" is every Friday. In a sentence it is the coming one.
        is_description: The author is describing themselves, so what has no subject is about them.
    """

    written_at: datetime
    zone: ZoneInfo
    project: str | None
    titles: Mapping[str, str]
    clause: str = ""
    is_form: bool = False
    is_description: bool = False

    @property
    def today(self) -> date:
        """The date of writing in the author's time zone."""
        return self.written_at.astimezone(self.zone).date()

    def parse_times(self, text: str) -> ParsedTimes:
        """Parse times relative to the day of writing."""
        return parse_times(text, self.today, self.zone)

    def is_time(self, text: str) -> bool:
        """Check whether a text is a time and nothing else."""
        times = self.parse_times(text)
        return bool(times.intervals or times.recurrences) and not times.rest


class Finding(NamedTuple):
    """A value that holds, perhaps only `until` a time, or that is `denied`, and where the text says it does."""

    value: ProfileValue
    denied: bool = False
    until: datetime | None = None
    scope: Scope = Scope()
    everywhere: bool = False


class Reading(NamedTuple):
    """What a sentence states. Unless it `is_whole`, some words were not understood, and may hide another limit."""

    findings: Sequence[Finding] = ()
    is_whole: bool = False


type Reader = Callable[[str, ExtractionContext], list[Finding]]
type TimeState = Literal["unavailable", "only", "available", "preferred", "avoided"]


def deny(reader: Reader) -> Reader:
    """Wrap a reader so that its values are denied, apart from exceptions ("not cats, only peanuts")."""

    def read(text: str, context: ExtractionContext) -> list[Finding]:
        """Mark what `reader` finds as denied, but keep as stated what follows a word such as "only" or "except"."""
        denied, *exceptions = _EXCEPTION.split(text, maxsplit=1)
        endings = [Finding(found.value, denied=True) for found in reader(denied, context)]
        return join_readings([endings, *(reader(exception, context) for exception in exceptions)])

    return read


def join_readings(parts: Sequence[list[Finding]]) -> list[Finding]:
    """Join what was found in the parts of a text. The result is empty if any part was not understood."""
    return [finding for part in parts for finding in part] if all(parts) else []


def read_allergies(text: str, context: ExtractionContext) -> list[Finding]:
    """Read a list of allergens. "Bad" grades "a bad nut allergy", but is not understood in "allergic to bad pizza"."""
    if f" to {text}" in context.clause and not SEVERITIES.isdisjoint(split_words(text)):
        return []

    unqualified = " ".join(word for word in text.split() if word.lower() not in SEVERITIES)
    return [Finding(Allergy(allergen=name)) for name in _list_substances(unqualified, context)]


def read_excluded_foods(text: str, context: ExtractionContext) -> list[Finding]:
    """Read foods that are never eaten."""
    return [Finding(Diet(excludes=(name,))) for name in _list_substances(text, context)]


def read_known_foods(text: str, context: ExtractionContext) -> list[Finding]:
    """Read foods that are never eaten, or nothing unless all are known as foods: "I can't have milk"."""
    return read_excluded_foods(text, context) if all(map(_is_food, split_items(text))) else []


def read_eaten_foods(text: str, context: ExtractionContext) -> list[Finding]:
    """Read "(I eat) meat" as denying the diets that exclude it, and "anything except pork" as excluding pork."""
    eaten, *exceptions = _EXCEPTION.split(text, maxsplit=1)
    if exceptions:
        return read_excluded_foods(exceptions[0], context) if eaten in ("anything", "everything") else []
    ended = [found.value for found in read_known_foods(eaten, context)]
    if Diet(excludes=("meat",)) in ended:
        ended += [Diet(name=name) for name in ("vegetarian", "vegan", "pescatarian")]
    return [Finding(value, denied=True) for value in ended]


def read_conditions(text: str, context: ExtractionContext) -> list[Finding]:
    """Read named diets and access needs, such as "a strict vegan" or "crutches until March"."""
    named, _, end = text.partition(" until ")
    until = max((interval.end for interval in context.parse_times(end).intervals), default=None) if end else None
    if end and not (until and context.is_time(end)):
        return []

    readings = []
    for item in split_items(named):
        words = " ".join(split_words(item))
        readings.append([Finding(value, until=until) for pattern, value in _CONDITIONS if pattern.fullmatch(words)])
    return join_readings(readings)


def read_limits(text: str, context: ExtractionContext) -> list[Finding]:
    """Read what somebody rules out, as after "I can't do": times, foods, stairs or other known things.

    The result is empty if any item is unknown.
    """
    if context.is_time(text):
        return read_times("unavailable", text, context)
    return join_readings([_read_limit(item, context) for item in split_items(text)])


def read_times(state: TimeState, text: str, context: ExtractionContext) -> list[Finding]:
    """Read dates, weekdays and hours as availability in the given `state`. Any other text gives nothing.

    Being free or busy on "Friday" means the coming one, unless the text is a form or speaks of a habit.
    """
    if not context.is_time(text):
        return []

    intervals, recurrences, _ = context.parse_times(text)
    if state == "available" and ("only" in split_words(context.clause) or _EXCEPTION.search(text)):
        state = "only"
    if state in ("available", "unavailable") and not (context.is_form or _is_habitual(f"{context.clause} {text}")):
        recurrences = tuple(_limit_to_next(recurrence, context) for recurrence in recurrences)
    return [Finding(Availability(state=state, intervals=intervals, recurrences=recurrences))]


def read_price_limit(text: str, context: ExtractionContext) -> list[Finding]:
    """Read an amount of money with its unit: "€40 a head"."""
    if (price := parse_bare_price(_AT_MOST.sub("", text))) is None:
        return []
    per = price.per or ("group" if split_words(context.clause)[:1] in (["we"], ["our"]) else "person")
    return [Finding(PriceLimit(amount=price.amount, currency=price.currency, per=per))]


def read_budget(text: str, context: ExtractionContext) -> list[Finding]:
    """Read an amount that is known to be money, with or without a currency."""
    number = text.replace(",", "")
    return [Finding(PriceLimit(amount=number))] if number.isdecimal() else read_price_limit(text, context)


def read_capacity(text: str, _: ExtractionContext) -> list[Finding]:
    """Read a limit on workload, such as "four hours a week" or "at most two tasks". Any other text gives nothing."""
    match = _WORKLOAD.fullmatch(digitise_counts(_AT_MOST.sub("", text.lower())))
    if match is None:
        return []
    fields = {"amount": match[1], "unit": "hours" if match[2] else "tasks", "per": match[3] or "total"}
    return [Finding(Capacity.model_validate(fields))]


def read_maximum(text: str, context: ExtractionContext) -> list[Finding]:
    """Read an upper limit on money or on work."""
    return read_price_limit(text, context) or read_capacity(text, context)


def read_preferences(score: float, text: str, context: ExtractionContext, over: str | None = None) -> list[Finding]:
    """Read liked or disliked things or times. Nothing if the list runs on into something else: "sushi, vegan".

    Args:
        score: From -1 (hates) to 1 (loves).
        over: What they are preferred to, if anything.
    """
    if context.is_time(text):
        return read_times("preferred" if score > 0 else "avoided", text, context)

    items = _list_things(text, context)
    if len(items) > 1 and _has_odd_item(items):
        return []
    lead = context.clause.partition(text)[0]
    return [
        Finding(Preference(subject=item, score=score, over=over, category=_categorize(item, lead))) for item in items
    ]


def names_own_limit(text: str) -> bool:
    """Check whether a phrase ends in what a person is or has, as "strict vegan" does and "vegan food" does not."""
    return _OWN_LIMIT.search(" ".join(split_words(text))) is not None


def is_proper_name(name: str) -> bool:
    """Check whether a name from inside a sentence has a capital, and is not a person's: "Lisbon", "Vue"."""
    return name[0].isupper() and not (is_person_name(name) or is_about_others(name))


def read_wishes(score: float, text: str, context: ExtractionContext) -> list[Finding]:
    """Read what somebody wants as a taste, if they are describing themselves and it is a known or named thing."""
    are_things = all(is_known_thing(item) or is_proper_name(item) for item in split_items(text))
    return read_preferences(score, text, context) if context.is_description and are_things else []


def read_comparison(text: str, context: ExtractionContext) -> list[Finding]:
    """Read "(I prefer) tea to coffee", or just "tea", as a liking for the first thing, over the second if given."""
    separators = (" rather than ", " more than ", " better than ", " than ", " over ", " instead of ", " to ")
    better, _, worse = text.partition(next((separator for separator in separators if separator in text), " to "))
    others = _list_things(worse, context)
    if worse and not others:
        return []
    return read_preferences(0.7, better, context, over=" or ".join(others) or None)


def read_skills(
    level: Literal["none", "beginner", "competent", "expert"], text: str, context: ExtractionContext
) -> list[Finding]:
    """Read a list of skills."""
    return [Finding(Skill(name=item, level=level)) for item in _list_things(text, context)]


def read_known_skills(level: Literal["none", "competent"], text: str, context: ExtractionContext) -> list[Finding]:
    """Read "(I know) Java and Elm" as skills. One must be a kind of work, or a name in the author's description."""
    for item in split_items(text):
        if find_section(item) == "task" or (context.is_description and is_proper_name(item)):
            return read_skills(level, text, context)
    return []


def read_occupation(text: str, context: ExtractionContext) -> list[Finding]:
    """Read "(I am a) frontend developer" or "designer" as a skill in that kind of work."""
    words = [word for word in text.split() if word.lower() not in _RANKS]
    if not words:
        return []

    field = " ".join(words[:-1])
    role = words[-1].lower()
    if field and role in _TRADES:
        return read_known_skills("competent", field, context)
    if find_section(role) != "task" or not role.endswith(_PRACTITIONERS):
        return []

    work = load_tables().terms[normalise(role)]
    is_plain = not field or "task" in (find_section(field), find_section(f"{field} {work}"))  # not "terrible cook"
    return [Finding(Skill(name=work, level="competent"))] if is_plain else []


def _list_things(text: str, context: ExtractionContext) -> list[str]:
    """Return the names in a list, or none if it may run on into what its author is: "hiking, diabetic, single".

    Outside a form, what follows a comma must look like a thing. If "and" or "or" closes the list, its last item tells.
    """
    items = split_items(text)
    later = items[1:]
    if any(names_own_limit(item) or is_sensitive(item) for item in later):
        return []
    if context.is_form or "," not in text:
        return items

    is_closed = not {"and", "or"}.isdisjoint(split_words(text.rpartition(",")[2]))
    return items if all(map(_looks_like_thing, later[-1:] if is_closed else later)) else []


def _looks_like_thing(item: str) -> bool:
    """Check whether an item ends in a known thing, or is a proper name, a plural or a word such as "knitting"."""
    *qualifiers, noun = item.split()
    if is_known_thing(item) or is_known_thing(noun) or is_proper_name(item):
        return True
    return not qualifiers and noun.endswith(("s", "ing")) and not noun.endswith(("ss", "us"))


def _has_odd_item(items: Sequence[str]) -> bool:
    """Check whether a list starts with a known thing, but goes on with words that may be a remark."""
    phrases = [item for item in items[1:] if " " in item and not item.istitle()]
    return is_known_thing(items[0]) and not all(read_label(phrase).terms for phrase in phrases)


def _is_habitual(text: str) -> bool:
    """Check whether a text speaks of repeating times, such as "Fridays" or "every evening"."""
    return any(word in _HABITUAL or (word.endswith("days") and word != "days") for word in split_words(text))


def _limit_to_next(recurrence: Recurrence, context: ExtractionContext) -> Recurrence:
    """Limit a bare weekday to the coming week, and bare hours to today.

    Unchanged are three or more weekdays, monthly or dated recurrences, and daily hours with "before" or "after".
    """
    is_daily = "BYDAY" not in recurrence.rrule
    is_rule = is_daily and not {"before", "after"}.isdisjoint(split_words(context.clause))
    repeats = is_rule or recurrence.rrule.count(",") > 1 or "MONTHLY" in recurrence.rrule
    if repeats or recurrence.first_day or recurrence.last_day:
        return recurrence
    last_day = context.today + timedelta(days=0 if is_daily else 7)
    return replace(recurrence, first_day=context.today, last_day=last_day)


def _read_limit(item: str, context: ExtractionContext) -> list[Finding]:
    """Read one thing that is ruled out: a diet, an access need, a food, or anything else that the tables know."""
    if found := read_conditions(item, context):
        return found
    if item.lower() in ("stairs", "steps"):
        return [Finding(AccessNeed(need="step_free"))]
    if _is_food(item):
        return read_excluded_foods(item, context)
    return [Finding(TextLimit(text=f"No {item}", excludes=(item.lower(),)))] if find_section(item) else []


def _is_food(name: str) -> bool:
    """Return whether a name is in the food tables, or has a keyword for food or drink, such as "dinner"."""
    return find_section(translate_food(name)) in FOOD_SECTIONS or _find_category(name) in ("food", "drink")


def _list_substances(text: str, context: ExtractionContext) -> list[str]:
    """Return the names in a list as the food tables spell them, or none if any is not simply a substance.

    "Meat on Fridays" is qualified, and being allergic to "Mondays" or "small talk" is a figure of speech.
    """
    names = [translate_food(item.lower()) for item in split_items(text)]
    for name in names:
        if find_section(name) in FOOD_SECTIONS:
            continue
        words = name.split()
        is_activity = find_section(words[-1]) in ("activity", "task")
        if is_activity or len(words) > 2 or has_preposition(name) or any(context.parse_times(name)[:2]):
            return []
    return names if _NOT_FOODS.isdisjoint(names) else []


def _find_category(text: str) -> Category | None:
    """Return the first category that has one of its keywords in a text, or None."""
    return next((name for name, signs in _CATEGORY_WORDS.items() if not signs.isdisjoint(split_words(text))), None)


def _categorize(item: str, lead: str) -> Category | None:
    """Guess the category of a liked or disliked thing from its name, or else from the words that `lead` up to it."""
    if category := _find_category(item):
        return category
    kinds = categorise_terms(read_label(translate_food(item)).terms)
    if listed := [category for category in get_args(Category) if category in kinds]:
        return listed[0]
    if split_words(item)[0].endswith("ing"):
        return "activity"
    return None if "and" in split_words(lead) else _find_category(lead)
