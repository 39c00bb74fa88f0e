"""The debate between twins, as an AutoGen group chat of typed moves.

AutoGen delivers the messages. The room decides the speaking order and the end, and journals each move before the next
twin is called, so the team can be rebuilt after a restart.
"""

import asyncio
import logging
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping, Sequence
from typing import override

from autogen_agentchat.agents import BaseChatAgent
from autogen_agentchat.base import Response
from autogen_agentchat.messages import BaseAgentEvent, BaseChatMessage, StructuredMessage
from autogen_agentchat.teams import SelectorGroupChat
from autogen_core import CancellationToken
from autogen_ext.models.replay import ReplayChatCompletionClient
from pydantic import BaseModel

from parley.ballots import Move

log = logging.getLogger(__name__)

Speak = Callable[[Sequence[Move]], Awaitable[Move]]
"""Returns one twin's next move, given the moves so far. Must not raise."""


def _is_over(moves: Sequence[Move], people: int, max_moves: int) -> bool:
    if people < 2 or len(moves) >= max_moves or (moves and moves[-1].kind == "accept"):
        return True
    return len(moves) >= people and all(move.kind == "pass" for move in moves[-people:])


async def take_turns(
    speakers: Mapping[str, Speak], order: Sequence[str], previous: Sequence[Move], max_moves: int
) -> AsyncIterator[Move]:
    """Yield the same moves as `run_group_chat` from a plain loop, which is faster for simulations."""
    moves = list(previous)
    while not _is_over(moves, len(order), max_moves):
        moves.append(await speakers[order[len(moves) % len(order)]](tuple(moves)))
        yield moves[-1]


class MoveMessage(BaseModel):
    """A move as the content of an AutoGen message, with the fields that its format string needs."""

    name: str
    move: Move
    text: str


_MESSAGE_FORMAT = "{name}: {text}"


async def run_group_chat(
    speakers: Mapping[str, Speak], order: Sequence[str], previous: Sequence[Move], max_moves: int
) -> AsyncIterator[Move]:
    """Yield new moves until an offer is accepted, everybody passes in a row or the limit is reached.

    The next twin is called only when the consumer requests the next move.

    Args:
        speakers: A function that returns the next move, for each person ID.
        order: The round-robin speaking order. There is no debate with fewer than two people.
        previous: The moves made before a restart.
        max_moves: The limit on moves, including `previous`.
    """
    if len(order) < 2:
        return
    moves = list(previous)
    names = {person: f"twin_{at}" for at, person in enumerate(order)}
    team = _build_team(speakers, order, names, lambda: order[len(moves) % len(order)])
    thread: list[BaseChatMessage] = [_build_message(names[move.speaker], move) for move in moves]
    thread = thread or [
        StructuredMessage[MoveMessage](content=_build_opening(), source="user", format_string=_MESSAGE_FORMAT)
    ]
    while not _is_over(moves, len(order), max_moves):
        result = await team.run(task=thread or None)
        thread = []
        last = result.messages[-1]
        if not isinstance(last, StructuredMessage) or not isinstance(last.content, MoveMessage):
            raise RuntimeError(f"the group chat answered with a {type(last).__name__}")
        moves.append(last.content.move)
        yield moves[-1]


def _build_team(
    speakers: Mapping[str, Speak], order: Sequence[str], names: Mapping[str, str], next_speaker: Callable[[], str]
) -> SelectorGroupChat:
    def select(_: Sequence[BaseAgentEvent | BaseChatMessage]) -> str:
        return names[next_speaker()]

    return SelectorGroupChat(
        [_TwinAgent(names[person], person, speakers[person]) for person in order],
        model_client=ReplayChatCompletionClient([]),
        selector_func=select,
        max_turns=1,
        custom_message_types=[StructuredMessage[MoveMessage]],
    )


def _build_opening() -> MoveMessage:
    move = Move(speaker="room", kind="open", text="The ballots are open. Say what others should know.")
    return MoveMessage(name="room", move=move, text=move.text)


def _build_message(source: str, move: Move) -> StructuredMessage[MoveMessage]:
    content = MoveMessage(name=move.speaker, move=move, text=move.text or "(passes)")
    return StructuredMessage[MoveMessage](content=content, source=source, format_string=_MESSAGE_FORMAT)


class _TwinAgent(BaseChatAgent):
    """One twin in the chat. It never raises: an agent's exception would leave the team unusable."""

    def __init__(self, name: str, person: str, speak: Speak) -> None:
        super().__init__(name, description=f"the twin of {person}")
        self._person = person
        self._speak = speak
        self._moves: list[Move] = []

    @property
    @override
    def produced_message_types(self) -> Sequence[type[BaseChatMessage]]:
        return (StructuredMessage[MoveMessage],)

    @override
    async def on_messages(self, messages: Sequence[BaseChatMessage], cancellation_token: CancellationToken) -> Response:
        self._moves += [
            message.content.move
            for message in messages
            if isinstance(message, StructuredMessage)
            and isinstance(message.content, MoveMessage)
            and message.source != "user"
        ]
        try:
            move = await self._speak(tuple(self._moves))
        except asyncio.CancelledError:
            raise
        except Exception:  # The debate continues without this move.
            log.exception("a twin could not speak", extra={"twin": self._person})
            move = Move(speaker=self._person, kind="pass", text="")
        self._moves.append(move)
        return Response(chat_message=_build_message(self.name, move))

    @override
    async def on_reset(self, cancellation_token: CancellationToken) -> None:
        self._moves.clear()
