"""Routes to open, read, follow and delete rooms."""

import asyncio
import uuid
from collections.abc import AsyncGenerator, Sequence
from typing import Annotated

from fastapi import APIRouter, Header, Query

from negotiation.config import (
    IssueRequest,
    RoomConfig,
    RoomEnvironment,
    RoomRequest,
    build_room_config,
    make_parse_request,
    read_config,
)
from negotiation.context.reader import build_context, fit_prompt
from negotiation.publication import Reader
from negotiation.tally.audit import EventLookup, find_own_event
from negotiation.understanding import Understanding, describe_understanding
from parley.ballots import Certificate
from parley.errors import RequestError
from parley.identity import PersonId, derive_id, new_transaction, room_address
from parley.log import bind_scope
from parley.records import Draft, Episode, EpisodeKind, Evidence
from serving.api.dependencies import Replica, ReplicaDep, Uid
from serving.api.room_view import RoomView, identify_caller, identify_reader
from serving.api.sse import EventStream, StreamEvent
from serving.auth.access import Access, AccessDep
from serving.erasure.receipts import ErasureReceipt, ErasureTarget
from serving.schemas.base import Timestamp
from serving.schemas.rooms import IssueIn, OwnCertificate, OwnVeto, RoomIn, RoomOut, RoomState
from serving.workers.hosts import start_room
from serving.workers.recounts import read_stream

router = APIRouter(tags=["rooms"])

_MAX_CONTEXT_NOTES = 50

ReadAs = Annotated[PersonId | None, Query(description="Without sign-in: also show this participant's secret ballot.")]


@router.post("/rooms", status_code=202, responses={400: {}, 404: {}})
async def open_room(
    body: RoomIn,
    replica: ReplicaDep,
    access: AccessDep,
    idempotency_key: Annotated[str | None, Header(max_length=200)] = None,
) -> RoomOut:
    """Open a room in which the twins of project members decide a question. Returns immediately.

    Repeating a request with the same `Idempotency-Key` returns the same room.
    """
    room = derive_id("room", idempotency_key or uuid.uuid4(), access.caller.person, body.model_dump_json()).hex[:16]
    with bind_scope(transaction=(transaction := new_transaction()), room=room):
        stored = await replica.adapters.journal.read(room_address(room), limit=1) if idempotency_key else []
        if not stored:  # a retry is not parsed again; of concurrent requests, the journal keeps the first
            caller = access.caller
            opener = {"opened_by": caller.person} if caller.person else {"opener": identify_caller(caller)}
            config = (await _build_config(room, body, replica)).model_copy(update=opener)
            stored = await replica.adapters.journal.append([config.to_event()], transaction)
        config = read_config(stored[0].payload)
        await asyncio.to_thread(start_room, replica.settings, room)
    understanding = describe_understanding(config)
    return RoomOut(room_id=room, proposal_id=config.proposal.id, understanding=understanding)


@router.post("/rooms/preview", responses={400: {}, 404: {}})
async def preview_room(body: RoomIn, replica: ReplicaDep) -> Understanding:
    """Show how a question would be understood, without opening a room or asking any twin."""
    config = await _build_config("preview", body, replica)
    return describe_understanding(config)


async def _build_config(room: str, body: RoomIn, replica: Replica) -> RoomConfig:
    request, context = build_room_request(body), await _load_room_context(room, body, replica)
    parse_request = make_parse_request(request, context)
    sources = await replica.context.load_sources(body.project, body.question)
    parsed = await replica.parser.parse(parse_request.model_copy(update={"context": fit_prompt(sources)}))
    config = build_room_config(request, context, parsed)
    read = build_context(config.proposal, sources, parsed.context)
    return config.model_copy(update={"proposal": config.proposal.with_context(read)})


