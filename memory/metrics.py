"""Server metrics in Postgres: requests, periodic tasks, evaluations, reconciliations and jumps of the clock."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime
from typing import Literal, NamedTuple

from pydantic import Field
from pydantic_core import to_json

from memory.postgres import Postgres, PostgresStore
from parley.records import Value

EvaluationMetric = Literal["golden_recall", "entity_f1"]
"""The subject of `golden_recall` is a person's ID; that of `entity_f1` is an entity type."""


@dataclass
class RequestCount:
    """One bucket of a request latency histogram.

    Attributes:
        route: The method and path template.
        code: The error code; empty for success.
        bucket: The bucket's upper bound in seconds.
        requests: The number of requests in this bucket alone.
        seconds: Their total duration.
    """

    route: str
    code: str
    bucket: float
    requests: int = 0
    seconds: float = 0.0


class ServerUsage(NamedTuple):
    """Server-wide totals.

    Attributes:
        engaged_people: Those who have voted, chosen or posted in the last seven days.
        room_silence_s: The longest time for which a running room has been inactive, outside the queue of passes.
        queued_rooms: Those that wait for their turn to hold a pass.
        queue_wait_s: How long the first of them has been waiting.
    """

    people: int
    engaged_people: int
    projects: int
    open_rooms: int
    room_silence_s: float
    queued_rooms: int
    queue_wait_s: float


class ProjectionCounts(Value):
    """A projection compared with the journal.

    Attributes:
        held: The number of its entries.
        missing: Entries that the journal has and it lacks.
        stray: Entries that it has and the journal lacks.
    """

    held: int
    missing: int
    stray: int


class ReconciliationReport(Value):
    """A person's projections before repair. `consistent` says whether they match the journal now."""

    person: str
    at: datetime
    mem0: ProjectionCounts
    index: ProjectionCounts
    graph: ProjectionCounts
    consistent: bool


class SelftestResult(Value):
    """Shares from 0 to 1 in a twin's last self-test. Null if there was nothing to test."""

    golden_recall: float | None = Field(None, description="Share of confirmed entries that the twin's search found")
    golden_answers: float | None = Field(None, description="Share of confirmed entries on which it answered rightly")
    golden_votes: float | None = Field(None, description="Share of hidden votes whose top option it predicted")


class MetricsStore(PostgresStore):
    """Metrics shared by all replicas. All methods raise `SyncError` if Postgres fails."""

    async def add_request_counts(self, counts: Iterable[RequestCount]) -> None:
        """Add a replica's new requests to the totals."""
        rows = to_json(list(counts), inf_nan_mode="strings").decode()
        await self._postgres.execute("count_requests", counts=rows)

    async def list_request_counts(self) -> list[RequestCount]:
        """List the all-time request counts of all replicas, ordered by route."""
        return [RequestCount(*row) for row in await self._postgres.fetch_all("request_counts")]

    async def get_usage(self, now: datetime) -> ServerUsage:
        """Return the server-wide totals at `now`."""
        rows = await self._postgres.fetch_all("server_usage", now=now)
        return ServerUsage(*rows[0])

    async def record_success(self, task: str) -> None:
        """Record that a periodic task has just succeeded."""
        await self._postgres.execute("routine_succeeded", task=task)

    async def get_last_successes(self) -> dict[str, datetime]:
        """Return when each periodic task last succeeded, by the database's clock."""
        return dict(await self._postgres.fetch_all("routines"))

    async def count_dead_letters(self) -> dict[str, int]:
        """Count dead letters by task."""
        return dict(await self._postgres.fetch_all("dead_letters_by_task"))

    async def record_evaluation(self, measure: str, subject: str, value: float | None) -> None:
        """Replace a metric's value for a person or, with `entity_f1`, an entity type. None means unmeasured.

        Raises:
            RequestError: 404 for an unknown person.
        """
        row = {"measure": measure, "subject": subject, "person": None if measure == "entity_f1" else subject}
        await self._postgres.execute("put_evaluation", **row, value=value)

    async def get_evaluations(self, measure: str) -> dict[str, float]:
        """Return a metric's latest values by person or, for `entity_f1`, by entity type."""
        return dict(await self._postgres.fetch_all("evaluations", measure=measure))

    async def get_selftest(self, person: str) -> SelftestResult:
        """Return the result of the last self-test of a person's twin."""
        rows = await self._postgres.fetch_all("evaluations_of", person=person, names=list(SelftestResult.model_fields))
        return SelftestResult.model_validate(dict(rows))

    async def list_untested(self) -> list[tuple[str, int]]:
        """List the UID and stream version of each person whose twin has new events since its last self-test."""
        return await self._postgres.fetch_all("untested_twins")

    async def record_reconciliation(self, report: ReconciliationReport) -> None:
        """Replace a person's reconciliation report, unless the person no longer exists."""
        row = {"person": report.person, "report": report.model_dump_json()}
        await self._postgres.execute("put_reconciliation", **row)

    async def list_reconciliations(self) -> list[ReconciliationReport]:
        """List everyone's latest reconciliation report, ordered by person."""
        rows = await self._postgres.fetch_all("reconciliations")
        return [ReconciliationReport.model_validate(report) for (report,) in rows]


class ClockJumpMonitor:
    """Ends waits that began at a time that is now in the future. An early retry is harmless."""

    def __init__(self, postgres: Postgres) -> None:
        self._postgres = postgres
        self._last: datetime | None = None

    async def check(self) -> None:
        """Make waiting retries due now, and reset heartbeats that lie in the future.

        This happens on the first call, and whenever the database's clock went backwards since the last one.

        Raises:
            SyncError: Postgres failed.
        """
        [(now,)] = await self._postgres.fetch_all("database_time")
        if self._last is None or now < self._last:
            await self._postgres.execute("end_future_waits")
        self._last = now
