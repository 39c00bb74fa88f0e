"""Entity tagging runs after imports and covers each text exactly once."""

import re
from collections.abc import Sequence
from dataclasses import dataclass

import pytest

from ingestion.events.mentions import TEXTS_PER_JOB, MentionTagger
from memory.journal.entity_progress import EXTRACT_ENTITIES_TASK, EntityProgress
from memory.journal.uploads import FileKey, NewFile, NewUpload
from memory.postgres import Connection
from parley.errors import SyncError
from parley.events.imports import EntitiesFound
from parley.identity import new_transaction, twin_address
from parley.journal import StoredEvent, select
from tests.e2e.exports import make_calendar, make_event, make_whatsapp_export
from tests.integration.twin_fixtures import TwinHarness


@dataclass(frozen=True)
class Capital:
    type: str
    text: str
    start: int
    end: int


@dataclass(frozen=True)
class Capitals:
    mentions: Sequence[Capital]
    extractor: str = "capitals"
    failed: bool = False


async def tag_capitals(texts: Sequence[str]) -> list[Capitals]:
    """Tag every upper-case word as a person."""
    return [
        Capitals([Capital("PERSON", match.group(), *match.span()) for match in re.finditer(r"\b[A-Z]{2,}\b", text)])
        for text in texts
    ]


def make_tagger(harness: TwinHarness) -> MentionTagger:
    return MentionTagger(harness.adapters.journal, harness.adapters.names, tag_capitals)


async def mentions(harness: TwinHarness, uid: str) -> list[StoredEvent]:
    events = await harness.adapters.journal.read(twin_address(uid))
    return select(events, EntitiesFound)


async def count_jobs(harness: TwinHarness, uid: str) -> int:
    async def work(connection: Connection) -> int:
        query = "SELECT FROM procrastinate_jobs WHERE status = 'todo' AND task_name = %s AND args ->> 'person' = %s"
        return (await connection.execute(query, [EXTRACT_ENTITIES_TASK, uid])).rowcount

    return await harness.adapters.postgres.run(work)


async def finish_imports(harness: TwinHarness) -> None:
    """Mark all parsed files as ingested, as if the projections had caught up."""
    for file in await harness.adapters.documents.list_unprojected_files():
        await harness.adapters.documents.mark_ingested(file)


async def test_mentions_have_document_byte_offsets(harness: TwinHarness) -> None:
    uid = await harness.person("nils")
    text = "Date: 2025-04-01\n\nÜber den Fluß with OTTO and ILSE.\n"
    await harness.upload(uid, "walk.md", text)
    assert await harness.adapters.names.count_pending(uid) == 1
    assert await make_tagger(harness).tag_next_batch(uid)
    (found,) = await mentions(harness, uid)
    event = found.event
    assert [mention.text for mention in event.mentions] == ["OTTO", "ILSE"]
    assert [text.encode()[mention.start : mention.end].decode() for mention in event.mentions] == ["OTTO", "ILSE"]
    assert (event.name, event.extractor, found.occurred_at.date().isoformat()) == (
        "walk.md",
        "capitals",
        "2025-04-01",
    )
    assert await harness.adapters.names.count_pending(uid) == 0


async def test_long_chat_is_tagged_in_batches(harness: TwinHarness) -> None:
    uid = await harness.person("lola")
    chat = [("Lola" if number % 2 else "Ben", f"met NAME{'X' * number} today") for number in range(150)]
    await harness.upload(uid, "WhatsApp Chat with Ben.txt", make_whatsapp_export(chat))
    waiting = [await harness.adapters.names.count_pending(uid)]
    rounds = 0
    while await make_tagger(harness).tag_next_batch(uid):
        rounds += 1
        waiting.append(await harness.adapters.names.count_pending(uid))
    assert waiting[0] == 150
    assert waiting[1:4] == [150 - TEXTS_PER_JOB, 150 - 2 * TEXTS_PER_JOB, 0]
    assert len(await mentions(harness, uid)) == 150
    assert rounds < 10


