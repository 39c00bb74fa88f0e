"""Projection of moves and proposal versions."""

from typing import Any

import pytest

from graph import ontology, rows
from graph.projection import build_project_facts
from graph.timeline import compute_end_times
from parley.journal import Episode, EpisodeKind
from tests.unit.graph.test_projection import make_event

TERM = {"person": "ana", "issue": "where", "candidate": "lake", "evidence_id": "diary"}
INFORM = {"speaker": "ana", "kind": "inform", "text": "The lake is closed.", "claim": TERM}


def make_room(move: dict[str, Any]) -> list[Episode]:
    events: list[tuple[str, dict[str, Any]]] = [
        ("charter", {"proposal": {"id": "p1", "project": "trip"}}),
        ("pool", {"options": [{"id": "o1"}, {"id": "o2"}]}),
        ("move", move),
        ("move", {"speaker": "ben", "kind": "accept", "option": "o2"}),
        ("version", {"number": 2, "changes": [move]}),
        ("pool", {"options": [{"id": "o2"}]}),
        ("count", {"number": 2}),
        ("pool", {"options": [{"id": "o1"}]}),
    ]
    return [make_event(EpisodeKind(kind), "room/r1", n=n, **payload) for n, (kind, payload) in enumerate(events, 1)]


def test_version_holds_until_the_next_is_put_to_the_vote() -> None:
    room = make_room(INFORM)
    versions = [each for each in build_project_facts("trip", room) if each.relation == "HAS_VERSION"]
    assert [each.target.key for each in versions] == ["p1:1:1", "p1:1:2", "p1:2:1"]
    ends = compute_end_times(map(rows.build_interval, versions))
    assert list(ends.values()) == [room[5].occurred_at, room[7].occurred_at, None]


def test_version_links_to_the_move_and_twin_that_caused_it() -> None:
    facts = build_project_facts("trip", make_room(INFORM))
    for fact in facts:
        ontology.validate_relation(fact.source, fact.relation, fact.target)
    [effect] = (each for each in facts if each.relation == "LED_TO")
    assert [each.source.key for each in facts if each.target == effect.source] == ["ana"]
    assert effect.target.key == "p1:1:2" and "closed" not in str(facts)


@pytest.mark.parametrize(
    "move",
    [
        INFORM | {"secret": True},
        {"speaker": "ana", "kind": "ask", "need": TERM},
        {"speaker": "ana", "kind": "offer", "commitment": TERM | {"need": "n"}},
    ],
)
def test_confidential_move_has_no_speaker_or_subject(move: dict[str, Any]) -> None:
    stored = str(build_project_facts("trip", make_room(move)))
    assert move["kind"] in stored and not any(word in stored for word in ("ana", "lake", "diary"))


def test_rebuild_equals_projection_event_by_event() -> None:
    room = make_room(INFORM)
    stepwise = [fact for n in range(1, len(room) + 1) for fact in build_project_facts("trip", room[:n], since=n)]
    assert stepwise == build_project_facts("trip", room)
