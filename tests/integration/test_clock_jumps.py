"""Recovery after the database's clock is set back by a day."""

from datetime import UTC, datetime

import psycopg
import pytest

from memory.jobs import NewJob, count_jobs, enqueue
from memory.journal.connections import ConnectionStore
from memory.journal.events import PostgresJournal
from memory.journal.leases import PostgresLeases
from memory.journal.outbox import Outbox
from memory.metrics import ClockJumpMonitor
from memory.postgres import Postgres
from negotiation.room_state.journal import build_opening
from parley.clock import FixedClock
from tests.fakes.room_people import make_config

pytestmark = pytest.mark.core

SET_BACK = """
UPDATE outbox SET available_at = now() + '1 day';
UPDATE lease SET beat_at = now() + '1 day';
UPDATE procrastinate_events SET at = at + '1 day'
WHERE job_id IN (SELECT id FROM procrastinate_jobs WHERE task_name = 'before the step');
INSERT INTO person (uid, name, aliases, timezone, transaction_id) VALUES ('ana', 'Ana', '{}', 'UTC', 't');
INSERT INTO source_connection (person, kind, name, wanted, secret, every_s, next_at, transaction_id)
VALUES ('ana', 'website', 'before the step', '{}', '{}', 7200, now() + '25 hours', 't'),
       ('ana', 'website', 'after it', '{}', '{}', 7200, now() + '1 hour', 't');
"""


async def test_waits_end_after_a_clock_jump(
    postgres: Postgres, fresh_database: str, journal: PostgresJournal, clock: FixedClock
) -> None:
    leases = PostgresLeases(postgres)
    later = datetime(2999, 1, 1, tzinfo=UTC)
    config = build_opening(make_config(["ana", "ben"], {}, room="r"))
    await journal.append([config], "t")
    await leases.claim("room/r", "a host that died")
    jobs = [NewJob(task=task, at=later) for task in ("before the step", "after it")]
    await postgres.run(lambda connection: enqueue(connection, jobs))
    with psycopg.connect(fresh_database) as connection:
        connection.execute(SET_BACK)

    async def due() -> tuple[int, list[str], int]:
        await ConnectionStore(postgres, clock).enqueue_due()
        queued = await postgres.run(count_jobs)
        return len(await Outbox(postgres).fetch_pending()), await leases.list_abandoned(0), queued.waiting

    assert await due() == (0, [], 0)
    await ClockJumpMonitor(postgres).check()
    assert await due() == (1, ["room/r"], 2)
