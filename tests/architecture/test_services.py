"""No entry point can act without an access rule."""

import ast
import inspect
from collections.abc import Iterator
from pathlib import Path

import pytest

from parley.settings import REPOSITORY
from serving.app import PROTOCOL_ROUTERS
from serving.auth.rules import PUBLIC
from serving.http.authentication import is_public
from serving.http.routes import list_routes

pytestmark = pytest.mark.core

SERVING = REPOSITORY / "serving"
ENTRY_POINTS = sorted(
    [
        *(SERVING / "http" / name for name in ("adapters.py", "oauth.py", "page.py", "routes.py")),
        *SERVING.glob("integrations/*.py"),
        SERVING / "twins" / "chat_workspace.py",
    ]
)
PROTOCOL_STATE = {"settings", "stream_slots", "limiter", "receipts"}
"""The parts of a replica that hold nobody's data."""


def find_bypasses(source: str) -> Iterator[str]:
    """Yield each use of a service function that has no rule, and of a replica's stores and actors."""
    nodes = list(ast.walk(ast.parse(source)))
    used = dict[str, object]()
    for node in nodes:
        if (
            isinstance(node, ast.ImportFrom)
            and node.module.startswith("serving.api")
            and node.module != "serving.api.schema"
        ):
            for alias in node.names:
                module = __import__(node.module, fromlist=[alias.name])  # The name may be a module itself.
                used[alias.asname or alias.name] = getattr(module, alias.name)
    for node in nodes:
        if isinstance(node, ast.Attribute):
            owner = ast.unparse(node.value)
            if inspect.ismodule(used.get(owner)):
                used[node.attr] = getattr(used[owner], node.attr)
            elif owner.endswith("services") and node.attr not in PROTOCOL_STATE:
                yield node.attr
    yield from (name for name, value in used.items() if inspect.isfunction(value))


@pytest.mark.parametrize(
    ("source", "bypass"),
    [
        ("from serving.api.rooms import open_room, load_own_room", "load_own_room"),
        ("from serving.api import rooms; rooms.open_room(); rooms.create_room()", "create_room"),
        ("call.services.twin('ana')", "twin"),
    ],
)
def test_a_bypass_is_found(source: str, bypass: str) -> None:
    assert list(find_bypasses(source)) == [bypass]


@pytest.mark.parametrize("file", ENTRY_POINTS, ids=lambda file: str(file.relative_to(SERVING)))
def test_an_entry_point_calls_only_operations(file: Path) -> None:
    assert list(find_bypasses(file.read_text())) == [], "call a service function that is marked @operation(rule)"


def test_credentials_are_optional_for_exactly_the_public_operations() -> None:
    for route, operation in list_routes():
        method, path = route.address.split()
        assert is_public({"method": method, "path": path}) == (operation.rule is PUBLIC), route.address


def test_a_route_outside_the_table_is_public_or_carries_another_protocol() -> None:
    restricted = set[str]()
    for router in PROTOCOL_ROUTERS:
        for route in router.routes:
            (method,) = getattr(route, "methods", ["WS"])
            if not is_public({"method": method, "path": route.path}):
                restricted.add(route.path)
    assert restricted == {"/mcp", "/a2a", "/twin/{uid}/ws"}
