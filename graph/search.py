"""Search one group through `Graphiti.search_`, and convert the results to facts and entities."""

import json
import re
from datetime import datetime

from graphiti_core import Graphiti
from graphiti_core.driver.driver import GraphProvider
from graphiti_core.nodes import EntityNode
from graphiti_core.search.search_config import (
    EdgeSearchConfig,
    EdgeSearchMethod,
    NodeSearchConfig,
    NodeSearchMethod,
    SearchConfig,
)
from graphiti_core.search.search_filters import ComparisonOperator, DateFilter, SearchFilters

from graph import rows
from graph.ontology import DEBATE_RELATIONS, RELATIONS, Label, Relation
from parley.records import Entity, Fact
from parley.text.stop_words import STOP_WORDS

_SEARCHED_RELATIONS = sorted(
    RELATIONS - DEBATE_RELATIONS - {Relation.HAS_TWIN, Relation.ON, Relation.MENTIONS, Relation.CHATTED}
)
_MAX_KEYWORDS = 60  # on FalkorDB, Graphiti silently skips full-text search from 64 words


async def search_facts(
    graphiti: Graphiti, group: str, query: str, *, source: Entity | None, period: tuple[datetime, datetime], limit: int
) -> list[Fact]:
    """Search facts by cosine and BM25, best first, with the reciprocal rank fusion score.

    Args:
        graphiti: The instance for the group.
        group: The group's name.
        query: The search text, not blank.
        source: The source that facts must have, or None for any.
        period: Start and end in UTC. Facts must be valid at some time in between.
        limit: The maximum number of facts.
    """
    filters = SearchFilters(
        edge_types=[str(relation) for relation in _SEARCHED_RELATIONS],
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
        # Filters cannot exclude facts of zero duration, so twice as many are fetched.
        SearchConfig(edge_config=EdgeSearchConfig(search_methods=methods, sim_min_score=0), limit=2 * limit),
        group_ids=_select_groups(graphiti, group),
        search_filter=filters,
        query_vector=await graphiti.embedder.create(query),
    )
    node_ids = {id for edge in results.edges for id in (edge.source_node_uuid, edge.target_node_uuid)}
    nodes = await EntityNode.get_by_uuids(graphiti.driver, sorted(node_ids)) if node_ids else []
    entities = {node.uuid: _convert_node(node) for node in nodes}
    return [
        Fact(
            group=group,
            source=entities[edge.source_node_uuid],
            relation=edge.name,
            target=entities[edge.target_node_uuid],
            text=edge.fact,
            slot=edge.attributes["slot"],
            valid_at=edge.valid_at,
            invalid_at=edge.invalid_at,
            evidence_id=edge.episodes[0],
            attributes=json.loads(edge.attributes["attributes"]),
            score=score,
        )
        for edge, score in zip(results.edges, results.edge_reranker_scores, strict=True)
        if edge.valid_at and (edge.invalid_at is None or edge.invalid_at > edge.valid_at)
        if edge.source_node_uuid in entities and edge.target_node_uuid in entities  # unless retracted meanwhile
    ][:limit]


async def search_entities(graphiti: Graphiti, group: str, text: str, *, by_name: bool, limit: int) -> list[Entity]:
    """Search named entities, best first: by BM25 on their names, or else by a cosine above 0.2."""
    method = NodeSearchMethod.bm25 if by_name else NodeSearchMethod.cosine_similarity
    results = await graphiti.search_(
        _extract_keywords(text) if by_name else text,
        SearchConfig(node_config=NodeSearchConfig(search_methods=[method]), limit=limit),
        group_ids=_select_groups(graphiti, group),
        search_filter=SearchFilters(node_labels=[Label.NAMED_ENTITY.value]),
    )
    return [_convert_node(node) for node in results.nodes]


def _select_groups(graphiti: Graphiti, group: str) -> list[str] | None:
    """A FalkorDB graph holds one group, and filtering by it would only make the search three times slower."""
    return None if graphiti.driver.provider is GraphProvider.FALKORDB else [group]


def _extract_keywords(text: str) -> str:
    """Drop stop words and add singular forms, because Neo4j's default analyser does neither."""
    words = [word for word in re.findall(r"[^\W_]{2,}", text.lower()) if word not in STOP_WORDS]
    singulars = [word.removesuffix("s") for word in words if len(word) > 3]
    return " ".join(list(dict.fromkeys(words + singulars))[:_MAX_KEYWORDS])


def _convert_node(node: EntityNode) -> Entity:
    return rows.parse_entity({**node.attributes, "labels": node.labels, "name": node.name})
