#!/usr/bin/env bash
# autogen-agentchat 0.7.5: once a run was cancelled during an agent's turn, the team's next run ends after one turn,
# without an error, even after `reset()`, which is documented to restore "their initial state".
# Expected: four turns, as before the cancellation, and as in a new team of the same agents.
# Seen: one turn, with the stop reason "The group chat is stopped.". The manager still awaits the cancelled speaker.
# `run` does warn that cancelling may leave "an inconsistent state", but not that a reset keeps it.
# The model is scripted.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
python3.12 -m venv venv
venv/bin/pip install --quiet --disable-pip-version-check autogen-agentchat==0.7.5 autogen-ext==0.7.5
venv/bin/python - <<'PYTHON'
import asyncio
import logging
from contextlib import suppress

from autogen_agentchat.agents import AssistantAgent
from autogen_agentchat.teams import RoundRobinGroupChat
from autogen_core import CancellationToken
from autogen_ext.models.replay import ReplayChatCompletionClient

logging.disable()


class Model(ReplayChatCompletionClient):
    async def create(self, messages, *, cancellation_token, **options):
        if messages[-1].content == "cancel":  # The user cancels while a request is under way.
            request = cancellation_token.link_future(asyncio.Future())
            cancellation_token.cancel()
            await request
        return await super().create(messages, **options)


async def count_turns(team):
    await team.reset()
    result = await team.run(task="talk", output_task_messages=False)
    print(len(result.messages), result.stop_reason)
    return len(result.messages)


async def main():
    agents = [AssistantAgent(name, Model(["hello"] * 20)) for name in ("ana", "ben")]
    team = RoundRobinGroupChat(agents, max_turns=4)
    assert await count_turns(team) == 4

    with suppress(asyncio.CancelledError):
        await team.run(task="cancel", cancellation_token=CancellationToken())
    assert await count_turns(team) == 1
    assert await count_turns(RoundRobinGroupChat(agents, max_turns=4)) == 4


asyncio.run(main())
PYTHON
