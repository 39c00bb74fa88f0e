"""Projection of moves and proposal versions."""

from typing import Any

import pytest

from graph import ontology, rows
from graph.projection import build_project_facts
from graph.timeline import compute_end_times
from parley.ballots import Move, ProposalVersion
from parley.events.room import MoveMade, PoolBuilt, ProposalAmended, RoundStarted
from parley.journal import Episode
from parley.options import Option
from parley.rooms.pool import Pool
from tests.fakes.room_people import make_room_stream
from tests.unit.graph.test_votes import OPENING

TERM = {"person": "ana", "issue": "where", "candidate": "lake", "evidence_id": "diary"}
INFORM = {"speaker": "ana", "kind": "inform", "text": "The lake is closed.", "claim": TERM}


def put_to_vote(*ids: str) -> PoolBuilt:
    return PoolBuilt(pool=Pool(options=tuple(Option(id=id, choices=()) for id in ids)))


def make_room(fields: dict[str, Any]) -> list[Episode]:
    move = Move(**fields)
    return make_room_stream(
        OPENING,
        put_to_vote("o1", "o2"),
        MoveMade(move=move),
        MoveMade(move=Move(speaker="ben", kind="accept", option="o2")),
        ProposalAmended(version=ProposalVersion(number=2, changes=(move,))),
        put_to_vote("o2"),
        RoundStarted(number=2, input_version=6),
        put_to_vote("o1"),
    )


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
