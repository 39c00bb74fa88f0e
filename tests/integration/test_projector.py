"""The projector against a real outbox."""

import asyncio
from collections.abc import Sequence
from types import SimpleNamespace

import pytest

from ingestion.pipeline import IngestionPipeline
from memory.journal.uploads import FileKey, NewFile, NewUpload
from parley.journal import StoredEvent
from serving.workers.ingestion_composition import build_ingestion_stores
from tests.integration.twin_fixtures import TwinHarness

pytestmark = pytest.mark.core


class Observer:
    def __init__(self) -> None:
        self.calls = 0
        self.may_end = asyncio.Event()

    async def observe(self, batch: Sequence[StoredEvent]) -> int:
        self.calls += 1
        await self.may_end.wait()
        return batch[-1].version


async def test_slow_stream_blocks_no_other_and_starts_only_once(harness: TwinHarness) -> None:
    slow = Observer()
    quick = Observer()
    projector = harness.projector()
    outbox = harness.adapters.outbox
    harness.twins |= {"slow": SimpleNamespace(memory=slow), "quick": SimpleNamespace(memory=quick)}
    quick.may_end.set()
    for uid in ("slow", "quick"):
        await harness.person(uid)
        await harness.say(uid, "Anybody there?", "s", "m1")
        assert await asyncio.wait_for(projector.step(0.01), 60)
    while await outbox.count_pending("twin/quick", 1):
        await projector.step(0.01)
    assert await outbox.count_pending("twin/slow", 1) == 1
    slow.may_end.set()
    await projector.step()
    assert (slow.calls, (await outbox.measure_lag()).rows) == (1, 0)


async def test_a_message_is_projected_with_its_answer_or_after_a_wait(harness: TwinHarness) -> None:
    twin = await harness.activate(await harness.person("ana"))
    await harness.project_everything()

    async def count_pending_after(answer_wait_s: float) -> int:
        await harness.projector().step(answer_wait_s=answer_wait_s)
        return (await harness.adapters.outbox.measure_lag()).rows

    await harness.say("ana", "Anybody there?", "s", "m1")
    assert await count_pending_after(3600) == 1
    await twin.replier.reply("s", "m1")
    assert await count_pending_after(3600) == 0

    await harness.say("ana", "Still there?", "s", "m2")
    version = await harness.adapters.journal.head("twin/ana")
    await count_pending_after(0)
    assert await harness.adapters.outbox.count_pending("twin/ana", version) == 0
    await harness.project_everything()  # The other tests share the outbox.


async def test_long_backlog_does_not_hide_other_streams(harness: TwinHarness, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("serving.projection.projector._BATCH_ROWS", 2)
    for uid in ("first", "second"):
        harness.twins[await harness.person(uid)] = SimpleNamespace(memory=(observer := Observer()))
        observer.may_end.set()
        for message in "ab":
            await harness.say(uid, "Anybody there?", "s", message)
    await harness.projector().step()
    assert await harness.adapters.outbox.count_pending("twin/second", 2) == 0


async def test_an_upload_of_many_files_is_projected_in_batches(
    harness: TwinHarness, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("memory.journal.outbox.PARALLEL_FILES", 2)
    monkeypatch.setattr("serving.projection.projector._MAX_GATHERING_S", 3600)
    await harness.activate(await harness.person("diarist"))
    documents = harness.adapters.documents
    cards = [b"BEGIN:VCARD\nVERSION:3.0\nFN:Guest %d\nEND:VCARD\n" % number for number in range(5)]
    files = [NewFile(f"{number}.vcf", "text/vcard", card) for number, card in enumerate(cards)]  # Nothing to read.
    upload = await documents.create_upload(NewUpload("diarist", None, files, "cards"))
    pipeline = IngestionPipeline(build_ingestion_stores(harness.adapters))
    await harness.project_everything()

    async def count_ingested_after(place: int) -> int:
        await pipeline.import_file(FileKey(upload=upload, place=place))
        await harness.projector().step()
        return sum(file.state == "ingested" for file in (await documents.get_upload(upload)).files)

    assert await count_ingested_after(0) == 0

    await harness.say("diarist", "Anybody there?", "s", "m1")
    assert await count_ingested_after(1) == 2, "a message does not wait"
    await harness.project_everything()

    with monkeypatch.context() as later:
        later.setattr("serving.projection.projector._MAX_GATHERING_S", 0)
        assert await count_ingested_after(2) == 3, "the wait is limited"

    assert await count_ingested_after(3) == 3
    assert await count_ingested_after(4) == 5, "the last file does not wait"


async def test_of_a_projected_import_only_what_concerns_rooms_stays_in_the_outbox(
    harness: TwinHarness, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("serving.projection.projector._BATCH_ROWS", 2)
    await harness.activate(await harness.person("cleo"))
    await harness.project_everything()
    lines = [f"14/05/2026, 10:{minute:02} - Cleo: Stop number {minute}." for minute in range(20)]
    lines.append("14/05/2026, 11:00 - Cleo: I am allergic to celery.")
    await harness.upload("cleo", "WhatsApp Chat with Dev.txt", "\n".join(lines))

    await harness.projector().step()

    [waiting] = await harness.adapters.outbox.fetch_pending()
    assert [stored.event.kind for stored in waiting.events] == ["preference_stated", "file_unread"]
    await harness.project_everything()


async def test_what_is_left_to_embed_is_measured_by_each_file_s_own_texts(harness: TwinHarness) -> None:
    await harness.activate(await harness.person("dora"))
    documents = harness.adapters.documents
    chat = "\n".join(f"14/05/2026, 10:{minute:02} - Dora: See you." for minute in range(20))
    diary = "We walked along the river to the old mill. " * 100
    texts = {"diary.md": diary.strip(), "WhatsApp Chat with Dev.txt": chat}
    files = [NewFile(name, "text/plain", text.encode()) for name, text in texts.items()]
    upload = await documents.create_upload(NewUpload("dora", None, files, "mixed"))
    pipeline = IngestionPipeline(build_ingestion_stores(harness.adapters))
    await pipeline.import_files([FileKey(upload=upload, place=place) for place in range(2)])

    lengths = [file.item_chars for file in (await documents.get_upload(upload)).files]
    assert lengths == [len(diary.strip()), len("See you.")]
    await harness.project_everything()
