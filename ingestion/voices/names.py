# ruff: noqa: E501, SIM905  word lists are read as one line
"""Tell the name of a speaker from the name of a field or the start of a sentence."""

import calendar
import re

from parley.text.locale import get_locale, join_patterns
from parley.text.quotation import FIRST_PERSON
from parley.text.words import load_given_names, split_words

_FIELD_NAMES = frozenset(
    """name date time when where who what why how place location venue city country address age born birthday email mail phone website url link title subject from to cc sent by author re
    note nb ps todo task done question answer q a pro con rating price cost total budget status type category tag topic summary description detail comment example tip warning important
    source version update edit correction id number item ingredient step method like dislike love hate hobby hobbies interest skill language education experience job work role company diet
    allergy allergies intolerance access availability available unavailable free busy favourite favorite attendee participant present absent agenda decision action result goal plan option reason problem
    solution issue breakfast lunch dinner drink food music sport travel transport hotel flight weather money health family home morning afternoon evening night today tomorrow week weekend
    input output error info debug chapter section page track artist album genre datum zeit wann wo wer ort adresse betreff von an titel thema notiz hinweis frage antwort preis kosten
    zutaten mag interessen sprachen beruf essen musik allergien ergebnis aufgabe""".split()
) | {name.lower() for name in (*calendar.day_name, *calendar.day_abbr, *calendar.month_name)}
_CHAT_WORDS = frozenset(
    "you your let ok okay yes yeah no nope hi hey hello thanks please lol haha du ja nein hallo danke oui non je sim nao si hola ciao".split()
)
_TITLES = frozenset({"mr", "mrs", "ms", "dr", "frau", "herr", "mum", "mom", "dad"})
_AFFILIATION = re.compile(r"(?<=.)(?:[(\[|/@]|,(?= \S+$)| [-\u2013\u2014] )")
_RELATIONS = join_patterns(get_locale("en").people)
_OTHER_PERSON = re.compile(rf"\b(?:he|she|his|her|their|guests?|{_RELATIONS}s?)\b", re.IGNORECASE)
_MAX_NAME_WORDS = 5

NUMBERED_SPEAKER = re.compile(r"speaker[ _]?(?:\d+|[a-z])", re.IGNORECASE)


def is_written_like_name(label: str) -> bool:
    """Check whether a label is one word, or a few with capitals at both ends. Pronouns or a company may follow."""
    words = _AFFILIATION.split(label)[0].split()
    if not 0 < len(words) <= _MAX_NAME_WORDS:
        return False
    return len(words) == 1 or not (words[0].islower() or words[-1].islower())


def is_person_name(label: str) -> bool:
    """Check whether a label starts with a title or a common given name."""
    return any(word in _TITLES or word in load_given_names() for word in split_words(label)[:1])


def is_about_others(text: str) -> bool:
    """Check whether a text mentions another person: "his", "my son" or "Mia's"."""
    owners = (word for word in text.split() if word.endswith("'s"))
    return _OTHER_PERSON.search(text) is not None or any(map(is_person_name, owners))


def is_field_name(label: str) -> bool:
    """Check whether the label before a colon is a field of a form ("Budget") and not a speaker."""
    last = "".join(split_words(label)[-1:]).rstrip("0123456789")
    return (
        bool(last)
        and not _FIELD_NAMES.isdisjoint({last, last.removesuffix("s")})
        and not (label.istitle() and is_person_name(label))
    )


def is_conversational(text: str) -> bool:
    """Check whether a text reads like a chat message and not like the value of a field."""
    is_expressive = any(char in "?!" or char >= "\u2600" for char in text)
    return (
        len(text.split()) > 3 or is_expressive or bool(FIRST_PERSON.search(text) or _CHAT_WORDS & {*split_words(text)})
    )
