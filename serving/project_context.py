"""Gathers a project's context from its entries, shared documents and earlier rooms."""

import asyncio
from collections.abc import Sequence

from actors.chat.project_context import search_shared_documents
from memory.journal.project_context import ContextStore, ProjectNote, StoredVerdict
from negotiation.context.reader import VERDICT_SEPARATOR, ContextReader
from negotiation.tally.turn_taking import count_concessions
from parley.context import ContextSource
from parley.identity import project_address
from parley.proposals import Proposal
from serving.composition import Adapters
from serving.projection.recounts import read_stream

_MAX_EARLIER_ROOMS = 20
_MAX_PASSAGES = 8


class ProjectContextService:
    """Implements `ProjectRecords`. All methods raise `SyncError` if Postgres fails."""

    def __init__(self, adapters: Adapters) -> None:
        self._journal, self.store = adapters.journal, ContextStore(adapters.postgres)
        # A person's response cache would keep the text of erased entries.
        self.reader = ContextReader(adapters.model, adapters.settings.room.answer_s)

    async def list_entries(self, project: str) -> list[ProjectNote]:
        """List a project's current entries, oldest first."""
        return await self.store.list_entries(project)

    async def load_sources(self, project: str, question: str, room: str = "") -> Sequence[ContextSource]:
        """Return document passages (only with an LLM), the firm verdicts before `room`, and then the entries."""
        passages = await self._search_documents(project, question) if self.reader.model else []
        verdicts = await self.store.list_decisions(project, room, _MAX_EARLIER_ROOMS)
        entries = [each for each in await self.list_entries(project) if not each.is_description]
        return [
            *passages,
            *(_cite_verdict(each) for each in verdicts if not (each.verdict.provisional or each.verdict.is_best_guess)),
            *(ContextSource(source=each.id, quote=each.text, value=each.value) for each in entries),
        ]

    async def count_concessions(self, proposal: Proposal) -> dict[str, int]:
        """Return in how many of the latest rooms each participant gave way. Empty if there are none."""
        stored = await self.store.list_decisions(proposal.project, proposal.room, _MAX_EARLIER_ROOMS)
        earlier = [(each.verdict, each.secret) for each in stored]
        return count_concessions(proposal.participants, earlier) if earlier else {}

    async def _search_documents(self, project: str, question: str) -> list[ContextSource]:
        events = await read_stream(self._journal, project_address(project))
        return await asyncio.to_thread(search_shared_documents, events, question, _MAX_PASSAGES)


def _cite_verdict(stored: StoredVerdict) -> ContextSource:
    """Cite only the question, a plan's items and the result, which every member may read."""
    winner = stored.verdict.winner
    assert winner is not None
    result = "; ".join(f"{each.issue}: {each.label}" for each in winner.choices) if winner.choices[1:] else winner.label
    items = f" ({'; '.join(each[:60] for each in stored.plan_items)})" if stored.plan_items else ""
    text = f"{stored.question[:300]}{items}{VERDICT_SEPARATOR}{result}"
    return ContextSource(source=stored.id, origin="verdict", quote=text)
