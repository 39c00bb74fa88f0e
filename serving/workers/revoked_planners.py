"""Withdraw the open rooms of planners that their project no longer admits.

An admission ends in many ways, some of them in the database alone. So this compares rooms with admissions, and no way
has to remember it.
"""

from negotiation.rooms import Rooms
from parley.identity import parse_owner
from parley.rooms.submissions import RoomCancelled
from serving.auth.tokens import Caller, identify_caller
from serving.composition import Adapters


async def withdraw_revoked_rooms(adapters: Adapters) -> None:
    """Cancel each open room that a planner opened who is not admitted any more. Raises SyncError or RequestError."""
    for stream, opener, person, admitted, is_revoked in await adapters.journal.list_planner_openers():
        programs = [identify_caller(Caller(planner)) for planner in admitted]  # A room has only a program's hash.
        if is_revoked or (opener not in programs and Caller("", person).planner_id not in admitted):
            await Rooms(adapters.journal, adapters.clock).submit(parse_owner(stream), RoomCancelled())
