"""Reaching people: their browsers' subscriptions to Web Push, and a reminder for those whom nothing reaches."""

from pydantic import ConfigDict, Field, JsonValue

from memory.notifications.push import PushStore, PushSubscription
from parley.identity import PersonId, is_sample
from parley.rooms.question import RoomQuestion
from serving.api.operation import operation, route
from serving.api.schema import FreeText, Schema, Uid
from serving.api.webhooks import validate_url
from serving.auth.access import Access
from serving.auth.rules import NOT_AGENT, SIGNED_IN, is_self, manages_room
from serving.notifications.mailer import Mailer
from serving.notifications.push import MAX_ENDPOINT_LENGTH, Pusher, encrypt_push
from serving.runtime.links import find_link_base
from serving.services import Services

_EXAMPLE: dict[str, JsonValue] = {
    "endpoint": "https://push.example.net/push/JzLQ3raZJfFBR0aqvOMsLrt54w4rJUsV",
    "p256dh": "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4",
    "auth": "BTBZMqHH6r4Tts7J_aSIgg",
}


class PushSubscriptionIn(Schema):
    """The endpoint and the keys of a browser's `PushSubscription`."""

    model_config = ConfigDict(json_schema_extra={"examples": [_EXAMPLE]})

    endpoint: FreeText = Field(max_length=MAX_ENDPOINT_LENGTH, pattern=r"^https?://[A-Za-z0-9]")
    p256dh: str = Field(pattern=r"^[A-Za-z0-9_-]{87}=?$")
    auth: str = Field(pattern=r"^[A-Za-z0-9_-]{22}(==)?$")


class PushKey(Schema):
    """What a browser needs to subscribe."""

    key: str = Field(description="The server's public key in base64url: the `applicationServerKey`.")


class Reminder(Schema):
    """Who has to be told of a room by hand. Nothing in it depends on anybody's answer."""

    unreachable: dict[PersonId, str] = Field(description="The names of the others whom no push, e-mail or bot reaches.")
    text: str = Field(description="A message for the whole group, with the room's link. It names nobody.")


@route("GET /push-key")
@operation(SIGNED_IN)
async def get_push_key(services: Services, access: Access) -> PushKey:
    """Get the key with which a browser subscribes to Web Push."""
    pusher = Pusher(services.settings, PushStore(services.adapters.postgres))
    return PushKey(key=await pusher.load_public_key())


@route("PUT /people/{uid}/push", status=204, errors=[404])
@operation(is_self("uid") & NOT_AGENT)
async def subscribe_to_push(services: Services, access: Access, uid: Uid, body: PushSubscriptionIn) -> None:
    """Push your notifications to a browser, until it signs out or ends its subscription. Safe to repeat."""
    await services.adapters.registry.get_person(uid)
    await validate_url(body.endpoint, services.settings.webhooks.networks, MAX_ENDPOINT_LENGTH)
    subscription = PushSubscription(**body.model_dump())
    encrypt_push(subscription, {})  # checks the keys
    await PushStore(services.adapters.postgres).put(uid, access.caller.session, subscription)


@route("POST /people/{uid}/push/end", status=204, errors=[404])
@operation(is_self("uid") & NOT_AGENT)
async def unsubscribe_from_push(services: Services, access: Access, uid: Uid, body: PushSubscriptionIn) -> None:
    """Stop pushing your notifications to a browser. Safe to repeat."""
    await services.adapters.registry.get_person(uid)
    await PushStore(services.adapters.postgres).remove(uid, body.endpoint)


@route("GET /rooms/{id}/reminder", errors=[404])
@operation(manages_room("id"))
async def get_reminder(services: Services, access: Access, id: Uid, base_url: str) -> Reminder:
    """See whom no notice of a room reaches, and get a reminder to paste into the group's chat."""
    config = (await services.rooms.view(id)).config
    link = f"{find_link_base(services.settings, base_url)}/#/rooms/{id}"
    return Reminder(
        unreachable=await name_unreachable(config.question, services, access),
        text=f"We are deciding “{config.short_title}”. Please have a look, if you have not yet: {link}",
    )


async def name_unreachable(question: RoomQuestion, services: Services, access: Access) -> dict[str, str]:
    """Return by UID the names of a question's participants, other than the caller, whom no notice reaches."""
    others = [uid for uid in question.participants if uid != access.caller.person and not is_sample(uid)]
    return await PushStore(services.adapters.postgres).name_unreachable(
        others,
        question.project,
        has_mail=Mailer(services.settings).is_configured,
        chat_services=list(services.settings.bot),
    )
