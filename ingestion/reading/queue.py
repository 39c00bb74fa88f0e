"""Drain a person's queue of texts, step by step: their messages first, then their files, newest first.

A step reads several batches at once, and journals each as soon as it is answered. Other steps consolidate
the entries: now and then during a large import, and at the end of any.

The extractor finds the sentences on which the LLM fails. Their texts are set aside with a dead letter, and so is a
whole batch if the LLM fails on any text at all.
"""

import asyncio
import logging
import time
from collections.abc import Awaitable, Callable, Sequence
from functools import partial

from ingestion.extraction.llm import MAX_BATCH_CHARS, PARALLEL_BATCHES
from ingestion.ports import ReadingTwin
from ingestion.reading.files import BAD_PASSAGE, Batch, FileReader, ListKnown, write_dead_letters
from ingestion.steps.stores import IngestionStores
from memory.journal.text_queue import QueuedFile, QueuedText, TextState
from parley.errors import LlmError, LlmOverBudget, LlmUnavailable, is_outage
from parley.iterables import group_by
from parley.profile.extraction import PreferenceExtractor
from parley.system.concurrency import finish_all
from parley.system.log import bind_scope

log = logging.getLogger(__name__)

_INTERNAL_ERROR = "The text could not be read, because of an internal error."
_SLOW_STEP_S = 10.0  # after which further small uploads do not wait for it
_LINGER_S = 0.2  # for a further upload
_MAX_GATHER_S = 10.0  # for files that are still being parsed


def group_by_file(texts: Sequence[QueuedText]) -> list[list[QueuedText]]:
    """Group texts by their file, in order. All messages form one group."""
    return list(group_by(texts, lambda text: text.sha256).values())


def pack_batches(texts: Sequence[QueuedText], max_chars: int) -> list[Batch]:
    """Pack texts in order into batches of up to `max_chars`, each of one source and one state.

    Sources are released to different projects, so a wording must not draw on another.
    """
    batches: list[Batch] = []
    latest: dict[tuple[str, TextState], list[QueuedText]] = {}
    room: dict[tuple[str, TextState], int] = {}
    for text in texts:
        kind = (text.source, text.state)
        if kind not in latest or text.chars > room[kind]:
            latest[kind] = []
            room[kind] = max_chars
            batches.append(latest[kind])
        latest[kind].append(text)
        room[kind] -= text.chars
    return batches


