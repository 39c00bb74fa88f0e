"""Operations for a person's inbox and e-mail settings."""

import re
import secrets
from typing import Annotated

from pydantic import Field

from memory.notifications.addresses import AddressStore
from memory.notifications.inbox import NOTIFICATION_KINDS, ConflictStore, InboxStore
from parley.errors import RequestError, VoteError
from parley.identity import parse_owner
from parley.people import Person
from parley.settings.groups import EMAIL_PATTERN
from parley.text.quotation import sanitise_name
from serving.auth.access import Access
from serving.auth.rules import PUBLIC, is_self
from serving.notifications.content import NotificationContent, describe_notification
from serving.notifications.mailer import Mailer
from serving.replica import Services
from serving.room_index import ListedRoom, load_listed_rooms
from serving.runtime.record import find_base_url
from serving.schemas.base import Offset, Uid
from serving.schemas.notifications import (
    EmailSettingsIn,
    EmailSettingsOut,
    EmailTokenIn,
    Inbox,
    MarkReadIn,
    NotificationOut,
)
from serving.services.conflicts import check_room
from serving.services.operation import operation

UnsubscribeToken = Annotated[str, Field(pattern=r"^[A-Za-z0-9-]{1,100}$")]

_CONFIRMATION = """This address was entered for the Parley account of "{name}".
If that was you, confirm it within 24 hours:

{base_url}/#/confirm-email/{token}

If not, ignore this message. You will get no notifications.
"""


@operation(is_self("uid"))
async def list_notifications(
    services: Services,
    access: Access,
    uid: Uid,
    limit: Annotated[int, Field(ge=0, le=50, description="0 returns only the unread count.")] = 20,
    offset: Offset = 0,
) -> Inbox:
    """List a person's notifications. Answered questions and replaced results are left out."""
    adapters = services.adapters
    person, inbox = await adapters.registry.get_person(uid), InboxStore(adapters.postgres)
    latest, notifications = await inbox.list_latest(uid, limit, offset), []
    listed = await load_listed_rooms(adapters.journal, list({each.stream for each in latest if each.stream}))
    rooms = {each.stream: each for each in listed}
    for each in latest:
        room = rooms.get(each.stream or "")
        content = await describe_notification(each, room, adapters.registry, person.timezone)
        if content and room and each.kind == "conflict":
            content = await _name_conflict(content, uid, room, services)
        if content:
            fields = each.model_dump(include={"id", "kind", "project", "created_at", "read"}) | content.model_dump()
            notifications.append(NotificationOut(**fields, room_id=each.stream and parse_owner(each.stream)))
    return Inbox(unread=await inbox.count_unread(uid), notifications=notifications)


async def _name_conflict(
    content: NotificationContent, person: str, room: ListedRoom, services: Services
) -> NotificationContent | None:
    """Add the words that e-mail leaves out. An erasure or the passing of time may have ended the conflict."""
    try:
        conflict = await check_room(room, person, services)
    except VoteError:
        return content
    if conflict is None:
        await ConflictStore(services.adapters.postgres).remove(person, room.stream)
        return None
    return content.replace(text=conflict.describe())


@operation(is_self("uid"))
async def mark_notifications_read(services: Services, access: Access, uid: Uid, body: MarkReadIn) -> None:
    """Mark notifications as read."""
    await services.adapters.registry.get_person(uid)
    await InboxStore(services.adapters.postgres).mark_read(uid, body.up_to, body.room_id)


async def load_email_settings(services: Services, uid: str) -> EmailSettingsOut:
    """Return a person's e-mail address and what is sent to it."""
    stored = await AddressStore(services.adapters.postgres).load(uid)
    return EmailSettingsOut(
        available=Mailer(services.settings).is_configured,
        address=stored.address,
        pending_address=stored.pending_address,
        kinds=[kind for kind in NOTIFICATION_KINDS if kind not in stored.muted],
        last_error=stored.last_error,
    )


@operation(is_self("uid"))
async def change_email_settings(
    services: Services, access: Access, uid: Uid, body: EmailSettingsIn
) -> EmailSettingsOut:
    """Change or remove a person's e-mail address, or choose what is sent to it. The old address is told."""
    person, addresses = await services.adapters.registry.get_person(uid), AddressStore(services.adapters.postgres)
    if body.address is not None:
        await access.spend("emails")
        await _request_confirmation(services, person, body.address.strip())
        await services.sessions.record_address(access.caller.session, body.address.strip())
    elif "address" in body.model_fields_set:
        await addresses.remove(uid)
    if body.kinds is not None:
        await addresses.set_muted(uid, set(NOTIFICATION_KINDS) - set(body.kinds))
    return await load_email_settings(services, uid)


async def _request_confirmation(services: Services, person: Person, address: str) -> None:
    if not re.fullmatch(EMAIL_PATTERN, address):
        raise RequestError("This is not an e-mail address that Parley can use.", 422, "Write it like ana@example.org.")
    await services.limiter.spend(f"confirmation to {address.lower()}", "emails")
    name, token = sanitise_name(person.name, person.uid), secrets.token_urlsafe(32)
    text = _CONFIRMATION.format(name=name, base_url=find_base_url(services.settings), token=token)
    await Mailer(services.settings).send(address, "Confirm your e-mail address for Parley", text)
    await AddressStore(services.adapters.postgres).request(person.uid, address, token)


@operation(PUBLIC)
async def confirm_email_address(services: Services, access: Access, body: EmailTokenIn) -> None:
    """Confirm an address. This signs nobody in."""
    if not await AddressStore(services.adapters.postgres).confirm(body.token):
        raise RequestError("This link has expired or was replaced.", 404, "Ask for a new one in your Parley inbox.")


@operation(PUBLIC)
async def unsubscribe(services: Services, access: Access, token: UnsubscribeToken) -> None:
    """Turn off all notifications by e-mail (RFC 8058). The token is in every message."""
    if not await AddressStore(services.adapters.postgres).unsubscribe(token):
        raise RequestError(
            "This link is no longer valid.", 404, "Use the link in a newer message, or your Parley inbox."
        )
