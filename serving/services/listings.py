"""Operations that list people, projects, uploads, chat sessions and rooms."""

from contextlib import suppress
from typing import Annotated

from pydantic import Field

from memory.journal.listings import ChatSessionPreview, Listings
from parley.errors import RequestError
from parley.events.chat import ChatTurn, MessageSent
from parley.identity import SessionId
from parley.journal import StoredEvent
from parley.people import Person
from serving.auth.access import Access
from serving.auth.rules import LOCAL_OWNER, in_project, is_self
from serving.replica import Services
from serving.room_index import ListedRoom, query_rooms
from serving.schemas.base import Limit, Offset, Uid
from serving.schemas.chat import TurnOut
from serving.schemas.ingestion import Excerpt, UploadStatus
from serving.schemas.rooms import RoomSummary
from serving.services.operation import operation
from serving.services.uploads import present_upload

_EXCERPT_CONTEXT_BYTES = 1_500  # bytes on each side of a quote
_EARLIER_TURNS = 20  # A page can begin with an answer, and only its question says who asked.
_MAX_QUOTE_BYTES = 100_000


_BytePosition = Annotated[int, Field(ge=0, lt=2**31)]


@operation(LOCAL_OWNER)
async def list_people(services: Services, access: Access) -> list[Person]:
    """List everybody on the server."""
    return await services.adapters.registry.list_people()


@operation(is_self("uid"))
async def list_uploads(
    services: Services, access: Access, uid: Uid, limit: Limit = 50, offset: Offset = 0
) -> list[UploadStatus]:
    """List a person's uploads with the status of each file, newest first. See their reviews for replacements."""
    await services.adapters.registry.get_person(uid)
    uploads: list[UploadStatus] = []
    for id in await Listings(services.adapters.postgres, limit, offset).list_uploads(uid):
        with suppress(RequestError):  # erased since it was listed
            uploads.append(await present_upload(services, await services.adapters.documents.get_upload(id)))
    return uploads


@operation(is_self("uid"))
async def get_excerpt(
    services: Services, access: Access, uid: Uid, sha256: str, start: _BytePosition = 0, end: _BytePosition = 0
) -> Excerpt:
    """Get the bytes [start, end) of one of the person's files, with the surrounding text."""
    documents = await services.adapters.documents.list_documents(uid, sha256)
    if not documents:
        raise RequestError("This person has no such file.", 404, "Upload it again to see it.")
    text = await services.adapters.originals.read_text(sha256)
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
    services: Services, access: Access, uid: Uid, limit: Limit = 50, offset: Offset = 0
) -> list[ChatSessionPreview]:
    """List a person's chat sessions with their own twin, most recent first."""
    await services.adapters.registry.get_person(uid)
    return await Listings(services.adapters.postgres, limit, offset).list_sessions(uid)


@operation(is_self("uid"))
async def list_turns(
    services: Services, access: Access, uid: Uid, session_id: SessionId, limit: Limit = 200, offset: Offset = 0
) -> list[TurnOut]:
    """List a chat session's turns, oldest first. `offset` counts back from the newest.

    Guests' turns are excluded.
    """
    await services.adapters.registry.get_person(uid)
    turns = await services.adapters.journal.read_turns(uid, session_id, limit + _EARLIER_TURNS, offset)
    own = {turn.event.message_id for turn in turns if turn.event.role == "person"}
    return [
        _present_turn(turn) for turn in turns[-limit:] if turn.event.message_id in own and turn.event.role != "guest"
    ]


def _present_turn(turn: StoredEvent[ChatTurn]) -> TurnOut:
    event = turn.event
    if isinstance(event, MessageSent):
        return TurnOut(message_id=event.message_id, role="person", content=event.content, at=turn.occurred_at)
    return TurnOut(
        message_id=event.message_id,
        role="twin",
        content=event.content,
        at=turn.occurred_at,
        evidence=list(event.answer.evidence),
        pick_list=list(event.answer.pick_list.lines) if event.answer.pick_list else [],
        links=list(event.answer.links),
    )


@operation(in_project("id"))
async def list_rooms(
    services: Services, access: Access, id: Uid, limit: Limit = 50, offset: Offset = 0
) -> list[RoomSummary]:
    """List a project's rooms, newest first."""
    await services.adapters.registry.get_project(id)
    rooms = await query_rooms(services.adapters.journal, "rooms_of_project", project=id, limit=limit, offset=offset)
    return [_present_room(each) for each in rooms]


@operation(is_self("uid"))
async def list_own_rooms(
    services: Services, access: Access, uid: Uid, limit: Limit = 50, offset: Offset = 0
) -> list[RoomSummary]:
    """List the rooms in which you have a seat, as a member or as a guest, newest first."""
    await services.adapters.registry.get_person(uid)
    rooms = await query_rooms(services.adapters.journal, "rooms_of_person", person=uid, limit=limit, offset=offset)
    return [_present_room(each) for each in rooms]


def _present_room(room: ListedRoom) -> RoomSummary:
    return RoomSummary(
        room_id=room.asked.room,
        project=room.asked.project,
        question=room.asked.question,
        asked_at=room.asked.asked_at,
        status=room.summary.status,
        phase=room.summary.phase,
        outcome=room.summary.outcome,
        turnout=room.summary.turnout,
        provisional=room.summary.provisional,
        best_guess=room.summary.is_best_guess,
        winner=room.summary.winner,
        decision=room.summary.decision,
    )
