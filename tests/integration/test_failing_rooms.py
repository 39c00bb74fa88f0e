"""Rooms whose set-up fails are retried, then aborted, and stay readable."""

from unittest.mock import AsyncMock

import pytest

from memory.accounts.links import SeatStore
from negotiation.room_actor import RoomHost
from negotiation.room_state.journal import build_opening
from negotiation.room_state.state import RoomHistory
from negotiation.view import RoomView
from serving.workers.hosts import HostedRoomFactory, Hosts
from tests.fakes.room_people import make_config, make_list
from tests.integration.twin_fixtures import TwinHarness


async def test_failing_setup_is_retried_then_aborted(harness: TwinHarness, monkeypatch: pytest.MonkeyPatch) -> None:
    room = "broken"
    cause = "(INTERNAL, RuntimeError)"
    adapters = harness.adapters
    address = f"room/{room}"
    opening = build_opening(make_config(("ana", "ben"), {"lists": [make_list("film", "a", "b")]}, room=room))
    await adapters.journal.append([opening], "t")

    async def opened(_: HostedRoomFactory) -> object:
        return adapters, None

    monkeypatch.setattr(HostedRoomFactory, "_open", opened)
    monkeypatch.setattr(SeatStore, "list_readers", AsyncMock(side_effect=RuntimeError))
    for _ in range(3):
        assert address in await adapters.leases.list_abandoned(0)
        await RoomHost(HostedRoomFactory(Hosts(adapters.settings))).run_room(room)
        assert address not in await adapters.leases.list_abandoned(3600)
    assert address not in await adapters.leases.list_abandoned(0)
    events = await adapters.journal.read(address)
    state = RoomView(events).build_state()
    assert state.result is not None
    assert state.result.outcome == "failed"
    failure = RoomHistory(events).current.failures[-1]
    assert cause in f"({failure.code}, {failure.error})"
    assert (state.question, state.poll.config_hash) == ("Which one?", opening.event.config.hash)
