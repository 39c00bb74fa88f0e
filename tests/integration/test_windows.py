"""Messages in bulk share rows in Mem0, but are found, cited and deleted one by one."""

from collections.abc import AsyncIterator, Sequence
from datetime import timedelta
from functools import partial
from typing import Any

import psycopg
import pytest
import pytest_asyncio

from actors.profile.memories import as_stored
from actors.reconciliation import ProjectionAuditor
from memory.retrieval.mem0_store import build_metadata, plan_rows
from memory.retrieval.windows import unpack_row
from parley.errors import RetrievalError, SyncError
from parley.events.twin import Retracted
from parley.identity import new_transaction, twin_address
from parley.journal import NewEvent
from parley.ports import NewMemory
from serving.erasure.receipts import ErasureTarget
from tests.contracts.memories import NOW, make_memory
from tests.e2e.exports import make_whatsapp_export
from tests.integration.erasure import make_eraser
from tests.integration.twin_fixtures import TwinHarness, open_harness

KAYAK = "The kayak is in the boathouse."
CHAT = "WhatsApp Chat with Ben.txt"


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def harness(
    tmp_path_factory: pytest.TempPathFactory, fresh_database: str, falkordb_socket: str
) -> AsyncIterator[TwinHarness]:
    async with open_harness(tmp_path_factory.mktemp("windows"), fresh_database, falkordb_socket) as harness:
        yield harness


def make_messages(count: int) -> list[NewMemory]:
    return [
        make_memory(
            f"event-{number}",
            KAYAK if number == 10 else "schön 👍\nok",
            domain="message",
            whose="other" if number % 2 else "own",
            speaker="Ben" if number % 2 else None,
            created_at=NOW + timedelta(hours=number),
            extra={"part": 0, "thread": "Ben", "start": number},
        )
        for number in range(count)
    ]


def make_export(name: str, count: int) -> Any:
    return make_whatsapp_export([(name, KAYAK) if n == 10 else ("Ben", f"ok {n}") for n in range(count)])


def read_rows(database: str, person: str) -> list[str]:
    with psycopg.connect(database) as connection:
        query = "SELECT payload::text FROM memory WHERE payload->>'user_id' = %s"
        return [payload for (payload,) in connection.execute(query, [person])]


async def assert_stored(harness: TwinHarness, person: str, expected: Sequence[NewMemory]) -> None:
    stored = sorted(await harness.memory_store.list_memories(person), key=lambda memory: memory.metadata["start"])
    assert [(memory.text, memory.metadata) for memory in stored] == [
        (memory.text, build_metadata(memory)) for memory in expected
    ]


async def fail(*_: object) -> None:
    raise RetrievalError("interrupted")


async def test_overlapping_writes_store_each_message_once(harness: TwinHarness, fresh_database: str) -> None:
    messages = make_messages(450)
    for batch in (messages[:3], messages[:230], messages[1:], messages[300:302]):  # the first get a row each
        await harness.memory_store.write("retry", batch)
    await assert_stored(harness, "retry", messages)
    rows = read_rows(fresh_database, "retry")
    assert len(rows) < 30
    assert "".join(rows).count("event-") == 450
    assert await harness.memory_store.clear("retry") == 450


@pytest.mark.parametrize(("count", "step"), [(1, "_add"), (40, "_delete")])
async def test_interrupted_forget_keeps_only_the_neighbours(
    harness: TwinHarness, fresh_database: str, monkeypatch: pytest.MonkeyPatch, count: int, step: str
) -> None:
    person = f"forget{count}"
    messages = make_messages(200)
    await harness.memory_store.write(person, messages)
    before = (await harness.memory_store.search(person, "kayak"))[0].score
    forget = partial(harness.memory_store.forget, person, [message.journal_id for message in messages[10 : 10 + count]])
    with monkeypatch.context() as patch, pytest.raises(RetrievalError):
        patch.setattr(harness.memory_store, step, fail)
        await forget()
    await assert_stored(harness, person, messages)
    assert await forget() == count
    await assert_stored(harness, person, messages[:10] + messages[10 + count :])
    assert "kayak" not in "".join(read_rows(fresh_database, person))
    assert (await harness.memory_store.search(person, "kayak"))[0].score < before - 0.2


@pytest.mark.parametrize("difference", [{"private": True}, {"project": "trip"}, {"thread": "Cleo"}])
def test_audiences_and_threads_share_no_window(difference: dict[str, Any]) -> None:
    messages = make_messages(200)
    messages[10].extra.update(difference)
    (window,) = (row for row in plan_rows("ana", messages)[1] if "kayak" in str(row.embedded_text))
    assert [memory.text for memory in unpack_row(as_stored("ana", window))] == [KAYAK]


