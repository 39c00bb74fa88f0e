"""Jobs that wait for the LLM, behind the server's model wrappers, with one worker slot. All answers are scripted."""

import asyncio
import json
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator, Sequence
from copy import replace
from dataclasses import dataclass, field
from typing import Any
from unittest.mock import AsyncMock, Mock

import pytest

from actors.hosting.directory import Directory
from ingestion.extraction import grounding
from ingestion.pipeline import DONE, JobOutcome
from memory.jobs import QueuedJob
from memory.journal.entity_progress import EXTRACT_ENTITIES_TASK
from memory.journal.text_queue import READ_TEXT_TASK
from memory.journal.uploads import READ_FILE_TASK, FileKey
from parley.errors import LlmTooLarge, LlmUnavailable
from parley.events.imports import EntitiesFound
from parley.events.twin import PreferenceStated
from parley.llm.model import ProviderModel
from parley.ports import ChatMessage
from serving.composition import Adapters
from serving.providers.llm_connection import LlmConnection
from serving.workers.pool import WorkerPool
from serving.workers.scheduler import Scheduler
from serving.workers.tasks import Dispatcher
from tests.fakes.extraction import answer_extraction, claim
from tests.fakes.gemini_endpoint import EntityReply, GeminiEndpoint
from tests.fakes.model_endpoint import ModelEndpoint
from tests.fakes.twin_handle import make_handle
from tests.integration.imports import build_file, events, load_statements, receive
from tests.integration.twin_fixtures import TwinHarness

FOODS = ("celery", "sesame", "mustard")
NOTES = [f"A trace of {food} sends me to hospital." for food in FOODS]
CLAIMS = [claim("allergy", f"of {food}", food) for food in FOODS]


async def find_allergies(prompt: str) -> dict[str, Any]:
    return answer_extraction(prompt, CLAIMS)


@dataclass
class JobRig:
    harness: TwinHarness
    adapters: Adapters
    answer: Callable[[str], Awaitable[dict[str, Any]]] = find_allergies
    prompts: list[str] = field(default_factory=list[str])

    async def complete(self, messages: Sequence[ChatMessage], **_: object) -> str:
        self.prompts.append(prompt := messages[-1].content)
        return json.dumps(await self.answer(prompt))

    async def upload(self, uid: str, *notes: str) -> list[FileKey]:
        await self.harness.activate(await self.harness.person(uid))
        return [await receive(self.harness, uid, build_file("note", uid, note)) for note in notes]

    async def run(self, files: Sequence[FileKey]) -> bool:
        """Run the files' jobs and then their people's, each at once, and return whether all are done."""
        dispatch = Dispatcher(self.adapters)
        people = {(await self.adapters.documents.get_upload(file.upload)).person for file in files}
        async with asyncio.timeout(120):
            outcomes = await asyncio.gather(*(dispatch(READ_FILE_TASK, dict(file)) for file in files))
            outcomes += await asyncio.gather(*(dispatch(READ_TEXT_TASK, {"person": person}) for person in people))
        return not any(outcome.again for outcome in outcomes)


@pytest.fixture(scope="module")
def unused_endpoint() -> Iterator[ModelEndpoint]:
    with ModelEndpoint([]) as endpoint:
        yield endpoint


@pytest.fixture
async def rig(
    harness: TwinHarness, unused_endpoint: ModelEndpoint, monkeypatch: pytest.MonkeyPatch
) -> AsyncIterator[JobRig]:
    settings = LlmConnection(base_url=unused_endpoint.base_url, name="scripted").apply(harness.adapters.settings)
    rig = JobRig(harness, replace(harness.adapters, settings=settings))
    monkeypatch.setattr(ProviderModel, "complete", rig.complete)
    monkeypatch.setattr(WorkerPool, "_count_slots", AsyncMock(return_value=1))
    monkeypatch.setattr("serving.workers.pool.run_in_worker", lambda _, step, *args, cpus: step(rig.adapters, *args))
    monkeypatch.setattr("ingestion.reading.queue._MAX_GATHER_S", 120)
    monkeypatch.setattr(Directory, "twin", lambda _, uid: make_handle(harness.twins[uid]))
    yield rig
    await rig.adapters.llm.close()


async def test_each_upload_has_one_request_and_waits_for_no_other(rig: JobRig) -> None:
    everybody = asyncio.Barrier(9)

    async def answer_together(prompt: str) -> dict[str, Any]:
        await everybody.wait()
        return await find_allergies(prompt)

    rig.answer = answer_together
    assert await rig.run([file for uid in ("al", "bea", "cy") for file in await rig.upload(uid, *NOTES)])
    assert len(rig.prompts) == 9
    stated = await events(rig.harness, "bea", PreferenceStated)
    assert len({fact.transaction_id for fact in stated}) == 3
    for statement in await load_statements(rig.harness, "bea"):
        assert statement.span
        assert await rig.adapters.originals.read_text(statement.span.document) == statement.quote.encode()


