"""The /mcp endpoint: stateless Streamable HTTP, so that any replica can answer any request."""

import asyncio
from importlib import import_module

from fastapi import APIRouter, Depends, Request, Response
from starlette.types import Receive, Scope, Send

from serving.api.dependencies import AccessDep, ServicesDep, hold_stream

router = APIRouter(include_in_schema=False)


class _McpResponse(Response):
    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        server = await asyncio.to_thread(import_module, "serving.integrations.mcp_server")
        await server.handle_request(scope, receive, send)


@router.post("/mcp", dependencies=[Depends(hold_stream)])
async def handle_mcp(request: Request, services: ServicesDep, access: AccessDep) -> Response:
    """Pass the request to the MCP SDK, which is imported on first use."""
    request.scope.update(services=services, access=access)
    return _McpResponse()
