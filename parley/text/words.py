"""Tokenise, normalise and stem words. Trained models use their own tokenisers instead."""

import re
import unicodedata
from collections import Counter
from collections.abc import Sequence
from functools import cache, lru_cache
from pathlib import Path

from Stemmer import Stemmer

WORD = re.compile(r"[^\W_]+(?:'[^\W_]+)?")
"""One word of a folded text: letters and digits, perhaps with an apostrophe inside."""

PIECE = re.compile(r"\w+")
"""A run of word characters. "I'm" has two."""

LETTERS = re.compile(r"[^\W\d_]+")
"""A run of letters."""

ISO_DAY = re.compile(r"\d{4}-\d\d-\d\d")
"""What looks like a day in ISO 8601. It may be none, as "2026-13-45" is."""

_CJK_CHARACTER = re.compile(r"([\u3040-\u30ff\u3400-\u9fff])")
_NOTE_MARK = re.compile(r"(?<=\d)[⁰¹²³⁴-⁹₀-₉]+|[⁰¹²³⁴-⁹₀-₉]{1,3}(?=\d)")  # NFKD would turn "50¹" into "501".
_PLAIN = str.maketrans({"\u2019": "'", "\u2018": "'", "\u2013": "-", "\u2014": "-", "\u2011": "-"})

STOP_WORDS = frozenset(
    """
    a about again all also am an and any anybody anyone anything are as at be been being but by can could did
    do does doing done each either else every few for from get gets getting give go goes going got had has have having
    he her here hers him his how i if in into is it its just kind kinds let like lot lots made make me more most much
    my myself no nor not of off on one only or other our ours out over own per please quite rather really same she
    should so some someone something sort such than that the their theirs them then there these they thing things this
    those to too type up upon us use very via was we well were what when where which while who whom why will with
    would you your yours yourself
    """.split()  # noqa: SIM905
)

_FUNCTION_WORDS = """
    a about above after again against all also am an and any are as at be because been before being below between
    both but by can cant could did didnt do does doesnt doing dont down during each few for from further get got had
    has have having he her here hers herself him himself his how i if im in into is isnt it its itself ive just like
    me more most my myself no nor not of off on once only or other ought our ours ourselves out over own really same
    she should so some such than that thats the their theirs them themselves then there these they this those
    through to too under until up us very was wasnt we were what whats when where which while who whom why will with
    would yes you your youre yours yourself yourselves
"""
SEARCH_STOP_WORDS = frozenset(_FUNCTION_WORDS.split())
"""The English words that keyword search ignores."""


@lru_cache(maxsize=20_000)
def fold_text(text: str) -> str:
    """Convert text to lower case without accents, and with ASCII apostrophes and hyphens."""
    if text.isascii():
        return text.lower()
    letters = unicodedata.normalize("NFKD", _NOTE_MARK.sub("", text).translate(_PLAIN).casefold())
    return "".join(letter for letter in letters if not unicodedata.combining(letter))


def split_words(text: str) -> list[str]:
    """Return the words of a text in order, in lower case, without accents or possessive 's."""
    return [word.removesuffix("'s") for word in WORD.findall(fold_text(text))]


def space_characters(text: str) -> str:
    """Put spaces around Han and kana, which are written without any, so that each character counts as a word."""
    return text if text.isascii() else " ".join(_CJK_CHARACTER.split(text))


@lru_cache(maxsize=100_000)
def stem(word: str, language: str = "english") -> str:
    """Return the stem of a lower-case word, by the Snowball algorithm named `language`."""
    # Stemmers are not thread-safe, so none is shared.
    return Stemmer(language, 0).stemWord(word.encode(errors="replace")).decode()  # UTF-8 has no lone surrogates


def list_content_words(text: str) -> list[str]:
    """Return the folded words of a text in order, without English stop words."""
    return [word for word in split_words(text) if word not in STOP_WORDS]


@lru_cache(maxsize=20_000)
def collect_stems(text: str) -> frozenset[str]:
    """Return the English stems of a text's words, without stop words."""
    return frozenset(stem(word) for word in list_content_words(text))


@lru_cache(maxsize=20_000)
def collect_name_stems(name: str) -> frozenset[str]:
    """Return the stems of a name, at least one. Only a leading article is dropped: "Plan A" is not "Plan"."""
    first, *rest = split_words(name) or [name]
    return frozenset(map(stem, rest if rest and first in ("a", "an", "the") else [first, *rest]))


def measure_overlap(question: str, text: str) -> float:
    """Return the share of the question's stems that the text has, from 0 to 1. It is 0 without stems."""
    wanted = collect_stems(question)
    return len(wanted & collect_stems(text)) / len(wanted) if wanted else 0.0


@lru_cache(maxsize=20_000)
def normalise_text(text: str) -> str:
    """Reduce a text to its words, with a space at each end so that `in` matches whole words."""
    return f" {' '.join(split_words(text))} "


def find_duplicate(names: Sequence[str]) -> str | None:
    """Return the first name that occurs more than once."""
    return next((name for name, count in Counter(names).items() if count > 1), None)


@cache
def load_given_names() -> frozenset[str]:
    """Load the given names of the 1990 US census (public domain) in lower case, without most that are common words."""
    return frozenset(Path(__file__).with_name("given_names.txt").read_text(encoding="utf-8").split())
