"""`parley.client` against the OpenAPI document. When this fails: `make client`."""

import pytest

from parley.client import AsyncClient, Client
from parley.client.operations import Operations
from parley.settings import Settings
from serving.app import create_app
from tools.generate_client import generate_client

pytestmark = pytest.mark.core


@pytest.mark.own_process("The generator formats its output with Ruff.")
def test_the_client_has_every_route_and_shape_of_the_document() -> None:
    document = create_app(Settings()).openapi()
    stale = [file.name for file, text in generate_client(document).items() if file.read_text() != text]
    assert stale == [], "run `make client`"
    methods = {name: method.route for name, method in vars(Operations).items() if not name.startswith("_")}
    described = {(verb.upper(), path) for path, verbs in document["paths"].items() for verb in verbs}
    assert {(route.method, route.path) for route in methods.values()} == described
    for client in (Client, AsyncClient):
        assert methods.keys().isdisjoint(dir(client.__bases__[1])), "a route hides a method of the transport"
