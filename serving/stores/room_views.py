"""All open pages of a room share one read and replay of it."""

import asyncio

from memory.journal.events import PostgresJournal
from negotiation.rooms import Rooms
from negotiation.view import RoomView
from parley.identity import room_address

_KEEP_S = 5.0  # A page polls every three seconds. No longer, since an erasure must leave no copy.


class SharedRoomViews:
    """Keeps each state of a room for a few seconds. A reader never gets one that the journal has changed since."""

    def __init__(self, rooms: Rooms, journal: PostgresJournal) -> None:
        self._rooms = rooms
        self._journal = journal
        self._recent: dict[tuple[str, bool, str], asyncio.Task[RoomView]] = {}

    async def load(self, room: str, *, with_past: bool = False) -> RoomView:
        """Return what `Rooms.view` does without a reader, and raise like it. Call `show_to` for each reader."""
        key = (room, with_past, await self._journal.read_stamp(room_address(room)))
        if key not in self._recent:
            self._recent[key] = asyncio.create_task(self._rooms.view(room, with_past=with_past))
            asyncio.get_running_loop().call_later(_KEEP_S, self._recent.pop, key)
        return await asyncio.shield(self._recent[key])
