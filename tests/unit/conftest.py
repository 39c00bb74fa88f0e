"""Spares unit tests the processes, threads and vectors that they do not need."""

import asyncio
import re
from collections.abc import Callable, Iterator, Sequence

import pytest

from ingestion.parsers import sandbox
from negotiation.twins.turns import PlainTeam
from tests.encoders import RememberingEmbedder
from tests.fakes.inline_sandbox import InlineChild

_start_real_child = sandbox._start_child


@pytest.fixture(scope="package", autouse=True)
def inline_sandbox() -> Iterator[None]:
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(sandbox, "_start_child", lambda _: InlineChild())
        yield


@pytest.fixture
def real_sandbox(monkeypatch: pytest.MonkeyPatch) -> None:
    """For a file that must meet the sandbox's limits, or that may hang or crash its parser."""
    monkeypatch.setattr(sandbox, "_start_child", _start_real_child)


@pytest.fixture
def numbered_fillers(monkeypatch: pytest.MonkeyPatch) -> None:
    """Give texts that differ only in their numbers the same vector, so that hundreds of them cost as much as one."""
    embed = RememberingEmbedder.embed

    async def embed_without_numbers(embedder: RememberingEmbedder, texts: Sequence[str]) -> list[list[float]]:
        return await embed(embedder, [re.sub(r"\d+", "1", text) for text in texts])

    monkeypatch.setattr(RememberingEmbedder, "embed", embed_without_numbers)


@pytest.fixture
def without_threads(monkeypatch: pytest.MonkeyPatch) -> None:
    """Run what the event loop would hand to a thread at its next turn. That is cheaper, and has a fixed order."""

    def run_in_loop(loop: asyncio.AbstractEventLoop, _: object, work: Callable[..., object], *arguments: object):
        async def call() -> object:
            return work(*arguments)

        return loop.create_task(call())

    monkeypatch.setattr(asyncio.BaseEventLoop, "run_in_executor", run_in_loop)


@pytest.fixture
def without_autogen(monkeypatch: pytest.MonkeyPatch) -> None:
    """For tests of a debate's rules. `test_debate.py` and `test_debate_faults.py` cover the turns in AutoGen."""
    monkeypatch.setattr("negotiation.twins.group_chat.GroupChat", PlainTeam)
