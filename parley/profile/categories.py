"""The areas of life under which profile entries are filed."""

from typing import Literal

from parley.profile.base import BaseValue, DisclosureCategory
from parley.profile.facts import Relationship
from parley.profile.tastes import Opinion, Preference
from parley.profile.work import Skill

EntryCategory = Literal[
    "food", "health", "time", "money", "work", "skills", "people", "home", "travel", "leisure", "views", "other"
]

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
        case _:
            return _BY_DISCLOSURE.get(value.disclosure, "other")
