"""Error responses, the OpenAPI document and Swagger UI, without any stores."""

import re
from collections.abc import AsyncGenerator, AsyncIterator
from typing import Any
from uuid import uuid4

import httpx
import pytest
from fastapi import FastAPI
from ray import serve
from ray.serve import Application

from parley.errors import SyncError
from parley.settings import REPOSITORY, Settings
from serve_app import app as app_for_serve_run
from serving.api.schema import StreamEvent
from serving.app import create_app
from serving.auth.rate_limits import StreamSlots
from serving.http.dependencies import get_services
from serving.http.gate import GateMiddleware
from serving.http.sse import EventStream
from tests.openapi import list_operations


class Broken:
    """Every part of it fails in the same way."""

    def __init__(self, error: Exception) -> None:
        self._error = error

    def __getattr__(self, _: str) -> Broken:
        return self

    def __call__(self, *_: object, **__: object) -> Any:
        raise self._error

    def __bool__(self) -> bool:
        raise self._error


@pytest.fixture(scope="module")
def app() -> FastAPI:
    app = create_app(Settings())
    serve.ingress(app)(type("Api", (), {}))  # rebuilds the routes, as in production
    return app


@pytest.fixture
async def client(app: FastAPI) -> AsyncIterator[httpx.AsyncClient]:
    transport = httpx.ASGITransport(app, raise_app_exceptions=False)
    async with httpx.AsyncClient(transport=transport, base_url="http://localhost:8000") as client:
        yield client
    app.dependency_overrides.clear()


async def test_every_error_response_is_documented(app: FastAPI, client: httpx.AsyncClient) -> None:
    for error, status in ((SyncError("Postgres is unavailable", retryable=True), 503), (RuntimeError("a bug"), 500)):
        app.dependency_overrides[get_services] = lambda error=error: Broken(error)
        for operation in list_operations(app.openapi()):
            response = await client.request(
                operation.method, operation.format_path(task="trim", message=str(uuid4())), **operation.body
            )
            assert response.status_code == status, (operation.path, response.text)
            operation.check(response)
    for operation in list_operations(app.openapi()):
        foreign = {"origin": "https://evil.example"}
        responses = [await client.request(operation.method, operation.format_path(), headers=foreign, **operation.body)]
        if operation.body:
            responses.append(await client.request(operation.method, operation.format_path(), content=b"{not json"))
            responses.append(
                await client.request(
                    operation.method, operation.format_path(), content=b"x", headers={"content-length": "9" * 12}
                )
            )
        assert [response.status_code for response in responses] == [403, 422, 413][: len(responses)]
        for response in responses:
            operation.check(response)


async def test_405_lists_the_allowed_methods(client: httpx.AsyncClient) -> None:
    for path, allowed in (("/people/ana/email", "PATCH"), ("/people/ana/sources/website/x", "PUT, DELETE")):
        response = await client.get(path)
        assert (response.status_code, response.headers["allow"]) == (405, allowed)


async def test_docs_may_load_only_swagger_ui_files_with_pinned_hashes(client: httpx.AsyncClient) -> None:
    page = await client.get("/docs")
    style, script, setup = re.findall(r'(?:src|href)="([^"]+)"', page.text)
    policy = page.headers["content-security-policy"]
    assert f"default-src 'none'; script-src 'self' {script}; style-src {style};" in policy
    assert re.findall(r"<script>|<style|style=| on\w+=", page.text) == []
    assert re.findall(r'"(https:[^"]+)"[^>]+integrity="sha384-', page.text) == [style, script]
    response = await client.get(str(page.url.join(setup)))
    assert response.headers["content-type"].startswith("text/javascript")
    assert 'SwaggerUIBundle({url: "openapi.json"' in response.text


async def test_streams_get_503_until_a_slot_is_free(client: httpx.AsyncClient, app: FastAPI) -> None:
    slots = StreamSlots(1)

    async def events() -> AsyncGenerator[StreamEvent]:
        yield StreamEvent("ping", {})

    @app.get("/listening", include_in_schema=False)
    async def listening() -> EventStream:
        return EventStream(events(), slots)

    assert (await client.get("/listening")).headers["content-type"].startswith("text/event-stream")
    with slots:
        response = await client.get("/listening")
    assert (response.status_code, response.headers["retry-after"]) == (503, "1")
    assert "GET /rooms/{id}" in response.json()["what_to_do"]
    assert (await client.get("/listening")).status_code == 200


def test_serve_proxy_loads_the_gate_middleware() -> None:
    from ray.serve._private.constants import RAY_SERVE_HTTP_PROXY_CALLBACK_IMPORT_PATH as CALLBACK
    from ray.serve._private.http_util import validate_http_proxy_callback_return
    from ray.serve._private.utils import call_function_from_import_path

    assert CALLBACK == "serving.http.gate.build_proxy_middleware"
    found, *_ = validate_http_proxy_callback_return(call_function_from_import_path(CALLBACK))
    assert found.cls is GateMiddleware
    assert (
        f"--env RAY_SERVE_HTTP_PROXY_CALLBACK_IMPORT_PATH={CALLBACK}" in (REPOSITORY / "ray_cluster.yaml").read_text()
    )


def test_serve_run_takes_the_app() -> None:
    from ray.serve._private.api import call_user_app_builder_with_args_if_necessary as build_app

    assert isinstance(build_app(app_for_serve_run, {}), Application)
