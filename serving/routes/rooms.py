"""Rooms: opened by a planner, watched by their project, decided by twins."""

import asyncio
import uuid
from collections.abc import AsyncGenerator, Sequence
from itertools import takewhile
from typing import Annotated

from fastapi import APIRouter, Header, Query

from negotiation.charter import (
    Charter,
    Circumstances,
    IssueRequest,
    RoomRequest,
    make_charter,
    question_of,
    read_charter,
)
from negotiation.framing.model_draft import drafted_issues
from negotiation.framing.understanding import Understanding, understanding_of
from negotiation.history import History
from parley.errors import RequestError
from parley.identity import derived_id, new_transaction, project_address, room_address
from parley.log import bound
from parley.records import Episode, EpisodeKind
from serving.access.guard import TheAccess
from serving.api.dependencies import Replica
from serving.api.own_certificate import OwnCertificate, for_its_owner
from serving.api.room_shapes import IssueIn, RoomIn, RoomOut, RoomState
from serving.api.room_view import public_event, read_room
from serving.api.shapes import Moment
from serving.api.sse import Event, EventStream
from serving.background.hosts import start_room
from serving.background.recounts import whole_stream
from serving.routes.people import TheReplica, Uid

router = APIRouter(tags=["rooms"])

_CONTEXTS = 50


@router.post("/rooms", status_code=202, responses={400: {}, 404: {}})
async def open_room(
    body: RoomIn,
    replica: TheReplica,
    access: TheAccess,
    idempotency_key: Annotated[str | None, Header(max_length=200)] = None,
) -> RoomOut:
    """Put a question to the twins of some members of a project. Their answer is on its way when this returns.

    The same request with the same `Idempotency-Key` again gives the same room: for who never heard the first answer.
    """
    room = derived_id("room", idempotency_key or uuid.uuid4(), access.caller.person, body.model_dump_json()).hex[:16]
    with bound(transaction=(transaction := new_transaction()), room=room):
        charter = (await _charter(room, body, replica)).model_copy(update={"opened_by": access.caller.person})
        [opening] = await replica.adapters.journal.append([charter.opening()], transaction)
        charter = read_charter(opening.payload)
        await asyncio.to_thread(start_room, replica.settings, room)
    understanding = understanding_of(charter.proposal, charter.read_by)
    return RoomOut(room_id=room, proposal_id=charter.proposal.id, understanding=understanding)


@router.post("/rooms/preview", responses={400: {}, 404: {}})
async def preview_room(body: RoomIn, replica: TheReplica) -> Understanding:
    """How a room would understand the question. None is opened and nobody is asked."""
    charter = await _charter("preview", body, replica)
    return understanding_of(charter.proposal, charter.read_by)


async def _charter(room: str, body: RoomIn, replica: Replica) -> Charter:
    request, here = requested(body), await _circumstances(room, body, replica)
    model = None if request.issues else replica.model
    drafted = await drafted_issues(question_of(request, here), model) if model else ()
    return await asyncio.to_thread(make_charter, request, here, drafted)


def requested(body: RoomIn) -> RoomRequest:
    """Raises RequestError for a room of one: nothing is decided there, somebody is read."""
    if len(body.participants) == 1:
        raise RequestError(
            "A room needs at least two people.",
            422,
            "Name more participants, or ask one person's twin: POST /recommendations/generate.",
        )
    return RoomRequest(**body.model_dump(exclude={"issues"}), issues=issue_requests(body.issues or ()))


def issue_requests(issues: Sequence[IssueIn]) -> tuple[IssueRequest, ...]:
    return tuple(IssueRequest.model_validate(issue.model_dump(exclude_none=True)) for issue in issues)


