"""Routes for ingestion progress, dead letters and connectors."""

import asyncio
from typing import Annotated, Any

from fastapi import APIRouter, Body, Query, Response

from ingestion.connectors.kinds import CONNECTOR_KINDS, validate_connection
from ingestion.live_calendars import LIVE_KINDS, end_coverage
from memory.jobs import NewJob, count_jobs, enqueue
from memory.journal.connections import ConnectionKey, SourceConnection
from memory.journal.entity_progress import EXTRACT_ENTITIES_TASK
from memory.journal.uploads import DeadLetter
from parley.errors import RequestError
from parley.identity import UID_PATTERN
from serving.api.dependencies import ReplicaDep, Uid
from serving.auth.access import AccessDep
from serving.auth.tokens import Caller
from serving.erasure.receipts import ErasureReceipt, ErasureTarget
from serving.ingestion_composition import load_connectors
from serving.schemas.ingestion import (
    ConnectionIn,
    ConnectionOut,
    DeadLetterOut,
    IngestionOut,
    JobsOut,
    RedriveOut,
    SourceCounts,
)
from serving.workers.hosts import wake_projector
from serving.workers.nightly_jobs import RECONCILE, SUMMARISE, TRIM

router = APIRouter(tags=["ingestion"])

PersonFilter = Annotated[str | None, Query(pattern=UID_PATTERN, description="Restrict to this person.")]


@router.get("/people/{uid}/ingestion", responses={404: {}})
async def get_ingestion_status(uid: Uid, replica: ReplicaDep) -> IngestionOut:
    """Get a person's ingestion progress by source."""
    await replica.adapters.registry.get_person(uid)
    sources: dict[str, dict[str, int]] = {}
    for row in await replica.adapters.documents.count_by_source(uid):
        counts = sources.setdefault(row.source or "unread", {"files": 0, "items": 0, "done": 0})
        counts[row.state] = counts.get(row.state, 0) + row.files
        counts["files"] += row.files
        counts["items"] += row.items
        counts["done"] += row.done
    return IngestionOut(
        person=uid,
        sources={name: SourceCounts.model_validate(counts) for name, counts in sources.items()},
        connections=[_present_connection(each) for each in await replica.adapters.connections.list_for_person(uid)],
        names_waiting=await replica.adapters.names.count_pending(uid) if replica.settings.ingestion.entities else 0,
        dead_letters=await replica.adapters.documents.count_dead_letters(uid),
    )


@router.get("/ingestion")
async def get_job_counts(replica: ReplicaDep) -> JobsOut:
    """Get the number of jobs in the queue, by state."""
    counts = await replica.adapters.postgres.run(count_jobs)
    return JobsOut(**counts.model_dump(), dead_letters=await replica.adapters.documents.count_dead_letters())


@router.post("/ingestion/{task}", status_code=202, responses={404: {}})
async def run_task(task: str, replica: ReplicaDep) -> JobsOut:
    """Queue a periodic task now: `trim`, `summarise`, `find_names` or `reconcile`."""
    if task not in (TRIM, SUMMARISE, EXTRACT_ENTITIES_TASK, RECONCILE):
        raise RequestError(
            f"Unknown task {task!r}.", 404, f"Use {TRIM}, {SUMMARISE}, {EXTRACT_ENTITIES_TASK} or {RECONCILE}."
        )

    async def work(connection: Any) -> None:
        await enqueue(connection, [NewJob(task=task, dedupe_key=task)])

    await replica.adapters.postgres.run(work)
    return await get_job_counts(replica)


@router.get("/dead-letters")
async def list_dead_letters(replica: ReplicaDep, access: AccessDep, person: PersonFilter = None) -> list[DeadLetterOut]:
    """List permanently failed jobs, oldest first.

    Operators see the codes, but not the names and reasons, which may quote personal data.
    """
    return [
        _present_dead_letter(each, access.caller) for each in await replica.adapters.documents.list_dead_letters(person)
    ]


