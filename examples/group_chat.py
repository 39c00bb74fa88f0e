"""Three twins answer a planner in an AutoGen group chat, and then check its proposal. It needs no server.

    export OPENAI_API_KEY=...    # or OPENAI_BASE_URL and PARLEY_MODEL__NAME, for a local model
    python examples/group_chat.py

The people are invented. In the chat, a twin says only what the group may hear. Its private limits count in the check.
"""

import asyncio
import sys

from autogen_agentchat.agents import AssistantAgent
from autogen_agentchat.teams import RoundRobinGroupChat
from autogen_agentchat.ui import Console
from autogen_core.models import ChatCompletionClient, ModelInfo
from autogen_ext.models.openai import OpenAIChatCompletionClient

from parley import Room, Twin
from parley.settings import load_settings

NOTES = {
    "Ana": "I love long walks by the sea. I love picnics. I am allergic to peanuts.",
    "Ben": "I love small museums. I dislike loud restaurants. I am afraid of boats, which embarrasses me.",
    "Zoë": "I love taking photos outdoors. I like street food. I hate early starts.",
}
QUESTIONS = 2
ROLE = f"""You plan for a team whose members answer through their digital twins. In each of your first {QUESTIONS}
messages, ask them one short question. In the next, write only your plan, in at most 25 words."""


def connect_model() -> ChatCompletionClient:
    """Return the twins' LLM as a client for the planner, or exit with what to set."""
    llm = load_settings().llm
    if llm is None or llm.provider not in (None, "openai"):
        sys.exit(
            "The planner needs an OpenAI-compatible LLM. Set OPENAI_API_KEY, or OPENAI_BASE_URL and PARLEY_MODEL__NAME."
        )

    base_url, key = llm.account
    info = ModelInfo(family="unknown", vision=False, function_calling=False, json_output=False, structured_output=False)
    return OpenAIChatCompletionClient(
        model=llm.name,
        base_url=base_url or "https://api.openai.com/v1",
        api_key=key.get_secret_value() if key else "unused",
        model_info=info,
    )


async def draft_proposal(model: ChatCompletionClient, twins: list[Twin]) -> str:
    """Print a chat in which the planner questions the twins, and return its proposal."""
    planner = AssistantAgent("planner", model, system_message=ROLE)
    agents = [twin.as_agent() for twin in twins]
    turns_per_question = 1 + len(agents)
    team = RoundRobinGroupChat([planner, *agents], max_turns=QUESTIONS * turns_per_question + 1)

    result = await Console(team.run_stream(task="Plan our day out: what we do, and what we eat."))
    await model.close()
    return result.messages[-1].to_text()


def main() -> None:
    """Make the twins, let the planner draft a proposal with them, and have them check it."""
    model = connect_model()
    twins = [Twin(name, note) for name, note in NOTES.items()]
    proposal = asyncio.run(draft_proposal(model, twins))

    room = Room("Our day out", twins, plan=proposal)
    for line in room.decision.impossible:
        print(f"\nAgainst a limit ({line.kind}): {line.text}")
    print(f"\n{room.decision}")


if __name__ == "__main__":
    main()
