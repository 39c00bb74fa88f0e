"""Serve the tools, plans and records over MCP (protocol 2026-07-28, and the earlier versions with a handshake)."""

import json
import logging
from importlib.metadata import version
from typing import Any, cast

from mcp.server import Server, ServerRequestContext
from mcp.server.transport_security import TransportSecuritySettings
from mcp.shared.exceptions import MCPError
from mcp_types import (
    INTERNAL_ERROR,
    INVALID_PARAMS,
    CallToolRequestParams,
    CallToolResult,
    ListResourcesResult,
    ListResourceTemplatesResult,
    ListToolsResult,
    ReadResourceRequestParams,
    ReadResourceResult,
    Resource,
    ResourceTemplate,
    TextContent,
    TextResourceContents,
    Tool,
    ToolAnnotations,
)
from starlette.requests import Request
from starlette.types import Receive, Scope, Send

from parley.errors import RequestError, ServerError
from parley.identity import is_uid
from serving.api.project_plan import get_plan_markdown
from serving.api.projects import list_accessible_projects
from serving.api.rooms import get_record_markdown
from serving.integrations.agent_tool import ToolCall
from serving.integrations.roles import build_input_schema, get_tool, select_tools, write_instructions
from serving.integrations.toolset import WAIT_S, describe_error

log = logging.getLogger(__name__)

_VERSION = version("parley")
_TRANSPORT_SECURITY = TransportSecuritySettings(enable_dns_rebinding_protection=False)  # The gate does this.
_MARKDOWN = "text/markdown"
_PLAN = "parley://projects/{id}/plan.md"
_RECORD = "parley://rooms/{id}/record.md"
_DOCUMENTS = {_PLAN: get_plan_markdown, _RECORD: get_record_markdown}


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


async def _list_plans(context: ServerRequestContext[Any], _: object) -> ListResourcesResult:
    """List the plans of the caller's projects. Records are too many, so they have only their template."""
    scope = cast(Request, context.request).scope
    projects = await list_accessible_projects(scope["services"], scope["access"])
    plans = [
        Resource(uri=_PLAN.format(id=project.id), name=f"{project.title}: the plan", mime_type=_MARKDOWN)
        for project in projects
    ]
    return ListResourcesResult(resources=plans)


async def _list_templates(_context: ServerRequestContext[Any], _: object) -> ListResourceTemplatesResult:
    """List the addresses of a plan and of a record."""
    plan = ResourceTemplate(uri_template=_PLAN, name="A project's plan", mime_type=_MARKDOWN)
    record = ResourceTemplate(uri_template=_RECORD, name="A room's decision record", mime_type=_MARKDOWN)
    return ListResourceTemplatesResult(resource_templates=[plan, record])


async def _read_document(context: ServerRequestContext[Any], params: ReadResourceRequestParams) -> ReadResourceResult:
    """Return a plan or a record as Markdown. Raises MCPError."""
    scope = cast(Request, context.request).scope
    id = params.uri.rpartition("/")[0].rpartition("/")[2]
    readers = {template.format(id=id): read for template, read in _DOCUMENTS.items()}
    if not (is_uid(id) and params.uri in readers):
        raise MCPError(INVALID_PARAMS, f"There is no such resource. Read {_PLAN} or {_RECORD}.")

    try:
        text = await readers[params.uri](scope["services"], scope["access"], id)
    except (RequestError, ServerError) as error:
        raise MCPError(INVALID_PARAMS, describe_error(error)) from error
    except Exception as error:  # The SDK would send its message to the caller.
        log.exception("An MCP resource could not be read")
        raise MCPError(INTERNAL_ERROR, "Internal error. See the server's log.") from error
    return ReadResourceResult(contents=[TextResourceContents(uri=params.uri, mime_type=_MARKDOWN, text=text)])


async def handle_request(scope: Scope, receive: Receive, send: Send) -> None:
    """Handle one MCP request as an ASGI application. No session outlives the request."""
    instructions = write_instructions(scope["access"].caller)
    server = Server(
        "parley",
        version=_VERSION,
        instructions=instructions,
        on_list_tools=_list_tools,
        on_call_tool=_call_tool,
        on_list_resources=_list_plans,
        on_list_resource_templates=_list_templates,
        on_read_resource=_read_document,
    )
    server.streamable_http_app(stateless_http=True, json_response=True, transport_security=_TRANSPORT_SECURITY)
    manager = server.session_manager
    async with manager.run():
        await manager.handle_request(scope, receive, send)
