"""Choose the matcher, and match offline when the LLM fails."""

import asyncio

from actors.matching.interface import MatchRequest, MatchResult, OptionMatcher, Suggestions
from actors.matching.llm import LlmMatcher
from actors.matching.offline.checks import screen_option
from actors.matching.offline.matcher import OfflineMatcher
from parley.errors import LlmError
from parley.fallback import Fallback
from parley.ports import ChatModel, Embedder


class FallbackMatcher:
    """Uses `offline` when `primary` raises `LlmError` or exceeds the timeout, and says so in the result."""

    def __init__(self, primary: OptionMatcher, offline: OptionMatcher) -> None:
        self._primary, self._offline = primary, offline

    async def match(self, request: MatchRequest) -> MatchResult:
        """Assess each option, in order."""
        try:
            async with asyncio.timeout(request.timeout_s):
                return await self._primary.match(request)
        except (LlmError, TimeoutError) as error:
            result = await self._offline.match(request)
            return result.model_copy(update={"fallback": Fallback.from_error("match", error)})

    async def suggest(self, request: MatchRequest, issue: str, limit: int) -> Suggestions:
        """Propose at most `limit` options for an open issue.

        Args:
            issue: The name of the issue to propose candidates for.
        """
        try:
            async with asyncio.timeout(request.timeout_s):
                return await self._primary.suggest(request, issue, limit)
        except (LlmError, TimeoutError) as error:
            result = await self._offline.suggest(request, issue, limit)
            return result.model_copy(update={"fallback": Fallback.from_error("match", error)})


def build_matcher(model: ChatModel | None, embedder: Embedder) -> OptionMatcher:
    """Build the LLM matcher with its offline fallback, or the offline matcher alone if there is no model."""
    offline = OfflineMatcher(embedder)
    return offline if model is None else FallbackMatcher(LlmMatcher(model, screen_option), offline)
