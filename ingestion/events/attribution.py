"""Whose words the passages of a text are: cut where its person's end and somebody else's begin (pure)."""

from collections.abc import Iterable, Sequence
from typing import Any

from ingestion.events.chunking import Passage
from ingestion.statements.grammar.speakers import Speaker
from ingestion.statements.reader import Said, others_words
from parley.language.quotation import own_and_others
from parley.language.sentences import ByteOffsets

Spans = Sequence[tuple[int, int]]


def others_spans(text: str, person: Speaker, said: Said, start: int = 0) -> Spans:
    """The bytes [start, end) of somebody else's words in a text that stands at byte `start` of its document."""
    at = ByteOffsets(text)
    return [(start + at[begin], start + at[end]) for begin, end in others_words(text, person, said)]


def attributed(passages: Iterable[Passage], others: Spans | None) -> list[dict[str, Any]]:
    """The passages for the journal, each all its person's own words or none of them; None: nobody can tell."""
    if others is None:
        return [
            {"text": each.text, "start": each.start, "end": each.start + len(each.text.encode())} for each in passages
        ]
    return [
        {"text": part, "start": start, "end": end, "own": own}
        for passage in passages
        for part, start, end, own in own_and_others(passage.text, passage.start, others)
    ]
