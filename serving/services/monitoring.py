"""Operations for operators: metrics, evaluation results and reconciliation reports."""

from memory.monitoring.metrics import MetricsStore
from serving.auth.access import Access
from serving.auth.rules import OPERATOR
from serving.monitoring.faithfulness import load_faithfulness, render_twin_metrics
from serving.monitoring.requests import RequestCounter
from serving.replica import Replica
from serving.schemas.monitoring import EvaluationIn
from serving.services.metrics import render_server_metrics
from serving.services.operation import operation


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
