"""What the library has in place of a server: an event loop, the shared models, and a cache of the LLM's responses."""

import asyncio
import threading
from collections import defaultdict
from collections.abc import Coroutine, Generator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import cache, partial
from typing import Any, cast
from uuid import UUID

from actors.knowing.scanning import Scanner
from memory.encoders.caching import CachingEmbedder
from memory.encoders.embedding import make_embedder
from parley.cost import Cost
from parley.errors import LlmOverBudget
from parley.identity import new_transaction
from parley.llm.cached import CachedModel
from parley.llm.metered import MeteredModel, UsageLedger, UsageMeter
from parley.llm.model import ProviderModel, name_current_model
from parley.llm.prices import price_scan
from parley.ports import ChatModel, Embedder
from parley.settings import Settings
from parley.system.concurrency import bind_variable
from parley.system.log import bind_scope

CAP_REACHED = "This process has spent its monthly cap on the LLM. To spend more, set PARLEY_MODEL__DOLLARS_PER_MONTH."

_DOLLARS_BY_MONTH = defaultdict[str, float](float)
_RESPONSES = ContextVar[dict[str, str]]("responses")
_LOADING = threading.Lock()  # `cache` alone lets each of several threads load its own model.

# The loop has a thread of its own, so it does not matter if the caller runs one too, as a notebook does.
_LOOP = asyncio.new_event_loop()
threading.Thread(target=_LOOP.run_forever, name="parley", daemon=True).start()


def run_blocking[T](work: Coroutine[Any, Any, T]) -> T:
    """Run a coroutine on the library's event loop, and wait for its result. Ctrl-C cancels it."""
    future = asyncio.run_coroutine_threadsafe(work, _LOOP)
    try:
        return future.result()
    finally:
        future.cancel()


def start_work[T](work: Coroutine[Any, Any, T]) -> asyncio.Future[T]:
    """Start a coroutine on the library's event loop, and return a future that the caller's loop can await or cancel."""
    return asyncio.wrap_future(asyncio.run_coroutine_threadsafe(work, _LOOP))


def load_embedder(settings: Settings) -> Embedder:
    """Return the embedder, which twins with equal settings share."""
    with _LOADING:
        return _load_embedder(settings)


@cache
def _load_embedder(settings: Settings) -> Embedder:
    return CachingEmbedder(make_embedder(settings))


@cache
def _load_provider(settings: Settings) -> ChatModel:
    """Return the LLM's client. Twins with equal settings share it, and so its rate limits. All share the cap."""
    return MeteredModel(ProviderModel(settings), UsageMeter(cast(UsageLedger, _MonthlyCap(settings))))


def build_model(settings: Settings, own: ChatModel | None = None) -> ChatModel | None:
    """Return the LLM for one twin or room: the caller's `own`, or else the configured one, if any."""
    if own:  # Its name is unique, because another twin's model may answer the same prompt differently.
        name = new_transaction()
        return CachedModel(own, cast(UsageLedger, _RoomLedger()), lambda: name)
    if settings.llm is None:
        return None
    with _LOADING:
        provider = _load_provider(settings)
    return CachedModel(provider, cast(UsageLedger, _RoomLedger()), partial(name_current_model, settings))


def build_scanner(settings: Settings, model: ChatModel | None, *, is_own: bool) -> Scanner | None:
    """Return a twin's scanner, if it may scan. A model that `is_own` has no fast one beside it, and no known price."""
    if model is None or not (settings.model.scan if is_own else settings.may_scan):
        return None
    return Scanner(model) if is_own else Scanner(model, partial(price_scan, settings))


@contextmanager
def cache_responses(room_id: str, responses: dict[str, str]) -> Generator[None]:
    """Keep and reuse a room's `responses` within the block, as a server does. The next room asks afresh."""
    with bind_scope(twin=room_id), bind_variable(_RESPONSES, responses):  # Only a request with an owner is cached.
        yield


class _MonthlyCap:
    """What a `MeteredModel` needs of a `UsageLedger`. With no store, it counts only what this process has spent."""

    def __init__(self, settings: Settings) -> None:
        self._settings = settings

    async def reserve(self, call: UUID, tokens: int) -> None:
        """Raise `LlmOverBudget` if the month's cap is reached."""
        cap = self._settings.model.dollars_per_month
        if cap is not None and _DOLLARS_BY_MONTH[self._get_month()] >= cap:
            raise LlmOverBudget(CAP_REACHED)

    async def record(self, cost: Cost, dollars: float | None = None, call: UUID | None = None) -> None:
        """Add a call's price, if that is known."""
        _DOLLARS_BY_MONTH[self._get_month()] += dollars or 0

    def _get_month(self) -> str:
        return f"{self._settings.clock.now():%Y-%m}"


class _RoomLedger:
    """What a `CachedModel` needs of a `UsageLedger`, on the responses of the current `cache_responses` block.

    Outside one, as in an import, nothing is kept.
    """

    async def load_response(self, person: str, request: str) -> str:
        """Return the response to a request, or else "". None would tell a queued request that it was erased."""
        return _RESPONSES.get({}).get(request, "")

    async def expect_response(self, person: str, request: str) -> None:
        """Do nothing, because every request counts as expected."""

    async def save_response(self, person: str, request: str, answer: str) -> None:
        """Keep the response to a request."""
        _RESPONSES.get({})[request] = answer

    async def record(self, cost: Cost) -> None:
        """Do nothing, because a cached response is free."""
