"""Connected sources, the progress of ingestion, and failed jobs."""

import asyncio
import secrets
from contextlib import suppress
from datetime import datetime
from typing import TYPE_CHECKING, Annotated, Any

from cryptography.fernet import InvalidToken
from pydantic import ConfigDict, Field, HttpUrl

from ingestion.connectors.kinds import CONNECTOR_KINDS, list_setup_steps
from memory.metrics import ReconciliationReport
from parley.errors import RequestError
from parley.identity import PersonId
from parley.records import Value
from parley.settings import Settings
from serving.api.operation import operation, route
from serving.api.schema import Schema, Uid
from serving.auth.access import Access
from serving.auth.encryption import build_cipher
from serving.auth.rules import is_self
from serving.services import Services

if TYPE_CHECKING:
    from ingestion.connectors.google_consent import GoogleConsent
from ingestion.connectors.kinds import validate_connection
from ingestion.live_calendars import LIVE_KINDS, end_coverage
from memory.jobs import NewJob, count_jobs
from memory.journal.connections import ConnectionKey, SourceConnection
from memory.journal.uploads import DeadLetter
from memory.metrics import MetricsStore
from parley.identity import UID_PATTERN
from serving.api.schema import Limit, Offset
from serving.auth.rules import OPERATOR, is_omitted, owns_dead_letter
from serving.auth.tokens import Caller
from serving.erasure.receipts import ErasureReceipt, ErasureTarget
from serving.workers.periodic import NIGHTLY_TASKS, RECONCILE

Credential = Annotated[str, Field(max_length=4096, pattern=r"^[!-~]+$")]


_GOOGLE = "google_calendar"
_TICKET_TTL_S = 900

PersonFilter = Annotated[str | None, Field(pattern=UID_PATTERN, description="Restrict to this person.")]


class ConnectorOut(Schema):
    """A kind of remote source."""

    kind: str
    setup: list[str] = Field(description="What the operator must still do. Empty if the connector is ready.")


class GoogleConsentIn(Schema):
    """A redirect URI that is registered with the OAuth client."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"redirect_uri": "https://parley.example/"}]})

    redirect_uri: HttpUrl


class GoogleConsentOut(Schema):
    """Send the person to `url`, and keep `ticket` until they return. It is valid for 15 minutes."""

    url: str
    ticket: str


class GoogleCodeIn(Schema):
    """The ticket, and the parameters that Google added to the redirect URI."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"ticket": "gAAAA", "state": "Xq3", "code": "4/0Ab"}]})

    ticket: Credential
    state: Credential
    code: Credential


class SourceCounts(Schema):
    """Files of one source kind by state, with their total (`items`) and stored (`done`) items."""

    files: int
    queued: int = 0
    reading: int = 0
    ingested: int = 0
    failed: int = 0
    items: int
    done: int


