"""What a twin loads ahead of a message, and the memory that it takes and frees."""

import gc
import weakref
from unittest.mock import patch

import pytest

from parley.profile.tastes import Preference
from tests.unit.actors.world import TwinWorld


async def make_world(entries: int) -> TwinWorld:
    world = TwinWorld({"ana": "Ana"})
    await world.add_entries("ana", [Preference(subject=f"route {number}", score=0.6) for number in range(entries)])
    return world


async def test_a_warm_twin_searches_without_loading_its_vectors() -> None:
    world = await make_world(3)
    twin = await world.twin("ana")
    await twin.replier.warm_up()
    with patch.object(world.memory_store, "load_entry_vectors", side_effect=AssertionError):
        [nearest] = await twin.memory.selector.find_nearest(["route"])
    assert len(nearest) == 3


async def test_a_twins_size_grows_with_its_entries_and_not_with_its_chats() -> None:
    world = await make_world(3)
    size_mb = (await world.twin("ana")).memory.estimate_size_mb()
    await world.chat("ana", "Hello", "Any news?")
    assert (await world.twin("ana")).memory.estimate_size_mb() == size_mb
    assert (await (await make_world(4)).twin("ana")).memory.estimate_size_mb() > size_mb


@pytest.mark.parametrize("keyless", [False, True])
async def test_a_dropped_twin_is_freed_without_a_garbage_collection(keyless: bool) -> None:
    twin = await TwinWorld({"ana": "Ana"}, keyless=keyless).twin("ana")
    await twin.replier.warm_up()
    fold = weakref.ref(twin.memory.fold)
    gc.disable()
    try:
        del twin
        assert fold() is None
    finally:
        gc.enable()
