"""Which entries one choice may cover, and which only their person can release.

Each function takes the `screening`, which is what an LLM found in the entry, or None if none has screened it.
"""

from collections.abc import Set
from typing import Literal

from memory.retrieval.keyword_index import extract_terms
from parley.disclosure import Screening
from parley.profile.access import AccessNeed
from parley.profile.conditions import Offer, TextConstraint
from parley.profile.entries import Statement
from parley.profile.facts import Knowledge, Relationship
from parley.profile.food import Allergy, Diet
from parley.profile.money import PriceLimit
from parley.profile.tastes import Leaning, Opinion, Preference
from parley.profile.time import Availability
from parley.text.given_names import load_given_names
from parley.text.labels import read_label
from parley.text.locale import load_locales
from parley.text.words import split_words

Sensitivity = Literal["harmless", "unknown", "sensitive"]

_REVEALING_DIETS = ("halal", "kosher", "alcohol_free")


def judge_sensitivity(entry: Statement, screening: Screening | None) -> Sensitivity:
    """Return whether an entry's value is about health, personal money, a person, or anything else that is private."""
    if screening == "sensitive" or is_always_sensitive(entry):
        return "sensitive"
    if screening is not None:
        return "harmless"
    if is_about_person(entry, None) or _looks_sensitive(entry):
        return "sensitive"
    if entry.about_person is False or _is_understood(entry):
        return "harmless"
    return "unknown"


def is_always_sensitive(entry: Statement) -> bool:
    """Return whether an entry is sensitive by its marks or its type, whatever an LLM finds."""
    value = entry.value
    if entry.private or entry.about_person:
        return True
    if isinstance(value, Diet):
        return not value.is_conviction or value.name in _REVEALING_DIETS
    return isinstance(value, Allergy | AccessNeed | PriceLimit | Relationship)


def has_harmless_wording(entry: Statement, screening: Screening | None) -> bool:
    """Return whether an entry's sentence is known to reveal nothing sensitive beyond its value."""
    if screening is not None:
        return screening == "harmless"
    return not entry.reason and set(extract_terms(entry.quote)) <= set(extract_terms(entry.value.describe()))


def is_about_person(entry: Statement, screening: Screening | None) -> bool:
    """Return whether an entry says what its person thinks of somebody. Without an LLM, a given name suggests it."""
    if entry.about_person is not None or screening in ("harmless", "sensitive_wording"):
        return bool(entry.about_person)
    return isinstance(entry.value, Leaning) and _mentions_name(entry.value.describe(), load_given_names())


def may_concern_person(entry: Statement, names: Set[str]) -> bool:
    """Return whether a sentence has one of the `names`, or its subject is an unknown name or one like "my boss"."""
    if isinstance(entry.value, Preference):
        head = entry.value.subject.rpartition(" ")[2].casefold()
        if any(head in locale.people for locale in load_locales()):
            return True
    if isinstance(entry.value, Opinion):
        subject = entry.value.statement.partition(" ")[0]
        if subject.istitle() and subject in entry.quote.split()[1:] and read_label(subject).unrecognised:
            return True
    return _mentions_name(entry.quote, names) or _mentions_name(entry.quote, load_given_names())


def _mentions_name(text: str, names: Set[str]) -> bool:
    """Return whether a capitalised word of the text is one of the `names`, which are single words in lower case."""
    capitalised = " ".join(word.removesuffix("'s") for word in text.split() if word[0].isupper())
    return not names.isdisjoint(split_words(capitalised))


def shows_in_scores(entry: Statement, screening: Screening | None) -> bool:
    """Return whether a public ballot that rests on an entry could give away something private or personal.

    A score tells what somebody thinks of an option. It does not tell which limit, hard or soft, has lowered it.
    """
    if entry.value.is_hard or entry.value.is_soft_limit:
        return False
    if entry.private or is_about_person(entry, screening):
        return True
    if screening is not None:
        return screening == "sensitive" and isinstance(entry.value, Leaning)
    return _has_unknown_name(entry)


def _looks_sensitive(entry: Statement) -> bool:
    value = entry.value
    if isinstance(value, TextConstraint):
        return value.topic in ("food", "access", "money")
    return isinstance(value, Preference) and value.score < 0 and _has_unknown_name(entry)


def _is_understood(entry: Statement) -> bool:
    match entry.value:
        case Preference(subject=subject, over=over, condition=condition):
            labels = [read_label(each) for each in (subject, over, condition) if each]
            return all(label.terms and not label.unrecognised for label in labels)
        case Knowledge() | Offer():
            return entry.origin == "form"
        case value:
            return isinstance(value, Diet | Availability) or value.disclosure == "work"


def _has_unknown_name(entry: Statement) -> bool:
    """Without an LLM's judgement, any proper name that the tables do not know may be a person's."""
    if entry.about_person is not None or not isinstance(entry.value, Preference):
        return False
    text = f"{entry.value.subject} {entry.value.over or ''} {entry.value.condition or ''}"
    return any(read_label(word).unrecognised for word in text.split() if word[0].isupper() and split_words(word))
