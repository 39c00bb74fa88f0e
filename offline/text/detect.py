"""Language identification by function words, without a model."""

from collections.abc import Sequence
from functools import cache

from parley.text.locale import load_locales

type Language = str
"""A code from `locales/`, "other" for any other language, or "" if the language is not identified."""

_OTHER_FUNCTION_WORDS = {
    "es": "el los las que es una por con para mi muy pero está como",
    "fr": "le les et est une pas je tu qui dans pour sur nous vous c'est j'ai",
    "it": "di che non sono della il",
    "nl": "het een van niet ik dat voor zijn",
    "pt": "um uma não eu com",
    "da": "og",
    "sv": "jag och är det på",
    "pl": "nie jest się na że",
}
"""Function words of Latin-script languages that have no locale file."""


def detect_language(words: Sequence[str]) -> Language:
    """Return the words' locale code, "other" for an unsupported language, or "" if it is unclear."""
    if sum(ord(letter) > 0x24F for word in words for letter in word) * 2 > sum(map(len, words)):
        return "other"  # another script

    lowered = [word.lower() for word in words]
    counts = {code: sum(word in known for word in lowered) for code, known in _load_function_words().items()}
    first, second, *_ = sorted(counts, key=lambda code: -counts[code])
    return first if counts[first] > counts[second] else ""


@cache
def _load_function_words() -> dict[Language, frozenset[str]]:
    """Return the function words of each locale by its code, and those of unsupported languages under "other"."""
    known = {locale.code: frozenset(locale.detect.words.split()) for locale in load_locales()}
    unsupported = " ".join(words for code, words in _OTHER_FUNCTION_WORDS.items() if code not in known)
    return known | {"other": frozenset(unsupported.split())}
