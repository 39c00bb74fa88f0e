"""The in-memory journal and leases give the guarantees that rooms rely on."""

import pytest

from parley.clock import FixedClock
from parley.errors import Fenced
from parley.identity import derive_id
from parley.journal import Draft, EpisodeKind
from parley.records import Fence
from scenarios.volatile_journal import VolatileJournal, VolatileLeases
from tests.fakes.room_people import OPENED_AT


@pytest.fixture
def leases() -> VolatileLeases:
    return VolatileLeases()


@pytest.fixture
def journal(leases: VolatileLeases) -> VolatileJournal:
    return VolatileJournal(FixedClock(OPENED_AT), leases)


def make_draft(key: str, stream: str = "room/r1", **payload: object) -> Draft:
    return Draft(stream=stream, kind=EpisodeKind.MOVE, key=key, occurred_at=OPENED_AT, payload=payload)


async def test_event_round_trip(journal: VolatileJournal) -> None:
    (written,) = await journal.append([make_draft("k", text="hello")], "t1")
    assert (written.version, written.payload, written.transaction_id) == (1, {"text": "hello"}, "t1")
    assert written.id == derive_id("episode", "room/r1", "k")
    assert await journal.read("room/r1") == [written]
    assert await journal.find("room/r1", "k") == written
    assert await journal.find("room/r1", "other") is None


async def test_append_is_idempotent(journal: VolatileJournal) -> None:
    first = await journal.append([make_draft("k", text="first")], "t1")
    assert await journal.append([make_draft("k", text="second")], "t2") == first
    assert await journal.head("room/r1") == 1


async def test_versions_are_gapless_per_stream(
    journal: VolatileJournal,
) -> None:
    await journal.append([make_draft("a"), make_draft("x", "twin/ana"), make_draft("b"), make_draft("c")], "t1")
    assert [(each.version, each.key) for each in await journal.read("room/r1", after=1, limit=1)] == [(2, "b")]
    assert (await journal.head("room/r1"), await journal.head("twin/ana"), await journal.head("room/r2")) == (3, 1, 0)


async def test_stale_epoch_is_fenced(journal: VolatileJournal, leases: VolatileLeases) -> None:
    first = Fence(address="room/r1", epoch=(await leases.claim("room/r1", "first"))[0])
    second = Fence(address="room/r1", epoch=(await leases.claim("room/r1", "second"))[0])
    for refused in (journal.append([make_draft("k")], "t1", fence=first), leases.beat(first), leases.release(first)):
        with pytest.raises(Fenced):
            await refused
    assert await journal.head("room/r1") == 0
    await journal.append([make_draft("k")], "t1", fence=second)
    assert await journal.head("room/r1") == 1


async def test_advance_requires_the_current_position(leases: VolatileLeases) -> None:
    fence = Fence(address="twin/ana", epoch=(await leases.claim("twin/ana", "me"))[0])
    await leases.advance(fence, 0, 4)
    with pytest.raises(Fenced):
        await leases.advance(fence, 3, 5)
    assert await leases.claim("twin/ana", "me again") == (2, 4)
