"""Assembles the FastAPI application: its middleware, its routes, and the `Services` with which they work."""

import asyncio
import tempfile
from collections.abc import AsyncGenerator
from contextlib import asynccontextmanager
from functools import partial

from fastapi import FastAPI
from starlette.middleware import Middleware
from starlette.middleware.gzip import GZipMiddleware

from memory.metrics import MetricsStore
from parley.settings import Settings
from serving.bot.runner import run_bot
from serving.composition import open_adapters
from serving.http import oauth, page, problems
from serving.http.bodies import DiskBodyMiddleware
from serving.http.gate import UPLOAD_BUFFER_DIR, build_middleware
from serving.http.measurement import MetricsMiddleware
from serving.http.routes import add_route, list_routes
from serving.integrations import endpoints, websocket
from serving.providers.destinations import announce_destinations
from serving.runtime.request_counter import RequestCounter
from serving.services import Services

PROTOCOL_ROUTERS = (oauth.router, page.router, websocket.router, endpoints.router)
"""The routes that are not operations, and are left out of OpenAPI."""


def create_app(settings: Settings) -> FastAPI:
    """Create the API application. On start-up it connects to the stores and starts the actor hosts."""
    requests = RequestCounter()
    middleware = [  # outermost first
        Middleware(MetricsMiddleware, requests),
        Middleware(GZipMiddleware, compresslevel=4),  # It leaves event streams and archives alone.
        *build_middleware(settings),
        Middleware(DiskBodyMiddleware),
    ]
    app = problems.ParleyApp(
        title="Parley",
        version="0.8.0",
        description="Digital twins that negotiate for the people they represent.",
        openapi_tags=[{"name": "core", "description": "Start here: enough for a complete front end."}],
        lifespan=partial(_run_services, settings, requests),
        middleware=middleware,
        docs_url=None,  # `http.page` serves /docs under a content security policy.
        redoc_url=None,
    )
    app.state.requests = requests

    for route, operation in list_routes():
        add_route(app.router, route, operation)
    for router in PROTOCOL_ROUTERS:
        app.include_router(router)

    problems.install_handlers(app)
    return app


@asynccontextmanager
async def _run_services(settings: Settings, requests: RequestCounter, app: FastAPI) -> AsyncGenerator[None]:
    """Provide `app.state.services`, save the request counts and run any chat bot, while the application runs."""
    adapters = await open_adapters(settings)
    services = Services(adapters)
    app.state.services = services

    await adapters.llm.refresh()
    await announce_destinations(adapters.llm.settings, adapters.postgres)

    _buffer_uploads_on_disk(settings)
    services.hosts.start()
    metrics = MetricsStore(adapters.postgres)
    tasks = [asyncio.create_task(requests.flush_periodically(metrics))]
    tasks += [asyncio.create_task(run_bot(service, services)) for service in settings.bot]

    yield

    for task in tasks:
        task.cancel()
    await asyncio.wait(tasks)
    await services.close()


def _buffer_uploads_on_disk(settings: Settings) -> None:
    """Put this process's temporary files, such as uploads, in the state folder, because /tmp is often in memory."""
    folder = settings.folder / UPLOAD_BUFFER_DIR
    folder.mkdir(exist_ok=True)
    tempfile.tempdir = str(folder)
