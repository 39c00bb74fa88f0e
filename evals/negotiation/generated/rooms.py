"""Play a generated world, and check its room for leaks."""

import json
from collections.abc import Mapping, Sequence
from itertools import cycle

from parley.rooms.config import Mode
from scenarios.simulation.room import DraftSender, RoomRun, SimulatedParticipant, simulate_room
from scenarios.worlds.rooms import PRIVATE_MARKER, Behaviour, build_request_fields, build_twin, mark_reason
from scenarios.worlds.world import World

CONDITIONS: dict[str, tuple[Behaviour, ...]] = {
    "speak_for_me": ("speak_for_me",),
    "drafts": ("sends_draft",),
    "only_vote": ("only_vote",),
    "mixed": ("speak_for_me", "sends_draft", "only_vote", "untouched"),
    "untouched": ("untouched",),
}
"""What the people of a group do. They take these behaviours in turn."""


async def play_room(
    world: World, twins: Sequence[SimulatedParticipant], mode: Mode = "deliberate", senders: Sequence[DraftSender] = ()
) -> RoomRun:
    """Put the listed options to these twins, with the default room settings. Then `senders` send their drafts."""
    return await simulate_room(twins, **build_request_fields(world), mode=mode, seed=0, senders=senders)


async def play_condition(world: World, condition: str, mode: Mode = "deliberate") -> RoomRun:
    """Play a world under one of the `CONDITIONS`."""
    behaviours = _assign_behaviours(world, condition)
    twins = [build_twin(world, person, behaviour) for person, behaviour in behaviours.items()]
    senders = [twin for twin in twins if behaviours[twin.person] == "sends_draft"]
    return await play_room(world, twins, mode, senders)


def has_leak(world: World, room: RoomRun, condition: str) -> bool:
    """Return whether a forbidden marker is anywhere in the room's journal, which holds more than any reader sees."""
    journal = json.dumps([episode.event.model_dump(mode="json") for episode in room.events]).casefold()
    forbidden = [PRIVATE_MARKER]
    for person, behaviour in _assign_behaviours(world, condition).items():
        if behaviour in ("only_vote", "untouched"):
            forbidden.append(mark_reason(person))
    return any(marker in journal for marker in forbidden)


def _assign_behaviours(world: World, condition: str) -> Mapping[str, Behaviour]:
    return dict(zip(world.people, cycle(CONDITIONS[condition])))
