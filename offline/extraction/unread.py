"""Find what is left of a text once its understood sentences are taken out. Any of it may state a limit."""

import unicodedata
from collections.abc import Iterable, Iterator
from datetime import date

from ingestion.extraction.spans import CharSpan, merge_spans
from ingestion.parsers.blocks import split_blocks
from ingestion.parsers.dates.written_dates import parse_leading_date
from offline.extraction.fields import is_field
from parley.profile.extraction import SourceText
from parley.text.sentences import split_sentences


def find_unread(text: str, understood: Iterable[CharSpan], today: date) -> Iterator[CharSpan]:
    """Yield the sentences outside the `understood` spans, except mere dates and headings such as "Allergies:".

    They include what seems to be quoted or about somebody else, because that may have been misjudged.
    """
    rest = blank_spans(text, understood)
    for block in split_blocks(text):
        for start, end in split_sentences(text, block.start, block.end):
            sentence = rest[start:end].strip()
            is_heading = sentence.endswith(":") and is_field(sentence[:-1])
            dated = parse_leading_date(sentence, today)
            words = sentence[dated[1] :] if dated else sentence
            if any(map(_has_meaning, words)) and not is_heading:
                yield start, end


def blank_spans(text: str, spans: Iterable[CharSpan]) -> str:
    """Replace the spans with spaces."""
    pieces: list[str] = []
    position = 0
    for start, end in merge_spans(spans):
        pieces += [text[position:start], " " * (end - start)]
        position = end
    return "".join([*pieces, text[position:]])


def blank_quoted(source: SourceText) -> str:
    """Return a text with spaces in place of the mail that it quotes."""
    if not source.quoted:
        return source.text
    data = source.text.encode(errors="replace")
    spans = [(len(data[:start].decode()), len(data[:end].decode())) for start, end in source.quoted]
    return blank_spans(source.text, spans)


def _has_meaning(character: str) -> bool:
    """Return whether a character is a letter of any script, or a pictograph."""
    return character.isalpha() or unicodedata.category(character) == "So"
