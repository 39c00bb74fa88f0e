"""Embeddings from an OpenAI-compatible endpoint."""

import asyncio
import time
from collections.abc import Sequence
from functools import partial
from itertools import batched
from typing import Literal

import numpy as np
import openai

from parley.errors import LlmError, LlmRefusal, LlmTooLarge, RetrievalError
from parley.llm.limiter import Permit, TrafficStore
from parley.llm.masking import mask_text
from parley.llm.provider_errors import classify_error, parse_limits, parse_retry_after, read_error_text
from parley.llm.queued import RequestQueue, estimate_tokens
from parley.settings import ModelSettings
from parley.system.concurrency import CircuitBreaker

BATCH_SIZE = 96  # texts in one request, until the endpoint refuses that many
BASE_TIMEOUT_S = 10.0  # short, because an answer waits for its question's vector
TIMEOUT_PER_TEXT_S = 0.25
COOLDOWN_S = 10.0  # after a failure, so that one answer does not time out several times
RETRIES = 2
MIN_SPLIT_LENGTH = 200  # characters; a shorter text is not refused for its length


class OpenAIEmbedder:
    """An `Embedder` that calls `model` at `base_url`, or at OpenAI if that is None. `store` shares its queue."""

    def __init__(
        self, base_url: str | None, api_key: str | None, model: str, dimension: int, store: TrafficStore | None = None
    ) -> None:
        self.model = model
        self.dimension = dimension
        self._batch_size = BATCH_SIZE
        self._encoding: Literal["float"] | openai.Omit = "float"

        # The client requires a key even if the endpoint does not.
        self._client = openai.AsyncOpenAI(base_url=base_url, api_key=api_key or "none", timeout=None, max_retries=0)
        limits = ModelSettings.model_validate({"retries": RETRIES})  # The configured ones are the chat model's.
        harmless = partial(self._send, ["OK"], BASE_TIMEOUT_S)
        self._queue = RequestQueue((base_url, model, api_key), limits, store, harmless)
        self._breaker = CircuitBreaker(1, COOLDOWN_S, time.monotonic)

    async def embed(self, texts: Sequence[str]) -> list[list[float]]:
        """Return one vector per text, in order, normalised to length 1.

        Raises:
            RetrievalError: Retryable if the endpoint is unavailable or busy; not if it rejects the request or returns
                another dimension.
        """
        if not texts:
            return []
        if not self._breaker.allow_request():
            raise RetrievalError(f"The embeddings endpoint for {self.model} is paused after a failure", retryable=True)

        timeout_s = BASE_TIMEOUT_S + TIMEOUT_PER_TEXT_S * len(texts)  # for a request's turn, and again for its answer
        batches = batched(map(mask_text, texts), self._batch_size)
        try:
            responses = await asyncio.gather(*(self._request(batch, timeout_s) for batch in batches))
        except LlmError as cause:
            if cause.retryable and not cause.context.get("busy"):
                self._breaker.record_failure()
            else:
                self._breaker.record_success()
            raise RetrievalError(f"The embeddings endpoint failed: {cause}", retryable=cause.retryable) from cause

        self._breaker.record_success()
        return [vector for response in responses for vector in response]

    async def close(self) -> None:
        """Leave the queue, and close the HTTP client."""
        await self._queue.limiter.close()
        await self._client.close()

    async def _request(self, texts: Sequence[str], timeout_s: float) -> list[list[float]]:
        """Embed one batch through the queue. If it is refused, try smaller parts."""
        try:
            rows = await self._queue.call(partial(self._send, texts, timeout_s), estimate_tokens(texts), timeout_s)
        except LlmRefusal, LlmTooLarge:
            if len(texts) > 1:
                return await self._request_in_halves(texts, timeout_s)
            if len(texts[0]) > MIN_SPLIT_LENGTH:
                return await self._request_long_text(texts[0], timeout_s)
            raise
        return self._normalise(rows, len(texts))

    async def _send(self, texts: Sequence[str], timeout_s: float, permit: Permit) -> list[list[float]]:
        """Make one HTTP request, and return its raw vectors in order. The permit gets the reported rate limits.

        Any failure, including a timeout, is raised as an `LlmError`.
        """
        encoding = self._encoding
        try:
            async with asyncio.timeout(timeout_s):
                response = await self._client.embeddings.with_raw_response.create(
                    model=self.model,
                    input=[text or " " for text in texts],  # an empty text is refused
                    encoding_format=encoding,
                )
            permit.reported = parse_limits(response.headers)
            rows = sorted(response.parse().data, key=lambda row: row.index or 0)  # some providers omit an index of 0
        except openai.APIStatusError as cause:
            if encoding == "float" and "encoding_format" in read_error_text(cause):
                self._encoding = openai.omit  # Voyage takes only base64.
                return await self._send(texts, timeout_s, permit)
            raise classify_error(cause.status_code, cause, parse_retry_after(cause.response.headers)) from cause
        except TimeoutError as cause:
            raise LlmError(f"{self.model} took too long.", retryable=True) from cause
        except (openai.OpenAIError, TypeError, AttributeError, ValueError) as cause:
            raise LlmError(f"{self.model} gave no readable answer.", retryable=True) from cause
        return [row.embedding for row in rows]

    async def _request_in_halves(self, texts: Sequence[str], timeout_s: float) -> list[list[float]]:
        """Embed a refused batch as two halves. If that works, limit later batches to the smaller size."""
        half = (len(texts) + 1) // 2
        vectors = await self._request(texts[:half], timeout_s) + await self._request(texts[half:], timeout_s)
        self._batch_size = min(self._batch_size, half)
        return vectors

    async def _request_long_text(self, text: str, timeout_s: float) -> list[list[float]]:
        """Embed both halves of a text that may exceed the model's context, and return their mean as the only vector."""
        middle = len(text) // 2
        halves = await self._request([text[:middle]], timeout_s) + await self._request([text[middle:]], timeout_s)
        return self._normalise([np.mean(halves, axis=0).tolist()], 1)

    def _normalise(self, rows: list[list[float]], expected: int) -> list[list[float]]:
        """Scale vectors to length 1. Raises RetrievalError if their number or dimension is not as expected."""
        lengths = {len(row) for row in rows}
        if len(rows) != expected or lengths != {self.dimension}:
            raise RetrievalError(
                f"{self.model} gave {len(rows)} vectors of {sorted(lengths)} numbers for {expected} texts; "
                f"set PARLEY_EMBEDDING__DIMENSION (now {self.dimension}) to what the model gives"
            )

        vectors = np.array(rows, dtype=np.float64)
        norms = np.linalg.norm(vectors, axis=1, keepdims=True)
        unit: list[list[float]] = (vectors / np.where(norms > 0, norms, 1.0)).tolist()
        return unit
