"""Give a twin's person recommendations, on request or unasked, and store each one once."""

from collections.abc import Sequence
from copy import replace

from actors.advising.advice import Adviser
from actors.advising.watching import WatchRequest, list_new_entries, select_watched_entries
from actors.hosting.dependencies import TwinDependencies
from actors.knowing.policies import Policies
from actors.knowing.profile.visibility import select_readable_turns
from actors.knowing.twin_memory import TwinMemory
from parley.events.twin import Recommended
from parley.identity import new_transaction, twin_address
from parley.journal import NewEvent, select_events
from parley.records import Evidence
from parley.rooms.recommendations import RecommendationRecord, RecommendationRequest


class Recommender:
    """Stores what the `Adviser` recommends on request, and what the twin notices in a project's news."""

    def __init__(
        self, adviser: Adviser, memory: TwinMemory, policies: Policies, dependencies: TwinDependencies
    ) -> None:
        self._adviser = adviser
        self._memory = memory
        self._policies = policies
        self._dependencies = dependencies
        self._stream = twin_address(memory.principal.uid)

    async def recommend(self, request: RecommendationRequest) -> RecommendationRecord:
        """Rank the request's options for the person, or suggest options if it has none. Store and return the result.

        A repeated request ID returns the stored recommendation.
        """
        return await self._store_recommendation(await self._adviser.recommend(request))

    async def watch(self, request: WatchRequest) -> RecommendationRecord | None:
        """Return a recommendation if recent changes in a project call for the person to act, and otherwise None.

        One LLM call compares the project's decisions in force with the new posts, decisions and profile entries. If
        nothing is new, the LLM is not called. A recommendation is stored, and a repeated request ID returns the stored
        one. `serving/workers/watching.py` calls this in the background.
        """
        stored = await self._dependencies.journal.find(self._stream, f"recommendation:{request.id}")
        if stored and isinstance(stored.event, Recommended):
            return stored.event.recommendation

        policy = await self._policies.load(request.project)
        profile = policy.profile
        if not (request.news or list_new_entries(profile, request)):
            return None
        entries = await select_watched_entries(profile, request, self._memory.selector)
        chat = select_readable_turns(request.chat, self._memory.fold, policy.unused)
        recommendation = await self._dependencies.jobs.watch(replace(request, chat=chat), profile, entries)
        return recommendation and await self._store_recommendation(recommendation)

    async def read_project_texts(self, project: str, ids: Sequence[str]) -> list[Evidence]:
        """Load texts that members have shared with a project, by their journal IDs.

        A text that its author has withdrawn or replaced is missing from the result.
        """
        return await self._memory.retrieval.shared.load_texts(project, ids)

    async def _store_recommendation(self, recommendation: RecommendationRecord) -> RecommendationRecord:
        """Store a recommendation in the journal and return it. If its ID is already stored, return the earlier one."""
        new = NewEvent(
            stream=self._stream,
            key=recommendation.subject,
            occurred_at=recommendation.request.asked_at,
            event=Recommended(recommendation=recommendation),
        )
        stored = await self._dependencies.journal.append([new], new_transaction(), fence=self._memory.fence)
        return select_events(stored, Recommended)[0].recommendation
