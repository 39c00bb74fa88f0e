"""A person's inbox, and which of it is sent to them by e-mail."""

import re
import secrets
from copy import replace
from datetime import datetime
from typing import Annotated

from pydantic import ConfigDict, Field

from actors.advising.text import summarise_advice
from memory.notifications.addresses import AddressStore
from memory.notifications.conflicts import ConflictStore
from memory.notifications.inbox import NOTIFICATION_KINDS, AccountKind, InboxStore, NotificationKind
from negotiation.room_state.reader import Reader
from parley.errors import RequestError, VoteError
from parley.identity import UID_PATTERN, parse_owner
from parley.people import Person
from parley.settings.groups import EMAIL_PATTERN
from parley.text.quotation import name_or_default
from serving.api.conflicts import check_room
from serving.api.operation import operation, route
from serving.api.schema import FreeText, Offset, Schema, Uid
from serving.api.submissions.seats import name_waiting
from serving.auth.access import Access
from serving.auth.rules import NOT_AGENT, PUBLIC, is_self
from serving.notifications.content import NotificationContent, describe_notification
from serving.notifications.digests import SettledDecision
from serving.notifications.mailer import Mailer
from serving.runtime.record import find_base_url
from serving.services import Services
from serving.stores.room_index import ListedRoom, load_listed_rooms

MAX_ID = 2**53
_MAX_QUOTE_CHARS = 200

UnsubscribeToken = Annotated[str, Field(pattern=r"^[A-Za-z0-9-]{1,100}$")]

_CONFIRMATION = """This address was entered for the Parley account of "{name}".
If that was you, confirm it within 24 hours:

{base_url}/#/confirm-email/{token}

If not, ignore this message. You will get no notifications.
"""


class NotificationOut(Schema):
    """Something that concerns a person."""

    id: int
    kind: NotificationKind | AccountKind
    project: str | None = Field(description="Null for a digest, and for the account's news, which cannot be muted.")
    room_id: str | None = Field(description="Null if it is not about a room.")
    recommendation: str | None = Field(None, description="For `noticed`, the ID for GET /recommendations/{id}.")
    task: str | None = Field(None, description="For a notice of a task, the ID of its line in the project's plan.")
    settled: list[SettledDecision] = Field([], description="For `settled`, the daily digest: what the twin agreed to.")
    heading: str = Field(examples=["Decided"])
    title: str = Field(description="The room's question, the project's title, a task, or the account's news.")
    text: str
    link: str = Field(description="The URL fragment of the web page to open.")
    created_at: datetime
    read: bool


class Inbox(Schema):
    """A page of notifications, newest first."""

    unread: int = Field(description="How many rooms and projects have news. 100 means that many or more.")
    notifications: list[NotificationOut]


class MarkReadIn(Schema):
    """Which notifications to mark as read. An empty object means all."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"up_to": 12}]})

    up_to: int | None = Field(None, ge=0, le=MAX_ID, description="Only those up to and including this ID.")
    room_id: str | None = Field(None, pattern=UID_PATTERN, description="Only those about this room.")
    project: str | None = Field(None, pattern=UID_PATTERN, description="Only those about this project, not its rooms.")
    kind: NotificationKind | AccountKind | None = Field(None, description="Only those of this kind.")


class EmailSettingsIn(Schema):
    """A change to a person's e-mail settings. Omitted fields are unchanged."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"address": "ana@example.org", "kinds": ["decided"]}]})
    address: Annotated[FreeText, Field(max_length=254)] | None = Field(
        None, description="Gets a confirmation link, and applies once that is used. Null removes the address."
    )
    kinds: list[NotificationKind] | None = Field(None, description="What is sent, also of what is already waiting.")


class EmailTokenIn(Schema):
    """The token at the end of a confirmation link."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"token": "from-the-link"}]})

    token: FreeText = Field(max_length=100)


class EmailSettingsOut(Schema):
    """A person's e-mail settings."""

    available: bool = Field(description="Whether this server can send e-mail.")
    address: str | None = Field(description="The confirmed address.")
    pending_address: str | None = Field(description="Replaces `address` once it is confirmed.")
    kinds: list[NotificationKind] = Field(description="What is sent by e-mail. The inbox gets everything.")
    last_error: str | None = Field(description="Why the latest delivery failed, if it did.")


@route("GET /people/{uid}/notifications", errors=[404])
@operation(is_self("uid"))
async def list_notifications(
    services: Services,
    access: Access,
    uid: Uid,
    limit: Annotated[int, Field(ge=0, le=50, description="0 returns only the unread count.")] = 20,
    offset: Offset = 0,
) -> Inbox:
    """List a person's notifications. Answered questions and replaced results are left out."""
    inbox = await load_inbox(services, access, uid, limit, offset)
    for notification in inbox.notifications:
        room = notification.room_id
        if room and notification.kind == "message":
            notification.text = await _quote_latest_comment(room, uid, services) or notification.text
        elif room and notification.kind == "seat" and await access.manages_room(room):
            waiting = await name_waiting(room, services)
            requests = [f"{name} wants to take part." for name in waiting.values()]
            notification.text = "\n".join(requests) or notification.text
        elif notification.recommendation:
            stored = await services.feedback.find_recommendation(notification.recommendation)
            notification.text = summarise_advice(stored.event.recommendation) if stored else notification.text
    return inbox


