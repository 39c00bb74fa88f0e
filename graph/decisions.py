"""Convert a decision, its items and what it supersedes to temporal facts."""

from functools import partial

from graph.ontology import Label, Relation
from parley.decisions import LinkedDecision, LoggedDecision
from parley.identity import project_group
from parley.records import Entity, Fact


def build_decision_facts(project: str, linked: LinkedDecision) -> list[Fact]:
    """Return the facts for each period in which a decision held. Their `evidence_id` is its ID."""
    made = linked.entry.decision
    node = _build_node(made)
    owner = Entity(label=Label.PROJECT, key=project, name=project)
    build = partial(Fact, group=project_group(project), source=node, evidence_id=made.id)

    facts: list[Fact] = []
    for start, end in linked.list_periods():
        held = partial(build, valid_at=start, invalid_at=end)
        facts.append(held(source=owner, relation=Relation.DECIDED, target=node, text=linked.entry.search_text))

        for position, item in enumerate(made.items):
            target = _build_node(made, position)
            facts.append(held(relation=Relation.INCLUDES, target=target, text=item))

    for earlier in linked.earlier:
        target = _build_node(earlier.decision)
        link = build(relation=Relation.SUPERSEDES, target=target, text="supersedes", valid_at=made.valid_at)
        facts.append(link.replace(invalid_at=made.invalid_at))
    return facts


def _build_node(decision: LoggedDecision, item: int | None = None) -> Entity:
    """Build the node of a decision, or of its item at the position `item`, from 0."""
    if item is not None:
        return Entity(label=Label.ITEM, key=f"{decision.id}:{item}", name=f"item {item + 1}")
    attributes = {"room": decision.room_id, "binding": decision.binding}
    return Entity(label=Label.DECISION, key=decision.id, name=decision.question, attributes=attributes)
