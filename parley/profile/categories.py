"""The areas of life under which profile entries are filed."""

from collections import Counter
from collections.abc import Iterable
from typing import Literal, get_args

from parley.profile.base import BaseValue, DisclosureCategory
from parley.profile.conditions import TextLimit
from parley.profile.facts import PersonalFact, Relationship
from parley.profile.tastes import Opinion, Preference
from parley.profile.work import Skill

EntryCategory = Literal[
    "food", "health", "time", "money", "work", "skills", "people", "home", "travel", "leisure", "views", "other"
]

CATEGORY_TITLES: dict[EntryCategory, str] = {
    "food": "Food and drink",
    "health": "Health and access",
    "time": "Time and routines",
    "money": "Money",
    "work": "Work and study",
    "skills": "Skills",
    "people": "People",
    "home": "Home",
    "travel": "Travel and places",
    "leisure": "Leisure",
    "views": "Views and values",
    "other": "Everything else",
}
"""What a person reads for each category, in the order of every list."""

_BY_DISCLOSURE: dict[DisclosureCategory, EntryCategory] = {
    "food": "food",
    "access": "health",
    "time": "time",
    "money": "money",
    "work": "work",
}
_BY_SUBJECT: dict[str | None, EntryCategory] = {
    "food": "food",
    "drink": "food",
    "activity": "leisure",
    "place": "travel",
    "travel": "travel",
    "lodging": "travel",
    "task": "work",
    "time": "time",
}
_BY_ATTRIBUTE: dict[str | None, EntryCategory] = {"home": "home", "job": "work"}


def parse_category(word: str | None) -> EntryCategory | None:
    """Return the category that an LLM has named, or None if there is no such category."""
    categories = {category: category for category in get_args(EntryCategory)}
    return categories.get((word or "").strip().lower())


def categorise_by_type(value: BaseValue) -> EntryCategory:
    """Return the category that follows from a value's type, for an entry that no LLM has filed."""
    match value:
        case Skill():
            return "skills"
        case Relationship():
            return "people"
        case Opinion():
            return "views"
        case Preference():
            return _BY_SUBJECT.get(value.category, "other")
        case TextLimit(topic="travel"):
            return "travel"
        case PersonalFact():
            return _BY_ATTRIBUTE.get(value.attribute, "other")
        case _:
            return _BY_DISCLOSURE.get(value.disclosure, "other")


def describe_counts(categories: Iterable[EntryCategory]) -> str:
    """Say how often each category occurs, as in "Food and drink (120), Money (3)"."""
    counts = Counter(categories)
    return ", ".join(f"{title} ({counts[name]:,})" for name, title in CATEGORY_TITLES.items() if counts[name])
