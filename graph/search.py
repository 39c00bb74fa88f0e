"""Search one group through `Graphiti.search_`, and convert the results to facts and entities."""

import re
from collections.abc import Sequence
from datetime import datetime

from graphiti_core import Graphiti
from graphiti_core.driver.driver import GraphProvider
from graphiti_core.search.search_config import (
    EdgeSearchConfig,
    EdgeSearchMethod,
    NodeSearchConfig,
    NodeSearchMethod,
    SearchConfig,
)
from graphiti_core.search.search_filters import ComparisonOperator, DateFilter, SearchFilters

from graph import rows
from graph.ontology import RELATIONS, STRUCTURAL_RELATIONS, Label, Relation
from parley.records import Entity, Fact
from parley.text.words import SEARCH_STOP_WORDS

_SEARCHED_RELATIONS = sorted(RELATIONS - STRUCTURAL_RELATIONS - {Relation.SAID, Relation.DECIDED})
_MAX_KEYWORDS = 60  # each is one lookup in the full-text index


async def search_facts(
    graphiti: Graphiti,
    group: str,
    query: str,
    *,
    source: Entity | None,
    period: tuple[datetime, datetime],
    limit: int,
    relations: Sequence[str] = (),
) -> list[Fact]:
    """Search facts by cosine and keywords, best first, with the reciprocal rank fusion score.

    Args:
        graphiti: The instance for the group, whose driver has `SearchQueries`.
        group: The group's name.
        query: The search text, not blank.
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

    keywords = _extract_keywords(query)
    methods = [EdgeSearchMethod.cosine_similarity, *([EdgeSearchMethod.bm25] if keywords else [])]
    results = await graphiti.search_(
        keywords or query,
        SearchConfig(edge_config=EdgeSearchConfig(search_methods=methods, sim_min_score=0), limit=limit),
        group_ids=_select_groups(graphiti, group),
        search_filter=filters,
        query_vector=await graphiti.embedder.create(query),
    )
    return [
        rows.parse_fact(group, edge.attributes, score)
        for edge, score in zip(results.edges, results.edge_reranker_scores, strict=True)
    ]


async def search_entities(graphiti: Graphiti, group: str, text: str, *, limit: int) -> list[Entity]:
    """Search the named entities of a group whose cosine with the text is above 0.2, best first."""
    results = await graphiti.search_(
        text,
        SearchConfig(node_config=NodeSearchConfig(search_methods=[NodeSearchMethod.cosine_similarity]), limit=limit),
        group_ids=_select_groups(graphiti, group),
        search_filter=SearchFilters(node_labels=[Label.NAMED_ENTITY.value]),
    )
    return [rows.parse_entity(node.attributes) for node in results.nodes]


def _select_groups(graphiti: Graphiti, group: str) -> list[str] | None:
    """Return the group IDs by which a search must filter, or None on FalkorDB.

    A FalkorDB graph holds one group, and filtering by it would only make the search three times slower.
    """
    return None if graphiti.driver.provider is GraphProvider.FALKORDB else [group]


def _extract_keywords(text: str) -> str:
    """Return the distinct words of a text to look up in the full-text index, joined by spaces.

    Drop stop words and add singular forms, because Neo4j's default analyser does neither.
    """
    words = [word for word in re.findall(r"[^\W_]{2,}", text.lower()) if word not in SEARCH_STOP_WORDS]
    singulars = [word.removesuffix("s") for word in words if len(word) > 3]
    return " ".join(list(dict.fromkeys(words + singulars))[:_MAX_KEYWORDS])
