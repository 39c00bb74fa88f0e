"""Tell from the tables whether a thing is of the kind that a question asks for. If they cannot tell, it is not."""

from functools import cache, lru_cache
from zoneinfo import available_timezones

from babel import Locale

from offline.text.labels import read_heading, read_label
from offline.text.tables import INGREDIENT_SECTIONS, Terms, load_tables, normalise
from parley.text.words import fold_text


def is_asked_for(thing: str, category: str | None, list_name: str, question: str) -> bool:
    """Return whether a thing could answer a list, as lasagne answers "main dish" and tennis "sport".

    Args:
        category: That of the thing's entry. It stands in for the kind of a thing that the tables do not know.
        list_name: Such as "main dish".
        question: It is read if that name says little. Empty if it also asks for other things.
    """
    head = _find_head(thing)
    if asked := _find_asked_kinds(list_name, question):
        if head:
            return _find_kind(head) in asked
        if "destination" in asked:
            return category in ("place", "travel") or (thing[:1].isupper() and fold_text(thing) in _load_places())
        return category in asked

    wanted = _find_head(list_name)
    if not (head and wanted) or normalise(thing) == normalise(list_name):
        return False
    is_same_kind = _find_kind(wanted) in ("marker", _find_kind(head))  # coq au vin has wine, but is none
    return is_same_kind and wanted in load_tables().expand(head).certain


def _find_head(name: str) -> str | None:
    """Return the term that says what a thing is, which ends its first phrase: "cake" in "coffee cake with rum"."""
    parts = read_label(name).parts
    if not parts or parts[0].phrase.doubtful:
        return None
    terms = [term for term in parts[0].phrase.terms if term != "food"]  # "Thai food"
    return terms[-1] if terms else None


def _find_kind(term: str) -> str:
    """Return the kind that the tables give a term or, for an ingredient, its group. Otherwise it is the section."""
    tables = load_tables()
    section = tables.sections[term]
    groups = sorted(tables.expand(term).certain) if section in INGREDIENT_SECTIONS else []
    return next((tables.kinds[name] for name in (term, *groups) if name in tables.kinds), section)


@lru_cache(maxsize=4096)
def _find_asked_kinds(list_name: str, question: str) -> Terms:
    """Return the kinds of things that a list asks for, by the first row of `[answers]` that applies."""
    tables = load_tables()
    name = normalise(list_name)
    heading = normalise(read_heading(question)) if name in tables.vague_subjects else ""
    if tables.other_subjects.intersection(heading.split()):  # "What shall we watch after dinner?"
        return frozenset()

    for words, kinds in tables.answers.items():
        for word in map(normalise, words):
            if f" {name}".endswith(f" {word}") or f" {word} " in f" {heading} ":
                return kinds
    return frozenset()


@cache
def _load_places() -> set[str]:
    """Return the folded names of all countries, and of the cities after which time zones are named."""
    cities = [zone.rpartition("/")[2].replace("_", " ") for zone in available_timezones()]
    return set(map(fold_text, [*cities, *Locale("en").territories.values()]))
