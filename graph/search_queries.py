"""The queries behind `Graphiti.search_`, supplied through Graphiti's `SearchInterface`.

Graphiti's own queries return every candidate with its vector, need another round trip for the nodes of an edge, and
leave ties in storage order. These return what Parley reads, in an order that depends only on the graph's contents.

The full-text index finds matches but does not score them, because FalkorDB's scores change with every update
(findings/falkordb-update-lowers-text-score.sh). Instead, a word with n matches gives each of them 1 / sqrt(n).
"""

from collections.abc import Awaitable, Callable, Mapping, Sequence
from datetime import datetime
from typing import Any, cast, override

import numpy as np
from graphiti_core.driver.driver import GraphDriver, GraphProvider
from graphiti_core.driver.search_interface.search_interface import SearchInterface
from graphiti_core.edges import EntityEdge
from graphiti_core.nodes import EntityNode
from graphiti_core.search.search_filters import SearchFilters, edge_search_filter_query_constructor
from graphiti_core.search.search_utils import fulltext_query

from graph.queries import ENTITY_COLUMNS, FACT_COLUMNS
from graph.rows import parse_time

_EDGE_INDEX = {
    GraphProvider.FALKORDB: "db.idx.fulltext.queryRelationships('RELATES_TO', word)",
    GraphProvider.NEO4J: "db.index.fulltext.queryRelationships('edge_name_and_fact', word)",
}
_FIELD_FILTER = {GraphProvider.FALKORDB: ("(@{}:({})) ", "|"), GraphProvider.NEO4J: ("{}:({}) AND ", " OR ")}
_COSINE = {  # both scaled from 0 to 1
    GraphProvider.FALKORDB: "1 - vec.cosineDistance({embedding}, vecf32($vector)) / 2",
    GraphProvider.NEO4J: "vector.similarity.cosine({embedding}, $vector)",
}

# Weights are integers, so that their sum does not depend on the order of addition.
_RANK_BY_WORDS = """
WITH word, collect({item}) AS matches, toInteger(1000000 / sqrt(count({item}))) AS weight
UNWIND matches AS {item}
WITH {item}, sum(weight) AS score
WITH {item}, score ORDER BY score DESC, size({item}.{text}), {item}.uuid LIMIT $limit
"""
_RANK_BY_COSINE = """
WITH {item}, {cosine} AS score WHERE score > $min_score
WITH {item}, score ORDER BY score DESC, {item}.uuid LIMIT $limit
"""
_EDGE_COLUMNS = f"""
WITH e, startNode(e) AS s, endNode(e) AS t
{FACT_COLUMNS}, s.uuid AS source, t.uuid AS target, e.created_at AS created_at
"""


