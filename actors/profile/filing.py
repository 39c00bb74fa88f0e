"""File by the word tables what no LLM has filed."""

from offline.text.labels import categorise_terms, find_categories, read_label
from parley.profile.categories import EntryCategory, categorise_kinds
from parley.profile.conditions import Conditional
from parley.profile.entries import Statement
from parley.profile.facts import Knowledge
from parley.profile.tastes import Preference


def file_by_subject(statement: Statement) -> Statement:
    """Return a statement filed under the category of its subject, if nothing else gives it one."""
    is_unfiled = statement.filed_under is None and statement.category == "other"
    if is_unfiled and isinstance(statement.value, Preference | Conditional | Knowledge):
        return statement.replace(filed_under=categorise_thing(statement.value.subject))
    return statement


def categorise_thing(name: str) -> EntryCategory:
    """Return the category of a thing such as "sushi", or "other" if the tables do not know it."""
    return categorise_kinds(categorise_terms(read_label(name).terms) or find_categories(name))
