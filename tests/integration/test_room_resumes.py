"""A room resumes after `kill -9` in any phase, without losing or doubling a twin's verdicts."""

import asyncio
import multiprocessing
import signal

import pytest

from memory.journal.events import PostgresJournal
from memory.journal.leases import PostgresLeases
from memory.postgres import Postgres
from parley.rooms.results import Result
from tests.fakes.room_people import ScriptedTwin, describe_step
from tests.integration.room_process import PEOPLE, build_room, people, run

pytestmark = pytest.mark.own_process("It kills the room's process.")

KILL_POINTS = [
    "opened",
    "position of ana",
    "asking:cara",
    "verdicts of ben",
    "verdicts of cara",
    "result",
]


async def run_until_killed(conninfo: str, room: str, step: str) -> int | None:
    """Run a room in a process that dies at `step`. Return its exit code, which is -9 if it was killed."""
    forks = multiprocessing.get_context("forkserver")
    forks.set_forkserver_preload(["tests.integration.room_process"])
    process = forks.Process(target=run, args=(conninfo, room, step))
    process.start()
    try:
        await asyncio.to_thread(process.join, 60)
        return process.exitcode
    finally:
        process.kill()


async def run_here(room: str, journal: PostgresJournal, postgres: Postgres) -> tuple[Result, list[ScriptedTwin]]:
    participants = people()
    return await build_room(room, participants, journal, postgres, "the next process").run(), participants


@pytest.mark.parametrize("step", KILL_POINTS)
async def test_killed_room_resumes_to_same_result(
    step: str, fresh_database: str, postgres: Postgres, journal: PostgresJournal
) -> None:
    room = f"r-{KILL_POINTS.index(step)}"
    assert await run_until_killed(fresh_database, room, step) == -signal.SIGKILL
    before = [describe_step(stored.event) for stored in await journal.read(f"room/{room}")]
    result, participants = await run_here(room, journal, postgres)

    expected, _ = await run_here("undisturbed", journal, postgres)
    assert result == expected
    assert result.outcome == "decided"
    after = [describe_step(stored.event) for stored in await journal.read(f"room/{room}")]
    assert after[: len(before)] == before
    assert sorted(after) == sorted(describe_step(stored.event) for stored in await journal.read("room/undisturbed"))
    for person in participants:
        assert person.asked.count("judge") == 1 - before.count(f"verdicts of {person.person}")


async def test_decided_room_is_released_and_remembered_once(
    fresh_database: str, postgres: Postgres, journal: PostgresJournal
) -> None:
    assert await run_until_killed(fresh_database, "r-end", "verdicts of cara") == -signal.SIGKILL
    result, _ = await run_here("r-end", journal, postgres)
    assert await run_here("r-end", journal, postgres) == (result, people())
    assert "room/r-end" not in await PostgresLeases(postgres).list_abandoned(within_s=0)
    for person in PEOPLE:
        remembered = [event for event in await journal.read(f"twin/{person}") if event.key == "result:r-end"]
        assert len(remembered) == 1
