"""Named entities from Gemini, through `google.genai`."""

from collections.abc import Sequence
from contextlib import nullcontext, suppress

import httpx
from google import genai
from google.genai import errors, types

from ingestion.entities.kinds import Mention
from ingestion.entities.llm import SYSTEM_PROMPT, EntityResponse, request_mentions
from parley.cost import Cost
from parley.errors import LlmError, LlmTooLarge, NerError
from parley.llm.limiter import TrafficStore
from parley.llm.metered import UsageMeter
from parley.llm.provider_errors import classify_error, parse_retry_after
from parley.llm.queued import QueuedEndpoint
from parley.settings import Settings

_PATIENCE_S = 3600.0  # A longer wait means that the daily quota is spent.


class GeminiExtractor:
    """An `EntityBackend` on Gemini.

    Args:
        store: Shares Gemini's queue with other processes.
        meter: Charges the requests to the current cause.
    """

    name = "gemini"
    batch_chars = 12_000
    parallel = 4

    def __init__(self, settings: Settings, store: TrafficStore | None = None, meter: UsageMeter | None = None) -> None:
        self._model, self._meter = settings.gemini.model, meter
        key = settings.gemini_api_key.get_secret_value() if settings.gemini_api_key else None
        base_url, timeout_s = settings.gemini.base_url, settings.model.timeout_s
        self._queue = QueuedEndpoint((base_url, self._model, key), store, settings.model.retries, settings.pause_scale)
        # Our own HTTP client has known exception types and can be closed.
        self._http = httpx.AsyncClient(timeout=timeout_s)
        options = types.HttpOptions(base_url=base_url, timeout=round(timeout_s * 1_000), httpx_async_client=self._http)
        # The SDK always requires a key, and would switch to Vertex AI if the environment asked for it.
        self._client = genai.Client(api_key=key or "none", vertexai=False, http_options=options)
        self._config = types.GenerateContentConfig(
            system_instruction=SYSTEM_PROMPT,
            response_mime_type="application/json",
            response_json_schema=EntityResponse.model_json_schema(),
            temperature=0.0,
            max_output_tokens=8_192,
            automatic_function_calling=types.AutomaticFunctionCallingConfig(disable=True),
        )

    async def close(self) -> None:
        """Leave the queue, and close the HTTP client."""
        await self._queue.close()
        await self._http.aclose()

    async def find(self, texts: Sequence[str]) -> list[list[Mention]]:
        """Return the mentions of each text, in order.

        Raises:
            NerError: The request failed. It is retryable unless Gemini rejected it.
            LlmOverBudget: A daily budget is spent.
        """
        return await request_mentions(texts, self._complete)

    async def _complete(self, prompt: str) -> str:
        texts = (SYSTEM_PROMPT, prompt)
        async with self._meter.charge(texts) if self._meter else nullcontext(list[Cost]()) as costs:
            try:
                response = await self._queue.call(lambda _: self._send(prompt), texts, _PATIENCE_S)
            except LlmError as cause:
                raise NerError(f"Gemini failed: {cause}", retryable=cause.retryable) from cause
            costs.append(_convert_usage(response.usage_metadata or types.GenerateContentResponseUsageMetadata()))
        if any(each.finish_reason == types.FinishReason.MAX_TOKENS for each in response.candidates or ()):
            raise LlmTooLarge(f"{self._model} reached its output limit")
        return response.text or ""

    async def _send(self, prompt: str) -> types.GenerateContentResponse:
        model = self._model
        try:
            return await self._client.aio.models.generate_content(model=model, contents=prompt, config=self._config)
        except errors.APIError as cause:
            message = f"{model} returned {cause.code} {cause.status}"
            raise classify_error(message, model, cause.code, cause.message or "", _read_delay(cause)) from cause
        except (httpx.HTTPError, OSError, ValueError) as cause:
            raise LlmError(f"{model} is unavailable: {type(cause).__name__}", retryable=True) from cause


def _read_delay(error: errors.APIError) -> float | None:
    """Return the seconds to wait. Google puts them in the body, as a `google.rpc.RetryInfo`."""
    with suppress(KeyError, TypeError, ValueError):
        for detail in error.details["error"]["details"]:
            if "retryDelay" in detail:
                return float(detail["retryDelay"].removesuffix("s"))
    return parse_retry_after(getattr(error.response, "headers", {}))


def _convert_usage(usage: types.GenerateContentResponseUsageMetadata) -> Cost:
    return Cost(
        calls=1,
        tokens_read=usage.prompt_token_count or 0,
        tokens_cached=usage.cached_content_token_count or 0,
        tokens_written=(usage.candidates_token_count or 0) + (usage.thoughts_token_count or 0),
    )
