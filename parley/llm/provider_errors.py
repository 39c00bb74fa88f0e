"""What a provider's errors and rate-limit headers mean for a request."""

import math
import re
import time
from collections.abc import Mapping
from contextlib import suppress
from email.utils import parsedate_to_datetime
from typing import Any

from parley.errors import LlmError, LlmRefusal, LlmTooLarge

TOO_LARGE = "The request is too large for the LLM's context window or plan."
PROMPT_CUT = (
    "The LLM read only a part of the request, because its context window is too small. "
    "The operator can raise it: for Ollama, with OLLAMA_CONTEXT_LENGTH=32768."
)
NO_CREDIT = "The LLM's account has no credit or quota left."

_LASTING_STATUSES = frozenset({401, 402, 403, 404, 405, 410})
_STATUSES_OF_ONE_REQUEST = (408, 500, 504, 524)  # A gateway has timed out, or a local server has tripped.
_ECHOED_FIELDS = ("input", "body", "failed_generation")  # of an error; they repeat the request or the output
# Pydantic AI recognises only the large providers' wording, and does not serve the embedder.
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


def is_unanswered(error: LlmError) -> bool:
    """Return whether a request got no answer, in a way that its text can cause as well as an outage."""
    return bool(error.context.get("is_timeout")) or error.context.get("status") in _STATUSES_OF_ONE_REQUEST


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


def classify_error(status: int, cause: Exception, retry_after_s: float | None) -> LlmError:
    """Return the `LlmError` for an HTTP failure: lasting, too large, refused, throttled or worth a retry.

    It leaves out the provider's words, which can repeat a prompt or a key.
    """
    text = read_error_text(cause)
    message = f"The LLM's provider answered with HTTP {status}."

    if "insufficient_quota" in text or "credits are depleted" in text:  # OpenAI and Gemini, both with HTTP 429
        return LlmError(NO_CREDIT, status=status)
    if status in _LASTING_STATUSES:
        return LlmError(message, status=status)
    if status == 413 or _OVERSIZE.search(text):
        return LlmTooLarge(TOO_LARGE, status=status)
    if status in (400, 422):
        return LlmRefusal("The LLM's provider refused the request.", status=status, is_ambiguous=True)

    kind = LlmThrottled if status == 429 else LlmError
    return kind(message, retryable=True, status=status, retry_after=retry_after_s)


def _flatten(body: Any) -> str:
    """Join all values of a JSON error body into one text, except those that echo the request or the output."""
    if isinstance(body, dict):
        body = [value for key, value in body.items() if key not in _ECHOED_FIELDS]
    return " ".join(map(_flatten, body)) if isinstance(body, list) else str(body)
