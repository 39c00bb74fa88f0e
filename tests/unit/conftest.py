"""Spares unit tests the processes, threads and vectors that they do not need."""

import asyncio
import importlib
import json
import re
from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager

import pytest

from ingestion.parsers import sandbox, sandbox_child
from negotiation.twins.turns import PlainTeam
from tests.encoders import RememberingEmbedder

_start_real_child = sandbox._start_child


class InlineChild(AbstractContextManager):
    """Speaks the protocol of the sandbox's child, but has neither its limits nor its cost of starting."""

    returncode = 0

    def communicate(self, payload: bytes, timeout: float) -> tuple[bytes, None]:
        line, _, data = payload.partition(b"\n")
        request = json.loads(line)
        module, _, name = request["function"].partition(":")
        response = sandbox_child._call_parser(getattr(importlib.import_module(module), name), data, request["options"])
        return sandbox._READY + json.dumps(response, ensure_ascii=False).encode(), None

    def kill(self) -> None:
        pass

    def __exit__(self, *_: object) -> None:
        pass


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
