"""Schemas for the health check and metrics."""

from datetime import datetime
from typing import Annotated, Literal

from pydantic import ConfigDict, Field

from memory.monitoring.metrics import EvaluationMetric
from parley.identity import UID_PATTERN
from parley.llm.state import BudgetStatus, LlmState
from serving.schemas.base import Schema


class ProjectionLag(Schema):
    """How far the memory store and the graph are behind the journal."""

    rows: int = Field(description="Outbox rows not yet projected.")
    oldest_s: float = Field(description="Age of the oldest such row, in seconds.")
    attempts: int = Field(0, description="The highest failure count of any row. Rows are retried indefinitely.")
    error: str | None = Field(None, description="The code of that row's last failure. Details are in the log.")


class Health(Schema):
    """The server's health. `stores` says which stores responded."""

    status: Literal["ok", "degraded"]
    lag: ProjectionLag
    stores: dict[str, bool]
    model: str = Field(description="The LLM's name, or `composed` in offline mode.")
    llm: LlmState | None = Field(description="Null if it could not be read in time.")
    llm_budget: BudgetStatus | None = Field(description="The server's daily budget. Imports pause when it is low.")
    version: str
    last_success: dict[str, datetime | None] = Field({}, description="When each periodic task last succeeded.")


class EvaluationIn(Schema):
    """Evaluation results to publish in /metrics."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"measure": "entity_f1", "values": {"place": 0.8}}]})
    measure: EvaluationMetric
    values: dict[Annotated[str, Field(pattern=UID_PATTERN)], Annotated[float, Field(ge=0, le=1)]] = Field(
        max_length=100, description="Scores by twin UID or by entity type."
    )
