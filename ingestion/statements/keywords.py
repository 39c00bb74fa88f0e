"""Long lists of words that every sentence is searched for, several times as fast as with re.IGNORECASE."""

import re


class Keywords:
    """A pattern in lower case that never begins inside a word; it is found whatever the case of the text.

    `re` tries each alternative at each char, and skips one by its first letter only where case is not ignored.
    """

    def __init__(self, pattern: str) -> None:
        self._pattern = re.compile(rf"(?!\B\w)(?:{pattern})")

    def search(self, text: str, start: int = 0, end: int | None = None) -> str | None:
        """The first words that it finds in chars [start, end), in lower case."""
        found = self._pattern.search(text[start:end].replace("İ", "i").lower())
        return found[0] if found else None
