"""Operations to open, read, follow and delete rooms."""

import asyncio
import uuid
from collections.abc import AsyncGenerator, Awaitable, Callable
from contextlib import aclosing
from dataclasses import replace
from functools import partial
from typing import Annotated

from pydantic import BaseModel, Field

from negotiation.config import RoomEnvironment, RoomRequest, build_room_config, make_parse_request
from negotiation.journal import build_opening
from negotiation.state import RoomHistory
from negotiation.understanding import describe_understanding
from negotiation.visibility import Reader
from parley.errors import RequestError
from parley.events.room import RoomOpened
from parley.identity import PersonId, derive_id, new_transaction, room_address
from parley.journal import StoredEvent
from parley.llm.cause import bind_cause, current_cause
from parley.log import bind_scope
from parley.posts import build_question_events
from parley.rooms.config import RoomConfig
from parley.schedule import Timestamp
from serving.auth.access import Access
from serving.auth.rules import if_present, in_project, in_room, is_omitted, is_self, manages_room, shares_project
from serving.auth.tokens import identify_caller
from serving.erasure.receipts import ErasureReceipt, ErasureTarget
from serving.replica import Services
from serving.room_index import read_stream
from serving.schemas.base import StreamEvent, Uid
from serving.schemas.rooms import PreviewIn, PreviewOut, RoomIn, RoomOut, RoomState
from serving.services.operation import operation
from serving.services.reopening import may_reopen
from serving.services.room_setup import configure_room, require_group
from serving.views.room_view import RoomView, identify_reader

WaitSeconds = Annotated[float, Field(ge=0, le=50, description="Seconds to wait until everything is counted.")]
ReadAs = Annotated[PersonId | None, Field(description="Without sign-in: show this participant's ballot and note.")]
_PROGRESS = {
    "positions": "The twins are writing their positions",
    "debate": "The twins are debating",
    "ballots": "The twins are voting",
    "check": "The twins are checking the mediator's text",
}


@operation(in_project("body.project") & if_present(shares_project, "body.participants"), limit="rooms")
async def open_room(services: Services, access: Access, body: RoomIn, idempotency_key: str | None = None) -> RoomOut:
    """Open a room in which the twins of project members decide a question. Returns immediately.

    Repeating a request with the same `Idempotency-Key` returns the same room.
    """
    config = await create_room(body, partial(_configure, body, services, access), services, access, idempotency_key)
    understanding = describe_understanding(config)
    return RoomOut(room_id=config.proposal.room, proposal_id=config.proposal.id, understanding=understanding)


@operation(
    (in_project("body.project") & if_present(shares_project, "body.participants"))
    | (is_self("body.participants") & is_omitted("body.project")),
    limit="rooms",
)
async def preview_room(services: Services, access: Access, body: PreviewIn) -> PreviewOut:
    """Show how a question would be understood, without opening a room or asking any twin."""
    if body.project is None:
        config = await _configure_without_project(services, body)
    else:
        config = await _configure(body, services, access, "preview")
    return PreviewOut(
        title=config.title,
        asked_at=config.proposal.asked_at,
        timezone=config.proposal.timezone,
        understanding=describe_understanding(config),
    )


async def _configure(body: RoomIn | PreviewIn, services: Services, access: Access, room: str) -> RoomConfig:
    """A room of one would only reveal that person's preferences, so only they can open it, to wait for the others."""
    fields = body.model_dump(exclude={"issues", "rules", "participants"})
    people = body.participants or (await services.adapters.registry.get_project(fields["project"])).members
    request = RoomRequest(**fields, participants=tuple(people), rules=body.rules, issues=tuple(body.issues or ()))
    awaits_others = body.asks_to_wait and people and access.may_speak_as(people[0])
    return await configure_room(room, request if awaits_others else require_group(request), services)


async def _configure_without_project(services: Services, body: PreviewIn) -> RoomConfig:
    [uid] = body.participants
    person, now = await services.adapters.registry.get_person(uid), services.adapters.clock.now()
    request = RoomRequest(project="preview", question=body.question, issues=body.issues or (), participants=(uid,))
    environment = RoomEnvironment(room="preview", names={uid: person.name}, asked_at=now, timezone=person.timezone)
    parsed = await services.parser.parse(make_parse_request(request, environment))
    return build_room_config(request, environment, parsed)


async def create_room(
    body: BaseModel,
    configure: Callable[[str], Awaitable[RoomConfig]],
    services: Services,
    access: Access,
    key: str | None,
) -> RoomConfig:
    """Journal and start a room, once per idempotency key and body.

    Args:
        body: The request's body. With `key` and the caller, it determines the room's ID.
        configure: Takes the room's ID and returns its configuration. It is not called if the room exists.
        key: The idempotency key. None always opens a new room.
    """
    room = derive_id("room", key or uuid.uuid4(), access.caller.person, body.model_dump_json()).hex[:16]
    transaction = new_transaction()
    with bind_scope(transaction=transaction, room=room), bind_cause(replace(current_cause(), room=room)):
        stored = await services.adapters.journal.read(room_address(room), limit=1) if key else []
        if not stored:  # a retry is not parsed again; of concurrent requests, the journal keeps the first
            config = await configure(room)
            await access.spend("new rooms")
            if access.caller.person:
                config = config.replace(proposal=config.proposal.replace(opened_by=access.caller.person))
            else:
                config = config.replace(opener=identify_caller(access.caller))
            stored = await services.adapters.journal.append(
                [build_opening(config), *build_question_events(config)], transaction
            )
        await services.hosts.start_room(room)
    return stored[0].narrow(RoomOpened).event.config


