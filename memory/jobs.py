"""The durable job queue, on procrastinate.

A job is enqueued in its caller's transaction, so it commits together with its data. One runner per deployment fetches
jobs and recovers those of a killed predecessor. Jobs can therefore run twice and must be idempotent.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Mapping, Sequence
from datetime import UTC, datetime, timedelta
from importlib.metadata import distribution
from pathlib import Path
from typing import Any, override

from psycopg import AsyncConnection
from pydantic import Field

from parley.records import Value

log = logging.getLogger(__name__)

QUEUE = "parley"
POLL_S = 1.0  # how long a job may wait when its NOTIFY was lost
_GRACE_S = 5.0
_MAX_CATCH_UP_S = 31 * 86_400.0  # periodic runs that were missed longer ago are skipped


class NewJob(Value):
    """A job to enqueue.

    Attributes:
        task: The name of its handler.
        args: JSON arguments for the handler.
        lock: Jobs with the same lock run one after another.
        dedupe_key: At most one job with this key waits at a time.
        at: The earliest start; None for now.
        priority: Higher priorities run first.
    """

    task: str
    args: dict[str, Any] = Field(default_factory=dict)
    lock: str | None = None
    dedupe_key: str | None = None
    at: datetime | None = None
    priority: int = 0


class QueuedJob(NewJob):
    """A running job. `attempts` counts the earlier attempts."""

    id: int
    attempts: int


class RetryJob(Exception):
    """Raised by a handler to run its job again in `after_s` seconds."""

    def __init__(self, reason: str, after_s: float) -> None:
        super().__init__(reason)
        self.after_s = after_s


JobHandler = Callable[[QueuedJob], Awaitable[None]]


async def enqueue(connection: AsyncConnection[Any], jobs: Sequence[NewJob]) -> None:
    """Enqueue jobs in the caller's transaction, skipping those whose `dedupe_key` is already waiting.

    Raises:
        psycopg.Error: The database failed.
    """
    from procrastinate import PsycopgConnector
    from procrastinate.exceptions import ProcrastinateException
    from procrastinate.jobs import Job as Row
    from procrastinate.manager import JobManager

    waiting = await _lock_waiting_keys(connection, sorted({job.dedupe_key for job in jobs if job.dedupe_key}))
    rows = [
        Row(
            id=None,
            queue=QUEUE,
            lock=job.lock,
            queueing_lock=job.dedupe_key,
            task_name=job.task,
            task_kwargs=job.args,
            scheduled_at=job.at,
            priority=job.priority,
        )
        for job in jobs
        if job.dedupe_key not in waiting
    ]
    if not rows:
        return

    try:
        await JobManager(PsycopgConnector()).batch_defer_jobs_async(jobs=rows, connection=connection)
    except ProcrastinateException as error:  # callers handle psycopg's errors, not procrastinate's
        raise error.__cause__ or error from error


async def _lock_waiting_keys(connection: AsyncConnection[Any], keys: list[str]) -> set[str]:
    """Lock deduplication keys until the transaction ends, and return those that have a waiting job."""
    if not keys:
        return set()

    await connection.execute(
        "SELECT pg_advisory_xact_lock(hashtextextended(name, 0)) FROM unnest(%s::text[]) AS name", [keys]
    )
    cursor = await connection.execute(
        "SELECT queueing_lock FROM procrastinate_jobs WHERE status = 'todo' AND queueing_lock = ANY(%s)", [keys]
    )
    return {row[0] for row in await cursor.fetchall()}


async def expedite_job(connection: AsyncConnection[Any], dedupe_key: str) -> None:
    """Make the scheduled job with this key, if any, due now. Runs in the caller's transaction."""
    await connection.execute(
        "UPDATE procrastinate_jobs SET scheduled_at = now() "
        "WHERE status = 'todo' AND queueing_lock = %s AND scheduled_at > now()",
        [dedupe_key],
    )


class JobCounts(Value):
    """The numbers of jobs that are due (`waiting`), scheduled for `later`, and `running`."""

    waiting: int
    later: int
    running: int


COUNT_JOBS = """
SELECT count(*) FILTER (WHERE status = 'todo' AND (scheduled_at IS NULL OR scheduled_at <= now())),
       count(*) FILTER (WHERE status = 'todo' AND scheduled_at > now()),
       count(*) FILTER (WHERE status = 'doing')
FROM procrastinate_jobs
"""


async def count_jobs(connection: AsyncConnection[Any]) -> JobCounts:
    """Count unfinished jobs by state."""
    cursor = await connection.execute(COUNT_JOBS)
    [(waiting, later, running)] = await cursor.fetchall()
    return JobCounts(waiting=waiting, later=later, running=running)


_CLEAR_DEDUPE_KEYS = "UPDATE procrastinate_jobs SET queueing_lock = NULL WHERE status = 'doing'"
"""A running job gives up its key, so that its retry cannot collide with a job enqueued in the meantime."""