class SearchQueries(SearchInterface):
    """Searches the edges and nodes of one group. A result's `attributes` are its row, for `graph.rows`.

    Attributes:
        group: The group's name.
        read: The database's `GraphBackend.read`.
    """

    group: str
    read: Callable[[str, str, Mapping[str, Any]], Awaitable[list[dict[str, Any]]]]

    @override
    async def edge_fulltext_search(
        self, driver: Any, query: str, search_filter: Any, group_ids: list[str] | None = None, limit: int = 100
    ) -> list[EntityEdge]:
        """Return the edges that pass the filter and contain a word of the query, best first. Rare words weigh more."""
        where, params = _filter_edges(driver, search_filter, group_ids)
        return await self._fetch_edges(
            f"UNWIND $words AS word CALL {_EDGE_INDEX[driver.provider]} YIELD relationship AS e "
            f"WITH word, e, startNode(e) AS n WHERE {where}{_RANK_BY_WORDS.format(item='e', text='fact')}",
            params | {"words": _build_word_queries(driver, query, search_filter, group_ids), "limit": limit},
        )

    @override
    async def edge_similarity_search(
        self,
        driver: Any,
        search_vector: list[float],
        source_node_uuid: str | None,
        target_node_uuid: str | None,
        search_filter: Any,
        group_ids: list[str] | None = None,
        limit: int = 100,
        min_score: float = 0.7,
    ) -> list[EntityEdge]:
        """Return the edges that pass the filter, most similar to the vector first. The two node UUIDs are ignored.

        The cosine, scaled from 0 to 1, must exceed `min_score`.
        """
        where, params = _filter_edges(driver, search_filter, group_ids)
        cosine = _COSINE[driver.provider].format(embedding="e.fact_embedding")
        source = "n:Entity" if search_filter.edge_source_node_uuids else "n"  # see `graph.queries`
        return await self._fetch_edges(
            f"MATCH ({source})-[e:RELATES_TO]->() WHERE {where}" + _RANK_BY_COSINE.format(item="e", cosine=cosine),
            params | {"vector": _scale_to_integers(search_vector), "limit": limit, "min_score": min_score},
        )

    @override
    async def node_similarity_search(
        self,
        driver: Any,
        search_vector: list[float],
        search_filter: Any,
        group_ids: list[str] | None = None,
        limit: int = 100,
        min_score: float = 0.7,
    ) -> list[EntityNode]:
        """Return this group's nodes that have the filter's first label, most similar to the vector first.

        The cosine, scaled from 0 to 1, must exceed `min_score`.
        """
        cosine = _COSINE[driver.provider].format(embedding="n.name_embedding")
        return await self._fetch_nodes(
            f"MATCH (n:{search_filter.node_labels[0]} {{group_id: $group}})"
            + _RANK_BY_COSINE.format(item="n", cosine=cosine),
            {"vector": _scale_to_integers(search_vector), "limit": limit, "min_score": min_score},
        )

    async def _fetch_edges(self, ranking: str, params: Mapping[str, Any]) -> list[EntityEdge]:
        """Complete a query that ranks edges with the columns to return, run it, and wrap its rows for Graphiti."""
        rows = await self.read(self.group, ranking + _EDGE_COLUMNS, params)
        return [
            EntityEdge(
                uuid=row["id"],
                group_id=self.group,
                source_node_uuid=row["source"],
                target_node_uuid=row["target"],
                name=row["relation"],
                fact=row["text"],
                created_at=cast(datetime, parse_time(row["created_at"])),
                attributes=row,
            )
            for row in rows
        ]

    async def _fetch_nodes(self, ranking: str, params: Mapping[str, Any]) -> list[EntityNode]:
        """Complete a query that ranks nodes with the columns to return, run it, and wrap its rows for Graphiti."""
        rows = await self.read(self.group, ranking + ENTITY_COLUMNS, params)
        return [EntityNode(uuid=row["id"], group_id=self.group, name=row["name"], attributes=row) for row in rows]


def _filter_edges(driver: GraphDriver, filters: SearchFilters, groups: list[str] | None) -> tuple[str, dict[str, Any]]:
    """Return the Cypher condition and its parameters for the filters of an edge search.

    Facts of zero duration only mark the end of another fact, so they are never found.
    """
    conditions, params = edge_search_filter_query_constructor(filters, driver.provider)
    conditions.append("(e.invalid_at IS NULL OR e.invalid_at > e.valid_at)")
    if groups:
        conditions.append("e.group_id = $group")
    return " AND ".join(conditions), params


def _build_word_queries(driver: GraphDriver, text: str, filters: SearchFilters, groups: list[str] | None) -> list[str]:
    """Build one full-text query for each word, limited to the relations and sources in the filters."""
    sources = [uuid.replace("-", "") for uuid in filters.edge_source_node_uuids or ()]
    template, separator = _FIELD_FILTER[driver.provider]
    fields = {"name": filters.edge_types, "source_key": sources}
    prefix = "".join(template.format(name, separator.join(values)) for name, values in fields.items() if values)
    return [prefix + query for word in text.split() if (query := fulltext_query(word, groups, driver))]


def _scale_to_integers(vector: Sequence[float]) -> list[int]:
    """Scale a vector by a million, and round it to integers.

    FalkorDB receives vectors as text, where integers cost a third as much. A cosine ignores the scale.
    """
    return np.rint(np.multiply(vector, 1e6)).astype(int).tolist()
