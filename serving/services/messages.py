"""Operations on a project's conversation. A message goes to all members, and binds nothing."""

import asyncio
from collections.abc import AsyncGenerator, Sequence
from datetime import datetime

from actors.twin_memory import TwinMemory
from ingestion.events.attribution import find_provenance
from memory.journal.project_context import MessageStore, StoredMessage
from negotiation.config import MAX_QUESTION_LENGTH, RoomRequest
from negotiation.messages import build_reply_error, compose_message
from negotiation.understanding import describe_understanding
from parley.errors import RequestError
from parley.events.base import ByteRange
from parley.events.project import MessagePosted, MessageWithdrawn, QuestionRaised
from parley.extraction import Author, SourceText
from parley.identity import new_transaction, project_address
from parley.journal import NewEvent, StoredEvent, has_event, select, select_events
from parley.people import Person
from parley.posts import CONTEXT_MESSAGES, PLANNER, build_message_events, build_withdrawal_events
from parley.public.messages import publish_message
from parley.rooms.config import RoomConfig
from serving.auth.access import Access
from serving.auth.rules import SIGNED_IN, if_present, in_project, is_self
from serving.replica import Services
from serving.schemas.base import Limit, Offset, StreamEvent, Uid
from serving.schemas.messages import MessageIn, MessagePage, MessageQuestionIn, MessageTextIn, ProjectMessage
from serving.schemas.rooms import RoomOut
from serving.services.choices import next_event_time
from serving.services.operation import operation
from serving.services.projects import require_member
from serving.services.room_setup import configure_room, require_group
from serving.services.rooms import create_room, load_history

_EVENTS_PER_READ = 200


@operation(in_project("id") & if_present(is_self, "body.person"), limit="messages")
async def post_message(
    services: Services, access: Access, id: Uid, body: MessageIn, idempotency_key: str | None = None
) -> ProjectMessage:
    """Write to all members and planners. Your twin learns from it.

    A message that has no member as its person appears as the planner's.
    Repeating the conversation's latest message, or a request with the same `Idempotency-Key`, adds nothing.
    """
    members = (await services.adapters.registry.get_project(id)).members
    if body.person is None and access.caller.person in members:
        body = MessageIn(text=body.text, person=access.caller.person, replies_to=body.replies_to)
    events = await _write_message(id, body, idempotency_key, services, access)
    stored = await services.adapters.journal.append(events, new_transaction())
    return (await _publish(id, select(stored, MessagePosted), services, access))[0]


@operation(in_project("id"))
async def list_messages(
    services: Services, access: Access, id: Uid, limit: Limit = 50, offset: Offset = 0
) -> MessagePage:
    """List the latest messages of a project's conversation, oldest first. `offset` counts from the newest."""
    await services.adapters.registry.get_project(id)
    head = await services.adapters.journal.head(project_address(id))
    latest = await MessageStore(services.adapters.postgres, id).list_latest(limit + 1, offset=offset)
    messages = await _publish(id, latest[-limit:], services, access)
    older = offset + limit if len(latest) > limit else None
    return MessagePage(messages=messages, older=older, last_event_id=head)


@operation(in_project("id"))
async def get_message(services: Services, access: Access, id: Uid, message: str) -> ProjectMessage:
    """Get one message, such as the one that a reply or a room's `from_message` names."""
    stored = await MessageStore(services.adapters.postgres, id).find(message)
    if stored is None:
        raise RequestError("There is no such message.", 404, f"Use an ID from GET /projects/{id}/messages.")
    return (await _publish(id, [stored], services, access))[0]


@operation(in_project("id"))
async def stream_messages(services: Services, access: Access, id: Uid, after: int) -> AsyncGenerator[StreamEvent]:
    """Stream each message that is new or has changed since `Last-Event-ID`, until your access ends."""
    await services.adapters.registry.get_project(id)
    return _follow_messages(id, after, services, access)


@operation(SIGNED_IN)
async def withdraw_message(services: Services, access: Access, id: Uid, message: str) -> None:
    """Take back your message, also after you have left. Your twin forgets what it learned from it."""
    stored = await _load_own_message(id, message, services, access)
    events = build_withdrawal_events(stored, services.adapters.clock.now())
    await services.adapters.journal.append(events, new_transaction())
    await _take_from_rooms(stored, services)