async def _circumstances(room: str, body: RoomIn, replica: Replica) -> Circumstances:
    adapters = replica.adapters
    project = await adapters.registry.project(body.project)
    people = await adapters.registry.people([*project.members, *body.participants])
    known = {person.uid: person for person in people}
    if unknown := [uid for uid in body.participants if uid not in known]:
        raise RequestError(f"nobody is known as {unknown[0]}", 404, f"Create them first: PUT /people/{unknown[0]}")
    if strangers := [uid for uid in body.participants if uid not in project.members]:
        raise RequestError(
            f"{strangers[0]} is not a member of {project.id}", 422, f"Add them first: PUT /projects/{project.id}"
        )
    zones = [known[uid].timezone for uid in sorted(body.participants)]
    return Circumstances(
        room=room,
        names={person.uid: person.name for person in people},
        asked_at=adapters.clock.now(),
        timezone=max(zones, key=zones.count),
        context=await _context(body.project, replica),
        answer_s=replica.settings.room.answer_s,
        speeches=replica.settings.room.speeches,
        model=replica.settings.model.name if replica.settings.has_model else None,
    )


async def _context(project: str, replica: Replica) -> tuple[str, ...]:
    """What the members were told about the project; documents shared with it are for their twins to look up."""
    episodes = await whole_stream(replica.adapters.journal, project_address(project))
    told = [each for each in episodes if each.kind is EpisodeKind.CONTEXT and "sha256" not in each.payload]
    return tuple(str(episode.payload["text"]) for episode in told[-_CONTEXTS:])


@router.get("/rooms/{id}", responses={404: {}})
async def room_state(
    id: Uid, replica: TheReplica, as_of: Annotated[Moment | None, Query(description="as it stood then")] = None
) -> RoomState:
    """The room as it stands: phase, options, talk; once they are unsealed its ballots; at the end its verdict."""
    episodes = list(takewhile(lambda each: not as_of or each.occurred_at <= as_of, await room_episodes(id, replica)))
    if not episodes:
        raise RequestError(f"The room {id!r} was not open yet then.", 404, "Give a later as_of, or none.")
    state = read_room(read_charter(episodes[0].payload), episodes)
    return state.model_copy(update={"cost": await replica.adapters.ledger.of_room(id)})


@router.get("/people/{uid}/rooms/{id}/certificate", responses={404: {}, 409: {}})
async def own_certificate(uid: Uid, id: Uid, replica: TheReplica) -> OwnCertificate:
    """The certificate of the room's last verdict, with the file and the quote behind each of this person's vetoes."""
    history = History(await room_episodes(id, replica))
    if uid not in history.charter().proposal.participants:
        raise RequestError(f"{uid} takes no part in the room {id!r}.", 404, f"Read it as anybody: GET /rooms/{id}.")
    if not history.ratified or (verdict := history.ratified[-1].verdict) is None:
        raise RequestError("The room has no verdict yet.", 409, f"Wait for it: GET /rooms/{id}/events.")
    return await for_its_owner(verdict.certificate, uid, replica.adapters.journal.by_id)


@router.get("/rooms/{id}/events", status_code=200, response_class=EventStream, responses={404: {}})
async def room_events(
    id: Uid, replica: TheReplica, access: TheAccess, last_event_id: Annotated[int, Header(ge=0)] = 0
) -> EventStream:
    """The room's events as server-sent events, from after `Last-Event-ID` until its verdict."""
    await room_episodes(id, replica)
    return EventStream(access.while_in_room(id, _follow(id, last_event_id, replica)), replica.listeners)


async def _follow(room: str, after: int, replica: Replica) -> AsyncGenerator[Event]:
    """Ends with the verdict that has heard all that was handed in, or at once where that was told before."""
    journal, address, history = replica.adapters.journal, room_address(room), History()
    async for _ in replica.news.ticks(address):
        while episodes := await journal.read(address, after=history.version):
            for episode in episodes:
                history.add(episode)
                if episode.version > after:
                    yield Event(episode.kind, public_event(episode, history.current), str(episode.version))
        if history.is_settled:
            return


async def room_episodes(id: str, replica: Replica) -> list[Episode]:
    """From its charter on. Raises RequestError (404)."""
    episodes = await whole_stream(replica.adapters.journal, room_address(id))
    if not episodes:
        raise RequestError(f"There is no room {id!r}.", 404, "Open one: POST /rooms.")
    return episodes
