"""Operations that say which connectors are ready, and connect Google Calendar by consent."""

import asyncio
import secrets
from contextlib import suppress
from typing import TYPE_CHECKING

from cryptography.fernet import InvalidToken

from ingestion.connectors.kinds import CONNECTOR_KINDS, list_setup_steps
from parley.errors import RequestError
from parley.records import Value
from parley.settings import Settings
from serving.auth.access import Access
from serving.auth.encryption import build_cipher
from serving.auth.rules import is_self
from serving.replica import Services
from serving.schemas.base import Uid
from serving.schemas.settings import ConnectorOut, GoogleCodeIn, GoogleConsentIn, GoogleConsentOut
from serving.services.operation import operation

if TYPE_CHECKING:
    from ingestion.connectors.google_consent import GoogleConsent


_GOOGLE = "google_calendar"
_TICKET_TTL_S = 900


class _Ticket(Value):
    """A consent in progress. The browser keeps it encrypted, so any replica can complete it."""

    person: str
    redirect_uri: str
    state: str
    verifier: str


def list_connectors(settings: Settings) -> list[ConnectorOut]:
    """List the kinds of source that can be connected, and what the server lacks for each."""
    return [ConnectorOut(kind=kind, setup=list_setup_steps(kind, settings)) for kind in CONNECTOR_KINDS]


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
