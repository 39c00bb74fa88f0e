"""The `extract` job: have the LLM find what a person states about themselves."""

from collections.abc import Sequence
from dataclasses import dataclass

from ingestion.extraction.ability import check_ability
from ingestion.extraction.llm import extract_batches
from parley.llm.job import Job
from parley.ports import ChatModel
from parley.profile.entries import ProfileEntry
from parley.profile.extraction import Author, Extraction, SourceText


@dataclass(frozen=True)
class LlmExtractor:
    """The `PreferenceExtractor` that asks a `model`."""

    model: ChatModel

    async def extract(
        self, texts: Sequence[SourceText], author: Author, known: Sequence[ProfileEntry] = ()
    ) -> Extraction:
        """Find what the author states in the texts."""
        return await EXTRACT.run(self.model, texts, author, known)


async def _extract_with_llm(
    model: ChatModel, texts: Sequence[SourceText], author: Author, known: Sequence[ProfileEntry]
) -> Extraction:
    """Extract statements with the LLM, and join the results of its requests."""
    batches = await extract_batches(model, texts, author, known)
    statements = [found for batch in batches for found in batch.statements]
    return Extraction(
        statements=sorted(statements, key=lambda found: (found.source, found.start)),
        names={name: kind for batch in batches for name, kind in batch.names.items()},
        doubts={index: writers for batch in batches for index, writers in batch.doubts.items()},
        failed=frozenset(sentence.parent.index for batch in batches for sentence in batch.unread),
        asks_secrecy=any(batch.asks_secrecy for batch in batches),
        cautions=frozenset(caution for batch in batches for caution in batch.cautions),
    )


EXTRACT = Job("extract", llm=_extract_with_llm, test=check_ability)
