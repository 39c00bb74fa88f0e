"""The cache of usable answers, for the twin set by `parley.system.log.bind_scope`."""

import asyncio
import hashlib
import json
from collections.abc import AsyncGenerator, Awaitable, Callable, Sequence
from contextlib import suppress
from contextvars import copy_context
from functools import partial
from typing import Any
from weakref import WeakValueDictionary

from parley.cost import Cost
from parley.errors import LlmUnavailable
from parley.llm.cause import Priority, current_cause
from parley.llm.limiter import ABANDONED, RECHECK
from parley.llm.metered import MeteredModel, UsageLedger, UsageMeter
from parley.llm.model import name_current_model
from parley.llm.type_notation import get_json_schema
from parley.ports import ChatMessage, ChatModel
from parley.records import Value
from parley.settings import Settings
from parley.system.concurrency import consume_exception
from parley.system.log import current_scope

# Shared by all instances, because a change of the LLM makes a new one.
_locks = WeakValueDictionary[tuple[str, str, Priority], asyncio.Lock]()
_calls: set[asyncio.Task[Any]] = set()


def meter_and_cache(client: ChatModel, settings: Settings, ledger: UsageLedger) -> ChatModel:
    """Wrap an LLM client for `Job.run`, to record usage, keep budgets and cache answers."""
    metered = MeteredModel(client, UsageMeter(ledger))
    return CachedModel(metered, ledger, lambda: f"{name_current_model(settings)} {settings.model.thinking}")


class _PromptErased(Exception):
    """The person's data was erased while a request waited for its turn.

    Not an `LlmError`, which would count against the endpoint.
    """


class CachedModel:
    """A `ChatModel` with a separate cache for each person, which `parley.llm.answers` uses.

    Args:
        name_model: Names the model that would be asked now, so that no answer passes for another model's.
    """

    def __init__(self, model: ChatModel, ledger: UsageLedger, name_model: Callable[[], str]) -> None:
        self.uncached = model
        self._ledger = ledger
        self._name_model = name_model

    async def complete(self, messages: Sequence[ChatMessage], *, schema: type[Value] | None = None) -> str:
        """Return the response without caching it, because it is not known to be usable."""
        return await self.uncached.complete(messages, schema=schema)

    def stream(self, messages: Sequence[ChatMessage]) -> AsyncGenerator[str]:
        """Stream the response without caching it."""
        return self.uncached.stream(messages)

    async def reuse_or_request[R](
        self,
        messages: Sequence[ChatMessage],
        schema: type[Value],
        interpret: Callable[[str], R],
        request: Callable[[], Awaitable[tuple[str, R]]],
    ) -> R:
        """Interpret the cached answer to an identical prompt, or request an answer and cache it.

        If the caller is cancelled, a request that is still in the queue is dropped. One that was sent is paid for, so
        it finishes and is cached. An erasure of any of the person's data also drops their waiting requests.

        Args:
            interpret: Raises ValueError for an answer that is no longer usable.
            request: Returns a usable answer and its interpretation.
        """
        if (person := current_scope().twin) is None:
            _, result = await request()
            return result

        prompt = [self._name_model(), [message.model_dump() for message in messages], get_json_schema(schema)]
        key = hashlib.sha256(json.dumps(prompt).encode()).hexdigest()

        abandoned = asyncio.Future[None]()
        context = copy_context()
        context.run(ABANDONED.set, abandoned)
        call = asyncio.create_task(self._load_or_call(person, key, interpret, request), context=context)
        _calls.add(call)
        call.add_done_callback(_calls.discard)
        # Otherwise asyncio logs the failure of an abandoned call, with the provider's text.
        call.add_done_callback(consume_exception)

        try:
            return await asyncio.shield(call)
        finally:
            abandoned.set_result(None)

    async def _load_or_call[R](
        self, person: str, key: str, interpret: Callable[[str], R], request: Callable[[], Awaitable[tuple[str, R]]]
    ) -> R:
        """Interpret the answer cached under `key`, or request and cache one. Equal calls wait for each other.

        Raises `LlmUnavailable` if some of the person's data is erased while the request is queued.
        """
        # An urgent call must not wait for an equal one that is further back in the queue.
        async with _locks.setdefault((person, key, current_cause().priority), asyncio.Lock()):
            if answer := await self._ledger.load_response(person, key):
                with suppress(ValueError):
                    result = interpret(answer)
                    await self._ledger.record(Cost(cached=1))
                    return result

            await self._ledger.expect_response(person, key)
            RECHECK.set(partial(self._require_expected, person, key))
            try:
                answer, result = await request()
            except _PromptErased:
                raise LlmUnavailable("The request was out of date when its turn came.") from None
            await self._ledger.save_response(person, key, answer)
            return result

    async def _require_expected(self, person: str, request: str) -> None:
        """Raise `_PromptErased` if an erasure has removed the cache's placeholder for a request hash."""
        if await self._ledger.load_response(person, request) is None:
            raise _PromptErased
