"""What each caller is told about the tools.

This only spares an LLM what it does not need. It grants and forbids nothing: each operation checks its own rule.
"""

from parley.errors import RequestError
from serving.auth.tokens import Caller
from serving.integrations.agent_tool import AgentTool, Json
from serving.integrations.prompts import ASSISTANT_STEPS, INSTRUCTIONS, PLANNER_STEPS
from serving.integrations.toolset import ASSISTANT_TOOLS, COMMON_TOOLS, PLANNER_TOOLS, TOOLS


def select_tools(caller: Caller) -> dict[str, AgentTool]:
    """Return the tools of the caller's roles by name. Without credentials, the role is unknown, so these are all."""
    tools = dict(COMMON_TOOLS)
    if _is_planner(caller):
        tools |= PLANNER_TOOLS
    if _is_assistant(caller):
        tools |= ASSISTANT_TOOLS
    return tools


def write_instructions(caller: Caller) -> str:
    """Return how the caller's tools fit together."""
    parts = [INSTRUCTIONS]
    if _is_planner(caller):
        parts.append(PLANNER_STEPS)
    if _is_assistant(caller):
        parts.append(ASSISTANT_STEPS)
    return " ".join(parts)


def build_input_schema(tool: AgentTool, caller: Caller) -> Json:
    """Return the JSON Schema of a tool's arguments. Only the local owner, who can act as anybody, gets `person`."""
    properties = dict(tool.input_schema["properties"])
    if not caller.owner:
        properties.pop("person", None)
    if caller.program:  # Its rooms have all members.
        properties.pop("participants", None)
    return tool.input_schema | {"properties": properties}


def get_tool(name: str, caller: Caller) -> AgentTool:
    """Return the tool with this name, of any role. Raises RequestError (404), which lists the caller's own."""
    if name not in TOOLS:
        advice = f"Use one of: {', '.join(select_tools(caller))}."
        raise RequestError(f"There is no tool or skill {name[:80]!r}.", 404, advice)
    return TOOLS[name]


def _is_planner(caller: Caller) -> bool:
    # A claim is enough: clients list tools once, perhaps before a project has admitted them.
    return caller.person is None or bool(caller.claimed_plans)


def _is_assistant(caller: Caller) -> bool:
    return not caller.program
