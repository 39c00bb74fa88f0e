"""Operations for ingestion progress, dead letters and connectors."""

import asyncio
from typing import Annotated

from pydantic import Field

from ingestion.connectors.kinds import CONNECTOR_KINDS, validate_connection
from ingestion.live_calendars import LIVE_KINDS, end_coverage
from memory.jobs import NewJob, count_jobs
from memory.journal.connections import ConnectionKey, SourceConnection
from memory.journal.uploads import DeadLetter
from memory.monitoring.metrics import MetricsStore
from parley.errors import RequestError
from parley.identity import UID_PATTERN
from serving.auth.access import Access
from serving.auth.rules import OPERATOR, is_omitted, is_self, owns_dead_letter
from serving.auth.tokens import Caller
from serving.erasure.receipts import ErasureReceipt, ErasureTarget
from serving.replica import Services
from serving.schemas.base import Limit, Offset, Uid
from serving.schemas.ingestion import (
    ConnectionIn,
    ConnectionOut,
    DeadLetterOut,
    IngestionOut,
    JobsOut,
    RedriveOut,
    SourceCounts,
)
from serving.services.connectors import list_connectors, redeem_consent
from serving.services.operation import operation
from serving.workers.nightly_jobs import NIGHTLY_TASKS, RECONCILE

PersonFilter = Annotated[str | None, Field(pattern=UID_PATTERN, description="Restrict to this person.")]


@operation(is_self("uid"))
async def get_ingestion_status(services: Services, access: Access, uid: Uid) -> IngestionOut:
    """Get a person's ingestion progress, their connected sources and the available connectors."""
    await services.adapters.registry.get_person(uid)
    sources: dict[str, dict[str, int]] = {}
    for row in await services.adapters.documents.count_by_source(uid):
        counts = sources.setdefault(row.source or "unread", {"files": 0, "items": 0, "done": 0})
        counts[row.state] = counts.get(row.state, 0) + row.files
        counts["files"] += row.files
        counts["items"] += row.items
        counts["done"] += row.done
    return IngestionOut(
        person=uid,
        sources={name: SourceCounts.model_validate(counts) for name, counts in sources.items()},
        connections=[_present_connection(each) for each in await services.adapters.connections.list_for_person(uid)],
        connectors=list_connectors(services.settings),
        names_waiting=await services.adapters.names.count_pending(uid) if services.settings.ingestion.entities else 0,
        dead_letters=await services.adapters.documents.count_dead_letters(uid),
    )


@operation(OPERATOR)
async def get_job_counts(services: Services, access: Access) -> JobsOut:
    """Get the number of jobs in the queue by state, and the results of the latest reconciliation."""
    counts = await services.adapters.postgres.run(count_jobs)
    return JobsOut(
        **counts.model_dump(),
        dead_letters=await services.adapters.documents.count_dead_letters(),
        reconciliations=await MetricsStore(services.adapters.postgres).list_reconciliations(),
    )


@operation(OPERATOR)
async def run_task(services: Services, access: Access, task: str) -> JobsOut:
    """Queue a periodic task now: `trim`, `summarise`, `find_names`, `selftest` or `reconcile`."""
    if task not in (*NIGHTLY_TASKS, RECONCILE):
        raise RequestError(f"Unknown task {task!r}.", 404, f"Use {', '.join(NIGHTLY_TASKS)} or {RECONCILE}.")
    await services.adapters.postgres.enqueue([NewJob(task=task, dedupe_key=task)])
    return await get_job_counts(services, access)


@operation(OPERATOR | is_self("person"))
async def list_dead_letters(
    services: Services, access: Access, person: PersonFilter = None, limit: Limit = 200, offset: Offset = 0
) -> list[DeadLetterOut]:
    """List permanently failed jobs, oldest first.

    Operators see the codes, but not the names and reasons, which may quote personal data.
    """
    return [
        _present_dead_letter(each, access.caller)
        for each in await services.adapters.documents.list_dead_letters(person, limit, offset)
    ]


