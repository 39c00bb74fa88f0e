"""What follows a room's events hears all of them, whenever the verdict is written."""

from collections.abc import AsyncGenerator
from datetime import UTC, datetime
from types import SimpleNamespace
from typing import Any, cast

from parley.clock import SetClock
from parley.records import Draft, EpisodeKind
from scenarios.volatile_journal import VolatileJournal, VolatileLeases
from serving.routes import rooms

NOW = datetime(2026, 6, 1, tzinfo=UTC)


async def test_a_watcher_hears_on_past_a_verdict_while_something_handed_in_is_uncounted() -> None:
    journal = VolatileJournal(SetClock(NOW), VolatileLeases())

    async def write(kind: EpisodeKind, key: str, **payload: Any) -> None:
        await journal.append([Draft(stream="room/r1", kind=kind, key=key, occurred_at=NOW, payload=payload)], "t")

    async def ticks(*_: object) -> AsyncGenerator[None]:
        await write(EpisodeKind.VERDICT, "verdict")
        vote = {"kind": "vote", "person": "ana"}
        await journal.append(
            [Draft(stream="room/r1", kind=EpisodeKind.SUBMISSION, key="s", occurred_at=NOW, payload=vote)], "t"
        )
        yield
        await write(EpisodeKind.COUNT, "recount", number=2, heard=2)
        await write(EpisodeKind.VERDICT, "2/verdict")
        yield
        raise AssertionError("the stream did not end")

    replica = cast(Any, SimpleNamespace(adapters=SimpleNamespace(journal=journal), news=SimpleNamespace(ticks=ticks)))
    heard = [event.id async for event in rooms._follow("r1", 0, replica)]
    assert heard == ["1", "2", "3", "4"]
