"""Run entity backends in order of preference, falling back when one fails."""

import asyncio
import logging
from collections.abc import Sequence

from ingestion.entities.kinds import EntityBackend, EntityExtraction
from ingestion.entities.llm import GeminiExtractor, LlmEntityExtractor
from ingestion.entities.spacy_pipeline import SpacyExtractor
from parley.batching import batch_by_size
from parley.errors import LlmError, LlmUnavailable, NerError
from parley.llm.limiter import TrafficStore
from parley.llm.metered import UsageMeter
from parley.ports import ChatModel
from parley.settings import Settings

MAX_BATCH_TEXTS = 64  # however short they are

log = logging.getLogger(__name__)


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
    """Return the results by text index, omitting failed batches."""
    slots, results = asyncio.Semaphore(backend.parallel), dict[int, EntityExtraction]()

    async def run_batch(batch: Sequence[int]) -> None:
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

    batches = batch_by_size(pending, lambda index: len(texts[index]), backend.batch_chars, MAX_BATCH_TEXTS)
    await asyncio.gather(*map(run_batch, batches))
    return results


def select_backends(
    settings: Settings,
    model: ChatModel | None = None,
    store: TrafficStore | None = None,
    meter: UsageMeter | None = None,
) -> list[EntityBackend]:
    """Return Gemini, with `store` and `meter`, if it is configured; `model`, unless that is Gemini too; and spaCy."""
    backends: list[EntityBackend] = []
    is_gemini = settings.llm is not None and settings.llm.provider == "google"
    if settings.has_gemini or is_gemini:
        backends.append(GeminiExtractor(settings, store, meter))
    if model and not is_gemini:
        backends.append(LlmEntityExtractor(model))
    return [*backends, SpacyExtractor()]
