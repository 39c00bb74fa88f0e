"""Choose the mediator, and draft offline when the LLM fails."""

import asyncio

from negotiation.mediation.interface import MediationRequest, Mediator
from negotiation.mediation.llm import LlmMediator
from negotiation.mediation.offline import OfflineMediator
from parley.debate import Speech
from parley.errors import LlmError
from parley.fallback import Fallback
from parley.ports import ChatModel


class FallbackMediator:
    """Asks an LLM where new candidates are allowed. Combining listed ones is arithmetic, which needs none."""

    def __init__(self, model: ChatModel) -> None:
        self._llm, self._offline = LlmMediator(model), OfflineMediator()

    async def draft(self, request: MediationRequest) -> Speech:
        """Return the drafts of one turn. If the LLM fails or exceeds the timeout, the result says so."""
        if not request.extendable:
            return await self._offline.draft(request)
        try:
            async with asyncio.timeout(request.timeout_s):
                return await self._llm.draft(request)
        except (LlmError, TimeoutError) as error:
            speech = await self._offline.draft(request)
            return speech.model_copy(update={"fallback": Fallback.from_error("debate", error)})


def build_mediator(model: ChatModel | None) -> Mediator:
    """Build the LLM mediator with its offline fallback, or the offline mediator alone if there is no model."""
    return OfflineMediator() if model is None else FallbackMediator(model)
