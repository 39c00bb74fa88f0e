"""The daily limit on the rooms that one caller opens."""

from types import SimpleNamespace
from typing import Any
from unittest.mock import AsyncMock, Mock

import pytest

from negotiation.config import RoomEnvironment, RoomRequest
from negotiation.rooms import Rooms
from parley.rooms.config import RoomConfig
from serving.api.rooms import create_room, derive_room_id
from serving.auth.access import Access
from serving.auth.rate_limits import RATES, RateLimiter, RateLimitError
from serving.auth.tokens import OWNER, Caller
from tests.room_configs import configure_room
from tests.unit.actors.world import PROJECT, TwinWorld


async def test_a_caller_opens_only_so_many_rooms_a_day() -> None:
    world = TwinWorld({"ana": "Ana", "ben": "Ben"})
    limit = RATES["new rooms"].limit
    request = RoomRequest(project=PROJECT, question="Tea or coffee?", participants=("ana", "ben"))
    registry = AsyncMock(**{"get_project.return_value.members": ["ana", "ben"]})
    adapters = SimpleNamespace(journal=world.journal, clock=world.clock, registry=registry)
    services: Any = SimpleNamespace(adapters=adapters, rooms=Rooms(world.journal, world.clock))
    without_redis = AsyncMock(spend=AsyncMock(return_value=None))
    limiter = RateLimiter(1, without_redis, clock=lambda: 0.0)

    async def configure(room: str) -> RoomConfig:
        return configure_room(request, RoomEnvironment(room=room, names=world.names, asked_at=world.clock.now()))

    async def open_room(caller: Caller, key: str) -> None:
        access = Access(caller, Mock(), limiter)
        await create_room(derive_room_id(request, access, key), configure, services, access)

    ana = Caller("ana", "ana")
    for number in range(limit):
        await open_room(ana, f"room {number}")
    with pytest.raises(RateLimitError, match=f"{limit} new rooms a day"):
        await open_room(ana, "one more")
    await open_room(ana, "room 0")  # a retry opens nothing
    await open_room(Caller("ben", "ben"), "one more")
    await open_room(OWNER, "one more")
