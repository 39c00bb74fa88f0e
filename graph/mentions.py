"""Project the named entities of documents to graph facts."""

from graph.ontology import Relation, document, named_entity
from parley.events.imports import EntitiesFound, LocatedEntity
from parley.journal import Episode
from parley.records import Fact


def build_mention_facts(group: str, episode: Episode, event: EntitiesFound) -> list[Fact]:
    """Build one `MENTIONS` fact for each distinct name in an episode's `event`.

    Args:
        group: The graph partition of a person or project, such as "person-ana".
    """
    source = document(event.sha256, event.name)
    entities = [named_entity(each.text, each.type) for each in event.mentions if _is_name(each)]
    by_key = {entity.key: entity for entity in reversed(entities)}  # the first spelling wins
    return [
        Fact(
            group=group,
            source=source,
            relation=Relation.MENTIONS,
            target=entity,
            text=f"{source.name} mentions {entity.name}",
            valid_at=episode.occurred_at,
            evidence_id=str(episode.id),
            attributes={"kind": "mention", "type": str(entity.attributes["type"])},
        )
        for entity in reversed(by_key.values())
    ]


_NUMERIC_TYPES = frozenset({"DATE", "TIME", "PERCENT", "MONEY", "QUANTITY", "ORDINAL", "CARDINAL"})


def _is_name(mention: LocatedEntity) -> bool:
    """Numbers and dates identify nothing that two documents could share."""
    return mention.type not in _NUMERIC_TYPES