def build_room_request(body: RoomIn) -> RoomRequest:
    """Convert a request body to the negotiation layer's type.

    Raises:
        RequestError: There is only one participant (422). Such a room would only reveal their preferences.
    """
    if len(body.participants) == 1:
        raise RequestError(
            "A room needs at least two people.",
            422,
            "Name more participants, or ask one person's twin: POST /recommendations/generate.",
        )
    return RoomRequest(
        **body.model_dump(exclude={"issues", "rules"}), rules=body.rules, issues=build_issue_requests(body.issues or ())
    )


def build_issue_requests(issues: Sequence[IssueIn]) -> tuple[IssueRequest, ...]:
    """Convert issues from the API to the negotiation layer's type."""
    return tuple(IssueRequest.model_validate(issue.model_dump(exclude_none=True)) for issue in issues)


async def _load_room_context(room: str, body: RoomIn, replica: Replica) -> RoomEnvironment:
    adapters = replica.adapters
    project = await adapters.registry.get_project(body.project)
    people = await adapters.registry.list_people([*project.members, *body.participants])
    known = {person.uid: person for person in people}
    if unknown := [uid for uid in body.participants if uid not in known]:
        raise RequestError(f"Unknown person: {unknown[0]}.", 404, f"Create them first: PUT /people/{unknown[0]}")
    if non_members := [uid for uid in body.participants if uid not in project.members]:
        raise RequestError(
            f"{non_members[0]} is not a member of {project.id}", 422, f"Add them first: PUT /projects/{project.id}"
        )
    zones = [known[uid].timezone for uid in sorted(body.participants)]
    return RoomEnvironment(
        room=room,
        names={person.uid: person.name for person in people},
        asked_at=adapters.clock.now(),
        timezone=max(zones, key=zones.count),
        context=tuple(each.text for each in await replica.context.list_entries(project.id))[-_MAX_CONTEXT_NOTES:],
        answer_s=replica.settings.room.answer_s,
        speeches=replica.settings.room.speeches,
        debate_tokens=replica.settings.room.debate_tokens,
        model=replica.settings.model.name if replica.settings.has_model else None,
    )


@router.get("/rooms/{id}", responses={404: {}})
async def get_room(
    id: Uid,
    replica: ReplicaDep,
    access: AccessDep,
    as_of: Annotated[Timestamp | None, Query(description="Return the state at this time.")] = None,
    person: ReadAs = None,
) -> RoomState:
    """Get a room's phase, options, totals, visible ballots, debate and verdict."""
    view = await load_room(id, replica, access, person)
    if as_of:
        if not (versions := [episode.version for episode in view.episodes if episode.occurred_at <= as_of]):
            raise RequestError(f"The room {id!r} did not exist at that time.", 404, "Give a later as_of, or none.")
        view = view.rewind_to(versions[-1])
    return view.build_state().model_copy(update={"cost": await replica.adapters.ledger.get_room_cost(id)})


@router.get("/people/{uid}/rooms/{id}/certificate", responses={404: {}, 409: {}})
async def get_own_certificate(uid: Uid, id: Uid, replica: ReplicaDep) -> OwnCertificate:
    """Get the latest verdict's certificate, with the file and quote behind each of your vetoes."""
    if (verdict := (await load_own_room(uid, id, replica)).build_state().verdict) is None:
        raise RequestError("The room has no verdict yet.", 409, f"Wait for it: GET /rooms/{id}/events.")
    return await _add_own_evidence(verdict.certificate, uid, replica.adapters.journal.find_by_id)


@router.get("/rooms/{id}/events", status_code=200, response_class=EventStream, responses={404: {}})
async def stream_room_events(
    id: Uid, replica: ReplicaDep, access: AccessDep, last_event_id: Annotated[int, Header(ge=0)] = 0
) -> EventStream:
    """Stream a room's visible events as server-sent events, from `Last-Event-ID` to its verdict."""
    reader = identify_reader(read_config((await load_room_events(id, replica))[0].payload), access.caller)
    return EventStream(
        access.stream_while_allowed(id, _follow_events(id, last_event_id, reader, replica)), replica.stream_slots
    )