async def test_message_is_cited_before_and_after_embedding(harness: TwinHarness) -> None:
    uid = await harness.person("early")
    adapters = harness.adapters
    await harness.upload(uid, CHAT, make_export("Early", 210))
    for session in ("before", "after"):
        twin = await harness.activate(uid)
        assert [memory.text for memory in await twin.memory.search_memories("kayak boathouse", 1)] == [KAYAK]
        await harness.say(uid, "Where is the kayak?", session, "1")
        evidence = (await twin.reply(session, "1")).evidence[0]
        event = await adapters.journal.find_by_id(evidence.id.partition(":")[0])
        assert event
        assert (evidence.quote, evidence.whose, event.event.text) == (KAYAK, "own", KAYAK)
        position = await twin.memory.observe([])
        auditor = ProjectionAuditor(adapters.journal, harness.memory_store, harness.graph, adapters.clock)
        assert not any(await auditor.compare(uid, "Early", position))
    assert KAYAK in [memory.text for memory in await harness.twins[uid].memory.search_memories("canoe in a shed", 3)]


@pytest.mark.parametrize("is_embedded", [False, True])
async def test_a_message_to_forget_is_found_by_its_meaning(harness: TwinHarness, is_embedded: bool) -> None:
    uid = await harness.person(f"meaning{is_embedded:d}")
    lines = [("Ben", f"ok {n}") for n in range(210 if is_embedded else 20)]
    lines[10:12] = [("Ben", KAYAK), ("Ben", "She shed tears at the end of the film.")]
    await harness.upload(uid, CHAT, make_whatsapp_export([*lines, (uid.title(), "Fine.")]))
    twin = await harness.activate(uid)
    if is_embedded:
        await twin.memory.observe([])
    assert [memory.text for memory in await twin.memory.search_memories("canoe in a shed", 1)] == [KAYAK]


async def test_backlog_survives_a_restart_and_follows_retractions(
    harness: TwinHarness, monkeypatch: pytest.MonkeyPatch
) -> None:
    uid = await harness.person("late")
    journal = harness.adapters.journal
    await harness.upload(uid, CHAT, make_export("Late", 210))
    monkeypatch.setattr("actors.twin_memory._BATCH_SIZE", 205)
    with monkeypatch.context() as patch, pytest.raises(SyncError):
        patch.setattr(harness.memory_store, "write", fail)
        await (await harness.activate(uid)).memory.observe([])  # leaves a snapshot that is ahead of the projections
    twin = await harness.activate(uid)
    (found,) = await twin.memory.search_memories("kayak", 1)
    retraction = Retracted(ids=[found.metadata["journal_id"]])
    new = NewEvent(stream=twin_address(uid), key="gone", occurred_at=NOW, event=retraction)
    await journal.append([new], new_transaction())
    assert await twin.memory.search_memories("kayak", 1) == []
    await twin.memory.observe([])
    stored = [
        memory.text
        for memory in await harness.memory_store.list_memories(uid)
        if memory.metadata["domain"] == "message"
    ]
    assert len(stored) == 209
    assert KAYAK not in stored


async def test_erasing_one_message_keeps_its_neighbours(harness: TwinHarness, fresh_database: str) -> None:
    uid = await harness.person("erin")
    adapters = harness.adapters
    await harness.upload(uid, CHAT, make_export("Erin", 210))
    position = await (twin := await harness.activate(uid)).memory.observe([])
    (found,) = await twin.memory.search_memories("kayak", 1)
    target = ErasureTarget(what="memory", of=uid, name=found.metadata["journal_id"])
    receipt = await make_eraser(harness, rewrite_after_s=3600).erase(target)
    assert receipt.removed["mem0"] == 1
    assert "kayak" not in "".join(read_rows(fresh_database, uid))
    auditor = ProjectionAuditor(adapters.journal, harness.memory_store, harness.graph, adapters.clock)
    assert not any(await auditor.compare(uid, "Erin", position))


async def test_the_newest_are_a_prefix_of_all_memories(harness: TwinHarness) -> None:
    notes = [make_memory(f"note-{n}", "A note.", created_at=NOW + timedelta(hours=197)) for n in range(5)]
    await harness.memory_store.write("pages", [*make_messages(200), *notes])
    everything = await harness.memory_store.list_memories("pages")
    assert [memory.metadata["journal_id"] for memory in everything[:2]] == ["event-199", "event-198"]
    for count in (1, 3, 6, 50):
        assert await harness.memory_store.list_memories("pages", newest=count) == everything[:count]
