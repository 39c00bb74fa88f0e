"""Operations to read a room's decision record, and its view for chat tools and A2A."""

from collections.abc import AsyncGenerator, Sequence

from memory.journal.listings import Listings
from negotiation.record import format_markdown
from negotiation.visibility import Reader
from parley.events.room import RoomOpened
from parley.journal import Episode
from parley.public.record import DecisionRecord
from serving.auth.access import Access
from serving.auth.rules import in_project, in_room, is_self
from serving.replica import Replica
from serving.room_index import read_rooms
from serving.schemas.base import Uid
from serving.services.operation import operation
from serving.services.rooms import load_own_room, load_room
from serving.views.room_view import RoomView


@operation(is_self("uid") & in_room("id"))
async def view_own_room(replica: Replica, access: Access, id: str, uid: str) -> RoomView:
    """Return a room with one participant's own ballot."""
    return await _view((await load_own_room(uid, id, replica)).episodes, access, uid)


@operation(in_project("id"))
async def view_project_rooms(replica: Replica, access: Access, id: str, limit: int) -> AsyncGenerator[RoomView]:
    """Return a project's rooms, newest first. They are read one at a time."""
    return _load_views(await Listings(replica.adapters.postgres, limit, 0).list_rooms(id), replica, access)


async def _load_views(streams: Sequence[str], replica: Replica, access: Access) -> AsyncGenerator[RoomView]:
    async for episodes in read_rooms(replica.adapters.journal, streams):
        yield await _view(episodes, access)


async def _view(episodes: Sequence[Episode], access: Access, participant: str | None = None) -> RoomView:
    is_guest = await access.is_guest(episodes[0].narrow(RoomOpened).event.config.proposal.project)
    return RoomView(episodes, Reader(participant, insider=participant is not None, is_guest=is_guest))


@operation(in_room("id"))
async def get_record(replica: Replica, access: Access, id: Uid) -> DecisionRecord:
    """Get a room's decision with its reasons, rejected alternatives, dissent and open points."""
    return (await load_room(id, replica, access)).build_record()


@operation(in_room("id"))
async def get_record_markdown(replica: Replica, access: Access, id: Uid) -> str:
    """Get a room's decision record as Markdown."""
    return format_markdown(await get_record(replica, access, id))
