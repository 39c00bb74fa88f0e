"""How the health check and the metrics report failing work."""

import asyncio
from types import SimpleNamespace
from typing import Any
from unittest.mock import Mock

from ingestion.pipeline import DONE, JobOutcome
from memory.jobs import QueuedJob
from memory.metrics import MetricsStore
from parley.errors import LlmError
from serving.api.monitoring import get_health, render_server_metrics
from serving.workers.scheduler import Scheduler
from tests.integration.twin_fixtures import TwinHarness


def make_services(harness: TwinHarness) -> Any:
    adapters = harness.adapters
    directory = SimpleNamespace(count_active=lambda: asyncio.sleep(0, 0))
    parts = {
        "stores": harness,
        "directory": directory,
        "probe_memories": lambda: harness.memory_store.list_memories("x"),
    }
    return SimpleNamespace(adapters=adapters, settings=adapters.settings, **parts)


class FailingObserver:
    async def observe(self, _: object) -> int:
        raise LlmError("Ana said: karaoke")


async def test_projection_failure_is_reported_by_code_without_user_text(
    harness: TwinHarness,
) -> None:
    assert (await get_health(make_services(harness), Mock())).lag.error is None
    harness.twins |= {await harness.person("ana"): SimpleNamespace(memory=FailingObserver())}
    await harness.say("ana", "Anybody there?", "s", "m1")
    await harness.projector().step()
    report = await get_health(make_services(harness), Mock())
    assert (report.status, report.lag.rows, report.lag.attempts, report.lag.error) == ("degraded", 1, 1, "LLM_ERROR")
    assert "karaoke" not in report.model_dump_json()


async def test_dead_lettered_periodic_job_is_counted_until_it_succeeds(harness: TwinHarness) -> None:
    adapters = harness.adapters

    async def count_dead_letters_after(outcome: JobOutcome, person: str) -> str:
        job = QueuedJob(id=1, task="find_names", args={"person": person}, attempts=adapters.settings.ingestion.tries)
        await Scheduler(adapters, lambda *_: asyncio.sleep(0, outcome))._handle(job)
        metrics = (await render_server_metrics(make_services(harness), MetricsStore(adapters.postgres))).decode()
        return metrics.partition('parley_routine_dead_letters{task="find_names"} ')[2].partition("\n")[0]

    failed = JobOutcome(again=True, reason="It failed.")
    ben = await harness.person("ben")
    cara = await harness.person("cara")
    runs = [(failed, ben), (failed, ben), (DONE, cara), (DONE, ben)]
    assert [await count_dead_letters_after(*run) for run in runs] == ["1.0", "1.0", "1.0", "0.0"]
    assert await adapters.documents.list_dead_letters() == []
