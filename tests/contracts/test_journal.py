"""The `Journal` and `Leases` contracts, on external Postgres, embedded Postgres and in memory."""

import asyncio
from collections import Counter
from collections.abc import AsyncIterator, Sequence
from copy import replace
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
import pytest_asyncio

from memory import embedded_postgres
from memory.journal.events import PostgresJournal
from memory.journal.leases import PostgresLeases
from memory.postgres import Postgres
from parley.clock import FixedClock
from parley.errors import ClosingConflict, Fenced, PlanConflict
from parley.events.project import DecisionChallenged, LedgerEvent, LineMarked, MemberLeft, NoteAdded
from parley.events.room import ResultReached, Submitted
from parley.identity import derive_id
from parley.journal import NewEvent, StoredEvent
from parley.ports import Journal, Leases, LockingJournal
from parley.records import Fence
from parley.rooms.submissions import Vote
from scenarios.library.in_memory.journal import InMemoryJournal, InMemoryLeases
from tests.contracts.journal_events import OCCURRED_AT, event, event_of, new_stream
from tests.contracts.sample_events import list_room_events
from tests.fakes.events import make_chunk
from tests.ledgers import make_amendment
from tests.stores_fixtures import new_database

NOW = datetime(2026, 6, 1, 9, 0, tzinfo=UTC)


@dataclass(frozen=True)
class Adapter:
    journal: Journal
    leases: Leases


@pytest_asyncio.fixture(scope="module", loop_scope="session", params=["embedded", "in_memory"])
async def adapter(request: pytest.FixtureRequest, postgres_folder: Path) -> AsyncIterator[Adapter]:
    """A test can also ask for "by URL", which differs from "embedded" only in how it finds the server."""
    clock = FixedClock(NOW)
    if request.param == "in_memory":
        leases = InMemoryLeases()
        yield Adapter(InMemoryJournal(clock, leases), leases)
        return
    with new_database(embedded_postgres.start_or_join(postgres_folder)) as database:

        def embedded() -> str:
            return database.build_conninfo(embedded_postgres.start_or_join(postgres_folder))

        url = f"postgresql://{database.user}@/{database.name}?host={database.host}"
        async with Postgres(url if request.param == "by URL" else embedded, connections=10) as postgres:
            yield Adapter(PostgresJournal(postgres, clock), PostgresLeases(postgres))


@pytest.fixture
def journal(adapter: Adapter) -> Journal:
    return adapter.journal


@pytest.fixture
def leases(adapter: Adapter) -> Leases:
    return adapter.leases


@pytest.mark.parametrize("adapter", ["embedded", "in_memory", "by URL"], indirect=True)
async def test_event_round_trip(journal: Journal) -> None:
    stream = new_stream()
    new = event(stream, "k", text="peanuts — nein, danke")
    (written,) = await journal.append([new], "t1")
    assert written.version == 1
    assert written.event == new.event
    assert written.occurred_at == OCCURRED_AT
    assert written.recorded_at == NOW
    assert written.transaction_id == "t1"
    assert written.id == derive_id("episode", stream, "k")
    assert await journal.read(stream) == [written]
    assert await journal.find(stream, "k") == written


async def test_a_batch_may_hold_old_new_and_repeated_keys(journal: Journal) -> None:
    stream = new_stream()
    await journal.append([event(stream, "a", n=1)], "t1")
    written = await journal.append([event(stream, key, n=2) for key in ("b", "a", "b", "c")], "t2")
    assert [(stored.key, stored.version, stored.event.number) for stored in written] == [
        ("b", 2, 2),
        ("a", 1, 1),
        ("b", 2, 2),
        ("c", 3, 2),
    ]


async def test_concurrent_appends_leave_no_gaps_or_duplicates(journal: Journal) -> None:
    stream, other = sorted([new_stream(), new_stream("room")])

    async def write(writer: int) -> None:
        for n in range(10):
            pair = [event(stream, f"{writer}:{n}"), event(other, f"{writer}:{n}")]
            await journal.append(pair if writer % 2 else pair[::-1], f"t{writer}")

    await asyncio.gather(*(write(writer) for writer in range(8)))
    for address in (stream, other):
        events = await journal.read(address)
        assert [event.version for event in events] == list(range(1, 81))
        assert len({event.key for event in events}) == 80
        assert await journal.head(address) == 80


async def test_concurrent_duplicates_are_written_once(journal: Journal) -> None:
    stream = new_stream()
    answers = await asyncio.gather(*(journal.append([event(stream, "k", n=n)], f"t{n}") for n in range(10)))
    assert len({answer[0].transaction_id for answer in answers}) == 1
    assert await journal.head(stream) == 1


async def test_a_reader_sees_a_stream_grow_only_at_its_end(journal: Journal) -> None:
    stream = new_stream()
    seen: list[int] = []

    async def follow() -> None:
        while len(seen) < 60:
            seen.extend(stored.version for stored in await journal.read(stream, after=len(seen)))
            await asyncio.sleep(0)

    async def write(writer: int) -> None:
        for n in range(15):
            await journal.append([event(stream, f"{writer}:{n}")], "t")

    await asyncio.gather(follow(), *(write(writer) for writer in range(4)))
    assert seen == list(range(1, 61))


