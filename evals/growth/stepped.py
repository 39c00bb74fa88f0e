"""A server in this process whose counts do not depend on timing.

Nothing polls, and no calls are batched. A room runs inside the request that starts it, and each other worker runs
afterwards, alone, if it has work. The stores, the API and the workers are the real ones. The
sentence encoder is not, because it would take a third of the time and sends no queries.
"""

import asyncio
import json
import os
import re
import tempfile
import threading
import time
from collections import defaultdict
from collections.abc import Callable, Generator, Mapping
from contextlib import ExitStack, contextmanager
from functools import cache, partial
from pathlib import Path
from typing import Any, override
from unittest.mock import AsyncMock, Mock, patch  # noqa: TID251  only Parley's own timers

import numpy as np
import uvicorn

from actors.hosting.runtime import Actor, get_actor
from evals.growth.meter import Meter, Usage, configure_postgres, name_statement
from evals.temporary_server import wait_until
from graph import embedded_falkordb
from memory import embedded_postgres
from memory.encoders.embedding import FloatArray
from negotiation.room_state.journal import RoomJournal
from parley.settings import load_settings
from serving.app import create_app
from serving.notifications.worker import NotificationWorker
from serving.workers.hosts import PROJECTOR, Hosts, ProjectorHost
from serving.workers.tasks import Dispatcher

_POSTGRES = {
    "shared_preload_libraries": "pg_stat_statements,auto_explain",
    "auto_explain.log_min_duration": "0",
    "auto_explain.log_analyze": "on",
    "auto_explain.log_timing": "off",
    "auto_explain.log_nested_statements": "on",
    "auto_explain.log_parameter_max_length": "0",
    "auto_explain.log_format": "json",
    "enable_seqscan": "off",  # as if the tables were large
    "autovacuum": "off",
    "synchronous_commit": "off",
}
_TAKE_JOB = """
DELETE FROM procrastinate_jobs WHERE id = (
    SELECT id FROM procrastinate_jobs WHERE coalesce(scheduled_at <= now(), true) ORDER BY priority DESC, id LIMIT 1
) RETURNING task_name, args
"""
_WORKERS = ("rooms", "sources", "jobs", "projections", "erasures", "notifications")
_MAX_STEPS = 500
_DIMENSION = 384
_NOT_INHERITED = ("PARLEY_", "PYTHONPATH", "OPENAI_", "ANTHROPIC_", "GEMINI_", "GOOGLE_API_KEY", "MEM0_")
# These depend on time: the check for a new LLM, the histogram of latencies, and the upkeep of connections.
_TIMED_STATEMENT = re.compile(r"llm_connection|request_counts|count_requests|^SET TIME ZONE|^SELECT \?$|^DEALLOCATE")


class SteppedHost(ProjectorHost):
    """Runs its workers only when it is told to."""

    @override
    async def run(self) -> None:
        """Start nothing."""

    async def run_worker(self, worker: str) -> None:
        """Run one step of a worker."""
        eraser = await self._eraser()
        adapters = eraser.adapters
        match worker:
            case "rooms":
                await self._activate_rooms(adapters)
            case "sources":
                await adapters.connections.enqueue_due()
            case "projections":
                await eraser.projector.step()
            case "erasures":
                await eraser.catch_up()
            case "notifications":
                notifier = NotificationWorker(adapters.settings, adapters.postgres, adapters.journal, adapters.plans)
                await notifier.notify_due()
                if notifier.sending:
                    await notifier.sending

    async def run_job(self, task: str, args: dict[str, Any]) -> None:
        """Run a job. Raises ValueError if it asks for a retry."""
        outcome = await Dispatcher((await self._eraser()).adapters)(task, args)
        if outcome.again:
            raise ValueError(f"{task} failed: {outcome.reason}")


class SteppedMeter(Meter):
    """Drives the background work, and also counts the rows that Postgres has `scanned`."""

    def __init__(self, state: Path, host: Actor[SteppedHost]) -> None:
        super().__init__(state, os.getpid())
        self._host = host
        self._plans = state / "postgres/postgres.log"
        self._sql.execute("SET auto_explain.log_min_duration = -1")

    @override
    def measure(self, action: Callable[[], object]) -> Usage:
        self._plans.write_text("")
        usage = super().measure(action)
        for entry in self._plans.read_text().split(" plan:\n\t")[1:]:
            explained, _ = json.JSONDecoder().raw_decode(entry)
            usage["scanned", name_statement(explained.get("Query Text", ""))] += _count_scanned_rows(explained["Plan"])
        return defaultdict(float, {key: amount for key, amount in usage.items() if not _TIMED_STATEMENT.search(key[1])})

    @override
    def measure_idle(self) -> Usage:
        """Return what it costs for each worker to look for work once."""
        return self.measure(lambda: [self._step(worker) for worker in _WORKERS])

    @override
    def wait_until_idle(self) -> None:
        for _ in range(_MAX_STEPS):
            if not (due := self._list_due_work()):
                return
            self._step(min(due, key=_WORKERS.index))
        raise ValueError(f"the background work does not end: {self._list_due_work()}")

    @override
    def _read_cpu_clocks(self) -> dict[int, float]:
        """Return this process's CPU seconds, by its ID.

        The stores are left out, because Postgres is busy explaining its plans.
        """
        return {os.getpid(): time.process_time()}

    def _step(self, worker: str) -> None:
        """Run one step of a worker. For "jobs", that is the next job that is due, if any."""
        if worker != "jobs":
            asyncio.run(self._host.call(SteppedHost.run_worker, worker))
        elif job := self._sql.execute(_TAKE_JOB).fetchone():
            asyncio.run(self._host.call(SteppedHost.run_job, job[0], job[1]))


