"""The debate as an AutoGen team: an agent for each twin, all at once, and then the mediator.

An agent knows the debate only through the messages that the team delivers to it. Notes, ballots and the mediator's
draft are confidential, so they go to the room's journal and are never posted.
"""

import asyncio
from collections.abc import Mapping, Sequence
from functools import partial
from typing import override

from autogen_agentchat.agents import BaseChatAgent
from autogen_agentchat.base import Response
from autogen_agentchat.messages import BaseChatMessage, StructuredMessage, TextMessage
from autogen_agentchat.teams import DiGraphBuilder, GraphFlow
from autogen_core import CancellationToken

from negotiation.turns import Turn
from parley.rooms.debate import Message

_Post = StructuredMessage[Message]
_ROOM = "room"


async def run_team(opening: Sequence[Message], twins: Mapping[str, Turn], mediator: Turn) -> None:
    """Post the `opening` messages, and run the team to its end. Raises what a turn raises."""
    turns = _Turns()
    graph = DiGraphBuilder()
    last = _Agent("mediator", mediator, turns)
    graph.add_node(last)

    start = asyncio.Barrier(len(twins) or 1)
    for number, turn in enumerate(twins.values()):
        twin = _Agent(f"twin_{number:02}", partial(_start_together, start, turn), turns)
        graph.add_node(twin).add_edge(twin, last)

    team = GraphFlow(graph.get_participants(), graph.build(), custom_message_types=[_Post])
    posts = [_Post(content=message, source=_ROOM) for message in opening]
    run = asyncio.create_task(team.run(task=posts or None))
    try:
        await asyncio.shield(run)
    except asyncio.CancelledError as cancelled:  # A cancelled `team.run` would let the agents talk on to the end.
        turns.stop(cancelled)
        await asyncio.wait([run])
        raise
    if turns.error:
        raise turns.error


async def _start_together(start: asyncio.Barrier, turn: Turn, heard: Sequence[Message]) -> Message | None:
    """Take a turn once all twins have reached the barrier.

    AutoGen wakes its agents one by one, and only calls that start together reach the twins in one message.
    """
    await start.wait()
    return await turn(heard)


class _Turns:
    """Keeps the first exception of a turn and stops the others, because AutoGen would turn it into a RuntimeError."""

    def __init__(self) -> None:
        self.error: BaseException | None = None
        self._tasks: list[asyncio.Task[Message | None]] = []

    async def take(self, turn: Turn, heard: Sequence[Message]) -> Message | None:
        """Run a turn and return its message. Return None if it says nothing, or if this or an earlier turn failed."""
        if self.error:
            return None

        task = asyncio.create_task(turn(heard))
        self._tasks.append(task)
        [outcome] = await asyncio.gather(task, return_exceptions=True)
        if isinstance(outcome, BaseException):
            self.stop(outcome)
            return None
        return outcome

    def stop(self, error: BaseException) -> None:
        """Cancel all turns, and keep the error if it is the first."""
        self.error = self.error or error
        for task in self._tasks:
            task.cancel()


class _Agent(BaseChatAgent):
    """A twin or the mediator, with one turn."""

    def __init__(self, name: str, turn: Turn, turns: _Turns) -> None:
        super().__init__(name, description="takes part in the debate")
        self._turn = turn
        self._turns = turns

    @property
    @override
    def produced_message_types(self) -> Sequence[type[BaseChatMessage]]:
        return _Post, TextMessage

    @override
    async def on_messages(self, messages: Sequence[BaseChatMessage], cancellation_token: CancellationToken) -> Response:
        """Take the agent's turn on what it has heard, and post its message. An empty text stands for silence."""
        in_turn = sorted(messages, key=lambda message: (message.source != _ROOM, message.source))
        heard = [message.content for message in in_turn if isinstance(message, StructuredMessage)]
        said = await self._turns.take(self._turn, heard)
        if said is None:
            return Response(chat_message=TextMessage(content="", source=self.name))
        return Response(chat_message=_Post(content=said, source=self.name))

    @override
    async def on_reset(self, cancellation_token: CancellationToken) -> None:
        """Do nothing, because the agent keeps no state between turns."""
