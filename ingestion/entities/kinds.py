"""Entity types (OntoNotes 5), mentions, and what all backends share."""

from collections.abc import Iterator, Sequence
from typing import Literal, NamedTuple, Protocol, get_args

from pydantic import Field

from parley.records import Value

EntityType = Literal[
    "PERSON",
    "NORP",  # nationalities, religions, political groups
    "FAC",  # buildings, airports, streets, bridges
    "ORG",
    "GPE",  # countries, states, cities
    "LOC",  # mountains, bodies of water, other non-political regions
    "PRODUCT",
    "EVENT",
    "WORK_OF_ART",
    "LAW",
    "LANGUAGE",
    "DATE",
    "TIME",
    "PERCENT",
    "MONEY",
    "QUANTITY",
    "ORDINAL",
    "CARDINAL",
]
TYPES: tuple[EntityType, ...] = get_args(EntityType)


class Mention(Value):
    """A named entity whose `text` is at characters [start, end)."""

    type: EntityType
    text: str
    start: int = Field(ge=0)
    end: int = Field(gt=0)


class EntityExtraction(Value):
    """The named entities of one text.

    Attributes:
        mentions: The mentions, in order of position.
        extractor: The name of the backend that found them, or "none".
        failed: Whether every backend failed.
    """

    mentions: tuple[Mention, ...]
    extractor: str
    failed: bool = False


class EntityBackend(Protocol):
    """One implementation of named entity recognition."""

    name: str
    """The name that is stored with its results."""
    batch_chars: int
    """The preferred batch size in characters."""
    parallel: int
    """The maximum number of concurrent batches."""

    async def find(self, texts: Sequence[str]) -> list[list[Mention]]:
        """Return the mentions of each text, in order of position. Raises `NerError` or `LlmError`."""

    async def close(self) -> None:
        """Close any connections."""


class TextPart(NamedTuple):
    """The piece of `texts[text_index]` that starts at character `offset`."""

    text_index: int
    offset: int
    text: str


def split_texts(texts: Sequence[str], max_chars: int) -> Iterator[TextPart]:
    """Split texts into non-blank parts, at a line or sentence end if possible, else at a space."""
    for index, text in enumerate(texts):
        start = 0
        while start < len(text):
            end = min(len(text), start + max_chars)
            if end < len(text):
                sentence_end = max(text.rfind("\n", start, end), text.rfind(". ", start, end) + 1)
                end = next(cut for cut in (sentence_end, text.rfind(" ", start, end), end) if cut > start)
            if text[start:end].strip():
                yield TextPart(index, start, text[start:end])
            start = end
