"""Snowball stems, safe in threads."""

from functools import lru_cache
from typing import Any, Literal

import snowballstemmer


@lru_cache(maxsize=100_000)
def stem(word: str, language: Literal["english", "german"] = "english") -> str:
    """Of a word in lower case. A stemmer keeps the word it works on in itself, so none is ever shared."""
    stemmer: Any = snowballstemmer.stemmer(language)
    return str(stemmer.stemWord(word))
