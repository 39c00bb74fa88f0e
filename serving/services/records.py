"""Operations to read a room's decision record."""

from negotiation.record import format_markdown
from parley.public.record import DecisionRecord
from serving.auth.access import Access
from serving.auth.rules import in_room
from serving.replica import Replica
from serving.schemas.base import Uid
from serving.services.operation import operation
from serving.services.rooms import load_room


@operation(in_room("id"))
async def get_record(replica: Replica, access: Access, id: Uid) -> DecisionRecord:
    """Get a room's decision with its reasons, rejected alternatives, dissent and open points."""
    return (await load_room(id, replica, access)).build_record()


@operation(in_room("id"))
async def get_record_markdown(replica: Replica, access: Access, id: Uid) -> str:
    """Get a room's decision record as Markdown."""
    return format_markdown(await get_record(replica, access, id))