class QueueReader:
    """Reads one person's queue with an `extractor`.

    Its methods are safe to repeat. They raise `LlmUnavailable`, or another `ServerError` if a store is down or the text
    changed while it was being read. The text then goes on waiting.
    """

    def __init__(self, stores: IngestionStores, person: str, extractor: PreferenceExtractor) -> None:
        self._stores = stores
        self._person = person
        self._extractor = extractor
        self._queue = stores.open_queue(person)

    async def read_messages(self, twin: ReadingTwin) -> bool:
        """Have the person's twin extract entries from a batch of waiting messages. Return whether there was one."""

        async def read(batch: Batch) -> None:
            """Have the twin read these messages, and take those off the queue that it does not set aside."""
            ids = [text.id for text in batch]
            failed = await twin.read_messages(ids)
            await write_dead_letters(
                self._stores, self._person, [text for text in batch if text.id in failed], BAD_PASSAGE
            )
            await self._queue.mark(failed, "failed")
            await self._queue.mark(set(ids).difference(failed), None)

        batch = await self._queue.list_messages()
        if batch:
            await self._read_batch(batch, read, twin)
            await self._end_step()
        return bool(batch)

    async def read_files(self, twin: ReadingTwin) -> bool:
        """Consolidate entries if that is due, or else read batches of imported text. Return whether it did either.

        Once no text is left, the files that wait to be shared are queued again.
        """
        await self._wait_for_further_files()
        batches = await self.list_batches()

        next_text = batches[0][0] if batches else None
        if not batches:
            await self._queue.requeue_files_to_share()
        if await self._consolidate(twin, next_text):
            return True
        if not batches:
            return False

        await self.read_batches(batches, twin.list_adjusted_entries)
        await self._end_step()
        return True

    async def list_batches(self) -> list[Batch]:
        """List the next batches of imported text, as many as are read at once."""
        due = await self._queue.list_file_texts(PARALLEL_BATCHES * MAX_BATCH_CHARS)
        return pack_batches(due, MAX_BATCH_CHARS)[:PARALLEL_BATCHES]

    async def read_batches(self, batches: Sequence[Batch], list_known: ListKnown) -> None:
        """Read batches of imported text at once, and set aside those that cannot be read."""
        files = FileReader(self._stores, await self._stores.registry.get_person(self._person), self._extractor)
        read = partial(self._read_batch, read=partial(files.read, list_known))
        reading = asyncio.create_task(finish_all(map(read, batches)))
        await finish_all([reading, self._read_small_uploads_beside(reading, batches, read)])

    async def _read_small_uploads_beside(
        self, reading: asyncio.Task[list[None]], batches: Sequence[Batch], read: Callable[[Batch], Awaitable[None]]
    ) -> None:
        """Read other small uploads while an LLM is still `reading` these batches.

        Finding a sentence that hangs takes several timeouts, and the person's next file may state an allergy.
        """
        taken = {text.id for batch in batches for text in batch}
        while True:
            await asyncio.wait([reading], timeout=_SLOW_STEP_S)
            if reading.done():
                return

            due = await self._queue.list_file_texts(PARALLEL_BATCHES * MAX_BATCH_CHARS)
            small = [text for text in due if text.state == "waiting" and not text.is_of_large_import]
            if further := pack_batches([text for text in small if text.id not in taken], MAX_BATCH_CHARS):
                await read(further[0])

    async def _end_step(self) -> None:
        """Show that the files no longer wait for the LLM, and schedule the next step."""
        await self._queue.report_delay(None)
        await self._queue.schedule()

    async def _consolidate(self, twin: ReadingTwin, next_text: QueuedText | None) -> bool:
        """Have the twin take a step of consolidation, and return whether one was due.

        A small upload is read and consolidated without waiting for a large one, and no upload waits for second
        readings. The newest upload that waits for the step shows its cost and any caution.
        """
        files = await self._queue.list_unconsolidated()
        if files and not await twin.count_held_entries():
            await self._queue.mark_consolidated()
            files = []

        if next_text is None:
            more_to_come = False
        elif next_text.state == "again":
            more_to_come = not files
        elif next_text.is_of_large_import:
            more_to_come = not await self._queue.has_small_unconsolidated()
        else:
            return False

        transaction = files[-1].transaction_id if files else None
        step = twin.consolidate_next(transaction, more_to_come=more_to_come)
        result = await self._report_outage(step)
        if result == "idle":
            if files and not more_to_come:  # Their entries have just been forgotten, or the LLM removed.
                await self._report_not_compared(files)
                await self._queue.mark_consolidated()
            return False

        if result == "postponed":
            await self._report_not_compared(files)
        await self._end_step()
        return True

    async def _report_not_compared(self, files: Sequence[QueuedFile]) -> None:
        """Tell the person, on the newest of these files if any, that some entries stay unspoken for now."""
        if files:
            await self._stores.documents.report_cautions(files[-1], frozenset({"not_compared"}))

    async def _report_outage[R](self, work: Awaitable[R]) -> R:
        """Await work. If it raises `LlmUnavailable`, also show on the unfinished files why they wait."""
        try:
            return await work
        except LlmUnavailable as error:
            wait = "Reading is paused." if isinstance(error, LlmOverBudget) else "Waiting for the LLM."
            await self._queue.report_delay(f"{wait} {error} The file can already be searched.")
            raise

    async def _wait_for_further_files(self) -> None:
        """Wait a few seconds for files that are still being parsed.

        Small files then share a request, and large ones have the CPU until they can be searched.
        """
        waiting = sum((await self._queue.measure("waiting")).values())
        if 0 < waiting < MAX_BATCH_CHARS:  # The next upload may be about to arrive.
            await asyncio.sleep(_LINGER_S)

        deadline = time.monotonic() + _MAX_GATHER_S
        while waiting and time.monotonic() < deadline and await self._stores.documents.count_unread_files(self._person):
            await asyncio.sleep(_LINGER_S)

    async def _read_batch(
        self, batch: Batch, read: Callable[[Batch], Awaitable[None]], twin: ReadingTwin | None = None
    ) -> None:
        """Read a batch, or set all of it aside if the LLM fails whatever the words. An outage is raised."""
        try:
            with bind_scope(twin=self._person):
                await self._report_outage(read(batch))
        except LlmUnavailable:
            raise
        except LlmError as error:
            await self._set_aside(twin, batch, str(error))
            for texts in group_by_file(batch):
                await self._queue.set_file_aside(texts[0])  # The rest would fare no better.
        except Exception as error:
            if is_outage(error):
                raise
            log.error("a text cannot be read or stored", extra={"twin": self._person, "error": type(error).__name__})
            parts = group_by_file(batch) if batch[0].sha256 else [[message] for message in batch]
            if len(parts) > 1:  # That confines a bug to the file or message that triggers it.
                for part in parts:
                    await self._read_batch(part, read, twin)
            else:
                await self._set_aside(twin, batch, _INTERNAL_ERROR)

    async def _set_aside(self, twin: ReadingTwin | None, batch: Batch, reason: str) -> None:
        """Mark texts as failed, with a dead letter by which they can be tried again. Messages need their `twin`."""
        await write_dead_letters(self._stores, self._person, batch, reason)
        ids = [text.id for text in batch]
        if twin:
            await twin.set_messages_aside(ids)
        await self._queue.mark(ids, "failed")
