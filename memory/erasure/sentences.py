"""Finds and blanks erased sentences in events and files, keeping the text around them."""

import re
from collections.abc import Iterable

from memory.erasure.payloads import Payload, map_strings
from parley.text.quotation import split_quotable
from parley.text.words import PIECE, space_characters

_MIN_DISTINCTIVE_WORDS = 3  # A shorter sentence, such as "Yes.", means something else in another context.
_TEXT_FIELDS = frozenset(("text", "content", "quote", "title", "why", "own_words", "rewrite", "context"))


class SentenceRedactor:
    """Matches the sentences of some texts.

    Pass `near=True` for the message or file that they came from. Elsewhere matching is stricter: short sentences are
    ignored, and "I like tea" does not match "I like tea cakes".

    Attributes:
        filters: For each sentence, an SQL `LIKE` pattern of its words, which any JSON with the sentence matches.
    """

    def __init__(self, texts: Iterable[str]) -> None:
        parts = [part for text in texts for part in split_quotable(text)]
        sentences = {part.strip() for part in parts if PIECE.search(part)}
        self.filters = ["%".join(["", *PIECE.findall(sentence), ""]) for sentence in sentences]
        self._longest_words: set[str] = {max(PIECE.findall(sentence), key=len) for sentence in sentences}

        near: list[str] = []
        far: list[str] = []
        for sentence in sorted(sentences, key=len, reverse=True):
            words = sentence.split()
            pattern = r"\s+".join(map(re.escape, words))
            ends_in_word = sentence[-1].isalnum()
            near.append(pattern + r"(?!\w)" if ends_in_word else pattern)
            if len(space_characters(sentence).split()) >= _MIN_DISTINCTIVE_WORDS:
                far.append(pattern + r"(?! *\w)" if ends_in_word else pattern)

        self._patterns = {
            is_near: re.compile(rf"(?<!\w)(?:{'|'.join(patterns) or '(?!)'})")
            for is_near, patterns in ((True, near), (False, far))
        }

    def redact(self, payload: Payload, *, near: bool) -> Payload:
        """Return a copy of the payload with the sentences blanked in its text fields.

        Set `near` for the message or file that the sentences came from, where matching is less strict.
        """

        def blank(field: str, text: str) -> str:
            """Replace the sentences in a text field with one space per byte, so that offsets stay valid."""
            if field not in _TEXT_FIELDS:
                return text
            return self._patterns[near].sub(lambda hit: " " * len(hit[0].encode()), text)

        return map_strings(payload, blank)

    def find_spans(self, data: bytes, *, near: bool) -> list[tuple[int, int]]:
        """Return the byte ranges [start, end) of the sentences in UTF-8 data.

        Set `near` for the message or file that the sentences came from, where matching is less strict.
        """
        if not any(word.encode() in data for word in self._longest_words):
            return []
        text = data.decode(errors="surrogateescape")

        def offset(chars: int) -> int:
            """Convert an offset in characters to one in bytes."""
            return len(text[:chars].encode(errors="surrogateescape"))

        return [(offset(hit.start()), offset(hit.end())) for hit in self._patterns[near].finditer(text)]
