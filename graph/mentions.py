"""Project the named entities of documents to graph facts."""

from collections.abc import Mapping

from graph.ontology import Relation, document, named_entity
from parley.journal import Episode
from parley.records import Fact


def build_mention_facts(group: str, episode: Episode) -> list[Fact]:
    """Build one `MENTIONS` fact for each distinct name in a `mentions` event.

    Args:
        group: The graph partition of a person or project, such as "person-ana".
    """
    payload = episode.payload
    source = document(payload["sha256"], payload["name"])
    entities = [named_entity(each["text"], each["type"]) for each in payload["mentions"] if _is_name(each)]
    by_key = {entity.key: entity for entity in reversed(entities)}  # the first spelling wins
    return [
        Fact(
            group=group,
            source=source,
            relation=Relation.MENTIONS,
            target=entity,
            text=f"{source.name} mentions {entity.name}",
            slot="",
            valid_at=episode.occurred_at,
            evidence_id=str(episode.id),
            attributes={"kind": "mention", "type": str(entity.attributes["type"])},
        )
        for entity in reversed(by_key.values())
    ]


_NUMERIC_TYPES = frozenset({"DATE", "TIME", "PERCENT", "MONEY", "QUANTITY", "ORDINAL", "CARDINAL"})


def _is_name(mention: Mapping[str, str]) -> bool:
    """Numbers and dates identify nothing that two documents could share."""
    return mention["type"] not in _NUMERIC_TYPES