async def test_a_full_batch_is_read_once_the_other_files_can_be_searched(
    rig: JobRig, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("ingestion.reading.queue.MAX_BATCH_CHARS", 10)
    first, second = await rig.upload("gus", *NOTES[:2])
    dispatch = Dispatcher(rig.adapters)
    await dispatch(READ_FILE_TASK, dict(first))
    count_unread_files = rig.adapters.documents.count_unread_files
    prompts_before_the_second = []

    async def import_second_meanwhile(person: str) -> int:
        if unread := await count_unread_files(person):
            prompts_before_the_second.append(len(rig.prompts))
            await dispatch(READ_FILE_TASK, dict(second))
        return unread

    monkeypatch.setattr(rig.adapters.documents, "count_unread_files", import_second_meanwhile)
    await dispatch(READ_TEXT_TASK, {"person": "gus"})
    assert prompts_before_the_second == [0]
    assert len(await load_statements(rig.harness, "gus")) == 2


async def test_a_long_document_is_scanned_once_for_all_its_steps(rig: JobRig, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("ingestion.reading.queue.PARALLEL_BATCHES", 1)
    monkeypatch.setattr(grounding, "split_blocks", scan := Mock(wraps=grounding.split_blocks))
    walks = "\n\n".join(f"Walk number {number} led along the river to the old café." for number in range(1200))
    assert await rig.run(await rig.upload("hana", f"{walks}\n\n{NOTES[0]}"))

    assert len(rig.prompts) > 2
    assert scan.call_count == 1
    [allergy] = await load_statements(rig.harness, "hana")
    text = await rig.adapters.originals.read_text(allergy.span.document)
    assert text[allergy.span.start : allergy.span.end].decode() == NOTES[0]


async def test_names_come_from_the_call_that_extracts_entries(rig: JobRig) -> None:
    names = [{"type": "gpe", "texts": ["Lisbon", "Atlantis"]}, {"type": "WEATHER", "texts": ["rain"]}, "Olga"]
    rig.answer = AsyncMock(return_value={"statements": [], "names": names})
    files = await rig.upload("named", "I met Olga in Lisbon, in the rain.")
    await Dispatcher(rig.adapters)(READ_FILE_TASK, dict(files[0]))
    await Dispatcher(rig.adapters)(EXTRACT_ENTITIES_TASK, {"person": "named"})

    assert await rig.run(files)

    [found] = await events(rig.harness, "named", EntitiesFound)
    assert [(mention.type, mention.text, mention.start) for mention in found.event.mentions] == [("GPE", "Lisbon", 14)]
    assert len(rig.prompts) == 1


async def test_an_oversized_request_is_split_and_a_retry_keeps_finished_ones(rig: JobRig) -> None:
    [file] = await rig.upload("long", ("\n\n" + "The shed is green. " * 80 + "\n\n").join(NOTES))
    answered = list[str]()
    crashes = [OSError("the process was lost")]

    async def answer_short(prompt: str) -> dict[str, Any]:
        if len(prompt.partition("<text")[2].partition("</text>")[0]) > 1700:
            raise LlmTooLarge("too long", status=413)
        if answered and crashes:
            raise crashes.pop()
        answered.append(prompt)
        return await find_allergies(prompt)

    rig.answer = answer_short
    assert not await rig.run([file])
    assert await rig.run([file])
    assert [statement.origin for statement in await load_statements(rig.harness, "long")] == ["llm"] * 3
    assert len(answered) == len(set(answered))


@pytest.mark.parametrize("failure", [LlmUnavailable("It is down."), JobOutcome(again=True)])
async def test_reading_outlasts_any_outage(rig: JobRig, monkeypatch: pytest.MonkeyPatch, failure: object) -> None:
    uid = await rig.harness.person("patient")
    dispatch = AsyncMock(side_effect=[*[failure] * 100, DONE])
    queued = [QueuedJob(id=1, task=READ_TEXT_TASK, args={"person": uid}, attempts=0)]
    monkeypatch.setattr("memory.postgres.enqueue", AsyncMock(side_effect=lambda _, jobs: queued.extend(jobs)))
    scheduler = Scheduler(rig.adapters, dispatch)
    for job in queued:
        await scheduler._handle(job)
    assert dispatch.call_count == 101
    assert not await rig.adapters.documents.list_dead_letters(uid)


async def test_waiting_steps_start_when_a_node_joins(harness: TwinHarness, monkeypatch: pytest.MonkeyPatch) -> None:
    resources = {"CPU": 1}
    both = asyncio.Barrier(2)
    cpus_seen = list[int]()

    async def run_step(*_: object, cpus: int) -> None:
        cpus_seen.append(resources["CPU"])
        await asyncio.sleep(0.05)
        resources["CPU"] = 2
        await both.wait()

    monkeypatch.setattr("ray.cluster_resources", lambda: resources)
    monkeypatch.setattr("serving.workers.pool.run_in_worker", run_step)
    monkeypatch.setattr("serving.workers.pool._RECOUNT_S", 0.01)
    pool = WorkerPool(harness.adapters.settings)
    await asyncio.wait_for(asyncio.gather(pool.run(AsyncMock()), pool.run(AsyncMock())), 120)
    assert cpus_seen == [1, 2]


async def test_gemini_is_charged_for_the_names_of_a_bulk_import(rig: JobRig, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("ingestion.steps.new_content._MAX_MESSAGES_AT_ONCE", 1)
    monkeypatch.setattr("parley.llm.endpoint._BILLED", set())
    uid = await rig.harness.person("bulk")
    file = await receive(rig.harness, uid, build_file("export", uid, *NOTES))
    with GeminiEndpoint([EntityReply({0: []})] * 2) as endpoint:
        gemini = replace(rig.adapters.settings.gemini, base_url=endpoint.base_url)
        rig.adapters = replace(rig.adapters, settings=rig.adapters.settings.model_copy(update={"gemini": gemini}))
        await Dispatcher(rig.adapters)(READ_FILE_TASK, dict(file))
        await Dispatcher(rig.adapters)(EXTRACT_ENTITIES_TASK, {"person": uid})
    assert NOTES[0] in endpoint.requests[-1].texts
    assert (await rig.adapters.ledger.get_cost_today(uid)).calls == len(endpoint.requests) + 1, "and the probe"
