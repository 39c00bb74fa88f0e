"""Choose the move policy, and move offline when the LLM fails."""

import asyncio
from dataclasses import replace

from actors.moves.interface import MovePolicy, MoveRequest
from actors.moves.llm import LlmPolicy, select_entries
from actors.moves.offline import OfflinePolicy, list_term_moves
from parley.debate import Speech
from parley.errors import LlmError
from parley.fallback import Fallback
from parley.ports import ChatModel


class FallbackPolicy:
    """Lets an LLM speak about the entries that it may see, and code about the others.

    If the LLM fails or exceeds the timeout, the offline policy takes the whole turn, and the result says so.
    """

    def __init__(self, model: ChatModel) -> None:
        self._llm = LlmPolicy(model)

    async def choose(self, request: MoveRequest) -> Speech:
        """Return the moves of one turn."""
        try:
            async with asyncio.timeout(request.timeout_s):
                speech = await self._llm.choose(request)
        except (LlmError, TimeoutError) as error:
            speech = await OfflinePolicy().choose(request)
            return speech.model_copy(update={"fallback": Fallback.from_error("debate", error)})
        shown = {entry.id for entry in select_entries(request)}
        unseen = replace(request, entries=[entry for entry in request.entries if entry.id not in shown])
        return speech.model_copy(update={"moves": (*list_term_moves(unseen), *speech.moves)})


def build_policy(model: ChatModel | None) -> MovePolicy:
    """Build the LLM policy with its offline fallback, or the offline policy alone if there is no model."""
    return OfflinePolicy() if model is None else FallbackPolicy(model)
