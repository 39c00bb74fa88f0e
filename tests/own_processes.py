"""Pytest plugin that fails a test which starts a server, a process or a browser of its own without giving the reason.

Each costs as much as dozens of tests in memory. A test may use those that a session-scoped or package-scoped fixture
shares between files, or say why it cannot: `@pytest.mark.own_process("It kills the server.")`.
"""

import multiprocessing.process
import os
import sys
import traceback
from collections.abc import Generator
from pathlib import Path
from typing import Any

import pytest

_PARSER_SANDBOX = "ingestion.parsers.sandbox_child"
"""The product parses some formats in a child process, however a test calls it."""

_TRIVIAL = {"git", "ldconfig", "uname"}
"""Programs that end in milliseconds. The product and the standard library ask them about the machine."""

_starting: list[list[str]] = []
"""For the running test, and each fixture that is being set up within it, the commands that it has started."""

_by_fixture: dict[str, list[str]] = {}
"""The commands that each live fixture has started, unless it is shared."""


def _is_importing() -> bool:
    """Some libraries run a program when they are imported, and any test could be the first to import them."""
    return any(frame.f_globals.get("__name__") == "importlib._bootstrap" for frame, _ in traceback.walk_stack(None))


def _record(command: str) -> None:
    if _starting and not _is_importing():
        _starting[-1].append(command)


def _audit(event: str, arguments: tuple[Any, ...]) -> None:
    if event == "subprocess.Popen":
        program, words = arguments[:2]
        command = " ".join(map(os.fsdecode, words))
        if Path(os.fsdecode(program)).name not in _TRIVIAL and _PARSER_SANDBOX not in command:
            _record(command)
    elif event in ("os.fork", "os.system"):
        _record(event)


def pytest_configure() -> None:
    start = multiprocessing.process.BaseProcess.start

    def record_and_start(process: multiprocessing.process.BaseProcess) -> None:  # This raises no audit event.
        _record("multiprocessing")
        start(process)

    multiprocessing.process.BaseProcess.start = record_and_start
    sys.addaudithook(_audit)


@pytest.hookimpl(wrapper=True)
def pytest_fixture_setup(fixturedef: pytest.FixtureDef[Any]) -> Generator[None, Any, Any]:
    _starting.append([])
    try:
        return (yield)
    finally:
        commands = _starting.pop()
        is_in_test_file = fixturedef.func.__module__.rpartition(".")[2].startswith("test_")
        if is_in_test_file or fixturedef.scope not in ("session", "package"):
            _by_fixture[fixturedef.argname] = commands


def pytest_fixture_post_finalizer(fixturedef: pytest.FixtureDef[Any]) -> None:
    _by_fixture.pop(fixturedef.argname, None)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call(item: pytest.Function) -> Generator[None]:
    """Let the test run to its end first, so that it stops what it has started."""
    _starting.append([])
    try:
        yield
    finally:
        commands = _starting.pop()

    commands += [command for name in item.fixturenames for command in _by_fixture.get(name, ())]
    has_reason = any(mark.args and mark.args[0].strip() for mark in item.iter_markers("own_process"))
    if commands and not has_reason:
        advice = 'Use a shared fixture, or give the reason with @pytest.mark.own_process("...").'
        pytest.fail(f"This test starts a process of its own: {commands[0][:200]}\n{advice}", pytrace=False)
