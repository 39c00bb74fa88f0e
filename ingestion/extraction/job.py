"""The `extract` job: have the LLM find what a person states about themselves."""

from collections.abc import Sequence
from dataclasses import dataclass

from ingestion.extraction.ability import check_ability
from ingestion.extraction.llm import extract_batches
from parley.llm.job import Job
from parley.ports import ChatModel
from parley.profile.entries import ProfileEntry, Statement
from parley.profile.extraction import Author, ExtractedStatement, Extraction, SourceText
from parley.profile.unread import MAX_LISTED_FAILURES, Unread
from parley.profile.withheld import fingerprint_sentence


@dataclass(frozen=True)
class LlmExtractor:
    """The `PreferenceExtractor` that asks a `model`."""

    model: ChatModel

    async def extract(
        self, texts: Sequence[SourceText], author: Author, known: Sequence[ProfileEntry] = ()
    ) -> Extraction:
        """Find what the author states in the texts."""
        return await EXTRACT.run(self.model, texts, author, known)

    async def mark_unread(self, texts: Sequence[SourceText], author: Author) -> Extraction:
        """Return an `Unread` statement for each text that the LLM failed to read."""
        return mark_failed(texts)


def mark_failed(texts: Sequence[SourceText]) -> Extraction:
    """Return an `Unread` statement for each text. They are private, because nothing has judged who may hear them."""
    found: list[ExtractedStatement] = []
    for number, text in enumerate(texts):
        if len(texts) > MAX_LISTED_FAILURES:
            value = Unread(fingerprint=fingerprint_sentence(texts[0].own_text), failed="many")
        else:
            value = Unread(fingerprint=fingerprint_sentence(text.own_text), failed="one")

        start, end = text.own_bytes
        at = text.written_at
        statement = Statement(value=value, quote=text.own_text, origin="llm", stated_at=at, valid_from=at)
        if statement.quote.strip():
            found.append(ExtractedStatement(statement=statement.make_private(), source=number, start=start, end=end))
    return Extraction(statements=found)


async def _extract_with_llm(
    model: ChatModel, texts: Sequence[SourceText], author: Author, known: Sequence[ProfileEntry]
) -> Extraction:
    """Extract statements with the LLM, and join the results of its requests."""
    batches = await extract_batches(model, texts, author, known)
    statements = [found for batch in batches for found in (*batch.statements, *batch.unread)]
    return Extraction(
        statements=sorted(statements, key=lambda found: (found.source, found.start)),
        names={name: kind for batch in batches for name, kind in batch.names.items()},
        doubts={index: writers for batch in batches for index, writers in batch.doubts.items()},
        asks_secrecy=any(batch.asks_secrecy for batch in batches),
        cautions=frozenset(caution for batch in batches for caution in batch.cautions),
    )


EXTRACT = Job("extract", llm=_extract_with_llm, test=check_ability)
