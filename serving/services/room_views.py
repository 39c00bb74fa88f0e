"""Operations to read a room's decision record, its view for chat tools, and rooms as A2A tasks."""

from collections.abc import Mapping

from memory.journal.receipts import RoomTask
from negotiation.record import format_markdown
from negotiation.visibility import Reader
from parley.events.room import RoomOpened
from parley.public.record import DecisionRecord
from serving.auth.access import Access
from serving.auth.rules import SIGNED_IN, in_room, is_self
from serving.replica import Services
from serving.schemas.base import Uid
from serving.services.operation import operation
from serving.services.rooms import load_own_room, load_room
from serving.views.room_view import RoomView


@operation(is_self("uid") & in_room("id"))
async def view_own_room(services: Services, access: Access, id: str, uid: str) -> RoomView:
    """Return a room with one participant's own ballot."""
    events = (await load_own_room(uid, id, services)).events
    is_guest = await access.is_guest(events[0].narrow(RoomOpened).event.config.proposal.project)
    return RoomView(events, Reader(uid, insider=True, is_guest=is_guest))


@operation(in_room("id"))
async def find_room_task(services: Services, access: Access, id: str) -> RoomTask | None:
    """Return a room as a task, if it exists."""
    return await services.receipts.find_task(id)


@operation(SIGNED_IN)
async def list_room_tasks(
    services: Services, access: Access, filters: Mapping[str, object]
) -> tuple[list[RoomTask], int]:
    """Return a page of the tasks in the caller's projects, and their total. `filters` are for the statement `tasks`."""
    return await services.receipts.list_tasks([each.id for each in await access.list_projects()], **filters)


@operation(in_room("id"))
async def get_record(services: Services, access: Access, id: Uid) -> DecisionRecord:
    """Get a room's decision with its reasons, rejected alternatives, dissent and open points."""
    return (await load_room(id, services, access)).build_record()


@operation(in_room("id"))
async def get_record_markdown(services: Services, access: Access, id: Uid) -> str:
    """Get a room's decision record as Markdown."""
    return format_markdown(await get_record(services, access, id))
