"""Words that carry meaning: stems, shared words, and the lists of actors/knowledge/vocabulary.txt (pure)."""

import re
from functools import lru_cache
from importlib.resources import files

from parley.language.stemming import stem
from parley.language.words import words


@lru_cache(maxsize=1)
def _vocabulary() -> dict[str, frozenset[str]]:
    table = (files("actors") / "knowledge" / "vocabulary.txt").read_text(encoding="utf-8")
    lists = table.replace("\n    ", " ").splitlines()
    named = (line.partition(":") for line in lists if line and not line.startswith("#"))
    return {name: frozenset(listed.split()) for name, _, listed in named}


def vocabulary(name: str) -> frozenset[str]:
    """A list of actors/knowledge/vocabulary.txt."""
    return _vocabulary()[name]


STOP_WORDS = vocabulary("stop words")
_SMALL = re.compile(
    r"(?:[mdsk]?ein|unser|ihr|dies|jed|all|ander|mach|geh|gut|klein|gross)(?:e[mnrs]?|t)?|nicht|unter|gegen|durch"
)


def content_words(text: str) -> list[str]:
    return [word for word in words(text) if word not in STOP_WORDS]


@lru_cache(maxsize=20_000)
def stems(text: str) -> frozenset[str]:
    return frozenset(stem(word) for word in content_words(text))


def overlap(question: str, text: str) -> float:
    """Share of the question's content stems that the text has, 0..1; 0 for a question without any."""
    asked = stems(question)
    return len(asked & stems(text)) / len(asked) if asked else 0.0


def shares_a_root(one: str, other: str) -> bool:
    """For German, which bends and joins its words: "Torten" and "Torte", "Klettern" and "Kletterpark"."""
    return any(
        a.startswith(b) or b.startswith(a) or a.endswith(b) or b.endswith(a) for a in _roots(one) for b in _roots(other)
    )


@lru_cache(maxsize=20_000)
def _roots(text: str) -> frozenset[str]:
    long = (word for word in content_words(text) if len(word) > 4 and word.isalpha() and not _SMALL.fullmatch(word))
    return frozenset(re.sub(r"(?<=\w{4})(?:en|e|n|t|s)$", "", word) for word in long)
