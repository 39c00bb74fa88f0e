"""Embeddings from an OpenAI-compatible endpoint."""

import asyncio
import time
from collections.abc import Sequence
from itertools import batched
from typing import Literal

import numpy as np
import openai

from parley.errors import RetrievalError
from parley.resilience.breaker import CircuitBreaker

BATCH_SIZE = 96  # texts in one request, until the endpoint refuses that many
BASE_TIMEOUT_S = 10.0  # short, because an answer waits for its question's vector
TIMEOUT_PER_TEXT_S = 0.25
COOLDOWN_S = 10.0  # after a failure, so that one answer does not time out several times
RETRIES = 2
MIN_SPLIT_LENGTH = 200  # characters; a shorter text is not refused for its length
TRANSIENT_ERRORS = (openai.APIConnectionError, openai.RateLimitError, openai.InternalServerError)


def _is_refusal(error: openai.APIStatusError) -> bool:
    """Return whether another request may succeed. llama.cpp answers 500 to an input that is too large."""
    return error.status_code in (400, 413, 422) or (error.status_code == 500 and "too large" in str(error.body))


class OpenAIEmbedder:
    """An `Embedder` that calls `model` at `base_url`, or at OpenAI if that is None."""

    def __init__(self, base_url: str | None, api_key: str | None, model: str, dimension: int) -> None:
        self._model = model
        self._dimension = dimension
        self._batch_size = BATCH_SIZE
        self._encoding: Literal["float"] | openai.Omit = "float"
        # The client requires a key even if the endpoint does not.
        self._client = openai.AsyncOpenAI(
            base_url=base_url, api_key=api_key or "none", timeout=None, max_retries=RETRIES
        )
        self._breaker = CircuitBreaker(1, COOLDOWN_S, time.monotonic)

    @property
    def model(self) -> str:
        """The model's name at the endpoint."""
        return self._model

    @property
    def dimension(self) -> int:
        """The expected length of its vectors."""
        return self._dimension

    async def embed(self, texts: Sequence[str]) -> list[list[float]]:
        """Return one vector per text, in order, normalised to length 1.

        Raises:
            RetrievalError: Retryable if the endpoint is unavailable or busy; not if it rejects the request or returns
                another dimension.
        """
        if not texts:
            return []
        if not self._breaker.allow_request():
            raise RetrievalError(f"The embeddings endpoint for {self._model} is paused after a failure", retryable=True)
        try:
            async with asyncio.timeout(BASE_TIMEOUT_S + TIMEOUT_PER_TEXT_S * len(texts)):
                responses = await asyncio.gather(*(self._request(batch) for batch in batched(texts, self._batch_size)))
        except TimeoutError as cause:
            self._breaker.record_failure()
            raise RetrievalError(f"The embeddings endpoint took too long for {self._model}", retryable=True) from cause
        except RetrievalError as error:
            if error.retryable:
                self._breaker.record_failure()
            else:
                self._breaker.record_success()
            raise
        self._breaker.record_success()
        return [vector for response in responses for vector in response]

    async def close(self) -> None:
        """Close the HTTP client."""
        await self._client.close()

    async def _request(self, texts: Sequence[str]) -> list[list[float]]:
        encoding = self._encoding
        try:
            response = await self._client.embeddings.create(
                model=self._model,
                input=[text or " " for text in texts],  # an empty text is refused
                encoding_format=encoding,
            )
        except openai.OpenAIError as cause:
            if isinstance(cause, openai.APIStatusError) and _is_refusal(cause):
                if encoding == "float" and "encoding_format" in str(cause.body):  # Voyage takes only base64.
                    self._encoding = openai.omit
                    return await self._request(texts)
                if len(texts) > 1:
                    return await self._request_in_halves(texts)
                if len(texts[0]) > MIN_SPLIT_LENGTH:
                    return await self._request_long_text(texts[0])
            raise RetrievalError(
                f"The embeddings endpoint did not answer for {self._model}: {cause}",
                retryable=isinstance(cause, TRANSIENT_ERRORS),
            ) from cause
        rows = sorted(response.data, key=lambda row: row.index or 0)  # some providers omit an index of 0
        return self._normalise([row.embedding for row in rows], len(texts))

    async def _request_in_halves(self, texts: Sequence[str]) -> list[list[float]]:
        """Split a refused batch, and keep the smaller size if that helped."""
        half = (len(texts) + 1) // 2
        vectors = await self._request(texts[:half]) + await self._request(texts[half:])
        self._batch_size = min(self._batch_size, half)
        return vectors

    async def _request_long_text(self, text: str) -> list[list[float]]:
        """Average the halves of a text that may exceed the model's context."""
        middle = len(text) // 2
        halves = await self._request([text[:middle]]) + await self._request([text[middle:]])
        return self._normalise([np.mean(halves, axis=0).tolist()], 1)

    def _normalise(self, rows: list[list[float]], expected: int) -> list[list[float]]:
        lengths = {len(row) for row in rows}
        if len(rows) != expected or lengths != {self._dimension}:
            raise RetrievalError(
                f"{self._model} gave {len(rows)} vectors of {sorted(lengths)} numbers for {expected} texts; "
                f"set PARLEY_EMBEDDING__DIMENSION (now {self._dimension}) to what the model gives"
            )
        vectors = np.array(rows, dtype=np.float64)
        norms = np.linalg.norm(vectors, axis=1, keepdims=True)
        unit: list[list[float]] = (vectors / np.where(norms > 0, norms, 1.0)).tolist()
        return unit
