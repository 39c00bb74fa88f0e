"""Finds sentences and overwrites them with spaces, byte for byte, so that offsets stay valid."""

import re
from collections.abc import Iterable

from parley.text.quotation import split_quotable
from parley.text.words import PIECE
from serving.erasure.payloads import Payload, map_strings

_MIN_DISTINCTIVE_WORDS = 3  # A shorter sentence, such as "Yes.", means something else in another context.
_TEXT_FIELDS = frozenset(("text", "content", "quote", "title", "why", "own_words", "rewrite", "context"))


class SentenceRedactor:
    """Matches the sentences of some texts.

    Pass `near=True` for the message or file that they came from. Elsewhere matching is stricter: short sentences are
    ignored, and "I like tea" does not match "I like tea cakes".

    Attributes:
        words: The longest word of each sentence, for cheap pre-filtering.
    """

    def __init__(self, texts: Iterable[str]) -> None:
        sentences = {part.strip() for text in texts for part in split_quotable(text) if re.search(r"\w", part)}
        longest: set[str] = {max(PIECE.findall(sentence), key=len) for sentence in sentences}
        self.words = sorted(longest)
        escaped = {each: r"\s+".join(map(re.escape, each.split())) for each in sorted(sentences, key=len, reverse=True)}
        near = [pattern + r"(?!\w)" * each[-1].isalnum() for each, pattern in escaped.items()]
        far = [
            pattern + r"(?! *\w)" * each[-1].isalnum()
            for each, pattern in escaped.items()
            if len(each.split()) >= _MIN_DISTINCTIVE_WORDS
        ]
        self._patterns = {
            is_near: re.compile(rf"(?<!\w)(?:{'|'.join(patterns) or '(?!)'})")
            for is_near, patterns in ((True, near), (False, far))
        }

    def redact(self, payload: Payload, *, near: bool) -> Payload:
        """Return a copy of the payload with the sentences blanked in its text fields.

        Set `near` for the message or file that the sentences came from, where matching is less strict.
        """

        def blank(field: str, text: str) -> str:
            return (
                self._patterns[near].sub(lambda hit: " " * len(hit[0].encode()), text)
                if field in _TEXT_FIELDS
                else text
            )

        return map_strings(payload, blank)

    def find_spans(self, data: bytes, *, near: bool) -> list[tuple[int, int]]:
        """Return the byte ranges [start, end) of the sentences in UTF-8 data.

        Set `near` for the message or file that the sentences came from, where matching is less strict.
        """
        if not any(word.encode() in data for word in self.words):
            return []
        text = data.decode(errors="surrogateescape")

        def offset(chars: int) -> int:
            return len(text[:chars].encode(errors="surrogateescape"))

        return [(offset(hit.start()), offset(hit.end())) for hit in self._patterns[near].finditer(text)]
