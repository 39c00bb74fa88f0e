"""Shared fixtures, the order of tests, and the ban on network access in unit tests."""

import gc
import os
import socket
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import hypothesis
import pytest

from parley.settings.model_choice import LLM_VARIABLES  # Its package turns telemetry off before any vendor is imported.

for name in [variable for variable in os.environ if variable.startswith(LLM_VARIABLES)]:
    del os.environ[name]  # No test may spend a developer's key.

pytest_plugins = [
    "tests.suites",
    "tests.own_processes",
    "tests.prerequisites",
    "tests.stores_fixtures",
    "tests.graph_fixtures",
    "tests.browser_fixtures",
]

# Neither a busy machine nor chance may fail a property test. `--hypothesis-profile=default` tries new examples.
hypothesis.settings.register_profile(
    "repeatable", deadline=None, derandomize=True, suppress_health_check=[hypothesis.HealthCheck.too_slow]
)
hypothesis.settings.load_profile("repeatable")

SHARED_SERVERS = ("server", "ingestion_env", "keyless_server", "ray_startup")
"""Fixtures of tests/e2e/conftest.py: servers that many files share.

In alphabetical order within a group, so that a test of two servers is sorted between the tests of each.
"""

MAX_CORES = 5
"""More would only wait for the longest group."""

GROUPS = ("other servers", "main server", "bot", "journeys", "stores", "")
"""In the order in which workers take them (`--no-loadscope-reorder`), longest first; "": each file is a group."""


def pytest_xdist_auto_num_workers(config: pytest.Config) -> int:
    """Use a worker for each core, and one more for the core and slow tests, which mostly wait for a server."""
    cores = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count()
    spare = 0 if "not core" in config.option.markexpr else 1
    return min(cores, MAX_CORES) + spare


def get_group(item: pytest.Item) -> str:
    """Return which of `GROUPS` a test belongs to."""
    if servers := list_shared_servers(item):
        return "main server" if servers == ["server"] else "other servers"
    has_bot = item.nodeid.startswith("tests/bot/") and "club" in getattr(item, "fixturenames", ())
    if has_bot and item.path.name != "test_journey.py":  # It starts its own.
        return "bot"
    if item.nodeid.startswith("tests/journeys/"):
        return "journeys"
    if item.nodeid.startswith("tests/contracts/") or {"graph", "neo4j_login"} & {*getattr(item, "fixturenames", ())}:
        return "stores"
    return ""


def list_shared_servers(item: pytest.Item | None) -> list[str]:
    return [
        name
        for name in SHARED_SERVERS
        if item and "e2e" in item.path.parts and name in getattr(item, "fixturenames", ())
    ]


def uses_browser(item: pytest.Item | None) -> bool:
    return "browser" in getattr(item, "fixturenames", ())


@pytest.hookimpl(wrapper=True)
def pytest_collection() -> Iterator[None]:
    """Pause garbage collection while modules are imported, and exclude them from it afterwards."""
    gc.disable()
    try:
        return (yield)
    finally:
        gc.freeze()
        gc.set_threshold(20_000)
        gc.enable()


@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Group tests by file, or by the server or the stores that they share, so that each is started once.

    The unit tests come last and fill the gaps.
    """
    for item in items:
        item.add_marker(pytest.mark.xdist_group(get_group(item) or str(item.path)))
    items.sort(key=lambda item: (GROUPS.index(get_group(item)), list_shared_servers(item)))


@pytest.hookimpl(trylast=True)
def pytest_runtest_teardown(item: pytest.Item, nextitem: pytest.Item | None) -> None:
    """Stop the browser and each shared server that the next test does not need."""
    request = getattr(item, "_request", None)
    unneeded = ["browser"] if uses_browser(item) and not uses_browser(nextitem) else []
    unneeded += set(list_shared_servers(item)) - set(list_shared_servers(nextitem))
    for name in unneeded if request is not None else ():
        request._get_active_fixturedef(name).finish(request)


@pytest.fixture(autouse=True)
def forbid_connections_in_unit_tests(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """Fail a unit test that opens a connection. The event loop's socket pair is not affected."""
    if "unit" in Path(request.node.path).parts:

        def refuse(_: socket.socket, address: Any) -> None:
            raise AssertionError(f"a unit test connects to {address}")

        monkeypatch.setattr(socket.socket, "connect", refuse)
    yield
