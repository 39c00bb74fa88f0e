"""What a twin reads: the overview of a person's imports, their connected sources, and reading again with an LLM."""

import asyncio
import secrets
from collections import Counter, defaultdict
from contextlib import suppress
from datetime import date, datetime
from typing import TYPE_CHECKING, Annotated, Any

from cryptography.fernet import InvalidToken
from pydantic import ConfigDict, Field, HttpUrl

from ingestion.connectors.kinds import CONNECTOR_KINDS, ConnectionSpec, list_setup_steps, validate_connection
from ingestion.live_calendars import LIVE_KINDS, end_coverage
from memory.journal.connections import ConnectionKey, SourceConnection
from memory.journal.text_queue import TextQueue
from parley.errors import RequestError
from parley.identity import PersonId
from parley.profile.sources import identify_connection
from parley.records import Value
from parley.settings import Settings
from serving.api.import_estimates import Estimator, ReadingEstimate
from serving.api.monitoring import DeadLetterOut, present_dead_letter
from serving.api.operation import operation, route
from serving.api.releases import MAX_PROJECTS, RELEASE_TO, explain_unreleased, release_only_to
from serving.api.schema import Credential, Offset, Schema, Uid
from serving.api.settings import require_llm
from serving.api.uploads import SINCE, UploadStatus, list_uploads
from serving.auth.access import Access
from serving.auth.encryption import build_cipher
from serving.auth.rules import is_self
from serving.erasure.receipts import ErasureReceipt, ErasureTarget
from serving.services import Services

if TYPE_CHECKING:
    from ingestion.connectors.google_consent import GoogleConsent


_GOOGLE = "google_calendar"
_TICKET_TTL_S = 900
_MAX_DEAD_LETTERS = 200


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
    release_to: list[Uid] | None = Field(None, max_length=MAX_PROJECTS, description=RELEASE_TO)


class ConnectionOut(Schema):
    """A connected source and its polling status. Credentials are never included."""

    person: PersonId
    kind: str
    name: str
    source: str = Field(description="The ID by which it is released.")
    wanted: dict[str, Any]
    every_s: int | None = Field(description="Seconds between polls. Null if it is fetched only once.")
    next_at: datetime | None
    polled_at: datetime | None
    code: str | None = Field(description="Machine-readable cause of the last poll's failure.")
    reason: str | None = Field(description="Why the last poll failed, and what to do.")
    notice: str | None = Field(default=None, description="Set on connecting, if it is released to no project.")


class RereadingIn(Schema):
    """Whether to read. A pause begins after the current request."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"running": True}]})
    running: bool
    since: date | None = Field(None, description=SINCE)


class RereadingOut(Schema):
    """The imports that no LLM has read yet, and an estimate for reading them."""

    files: int
    running: bool
    estimate: ReadingEstimate


class IngestionOut(Schema):
    """All that a person's twin reads, and how far it has come."""

    person: PersonId
    sources: dict[str, SourceCounts] = Field(description="By source kind. `unread` has the files not parsed yet.")
    uploads: list[UploadStatus] = Field(description="A page of them, newest first, without their reviews.")
    connections: list[ConnectionOut]
    connectors: list[ConnectorOut]
    rereading: RereadingOut | None = Field(description="Null in offline mode.")
    names_waiting: int = Field(description="The number of texts that await entity extraction.")
    dead_letters: list[DeadLetterOut] = Field(description="The oldest 200 jobs that failed permanently.")


class _Ticket(Value):
    """A consent in progress. The browser keeps it encrypted, so any replica can complete it."""

    person: str
    redirect_uri: str
    state: str
    verifier: str


@route("GET /people/{uid}/ingestion", errors=[404])
@operation(is_self("uid"))
async def get_ingestion_status(
    services: Services,
    access: Access,
    uid: Uid,
    limit: Annotated[int, Field(ge=0, le=200, description="The most uploads to return.")] = 10,
    offset: Offset = 0,
) -> IngestionOut:
    """Get a person's uploads, connected sources and failed jobs, and what an LLM has yet to read."""
    adapters = services.adapters
    settings = services.settings
    await adapters.registry.get_person(uid)

    # These queries see different moments, so they follow the order in which work flows.
    # Work that moves on meanwhile is then seen twice. In any other order it could be missed, and look done.
    connections = await adapters.connections.list_for_person(uid)
    uploads = await list_uploads(services, uid, limit, offset)
    file_counts = await _count_files(services, uid)
    rereading = await _estimate_rereading(services, uid)
    names_waiting = await adapters.names.count_pending(uid) if settings.ingestion.entities else 0
    letters = await adapters.documents.list_dead_letters(uid, _MAX_DEAD_LETTERS)

    return IngestionOut(
        person=uid,
        sources=file_counts,
        uploads=uploads,
        connections=[_present_connection(connection) for connection in connections],
        connectors=[ConnectorOut(kind=kind, setup=list_setup_steps(kind, settings)) for kind in CONNECTOR_KINDS],
        rereading=rereading,
        names_waiting=names_waiting,
        dead_letters=[present_dead_letter(letter, access.caller) for letter in letters],
    )


async def _count_files(services: Services, uid: str) -> dict[str, SourceCounts]:
    """Count a person's files and their items, by kind of source."""
    sources: defaultdict[str, Counter[str]] = defaultdict(Counter)
    for row in await services.adapters.documents.count_by_source(uid):
        counts = {row.state: row.files, "files": row.files, "items": row.items, "done": row.done}
        sources[row.source or "unread"].update(counts)
    return {name: SourceCounts(**counts) for name, counts in sources.items()}


