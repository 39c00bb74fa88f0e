"""Behaviour specific to Mem0 Cloud: paging, app isolation and failures."""

from collections.abc import AsyncIterator, Iterator

import pytest

from memory.retrieval.mem0_cloud import FAILURE_THRESHOLD, Mem0Cloud
from parley.clock import FixedClock
from parley.errors import RetrievalError
from parley.settings import Mem0Settings
from tests.contracts.memories import NOW, ConstantEmbedder, make_memory, texts
from tests.fakes.mem0_platform import KEY, Mem0Platform

pytestmark = pytest.mark.usefixtures("one_root", "mem0_folder")


@pytest.fixture
def platform() -> Iterator[Mem0Platform]:
    platform = Mem0Platform(ConstantEmbedder("any", 8))
    with platform.server:
        yield platform


@pytest.fixture
async def cloud(platform: Mem0Platform) -> AsyncIterator[Mem0Cloud]:
    async with Mem0Cloud(KEY, Mem0Settings(base_url=platform.server.base_url), FixedClock(NOW)) as cloud:
        yield cloud


async def test_paged_namespace_is_written_once_and_cleared_per_app(cloud: Mem0Cloud, platform: Mem0Platform) -> None:
    for _ in range(2):
        await cloud.write("ana", [make_memory(f"j{n}", f"Fact {n}.") for n in range(201)])
    assert sum(request.path.endswith("/add/") for request in platform.server.requests) == 201
    async with Mem0Cloud(
        KEY, Mem0Settings(base_url=platform.server.base_url, app_id="other"), FixedClock(NOW)
    ) as other:
        await other.write("ana", [make_memory("j1", "Another Ana.")])
    assert len(await cloud.list_memories("ana")) == 201
    await cloud.clear("ana")
    assert [row["memory"] for row in platform.rows.values()] == ["Another Ana."]


@pytest.mark.parametrize(("status", "retryable"), [(401, False), (429, True), (503, True)])
async def test_errors_are_classified_and_quote_no_user_text(
    cloud: Mem0Cloud, platform: Mem0Platform, status: int, retryable: bool
) -> None:
    for _ in range(2):
        platform.failing = status
        with pytest.raises(RetrievalError, match=str(status)) as failure:
            await cloud.search("ana", "my diagnosis")
        assert failure.value.retryable is retryable
        assert "diagnosis" not in str(failure.value)
        platform.failing = None
        await cloud.write("ana", [make_memory("j1", "I fish.")])
        assert texts(await cloud.search("ana", "fish")) == ["I fish."]


async def test_repeated_failures_open_breaker(platform: Mem0Platform) -> None:
    async with Mem0Cloud(
        KEY, Mem0Settings(base_url=platform.server.base_url), FixedClock(NOW), cooldown_s=3600
    ) as cloud:
        await cloud.search("ana", "fish")
        platform.failing = 503
        before = len(platform.server.requests)
        for why in ["503"] * FAILURE_THRESHOLD + ["paused"]:
            with pytest.raises(RetrievalError, match=why):
                await cloud.search("ana", "fish")
        assert len(platform.server.requests) - before == FAILURE_THRESHOLD
