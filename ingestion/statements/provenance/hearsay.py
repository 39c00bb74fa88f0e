"""Texts that somebody else wrote, and what they tell of their owner: a portrait in a paper, a plan for all (pure)."""

import re

from ingestion.statements.grammar.speakers import Speaker
from parley.language.quotation import unquoted
from parley.language.words import words

_TOP = 500  # chars in which a text says whose it is
_NAME = r"(?P<name>[A-Z][\w'.-]+(?: [A-Z][\w'-]+){1,2})"
_RECEIVERS = re.compile(r"^\W*(?:shared with|distribution|circulated to|verteiler)\W*:(?P<names>.*)", re.I | re.M)
_WRITER = re.compile(
    rf"^\W*(?i:(?:(?:words|interview|minutes|notes|taken|prepared|compiled) )*by|minutes|protokoll)[*:]* {_NAME}",
    re.MULTILINE,
)
_ONESELF = re.compile(r"\b(?:I(?!\. [A-Z])|[Mm]y|me|[Ii]ch|[Mm]ein\w*|mi(?:r|ch))\b")
_VERB = r"(?:says|said|adds|added|admits|explains|laughs|recalls|sagt|sagte|erzählt)"
_SAYS = re.compile(rf"\b(\w+) {_VERB}\b|\b{_VERB} (\w+)")
_GOES_ON = re.compile(r"\b(?:s?he|her|his|sie|er|ihre?|seine?)\b|^[\"“„]", re.IGNORECASE)


def names(text: str, owner: Speaker) -> bool:
    """Whether the owner is named. "will" is no name, "ana_s" is."""
    called = "|".join(map(re.escape, owner.names))
    hits = re.findall(rf"(?<!\w)(?:{called})(?!\w)", text, re.IGNORECASE)
    return any(not (hit.islower() and hit.isalpha()) for hit in hits)


def is_by_another(text: str, owner: Speaker) -> bool:
    """Whether its head lists the owner among those who got it, or names another writer of a text about the owner."""
    if (writer := _WRITER.search(text[:_TOP])) is not None:
        theirs = {word for name in owner.names for word in name.split()}
        return theirs.isdisjoint(writer["name"].lower().split()) and names(text, owner)
    receivers = _RECEIVERS.search(text[:_TOP])
    return receivers is not None and names(receivers["names"], owner)


def tells_of_owner(paragraph: str, owner: Speaker, *, last_did: bool) -> bool:
    """Whether somebody's paragraph is about the owner, and its writer says nothing of themselves in it."""
    about = names(paragraph, owner) or (last_did and _GOES_ON.search(paragraph) is not None)
    return about and _ONESELF.search(unquoted(paragraph)) is None


def quotes_owner(paragraph: str, owner: Speaker) -> bool:
    """Whether the quotations in a paragraph of a portrait are the owner's: they say them, and nobody else speaks."""
    speakers = [before or after for before, after in _SAYS.findall(unquoted(paragraph))]
    theirs = {"she", "he", "sie", "er", *(word for name in owner.names for word in name.split())}
    return '"' in paragraph and bool(speakers) and all(each.lower() in theirs for each in speakers)


def is_home_page(title: str, text: str, owner: Speaker) -> bool:
    """Whether a page without an author is the owner's: it is named after them, or introduces them.

    A given name in the title needs the family name somewhere: "Ana's Bakery" may be any Ana's.
    """
    called = "|".join(map(re.escape, owner.names))
    given, *others = owner.name.lower().split() or [""]
    titled = {each.lower() for each in re.findall(rf"(?<![^\W_])({called})s?(?![^\W_])", title, re.IGNORECASE)}
    if titled - {given} or (titled and others and set(words(others[-1])) <= set(words(f"{title} {text}"))):
        return True
    introduced = rf"\b(?:I['\u2019]m|I am|name is|ich bin|ich heiße) (?:{called})\b|^\W*(?:{called})\W*$"
    opens = " " in owner.name and owner.name in text[: _TOP // 5]
    return opens or re.search(introduced, f"{title}\n{text}", re.IGNORECASE | re.MULTILINE) is not None
