"""Single requests to any provider, through Pydantic AI's direct model API. Importing this takes over a second.

A request holds only what every provider accepts: messages, one output limit, and the level of thinking.
"""

import logging
from collections.abc import Callable, Generator, Mapping, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field
from datetime import date
from itertools import groupby
from typing import Any

import httpx2
from pydantic_ai import direct, exceptions
from pydantic_ai import messages as parts
from pydantic_ai.models import Model, infer_model
from pydantic_ai.profiles import ModelDeprecation
from pydantic_ai.providers import infer_provider_class
from pydantic_ai.usage import RequestUsage

from parley.cost import PricedCost, report_cost
from parley.errors import LlmError, LlmRefusal, LlmTooLarge, LlmUnavailable
from parley.llm.prices import price_request
from parley.llm.prompts import OMITTED_MESSAGES
from parley.llm.provider_errors import NO_CREDIT, TOO_LARGE, classify_error, parse_retry_after
from parley.llm.queued import estimate_tokens
from parley.ports import ChatMessage
from parley.settings import ModelSettings
from parley.settings.model_choice import ModelChoice

log = logging.getLogger(__name__)

_TIMEOUT = httpx2.Timeout(24 * 3600, connect=10)  # The limiter times the rest.

# OpenAI's SDK announces this shutdown, which Pydantic AI 2.85 lacks. A test compares the two.
_ENDING_IN_JANUARY = (
    *("gpt-4o", "gpt-4o-2024-08-06", "gpt-4o-2024-11-20", "gpt-4o-mini", "gpt-4o-mini-2024-07-18"),
    *("gpt-4.1", "gpt-4.1-2025-04-14", "gpt-4.1-mini", "gpt-4.1-mini-2025-04-14"),
)
_JANUARY_NOTICE = ModelDeprecation(
    source_url="https://developers.openai.com/api/docs/deprecations", retirement_date=date(2027, 1, 14)
)


@dataclass
class Exchange:
    """One request, and what has arrived of its response.

    Attributes:
        text: The answer, without thinking.
        is_cut_off: It reached the output limit, or the end of the context window.
    """

    messages: Sequence[ChatMessage]
    headers: Mapping[str, str] = field(default_factory=dict)
    text: str = ""
    is_cut_off: bool = False
    usage: RequestUsage = field(default_factory=RequestUsage)


_EXCHANGE = ContextVar[Exchange]("exchange")


class ProviderClient:
    """One model. Raises `LlmUnavailable` if its provider is unknown, not installed or without a key."""

    def __init__(self, choice: ModelChoice, settings: ModelSettings) -> None:
        self._choice = choice
        self._http = httpx2.AsyncClient(timeout=_TIMEOUT, event_hooks={"response": [_keep_headers]})
        try:
            self._model = _build_model(choice, self._http)
        except (exceptions.UserError, ValueError, TypeError, ImportError) as cause:
            raise LlmUnavailable("The LLM is not set up correctly.") from cause

        thinking = False if settings.thinking == "off" else settings.thinking
        self._settings: Any = {"max_tokens": settings.max_tokens, "thinking": thinking}
        if choice.provider in ("openai", "openai-responses"):
            self._settings["openai_store"] = False  # By default, the Responses API keeps prompts and answers.

    async def send(self, exchange: Exchange, on_text: Callable[[str], None] | None = None) -> None:
        """Fill in the response and report its cost, however it ends. With `on_text`, it is streamed there.

        Raises:
            LlmError: The request failed, or the model refused it.
        """
        _EXCHANGE.set(exchange)
        prompt = _convert_messages(exchange.messages)

        with _translate_errors(), self._charge(exchange):
            if on_text is None:
                response = await direct.model_request(self._model, prompt, model_settings=self._settings)
            else:
                async with direct.model_request_stream(self._model, prompt, model_settings=self._settings) as events:
                    async for event in events:
                        piece = _get_new_text(event) if exchange.text else _get_new_text(event).lstrip()
                        if piece:
                            exchange.text += piece
                            on_text(piece)
                    response = events.get()
            exchange.text = _get_answer(response)
            exchange.usage = response.usage
            exchange.is_cut_off = response.finish_reason == "length"

        if response.finish_reason == "content_filter":
            raise LlmRefusal("The LLM refused to answer.")
        if response.finish_reason == "error" or response.state == "incomplete":
            raise LlmError("The LLM's answer broke off.", retryable=True)

    def describe_shutdown(self) -> str | None:
        """Return a warning with the date and advice if the model's shutdown is known to be announced, or else None."""
        # Google's notices are only in the model's profile, and behind a proxy OpenAI's are only in the provider's.
        profile = infer_provider_class(self._choice.provider or "openai").model_profile(self._choice.name)
        notice = self._model.profile.get("deprecation") or (profile or {}).get("deprecation")
        if notice is None and self._choice.name in _ENDING_IN_JANUARY:
            notice = _JANUARY_NOTICE
        if notice is None:
            return None

        when = f"for {notice.retirement_date}" if notice.retirement_date else "without a date"
        advice = f"Change to {notice.replacement or 'another model'}. See {notice.source_url}"
        return f"The provider has announced the shutdown of {self._choice.name} {when}. {advice}"

    async def close(self) -> None:
        """Close the HTTP connections."""
        await self._http.aclose()

    @contextmanager
    def _charge(self, exchange: Exchange) -> Generator[None]:
        """Report the request's usage when the block ends, unless an HTTP or connection error came before any text.

        Output tokens include thinking.
        """
        is_free = False
        try:
            yield
        except (exceptions.ModelHTTPError, exceptions.ModelConnectionError):
            is_free = not exchange.text
            raise
        finally:
            if not is_free:
                self._report_usage(exchange)

    def _report_usage(self, exchange: Exchange) -> None:
        """Report and log the tokens and the price of a request. Tokens that were not counted are estimated."""
        usage = exchange.usage
        if not usage.input_tokens:  # The response was interrupted, or the endpoint does not count.
            read = estimate_tokens(message.content for message in exchange.messages)
            usage = RequestUsage(input_tokens=read, output_tokens=estimate_tokens([exchange.text]))

        cost = PricedCost(
            calls=1,
            tokens_read=usage.input_tokens,
            tokens_cached=usage.cache_read_tokens,
            tokens_written=usage.output_tokens,
            dollars=price_request(self._choice, usage),
        )
        report_cost(cost)

        tokens = cost.model_dump(include={"tokens_read", "tokens_written"})
        log.info("the model was asked", extra={"model": self._choice.name, **tokens})


