"""Serve the planner's operations as MCP tools (protocol 2026-07-28, and the earlier versions with a handshake)."""

import logging
from importlib.metadata import version
from typing import Any, cast

from mcp.server import Server, ServerRequestContext
from mcp.server.transport_security import TransportSecuritySettings
from mcp_types import CallToolRequestParams, CallToolResult, ListToolsResult, TextContent, Tool, ToolAnnotations
from starlette.requests import Request
from starlette.types import Receive, Scope, Send

from parley.errors import RequestError, TwinError
from serving.integrations.agent_operation import OperationCall
from serving.integrations.operations import INSTRUCTIONS, OPERATIONS, get_operation
from serving.schemas.problems import Problem

log = logging.getLogger(__name__)

_TOOLS = [
    Tool(
        name=name,
        description=operation.description,
        input_schema=operation.input_schema,
        output_schema=operation.result.model_json_schema(mode="serialization"),
        annotations=ToolAnnotations(
            read_only_hint=operation.effect == "reads",
            destructive_hint=operation.effect == "replaces",
            idempotent_hint=operation.effect != "adds",
            open_world_hint=False,
        ),
    )
    for name, operation in OPERATIONS.items()
]


async def _list_tools(*_: object) -> ListToolsResult:
    return ListToolsResult(tools=_TOOLS)


async def _call_tool(context: ServerRequestContext[Any], params: CallToolRequestParams) -> CallToolResult:
    """Errors become results, from which an LLM can recover."""
    request = cast(Request, context.request)
    call = OperationCall(request.scope["replica"], request.scope["access"])
    try:
        operation = get_operation(params.name)
        result = await operation.run(operation.parse_arguments(params.arguments or {}), call)
    except (RequestError, TwinError) as error:
        return CallToolResult(content=[TextContent(text=Problem.from_error(error).summary)], is_error=True)
    except Exception:  # The SDK would send its message to the caller.
        log.exception("An MCP tool failed")
        return CallToolResult(content=[TextContent(text="Internal error. See the server's log.")], is_error=True)
    text = TextContent(text=result.model_dump_json())
    return CallToolResult(content=[text], structured_content=result.model_dump(mode="json"))


_server = Server(
    "parley", version=version("parley"), instructions=INSTRUCTIONS, on_list_tools=_list_tools, on_call_tool=_call_tool
)
_TRANSPORT_SECURITY = TransportSecuritySettings(enable_dns_rebinding_protection=False)  # The gate does this.


async def handle_request(scope: Scope, receive: Receive, send: Send) -> None:
    """Handle one MCP request as an ASGI application. No state or task outlives the request."""
    _server.streamable_http_app(stateless_http=True, json_response=True, transport_security=_TRANSPORT_SECURITY)
    manager = _server.session_manager
    async with manager.run():
        await manager.handle_request(scope, receive, send)
