"""Search one group with our own queries, and Graphiti's filters and rank fusion.

`Graphiti.search` returns every candidate with its vector, needs another round trip for the nodes of an edge, and leaves
ties in storage order. These queries return what Parley reads, in an order that depends only on the graph's contents.

The full-text index finds matches but does not score them: FalkorDB lowers an edge's score whenever it is updated, even
in a property that is not indexed. Instead, a word with n matches gives each of them 1 / sqrt(n).
"""

import re
from collections.abc import Sequence
from datetime import datetime
from typing import Any

from graphiti_core.driver.driver import GraphDriver, GraphProvider
from graphiti_core.helpers import semaphore_gather
from graphiti_core.search.search_filters import (
    ComparisonOperator,
    DateFilter,
    SearchFilters,
    edge_search_filter_query_constructor,
)
from graphiti_core.search.search_utils import fulltext_query, rrf

from graph import rows
from graph.drivers import GraphBackend
from graph.ontology import RELATIONS, STRUCTURAL_RELATIONS, Label, Relation
from graph.queries import ENTITY_COLUMNS, FACT_COLUMNS
from parley.records import Entity, Fact
from parley.text.words import SEARCH_STOP_WORDS

_SEARCHED_RELATIONS = sorted(RELATIONS - STRUCTURAL_RELATIONS - {Relation.SAID, Relation.DECIDED})
_MAX_KEYWORDS = 60  # each is one lookup in the full-text index

_EDGE_INDEX = {
    GraphProvider.FALKORDB: "db.idx.fulltext.queryRelationships('RELATES_TO', word)",
    GraphProvider.NEO4J: "db.index.fulltext.queryRelationships('edge_name_and_fact', word)",
}
_FIELD_FILTER = {GraphProvider.FALKORDB: ("(@{}:({})) ", "|"), GraphProvider.NEO4J: ("{}:({}) AND ", " OR ")}
_COSINE = {  # both scaled from 0 to 1
    GraphProvider.FALKORDB: "1 - vec.cosineDistance({}, vecf32($vector)) / 2",
    GraphProvider.NEO4J: "vector.similarity.cosine({}, $vector)",
}

# Weights are integers, so that their sum does not depend on the order of addition.
_FACTS_BY_WORDS = """
UNWIND $words AS word CALL {index} YIELD relationship AS e
WITH word, e, startNode(e) AS n WHERE {where}
WITH word, collect(e) AS matches, toInteger(1000000 / sqrt(count(e))) AS weight
UNWIND matches AS e
WITH e, sum(weight) AS score
WITH e, score ORDER BY score DESC, size(e.fact), e.uuid LIMIT $limit
"""
_FACTS_BY_COSINE = """
MATCH ({source})-[e:RELATES_TO]->() WHERE {where}
WITH e, {cosine} AS score WHERE score > 0
WITH e, score ORDER BY score DESC, e.uuid LIMIT $limit
"""
_EDGE_COLUMNS = "WITH e, startNode(e) AS s, endNode(e) AS t" + FACT_COLUMNS
_ENTITIES_BY_COSINE = """
MATCH (n:{label} {{group_id: $group}})
WITH n, {cosine} AS score WHERE score > 0.6
WITH n, score ORDER BY score DESC, n.uuid LIMIT $limit
"""


