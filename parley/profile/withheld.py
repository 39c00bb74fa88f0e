"""Recognise sentences that a person has withdrawn or made private, without storing them."""

import re
from collections.abc import Iterable, Set
from functools import lru_cache
from hashlib import sha256
from typing import NamedTuple

from parley.profile.entries import Statement
from parley.text.quotation import split_quotable
from parley.text.words import split_words


class LocatedSentence(NamedTuple):
    """A sentence at the UTF-8 bytes [start, end) of a text, and the number of its `words`."""

    fingerprint: str
    start: int
    end: int
    words: int


def locate_sentences(text: str, offset: int = 0) -> list[LocatedSentence]:
    """Return the sentences of a text that begins at the byte `offset`."""
    data = text.encode()
    end = 0
    located: list[LocatedSentence] = []
    for sentence in map(str.strip, split_quotable(text)):
        start = data.index(sentence.encode(), end)
        end = start + len(sentence.encode())
        if words := split_words(sentence):
            located.append(LocatedSentence(fingerprint_sentence(sentence), offset + start, offset + end, len(words)))
    return located


def fingerprint_sentence(sentence: str) -> str:
    """Hash a sentence, so that it can be recognised without being stored."""
    return sha256(" ".join(split_words(sentence)).encode()).hexdigest()[:32]


def fingerprint_statements(statements: Iterable[Statement]) -> frozenset[str]:
    """Return the hash of every sentence that the statements quote, wholly or in part."""
    fingerprints: set[str] = set()
    for statement in statements:
        fingerprints.update(fingerprint_texts([statement.quote]), statement.sentences)
    return frozenset(fingerprints)


def fingerprint_texts(texts: Iterable[str]) -> frozenset[str]:
    """Return the hash of every sentence in the texts."""
    sentences = (sentence for text in texts for sentence in split_quotable(text))
    return frozenset(fingerprint_sentence(sentence) for sentence in sentences if split_words(sentence))


@lru_cache(maxsize=20_000)
def fingerprint_clauses(text: str) -> frozenset[str]:
    """Return the hash of every sentence in a text, and of each of their clauses."""
    parts: list[str] = []
    for sentence in split_quotable(text):
        parts += (sentence, *re.split(r"[,;:|]", sentence), sentence.partition(": ")[2])
    return frozenset(map(fingerprint_sentence, parts))


def remove_withheld(text: str, withheld: Set[str]) -> str:
    """Remove each sentence whose fingerprint, or that of one of its clauses, is in `withheld`."""
    if not withheld:
        return text

    for sentence in split_quotable(text):
        if not withheld.isdisjoint(fingerprint_clauses(sentence)):
            text = text.replace(sentence, "", 1).strip()
    return text
