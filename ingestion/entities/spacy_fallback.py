"""Run entity backends in order of preference, falling back when one fails. The last of them is spaCy."""

import asyncio
import logging
import threading
from collections.abc import Sequence
from functools import cache
from typing import Any

from ingestion.entities.kinds import TYPES, EntityBackend, EntityExtraction, Mention, split_texts
from ingestion.entities.llm import GeminiExtractor
from parley.errors import DownloadError, LlmError, LlmUnavailable, NerError, translate_errors
from parley.iterables import batch_by_size
from parley.llm.limiter import TrafficStore
from parley.llm.metered import UsageMeter
from parley.settings import Settings
from parley.system.models import fetch_spacy_model

_MAX_PART_CHARS = 50_000  # bounds memory use; spaCy rejects more than a million
_PIPELINE_LOCK = threading.Lock()

_MAX_BATCH_TEXTS = 64  # however short they are

log = logging.getLogger(__name__)


@cache
def load_pipeline() -> Any:
    """Load the entity recogniser of spaCy's small English model.

    Raises:
        NerError: The model cannot be downloaded or loaded.
    """
    try:
        import spacy

        unused = ["tagger", "parser", "attribute_ruler", "lemmatizer", "senter"]
        pipeline: Any = spacy.load(fetch_spacy_model(), exclude=unused)
        if pipeline.has_pipe("tok2vec") and not pipeline.get_pipe("tok2vec").listening_components:
            pipeline.remove_pipe("tok2vec")  # the recogniser has its own
        return pipeline
    except (DownloadError, ImportError, OSError, ValueError) as cause:
        raise NerError(f"spaCy cannot be used: {cause}") from cause


class SpacyExtractor:
    """An offline `EntityBackend`, at about 6,000 tokens per CPU second."""

    name = "spacy"
    batch_chars = 200_000
    parallel = 1

    async def find(self, texts: Sequence[str]) -> list[list[Mention]]:
        """Return the mentions of each text, in order. Raises `NerError`."""
        return await asyncio.to_thread(self._find, texts)

    async def close(self) -> None:
        """Do nothing: the loaded model is shared by the process."""

    def _find(self, texts: Sequence[str]) -> list[list[Mention]]:
        """Run spaCy on the texts, blocking, and return the mentions of each."""
        parts = list(split_texts(texts, _MAX_PART_CHARS))
        with _PIPELINE_LOCK, translate_errors(NerError, "spaCy failed", RuntimeError, ValueError, MemoryError):
            documents = list(load_pipeline().pipe(part.text for part in parts))

        mentions: list[list[Mention]] = [[] for _ in texts]
        for (index, offset, _), document in zip(parts, documents, strict=True):
            for entity in document.ents:
                if entity.label_ in TYPES and entity.text:
                    start = offset + entity.start_char
                    end = offset + entity.end_char
                    mentions[index].append(Mention(type=entity.label_, text=entity.text, start=start, end=end))
        return mentions


class EntityExtractor:
    """Finds named entities with the first backend that works."""

    def __init__(self, backends: Sequence[EntityBackend]) -> None:
        self._backends = backends

    async def extract(self, texts: Sequence[str]) -> list[EntityExtraction]:
        """Return one result per text, in order. If every backend fails, it is marked `failed`.

        Lone surrogates, which JSON can carry, are read as question marks.

        Raises:
            LlmUnavailable: The LLM is down or over budget. Names are not urgent, so ask again later.
        """
        texts = [text.encode("utf-8", "replace").decode() for text in texts]
        results: dict[int, EntityExtraction] = {}
        for backend in self._backends:
            pending = [index for index in range(len(texts)) if index not in results]
            results |= await _run_backend(backend, texts, pending)

        failure = EntityExtraction(mentions=(), extractor="none", failed=True)
        return [results.get(index, failure) for index in range(len(texts))]

    async def close(self) -> None:
        """Close all backends."""
        for backend in self._backends:
            await backend.close()


async def _run_backend(
    backend: EntityBackend, texts: Sequence[str], pending: Sequence[int]
) -> dict[int, EntityExtraction]:
    """Run one backend on the texts at the `pending` indexes. Return the results by index, without failed batches."""
    slots = asyncio.Semaphore(backend.parallel)
    results: dict[int, EntityExtraction] = {}

    async def run_batch(batch: Sequence[int]) -> None:
        """Add the entities of the texts at these indexes to `results`. Log errors, but raise `LlmUnavailable`."""
        try:
            async with slots:
                found = await backend.find([texts[index] for index in batch])
            for index, mentions in zip(batch, found, strict=True):
                results[index] = EntityExtraction(mentions=tuple(mentions), extractor=backend.name)
        except LlmUnavailable:
            raise
        except (NerError, LlmError) as cause:
            log.warning("Entity backend failed", extra={"extractor": backend.name, "code": cause.code, "reason": cause})
        except Exception:
            log.exception("Unexpected error in an entity backend", extra={"extractor": backend.name})

    batches = batch_by_size(pending, lambda index: len(texts[index]), backend.batch_chars, _MAX_BATCH_TEXTS)
    await asyncio.gather(*map(run_batch, batches))
    return results


def select_backends(
    settings: Settings,
    store: TrafficStore | None = None,
    meter: UsageMeter | None = None,
) -> list[EntityBackend]:
    """Return the entity backends in order of preference: Gemini if configured, and spaCy.

    `store` and `meter` pace and charge Gemini's requests.
    """
    if settings.has_gemini:
        return [GeminiExtractor(settings, store, meter), SpacyExtractor()]
    return [SpacyExtractor()]
