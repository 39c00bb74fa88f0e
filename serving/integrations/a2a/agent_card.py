"""The agent card: one skill per operation."""

import json
from importlib.metadata import version
from typing import Any

from a2a.server.request_handlers.response_helpers import agent_card_to_dict
from a2a.types import AgentCapabilities, AgentCard, AgentInterface, AgentSkill

from serving.integrations.agent_operation import AgentOperation
from serving.integrations.operations import INSTRUCTIONS, OPERATIONS

_MEDIA_TYPES = ("application/json", "text/plain")
_USAGE = (
    'Send one data part, {"skill": ID, ...arguments}; the arguments are typed as in /openapi.json. Text alone is put '
    "to all members of your project as a question or a proposal."
)


def build_agent_card(url: str, *, needs_token: bool) -> dict[str, Any]:
    """Return the agent card of the JSON-RPC endpoint at `url`, as JSON."""
    agent = AgentCard(
        name="Parley",
        description=f"{INSTRUCTIONS} {_USAGE}",
        version=version("parley"),
        supported_interfaces=[
            AgentInterface(url=url, protocol_binding="JSONRPC", protocol_version=each) for each in ("1.0", "0.3")
        ],
        capabilities=AgentCapabilities(streaming=True, push_notifications=False),
        default_input_modes=_MEDIA_TYPES,
        default_output_modes=_MEDIA_TYPES,
        skills=[_describe_skill(*each) for each in OPERATIONS.items()],
    )
    agent.security_schemes["bearer"].http_auth_security_scheme.scheme = "Bearer"
    if needs_token:
        agent.security_requirements.add().schemes["bearer"].SetInParent()
    return agent_card_to_dict(agent)


def _describe_skill(name: str, operation: AgentOperation) -> AgentSkill:
    fields = operation.arguments.model_fields
    return AgentSkill(
        id=name,
        name=name.replace("_", " ").capitalize(),
        description=f"{operation.description} Arguments: {', '.join(fields) or 'none'}.",
        tags=["group decisions", operation.effect],
        examples=[json.dumps({"skill": name} | {key: "..." for key, each in fields.items() if each.is_required()})],
    )
