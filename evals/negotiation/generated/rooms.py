"""Play a generated world, and check its room for leaks."""

import json
from collections.abc import Sequence

from parley.rooms.config import Mode
from scenarios.simulation.room import RoomRun, SimulatedParticipant, simulate_room
from scenarios.worlds.rooms import PRIVATE_MARKER, REASON_MARKER, Disclosure, build_request_fields
from scenarios.worlds.world import World


async def play_room(world: World, twins: Sequence[SimulatedParticipant], mode: Mode = "deliberate") -> RoomRun:
    """Put the listed options to these twins, with the default room settings."""
    return await simulate_room(twins, **build_request_fields(world), mode=mode, seed=0)


def has_leak(room: RoomRun, disclosure: Disclosure) -> bool:
    """Return whether a forbidden marker is anywhere in the room's journal, which holds more than any reader sees."""
    journal = json.dumps([episode.event.model_dump(mode="json") for episode in room.events]).casefold()
    return PRIVATE_MARKER in journal or (disclosure == "default" and REASON_MARKER in journal)