async def _estimate_rereading(services: Services, uid: str) -> RereadingOut | None:
    """Estimate the cost of having the LLM read what a person imported without one. Return None if none is connected.

    This sends nothing to the LLM.
    """
    adapters = services.adapters
    if not adapters.llm.name:
        return None

    queue = TextQueue(adapters.postgres, uid)
    queued = await queue.measure("again")
    files = queued or await queue.measure("offline")
    state = "again" if queued else "offline"
    days = (await queue.measure_days(files, state))[state]

    estimator = await Estimator.load(adapters, uid)
    return RereadingOut(files=len(files), running=bool(queued), estimate=estimator.estimate_periods(days))


@route("PUT /people/{uid}/rereading", status=204, errors=[404, 409])
@operation(is_self("uid"))
async def set_rereading(services: Services, access: Access, uid: Uid, body: RereadingIn) -> None:
    """Start, continue or pause reading offline imports with the LLM.

    Corrections stay, and nothing forgotten returns.
    """
    await services.adapters.registry.get_person(uid)
    queue = TextQueue(services.adapters.postgres, uid)
    if body.running:
        await access.spend("uploads")
        require_llm(services.adapters.llm.settings)
        await queue.move("offline", "again", body.since)
    else:
        await queue.move("again", "offline")


@route("PUT /people/{uid}/sources/{kind}/{name:path}", errors=[404, 409])
@operation(is_self("uid"), limit="uploads")
async def connect(
    services: Services, access: Access, uid: Uid, kind: str, name: str, body: ConnectionIn
) -> ConnectionOut:
    """Connect a remote source. It is fetched now, and then periodically if its kind is polled.

    `name` identifies it at the service: an X handle, a Telegram chat, a calendar ID or a URL.
    For `ical` and `caldav` it is a label, and the secret URL goes into `wanted.url`.
    With an empty body, a source that is connected already keeps its configuration, and is only fetched now.
    Without `release_to`, it keeps its releases, and a new one has none.
    """
    await services.adapters.registry.get_person(uid)
    connection = ConnectionKey(person=uid, kind=kind, name=name)
    source = identify_connection(connection.path)
    is_new = await services.adapters.connections.find(connection) is None
    is_configured = is_new or bool(body.model_fields_set - {"release_to"})
    config = await _check_configuration(connection, body, services) if is_configured else None

    if is_new or body.release_to is not None:  # An earlier connection of the same name may have been released.
        await release_only_to(services, uid, source, body.release_to or ())
    if config:
        await services.adapters.connections.put(connection, config.wanted, config.secret, config.every_s)
    else:
        await services.adapters.connections.poll_now(connection)

    stored = await services.adapters.connections.find(connection)
    assert stored is not None
    presented = _present_connection(stored)
    if is_new and not body.release_to:
        presented.notice = explain_unreleased(uid, source)
    return presented


async def _check_configuration(connection: ConnectionKey, body: ConnectionIn, services: Services) -> ConnectionSpec:
    """Validate a source's configuration, after redeeming any consent from Google."""
    from serving.workers.ingestion_composition import load_connectors  # A replica starts without importing the parsers.

    wanted = body.wanted
    if body.consent:
        token = await _redeem_consent(services.settings, connection.person, connection.kind, body.consent)
        wanted = wanted | {"refresh_token": token}
    connectors = await asyncio.to_thread(load_connectors, services.settings)
    return validate_connection(connectors, connection.kind, connection.name, wanted, body.every_s)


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
        return await services.hosts.erase(ErasureTarget(what="source", of=uid, name=connection.path))
    if not await services.adapters.connections.delete(connection):
        raise RequestError(f"{uid} has no source {kind} {name!r}.", 404, f"GET /people/{uid}/ingestion lists them.")
    return None


def _present_connection(stored: SourceConnection) -> ConnectionOut:
    """Convert a connection to its API form, without its credentials."""
    return ConnectionOut(**stored.model_dump(exclude={"secret", "cursor"}), source=identify_connection(stored.path))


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


async def _redeem_consent(settings: Settings, person: str, kind: str, consent: GoogleCodeIn) -> str:
    """Exchange Google's authorization code for a refresh token, which must never leave the server.

    Raises:
        RequestError: The ticket is not the person's (409), or the code or the kind of source is wrong (422).
    """
    if kind != _GOOGLE:
        raise RequestError(f"Only {_GOOGLE} is connected by consent.", 422, "Leave out `consent`.")
    ticket = _verify_ticket(settings, person, consent)
    return await asyncio.to_thread(lambda: _build_consent(settings, ticket).redeem(consent.code))


def _verify_ticket(settings: Settings, person: str, body: GoogleCodeIn) -> _Ticket:
    """Decrypt a consent's ticket. Raises RequestError (409) if it has expired, or has another person or state."""
    with suppress(InvalidToken):
        ticket = _Ticket.model_validate_json(build_cipher(settings, _GOOGLE).decrypt(body.ticket, _TICKET_TTL_S))
        if ticket.person == person and secrets.compare_digest(ticket.state, body.state):
            return ticket
    raise RequestError("This consent has expired or was not started here.", 409, "Connect the calendar again.")


def _build_consent(settings: Settings, ticket: _Ticket) -> "GoogleConsent":
    """Build the Google OAuth flow for a ticket. Raises RequestError (409) if the server is not set up for it."""
    if steps := list_setup_steps(_GOOGLE, settings):
        raise RequestError("Google Calendar is not set up on this server.", 409, " ".join(steps))
    from ingestion.connectors.google_consent import GoogleConsent

    return GoogleConsent(settings.google, ticket.redirect_uri, ticket.verifier)
