"""Run entity backends in order of preference, falling back when one fails."""

import asyncio
import logging
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass

from ingestion.entities.kinds import EntityBackend, EntityExtraction, Mention
from ingestion.entities.llm import GeminiExtractor, LlmEntityExtractor
from ingestion.entities.spacy_pipeline import SpacyExtractor
from parley.errors import LlmUnavailable, NerError
from parley.llm.limiter import TrafficStore
from parley.llm.metered import UsageMeter
from parley.ports import ChatModel
from parley.resilience.breaker import CircuitBreaker
from parley.settings import Settings

FAILURE_THRESHOLD = 3  # consecutive failures that open a backend's circuit breaker
COOLDOWN_S = 60.0
MAX_BATCH_TEXTS = 64  # however short they are

log = logging.getLogger(__name__)


@dataclass(frozen=True)
class _Tier:
    extractor: EntityBackend
    breaker: CircuitBreaker


class EntityExtractor:
    """Finds named entities with the first backend that works. Each has its own circuit breaker."""

    def __init__(self, extractors: Sequence[EntityBackend], monotonic: Callable[[], float] = time.monotonic) -> None:
        self._tiers = [_Tier(each, CircuitBreaker(FAILURE_THRESHOLD, COOLDOWN_S, monotonic)) for each in extractors]

    async def extract(self, texts: Sequence[str]) -> list[EntityExtraction]:
        """Return one result per text, in order. If every backend fails, it is marked `failed`.

        Lone surrogates, which JSON can carry, are read as question marks.

        Raises:
            LlmUnavailable: The LLM is down or over budget. Names are not urgent, so ask again later.
        """
        texts = [text.encode("utf-8", "replace").decode() for text in texts]
        results: dict[int, tuple[str, list[Mention]]] = {}
        for tier in self._tiers:
            pending = [index for index in range(len(texts)) if index not in results]
            if not pending:
                break
            results |= await self._run_tier(tier, texts, pending)
        return [
            EntityExtraction(
                mentions=tuple(sorted(results[index][1], key=lambda each: each.start)), extractor=results[index][0]
            )
            if index in results
            else EntityExtraction(mentions=(), extractor="none", failed=True)
            for index in range(len(texts))
        ]

    async def close(self) -> None:
        """Close all backends."""
        for tier in self._tiers:
            await tier.extractor.close()

    async def _run_tier(
        self, tier: _Tier, texts: Sequence[str], pending: Sequence[int]
    ) -> dict[int, tuple[str, list[Mention]]]:
        """Return the backend's name and mentions by text index, omitting failed batches."""
        slots = asyncio.Semaphore(tier.extractor.parallel)

        async def ask(batch: Sequence[int]) -> dict[int, tuple[str, list[Mention]]]:
            async with slots:
                found = await self._run_batch(tier, [texts[index] for index in batch])
            return {} if found is None else {
                index: (tier.extractor.name, mentions) for index, mentions in zip(batch, found, strict=True)
            }  # fmt: skip

        answers = await asyncio.gather(
            *(ask(batch) for batch in _split_batches(texts, pending, tier.extractor.batch_chars))
        )
        return {index: answer for each in answers for index, answer in each.items()}

    async def _run_batch(self, tier: _Tier, texts: Sequence[str]) -> list[list[Mention]] | None:
        """Return None if the backend fails or its circuit breaker is open."""
        if not tier.breaker.allow_request():
            return None
        name = tier.extractor.name
        try:
            found = await tier.extractor.find(texts)
            if len(found) != len(texts):
                raise NerError(f"{name} answered for {len(found)} of {len(texts)} texts")
        except LlmUnavailable:
            raise
        except NerError as cause:
            log.warning("Entity backend failed", extra={"extractor": name, "code": cause.code, "reason": cause})
        except Exception:
            log.exception("Unexpected error in an entity backend", extra={"extractor": name})
        else:
            tier.breaker.record_success()
            return found
        tier.breaker.record_failure()
        return None


def _split_batches(texts: Sequence[str], indices: Sequence[int], max_chars: int) -> list[list[int]]:
    """Group consecutive indices up to `max_chars`. A longer text gets its own batch."""
    batches: list[list[int]] = []
    remaining = 0
    for index in indices:
        size = len(texts[index])
        if not batches or size > remaining or len(batches[-1]) == MAX_BATCH_TEXTS:
            batches.append([])
            remaining = max_chars
        batches[-1].append(index)
        remaining -= size
    return batches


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


def make_extractor(settings: Settings, model: ChatModel | None = None) -> EntityExtractor:
    """Build the extractor on the result of `select_backends`. spaCy loads on first use."""
    return EntityExtractor(select_backends(settings, model))
