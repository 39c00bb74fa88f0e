import errno
import json
import logging
import traceback
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Annotated, Any

import httpx
import pytest
from pydantic import AfterValidator, TypeAdapter

from parley.errors import LlmError, RetrievalError
from parley.settings import Settings
from parley.system import log
from serving.http.problems import ParleyApp

logger = logging.getLogger("parley.test")


@pytest.fixture
def log_file(tmp_path: Path) -> Iterator[Path]:
    root = logging.getLogger()
    level = logging.getLogger().level
    before = list(root.handlers)
    log.configure(Settings(state=tmp_path))
    yield tmp_path / log.LOG_FILE
    for handler in [added for added in root.handlers if added not in before]:
        root.removeHandler(handler)
        handler.close()
    root.setLevel(level)


def read_last_line(path: Path) -> dict[str, object]:
    return json.loads(path.read_text(encoding="utf-8").splitlines()[-1])


def test_line_includes_scope(log_file: Path) -> None:
    with log.bind_scope(transaction="t1", twin="ana"), log.bind_scope(room="r1"):
        logger.info("voted", extra={"options": 3})
    line = read_last_line(log_file)
    assert {key: line[key] for key in ("level", "logger", "message", "transaction", "twin", "room", "options")} == {
        "level": "INFO",
        "logger": "parley.test",
        "message": "voted",
        "transaction": "t1",
        "twin": "ana",
        "room": "r1",
        "options": 3,
    }


def test_scope_is_null_outside_binding(log_file: Path) -> None:
    with log.bind_scope(twin="ana"):
        pass
    logger.info("started")
    line = read_last_line(log_file)
    assert (line["transaction"], line["twin"], line["room"]) == (None, None, None)


def test_exception_includes_code_and_cause(log_file: Path) -> None:
    try:
        try:
            raise ConnectionError(errno.ECONNREFUSED, "refused")
        except ConnectionError as cause:
            raise RetrievalError("the graph is unavailable: refused", retryable=True, group="person-ana") from cause
    except RetrievalError:
        logger.exception("could not recall")
    error = read_last_line(log_file)["error"]
    assert isinstance(error, dict)
    assert (error["code"], error["retryable"], error["context"]) == ("RETRIEVAL_ERROR", True, {"group": "person-ana"})
    assert error["message"] == "the graph is unavailable"
    assert (error["cause"]["type"], error["cause"]["message"]) == ("ConnectionError", "Connection refused")


WORDS = "I am allergic to peanuts"


def refuse(value: str) -> str:
    raise ValueError(f"{value} is not a preference")


def raise_llm_error(words: str) -> None:
    raise LlmError(f"the model said no: {words}")


@pytest.mark.parametrize(
    ("fail", "given"),
    [
        (refuse, WORDS),
        (raise_llm_error, WORDS),
        ({}.__getitem__, WORDS),
        (TypeAdapter(int).validate_python, WORDS),
        (TypeAdapter(dict[str, Annotated[str, AfterValidator(refuse)]]).validate_python, {WORDS: WORDS}),
    ],
)
def test_exception_message_is_redacted(log_file: Path, fail: Callable[[Any], object], given: object) -> None:
    with pytest.raises((ValueError, KeyError, LlmError)) as failed:
        fail(given)
    logger.error("it failed", exc_info=failed.value, extra={"also": failed.value})
    error = read_last_line(log_file)["error"]
    assert isinstance(error, dict)
    assert error["type"] == failed.type.__name__
    assert "test_log.py" in error["at"][0]
    assert "peanuts" not in log_file.read_text(encoding="utf-8")


def test_a_second_configuration_replaces_the_first(log_file: Path, tmp_path: Path) -> None:
    log.configure(Settings(state=tmp_path))
    logger.info("once")
    assert log_file.read_text(encoding="utf-8").count('"once"') == 1


def test_library_info_is_dropped(log_file: Path) -> None:
    logging.getLogger("autogen_core.events").info("the whole prompt")
    logging.getLogger("mem0.memory.main").info("the whole memory")
    assert "the whole" not in log_file.read_text(encoding="utf-8")


def test_library_warnings_and_error_arguments_are_redacted(log_file: Path) -> None:
    logging.getLogger("any_parser").warning("cannot read: my gout", extra={"text": "my gout"})
    assert str(read_last_line(log_file)["message"]).startswith("test_log.py:")
    logger.warning("try %d: %s", 2, ValueError("my gout"))
    assert read_last_line(log_file)["message"] == "try 2: ValueError"
    assert "gout" not in log_file.read_text(encoding="utf-8")


async def test_unexpected_route_error_is_redacted(log_file: Path) -> None:
    app = ParleyApp()
    words = "my gout"
    app.get("/")(lambda: int(words))
    async with httpx.AsyncClient(transport=httpx.ASGITransport(app)) as client:
        with pytest.raises(RuntimeError, match="ValueError") as raised:
            await client.get("http://server/")
    assert read_last_line(log_file)["message"] == "unexpected error"
    assert words not in "".join(traceback.format_exception(raised.value)) + log_file.read_text(encoding="utf-8")
