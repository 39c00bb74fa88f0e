"""Routes for operators: metrics, evaluation results and reconciliation reports."""

from fastapi import APIRouter, Request, Response
from fastapi.responses import PlainTextResponse

from memory.monitoring.metrics import MetricsStore, ReconciliationReport
from serving.api.dependencies import ReplicaDep
from serving.monitoring.faithfulness import load_faithfulness, render_twin_metrics
from serving.monitoring.metrics import render_server_metrics
from serving.schemas.monitoring import EvaluationIn

router = APIRouter(tags=["monitoring"])


@router.get("/metrics", response_class=PlainTextResponse)
async def get_metrics(request: Request, replica: ReplicaDep) -> PlainTextResponse:
    """Get the metrics of all replicas in Prometheus text format. Unmeasured values have no sample."""
    figures = MetricsStore(replica.adapters.postgres)
    await request.app.state.requests.flush(figures)
    text = await render_server_metrics(replica, figures) + render_twin_metrics(
        await load_faithfulness(replica.feedback)
    )
    return PlainTextResponse(text, media_type="text/plain; version=0.0.4")


@router.put("/metrics/evaluations", status_code=204, response_class=Response, responses={404: {}})
async def publish_evaluation(body: EvaluationIn, replica: ReplicaDep) -> None:
    """Publish evaluation results, which /metrics shows until they are replaced."""
    for subject, value in body.values.items():
        await MetricsStore(replica.adapters.postgres).record_evaluation(body.measure, subject, value)


@router.get("/reconciliation")
async def list_reconciliations(replica: ReplicaDep) -> list[ReconciliationReport]:
    """List the latest comparison of each person's projections with their journal.

    POST /ingestion/reconcile starts a new one.
    """
    return await MetricsStore(replica.adapters.postgres).list_reconciliations()
