"""Recognise the names of common foods in many languages, by the lists in `foods/<code>.toml`.

In those lists, `*` matches any letters. A word with a trailing `?` is ambiguous, like Spanish "pan", and is not used.
"""

import re
import tomllib
from functools import cache, lru_cache
from pathlib import Path

from parley.text.words import fold_text

_FOLDER = Path(__file__).parent / "foods"


@cache
def _load_patterns() -> dict[str, re.Pattern[str]]:
    """Return a pattern of the names of each food, by its English name."""
    names: dict[str, list[str]] = {}
    for file in sorted(_FOLDER.glob("*.toml"), key=lambda file: (file.stem != "en", file.stem)):
        for food, listed in tomllib.loads(file.read_text(encoding="utf-8")).items():
            certain = [name for name in fold_text(listed).split(", ") if not name.endswith("?")]
            names.setdefault(food, []).extend(re.escape(name).replace(r"\*", r"\w*") for name in certain)

    # Only Latin letters mark the edge of a word: Chinese, Japanese and Thai are written without spaces.
    return {food: re.compile(f"(?<![a-z])(?:{'|'.join(found)})(?![a-z])") for food, found in names.items() if found}


@lru_cache(maxsize=4096)
def names_foreign_food(text: str) -> bool:
    """Return whether words that the English tables lack name a food."""
    return any(pattern.search(fold_text(text)) for pattern in _load_patterns().values())


def translate_food(name: str) -> str:
    """Return the English name of a food, such as "peanut" for "Erdnüsse". Any other name is returned unchanged."""
    plain = fold_text(name).strip()
    return next((food for food, pattern in _load_patterns().items() if pattern.fullmatch(plain)), name)
