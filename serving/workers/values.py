"""The job in which a twin reviews new entries and rewrites its person's values."""

from datetime import timedelta

from memory.jobs import NewJob
from parley.clock import SystemClock
from serving.composition import Adapters

VALUES_TASK = "write_values"


async def schedule_values(adapters: Adapters, person: str) -> None:
    """Queue the job, unless it is waiting already. Its delay lets one LLM call cover a whole conversation."""
    at = SystemClock().now() + timedelta(seconds=adapters.settings.ingestion.values_delay_s)
    job = NewJob(task=VALUES_TASK, args={"person": person}, dedupe_key=f"{VALUES_TASK}/{person}", at=at, priority=-1)
    await adapters.postgres.enqueue([job])
