"""Gathers a project's context from its entries, shared documents and earlier rooms."""

import logging
from collections.abc import Sequence

from actors.chat.project_context import search_shared_documents
from memory.journal.project_context import ContextStore
from negotiation.context.reader import ContextReader
from parley.context import UNCHECKED_DECISIONS, ContextSource
from parley.errors import RetrievalError
from parley.rooms.config import RoomConfig
from serving.composition import Adapters
from serving.decision_sources import DecisionQuery, list_search_texts, select_sources

log = logging.getLogger(__name__)

_MAX_PASSAGES = 8


class ProjectContextService:
    """Implements `ProjectRecords`. All methods raise `SyncError` if Postgres fails."""

    def __init__(self, adapters: Adapters) -> None:
        self._journal, self.store = adapters.journal, ContextStore(adapters.postgres)
        self._registry, self._decisions = adapters.registry, adapters.decisions
        # A person's response cache would keep the text of erased entries.
        self.reader = ContextReader(adapters.model)

    async def load_sources(
        self, project: str, question: str, query: DecisionQuery | None = None
    ) -> list[ContextSource]:
        """Return document passages (only with an LLM), standing decisions, and then the entries.

        Later sources take precedence, so the entries of the project's owner come last.

        Args:
            query: Selects the decisions. By default, they are those that best match the question.
        """
        passages = []
        if self.reader.model:
            passages = await search_shared_documents(self._journal, project, question, _MAX_PASSAGES)
        entries = [each for each in await self.store.list_entries(project) if not each.is_description]
        owner = (await self._registry.get_project(project)).owner
        entries.sort(key=lambda each: each.by in (owner, None))
        return [
            *passages,
            *await self._search_decisions(project, query or DecisionQuery([question])),
            *(ContextSource(source=each.id, quote=each.text, value=each.value) for each in entries),
        ]

    async def load_room_sources(self, config: RoomConfig) -> Sequence[ContextSource]:
        """Return the current context for a room, with the standing decisions that bear on it."""
        return await self.load_sources(
            config.proposal.project, config.proposal.question, await self._build_query(config)
        )

    async def load_decisions(self, config: RoomConfig) -> Sequence[ContextSource]:
        """Return only those decisions, or `UNCHECKED_DECISIONS`."""
        return await self._search_decisions(config.proposal.project, await self._build_query(config))

    async def _build_query(self, config: RoomConfig) -> DecisionQuery:
        proposal, known = config.proposal, config.proposal.project_context
        members = (await self._registry.get_project(proposal.project)).members
        return DecisionQuery(
            texts=list_search_texts(proposal),
            cited={*known.supersedes, *(x.source for x in known.rules), *(x.decision for x in known.precedents)},
            absent=set(members).difference(config.proposal.participants),
            room=proposal.room,
            first_version=proposal.first_version,
            with_unsettled=proposal.plan is None,
        )

    async def _search_decisions(self, project: str, query: DecisionQuery) -> Sequence[ContextSource]:
        try:
            return await select_sources(await self._decisions.open(project), query)
        except RetrievalError as error:
            log.warning("the decision log is unavailable", exc_info=error)
            return [UNCHECKED_DECISIONS]