class JobRunner:
    """Fetches jobs and runs their handlers.

    A handler raises `RetryJob` to be retried. Any other error ends the job, so handlers record their own dead letters.

    Args:
        conninfo: The database of the queue.
        handlers: The handler for each task name.
        concurrency: The maximum number of running jobs.
        periodic: Cron expressions (UTC) by task name. Each tick runs once, and the latest missed tick is caught up.
    """

    def __init__(
        self,
        conninfo: str,
        handlers: Mapping[str, JobHandler],
        concurrency: int,
        periodic: Mapping[str, str] | None = None,
    ) -> None:
        import procrastinate

        # After a Postgres crash, this timeout delays the runner's exit and so its successor's start.
        self._connector = procrastinate.PsycopgConnector(conninfo=conninfo, min_size=1, max_size=4, timeout=5)
        self._app = procrastinate.App(connector=self._connector, periodic_defaults={"max_delay": _MAX_CATCH_UP_S})
        self._concurrency = concurrency
        self._worker: Any = None
        self._stopped = False

        for name, handler in handlers.items():
            self._register(name, handler, (periodic or {}).get(name))

    def _register(self, name: str, handler: JobHandler, cron: str | None) -> None:
        """Register a handler as a task of procrastinate, and schedule it if it has a `cron` expression."""

        async def run(context: Any, **args: Any) -> None:
            """Free the job's deduplication key, and pass the job to its handler."""
            job = context.job
            if job.queueing_lock is not None:
                await self._connector.execute_query_async(_CLEAR_DEDUPE_KEYS + " AND id = %(id)s", id=job.id)
            args.pop("timestamp", None)  # a periodic job's scheduled time
            queued = NewJob(task=name, args=args, lock=job.lock, dedupe_key=job.queueing_lock, priority=job.priority)
            await handler(QueuedJob(**dict(queued), id=job.id, attempts=job.attempts))

        task = self._app.task(name=name, queue=QUEUE, pass_context=True, retry=_create_retry_strategy())(run)
        if cron is not None:
            self._app.periodic(cron=cron, periodic_id=name, queue=QUEUE)(task)  # pyrefly: ignore[bad-argument-type]

    async def run(self) -> None:
        """Recover interrupted jobs, then process the queue until `stop` or the loss of the database."""
        from procrastinate.worker import Worker

        async with self._app.open_async():
            await self._recover_jobs()
            if self._stopped:
                return

            self._worker = Worker(
                self._app,
                queues=[QUEUE],
                concurrency=self._concurrency,
                install_signal_handlers=False,
                fetch_job_polling_interval=POLL_S,
                delete_jobs="successful",
                shutdown_graceful_timeout=_GRACE_S,
            )
            await self._worker.run()

    def stop(self) -> None:
        """Stop fetching jobs. Running ones that do not finish soon are cancelled and queued again."""
        self._stopped = True
        if self._worker is not None:
            self._worker.stop()

    async def _recover_jobs(self) -> None:
        """Requeue all running jobs. The caller holds the runner's lock, so their runner is dead."""
        manager = self._app.job_manager
        await self._connector.execute_query_async(_CLEAR_DEDUPE_KEYS)
        rows = await self._connector.execute_query_all_async(
            "SELECT id FROM procrastinate_jobs WHERE status = 'doing' ORDER BY id"
        )
        for row in rows:
            log.info("Recovering an interrupted job", extra={"job": row["id"]})
            await manager.retry_job_by_id_async(row["id"], retry_at=datetime.now(UTC))  # noqa: TID251  the queue's own time


def _create_retry_strategy() -> Any:
    """Create the strategy that retries only cancelled jobs, and those whose handler raised `RetryJob`."""
    from procrastinate import BaseRetryStrategy, RetryDecision

    class RetryOnRequest(BaseRetryStrategy):
        @override
        def get_retry_decision(self, *, exception: BaseException, job: Any) -> Any:
            """Retry a cancelled job at once, and a `RetryJob` after its delay. None ends any other failed job."""
            if isinstance(exception, asyncio.CancelledError):
                return RetryDecision()
            if not isinstance(exception, RetryJob):
                return None
            at = datetime.now(UTC) + timedelta(seconds=exception.after_s)  # noqa: TID251  the queue's own time
            return RetryDecision(retry_at=at)

    return RetryOnRequest()


async def migrate_queue(connection: AsyncConnection[Any]) -> None:
    """Apply procrastinate's own migrations in the caller's transaction."""
    sql_folder = Path(str(distribution("procrastinate").locate_file("procrastinate/sql")))  # without importing it
    await connection.execute("CREATE TABLE IF NOT EXISTS queue_migration (name text PRIMARY KEY)")
    cursor = await connection.execute("SELECT name FROM queue_migration")
    rows = await cursor.fetchall()
    applied = {name for (name,) in rows}

    if not applied:
        await connection.execute((sql_folder / "schema.sql").read_bytes())
    for file in sorted((sql_folder / "migrations").glob("*.sql")):
        if file.name not in applied:
            if applied:  # A transaction cannot build an index concurrently, and no job runs during an upgrade.
                await connection.execute(file.read_bytes().replace(b"INDEX CONCURRENTLY", b"INDEX"))
            await connection.execute("INSERT INTO queue_migration VALUES (%s)", [file.name])
