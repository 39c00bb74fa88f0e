"""Operations that list people, projects, uploads, chat sessions and rooms."""

from contextlib import suppress
from typing import Annotated

from pydantic import Field

from memory.journal.listings import ChatSessionPreview, Listings, list_invitees
from memory.journal.registry import Person
from parley.errors import RequestError
from parley.events.chat import ChatTurn, MessageSent
from parley.identity import SessionId
from parley.journal import Episode
from serving.auth.access import Access
from serving.auth.rules import LOCAL_OWNER, in_project, is_self
from serving.projection.recounts import read_stream
from serving.replica import Replica
from serving.schemas.base import Uid
from serving.schemas.chat import TurnOut
from serving.schemas.ingestion import Excerpt, UploadStatus
from serving.schemas.people import JoinedProject
from serving.schemas.rooms import RoomSummary
from serving.services.operation import operation
from serving.services.uploads import get_upload
from serving.views.room_view import RoomView

_EXCERPT_CONTEXT_BYTES = 1_500  # bytes on each side of a quote
_MAX_QUOTE_BYTES = 100_000

Limit = Annotated[int, Field(ge=1, le=200)]
Offset = Annotated[int, Field(ge=0, lt=2**31)]


@operation(LOCAL_OWNER)
async def list_people(replica: Replica, access: Access) -> list[Person]:
    """List everybody on the server."""
    return await replica.adapters.registry.list_people()


@operation(is_self("uid"))
async def get_person(replica: Replica, access: Access, uid: Uid) -> Person:
    """Get a person's name, aliases and time zone."""
    return await replica.adapters.registry.get_person(uid)


@operation(is_self("uid"))
async def list_projects(replica: Replica, access: Access, uid: Uid) -> list[JoinedProject]:
    """List a person's projects with their members."""
    registry = replica.adapters.registry
    await registry.get_person(uid)
    projects, confidential = await registry.list_person_projects(uid), await registry.get_trusted_projects(uid)
    people = await registry.list_people([member for project in projects for member in project.members])
    names = {person.uid: person.name for person in people}
    return [
        JoinedProject(
            id=project.id,
            title=project.title,
            members={member: names[member] for member in project.members if member in names},
            invited=await list_invitees(replica.adapters.postgres, project.id),
            confided=project.id in confidential,
        )
        for project in projects
    ]


@operation(is_self("uid"))
async def list_uploads(
    replica: Replica, access: Access, uid: Uid, limit: Limit = 50, offset: Offset = 0
) -> list[UploadStatus]:
    """List a person's uploads with the status of each file, newest first."""
    await replica.adapters.registry.get_person(uid)
    uploads: list[UploadStatus] = []
    for id in await Listings(replica.adapters.postgres, limit, offset).list_uploads(uid):
        with suppress(RequestError):  # erased since it was listed
            uploads.append(await get_upload(replica, access, id))
    return uploads


@operation(is_self("uid"))
async def get_excerpt(
    replica: Replica, access: Access, uid: Uid, sha256: str, start: Offset = 0, end: Offset = 0
) -> Excerpt:
    """Get the bytes [start, end) of one of the person's files, with the surrounding text."""
    documents = await replica.adapters.documents.list_documents(uid, sha256)
    if not documents:
        raise RequestError("This person has no such file.", 404, "Upload it again to see it.")
    text = await replica.adapters.originals.read_text(sha256)
    if not start <= end <= min(len(text), start + _MAX_QUOTE_BYTES):
        raise RequestError(f"Invalid byte range: {start} to {end}.", 422, "Use the `span` of a piece of evidence.")
    first, last = max(0, start - _EXCERPT_CONTEXT_BYTES), end + _EXCERPT_CONTEXT_BYTES
    return Excerpt(
        name=documents[0].name,
        before=("…" if first else "") + text[first:start].decode(errors="ignore"),
        quote=text[start:end].decode(errors="replace"),
        after=text[end:last].decode(errors="ignore") + ("…" if last < len(text) else ""),
    )


@operation(is_self("uid"))
async def list_sessions(
    replica: Replica, access: Access, uid: Uid, limit: Limit = 50, offset: Offset = 0
) -> list[ChatSessionPreview]:
    """List a person's chat sessions with their own twin, most recent first."""
    await replica.adapters.registry.get_person(uid)
    return await Listings(replica.adapters.postgres, limit, offset).list_sessions(uid)


@operation(is_self("uid"))
async def list_turns(
    replica: Replica, access: Access, uid: Uid, session_id: SessionId, last: Limit = 200
) -> list[TurnOut]:
    """List the last turns of a chat session, oldest first. Guests' turns are excluded."""
    await replica.adapters.registry.get_person(uid)
    turns = await replica.adapters.journal.read_turns(uid, session_id, last)
    own = {turn.event.message_id for turn in turns if turn.event.role == "person"}
    return [_present_turn(turn) for turn in turns if turn.event.message_id in own and turn.event.role != "guest"]


def _present_turn(turn: Episode[ChatTurn]) -> TurnOut:
    event = turn.event
    if isinstance(event, MessageSent):
        return TurnOut(message_id=event.message_id, role="person", content=event.content, at=turn.occurred_at)
    return TurnOut(
        message_id=event.message_id,
        role="twin",
        content=event.content,
        at=turn.occurred_at,
        evidence=list(event.answer.evidence),
        proposed=event.answer.proposed,
        links=list(event.answer.links),
    )


@operation(in_project("id"))
async def list_rooms(
    replica: Replica, access: Access, id: Uid, limit: Limit = 50, offset: Offset = 0
) -> list[RoomSummary]:
    """List a project's rooms, newest first."""
    await replica.adapters.registry.get_project(id)
    return [
        _summarise_room(await read_stream(replica.adapters.journal, stream))
        for stream in await Listings(replica.adapters.postgres, limit, offset).list_rooms(id)
    ]


def _summarise_room(episodes: list[Episode]) -> RoomSummary:
    room = RoomView(episodes).build_state()
    return RoomSummary(
        room_id=room.room_id,
        question=room.question,
        asked_at=episodes[0].occurred_at,
        phase=room.phase,
        outcome=room.verdict.outcome if room.verdict else None,
        turnout=room.verdict.turnout if room.verdict else None,
        provisional=room.verdict is not None and room.verdict.provisional,
        winner=room.winner,
    )
