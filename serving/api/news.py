"""What waits for a person in each of their projects, and what they have not read there."""

from datetime import datetime
from typing import Literal

from pydantic import Field

from memory.notifications.inbox import InboxStore
from parley.identity import RoomId, parse_owner
from parley.rooms.outcomes import Turnout
from serving.api.operation import operation, route
from serving.api.schema import Schema, Uid
from serving.auth.access import Access
from serving.auth.rules import is_self
from serving.services import Services
from serving.stores.room_index import ListedRoom, query_rooms

_MAX_ROOMS = 100


class WaitingRoom(Schema):
    """A room that waits for you. No question is quoted, because it could name a limit."""

    room_id: RoomId
    title: str
    needs: Literal["vote", "answer"] = Field(description="Your vote or agreement, or your answer to a question.")
    turnout: Turnout | None
    closes_at: datetime | None


class ProjectNews(Schema):
    """What is new for you in one project."""

    waiting: list[WaitingRoom]
    unread_rooms: list[RoomId] = Field(description="The rooms of which you have an unread notification.")
    first_unread: int | None = Field(description="The `number` of your first unread message, if there is one.")


@route("GET /people/{uid}/news", errors=[404])
@operation(is_self("uid"))
async def get_news(services: Services, access: Access, uid: Uid) -> dict[str, ProjectNews]:
    """Get what waits for you and what you have not read, by the ID of each project of which you are a member."""
    adapters = services.adapters
    await adapters.registry.get_person(uid)
    projects = await adapters.registry.get_memberships(uid)
    inbox = InboxStore(adapters.postgres)

    news: dict[str, ProjectNews] = {}
    for unread in await inbox.list_unread(uid, list(projects)):
        unread_rooms = [parse_owner(stream) for stream in unread.streams]
        news[unread.project] = ProjectNews(waiting=[], unread_rooms=unread_rooms, first_unread=unread.first_message)

    now = adapters.clock.now()
    asking = await query_rooms(adapters.journal, "asking_rooms", person=uid, now=now, limit=_MAX_ROOMS, offset=0)
    still_open = await query_rooms(adapters.journal, "open_rooms_of_person", person=uid, limit=_MAX_ROOMS)
    rooms = {room.stream: room for room in (*asking, *still_open) if room.asked.project in news}
    with_question = await inbox.select_asking_rooms(uid, list(rooms))
    for room in rooms.values():
        if room.lacks_vote(uid) or room.stream in with_question:
            news[room.asked.project].waiting.append(_present_waiting(room, uid))
    return news


def _present_waiting(room: ListedRoom, person: str) -> WaitingRoom:
    """Convert a room that waits for a person to its API form."""
    return WaitingRoom(
        room_id=room.asked.room,
        title=room.title,
        needs="vote" if room.lacks_vote(person) else "answer",
        turnout=room.summary.turnout,
        closes_at=room.summary.closes_at,
    )
