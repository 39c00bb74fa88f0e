"""Recognise sentences that a person has withdrawn or made private, without storing them."""

import re
from collections.abc import Container, Iterable, Iterator, Set
from functools import lru_cache
from hashlib import sha256
from typing import NamedTuple

from parley.profile.entries import Statement
from parley.text.quotation import split_quotable, split_runs
from parley.text.words import space_characters, split_words


class LocatedSentence(NamedTuple):
    """A sentence at the UTF-8 bytes [start, end) of a text, and the number of its `words`."""

    fingerprint: str
    start: int
    end: int
    words: int


def split_as_stored(text: str, stored: Container[str]) -> Iterator[str]:
    """Yield a text's sentences, but keep together a run of them whose fingerprint is among the `stored` ones."""
    for run in split_runs(text):
        sentences = list(split_quotable(run))
        if len(sentences) > 1 and fingerprint_sentence(run) in stored:
            yield run
        else:
            yield from sentences


def locate_sentences(text: str, stored: Container[str], offset: int = 0) -> list[LocatedSentence]:
    """Return the sentences of a text that begins at the byte `offset`, to be compared with `stored` fingerprints."""
    data = text.encode()
    end = 0
    located: list[LocatedSentence] = []
    for sentence in map(str.strip, split_as_stored(text, stored)):
        start = data.index(sentence.encode(), end)
        end = start + len(sentence.encode())
        if words := split_words(space_characters(sentence)):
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
    """Return the hash of every sentence in the texts, and of every run of them."""
    sentences = {sentence for text in texts for run in split_runs(text) for sentence in (run, *split_quotable(run))}
    return frozenset(fingerprint_sentence(sentence) for sentence in sentences if split_words(sentence))


@lru_cache(maxsize=20_000)
def fingerprint_clauses(text: str) -> frozenset[str]:
    """Return the hash of every sentence in a text, and of each of their clauses."""
    return frozenset(key for sentence in split_quotable(text) for key in _fingerprint_parts(sentence))


@lru_cache(maxsize=20_000)
def _fingerprint_parts(sentence: str) -> frozenset[str]:
    """Return the hash of a sentence or a run, and of each of its clauses."""
    parts = (sentence, *re.split(r"[,;:|]", sentence), sentence.partition(": ")[2])
    return frozenset(map(fingerprint_sentence, set(parts)))


@lru_cache(maxsize=20_000)
def _fingerprint_runs(text: str) -> frozenset[str]:
    """Return every hash by which some of a text can be withheld: those of its runs, sentences and clauses."""
    return frozenset(key for run in split_runs(text) for key in _fingerprint_parts(run) | fingerprint_clauses(run))


def remove_withheld(text: str, withheld: Set[str]) -> str:
    """Remove each sentence or run whose fingerprint, or that of one of its clauses, is in `withheld`."""
    if not withheld or withheld.isdisjoint(_fingerprint_runs(text)):
        return text

    for run in split_runs(text):
        across_sentences = _fingerprint_parts(run) - fingerprint_clauses(run)
        for sentence in split_quotable(run) if withheld.isdisjoint(across_sentences) else [run]:
            if not withheld.isdisjoint(_fingerprint_parts(sentence)):
                text = text.replace(sentence, "", 1).strip()
    return text