async def test_tagging_is_idempotent_after_crash(harness: TwinHarness) -> None:
    uid = await harness.person("kurt")
    await harness.upload(uid, "a.md", "I met ANNA.\n")

    class Killed(EntityProgress):
        async def advance(self, person: str, before: int, after: int) -> bool:
            raise SyncError("killed")

    with pytest.raises(SyncError, match="killed"):
        await MentionTagger(harness.adapters.journal, Killed(harness.adapters.postgres), tag_capitals).tag_next_batch(
            uid
        )
    before = await mentions(harness, uid)
    assert await make_tagger(harness).tag_next_batch(uid)
    assert await mentions(harness, uid) == before != []


async def test_only_one_concurrent_tagger_advances(harness: TwinHarness) -> None:
    uid = await harness.person("zwei")
    await harness.upload(uid, "a.md", "I met ANNA.\n")
    names = harness.adapters.names
    assert await names.advance(uid, 0, 2)
    assert not await names.advance(uid, 0, 3)
    assert await names.get_position(uid) == 2


async def test_calendar_text_is_not_tagged(harness: TwinHarness) -> None:
    uid = await harness.person("cleo")
    busy = make_event("e1", "LUNCH with KLARA", "20260602T100000Z", "20260602T110000Z")
    await harness.upload(uid, "home.ics", make_calendar(busy))
    while await make_tagger(harness).tag_next_batch(uid):
        pass
    assert await mentions(harness, uid) == []


async def test_tagging_is_queued_after_last_file(harness: TwinHarness) -> None:
    uid = await harness.person("ruth")
    files = [NewFile(name=f"{n}.md", media_type="text/markdown", data=f"I met ANNA{n}.".encode()) for n in range(2)]
    upload = await harness.adapters.documents.create_upload(NewUpload(uid, None, files, new_transaction()))
    first, second = (FileKey(upload=upload, place=place) for place in range(2))
    for place in (first, second):
        job = await harness.adapters.documents.start_file(place)
        assert job is not None
    await harness.adapters.documents.mark_read(first, 1)
    await finish_imports(harness)
    assert await count_jobs(harness, uid) == 0
    await harness.adapters.documents.mark_read(second, 1)
    await finish_imports(harness)
    assert await count_jobs(harness, uid) == 1


async def test_tagging_is_queued_after_last_file_fails(harness: TwinHarness) -> None:
    uid = await harness.person("rolf")
    files = [NewFile(name=f"{n}.md", media_type="text/markdown", data=f"I met ANNA{n}.".encode()) for n in range(2)]
    upload = await harness.adapters.documents.create_upload(NewUpload(uid, None, files, new_transaction()))
    first, second = [await harness.adapters.documents.start_file(FileKey(upload=upload, place=n)) for n in range(2)]
    assert first is not None
    assert second is not None
    await harness.adapters.documents.mark_read(first, 1)
    await finish_imports(harness)
    assert await count_jobs(harness, uid) == 0
    await harness.adapters.documents.dead_letter_file(second, "no_text", "nothing in it")
    assert await count_jobs(harness, uid) == 1


async def test_nightly_run_queues_one_job_per_person(harness: TwinHarness) -> None:
    uid = await harness.person("nora")
    await harness.upload(uid, "a.md", "I met ANNA.\n")
    assert await count_jobs(harness, uid) == 0
    assert await harness.adapters.names.enqueue_all() >= 1
    await harness.adapters.names.enqueue_all()
    assert await count_jobs(harness, uid) == 1


async def test_bulk_messages_are_tagged_once_per_name(harness: TwinHarness) -> None:
    uid = await harness.person("bulk")
    texts = [*(f"Met OTTO on day {number}" for number in range(200)), "we met", "ILSE called", "We called"]
    await harness.upload(uid, "WhatsApp Chat with Ben.txt", make_whatsapp_export([("Bulk", text) for text in texts]))
    assert await make_tagger(harness).tag_next_batch(uid)
    assert [stored.event.mentions[0].text for stored in await mentions(harness, uid)] == ["OTTO", "ILSE"]
    assert await harness.adapters.names.count_pending(uid) == 0