def _build_model(choice: ModelChoice, http: httpx2.AsyncClient) -> Model[Any]:
    """Build Pydantic AI's model for a choice. Without a provider, it speaks OpenAI's chat protocol."""
    base_url, key = choice.account
    arguments: dict[str, Any] = {"http_client": http}
    if base_url:  # The SDKs require a key, and would otherwise send this address one from the environment.
        arguments |= {"base_url": base_url, "api_key": "no-key"}
    if key:
        arguments["api_key"] = key.get_secret_value()

    provider: Any = infer_provider_class(choice.provider or "openai")(**arguments)
    if hasattr(provider.client, "max_retries"):
        provider.client.max_retries = 0  # Our queue retries, for all processes together.
    if choice.provider:
        return infer_model(f"{choice.provider}:{choice.name}", lambda _: provider)

    from pydantic_ai.models.openai import OpenAIChatModel
    from pydantic_ai.profiles.openai import OpenAIModelProfile

    # Only OpenAI's reasoning models need the limit's newer name, which other servers ignore or refuse.
    is_reasoning = provider.model_profile(choice.name).get("openai_supports_reasoning", False)
    profile = OpenAIModelProfile(openai_chat_supports_max_completion_tokens=is_reasoning)
    return OpenAIChatModel(choice.name, provider=provider, profile=profile)


async def _keep_headers(response: httpx2.Response) -> None:
    """Store a response's headers on the current `Exchange`, for the rate limits in them."""
    _EXCHANGE.get().headers = response.headers


def _convert_messages(messages: Sequence[ChatMessage]) -> list[parts.ModelMessage]:
    """Convert messages for Pydantic AI: one system message, then user and assistant in turn.

    Strict chat templates accept no other order.
    """
    instructions = [message for message in messages if message.role == "system"]
    turns = [message for message in messages if message.role != "system" and message.content.strip()]
    if turns and turns[0].role == "assistant":
        turns.insert(0, ChatMessage(role="user", content=OMITTED_MESSAGES))

    converted: list[parts.ModelMessage] = []
    for role, group in groupby([*instructions, *turns], lambda message: message.role):
        text = "\n\n".join(message.content for message in group).encode(errors="replace").decode()
        if role == "system":
            converted.append(parts.ModelRequest([parts.SystemPromptPart(text)]))
        elif role == "user":
            converted.append(parts.ModelRequest([parts.UserPromptPart(text)]))
        else:
            converted.append(parts.ModelResponse([parts.TextPart(text)]))
    return converted


def _get_answer(response: parts.ModelResponse) -> str:
    """Return a response's text without the model's thinking.

    Pydantic AI takes thinking for text if the chat template has put its opening tag in the prompt.
    """
    return (response.text or "").rpartition("</think>\n")[2].lstrip()


def _get_new_text(event: parts.ModelResponseStreamEvent) -> str:
    """Return the text that a streamed event adds to the answer, or "" if it adds none."""
    match event:
        case parts.PartStartEvent(part=parts.TextPart(content=text)):
            return text
        case parts.PartDeltaEvent(delta=parts.TextPartDelta(content_delta=text)):
            return text
        case _:
            return ""


@contextmanager
def _translate_errors() -> Generator[None]:
    """Turn the exceptions of Pydantic AI and the providers' SDKs into the matching `LlmError`."""
    try:
        yield
    except exceptions.ContentFilterError as cause:
        raise LlmRefusal("The LLM refused to answer.") from cause
    except exceptions.ModelContextWindowExceededError as cause:
        raise LlmTooLarge(TOO_LARGE) from cause
    except exceptions.ModelQuotaExceededError as cause:
        raise LlmError(NO_CREDIT) from cause
    except exceptions.ModelAuthenticationError as cause:
        raise LlmError("The LLM's provider refused the API key.") from cause
    except exceptions.ModelHTTPError as cause:
        retry_after_s = parse_retry_after(cause.headers or {}) or cause.retry_after
        raise classify_error(cause.status_code, cause, retry_after_s) from cause
    except (exceptions.ModelConnectionError, httpx2.HTTPError) as cause:
        raise LlmError("The LLM cannot be reached.", retryable=True) from cause
    except (exceptions.AgentRunError, LookupError, TypeError, AttributeError, ValueError) as cause:
        # The SDKs raise the built-in ones for a malformed response.
        raise LlmError("The LLM's provider sent a response that cannot be read.", retryable=True) from cause
