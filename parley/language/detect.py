"""Language identification by function words, without a model."""

import re
from collections.abc import Sequence
from functools import cache, lru_cache
from typing import NamedTuple

from parley.language.locale import Detection, locales

type Language = str
"""The code of one of the `locales/`; "" where nothing tells: a name, a number, a language that is not read here."""

_WORD = re.compile(r"[^\W\d_]+(?:'[^\W\d_]+)?")
_ENOUGH = 0.75
_UNSURE, _LETTERS, _SHAPE = 0.3, 0.8, 0.4
_LONG = 7  # letters: only longer words have a telling shape
_UNREAD = {
    "es": "el los las que es una por con para mi muy pero está como",
    "fr": "le les et est une pas je tu qui dans pour sur nous vous c'est j'ai",
    "it": "di che non per sono della il",
    "nl": "het een van niet ik dat voor zijn",
    "pt": "um uma não eu com",
    "da": "og",
    "sv": "jag och är det på",
    "pl": "nie jest się na że",
}
"""Function words of further languages in Latin letters, for as long as they have no file."""


class _Signs(NamedTuple):
    own: frozenset[str]
    words: frozenset[str]
    unsure: frozenset[str]
    letters: frozenset[str]
    shape: re.Pattern[str] | None

    @classmethod
    def of(cls, told: Detection) -> "_Signs":
        shape = re.compile(told.shape + "$", re.IGNORECASE) if told.shape else None
        own = frozenset(told.words.split())
        return cls(
            own,
            own.union(told.frequent_words.split()),
            frozenset(told.unsure_words.split()),
            frozenset(told.letters),
            shape,
        )

    def weight(self, word: str) -> float:
        weight = 1.0 if word in self.words else _UNSURE if word in self.unsure else 0.0
        if not self.letters.isdisjoint(word):
            weight += _LETTERS
        if self.shape is not None and len(word) > _LONG and self.shape.match(word):
            weight += _SHAPE
        return weight


@cache
def _signs() -> dict[Language, _Signs]:
    return {locale.code: _Signs.of(locale.detect) for locale in locales()}


def language_of(text: str, otherwise: Language = "") -> Language:
    """The language of a sentence or a paragraph; `otherwise` where its words do not tell."""
    return _read(text[:600]) or otherwise


@lru_cache(maxsize=4096)
def _read(text: str) -> Language:
    words = [word.lower() for word in _WORD.findall(text.replace("\u2019", "'"))]
    weights = {code: round(sum(map(signs.weight, words)), 6) for code, signs in _signs().items()}
    best = max(weights.values())
    leading = [code for code, weight in weights.items() if weight == best]
    return leading[0] if len(leading) == 1 and best >= _ENOUGH else ""


def language_or_other(words: Sequence[str]) -> Language:
    """For a text that may be in any language: "other" for one without a file, "" where no function word tells."""
    if sum(ord(letter) > 0x24F for word in words for letter in word) * 2 > sum(map(len, words)):
        return "other"  # another script
    small = [word.lower() for word in words]
    counts = {code: sum(word in known for word in small) for code, known in _function_words().items()}
    first, second, *_ = sorted(counts, key=lambda code: -counts[code])
    return first if counts[first] > counts[second] else ""


@cache
def _function_words() -> dict[Language, frozenset[str]]:
    known = {code: signs.own for code, signs in _signs().items()}
    unread = " ".join(words for code, words in _UNREAD.items() if code not in known)
    return known | {"other": frozenset(unread.split())}
