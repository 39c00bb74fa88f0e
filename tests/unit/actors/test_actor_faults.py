"""An unexpected error in an actor is logged with its traceback, but without user text."""

import json
import logging
from pathlib import Path

import pytest

from actors.hosting.host import TwinHost
from actors.hosting.local_stores import LocalStores
from actors.hosting.remote import Invocation
from actors.twin import Twin
from parley.errors import RetrievalError
from parley.ports import MemoryStore
from parley.settings import Settings
from parley.system.log import JsonLinesFormatter

WORDS = "I am allergic to peanuts"


async def broken(*_: object) -> None:  # stands for what builds a twin or the stores
    raise OverflowError(WORDS)


def read_log_line(caplog: pytest.LogCaptureFixture) -> dict[str, object]:
    [record] = [logged for logged in caplog.records if logged.name == "actors.hosting.runtime"]
    line = JsonLinesFormatter().format(record)
    assert "peanuts" not in line
    return json.loads(line)


def check(line: dict[str, object], method: str) -> None:
    error = line["error"]
    assert isinstance(error, dict)
    assert (line["method"], error["type"], error["message"]) == (method, "OverflowError", None)
    assert error["at"][-1].startswith(f"{Path(__file__)}:")
    assert error["at"][-1].endswith(" broken")


async def test_twin_error_is_logged(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    with caplog.at_level(logging.ERROR), pytest.raises(OverflowError):
        await TwinHost(Settings(state=tmp_path), "twins/0", broken, broken).ask("ana", Invocation.of(Twin.ready))
    check(read_log_line(caplog), "twin")


async def test_store_error_is_logged(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    with caplog.at_level(logging.ERROR), pytest.raises(RetrievalError, match=r"failed: OverflowError$"):
        await LocalStores(Settings(state=tmp_path), "twins/0", broken).invoke(
            "memory_store", Invocation.of(MemoryStore.search, "ana", "nuts")
        )
    check(read_log_line(caplog), "memory_store.search")
