"""Recommend to a twin's own person, in two round trips to the LLM.

1. Read, all at once: the options (or propose some), the occasion, and waiting messages.
2. Judge each option by the person's limits and wishes, and by the project's notes and decisions.

So whatever can add a limit or a price is known before an option is checked against the person's limits.
"""

import asyncio
from dataclasses import replace

from actors.dependencies import TwinDependencies
from actors.profile.fold import drop_credential_entries
from actors.profile.selection import select_for_question
from actors.rating.evaluation import Evaluator
from actors.rating.recommendation import add_parsed_options, build_candidates, build_proposal, rank_options
from actors.twin_memory import TwinMemory
from parley.profile.entries import Profile
from parley.rooms.question import RoomQuestion
from parley.rooms.recommendations import RecommendationRecord, RecommendationRequest, Suggestions


class Adviser:
    """Ranks or proposes options for one person. The twin commits the result. Its methods raise LlmError."""

    def __init__(self, evaluator: Evaluator, memory: TwinMemory, dependencies: TwinDependencies) -> None:
        self._evaluator = replace(evaluator, for_owner=True)
        self._memory = memory
        self._jobs = dependencies.jobs
        self._reader = dependencies.request_reader

    async def recommend(self, given: RecommendationRequest) -> RecommendationRecord:
        """Rank the given options or, if there are none, those of the twin's own that nothing rules out."""
        profile = await self._load_profile()
        request, occasions, _ = await asyncio.gather(
            self._find_options(given),
            self._jobs.judge_occasions(profile, self._build_question(given)),
            self._memory.read_ahead_of_queue(),
        )

        reading = await self._memory.check_reading()
        question = self._build_question(request)
        question = question.close(question.issues)
        profile = select_for_question(await self._load_profile(), question, occasions)
        advice = rank_options(request, await self._evaluator.evaluate(profile, question))
        return RecommendationRecord(request=request, advice=advice, importing=reading.is_running)

    async def suggest(self, request: RecommendationRequest) -> Suggestions:
        """Propose answers to an open question. Nothing has checked them yet."""
        question = self._build_question(request)
        profile = select_for_question(await self._load_profile(), question, {})
        profile = profile.replace(busy=[coming for coming in profile.busy if coming.busy.end > request.asked_at])
        known = await self._evaluator.build_request(profile, question, ())
        return await self._jobs.suggest(known)

    async def _find_options(self, request: RecommendationRequest) -> RecommendationRequest:
        """Return the request with typed options: the given ones, or else proposals."""
        if request.options is not None:
            return await self._parse_options(request)

        searches = request.searches or await self._memory.selector.write_searches(request.context)
        request = request.replace(searches=searches)
        return request.replace(suggested=await self.suggest(request))

    async def _parse_options(self, request: RecommendationRequest) -> RecommendationRequest:
        """Return the request with the times, prices, attributes and goal of its options, unless it has them."""
        labels = [candidate.label for candidate in build_candidates(request.options or ())]
        if self._reader is None or request.candidates or not labels:
            return request

        issue, searches = await self._reader.parse_options(self._build_question(request), labels)
        return add_parsed_options(request, issue).replace(searches=searches or request.searches)

    async def _load_profile(self) -> Profile:
        """Return the person's current profile, without passwords and the like."""
        return drop_credential_entries(await self._memory.profile())

    def _build_question(self, request: RecommendationRequest) -> RoomQuestion:
        """Express a request as the question of a room in which the person is alone."""
        profile = self._memory.fold.profile
        return build_proposal(request, profile.person, profile.timezone)