async def _quote_latest_comment(room: str, person: str, services: Services) -> str:
    """Return the start of the latest comment by somebody else that a person can still read in a room, or ""."""
    view = await services.rooms.find(room, Reader(person, insider=True))
    if view is None or person not in (*view.config.question.participants, view.config.opened_by):
        return ""

    for message in reversed(view.list_messages()):
        if message.voice == "person" and message.text.strip() and not message.is_yours:
            words = " ".join(message.text.split())  # A second line could pose as another speaker.
            ending = "…" if len(words) > _MAX_QUOTE_CHARS else ""
            return f"{message.label}: “{words[:_MAX_QUOTE_CHARS]}{ending}”"
    return ""


@operation(is_self("uid"))
async def load_inbox(services: Services, access: Access, uid: Uid, limit: int, offset: int = 0) -> Inbox:
    """List a person's notifications without comments, newcomers' names or what their twin has noticed.

    A chat keeps what it is given, where a withdrawal or an erasure could not find it.
    """
    adapters = services.adapters
    person = await adapters.registry.get_person(uid)
    inbox = InboxStore(adapters.postgres)
    credential = access.caller.credential
    latest = await inbox.list_latest(uid, limit, offset, credential=credential)
    streams = {notification.stream for notification in latest if notification.stream}
    rooms = {room.stream: room for room in await load_listed_rooms(adapters.journal, list(streams))}

    notifications = []
    for notification in latest:
        room = rooms.get(notification.stream or "")
        content = await describe_notification(notification, room, adapters.registry, adapters.plans, person.timezone)
        if content and room and notification.kind == "conflict":
            content = await _name_conflict(content, uid, room, services)
        if content and room and notification.kind == "question":  # E-mail leaves out what is asked.
            asked = [question.describe() for question in room.list_questions(uid)]
            content = replace(content, text="\n".join([*asked, content.text]))
        if content:
            fields = notification.model_dump(include={"id", "kind", "project", "created_at", "read"})
            fields |= content.model_dump()
            fields["task"] = notification.subject if notification.kind.startswith("task_") else None
            fields["recommendation"] = notification.detail if notification.kind == "noticed" else None
            room_id = notification.stream and parse_owner(notification.stream)
            notifications.append(NotificationOut(**fields, room_id=room_id))
    return Inbox(unread=await inbox.count_unread(uid, credential=credential), notifications=notifications)


async def _name_conflict(
    content: NotificationContent, person: str, room: ListedRoom, services: Services
) -> NotificationContent | None:
    """Return a conflict's notification with a text that says what the conflict is, which e-mail leaves out.

    If an erasure or the passing of time has ended the conflict, remove it and return None. If the twin is unavailable,
    return `content` unchanged.
    """
    try:
        conflict = await check_room(room, person, services)
    except VoteError:
        return content
    if conflict is None:
        await ConflictStore(services.adapters.postgres).remove(person, room.stream)
        return None
    return replace(content, text=conflict.describe())


@route("POST /people/{uid}/notifications/read", status=204, errors=[404])
@operation(is_self("uid"))
async def mark_notifications_read(services: Services, access: Access, uid: Uid, body: MarkReadIn) -> None:
    """Mark notifications as read.

    One about the account stays unread for every other browser and token.
    """
    await services.adapters.registry.get_person(uid)
    inbox = InboxStore(services.adapters.postgres)
    await inbox.mark_read(
        uid,
        services.adapters.clock.now(),
        body.up_to,
        body.room_id,
        body.project,
        body.kind,
        credential=access.caller.credential,
    )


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


@route("PATCH /people/{uid}/email", errors=[404, 409])
@operation(is_self("uid") & NOT_AGENT)
async def change_email_settings(
    services: Services, access: Access, uid: Uid, body: EmailSettingsIn
) -> EmailSettingsOut:
    """Change or remove a person's e-mail address, or choose what is sent to it. The old address is told."""
    person = await services.adapters.registry.get_person(uid)
    addresses = AddressStore(services.adapters.postgres)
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
    """Mail a confirmation link to an address, and store it as pending. Raises RequestError (422) if it is invalid."""
    if not re.fullmatch(EMAIL_PATTERN, address):
        raise RequestError("This is not an e-mail address that Parley can use.", 422, "Write it like ana@example.org.")
    await services.limiter.spend(f"confirmation to {address.lower()}", "emails")

    name = name_or_default(person.name, person.uid)
    token = secrets.token_urlsafe(32)
    text = _CONFIRMATION.format(name=name, base_url=find_base_url(services.settings), token=token)
    await Mailer(services.settings).send(address, "Confirm your e-mail address for Parley", text)
    await AddressStore(services.adapters.postgres).request(person.uid, address, token)


@route("POST /email/confirm", status=204, errors=[404])
@operation(PUBLIC)
async def confirm_email_address(services: Services, access: Access, body: EmailTokenIn) -> None:
    """Confirm an address. This signs nobody in."""
    if not await AddressStore(services.adapters.postgres).confirm(body.token):
        raise RequestError("This link has expired or was replaced.", 404, "Ask for a new one in your Parley inbox.")


@route("POST /email/unsubscribe/{token}", status=204, errors=[404])
@operation(PUBLIC)
async def unsubscribe(services: Services, access: Access, token: UnsubscribeToken) -> None:
    """Turn off all notifications by e-mail (RFC 8058). The token is in every message."""
    if not await AddressStore(services.adapters.postgres).unsubscribe(token):
        raise RequestError(
            "This link is no longer valid.", 404, "Use the link in a newer message, or your Parley inbox."
        )
