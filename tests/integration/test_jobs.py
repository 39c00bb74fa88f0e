"""The job queue on a real Postgres: ordering, retries, recovery and deduplication."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from contextlib import asynccontextmanager
from datetime import UTC, datetime, timedelta

import pytest

from memory.jobs import JobHandler, JobRunner, NewJob, QueuedJob, RetryJob, count_jobs, enqueue
from memory.journal.connections import POLL_TASK, ConnectionKey
from memory.journal.entity_progress import EXTRACT_ENTITIES_TASK, build_entity_job
from memory.journal.uploads import READ_FILE_TASK, FileKey
from memory.postgres import Connection, Postgres
from parley.testing.waiting import PATIENCE_S
from tests.stores_fixtures import get_conninfo

pytestmark = pytest.mark.core


async def queue(postgres: Postgres, *jobs: NewJob) -> None:
    async def work(connection: Connection) -> None:
        await enqueue(connection, jobs)

    await postgres.run(work)


@asynccontextmanager
async def run_queue(
    postgres: Postgres, handlers: dict[str, JobHandler], concurrency: int = 2, **periodic: str
) -> AsyncIterator[JobRunner]:
    runner = JobRunner(await get_conninfo(postgres), handlers, concurrency, periodic)
    task = asyncio.create_task(runner.run())
    try:
        yield runner
    finally:
        runner.stop()
        await asyncio.wait_for(task, PATIENCE_S)


async def wait_until(condition: Callable[[], bool | Awaitable[bool]]) -> None:
    async with asyncio.timeout(PATIENCE_S):
        while True:
            found = condition()
            if await found if isinstance(found, Awaitable) else found:
                return
            await asyncio.sleep(0.02)


async def test_job_runs_with_its_arguments(postgres: Postgres) -> None:
    calls: list[QueuedJob] = []

    async def handle(job: QueuedJob) -> None:
        calls.append(job)

    async with run_queue(postgres, {"greet": handle}):
        await queue(postgres, NewJob(task="greet", args={"name": "ö", "n": 3}))
        await wait_until(lambda: len(calls) == 1)
    assert (calls[0].task, calls[0].args, calls[0].attempts) == ("greet", {"name": "ö", "n": 3}, 0)
    counts = await postgres.run(count_jobs)
    assert (counts.waiting, counts.running) == (0, 0)


async def test_files_run_before_older_polls(postgres: Postgres) -> None:
    tasks: list[str] = []

    async def handle(job: QueuedJob) -> None:
        tasks.append(job.task)

    site = ConnectionKey(person="ana", kind="website", name="https://ana.example")
    await queue(postgres, build_entity_job("ana"), site.job, FileKey(upload="u", place=0).job)
    async with run_queue(
        postgres, dict.fromkeys((EXTRACT_ENTITIES_TASK, POLL_TASK, READ_FILE_TASK), handle), concurrency=1
    ):
        await wait_until(lambda: len(tasks) == 3)
    assert tasks == [READ_FILE_TASK, POLL_TASK, EXTRACT_ENTITIES_TASK]


async def test_retries_count_attempts(postgres: Postgres) -> None:
    attempts: list[int] = []

    async def handle(job: QueuedJob) -> None:
        attempts.append(job.attempts)
        if job.attempts < 2:
            raise RetryJob("not yet", 0.01)

    async with run_queue(postgres, {"stubborn": handle}):
        await queue(postgres, NewJob(task="stubborn"))
        await wait_until(lambda: len(attempts) == 3)
    assert attempts == [0, 1, 2]


async def test_missed_periodic_job_runs_once(postgres: Postgres) -> None:
    calls: list[str] = []

    async def handle(job: QueuedJob) -> None:
        calls.append(job.task)

    long_ago = datetime.now(UTC) - timedelta(hours=5)
    nightly = f"{long_ago.minute} {long_ago.hour} * * *"
    async with run_queue(postgres, {"tidy": handle}, tidy=nightly):
        await wait_until(lambda: calls == ["tidy"])
    async with run_queue(postgres, {"tidy": handle, "last": handle}, tidy=nightly):
        await queue(postgres, NewJob(task="last"))
        await wait_until(lambda: "last" in calls)
    assert calls == ["tidy", "last"]


async def test_concurrency_limit(postgres: Postgres) -> None:
    active: list[int] = [0]
    peak: list[int] = [0]
    done: list[QueuedJob] = []
    gate = asyncio.Event()

    async def handle(job: QueuedJob) -> None:
        active[0] += 1
        peak[0] = max(peak[0], active[0])
        await gate.wait()
        active[0] -= 1
        done.append(job)

    async with run_queue(postgres, {"slow": handle}, concurrency=3):
        await queue(postgres, *(NewJob(task="slow") for _ in range(8)))
        await wait_until(lambda: active[0] == 3)

        async def waits() -> bool:
            counts = await postgres.run(count_jobs)
            return (counts.waiting, counts.running) == (5, 3)

        await wait_until(waits)
        gate.set()
        await wait_until(lambda: len(done) == 8)
    assert peak[0] == 3


async def test_interrupted_job_is_recovered(postgres: Postgres) -> None:
    ended: list[QueuedJob] = []

    async def works(job: QueuedJob) -> None:
        ended.append(job)

    await queue(postgres, NewJob(task="left", args={"n": 1}))

    async def mark_running(connection: Connection) -> None:
        """Leave the job as a killed runner would."""
        await connection.execute("UPDATE procrastinate_jobs SET status = 'doing' WHERE task_name = 'left'")

    await postgres.run(mark_running)
    async with run_queue(postgres, {"left": works}):
        await wait_until(lambda: len(ended) == 1)
    assert (ended[0].args, ended[0].attempts) == ({"n": 1}, 1)


async def test_retry_beside_a_waiting_duplicate(postgres: Postgres) -> None:
    calls: list[tuple[int, int]] = []
    name = NewJob(task="twin", lock="twin", dedupe_key="twin")

    async def handle(job: QueuedJob) -> None:
        calls.append((job.id, job.attempts))
        if len(calls) == 1:
            await queue(postgres, name)
            raise RetryJob("not yet", 0.01)

    await queue(postgres, name)
    async with run_queue(postgres, {"twin": handle}):
        await wait_until(lambda: len(calls) == 3)
    assert sorted(attempts for _, attempts in calls) == [0, 0, 1]
    assert len({id for id, _ in calls}) == 2


async def test_recovery_beside_a_waiting_duplicate(postgres: Postgres) -> None:
    calls: list[int] = []
    name = NewJob(task="pair", lock="pair", dedupe_key="pair")

    async def handle(job: QueuedJob) -> None:
        calls.append(job.attempts)

    async def mark_running(connection: Connection) -> None:
        await connection.execute("UPDATE procrastinate_jobs SET status = 'doing' WHERE task_name = 'pair'")

    await queue(postgres, name)
    await postgres.run(mark_running)
    await queue(postgres, name)
    async with run_queue(postgres, {"pair": handle}):
        await wait_until(lambda: len(calls) == 2)
    assert sorted(calls) == [0, 1]


async def test_concurrent_enqueues_are_deduplicated(postgres: Postgres) -> None:
    name = NewJob(task="both", dedupe_key="both")
    await asyncio.gather(*(queue(postgres, name) for _ in range(8)))
    assert (await postgres.run(count_jobs)).waiting == 1


async def test_duplicate_job_runs_once(postgres: Postgres) -> None:
    calls: list[QueuedJob] = []

    async def handle(job: QueuedJob) -> None:
        calls.append(job)

    duplicates: Sequence[NewJob] = [NewJob(task="single", dedupe_key="single")] * 2
    for job in duplicates:
        await queue(postgres, job)
    async with run_queue(postgres, {"single": handle}):
        await wait_until(lambda: len(calls) == 1)

        async def empty() -> bool:
            return (await postgres.run(count_jobs)).waiting == 0

        await wait_until(empty)
    assert len(calls) == 1


async def test_rolled_back_job_is_not_enqueued(postgres: Postgres) -> None:
    async def work(connection: Connection) -> None:
        await enqueue(connection, [NewJob(task="never")])
        raise ValueError("the commit fails")

    with pytest.raises(ValueError, match="the commit fails"):
        await postgres.run(work)
    assert (await postgres.run(count_jobs)).waiting == 0