@router.post("/dead-letters/{id}/redrive", status_code=202, responses={404: {}})
async def redrive(id: str, replica: ReplicaDep) -> RedriveOut:
    """Queue a dead-lettered job again."""
    if not await replica.adapters.documents.redrive(id):
        raise RequestError(f"There is no dead letter {id!r}.", 404, "GET /dead-letters lists them.")
    await wake_projector(replica.settings)
    return RedriveOut(redriven=1)


@router.post("/dead-letters/redrive", status_code=202)
async def redrive_all(replica: ReplicaDep, person: PersonFilter = None) -> RedriveOut:
    """Queue all dead-lettered jobs again, or only one person's."""
    count = 0
    for letter in await replica.adapters.documents.list_dead_letters(person, limit=None):
        count += await replica.adapters.documents.redrive(letter.id)
    await wake_projector(replica.settings)
    return RedriveOut(redriven=count)


@router.put("/people/{uid}/sources/{kind}/{name:path}", responses={404: {}, 409: {}})
async def connect(
    uid: Uid, kind: str, name: str, body: Annotated[ConnectionIn, Body()], replica: ReplicaDep, access: AccessDep
) -> ConnectionOut:
    """Connect a remote source. It is fetched now, and then periodically if its kind is polled.

    `name` identifies it at the service: an X handle, a Telegram chat, a calendar ID or a URL.
    For `ical` and `caldav` it is a label, and the secret URL goes into `wanted.url`.
    """
    await replica.adapters.registry.get_person(uid)
    if kind == "telegram" and not (access.caller.owner or body.wanted.get("session")):
        raise RequestError("Only the owner may use the server's Telegram account.", 403, "Give wanted.session.")
    connectors = await asyncio.to_thread(lambda: load_connectors(replica.settings))
    config = validate_connection(connectors, kind, name, body.wanted, body.every_s)
    connection = ConnectionKey(person=uid, kind=kind, name=name)
    await replica.adapters.connections.put(connection, config.wanted, config.secret, config.every_s)
    stored = await replica.adapters.connections.find(connection)
    assert stored is not None
    return _present_connection(stored)


@router.post("/people/{uid}/sources/{kind}/{name:path}", status_code=202, responses={404: {}})
async def poll_source(uid: Uid, kind: str, name: str, replica: ReplicaDep) -> ConnectionOut:
    """Fetch a connected source now."""
    connection = ConnectionKey(person=uid, kind=kind, name=name)
    if not await replica.adapters.connections.poll_now(connection):
        raise _build_not_found(connection)
    stored = await replica.adapters.connections.find(connection)
    assert stored is not None
    return _present_connection(stored)


@router.delete("/people/{uid}/sources/{kind}/{name:path}", response_model=ErasureReceipt, responses={204: {}, 404: {}})
async def disconnect(
    uid: Uid, kind: str, name: str, replica: ReplicaDep, erase: bool = False
) -> Response | ErasureReceipt:
    """Disconnect a source and delete its credentials. Imported data is kept (204).

    With `erase=true` the data is erased too, even if the source was disconnected earlier.
    """
    connection = ConnectionKey(person=uid, kind=kind, name=name)
    if kind in LIVE_KINDS:  # Also without a connection, which an imported twin may lack.
        await replica.adapters.registry.get_person(uid)
        await end_coverage(replica.adapters.journal, connection, replica.adapters.clock.now())
    if erase:
        return await replica.erase(ErasureTarget(what="source", of=uid, name=f"{kind}/{name}"))
    if not await replica.adapters.connections.delete(connection):
        raise _build_not_found(connection)
    return Response(status_code=204)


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
    if not reader.owner and (letter.person is None or letter.person != reader.person):
        letter = letter.model_copy(update={"name": "", "reason": "Visible only to its owner. See `code`."})
    return DeadLetterOut(**letter.model_dump(exclude={"args"}))
