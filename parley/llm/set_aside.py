"""Keep the sentences that a provider refuses out of all prompts, so that each harms only itself.

Text reaches prompts by many routes, and much of it is never extracted. So the rule is applied where all routes meet:
a request that is refused or times out is searched for the sentences at fault. Those are left out from then on.
"""

import asyncio
import logging
import math
import time
from collections.abc import AsyncGenerator, Iterable, Sequence
from contextlib import AbstractContextManager, aclosing
from contextvars import ContextVar
from itertools import batched
from typing import Protocol
from weakref import WeakValueDictionary

from parley.errors import LlmError, LlmRefusal, LlmSetAside
from parley.llm.cause import Priority, current_cause
from parley.llm.limiter import ABANDONED
from parley.llm.masking import mask_messages, mask_text
from parley.llm.passages import holds, leave_out, list_passages, split_passage
from parley.llm.prompts import PASSAGE_TEST, PROBE
from parley.llm.provider_errors import is_unanswered
from parley.llm.queued import RETRIES_TIMEOUTS
from parley.ports import ChatMessage, ChatModel
from parley.records import Value
from parley.system.concurrency import bind_variable, finish_all
from parley.system.log import current_scope

log = logging.getLogger(__name__)

_GROUPS = 8  # Halving would take three times the rounds, and each round may last a whole timeout.
_MAX_SHOWN_CHARS = 200
_REQUIRED = ContextVar[Sequence[str]]("required_texts", default=())
_UNSTORED = ContextVar[Sequence[str]]("unstored_texts", default=())


class SetAsideStore(Protocol):
    """The sentences that are set aside for the twin, room or project of `parley.system.log.bind_scope`."""

    async def list_sentences(self) -> list[str]:
        """Return those that the current prompt must leave out."""

    async def add(self, sentence: str, age_s: float) -> None:
        """Set aside a sentence of a prompt that was written `age_s` seconds ago."""

    async def remove(self, sentence: str) -> None:
        """Let a sentence into prompts again."""


def require_texts(texts: Iterable[str]) -> AbstractContextManager[None]:
    """Name what the block's requests are about, such as a question or a limit to check.

    An answer without them would mislead. So if part of one is set aside, the request raises `LlmSetAside`.
    """
    return bind_variable(_REQUIRED, list(texts))


def never_store(texts: Iterable[str]) -> AbstractContextManager[None]:
    """Name texts that no store may hold. If the block's requests fail for one, it is left out of them alone."""
    return bind_variable(_UNSTORED, list(texts))


def describe_sentence(sentence: str) -> str:
    """Quote the start of a sentence on one line."""
    line = " ".join(sentence.split())
    return f"“{line[:_MAX_SHOWN_CHARS]}…”" if len(line) > _MAX_SHOWN_CHARS else f"“{line}”"


class SiftingModel:
    """A `ChatModel` that leaves out what is set aside, and repeats a refused request without the sentences at fault."""

    def __init__(self, model: ChatModel, store: SetAsideStore) -> None:
        self._model = model
        self._store = store
        self._locks = WeakValueDictionary[str | None, asyncio.Lock]()
        self._searches: set[asyncio.Task[list[str]]] = set()

    async def complete(self, messages: Sequence[ChatMessage], *, schema: type[Value] | None = None) -> str:
        """Return the response. Raises `LlmError`.

        A timeout is retried only after the search: repeating a request that always hangs would look like an outage.
        """
        written_at = time.monotonic()
        may_retry = RETRIES_TIMEOUTS.get() and current_cause().priority is not Priority.INTERACTIVE
        messages = _sift(messages, await self._store.list_sentences())
        while True:
            try:
                with bind_variable(RETRIES_TIMEOUTS, False):
                    return await self._model.complete(messages, schema=schema)
            except LlmError as error:
                if sifted := await self._remove_cause(error, messages, written_at):
                    messages = sifted
                elif may_retry and error.context.get("is_timeout"):
                    return await self._model.complete(messages, schema=schema)
                else:
                    raise

    async def stream(self, messages: Sequence[ChatMessage]) -> AsyncGenerator[str]:
        """Yield the response in pieces. One that has begun is not repeated. Raises `LlmError`."""
        written_at = time.monotonic()
        messages = _sift(messages, await self._store.list_sentences())
        has_begun = False
        while True:
            try:
                async with aclosing(self._model.stream(messages)) as pieces:
                    async for piece in pieces:
                        has_begun = True
                        yield piece
                return
            except LlmError as error:
                sifted = await self._remove_cause(error, messages, written_at)
                if has_begun or not sifted:
                    raise
                messages = sifted

    async def try_again(self, sentences: Sequence[str]) -> list[str]:
        """Send each sentence alone, and let those that pass into prompts again. Return the others. Raises LlmError."""
        tester = _PassageTester(self._model, at_once=1)
        refused = []
        for sentence in sentences:
            if await tester.is_accepted([sentence]):
                await self._store.remove(sentence)
            else:
                refused.append(sentence)
        return refused

    async def _remove_cause(
        self, error: LlmError, messages: Sequence[ChatMessage], written_at: float
    ) -> Sequence[ChatMessage] | None:
        """Return a failed request without the sentences at fault, or None if none is.

        The search goes on if the caller's time runs out, so that the next request gains from it.
        """
        if not _may_be_caused_by_text(error):
            return None

        # On a server that answers in turn, a request that hangs makes those beside it time out too.
        tester = _PassageTester(self._model, at_once=1 if is_unanswered(error) else _GROUPS)
        with bind_variable(ABANDONED, None):
            search = asyncio.create_task(self._search(tester, messages, written_at))
        self._searches.add(search)
        search.add_done_callback(self._end_search)

        sifted = _sift(messages, await asyncio.shield(search))
        return None if sifted == messages else sifted

    def _end_search(self, search: asyncio.Task[list[str]]) -> None:
        """Stop tracking a search, and log its failure, for which nobody may be waiting."""
        self._searches.discard(search)
        if not search.cancelled() and (error := search.exception()):
            log.warning("a failed request could not be searched", extra={"error": type(error).__name__})

    async def _search(self, tester: "_PassageTester", messages: Sequence[ChatMessage], written_at: float) -> list[str]:
        """Set aside and return the sentences for which a request has failed. There may be none."""
        await tester.require_answer()

        messages = mask_messages(messages)  # A password that is cut from its label would not be recognised.
        required = _collect_passages(map(mask_text, _REQUIRED.get()))
        passages = _collect_passages(message.content for message in messages if message.role != "system")
        others = [passage for passage in passages if passage not in required]

        scope = current_scope()
        async with self._locks.setdefault(scope.room or scope.twin, asyncio.Lock()):  # A room's twins fail together.
            known = await self._store.list_sentences()
            if any(holds(passage, sentence) for passage in passages for sentence in known):
                return known
            if await tester.is_accepted([*required, *others]):  # It failed by chance, or for its task or size.
                return []

            found = await tester.find_refused(required) or await tester.find_refused(others)
            for sentence in dict.fromkeys(found):
                if any(holds(text, sentence) or text in sentence for text in map(mask_text, _UNSTORED.get())):
                    continue
                log.warning("a sentence that the LLM does not accept is set aside")
                await self._store.add(sentence, time.monotonic() - written_at)
        return found


