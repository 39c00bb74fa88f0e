"""Rooms: opened by a planner, watched by anybody, decided by twins."""

import asyncio
import uuid
from collections.abc import AsyncGenerator
from typing import Annotated

from fastapi import APIRouter, Header

from negotiation.charter import (
    Charter,
    Circumstances,
    IssueRequest,
    OptionRequest,
    RoomRequest,
    make_charter,
    read_charter,
)
from parley.errors import RequestError
from parley.identity import new_transaction, project_address, room_address
from parley.log import bound
from parley.records import Episode, EpisodeKind
from serving.api.dependencies import Replica
from serving.api.room_view import public_event, read_room
from serving.api.shapes import RoomIn, RoomOut, RoomState
from serving.api.sse import Event, EventStream
from serving.background.hosts import start_room
from serving.routes.people import TheReplica, Uid

router = APIRouter(tags=["rooms"])

_CONTEXTS = 50


@router.post("/rooms", status_code=202, responses={400: {}, 404: {}})
async def open_room(body: RoomIn, replica: TheReplica) -> RoomOut:
    """Put a question to the twins of some members of a project. Their answer is on its way when this returns."""
    room = uuid.uuid4().hex[:16]
    with bound(transaction=(transaction := new_transaction()), room=room):
        charter = make_charter(requested(body), await _circumstances(room, body, replica))
        await replica.adapters.journal.append([charter.opening()], transaction)
        await asyncio.to_thread(start_room, replica.settings, room)
    return RoomOut(room_id=room, proposal_id=charter.proposal.id)


def requested(body: RoomIn) -> RoomRequest:
    """Raises RequestError for a room of one: nothing is decided there, somebody is read."""
    if len(body.participants) == 1:
        raise RequestError(
            "A room needs at least two people.",
            422,
            "Name more participants, or ask one person's twin: POST /recommendations/generate.",
        )
    issues = [
        IssueRequest(
            name=issue.name,
            kind=issue.kind,
            attendees=tuple(issue.attendees),
            options=tuple(
                OptionRequest(id=option.id or "", label=option.label, start=option.start, end=option.end)
                for option in issue.options or ()
            ),
        )
        for issue in body.issues or ()
    ]
    return RoomRequest(
        project=body.project,
        question=body.question,
        participants=tuple(body.participants),
        issues=tuple(issues),
        rule=body.rule,
        seed=body.seed,
        deadline_s=body.deadline_s,
    )


async def _circumstances(room: str, body: RoomIn, replica: Replica) -> Circumstances:
    adapters = replica.adapters
    project = await adapters.registry.project(body.project)
    people = await adapters.registry.people()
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
    told: list[Episode] = []
    after = 0
    while episodes := await replica.adapters.journal.read(project_address(project), after=after):
        told += [each for each in episodes if each.kind is EpisodeKind.CONTEXT and "sha256" not in each.payload]
        after = episodes[-1].version
    return tuple(str(episode.payload["text"]) for episode in told[-_CONTEXTS:])


@router.get("/rooms/{id}", responses={404: {}})
async def room_state(id: Uid, replica: TheReplica) -> RoomState:
    """The room as it stands: phase, options, talk; once they are unsealed its ballots; at the end its verdict."""
    state = read_room(*await _room(id, replica))
    return state.model_copy(update={"cost": await replica.adapters.ledger.of_room(id)})


@router.get("/rooms/{id}/events", status_code=200, response_class=EventStream, responses={404: {}})
async def room_events(id: Uid, replica: TheReplica, last_event_id: Annotated[int, Header(ge=0)] = 0) -> EventStream:
    """The room's events as server-sent events, from after `Last-Event-ID` until its verdict."""
    await _room(id, replica)
    return EventStream(_follow(id, last_event_id, replica), replica.listeners)


async def _follow(room: str, after: int, replica: Replica) -> AsyncGenerator[Event]:
    """Ends with the verdict, or at once where it was heard before."""
    journal, address = replica.adapters.journal, room_address(room)
    async for _ in replica.ticks():
        while True:
            for episode in (episodes := await journal.read(address, after=after)):
                yield await _event(episode, replica)
                after = episode.version
            verdict = None if episodes else await journal.find(address, "verdict")
            if verdict is not None and verdict.version <= after:
                return
            if not episodes and verdict is None:
                break  # one that came between the two looks is read in the next round


async def _event(episode: Episode, replica: Replica) -> Event:
    """A sealed ballot's event says that it is in; `unsealed` brings them all."""
    ballots: list[Episode] = []
    if episode.kind is EpisodeKind.UNSEALED:
        episodes = await replica.adapters.journal.read(episode.stream)
        ballots = [each for each in episodes if each.kind is EpisodeKind.BALLOT and each.version < episode.version]
    return Event(episode.kind, public_event(episode, ballots), str(episode.version))


async def _room(id: str, replica: Replica) -> tuple[Charter, list[Episode]]:
    episodes = await replica.adapters.journal.read(room_address(id))
    if not episodes:
        raise RequestError(f"There is no room {id!r}.", 404, "Open one: POST /rooms.")
    return read_charter(episodes[0].payload), episodes
