"""The hourly job that compares projections with the journal, and repairs them."""

import logging
from typing import Any

from actors.directory import Directory
from actors.reconciliation import ProjectionAuditor, ProjectionDifference
from actors.twin_memory import TwinMemory
from graph.queries import DECISION_IDS
from ingestion.pipeline import DONE, JobOutcome
from memory.monitoring.metrics import MetricsStore, ProjectionCounts, ReconciliationReport
from parley.errors import RequestError, TwinError
from parley.identity import derive_id, project_group, twin_address
from parley.people import Person
from parley.text.quotation import sanitise_name
from serving.composition import Adapters

log = logging.getLogger(__name__)

_LOCK_TTL_S = 900.0


async def reconcile(adapters: Adapters, twins: Directory) -> JobOutcome:
    """Check everybody's projections, loading only the twins that need a repair.

    One person's failure does not block the others. If any difference remains, the outcome requests a retry.
    """
    stores = adapters.stores
    for project in await adapters.registry.list_projects():
        rows = await stores.graph.cypher(project_group(project.id), DECISION_IDS)
        await adapters.decisions.store.mark_unprojected(project.id, but=rows[0]["ids"] if rows else ())
    comparison, inconsistent = ProjectionAuditor(adapters.journal, stores.memory_store, stores.graph, adapters.clock), 0
    for person in await adapters.registry.list_people():
        try:
            report = await _reconcile_person(person, comparison, adapters, twins)
        except (TwinError, RequestError) as error:
            if isinstance(error, TwinError) and error.retryable:
                raise  # A store is unavailable, which affects everybody.
            log.warning("projections cannot be reconciled", extra={"twin": person.uid, "error": error})
            inconsistent += 1
        else:
            await MetricsStore(adapters.postgres).record_reconciliation(report)
            inconsistent += not report.consistent
    return (
        JobOutcome(again=True, reason=f"Projections of {inconsistent} people still differ: GET /ingestion.")
        if inconsistent
        else DONE
    )


async def _reconcile_person(
    person: Person, comparison: ProjectionAuditor, adapters: Adapters, twins: Directory
) -> ReconciliationReport:
    position = await adapters.leases.get_position(twin_address(person.uid))
    mem0, graph = await comparison.compare(person.uid, sanitise_name(person.name, person.uid), position)
    consistent = not (mem0 or graph) or await _repair(person.uid, adapters, twins)
    at = adapters.clock.now()
    return ReconciliationReport(
        person=person.uid, at=at, mem0=_count_differences(mem0), graph=_count_differences(graph), consistent=consistent
    )


async def _repair(person: str, adapters: Adapters, twins: Directory) -> bool:
    """Repair and return whether it worked. The twin's lease is the fence, so the Redis lock is optional."""
    log.warning("projections differ from the journal; repairing", extra={"twin": person})
    lock = f"reconcile:{derive_id('person', person).hex}"
    if (token := await adapters.streams.acquire(lock, _LOCK_TTL_S)) is None and await adapters.streams.is_alive():
        return False
    try:
        twin = twins.twin(person)
        consistent = await twin.call(TwinMemory.repair_projections)
        await twin.sleep()  # Its keyword index was built from the stale projection.
        return consistent
    finally:
        if token is not None:
            await adapters.streams.release(lock, token)


def _count_differences(difference: ProjectionDifference[Any]) -> ProjectionCounts:
    return ProjectionCounts(held=len(difference.stored), missing=len(difference.missing), stray=len(difference.stray))