class _PassageTester:
    """Sends passages on their own, in at most `at_once` requests. It raises `LlmError` if they are not at fault."""

    def __init__(self, model: ChatModel, at_once: int) -> None:
        self._model = model
        self._slots = asyncio.Semaphore(at_once)

    async def find_refused(self, texts: Sequence[str]) -> list[str]:
        """Return the smallest pieces of these texts that fail on their own."""
        groups = batched(texts, math.ceil(len(texts) / _GROUPS)) if texts else ()
        return [piece for pieces in await finish_all(map(self._narrow, groups)) for piece in pieces]

    async def is_accepted(self, texts: Sequence[str]) -> bool:
        """Return whether the provider answers a request that holds only these texts."""
        async with self._slots:
            try:
                await self._send(texts)
            except LlmError as error:
                if not _may_be_caused_by_text(error):
                    raise
                if is_unanswered(error):  # An outage can begin at any time.
                    await self.require_answer()
                return False
        return True

    async def require_answer(self) -> None:
        """Raise `LlmError` unless the provider answers a harmless text."""
        await self._send([PROBE])

    async def _narrow(self, group: Sequence[str]) -> list[str]:
        """Test a group of texts, and then its parts if it fails."""
        if await self.is_accepted(group):
            return []
        if len(group) > 1:
            return await self.find_refused(group)
        return await self.find_refused(split_passage(group[0])) or [group[0]]

    async def _send(self, texts: Sequence[str]) -> None:
        """Make one request with these texts, and drop its answer."""
        instructions = ChatMessage(role="system", content=PASSAGE_TEST)
        with bind_variable(RETRIES_TIMEOUTS, False):
            await self._model.complete([instructions, ChatMessage(role="user", content="\n".join(texts))])


def _may_be_caused_by_text(error: LlmError) -> bool:
    """Return whether a request was refused, or got no answer."""
    return isinstance(error, LlmRefusal) or is_unanswered(error)


def _collect_passages(contents: Iterable[str]) -> list[str]:
    """Return the distinct passages of several messages, in order."""
    return list(dict.fromkeys(passage for content in contents for passage in list_passages(content)))


def _sift(messages: Sequence[ChatMessage], sentences: Sequence[str]) -> Sequence[ChatMessage]:
    """Leave sentences out of all but the instructions. Raises `LlmSetAside` if that touches a required text."""
    if not sentences:
        return list(messages)

    masked = mask_messages(messages)  # as in the search
    sifted = [
        message if message.role == "system" else message.replace(content=leave_out(message.content, sentences))
        for message in masked
    ]

    for text in map(mask_text, filter(None, _REQUIRED.get())):
        for sentence in sentences:
            is_lost_with_it = text in sentence and _shows(masked, text) and not _shows(sifted, text)
            if is_lost_with_it or holds(text, sentence):
                error = LlmSetAside("The LLM's provider refuses some of these words, or never answers them.")
                error.sentence = text if is_lost_with_it else sentence  # The rest may be somebody else's.
                raise error
    return sifted


def _shows(messages: Sequence[ChatMessage], text: str) -> bool:
    """Return whether a request has this text outside its instructions."""
    passages = _collect_passages(message.content for message in messages if message.role != "system")
    return any(text in passage for passage in passages)
