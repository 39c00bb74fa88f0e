"""What the reported retrieval time includes. Its clock moves only in the steps that the test names."""

import logging
from collections.abc import Callable
from copy import replace
from unittest.mock import AsyncMock, Mock

import pytest

from actors.chatting import llm
from actors.chatting.retrieval import Retrieval
from actors.knowing.selection import EntrySelector
from tests.unit.actors.chat.support import ScriptedModel, make_world, send


async def test_retrieval_time_ends_at_the_first_prompt_and_leaves_out_the_llm(
    monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    clock = Mock(return_value=0)

    def charge(owner: object, name: str, seconds: int) -> None:
        step: Callable[..., object] = getattr(owner, name)

        def run(*args: object, **kwargs: object) -> object:
            clock.return_value += seconds
            return step(*args, **kwargs)

        monkeypatch.setattr(owner, name, run)

    monkeypatch.setattr("actors.chatting.stopwatch.perf_counter", clock)
    charge(Retrieval, "load_citations", 1)
    charge(Retrieval, "gather", 2)
    charge(EntrySelector, "rank", 4)
    charge(llm, "build_messages", 8)
    charge(ScriptedModel, "stream", 200)

    count = AsyncMock()
    world = make_world(ScriptedModel("[command]", '{"command": null}', "Soup. [chat] [no statement]"))
    world.dependencies = replace(world.dependencies, count_retrieval=count)
    with caplog.at_level(logging.INFO, "actors.chatting.twin_chat"):
        assert (await send(world, "What shall I cook?")).text == "Soup."

    count.assert_awaited_once_with(15)
    logged = [vars(record) for record in caplog.records]
    assert [line["retrieval_ms"] for line in logged if "retrieval_ms" in line] == [15_000]
