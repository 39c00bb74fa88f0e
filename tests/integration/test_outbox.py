"""The outbox: ordered, at-least-once delivery with backoff."""

from collections.abc import Sequence
from datetime import UTC, datetime
from itertools import count

import pytest

from memory.journal.events import PostgresJournal
from memory.journal.outbox import Outbox, OutboxBatch
from memory.postgres import Connection, Postgres
from parley.events.base import Erased
from parley.journal import NewEvent
from tests.fakes.events import make_chunk

pytestmark = pytest.mark.core

_numbers = count()


@pytest.fixture
def outbox(postgres: Postgres) -> Outbox:
    return Outbox(postgres)


@pytest.fixture
def stream() -> str:
    return f"twin/p{next(_numbers)}"


async def write(journal: PostgresJournal, stream: str, keys: Sequence[str]) -> None:
    at = datetime(2026, 5, 1, tzinfo=UTC)
    events = [NewEvent(stream=stream, key=key, occurred_at=at, event=make_chunk(key)) for key in keys]
    await journal.append(events, "t")


async def find_batch(outbox: Outbox, stream: str) -> OutboxBatch | None:
    return next((batch for batch in await outbox.fetch_pending(10_000) if batch.stream == stream), None)


async def let_time_pass(postgres: Postgres) -> None:
    async def work(connection: Connection) -> None:
        await connection.execute("UPDATE outbox SET available_at = available_at - interval '1 hour'")

    await postgres.run(work)


async def test_batches_keep_stream_order(journal: PostgresJournal, outbox: Outbox, stream: str) -> None:
    other = f"{stream}-other"
    await write(journal, stream, ["a", "b"])
    await write(journal, other, ["x"])
    await write(journal, stream, ["c"])
    batches = [batch for batch in await outbox.fetch_pending() if batch.stream in (stream, other)]
    assert [(batch.stream, [event.key for event in batch.events]) for batch in batches] == [
        (stream, ["a", "b", "c"]),
        (other, ["x"]),
    ]
    assert batches[0].events[0] == await journal.find(stream, "a")


async def test_acknowledged_rows_are_removed(journal: PostgresJournal, outbox: Outbox, stream: str) -> None:
    await write(journal, stream, ["a", "b"])
    batch = await find_batch(outbox, stream)
    assert batch is not None
    await outbox.acknowledge(batch.ids[:1])
    rest = await find_batch(outbox, stream)
    assert rest is not None
    assert [event.key for event in rest.events] == ["b"]
    assert await outbox.count_pending(stream, 1) == 0
    assert await outbox.count_pending(stream, 2) == 1


async def test_failed_row_blocks_only_its_stream(
    journal: PostgresJournal, outbox: Outbox, postgres: Postgres, stream: str
) -> None:
    other = f"{stream}-other"
    await write(journal, stream, ["a", "b", "c"])
    await write(journal, other, ["x"])
    batch = await find_batch(outbox, stream)
    assert batch is not None
    await outbox.record_failure(batch.ids[1], "the graph is unavailable\x00")
    before_it = await find_batch(outbox, stream)
    assert before_it is not None
    assert [event.key for event in before_it.events] == ["a"]
    assert await find_batch(outbox, other) is not None
    await let_time_pass(postgres)
    again = await find_batch(outbox, stream)
    assert again is not None
    assert [(row.stored.key, row.attempts) for row in again.rows] == [("a", 0), ("b", 1), ("c", 0)]


async def test_backoff_doubles_up_to_the_limit(
    journal: PostgresJournal, outbox: Outbox, postgres: Postgres, stream: str
) -> None:
    await write(journal, stream, ["a"])
    batch = await find_batch(outbox, stream)
    assert batch is not None
    waits: list[float] = []
    for _ in range(8):
        await outbox.record_failure(batch.ids[0], "no")

        async def wait(connection: Connection) -> float:
            found = await connection.execute(
                "SELECT extract(epoch FROM available_at - clock_timestamp())::float8 FROM outbox WHERE id = %s",
                [batch.ids[0]],
            )
            row = await found.fetchone()
            assert row is not None
            return row[0]

        waits.append(await postgres.run(wait))
    expected = [1, 2, 4, 8, 16, 32, 60, 60]
    assert all(e - 1 < seconds <= e for seconds, e in zip(waits, expected, strict=True)), waits


async def test_lag_reports_backlog_and_last_error(journal: PostgresJournal, outbox: Outbox, stream: str) -> None:
    await outbox.acknowledge([id for batch in await outbox.fetch_pending(10_000) for id in batch.ids])
    before = (await outbox.measure_lag()).rows
    await write(journal, stream, ["a", "b"])
    batch = await find_batch(outbox, stream)
    assert batch is not None
    for _ in range(20):  # more often than any row of another test
        await outbox.record_failure(batch.ids[0], "the graph is unavailable")
    lag = await outbox.measure_lag()
    assert lag.rows == before + 2
    assert lag.attempts == 20
    assert lag.last_error == "the graph is unavailable"
    assert 0 <= lag.oldest_s < 3600


async def test_empty_outbox_has_no_lag(outbox: Outbox, postgres: Postgres) -> None:
    async def clear(connection: Connection) -> None:
        await connection.execute("DELETE FROM outbox")

    await postgres.run(clear)
    lag = await outbox.measure_lag()
    assert (lag.rows, lag.oldest_s, lag.attempts, lag.last_error) == (0, 0.0, 0, None)


async def test_refill_queues_each_projected_event_once(journal: PostgresJournal, outbox: Outbox, stream: str) -> None:
    await write(journal, stream, ["a", "b"])
    batch = await find_batch(outbox, stream)
    assert batch is not None
    at = batch.events[0].occurred_at
    unprojected = NewEvent(stream=stream, key="r", occurred_at=at, event=Erased())
    await journal.append([unprojected], "t")
    await outbox.acknowledge(batch.ids[:1])
    assert await outbox.refill(stream) == 2
    again = await find_batch(outbox, stream)
    assert again is not None
    assert [event.key for event in again.events] == ["a", "b"]
    assert list(again.ids) == sorted(again.ids)  # however few are taken at once, none overtakes another
