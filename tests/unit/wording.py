"""Compare a text by the words that carry its meaning, so that rewording it breaks no test."""


class Containing:
    """Equals any text that has all of these words, in this order."""

    def __init__(self, *words: str) -> None:
        self._words = words

    def __eq__(self, text: object) -> bool:
        if not isinstance(text, str):
            return NotImplemented

        for words in self._words:
            _, found, text = text.partition(words)
            if not found:
                return False
        return True

    __hash__ = None

    def __repr__(self) -> str:
        return f"Containing({', '.join(map(repr, self._words))})"
