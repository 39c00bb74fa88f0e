"""Run a debate as an AutoGen team: one agent per twin, one for the mediator, and a clerk.

An agent knows the moves that the group chat has delivered to it. Each turn is journaled before it is posted, and a new
team gets the journaled moves as its task, so it continues where a killed one stopped. A message names its sender, so
the clerk posts the anonymous moves.
"""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from functools import partial
from typing import override

from autogen_agentchat.agents import BaseChatAgent
from autogen_agentchat.base import Response
from autogen_agentchat.conditions import (
    ExternalTermination,
    FunctionalTermination,
    TimeoutTermination,
    TokenUsageTermination,
)
from autogen_agentchat.messages import BaseChatMessage, StructuredMessage
from autogen_agentchat.teams import SelectorGroupChat
from autogen_core import CancellationToken
from autogen_core.models import RequestUsage
from autogen_ext.models.replay import ReplayChatCompletionClient
from parley.debate import Speech, StopReason

from negotiation.debate import Debate, find_stop_reason
from parley.ballots import Move

_CLERK = "clerk"

type _Speak = Callable[[str, Sequence[Move]], Awaitable[Speech]]


async def run_group_chat(debate: Debate) -> StopReason:
    """Run the team until a termination condition holds, and return which. Raises what `take_turn` raises."""
    if reason := find_stop_reason(debate):
        return reason
    abort, turns = ExternalTermination(), list[asyncio.Task[Speech]]()
    is_cancelled = False

    async def speak(speaker: str, heard: Sequence[Move]) -> Speech:
        """AutoGen would turn an exception into a RuntimeError, so stop the team and raise it afterwards."""
        if not is_cancelled:
            turns.append(turn := asyncio.create_task(debate.take_turn(speaker, heard)))
            await asyncio.wait([turn])
            if not (turn.cancelled() or turn.exception()):
                return turn.result()
        abort.set()
        return Speech()

    opening = StructuredMessage[Speech](content=Speech(moves=tuple(debate.transcript)), source=_CLERK)
    run = asyncio.create_task(_build_team(debate, speak, abort).run(task=opening))
    try:
        await asyncio.shield(run)
    except asyncio.CancelledError:  # A cancelled `team.run` would let the agents talk on to the end.
        is_cancelled = True
        for turn in turns:
            turn.cancel()
        await asyncio.wait([run])
        raise
    await asyncio.gather(*turns)
    return find_stop_reason(debate) or "deadline"


def _build_team(debate: Debate, speak: _Speak, abort: ExternalTermination) -> SelectorGroupChat:
    anonymous = list[Move]()

    async def post_signed(speaker: str, heard: Sequence[Move]) -> Speech:
        speech = await speak(speaker, heard)
        anonymous.extend(move for move in speech.moves if move.secret)
        return Speech(moves=tuple(move for move in speech.moves if not move.secret), cost=speech.cost)

    async def post_anonymous(_: Sequence[Move]) -> Speech:
        speech = Speech(moves=tuple(anonymous))
        anonymous.clear()
        return speech

    agents = {each: _Agent(f"speaker_{at}", partial(post_signed, each)) for at, each in enumerate(debate.speakers)}
    return SelectorGroupChat(
        [*agents.values(), _Agent(_CLERK, post_anonymous)],
        model_client=ReplayChatCompletionClient([]),  # required, but never asked if `selector_func` answers
        selector_func=lambda _: _CLERK if anonymous else agents[debate.select_speaker() or ""].name,
        termination_condition=FunctionalTermination(lambda _: debate.is_agreed())
        | FunctionalTermination(lambda _: debate.select_speaker() is None)
        | TokenUsageTermination(max_total_token=debate.tokens_left)
        | TimeoutTermination(debate.seconds_left)
        | abort,
        custom_message_types=[StructuredMessage[Speech]],
    )


class _Agent(BaseChatAgent):
    """Remembers the moves in the chat, and responds to them."""

    def __init__(self, name: str, respond: Callable[[Sequence[Move]], Awaitable[Speech]]) -> None:
        super().__init__(name, description="takes part in the debate")
        self._respond, self._heard = respond, list[Move]()

    @property
    @override
    def produced_message_types(self) -> Sequence[type[BaseChatMessage]]:
        return (StructuredMessage[Speech],)

    @override
    async def on_messages(self, messages: Sequence[BaseChatMessage], cancellation_token: CancellationToken) -> Response:
        for message in messages:  # those since its last turn, without its own
            if isinstance(message, StructuredMessage):
                self._heard += message.content.moves
        speech = await self._respond(tuple(self._heard))
        self._heard += speech.moves
        usage = RequestUsage(prompt_tokens=speech.cost.tokens_read, completion_tokens=speech.cost.tokens_written)
        return Response(chat_message=StructuredMessage[Speech](content=speech, source=self.name, models_usage=usage))

    @override
    async def on_reset(self, cancellation_token: CancellationToken) -> None:
        self._heard.clear()