def _count_scanned_rows(plan: dict[str, Any]) -> float:
    """Add up the table rows that an executed plan has kept or filtered out."""
    rows = sum(map(_count_scanned_rows, plan.get("Plans", ())))
    if "Relation Name" in plan and plan["Node Type"].endswith("Scan"):
        rows += (plan["Actual Rows"] + plan.get("Rows Removed by Filter", 0)) * plan["Actual Loops"]
    return rows


def _encode_tokens(rows: list[list[int]]) -> list[FloatArray]:
    """Stand in for the encoder: each token has a fixed vector, so texts are similar if they share tokens."""
    return [np.stack([_draw_vector(token) for token in row]) for row in rows]


@cache
def _draw_vector(seed: int) -> FloatArray:
    return np.random.default_rng(seed).standard_normal(_DIMENSION, dtype=np.float32)


def _build_environment() -> dict[str, str]:
    """Return this process's environment without Parley's settings and without an LLM."""
    inherited = {name: value for name, value in os.environ.items() if not name.startswith(_NOT_INHERITED)}  # noqa: TID251
    return inherited | {"PARLEY_ENV_FILE": ""}


@contextmanager
def stepped_server(settings: Mapping[str, str]) -> Generator[tuple[str, Path, Meter]]:
    """Yield the URL, the state folder and the meter. Its actors outlive it, so give it a process of its own.

    Args:
        settings: Environment variables, without their `PARLEY_` prefix.
    """
    with ExitStack() as stack:
        state = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="parley-bench-")))
        stack.callback(embedded_falkordb.stop, state / "graph")
        stack.callback(embedded_postgres.stop, state / "postgres")
        embedded_postgres.start_or_join(state / "postgres")
        embedded_postgres.stop(state / "postgres")
        configure_postgres(state, **_POSTGRES)
        conninfo = embedded_postgres.start_or_join(state / "postgres")  # As a URL, so that no actor restarts it.

        own = {
            **settings,
            "STATE": str(state),
            "RAY__ADDRESS": "none",
            "STORES__POSTGRES_URL": conninfo,
            "LOG_LEVEL": "WARNING",
        }
        environment = _build_environment() | {f"PARLEY_{name}": value for name, value in own.items()}
        stack.enter_context(patch.dict("os.environ", environment, clear=True))

        hosts = Hosts(load_settings())
        host = get_actor(hosts.settings, PROJECTOR, SteppedHost, hosts)
        replacements = {
            "serving.workers.hosts.Hosts.start_room": staticmethod(partial(host.call, SteppedHost.run_room)),
            "serving.runtime.request_counter.RequestCounter.flush_periodically": AsyncMock(),
            "serving.api.personal_data._PROJECTION_WAIT_S": 0,
            "negotiation.room_state.journal.RoomJournal.write_answer": RoomJournal.write,
            "negotiation.room_state.journal.HEARTBEAT_INTERVAL_S": 3600,
            "actors.knowing.twin_memory._SNAPSHOT_INTERVAL": 1,  # or a reload would replay a varying number of events
            "actors.knowing.profile.voice._MAX_SAMPLE_TEXTS": 5,  # so that a young project fills it
            # The style of so few texts changes by chance, and each change would rewrite its memory.
            "actors.knowing.projections.describe_style": Mock(return_value="They write short sentences."),
            "memory.encoders.embedding.LocalEmbedder._forward": staticmethod(_encode_tokens),
            "parley.system.concurrency.BATCH_SIZE": 1,
        }
        for target, replacement in replacements.items():
            stack.enter_context(patch(target, replacement))

        server = uvicorn.Server(
            uvicorn.Config(
                create_app(hosts.settings),
                port=0,
                log_level="error",
                timeout_keep_alive=3600,
                timeout_graceful_shutdown=1,
            )
        )
        thread = threading.Thread(target=server.run, daemon=True)
        thread.start()
        wait_until(lambda: server.started or not thread.is_alive(), "the API starts", 0.05)
        try:
            port = server.servers[0].sockets[0].getsockname()[1]
            yield f"http://127.0.0.1:{port}", state, SteppedMeter(state, host)
        finally:
            server.should_exit = True
            thread.join()
