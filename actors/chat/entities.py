"""Find memories through the named entities in a person's graph.

Entities only select and rank memories that the query allows. Their names never reach an answer by themselves.
"""

import asyncio
from collections.abc import Callable, Sequence

from memory.retrieval.keyword_index import extract_terms
from memory.retrieval.namespace import MemoryQuery, Namespace
from memory.retrieval.ranking import deduplicate
from parley.errors import RetrievalError
from parley.ports import FactGraph
from parley.records import Memory

type Redactor = Callable[[Memory], str]
"""Returns a memory's text without the sentences that were forgotten."""

_SEEDS = 2  # the best results, whose names are followed
_DIRECT_RESULTS = 5  # that rank above any linked memory
_MAX_LINKED = 2


class EntitySearch:
    """One search of the owner's memories, guided by the graph group `group`.

    If the graph is unavailable, the search continues without it.
    """

    def __init__(self, graph: FactGraph, group: str, namespace: Namespace, redact: Redactor) -> None:
        self._graph, self._group, self._namespace, self._redact = graph, group, namespace, redact
        self._is_available = True

    async def run(self, query: MemoryQuery) -> list[Memory]:
        """Return the matching memories, best first.

        Entities similar to the question raise the memories that name them: "Which cities?" finds "Porto was wet".
        Then names in the best results are followed one hop: "Marta is my sister" adds "Marta opened a bakery".

        Raises:
            RetrievalError: The memory store is unavailable.
        """
        nearest, names = await asyncio.gather(
            self._namespace.search_vectors(query), self._find_names(self._namespace.rewrite(query).dense, by_name=False)
        )
        ranked = self._namespace.rank(query._replace(entities=names), nearest)
        linked = await self._follow_names(query, ranked) if len(ranked) > _DIRECT_RESULTS else []
        return deduplicate([*ranked[:_DIRECT_RESULTS], *linked, *ranked[_DIRECT_RESULTS:]])

    async def _follow_names(self, query: MemoryQuery, ranked: Sequence[Memory]) -> list[Memory]:
        text = " ".join(map(self._redact, ranked[:_SEEDS]))
        terms, covered = set(extract_terms(text)), set(extract_terms(" ".join([query.text, *query.names])))
        found = await self._find_names(text, by_name=True) if terms - covered else []
        names = [name for name in found if set(extract_terms(name)) <= terms - covered]
        scores = self._namespace.score_entities(query._replace(entities=names))
        relevance = {memory.id: memory.score for memory in ranked}
        candidates = scores.keys() - {memory.id for memory in ranked[:_DIRECT_RESULTS]}
        best = sorted(candidates, key=lambda id: (-scores[id] - relevance.get(id, 0.0), id))[:_MAX_LINKED]
        return [self._namespace.known[id].with_score(ranked[_DIRECT_RESULTS].score) for id in best]

    async def _find_names(self, text: str, *, by_name: bool) -> list[str]:
        try:
            found = await self._graph.search_entities(self._group, text, by_name=by_name) if self._is_available else []
        except RetrievalError:
            self._is_available, found = False, []
        return [entity.name for entity in found]
