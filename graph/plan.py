"""Convert a project's plan to temporal facts."""

from graph.ontology import Label, Relation
from parley.identity import derive_id, project_group
from parley.plan import ProjectPlan
from parley.records import Entity, Fact


def build_plan_facts(project: str, plan: ProjectPlan) -> dict[str, Fact]:
    """Return a fact for each line, which is valid until that is ended or done. Its target's key is the line's ID.

    The facts are keyed by their `evidence_id`, which is a hash of what they say. So the IDs alone show whether the
    graph is up to date.
    """
    source = Entity(label=Label.PROJECT, key=project, name=project)
    facts = {}
    for decision in plan.decisions:
        for line in decision.lines:
            text = f"{decision.title} {line.text}"
            start = decision.decided_at
            end = max(start, line.left_at) if line.left_at and line.state != "past" else None
            seconds = [f"{moment.timestamp():.0f}" for moment in (start, end) if moment]
            id = derive_id("line fact", line.id, text, *seconds).hex
            facts[id] = Fact(
                group=project_group(project),
                source=source,
                relation=Relation.DECIDED,
                target=Entity(label=Label.DECISION, key=line.id, name="line", attributes={"room": line.room_id}),
                text=text,
                valid_at=start,
                invalid_at=end,
                evidence_id=id,
            )
    return facts