async def test_reading_starts_after_a_version_and_stops_at_a_limit(journal: Journal) -> None:
    stream = new_stream()
    await journal.append([event(stream, f"k{n}") for n in range(10)], "t")
    assert [stored.version for stored in await journal.read(stream, after=3, limit=4)] == [4, 5, 6, 7]
    assert await journal.read(stream, after=10) == []


async def test_unknown_stream_is_empty(journal: Journal) -> None:
    stream = new_stream()
    assert await journal.read(stream) == []
    assert await journal.head(stream) == 0
    assert await journal.find(stream, "k") is None


async def test_stale_epoch_is_fenced(journal: Journal, leases: Leases) -> None:
    stream = new_stream()
    old, _ = await leases.claim(stream, "first")
    await journal.append([event(stream, "a")], "t", fence=Fence(address=stream, epoch=old))
    new, _ = await leases.claim(stream, "second")
    with pytest.raises(Fenced):
        await journal.append([event(stream, "b")], "t", fence=Fence(address=stream, epoch=old))
    await journal.append([event(stream, "c")], "t", fence=Fence(address=stream, epoch=new))
    assert [stored.key for stored in await journal.read(stream)] == ["a", "c"]


async def test_fence_without_lease_is_rejected(journal: Journal) -> None:
    stream = new_stream()
    with pytest.raises(Fenced):
        await journal.append([event(stream, "a")], "t", fence=Fence(address=stream, epoch=1))
    assert await journal.head(stream) == 0


async def test_claim_fences_previous_owner_and_keeps_position(leases: Leases) -> None:
    address = new_stream()
    assert await leases.claim(address, "first") == (1, 0)
    first = Fence(address=address, epoch=1)
    await leases.advance(first, 0, 5)
    assert await leases.claim(address, "second") == (2, 5)
    with pytest.raises(Fenced):
        await leases.advance(first, 5, 6)
    with pytest.raises(Fenced):
        await leases.beat(first)
    assert await leases.claim(address, "third") == (3, 5)


async def test_timestamps_keep_microseconds(journal: Journal) -> None:
    stream = new_stream("room")
    times = [OCCURRED_AT + timedelta(milliseconds=n, microseconds=1) for n in range(3)]
    events = [
        NewEvent(stream=stream, key=f"chunk:{n}", occurred_at=at, event=make_chunk()) for n, at in enumerate(times)
    ]
    await journal.append(events, "t")
    assert [stored.occurred_at for stored in await journal.read(stream)] == times


async def test_of_a_vote_and_a_closing_that_cross_only_one_is_stored(adapter: Adapter) -> None:
    result = next(event.result for event in await list_room_events() if isinstance(event, ResultReached))
    vote = Submitted(submission=Vote(person="ana"), checked_version=0)
    closing = ResultReached(result=result, closed_by="deadline", checked_version=0)
    for events in [(vote, closing), (closing, vote)] * 5:
        stream = new_stream("room")
        await adapter.journal.append([event_of(stream, "standing", ResultReached(result=result))], "t")
        appends = (adapter.journal.append([event_of(stream, event.kind, event)], "t") for event in events)
        results = await asyncio.gather(*appends, return_exceptions=True)
        assert {type(outcome) for outcome in results} == {list, ClosingConflict}
        assert await adapter.journal.head(stream) == 2


LEDGER_ENTRIES = [
    make_amendment("r1", "Dinner", "We eat soup.", at=NOW),
    LineMarked(line="r1-1", mark="done"),
    MemberLeft(member="ana"),
    DecisionChallenged(decision="r1", room="r2"),
]


@pytest.mark.parametrize("entry", LEDGER_ENTRIES, ids=lambda entry: entry.kind)
async def test_of_entries_against_the_same_plan_only_one_is_stored(journal: Journal, entry: LedgerEvent) -> None:
    project = new_stream("project")
    twin = new_stream()
    checked = replace(entry, checked_version=0)
    appends = (journal.append([event(twin, key), event_of(project, key, checked)], "t") for key in "abc")

    results = await asyncio.gather(*appends, return_exceptions=True)
    assert Counter(map(type, results)) == {list: 1, PlanConflict: 2}
    assert (await journal.head(project), await journal.head(twin)) == (1, 1)


async def test_neither_a_note_nor_a_retry_conflicts_with_the_plan(journal: Journal) -> None:
    stream = new_stream("project")
    first = event_of(stream, "first", MemberLeft(member="ana", checked_version=0))
    second = event_of(stream, "second", MemberLeft(member="ben", checked_version=1))
    for new in (first, event_of(stream, "note", NoteAdded(text="Hi", by="ana")), second, first):
        await journal.append([new], "t")
    assert [stored.key for stored in await journal.read(stream)] == ["first", "note", "second"]


async def test_each_locked_append_sees_those_before_it(journal: LockingJournal) -> None:
    stream = new_stream("room")

    def take_next_number(earlier: Sequence[StoredEvent]) -> list[NewEvent]:
        return [event_of(stream, str(len(earlier)), Submitted(submission=Vote(person="ana")))]

    await asyncio.gather(*(journal.append_locked(stream, [Submitted], take_next_number, "t") for _ in range(4)))
    assert [stored.key for stored in await journal.read(stream)] == ["0", "1", "2", "3"]