@operation(in_project("id"), limit="messages")
async def correct_message(
    services: Services, access: Access, id: Uid, message: str, body: MessageTextIn
) -> ProjectMessage:
    """Withdraw your message, and post other words instead. Both happen, or neither, and only once."""
    stored = await _load_own_message(id, message, services, access)
    correction = MessageIn(text=body.text, person=stored.event.by, replies_to=stored.event.message.replies_to)
    events = await _write_message(id, correction, message, services, access, before=stored.version)
    withdrawal = build_withdrawal_events(stored, services.adapters.clock.now())
    await services.adapters.journal.append_if_new(withdrawal + events, new_transaction())
    posted = await MessageStore(services.adapters.postgres, id).find(str(events[0].id))
    if posted is None:
        raise RequestError("This message has been withdrawn or corrected already.", 409, "Post a new one.")
    await _take_from_rooms(stored, services)
    return (await _publish(id, [posted], services, access))[0]


async def _take_from_rooms(withdrawn: StoredMessage, services: Services) -> None:
    """A twin that catches up tells the rooms in which it used the message. After a crash, the projector starts it."""
    if withdrawn.event.by:
        await services.twin(withdrawn.event.by).call(TwinMemory.refresh)


@operation(in_project("id"), limit="rooms")
async def raise_question(services: Services, access: Access, id: Uid, message: str, body: MessageQuestionIn) -> RoomOut:
    """Put a message to all members as a question. If it has been asked in that way, that room is returned."""
    said = await get_message(services, access, id, message)
    question = body.question or await _quote_exchange(id, said, services, access)
    if said.is_withdrawn:
        raise RequestError("This message has been withdrawn.", 409, "Ask a question of your own: POST /rooms.")
    if len(question) > MAX_QUESTION_LENGTH:
        raise RequestError("This message is too long for a question.", 422, "Give a shorter `question`.")
    for room in said.rooms:
        history = await load_history(room, services)
        config = history.get_config()
        is_same = config.proposal.question.split() == question.split() and config.is_secret == body.secret
        if is_same and history.status != "cancelled":
            await services.hosts.start_room(room)
            return _describe_room(config)
    members = (await services.adapters.registry.get_project(id)).members
    expected = len(members) if body.wait_for_people else None
    request = RoomRequest(project=id, question=question, participants=members, expected=expected, secret=body.secret)

    async def configure(room: str) -> RoomConfig:
        return (await configure_room(room, require_group(request), services)).replace(from_message=said.id)

    head = await services.adapters.journal.head(project_address(id))  # equal for a double click
    return _describe_room(await create_room(body, configure, services, access, f"{said.id}:{head}"))


async def _quote_exchange(project: str, said: ProjectMessage, services: Services, access: Access) -> str:
    """A reply such as "Shall we do that?" needs the message that it answers, unless that was taken back."""
    if not (said.replies_to and await MessageStore(services.adapters.postgres, project).find(said.replies_to)):
        return said.text.strip()
    answered = await get_message(services, access, project, said.replies_to)
    return f"{answered.text}\n{said.text}".strip()


def _describe_room(config: RoomConfig) -> RoomOut:
    proposal = config.proposal
    return RoomOut(room_id=proposal.room, proposal_id=proposal.id, understanding=describe_understanding(config))


async def _write_message(
    project: str, body: MessageIn, key: str | None, services: Services, access: Access, before: int | None = None
) -> list[NewEvent]:
    """A correction is understood in the context `before` the version of the message that it replaces."""
    store = MessageStore(services.adapters.postgres, project)
    recent = await store.list_latest(CONTEXT_MESSAGES, before)
    latest = None
    if recent and not await _is_withdrawn(recent[-1], store):
        latest = recent[-1].event.message
    context = await _list_thread(body.replies_to, store) if body.replies_to else recent
    speaker = body.person or access.author
    said = compose_message(project, speaker, body.text, body.replies_to, key, latest)
    message = MessagePosted(message=said, by=body.person)
    if body.person is None:
        return build_message_events(project, message, services.adapters.clock.now())
    await require_member(services, body.person, project)
    person = await services.adapters.registry.get_person(body.person)
    at = await next_event_time(services, person.uid)
    pasted = await asyncio.to_thread(_find_pasted, body.text, person, at)
    return build_message_events(project, message, at, [str(each.id) for each in context], pasted)


