"""Find what is left of a text once its understood sentences are taken out. Any of it may state a limit."""

import unicodedata
from collections.abc import Iterable, Iterator

from ingestion.extraction.fields import is_field
from ingestion.extraction.spans import CharSpan, blank_spans
from parley.text.sentences import split_blocks, split_sentences


def find_unread(text: str, understood: Iterable[CharSpan]) -> Iterator[CharSpan]:
    """Yield the sentences outside the `understood` spans, except the headings of fields, such as "Allergies:".

    They include what seems to be quoted or about somebody else, because that may have been misjudged.
    """
    rest = blank_spans(text, understood)
    for block in split_blocks(text):
        for start, end in split_sentences(text, block.start, block.end):
            sentence = rest[start:end].strip()
            is_heading = sentence.endswith(":") and is_field(sentence[:-1])
            if any(map(_has_meaning, sentence)) and not is_heading:
                yield start, end


def _has_meaning(character: str) -> bool:
    """Return whether a character is a letter of any script, or a pictograph."""
    return character.isalpha() or unicodedata.category(character) == "So"
