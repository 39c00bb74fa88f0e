"""The actor that hosts running rooms."""

import asyncio
import logging
from collections.abc import Awaitable, Callable
from contextlib import AbstractAsyncContextManager
from itertools import count

from negotiation.room import Room
from negotiation.room_state.journal import RoomSuspended, is_transient
from parley.errors import Fenced
from parley.system.concurrency import Backoff

log = logging.getLogger(__name__)

RoomFactory = Callable[[str], AbstractAsyncContextManager[Room]]
"""Builds the room with the given ID from its stored configuration."""

_BACKOFF = Backoff(initial_s=2.0, max_s=60.0)


class RoomHost:
    """Runs many rooms in one process, one task per room. All durable state is in the journal."""

    def __init__(self, build_room: RoomFactory, sleep: Callable[[float], Awaitable[object]] = asyncio.sleep) -> None:
        self._build_room = build_room
        self._sleep = sleep
        self._activated: dict[str, bool] = {}  # by running room: it was activated again

    async def count_rooms(self) -> int:
        """Return the number of running rooms."""
        return len(self._activated)

    async def run_room(self, room: str) -> None:
        """Run the room with this ID until it ends or waits. If it is running, schedule one more run."""
        running = room in self._activated
        self._activated[room] = True
        if running:
            return

        try:
            while self._activated[room]:
                self._activated[room] = False
                await self._run_with_retries(room)
        finally:
            del self._activated[room]

    async def _run_with_retries(self, room: str) -> None:
        """Run the room, retrying with backoff while a store is unavailable."""
        for pause in map(_BACKOFF.compute_delay, count()):
            try:
                async with self._build_room(room) as instance:
                    await instance.run()
                return
            except RoomSuspended:
                return
            except Fenced as cause:
                log.info("another process has taken the room: %s", cause, extra={"room": room})
                return
            except Exception as cause:
                if not is_transient(cause):
                    # The room has journalled the failure. It is retried when its lease expires.
                    log.exception("room failed", extra={"room": room})
                    return
                log.warning("store unavailable, retrying the room in %.0f s: %s", pause, cause, extra={"room": room})

            await self._sleep(pause)
