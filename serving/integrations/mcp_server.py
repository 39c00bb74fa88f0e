"""Serve the tools over MCP (protocol 2026-07-28, and the earlier versions with a handshake)."""

import json
import logging
from importlib.metadata import version
from typing import Any, cast

from mcp.server import Server, ServerRequestContext
from mcp.server.transport_security import TransportSecuritySettings
from mcp_types import CallToolRequestParams, CallToolResult, ListToolsResult, TextContent, Tool, ToolAnnotations
from starlette.requests import Request
from starlette.types import Receive, Scope, Send

from parley.errors import RequestError, ServerError
from serving.integrations.agent_tool import ToolCall
from serving.integrations.roles import build_input_schema, get_tool, select_tools, write_instructions
from serving.integrations.toolset import WAIT_S, describe_error

log = logging.getLogger(__name__)

_VERSION = version("parley")
_TRANSPORT_SECURITY = TransportSecuritySettings(enable_dns_rebinding_protection=False)  # The gate does this.


async def _list_tools(context: ServerRequestContext[Any], _: object) -> ListToolsResult:
    """List the tools of the caller's roles."""
    caller = cast(Request, context.request).scope["access"].caller
    listed = []
    for name, tool in select_tools(caller).items():
        hints = ToolAnnotations(
            read_only_hint=tool.effect == "reads",
            destructive_hint=tool.effect == "replaces",
            idempotent_hint=tool.effect != "adds",
            open_world_hint=False,
        )
        schema = build_input_schema(tool, caller)
        listed.append(Tool(name=name, description=tool.description, input_schema=schema, annotations=hints))
    return ListToolsResult(tools=listed)


async def _call_tool(context: ServerRequestContext[Any], params: CallToolRequestParams) -> CallToolResult:
    """Run the requested tool, and return its report as JSON text.

    Errors become results, from which an LLM can recover.
    """
    request = cast(Request, context.request)
    # An A2A client follows a task. Here, waiting saves a request, in which an LLM would read everything again.
    call = ToolCall(request.scope["services"], request.scope["access"], review_wait_s=WAIT_S)
    try:
        tool = get_tool(params.name, call.access.caller)
        result = await tool.run(tool.parse_arguments(params.arguments or {}), call)
    except (RequestError, ServerError) as error:
        return CallToolResult(content=[TextContent(text=describe_error(error))], is_error=True)
    except Exception:  # The SDK would send its message to the caller.
        log.exception("An MCP tool failed")
        return CallToolResult(content=[TextContent(text="Internal error. See the server's log.")], is_error=True)

    text = json.dumps(result, ensure_ascii=False, separators=(",", ":"))
    return CallToolResult(content=[TextContent(text=text)])  # google-genai would send structured content as well.


async def handle_request(scope: Scope, receive: Receive, send: Send) -> None:
    """Handle one MCP request as an ASGI application. No state or task outlives the request."""
    instructions = write_instructions(scope["access"].caller)
    server = Server(
        "parley", version=_VERSION, instructions=instructions, on_list_tools=_list_tools, on_call_tool=_call_tool
    )
    server.streamable_http_app(stateless_http=True, json_response=True, transport_security=_TRANSPORT_SECURITY)
    manager = server.session_manager
    async with manager.run():
        await manager.handle_request(scope, receive, send)
