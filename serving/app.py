"""The FastAPI application factory."""

import asyncio
import tempfile
from collections.abc import AsyncGenerator
from contextlib import asynccontextmanager

from fastapi import Depends, FastAPI
from starlette.middleware import Middleware

from memory.monitoring.metrics import MetricsStore
from parley.settings import Settings
from serving.api import problems
from serving.api.bodies import DiskBodyMiddleware
from serving.api.dependencies import Replica
from serving.api.gate import UPLOAD_BUFFER_DIR, build_middleware
from serving.auth.access import enforce_access
from serving.integrations import calendars, mcp_endpoint, webhooks, websocket
from serving.integrations.a2a import routes as a2a
from serving.integrations.openai_compat import routes as openai_compat
from serving.monitoring.requests import MetricsMiddleware, RequestCounter
from serving.routes import (
    actions,
    auth,
    chat,
    connectors,
    context,
    disclosure,
    erasure,
    health,
    ingestion,
    invitations,
    listings,
    llm,
    monitoring,
    notifications,
    oauth,
    participants,
    people,
    plans,
    portability,
    profiles,
    projects,
    proposals,
    questions,
    recommendations,
    room_submissions,
    rooms,
    sessions,
    uploads,
    web,
)
from serving.workers.hosts import start_hosts

ROUTE_MODULES = (
    calendars,  # Must precede `rooms`, whose /rooms/{id} would also match /rooms/{id}.ics.
    auth,
    sessions,
    invitations,
    people,
    projects,
    context,
    uploads,
    ingestion,
    connectors,
    llm,
    chat,
    profiles,
    recommendations,
    questions,
    rooms,
    plans,
    room_submissions,
    participants,
    actions,
    proposals,
    disclosure,
    portability,
    erasure,
    listings,
    health,
    monitoring,
    notifications,
    oauth,
    web,
    webhooks,
    openai_compat,
    websocket,
    mcp_endpoint,
    a2a,
)


def create_app(settings: Settings) -> FastAPI:
    """Create the API application. On start-up it connects to the stores and starts the actor hosts."""
    requests = RequestCounter()

    @asynccontextmanager
    async def lifespan(app: FastAPI) -> AsyncGenerator[None]:
        app.state.replica = await Replica.open(settings)
        (settings.folder / UPLOAD_BUFFER_DIR).mkdir(exist_ok=True)
        tempfile.tempdir = str(settings.folder / UPLOAD_BUFFER_DIR)  # For form files: /tmp is often in memory.
        start_hosts(settings)
        flush_task = asyncio.create_task(requests.flush_periodically(MetricsStore(app.state.replica.adapters.postgres)))
        yield
        flush_task.cancel()
        await app.state.replica.close()

    app = problems.ParleyApp(
        title="Parley",
        version="0.1.0",
        description="Digital twins that negotiate for the people they represent.",
        lifespan=lifespan,
        middleware=[
            Middleware(MetricsMiddleware, requests),
            *build_middleware(settings),
            Middleware(DiskBodyMiddleware),
        ],
        dependencies=[Depends(enforce_access)],
        docs_url=None,  # `routes.web` serves /docs under a content security policy.
        redoc_url=None,
    )
    app.state.requests = requests
    for routes in ROUTE_MODULES:
        app.include_router(routes.router)
    problems.install_handlers(app)
    return app
