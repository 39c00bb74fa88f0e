"""The health check, and operations for operators: metrics, evaluation results and reconciliation reports."""

import asyncio
from collections.abc import Awaitable
from importlib.metadata import version

from memory.monitoring.metrics import MetricsStore
from parley.errors import SyncError, TwinError
from parley.llm.state import BudgetStatus, LlmState
from serving.auth.access import Access
from serving.auth.rules import OPERATOR, PUBLIC
from serving.monitoring.faithfulness import load_faithfulness, render_twin_metrics
from serving.monitoring.requests import RequestCounter
from serving.replica import Replica
from serving.schemas.monitoring import EvaluationIn, Health, ProjectionLag
from serving.services.metrics import render_server_metrics
from serving.services.operation import operation
from serving.workers.nightly_jobs import PERIODIC_TASKS

_VERSION = version("parley")
_MAX_LAG_S = 30.0  # Allows for loading a twin on a busy machine.
_PROBE_TIMEOUT_S = 3.0
_PROBE_SHA256 = "0" * 64


@operation(OPERATOR)
async def get_metrics(replica: Replica, access: Access, requests: RequestCounter) -> bytes:
    """Get the metrics of all replicas in Prometheus text format. Unmeasured values have no sample."""
    figures = MetricsStore(replica.adapters.postgres)
    await requests.flush(figures)
    server = await render_server_metrics(replica, figures)
    return server + render_twin_metrics(await load_faithfulness(replica.feedback))


@operation(OPERATOR)
async def publish_evaluation(replica: Replica, access: Access, body: EvaluationIn) -> None:
    """Publish evaluation results, which /metrics shows until they are replaced."""
    for subject, value in body.values.items():
        await MetricsStore(replica.adapters.postgres).record_evaluation(body.measure, subject, value)


@operation(PUBLIC)
async def get_health(replica: Replica, access: Access) -> Health:
    """Check the stores, the LLM and the projection lag. A store that hangs is reported as unavailable.

    Responds with 503 if Postgres is unavailable. Any other failure gives the status `degraded`.
    """
    adapters, stores = replica.adapters, replica.stores
    probing_llm = asyncio.create_task(probe_llm(replica))
    lag, succeeded, redis, graph, memories, originals = await asyncio.gather(
        _probe(adapters.outbox.measure_lag()),
        _probe(MetricsStore(adapters.postgres).get_last_successes()),
        _probe(adapters.streams.is_alive()),
        _probe(stores.graph.list_facts("project-healthz", adapters.clock.now())),
        _probe(replica.probe_memories()),
        _probe(adapters.originals.read_variants(_PROBE_SHA256)),
    )
    llm, budget = await probing_llm
    available = {
        "postgres": lag is not None,
        "redis": bool(redis),
        "graph": graph is not None,
        "memories": memories is not None,
    }
    if replica.settings.s3.bucket:
        available["originals"] = originals is not None
    if lag is None:  # Without Postgres nothing can be stored.
        unavailable = ", ".join(name for name, is_up in available.items() if not is_up)
        raise SyncError(f"No answer from: {unavailable}", retryable=True)
    model = adapters.llm.name or "composed"
    is_lagging = lag.attempts > 0 or lag.oldest_s > _MAX_LAG_S
    lacks_llm = budget == "spent" or (llm is not None and llm.status == "down")
    return Health(
        status="ok" if all(available.values()) and not is_lagging and not lacks_llm else "degraded",
        lag=ProjectionLag(rows=lag.rows, oldest_s=lag.oldest_s, attempts=lag.attempts, error=lag.error_code),
        stores=available,
        model=model,
        llm=llm,
        llm_budget=budget,
        version=_VERSION,
        last_success={task: (succeeded or {}).get(task) for task in PERIODIC_TASKS},
    )


async def probe_llm(replica: Replica) -> tuple[LlmState | None, BudgetStatus | None]:
    """Return the LLM's state and that of the server's budget, each None if its store does not answer."""
    llm = replica.adapters.llm
    return await asyncio.gather(_probe(llm.read_state()), _probe(llm.read_budget()))


async def _probe[T](request: Awaitable[T]) -> T | None:
    """Return the result, or None on failure or timeout."""
    try:
        async with asyncio.timeout(_PROBE_TIMEOUT_S):
            return await request
    except (TwinError, TimeoutError):
        return None