class ConnectionIn(Schema):
    """A connector's configuration. The options in `wanted` depend on its kind."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"wanted": {"depth": 2}, "every_s": 86400}]})
    wanted: dict[str, Any] = Field(default_factory=dict)
    every_s: int | None = Field(None, ge=60, description="Seconds between polls. The default depends on the kind.")
    consent: GoogleCodeIn | None = Field(None, description="What came of POST /people/{uid}/google-consent.")


class ConnectionOut(Schema):
    """A connected source and its polling status. Credentials are never included."""

    person: PersonId
    kind: str
    name: str
    wanted: dict[str, Any]
    every_s: int | None = Field(description="Seconds between polls. Null if it is fetched only once.")
    next_at: datetime | None
    polled_at: datetime | None
    code: str | None = Field(description="Machine-readable cause of the last poll's failure.")
    reason: str | None = Field(description="Why the last poll failed, and what to do.")


class IngestionOut(Schema):
    """A person's ingestion progress.

    `sources` is keyed by source kind, with `unread` for files not parsed yet. `names_waiting` counts the texts that
    await entity extraction.
    """

    person: PersonId
    sources: dict[str, SourceCounts]
    connections: list[ConnectionOut]
    connectors: list[ConnectorOut]
    names_waiting: int
    dead_letters: int


class JobsOut(Schema):
    """Job counts: ready (`waiting`), scheduled for a retry (`later`), running and dead-lettered."""

    waiting: int
    later: int
    running: int
    dead_letters: int
    reconciliations: list[ReconciliationReport] = Field(
        description="The latest comparison of each person's projections with their journal."
    )


class DeadLetterOut(Schema):
    """A job that failed permanently. POST /dead-letters/redrive queues it again."""

    id: str
    person: str | None
    source: str
    name: str
    task: str
    code: str
    reason: str
    attempts: int
    at: datetime


class RedriveOut(Schema):
    """The number of jobs or deliveries that were queued again."""

    redriven: int


class _Ticket(Value):
    """A consent in progress. The browser keeps it encrypted, so any replica can complete it."""

    person: str
    redirect_uri: str
    state: str
    verifier: str


def list_connectors(settings: Settings) -> list[ConnectorOut]:
    """List the kinds of source that can be connected, and what the server lacks for each."""
    return [ConnectorOut(kind=kind, setup=list_setup_steps(kind, settings)) for kind in CONNECTOR_KINDS]


@route("POST /people/{uid}/google-consent", errors=[404, 409])
@operation(is_self("uid"))
async def start_google_consent(services: Services, access: Access, uid: Uid, body: GoogleConsentIn) -> GoogleConsentOut:
    """Get the URL at which a person allows read access to their Google Calendar.

    When they return, send `consent` to PUT /people/{uid}/sources/google_calendar/primary, or another calendar ID.
    """
    await services.adapters.registry.get_person(uid)
    ticket = _Ticket(
        person=uid, state=secrets.token_urlsafe(), verifier=secrets.token_urlsafe(64), **body.model_dump(mode="json")
    )
    consent = await asyncio.to_thread(_build_consent, services.settings, ticket)
    encrypted = build_cipher(services.settings, _GOOGLE).encrypt(ticket.model_dump_json().encode())
    return GoogleConsentOut(url=consent.build_url(ticket.state), ticket=encrypted.decode())


async def redeem_consent(settings: Settings, person: str, kind: str, consent: GoogleCodeIn) -> str:
    """Exchange Google's authorization code for a refresh token, which must never leave the server.

    Raises:
        RequestError: The ticket is not the person's (409), or the code or the kind of source is wrong (422).
    """
    if kind != _GOOGLE:
        raise RequestError(f"Only {_GOOGLE} is connected by consent.", 422, "Leave out `consent`.")
    ticket = _verify_ticket(settings, person, consent)
    return await asyncio.to_thread(lambda: _build_consent(settings, ticket).redeem(consent.code))


def _verify_ticket(settings: Settings, person: str, body: GoogleCodeIn) -> _Ticket:
    with suppress(InvalidToken):
        ticket = _Ticket.model_validate_json(build_cipher(settings, _GOOGLE).decrypt(body.ticket, _TICKET_TTL_S))
        if ticket.person == person and secrets.compare_digest(ticket.state, body.state):
            return ticket
    raise RequestError("This consent has expired or was not started here.", 409, "Connect the calendar again.")


def _build_consent(settings: Settings, ticket: _Ticket) -> "GoogleConsent":
    if steps := list_setup_steps(_GOOGLE, settings):
        raise RequestError("Google Calendar is not set up on this server.", 409, " ".join(steps))
    from ingestion.connectors.google_consent import GoogleConsent

    return GoogleConsent(settings.google, ticket.redirect_uri, ticket.verifier)


@route("GET /people/{uid}/ingestion", errors=[404])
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


@route("GET /ingestion")
@operation(OPERATOR)
async def get_job_counts(services: Services, access: Access) -> JobsOut:
    """Get the number of jobs in the queue by state, and the results of the latest reconciliation."""
    counts = await services.adapters.postgres.run(count_jobs)
    return JobsOut(
        **counts.model_dump(),
        dead_letters=await services.adapters.documents.count_dead_letters(),
        reconciliations=await MetricsStore(services.adapters.postgres).list_reconciliations(),
    )


@route("POST /ingestion/{task}", status=202, errors=[404])
@operation(OPERATOR)
async def run_task(services: Services, access: Access, task: str) -> JobsOut:
    """Queue a periodic task now: `trim`, `summarise`, `find_names`, `selftest` or `reconcile`."""
    if task not in (*NIGHTLY_TASKS, RECONCILE):
        raise RequestError(f"Unknown task {task!r}.", 404, f"Use {', '.join(NIGHTLY_TASKS)} or {RECONCILE}.")
    await services.adapters.postgres.enqueue([NewJob(task=task, dedupe_key=task)])
    return await get_job_counts(services, access)


@route("GET /dead-letters")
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


@route("POST /dead-letters/redrive", status=202, errors=[404])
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


@route("PUT /people/{uid}/sources/{kind}/{name:path}", errors=[404, 409])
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


@route("POST /people/{uid}/sources/{kind}/{name:path}", status=202, errors=[404])
@operation(is_self("uid"), limit="uploads")
async def poll_source(services: Services, access: Access, uid: Uid, kind: str, name: str) -> ConnectionOut:
    """Fetch a connected source now."""
    connection = ConnectionKey(person=uid, kind=kind, name=name)
    if not await services.adapters.connections.poll_now(connection):
        raise _build_not_found(connection)
    stored = await services.adapters.connections.find(connection)
    assert stored is not None
    return _present_connection(stored)


@route("DELETE /people/{uid}/sources/{kind}/{name:path}", errors=[404])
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
