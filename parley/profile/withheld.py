"""Recognise sentences that a person has withdrawn or made private, without storing them."""

import re
from collections.abc import Iterable, Set
from hashlib import sha256

from parley.profile.entries import Statement
from parley.text.quotation import split_quotable
from parley.text.words import split_words


def fingerprint_sentence(sentence: str) -> str:
    """Hash a sentence, so that it can be recognised without being stored."""
    return sha256(" ".join(split_words(sentence)).encode()).hexdigest()[:32]


def fingerprint_statements(statements: Iterable[Statement]) -> frozenset[str]:
    """Return the hash of every sentence in the statements' quotes."""
    return fingerprint_texts(each.quote for each in statements)


def fingerprint_texts(texts: Iterable[str]) -> frozenset[str]:
    """Return the hash of every sentence in the texts."""
    return frozenset(fingerprint_sentence(part) for text in texts for part in split_quotable(text) if split_words(part))


def fingerprint_clauses(text: str) -> set[str]:
    """Return the hash of every sentence in a text, and of each of their clauses."""
    parts = list[str]()
    for sentence in split_quotable(text):
        parts += (sentence, *re.split(r"[,;:|]", sentence), sentence.partition(": ")[2])
    return set(map(fingerprint_sentence, parts))


def remove_withheld(text: str, withheld: Set[str]) -> str:
    """Remove each sentence whose fingerprint, or that of one of its clauses, is in `withheld`."""
    for sentence in split_quotable(text) if withheld else ():
        if not withheld.isdisjoint(fingerprint_clauses(sentence)):
            text = text.replace(sentence, "", 1).strip()
    return text
