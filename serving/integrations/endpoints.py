"""The stateless endpoints /mcp and /a2a, and the agent card. Their SDKs are imported on first use."""

import asyncio
from importlib import import_module
from typing import Any

from fastapi import APIRouter, Depends, Request, Response
from starlette.types import Receive, Scope, Send

from serving.http.dependencies import AccessDep, ServicesDep, hold_stream

router = APIRouter(include_in_schema=False)


@router.get("/.well-known/agent-card.json")
async def get_agent_card(request: Request, services: ServicesDep, access: AccessDep) -> dict[str, Any]:
    """Get the document from which A2A clients discover the endpoint and its skills: with a token, only their own."""
    module = await asyncio.to_thread(import_module, "serving.integrations.a2a")
    needs_token = services.settings.auth.issuer is not None
    return module.build_agent_card(f"{request.base_url}a2a", await access.identify(), needs_token=needs_token)


@router.post("/a2a", dependencies=[Depends(hold_stream)])
async def handle_a2a(request: Request, services: ServicesDep, access: AccessDep) -> Response:
    """Answer one JSON-RPC request. No state outlives it, so any replica can answer the next."""
    module = await asyncio.to_thread(import_module, "serving.integrations.a2a")
    return await module.handle_request(request, services, access)


class _McpResponse(Response):
    """A response that hands the whole request to the MCP server."""

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Let the MCP server answer the request, importing it on first use."""
        server = await asyncio.to_thread(import_module, "serving.integrations.mcp_server")
        await server.handle_request(scope, receive, send)


@router.post("/mcp", dependencies=[Depends(hold_stream)])
async def handle_mcp(request: Request, services: ServicesDep, access: AccessDep) -> Response:
    """Pass the request to the MCP SDK, which is imported on first use."""
    request.scope.update(services=services, access=access)
    return _McpResponse()
