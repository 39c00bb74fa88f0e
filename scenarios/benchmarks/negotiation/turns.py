"""The cost of a debate turn: CPU time over plain AutoGen."""

import asyncio
import time
from collections.abc import Awaitable, Callable, Sequence
from statistics import median
from typing import override

from autogen_agentchat.agents import BaseChatAgent
from autogen_agentchat.base import Response
from autogen_agentchat.messages import BaseChatMessage, TextMessage
from autogen_agentchat.teams import RoundRobinGroupChat

from negotiation.debate import run_group_chat
from parley.ballots import Move
from parley.debate import Speech
from scenarios.benchmarks.negotiation.scoring import Result
from scenarios.benchmarks.table import Bench, Figures, Progress

_PEOPLE = ("ana", "ben", "cleo", "dan", "eve")
_TURNS = 10
_LINE = "I'd go for the lake: I like swimming."


class _InstantAgent(BaseChatAgent):
    @property
    @override
    def produced_message_types(self) -> Sequence[type[BaseChatMessage]]:
        return (TextMessage,)

    @override
    async def on_messages(self, messages: Sequence[BaseChatMessage], cancellation_token: object) -> Response:
        return Response(chat_message=TextMessage(content=_LINE, source=self.name))

    @override
    async def on_reset(self, cancellation_token: object) -> None:
        """It remembers nothing."""


async def _run_baseline() -> None:
    await RoundRobinGroupChat([_InstantAgent(name, name) for name in _PEOPLE], max_turns=_TURNS).run(task="Begin.")


class _InstantDebate:
    speakers, tokens_left, seconds_left = _PEOPLE, 1, 60.0
    _turns = 0

    def is_agreed(self) -> bool:
        return False

    def select_speaker(self) -> str | None:
        return _PEOPLE[self._turns % len(_PEOPLE)] if self._turns < _TURNS else None

    async def take_turn(self, speaker: str) -> Speech:
        self._turns += 1
        return Speech(moves=(Move(speaker=speaker, kind="accept", text=_LINE),))


async def _run_debate() -> None:
    await run_group_chat(_InstantDebate())


async def _time_turn_ms(debate: Callable[[], Awaitable[None]]) -> float:
    began = time.thread_time()
    await debate()
    return (time.thread_time() - began) * 1000 / _TURNS


async def measure_turn_overhead(debates: int = 30) -> Figures:
    """Measure median CPU milliseconds per turn, for five instant agents and ten turns.

    Building the team is included. The twins' own work, validation and the journal are not.
    """
    pairs = [(await _time_turn_ms(_run_baseline), await _time_turn_ms(_run_debate)) for _ in range(debates)]
    bare, ours = (median(side) for side in zip(*pairs, strict=True))
    return {"bare_autogen_ms": bare, "turn_ms": ours, "over_bare_autogen_ms": ours - bare}


def run(bench: Bench, progress: Progress) -> Result:
    """Measure the CPU time per turn."""
    return {"a_turn": asyncio.run(measure_turn_overhead())}, {}