async def _list_thread(id: str, store: MessageStore) -> list[StoredMessage]:
    """Return a message that is answered, after what that one answers or follows."""
    answered = await store.find(id)
    if answered is None or str(answered.id) != id:
        raise build_reply_error()
    parent = await store.find(answered.event.message.replies_to or "")
    earlier = [parent] if parent else await store.list_latest(CONTEXT_MESSAGES - 1, answered.version)
    return [*earlier, answered]


async def _is_withdrawn(message: StoredMessage, store: MessageStore) -> bool:
    return bool(select(await store.list_updates([message]), MessageWithdrawn))


async def _load_own_message(project: str, id: str, services: Services, access: Access) -> StoredMessage:
    """Anybody may ask, so a missing message and somebody else's get the same answer."""
    stored = await MessageStore(services.adapters.postgres, project).find(id)
    if stored is None or not (access.caller.owner or stored.event.message.person == access.author):
        raise RequestError("You have no such message.", 404, "Use the ID of a message that you wrote.")
    return stored


async def _publish(
    project: str, messages: Sequence[StoredMessage], services: Services, access: Access
) -> list[ProjectMessage]:
    updates = await MessageStore(services.adapters.postgres, project).list_updates(messages)
    withdrawn = {each.message for each in select_events(updates, MessageWithdrawn)}
    questions = select_events(updates, QuestionRaised)
    people = await services.adapters.registry.list_people([each.event.by or "" for each in messages])
    names = {each.uid: each.name for each in people}
    published = []
    for message in messages:
        id, by = str(message.id), message.event.by
        is_erased = message.event.text.isspace()
        said, name = message.event.message.replace(id=id), names.get(by, by) if by else PLANNER
        shown = publish_message(said, name, access.author, is_withdrawn=is_erased or id in withdrawn)
        if by is None:
            shown = shown.replace(author="", voice="planner")
        rooms = tuple(each.room for each in questions if each.message == id)
        published.append(ProjectMessage(**dict(shown), at=message.occurred_at, number=message.version, rooms=rooms))
    return published


async def _follow_messages(project: str, after: int, services: Services, access: Access) -> AsyncGenerator[StreamEvent]:
    """Each event has its message as it is now, so a replay shows no withdrawn words."""
    address, store = project_address(project), MessageStore(services.adapters.postgres, project)
    async for _ in services.notifier.watch(address):
        while True:
            events = await services.adapters.journal.read(address, after=after, limit=_EVENTS_PER_READ)
            try:
                await access.require(in_project("id"), id=project)
            except RequestError:
                return
            if not events:
                break
            changed = await _list_changed(events, store)
            messages = await _publish(project, list(changed.values()), services, access)
            for version, message in zip(changed, messages, strict=True):
                yield StreamEvent("message", message.model_dump(mode="json"), str(version))
            after = events[-1].version


async def _list_changed(events: Sequence[StoredEvent], store: MessageStore) -> dict[int, StoredMessage]:
    """Return the message that each event concerns, if any, by the event's version."""
    changed = dict[int, StoredMessage]()
    for stored in events:
        if has_event(stored, MessagePosted):
            changed[stored.version] = stored
        elif isinstance(stored.event, MessageWithdrawn | QuestionRaised):
            message = await store.find(stored.event.message)
            if message:
                changed[stored.version] = message
    return changed


def _find_pasted(text: str, person: Person, at: datetime) -> tuple[ByteRange, ...]:
    """Return the parts of a person's text, written `at` this time, that quote other people."""
    author = Author(uid=person.uid, name=person.name, aliases=person.aliases, timezone=person.timezone)
    return tuple(find_provenance(SourceText(text=text, written_at=at), author, at.date()).others or ())