async def search_facts(
    database: GraphBackend,
    group: str,
    query: str,
    vector: Sequence[float],
    *,
    source: Entity | None,
    period: tuple[datetime, datetime],
    limit: int,
    relations: Sequence[str] = (),
) -> list[Fact]:
    """Search facts by cosine and keywords, best first, with the reciprocal rank fusion score.

    Args:
        database: The database that holds the group.
        group: The group's name.
        query: The search text.
        vector: Its embedding.
        source: The source that facts must have, or None for any.
        period: Start and end in UTC. Facts must be valid at some time in between.
        limit: The maximum number of facts.
        relations: Those to search. By default, statements and votes.
    """
    filters = SearchFilters(
        edge_types=[str(relation) for relation in relations or _SEARCHED_RELATIONS],
        edge_source_node_uuids=[rows.derive_entity_id(group, source)] if source else None,
        valid_at=[[DateFilter(date=period[1], comparison_operator=ComparisonOperator.less_than_equal)]],
        invalid_at=[
            [DateFilter(comparison_operator=ComparisonOperator.is_null)],
            [DateFilter(date=period[0], comparison_operator=ComparisonOperator.greater_than)],
        ],
    )

    driver = await database.get_driver(group)
    # A FalkorDB graph holds one group, and filtering by it would only make the search three times slower.
    groups = None if driver.provider is GraphProvider.FALKORDB else [group]
    where, params = _filter_edges(filters, groups)
    params["limit"] = 2 * limit

    searches = []
    if words := _build_word_queries(driver, query, filters, groups):
        by_words = _FACTS_BY_WORDS.format(index=_EDGE_INDEX[driver.provider], where=where)
        searches.append(database.read(group, by_words + _EDGE_COLUMNS, params | {"words": words}))
    by_cosine = _FACTS_BY_COSINE.format(
        source="n:Entity" if source else "n",  # see `graph.queries`
        where=where,
        cosine=_COSINE[driver.provider].format("e.fact_embedding"),
    )
    searches.append(database.read(group, by_cosine + _EDGE_COLUMNS, params | {"vector": _scale_to_integers(vector)}))
    rankings = await semaphore_gather(*searches)

    found = {row["id"]: row for ranking in rankings for row in ranking}
    ids, scores = rrf([[row["id"] for row in ranking] for ranking in rankings])
    return [rows.parse_fact(group, found[id], score) for id, score in zip(ids[:limit], scores, strict=False)]


async def search_entities(database: GraphBackend, group: str, vector: Sequence[float], *, limit: int) -> list[Entity]:
    """Search the named entities of a group whose cosine with the vector is above 0.2, best first."""
    driver = await database.get_driver(group)
    cosine = _COSINE[driver.provider].format("n.name_embedding")
    query = _ENTITIES_BY_COSINE.format(label=Label.NAMED_ENTITY, cosine=cosine) + ENTITY_COLUMNS
    found = await database.read(group, query, {"vector": _scale_to_integers(vector), "limit": limit})
    return [rows.parse_entity(row) for row in found]


def _filter_edges(filters: SearchFilters, groups: list[str] | None) -> tuple[str, dict[str, Any]]:
    """Return the Cypher condition and its parameters for the filters of an edge search.

    Facts of zero duration only mark the end of another fact, so they are never found.
    """
    conditions, params = edge_search_filter_query_constructor(filters)
    conditions.append("(e.invalid_at IS NULL OR e.invalid_at > e.valid_at)")
    if groups:
        conditions.append("e.group_id = $group")
    return " AND ".join(conditions), params


def _build_word_queries(driver: GraphDriver, text: str, filters: SearchFilters, groups: list[str] | None) -> list[str]:
    """Build one full-text query for each keyword, limited to the relations and sources in the filters."""
    sources = [uuid.replace("-", "") for uuid in filters.edge_source_node_uuids or ()]
    template, separator = _FIELD_FILTER[driver.provider]
    fields = {"name": filters.edge_types, "source_key": sources}
    prefix = "".join(template.format(name, separator.join(values)) for name, values in fields.items() if values)
    return [prefix + query for word in _extract_keywords(text) if (query := fulltext_query(word, groups, driver))]


def _extract_keywords(text: str) -> list[str]:
    """Return the distinct words of a text to look up in the full-text index.

    Drop stop words and add singular forms, because Neo4j's default analyser does neither.
    """
    words = [word for word in re.findall(r"[^\W_]{2,}", text.lower()) if word not in SEARCH_STOP_WORDS]
    singulars = [word.removesuffix("s") for word in words if len(word) > 3]
    return list(dict.fromkeys(words + singulars))[:_MAX_KEYWORDS]


def _scale_to_integers(vector: Sequence[float]) -> list[int]:
    """Scale a vector by a million, and round it to integers.

    FalkorDB receives vectors as text, where integers cost a third as much. A cosine ignores the scale.
    """
    return [round(number * 1e6) for number in vector]
