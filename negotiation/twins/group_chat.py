"""A `ChatTeam` in AutoGen: the mediator posts, and then the twins' agents take their turns, all at once.

An agent knows the conversation only through the messages that the team delivers to it. Notes, checks and questions to
people are confidential, so they are never posted.
"""

import asyncio
from collections.abc import Mapping, Sequence
from functools import partial
from typing import override

from autogen_agentchat.agents import BaseChatAgent
from autogen_agentchat.base import Response
from autogen_agentchat.messages import BaseChatMessage, StructuredMessage
from autogen_agentchat.teams import DiGraphBuilder, GraphFlow
from autogen_core import CancellationToken

from negotiation.twins.turns import MAX_SPEAKERS, Turn, run_together
from parley.records import Value
from parley.rooms.debate import Message


class Posts(Value):
    """All that an agent posts in one turn, which may be nothing."""

    messages: tuple[Message, ...] = ()


_Post = StructuredMessage[Posts]


class GroupChat:
    """One AutoGen team, with an agent for the mediator and for the twin of each of these `people`.

    Every post goes to every agent. So that this stays cheap in a large room, its twins share `MAX_SPEAKERS` agents.
    """

    def __init__(self, people: Sequence[str]) -> None:
        self._mediator = _Agent("mediator")
        count = min(len(people), MAX_SPEAKERS)
        self._twins = {_Agent(f"twin_{number:02}"): people[number::count] for number in range(count)}

        graph = DiGraphBuilder().add_node(self._mediator)
        for agent in self._twins:
            graph.add_node(agent).add_edge(self._mediator, agent)
        self._team = GraphFlow(graph.get_participants(), graph.build(), custom_message_types=[_Post])

    async def speak(self, posts: Sequence[Message], turns: Mapping[str, Turn]) -> None:
        """Post the mediator's messages, and give these people's twins their turns. Raises what a turn raises."""
        running = _Running()
        self._mediator.turn = partial(_post, posts)
        start = asyncio.Barrier(len(self._twins) or 1)
        for agent, people in self._twins.items():
            agent.turn = partial(running.take, start, [turns[person] for person in people if person in turns])

        # After a run that is cancelled during a turn, AutoGen 0.7 ends the team's next run early, even after `reset`.
        run = asyncio.create_task(self._team.run())
        try:
            await asyncio.shield(run)
        except asyncio.CancelledError as cancelled:  # A cancelled `team.run` would let the agents talk on to the end.
            running.stop(cancelled)
            await asyncio.wait([run])
            raise
        if running.error:
            raise running.error


async def _post(posts: Sequence[Message], heard: Sequence[Message]) -> Sequence[Message]:
    return posts


class _Running:
    """Keeps the first exception of a turn and stops the others, because AutoGen would turn it into a RuntimeError."""

    def __init__(self) -> None:
        self.error: BaseException | None = None
        self._tasks: list[asyncio.Task[list[Sequence[Message]]]] = []

    async def take(self, start: asyncio.Barrier, turns: Sequence[Turn], heard: Sequence[Message]) -> Sequence[Message]:
        """Take an agent's turns, and return their messages. There are none if this or an earlier turn failed."""
        # AutoGen wakes its agents one by one, and only calls that start together reach the twins in one message.
        await start.wait()
        if self.error:
            return ()

        task = asyncio.create_task(run_together(turn(heard) for turn in turns))
        self._tasks.append(task)
        [outcome] = await asyncio.gather(task, return_exceptions=True)
        if isinstance(outcome, BaseException):
            self.stop(outcome)
            return ()
        return [message for said in outcome for message in said]

    def stop(self, error: BaseException) -> None:
        """Cancel all turns, and keep the error if it is the first."""
        self.error = self.error or error
        for task in self._tasks:
            task.cancel()


class _Agent(BaseChatAgent):
    """A twin or the mediator. It remembers what it has heard and said, and takes the `turn` that it was last given."""

    def __init__(self, name: str) -> None:
        super().__init__(name, description="takes part in the debate")
        self.turn: Turn = partial(_post, ())
        self._heard: list[Message] = []

    @property
    @override
    def produced_message_types(self) -> Sequence[type[BaseChatMessage]]:
        return (_Post,)

    @override
    async def on_messages(self, messages: Sequence[BaseChatMessage], cancellation_token: CancellationToken) -> Response:
        """Take in what was posted since the agent's last turn, and post what it has to say."""
        # The twins' last turns came before the mediator's new one, in whichever order they finished.
        for post in sorted(messages, key=lambda post: (post.source == "mediator", post.source)):
            if isinstance(post, StructuredMessage):
                self._heard += post.content.messages

        said = await self.turn(list(self._heard))
        self._heard += said
        return Response(chat_message=_Post(content=Posts(messages=tuple(said)), source=self.name))

    @override
    async def on_reset(self, cancellation_token: CancellationToken) -> None:
        """Forget the conversation."""
        self._heard = []
