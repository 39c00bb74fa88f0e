"""The job that drains a person's queue, one batch per step: their messages first, then their files, newest first.

A batch that fails is halved until the texts at fault are found. Those become a dead letter, and count as unread.
"""

import asyncio
import logging
import time
from collections import deque
from collections.abc import Awaitable, Callable, Sequence
from functools import partial

from actors.directory import TwinHandle
from actors.twin_memory import TwinMemory
from ingestion.extraction.llm import MAX_BATCH_CHARS, MAX_HISTORY_BATCH_CHARS
from memory.text_queue.store import READ_TEXT_TASK, QueuedText, TextQueue
from parley.errors import LlmError, LlmUnavailable, is_outage
from parley.log import bind_scope
from parley.ports import ChatModel
from parley.profile.unread import MAX_LISTED_FAILURES
from serving.composition import Adapters
from serving.text_queue.files import FileReader, group_by_file

log = logging.getLogger(__name__)

MAX_FAILURES_IN_A_ROW = 15
"""A batch, its halves, quarters and eighths. If all fail, the fault is not that of a few texts."""
_OFFLINE_BATCH_CHARS = 500_000
_LINGER_S = 0.2  # for a further upload
_MAX_GATHER_S = 3.0  # for files that are still being parsed

type Batch = Sequence[QueuedText]


class QueueReader:
    """Reads one person's queue with `model`, or offline if the server has none.

    Its methods are safe to repeat. They raise `LlmUnavailable`, or another `TwinError` if a store is down or the text
    changed while it was being read. The text then goes on waiting.
    """

    def __init__(self, adapters: Adapters, person: str, model: ChatModel | None) -> None:
        self._adapters, self._person, self._model = adapters, person, model
        self._queue = TextQueue(adapters.postgres, person)

    async def read_messages(self, twin: TwinHandle) -> bool:
        """Have the person's twin read a batch of messages. Return whether there was one."""

        async def read(batch: Batch) -> None:
            ids = [each.id for each in batch]
            await twin.call(TwinMemory.read_messages, ids)
            await self._queue.mark(ids, None)

        async def set_aside(batch: Batch) -> None:
            ids = [each.id for each in batch]
            await twin.call(TwinMemory.set_messages_aside, ids)
            await self._queue.mark(ids, "failed")

        batch = await self._queue.list_messages()
        if batch:
            await self._read_batch(batch, read, set_aside)
        return bool(batch)

    async def read_files(self, twin: TwinHandle | None = None) -> bool:
        """Read a batch of imported text. An LLM needs the `twin`, for its entries. Return whether there was one."""
        if self._model:
            await self._wait_for_further_files()
            batch = await self._queue.list_file_texts(MAX_BATCH_CHARS, MAX_HISTORY_BATCH_CHARS)
        else:
            await self._queue.move("again", "offline")
            batch = await self._queue.list_file_texts(_OFFLINE_BATCH_CHARS, _OFFLINE_BATCH_CHARS)
        if not batch:
            await self._queue.requeue_files_to_share()
            return False
        files = FileReader(self._adapters, await self._adapters.registry.get_person(self._person), self._model)
        await self._read_batch(batch, partial(files.read, twin), files.set_aside)
        return True

    async def _wait_for_further_files(self) -> None:
        """Small files share a request, and so the tokens of its instructions."""
        deadline = time.monotonic() + _MAX_GATHER_S
        while time.monotonic() < deadline:
            waiting = await self._queue.measure("waiting")
            if not 0 < sum(each.chars for each in waiting.values()) < MAX_BATCH_CHARS:
                return
            await asyncio.sleep(_LINGER_S)
            if not await self._adapters.documents.count_unread_files(self._person):
                return

    async def _read_batch(
        self, batch: Batch, read: Callable[[Batch], Awaitable[None]], set_aside: Callable[[Batch], Awaitable[None]]
    ) -> None:
        parts, failed = deque([batch]), list[QueuedText]()
        failures_in_a_row, reason = 0, ""
        while parts and failures_in_a_row < MAX_FAILURES_IN_A_ROW:
            part = parts.popleft()
            failure = await self._attempt(read(part))
            if failure is None:
                failures_in_a_row = 0
                continue
            failures_in_a_row, reason = failures_in_a_row + 1, failure
            if middle := len(part) // 2:
                parts += (part[:middle], part[middle:])
            else:
                failed += part
        for part in parts:
            failed += part
        for texts in group_by_file(failed):
            await self._write_dead_letter(texts[0], reason)
            await set_aside(texts)
            if len(failed) == len(batch) and len(texts) > MAX_LISTED_FAILURES:  # The rest would fare no better.
                await self._queue.set_file_aside(texts[0])
        await self._queue.report_delay(None)
        await self._queue.schedule()

    async def _attempt(self, reading: Awaitable[None]) -> str | None:
        """Return why the reading has failed for good, if it has."""
        try:
            with bind_scope(twin=self._person):
                await reading
        except LlmUnavailable as error:
            await self._queue.report_delay(f"Waiting for the LLM. {error} The file can already be searched.")
            raise
        except LlmError as error:
            return str(error)
        except Exception as error:
            if is_outage(error):
                raise
            log.error("a text cannot be read or stored", extra={"twin": self._person, "error": type(error).__name__})
            return "The text could not be read, because of an internal error."
        return None

    async def _write_dead_letter(self, text: QueuedText, reason: str) -> None:
        """Each file has one, and all messages share one."""
        file = await self._queue.find_file(text.id)
        place = {"upload": file.upload, "place": file.place} if file else {}
        await self._adapters.documents.dead_letter_job(
            READ_TEXT_TASK,
            {"person": self._person} | place,
            person=self._person,
            source=file.source if file else "messages",
            name=file.name if file else "Messages",
            code="unread",
            reason=reason,
            attempts=1,
        )
