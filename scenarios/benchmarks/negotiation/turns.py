"""The cost of a debate turn: CPU time over plain AutoGen."""

import asyncio
import time
from collections.abc import Awaitable, Callable, Sequence
from functools import partial
from statistics import median
from typing import override

from autogen_agentchat.agents import BaseChatAgent
from autogen_agentchat.base import Response
from autogen_agentchat.messages import BaseChatMessage, TextMessage
from autogen_agentchat.teams import RoundRobinGroupChat

from negotiation.debate import run_group_chat
from negotiation.validation import redact_move, validate_move
from parley.ballots import Ballot, Move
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


async def _run_debate() -> None:
    async def speak(person: str, moves: Sequence[Move]) -> Move:
        move, sealed_ballot = (
            Move(speaker=person, kind="open", text=_LINE),
            Ballot(person=person, round="sealed", stances=()),
        )
        return redact_move(validate_move(move, person, sealed_ballot, ()), "reasons")

    async for move in run_group_chat({person: partial(speak, person) for person in _PEOPLE}, _PEOPLE, (), _TURNS):
        move.model_dump(mode="json")


async def _time_turn_ms(debate: Callable[[], Awaitable[None]]) -> float:
    began = time.thread_time()
    await debate()
    return (time.thread_time() - began) * 1000 / _TURNS


async def measure_turn_overhead(debates: int = 30) -> Figures:
    """Measure median CPU milliseconds per turn, for five instant agents and ten turns.

    Building the team and validating moves are included. The twins' own work and the journal are not.
    """
    pairs = [(await _time_turn_ms(_run_baseline), await _time_turn_ms(_run_debate)) for _ in range(debates)]
    bare, ours = (median(side) for side in zip(*pairs, strict=True))
    return {"bare_autogen_ms": bare, "turn_ms": ours, "over_bare_autogen_ms": ours - bare}


def run(bench: Bench, progress: Progress) -> Result:
    """Measure the CPU time per turn."""
    return {"a_turn": asyncio.run(measure_turn_overhead())}, {}
