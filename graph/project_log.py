"""Search one project's decisions as of any time."""

from dataclasses import dataclass
from datetime import datetime
from math import sumprod

from graph.decisions import DecisionGraph
from graph.succession import Succession
from parley.decisions import LogEntry, LoggedDecision
from parley.ports import Embedder

_FACTS_PER_RESULT = 6  # Several facts can stand for one decision: its items, and those that it superseded.


@dataclass(frozen=True)
class ProjectLog:
    """One project's log at one moment. The graph cannot search the `unprojected` entries yet."""

    succession: Succession
    unprojected: list[LogEntry]
    graph: DecisionGraph
    embedder: Embedder

    async def search(self, query: str, at: datetime | None, limit: int) -> list[LoggedDecision]:
        """Search the decisions that held at a time, or all, best first. Raises RetrievalError."""
        held = {each.id: each for each in self.succession.list_decisions(at)}
        if not held or not query.strip():
            return []
        found: dict[str, LoggedDecision] = {}
        facts = sum(1 + len(each.decision.items) for each in self.succession.entries.values())
        for match in await self._list_matches(query, min(limit * _FACTS_PER_RESULT, limit + facts - len(held))):
            amendments = [each.by for each in self.succession.replacements[match] if each.item is not None]
            for id in (match, *amendments):
                found |= {each: held[each] for each in self.succession.list_relatives(id) if each in held}
        return list(found.values())[:limit]

    async def _list_matches(self, query: str, limit: int) -> list[str]:
        """Return decision IDs, best first. With unprojected entries, only similarity can rank them all."""
        matches = [(fact.evidence_id, fact.text) for fact in await self.graph.search(query, limit)]
        for entry in self.unprojected:
            matches += [(entry.decision.id, text) for text in (entry.search_text, *entry.decision.items)]
        if self.unprojected:
            asked, *vectors = await self.embedder.embed([query, *(text for _, text in matches)])
            similarity = {match: sumprod(asked, vector) for match, vector in zip(matches, vectors, strict=True)}
            matches.sort(key=lambda match: -similarity[match])
        return list(dict.fromkeys(id for id, _ in matches))
