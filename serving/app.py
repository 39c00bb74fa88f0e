"""The FastAPI application factory."""

import asyncio
import tempfile
from collections.abc import AsyncGenerator
from contextlib import asynccontextmanager

from fastapi import FastAPI
from starlette.middleware import Middleware

from memory.monitoring.metrics import MetricsStore
from parley.settings import Settings
from serving.api import problems
from serving.api.bodies import DiskBodyMiddleware
from serving.api.gate import UPLOAD_BUFFER_DIR, build_middleware
from serving.api.measurement import MetricsMiddleware
from serving.composition import open_adapters
from serving.integrations import mcp_endpoint, websocket
from serving.integrations.a2a import routes as a2a
from serving.monitoring.requests import RequestCounter
from serving.replica import Services
from serving.routes import oauth, web
from serving.routes.table import ROUTES

PROTOCOL_ROUTERS = (oauth.router, web.router, websocket.router, mcp_endpoint.router, a2a.router)
"""The routes that are not operations, and are left out of OpenAPI."""


def create_app(settings: Settings) -> FastAPI:
    """Create the API application. On start-up it connects to the stores and starts the actor hosts."""
    requests = RequestCounter()

    @asynccontextmanager
    async def lifespan(app: FastAPI) -> AsyncGenerator[None]:
        services = app.state.services = Services(await open_adapters(settings))
        (settings.folder / UPLOAD_BUFFER_DIR).mkdir(exist_ok=True)
        tempfile.tempdir = str(settings.folder / UPLOAD_BUFFER_DIR)  # For form files: /tmp is often in memory.
        services.hosts.start()
        flush_task = asyncio.create_task(requests.flush_periodically(MetricsStore(services.adapters.postgres)))
        yield
        flush_task.cancel()
        await services.close()

    app = problems.ParleyApp(
        title="Parley",
        version="0.2.0",
        description="Digital twins that negotiate for the people they represent.",
        openapi_tags=[{"name": "core", "description": "Start here: enough for a complete front end."}],
        lifespan=lifespan,
        middleware=[
            Middleware(MetricsMiddleware, requests),
            *build_middleware(settings),
            Middleware(DiskBodyMiddleware),
        ],
        docs_url=None,  # `routes.web` serves /docs under a content security policy.
        redoc_url=None,
    )
    app.state.requests = requests
    for tag, routes in ROUTES.items():
        for route in routes:
            route.add_to(app.router, tag)
    for router in PROTOCOL_ROUTERS:
        app.include_router(router)
    problems.install_handlers(app)
    return app