@operation(in_room("id"))
async def get_room(
    services: Services,
    access: Access,
    id: Uid,
    as_of: Annotated[Timestamp | None, Field(description="Return the state at this time.")] = None,
    person: ReadAs = None,
    wait_s: WaitSeconds = 0,
) -> RoomState:
    """Get a room's status, options, conversation, result and record, and the `review` of a plan."""
    if wait_s:
        async with access.hold_stream():
            await wait_for_room(services, access, id, wait_s)
    view = await load_room(id, services, access, person, with_past=as_of is not None)
    if as_of:
        if not (versions := [stored.version for stored in view.events if stored.occurred_at <= as_of]):
            raise RequestError(f"The room {id!r} did not exist at that time.", 404, "Give a later as_of, or none.")
        view = view.rewind_to(versions[-1])
    state = view.build_state()
    state.may_manage = await access.manages_room(id)
    if state.may_manage:
        cost = await services.adapters.ledger.get_room_cost(id)
        state.cost = cost if access.caller.owner else cost.round_up()
    state.may_reopen = not as_of and await may_reopen(view.history, access, services.adapters.clock.now())
    if not as_of:
        if state.status == "closed":
            state.sequel = await services.adapters.decisions.describe_sequel(
                view.history.get_config().proposal, with_quotes=not state.is_guest
            )
        if not view.history.is_settled:
            is_slow = (await services.adapters.llm.read_state()).status in ("limited", "down")
            state.progress = _PROGRESS.get(state.phase, "Counting") + ("; waiting for the LLM." if is_slow else ".")
    return state


@operation(in_room("id"))
async def stream_room_events(services: Services, access: Access, id: Uid, after: int) -> AsyncGenerator[StreamEvent]:
    """Stream a room's visible events as server-sent events, from `Last-Event-ID` until all is counted."""
    reader = await identify_reader((await load_history(id, services)).get_config(), access)
    return _follow_while_allowed(id, _follow_events(id, after, reader, services), access)


@operation(manages_room("id"), limit="erasures")
async def delete_room(services: Services, access: Access, id: Uid) -> ErasureReceipt:
    """Erase a room with its ballots, debate and results."""
    return await services.hosts.erase(ErasureTarget(what="room", name=id))


async def _follow_while_allowed[T](room: str, events: AsyncGenerator[T], access: Access) -> AsyncGenerator[T]:
    """Yield a room's events until the caller's token, membership or admission ends."""
    async with aclosing(events):
        async for event in events:
            try:
                await access.require(in_room("id"), id=room)
            except RequestError:
                return
            yield event


async def _follow_events(room: str, after: int, reader: Reader, services: Services) -> AsyncGenerator[StreamEvent]:
    """Yield events until a result covers all submissions, or the room is deleted."""
    journal, address, seen = services.adapters.journal, room_address(room), 0
    async for _ in services.notifier.watch(address):
        if not (head := await journal.head(address)):
            return
        if head == seen or not (events := await read_stream(journal, address)):
            continue
        view = RoomView(events, reader)
        for name, stored in view.list_observable()[after:]:
            after += 1
            if (published := view.publish_event(stored)) is not None:
                yield StreamEvent(name, published.model_dump(mode="json"), str(after))
        seen = view.history.version
        if view.history.is_settled:
            return


@operation(in_room("id"))
async def wait_for_room(services: Services, access: Access, id: str, seconds: float) -> None:
    """Wait until a room has counted every submission, for about `seconds` at most.

    Args:
        id: The room's ID.
        access: The caller's rights, which are checked again after waiting.

    Raises:
        RequestError: The caller has lost access meanwhile (403).
    """
    if not seconds:
        return
    now, journal, address = asyncio.get_running_loop().time, services.adapters.journal, room_address(id)
    deadline = now() + seconds
    async with aclosing(services.notifier.watch(address, min(seconds, 5))) as changes:
        async for _ in changes:
            if now() >= deadline or not await journal.is_counting(address):
                break
    await access.require(in_room("id"), id=id)


async def load_room(
    id: str, services: Services, access: Access, person: str | None = None, *, with_past: bool = False
) -> RoomView:
    """Return a room as the caller may see it. Raises RequestError (403, 404).

    Args:
        person: Read the room as this person. Only the owner of a server without sign-in may name somebody else.
        with_past: Also load superseded counts in full, to show the room as it was.
    """
    view = RoomView(await load_room_events(id, services, with_past=with_past))
    view.reader = await identify_reader(view.history.get_config(), access, person)
    return view


async def load_own_room(person: str, id: str, services: Services) -> RoomView:
    """Return a room as one of its participants may see it. Raises RequestError (404)."""
    view = RoomView(await load_room_events(id, services), Reader(person, insider=True))
    if person not in view.history.get_config().proposal.participants:
        raise RequestError(f"{person} is not a participant of this room.", 404, f"Its participants: GET /rooms/{id}.")
    return view


async def load_history(id: str, services: Services) -> RoomHistory:
    """Return a room's whole state, which no reader may see as it is. Raises RequestError (404)."""
    return RoomHistory(await load_room_events(id, services))


async def load_room_events(id: str, services: Services, *, with_past: bool = False) -> list[StoredEvent]:
    """Return the events of `Journal.read_room` or, `with_past`, all of them. Raises RequestError (404)."""
    journal, address = services.adapters.journal, room_address(id)
    events = await (read_stream(journal, address) if with_past else journal.read_room(address))
    if not events:
        raise RequestError(f"There is no room {id!r}.", 404, "Open one: POST /rooms.")
    return events
