"""A stretch of a text, handed on as one value: its words and its language are worked out when first asked, once."""

import re
from collections.abc import Iterator
from functools import cached_property
from typing import Self

from ingestion.statements.grammar.english import Clause, words
from parley.language.detect import Language, language_of
from parley.language.sentences import Block, sentences
from parley.language.words import Word

_CONTRAST = re.compile(
    r"[;]|\b(?:but|although|though|aber|doch|sondern)\b|(?:,|\b[au]nd)(?= (?:i|ich)\b)", re.IGNORECASE
)


class Passage:
    """Chars [start, end) of a flattened text. `line`: where its line begins, list marks included."""

    def __init__(self, flat: str, start: int, end: int, line: int | None = None) -> None:
        self.flat, self.start, self.end = flat, start, end
        self.line = start if line is None else line
        self._cut: dict[re.Pattern[str], tuple[Word, ...]] = {}

    @classmethod
    def of(cls, flat: str, block: Block) -> Self:
        return cls(flat, block.start, block.end, block.line)

    @classmethod
    def whole(cls, text: str) -> Self:
        """A text that is a passage by itself."""
        return cls(text, 0, len(text))

    @cached_property
    def text(self) -> str:
        return self.flat[self.start : self.end]

    @cached_property
    def words(self) -> tuple[Word, ...]:
        """English words, contractions undone."""
        return tuple(words(self.flat, self.start, self.end))

    @cached_property
    def norm(self) -> str:
        return " ".join(word.norm for word in self.words)

    @cached_property
    def clause(self) -> Clause:
        """All of it as one clause."""
        return Clause(self.words)

    @cached_property
    def language(self) -> Language:
        return language_of(self.text)

    def cut(self, word: re.Pattern[str]) -> tuple[Word, ...]:
        """What the pattern finds, word by word, as written and in lower case."""
        if word not in self._cut:
            found = word.finditer(self.flat, self.start, self.end)
            self._cut[word] = tuple(Word(each.group().lower(), each.group(), *each.span()) for each in found)
        return self._cut[word]

    def part(self, start: int, end: int | None = None) -> "Passage":
        """Chars [start, end) of the same text; without an end up to this one's."""
        return Passage(self.flat, start, self.end if end is None else end)

    def named(self, found: re.Match[str], group: str) -> "Passage":
        """What a group of a pattern stands for that was matched against `text`."""
        return self.part(self.start + found.start(group), self.start + found.end(group))

    def sentences(self) -> "Iterator[Passage]":
        return (self.part(start, end) for start, end in sentences(self.flat, self.start, self.end))

    def clauses(self) -> "Iterator[Passage]":
        """The parts of a sentence that a contrast or a new "I" sets apart: a denial in one is none of the other."""
        start = self.start
        for mark in _CONTRAST.finditer(self.flat, self.start, self.end):
            yield self.part(start, mark.start())
            start = mark.end()
        yield self if start == self.start else self.part(start)
