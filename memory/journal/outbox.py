"""The transactional outbox: events that have yet to reach the projections."""

import logging
from collections.abc import Sequence
from itertools import groupby

from memory.journal.events import PROJECTED_KINDS
from memory.journal.rows import parse_stored_event
from memory.journal.uploads import PARALLEL_FILES
from memory.postgres import SQL, Connection, Postgres
from parley.errors import ErrorCode, InvalidEventError
from parley.identity import new_transaction
from parley.journal import StoredEvent
from parley.records import Value
from parley.system.concurrency import Batcher

log = logging.getLogger(__name__)

_MAX_BACKOFF_S = 60.0


class OutboxRow(Value):
    """A pending event with its number of failed attempts. `id` is used to acknowledge it."""

    id: int
    attempts: int
    stored: StoredEvent


class OutboxBatch(Value):
    """The pending rows of one stream, in version order."""

    stream: str
    rows: tuple[OutboxRow, ...]

    @property
    def events(self) -> tuple[StoredEvent, ...]:
        """The rows' events."""
        return tuple(row.stored for row in self.rows)

    @property
    def ids(self) -> tuple[int, ...]:
        """The rows' IDs, for `Outbox.acknowledge`."""
        return tuple(row.id for row in self.rows)


class OutboxLag(Value):
    """How far the projections are behind the journal.

    Attributes:
        rows: The number of pending events.
        oldest_s: How long the oldest has waited.
        attempts: The highest number of failed attempts.
        last_error: The error of the event with the most attempts.
    """

    rows: int
    oldest_s: float
    attempts: int
    last_error: str | None

    @property
    def error_code(self) -> ErrorCode | None:
        """The code that `last_error` starts with. Unlike the message, it holds no personal data."""
        return next((code for code in ErrorCode if (self.last_error or "").startswith(code)), None)


class Outbox:
    """Delivers events at least once and in stream order. All methods raise `SyncError` if Postgres fails."""

    def __init__(self, postgres: Postgres) -> None:
        self._postgres = postgres
        self._acknowledge = Batcher(self._delete)

    async def fetch_pending(
        self, limit: int = 500, exclude: Sequence[str] = (), answer_wait_s: float = 0.0
    ) -> list[OutboxBatch]:
        """Return due rows grouped by stream, oldest first. A failed row holds back the rest of its stream.

        Args:
            limit: The maximum number of rows in all batches together.
            exclude: Streams to skip.
            answer_wait_s: How long a chat message waits for the next event of its stream, which is usually its answer.
        """
        due = await self._postgres.fetch_all("pending", limit=limit, but=list(exclude), answer_wait_s=answer_wait_s)
        rows: list[OutboxRow] = []
        held_back: set[str] = set()
        for id, attempts, stream, *columns in due:
            if stream in held_back:
                continue
            try:
                rows.append(OutboxRow(id=id, attempts=attempts, stored=parse_stored_event([stream, *columns])))
            except InvalidEventError as error:  # It must not stop the other streams.
                log.warning("%s; its stream stays in the outbox", error)
                held_back.add(stream)
                await self.record_failure(id, f"{error.code}: {error}")

        rows.sort(key=lambda row: (row.stored.stream, row.stored.version))
        batches = [
            OutboxBatch(stream=stream, rows=tuple(group))
            for stream, group in groupby(rows, lambda row: row.stored.stream)
        ]
        return sorted(batches, key=lambda batch: batch.rows[0].id)

    async def list_gathering(self, longest_s: float) -> list[str]:
        """List the streams that an upload of many files is still adding to, so that waiting gives a larger batch.

        A stream is left out as soon as it has any other pending event, or one that has waited for `longest_s`.
        """
        rows = await self._postgres.fetch_all("gathering_streams", few_files=PARALLEL_FILES, longest_s=longest_s)
        return [stream for (stream,) in rows]

    async def acknowledge(self, ids: Sequence[int]) -> None:
        """Delete rows whose events have been projected."""
        await self._acknowledge(ids)

    async def acknowledge_texts(self, stream: str, up_to: int) -> None:
        """Delete the rows of a twin's imported texts and their names up to a version. Only that twin needs them."""
        await self._postgres.execute("outbox_texts_done", stream=stream, up_to=up_to)

    async def _delete(self, calls: Sequence[Sequence[int]]) -> list[None]:
        """Delete the rows that several callers have acknowledged, in one statement."""
        await self._postgres.execute("outbox_done", ids=[id for ids in calls for id in ids])
        return [None] * len(calls)

    async def record_failure(self, id: int, error: str) -> None:
        """Count a failed attempt and delay the row by 1, 2, 4 ... seconds, up to a minute."""
        # Vendor messages may hold anything; Postgres stores no NUL.
        error = error.replace("\x00", "")[:2000]
        await self._postgres.execute("outbox_failed", id=id, error=error, longest_s=_MAX_BACKOFF_S)

    async def count_pending(self, stream: str, up_to: int) -> int:
        """Count a stream's unprojected events up to and including the version `up_to`."""
        return await self._postgres.fetch_value("outbox_waiting", stream=stream, up_to=up_to) or 0

    async def measure_lag(self) -> OutboxLag:
        """Measure the backlog over all streams."""
        rows, oldest_s, attempts, last_error = await self._postgres.fetch_one("outbox_lag") or (0, 0.0, 0, None)
        return OutboxLag(rows=rows, oldest_s=oldest_s, attempts=attempts or 0, last_error=last_error)

    async def repeat_amendment(self, project: str) -> None:
        """Queue one entry of a project's ledger again, so that the projector repairs the facts of its plan."""
        await self._postgres.execute("outbox_repeat_amendment", project=project)

    async def refill(self, prefix: str = "") -> int:
        """Queue all projected events of the streams under `prefix` for a rebuild, and return their number.

        Pending rows are replaced too, to keep each stream in order.
        """
        parameters = {"prefix": prefix, "kinds": sorted(PROJECTED_KINDS), "transaction_id": new_transaction()}

        async def work(connection: Connection) -> int:
            await connection.execute(SQL["outbox_clear"], parameters)
            return (await connection.execute(SQL["outbox_refill"], parameters)).rowcount

        return await self._postgres.run(work)
