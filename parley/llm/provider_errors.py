"""What a provider's errors and rate-limit headers mean for a request."""

import math
import re
import time
from collections.abc import Generator, Mapping
from contextlib import contextmanager, suppress
from email.utils import parsedate_to_datetime
from typing import Any

from parley.errors import LlmError, LlmRefusal, LlmTooLarge

CONTEXT_ADVICE = "a context window of 16,000 tokens or more (for Ollama, restart it with OLLAMA_CONTEXT_LENGTH=16384)"

_LASTING_STATUSES = frozenset({401, 402, 403, 404, 405, 410})
_ECHOED_FIELDS = ("input", "body", "failed_generation")  # of an error; they repeat the request or the output
# Providers have no common code for this.
_OVERSIZE = re.compile(
    r"""
    context[ _](length|size|window|limit)               # OpenAI, vLLM, llama.cpp, Ollama, LM Studio, Mistral
    | (request|prompt|input|string)([ ]is)?[ _]too[ _](long|large)  # Anthropic, Bedrock; above a minute's tokens
    | too[ ]large[ ]to[ ]process                        # llama.cpp, for embeddings
    | maximum[ ](prompt|model)[ ]length                 # xAI, vLLM
    | reduce[ ]the[ ]length                             # Groq, Cerebras
    | token[ ]count.{0,30}exceeds                       # Gemini
    | model[ ]token[ ]limit                             # Moonshot
    | `inputs`[ ](tokens|must[ ]have[ ]less)            # Text Generation Inference, Together
    | max_tokens[ ]must[ ]be[ ]at[ ]least[ ]1,[ ]got[ ]-  # vLLM, after subtracting the prompt
    """,
    re.VERBOSE | re.IGNORECASE,
)


class LlmThrottled(LlmError):
    """The provider's rate limit is reached. The same request will succeed later."""


@contextmanager
def translate_errors(model: str) -> Generator[None]:
    """Convert client exceptions to `LlmError`, with the HTTP `status` and `retry_after` seconds in its context."""
    import httpx2
    import openai

    try:
        yield
    except openai.APIStatusError as cause:
        message = f"{model} answered {cause.status_code}: {cause.message[:300]}"
        retry_after_s = parse_retry_after(cause.response.headers)
        raise classify_error(message, model, cause.status_code, read_error_text(cause), retry_after_s) from cause
    except (openai.APIConnectionError, httpx2.HTTPError) as cause:
        raise LlmError(f"{model} cannot be reached: {cause}", retryable=True, model=model) from cause
    except TimeoutError as cause:
        raise LlmError(f"{model} took too long", retryable=True, model=model) from cause
    except (openai.OpenAIError, LookupError, TypeError, AttributeError, ValueError, AssertionError) as cause:
        # The client raises these for a malformed response, and for an error inside a stream.
        if _OVERSIZE.search(read_error_text(cause)):
            raise LlmTooLarge(f"the request is too large for {model}", model=model) from cause
        raise LlmError(f"{model} sent an answer that cannot be read", retryable=True, model=model) from cause


def read_error_text(cause: BaseException | None) -> str:
    """Join the texts of a client exception's body. Its own message has them only if the body is in OpenAI's form."""
    return _flatten(getattr(cause, "body", ""))


def parse_limits(headers: Mapping[str, str]) -> dict[str, tuple[int, int]]:
    """Return the limit and the remainder of "tokens" and of "requests", where the headers have both."""
    limits: dict[str, tuple[int, int]] = {}
    for unit in ("tokens", "requests"):
        for suffix in (unit, f"{unit}-minute"):
            limit = headers.get(f"x-ratelimit-limit-{suffix}", "")
            remaining = headers.get(f"x-ratelimit-remaining-{suffix}", "")
            if limit.isdecimal() and remaining.isdecimal() and int(limit):
                limits[unit] = int(limit), int(remaining)
    return limits


def parse_retry_after(headers: Mapping[str, str]) -> float | None:
    """Return the seconds that the provider asks to wait, given as milliseconds, seconds or an HTTP date."""
    for name, unit_s in (("retry-after-ms", 0.001), ("retry-after", 1.0)):
        with suppress(KeyError, ValueError):
            if 0 < (seconds := float(headers[name]) * unit_s) < math.inf:
                return seconds
    with suppress(KeyError, ValueError):
        now = parsedate_to_datetime(headers["date"]).timestamp() if "date" in headers else time.time()
        return max(0.0, parsedate_to_datetime(headers["retry-after"]).timestamp() - now)
    return None


def classify_error(message: str, model: str, status: int, text: str, retry_after_s: float | None) -> LlmError:
    """Build the error that a response's HTTP `status` and `text` call for."""
    if status in _LASTING_STATUSES or "insufficient_quota" in text:
        return LlmError(message, model=model, status=status)
    if status == 413 or _OVERSIZE.search(text):
        return LlmTooLarge(message, model=model, status=status)
    if status in (400, 422):
        return LlmRefusal(message, model=model, status=status)
    kind = LlmThrottled if status == 429 else LlmError
    return kind(message, retryable=True, model=model, status=status, retry_after=retry_after_s)


def _flatten(body: Any) -> str:
    if isinstance(body, dict):
        body = [value for key, value in body.items() if key not in _ECHOED_FIELDS]
    return " ".join(map(_flatten, body)) if isinstance(body, list) else str(body)