@operation(OPERATOR | owns_dead_letter("id") | (is_self("person") & is_omitted("id")))
async def redrive(services: Services, access: Access, id: Uid | None = None, person: PersonFilter = None) -> RedriveOut:
    """Queue dead-lettered jobs again: the one with this `id`, or else one person's, or else all."""
    documents, count = services.adapters.documents, 0
    if id is None:
        for letter in await documents.list_dead_letters(person, limit=None):
            count += await documents.redrive(letter.id)
    elif await documents.redrive(id):
        count = 1
    else:
        raise RequestError(f"There is no dead letter {id!r}.", 404, "GET /dead-letters lists them.")
    return RedriveOut(redriven=count)


@operation(is_self("uid"), limit="uploads")
async def connect(
    services: Services, access: Access, uid: Uid, kind: str, name: str, body: ConnectionIn
) -> ConnectionOut:
    """Connect a remote source. It is fetched now, and then periodically if its kind is polled.

    `name` identifies it at the service: an X handle, a Telegram chat, a calendar ID or a URL.
    For `ical` and `caldav` it is a label, and the secret URL goes into `wanted.url`.
    """
    from serving.ingestion_composition import load_connectors  # A replica starts without importing the parsers.

    await services.adapters.registry.get_person(uid)
    wanted = body.wanted
    if body.consent:
        wanted = wanted | {"refresh_token": await redeem_consent(services.settings, uid, kind, body.consent)}
    connectors = await asyncio.to_thread(lambda: load_connectors(services.settings))
    config = validate_connection(connectors, kind, name, wanted, body.every_s)
    connection = ConnectionKey(person=uid, kind=kind, name=name)
    await services.adapters.connections.put(connection, config.wanted, config.secret, config.every_s)
    stored = await services.adapters.connections.find(connection)
    assert stored is not None
    return _present_connection(stored)


@operation(is_self("uid"), limit="uploads")
async def poll_source(services: Services, access: Access, uid: Uid, kind: str, name: str) -> ConnectionOut:
    """Fetch a connected source now."""
    connection = ConnectionKey(person=uid, kind=kind, name=name)
    if not await services.adapters.connections.poll_now(connection):
        raise _build_not_found(connection)
    stored = await services.adapters.connections.find(connection)
    assert stored is not None
    return _present_connection(stored)


@operation(is_self("uid"), limit="erasures")
async def disconnect(
    services: Services, access: Access, uid: Uid, kind: str, name: str, erase: bool = False
) -> ErasureReceipt | None:
    """Disconnect a source and delete its credentials. Imported data is kept (204).

    With `erase=true` the data is erased too, even if the source was disconnected earlier.
    """
    connection = ConnectionKey(person=uid, kind=kind, name=name)
    if kind in LIVE_KINDS:  # Also without a connection, which an imported twin may lack.
        await services.adapters.registry.get_person(uid)
        await end_coverage(services.adapters.journal, connection, services.adapters.clock.now())
    if erase:
        return await services.hosts.erase(ErasureTarget(what="source", of=uid, name=f"{kind}/{name}"))
    if not await services.adapters.connections.delete(connection):
        raise _build_not_found(connection)
    return None


def _build_not_found(name: ConnectionKey) -> RequestError:
    return RequestError(
        f"{name.person} has no source {name.kind} {name.name!r}",
        404,
        f"Connect it first; kinds: {', '.join(sorted(CONNECTOR_KINDS))}.",
    )


def _present_connection(stored: SourceConnection) -> ConnectionOut:
    """Convert a connection to its API form, without its credentials."""
    return ConnectionOut(**stored.model_dump(exclude={"secret", "cursor"}))


def _present_dead_letter(letter: DeadLetter, reader: Caller) -> DeadLetterOut:
    name, reason = "", "Visible only to its owner. See `code`."
    if reader.owner or (letter.person is not None and letter.person == reader.person):
        name, reason = letter.name, letter.reason
    return DeadLetterOut(name=name, reason=reason, **letter.model_dump(exclude={"args", "name", "reason"}))