@router.delete("/rooms/{id}", responses={404: {}})
async def delete_room(id: Uid, replica: ReplicaDep, access: AccessDep) -> ErasureReceipt:
    """Erase a room with its ballots, debate and verdicts. Only its opener and planners may do so."""
    if opening := await replica.adapters.journal.find(room_address(id), "charter"):
        require_manager(read_config(opening.payload), access)
    return await replica.erase(ErasureTarget(what="room", name=id))


def require_manager(config: RoomConfig, access: Access) -> None:
    """Raise RequestError (403) unless the caller opened the room or is a planner of its project."""
    caller = access.caller
    opened_it = caller.person is not None and caller.person == config.opened_by
    if not (caller.owner or opened_it or config.proposal.project in caller.plans):
        raise RequestError("Only the room's opener or a planner may do this.", 403, "Ask them, or open a new room.")


async def _follow_events(room: str, after: int, reader: Reader, replica: Replica) -> AsyncGenerator[StreamEvent]:
    """Yield events until a verdict covers all submissions, or the room is deleted."""
    journal, address, seen = replica.adapters.journal, room_address(room), 0
    async for _ in replica.notifier.watch(address):
        if not (head := await journal.head(address)):
            return
        if head == seen or not (episodes := await read_stream(journal, address)):
            continue
        view = await RoomView.load(episodes, reader, replica.twin)
        for episode in view.episodes[max(after, seen) :]:
            if (published := view.publish_event(episode)) is not None:
                yield StreamEvent(episode.kind, published, str(episode.version))
        seen = view.history.version
        if view.history.is_settled:
            return


async def load_room(id: str, replica: Replica, access: Access, person: str | None = None) -> RoomView:
    """Return a room as the caller may see it. Raises RequestError (403, 404)."""
    episodes = await load_room_events(id, replica)
    reader = identify_reader(read_config(episodes[0].payload), access.caller, person)
    return await RoomView.load(episodes, reader, replica.twin)


async def load_own_room(person: str, id: str, replica: Replica) -> RoomView:
    """Return a room as one of its participants may see it. Raises RequestError (404)."""
    episodes = await load_room_events(id, replica)
    if person not in read_config(episodes[0].payload).proposal.participants:
        raise RequestError(f"{person} is not a participant of this room.", 404, f"Its participants: GET /rooms/{id}.")
    return await RoomView.load(episodes, Reader(person, insider=True), replica.twin)


async def load_room_events(id: str, replica: Replica) -> list[Episode]:
    """Return all of a room's events, unfiltered and oldest first. Raises RequestError (404)."""
    episodes = await read_stream(replica.adapters.journal, room_address(id))
    if not episodes:
        raise RequestError(f"There is no room {id!r}.", 404, "Open one: POST /rooms.")
    return episodes


async def _add_own_evidence(certificate: Certificate, person: str, look_up: EventLookup) -> OwnCertificate:
    own = [record for record in (*certificate.vetoes, *certificate.gave_way) if record.person == person]
    cited = {each: await find_own_event(person, each, look_up) for each in {record.veto.evidence_id for record in own}}
    vetoes = [
        OwnVeto(
            option=each.option,
            label=each.label,
            reason=each.veto.reason,
            evidence=_cite_veto(cited[each.veto.evidence_id]),
        )
        for each in own
    ]
    return OwnCertificate(certificate=certificate, own_vetoes=vetoes)


def _cite_veto(event: Draft | None) -> Evidence | None:
    if event is None or event.kind is EpisodeKind.CHOICE:
        return None
    payload, busy = event.payload, event.kind is EpisodeKind.BUSY
    return Evidence(
        id=str(event.id),
        source="calendar" if busy else "preference",
        whose="record" if busy else "own",
        quote=payload.get("title" if busy else "quote", ""),
        source_file=payload.get("source_file"),
        valid_from=payload.get("start" if busy else "valid_from"),
        span=payload.get("span"),
    )
