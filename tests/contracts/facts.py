"""Build facts about Ana and her votes, and read them back from a graph."""

from datetime import UTC, datetime

from graph.graphiti_graph import GraphitiGraph
from graph.ontology import proposal, topic, twin, vote
from parley.records import Entity, Fact

ANA = twin("ana", "Ana")
TRIP = proposal("trip-1", "Where do we go?")


def day(number: int) -> datetime:
    return datetime(2026, 5, number, tzinfo=UTC)


def make_fact(
    relation: str, about: str, at: datetime, *, evidence: str = "e1", owner: Entity = ANA, **changes: object
) -> Fact:
    return Fact.model_validate(
        {
            "group": f"person-{owner.key}",
            "source": owner,
            "relation": relation,
            "target": topic(about),
            "text": f"{owner.name} {relation.lower()} {about}",
            "slot": about,
            "valid_at": at,
            "evidence_id": evidence,
            **changes,
        }
    )


def make_vote_facts(choice: str, at: datetime, number: int) -> list[Fact]:
    ballot = vote("ana", TRIP.key, number, choice=choice, confidence=0.75, scores={"sea": 4, "hills": 2.5})
    evidence = f"ballot-{number}"
    common = {"group": "project-trip", "valid_at": at, "evidence_id": evidence, "attributes": {}}
    return [
        Fact(source=ANA, relation="VOTED", target=ballot, text=f"Ana voted for {choice}", slot=TRIP.key, **common),
        Fact(source=ballot, relation="ON", target=TRIP, text="a vote on the trip", slot="", **common),
    ]


async def list_texts(
    graph: GraphitiGraph, at: datetime, group: str = "person-ana", relation: str | None = None
) -> list[str]:
    return [fact.text for fact in await graph.list_facts(group, at) if relation in (None, fact.relation)]
