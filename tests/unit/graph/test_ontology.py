"""The graph's labels, relations and node constructors."""

import pytest

from graph import ontology
from graph.ontology import ALLOWED_ENDPOINTS, LABELS, RELATIONS, Relation, document, proposal, topic, twin, user, vote
from parley.records import Entity

ANA = twin("ana", "Ana")


def test_every_relation_declares_endpoints() -> None:
    assert set(ALLOWED_ENDPOINTS) == RELATIONS
    assert all(starts and ends and starts | ends <= LABELS for starts, ends in ALLOWED_ENDPOINTS.values())


@pytest.mark.parametrize(
    ("source", "relation", "target"),
    [
        (user("ana", "Ana"), "HAS_TWIN", ANA),
        (ANA, "VOTED", vote("ana", "p1", 1)),
        (vote("ana", "p1", 1), "ON", proposal("p1")),
        (ANA, "AUTHORED", document("ab", "notes.md")),
        (document("ab", "notes.md"), "MENTIONS", topic("tea")),
        (user("ben", "Ben"), "CHATTED", ANA),
        (ANA, "LIKES", topic("tea")),
        (ANA, "DISLIKES", topic("tea")),
        (ANA, "DEALBREAKER", topic("peanuts")),
        (ANA, "SKILLED_IN", topic("python")),
        (ANA, "AVAILABLE", topic("saturdays")),
        (ANA, "KNOWS", user("ben", "Ben")),
    ],
)
def test_valid_endpoints_are_accepted(source: Entity, relation: str, target: Entity) -> None:
    ontology.validate_relation(source, relation, target)


def test_invalid_source_is_rejected() -> None:
    with pytest.raises(ValueError, match="VOTED cannot start from 'User': use DigitalTwin"):
        ontology.validate_relation(user("ana", "Ana"), "VOTED", vote("ana", "p1", 1))


def test_invalid_target_is_rejected() -> None:
    with pytest.raises(ValueError, match="ON cannot lead to 'Document': use Proposal"):
        ontology.validate_relation(vote("ana", "p1", 1), "ON", document("ab", "notes.md"))


def test_unknown_relation_is_rejected() -> None:
    with pytest.raises(ValueError, match="unknown relation 'HATES': use one of AUTHORED, AVAILABLE"):
        ontology.validate_relation(ANA, "HATES", topic("tea"))


def test_unknown_label_is_rejected() -> None:
    with pytest.raises(ValueError, match="unknown label 'Robot': use one of Decision, DigitalTwin, Document"):
        ontology.validate_label(Entity(label="Robot", key="r2", name="R2"))


def test_each_round_has_its_own_vote_with_scores_as_lists() -> None:
    sealed = vote("ana", "p1", 1, choice="sea", confidence=0.5, scores={"sea": 4, "hills": 2.5})
    revised = vote("ana", "p1", 2, choice="hills")
    assert sealed.key != revised.key
    assert sealed.attributes["options"] == ("sea", "hills")
    assert sealed.attributes["scores"] == (4.0, 2.5)
    assert (sealed.attributes["choice"], sealed.attributes["confidence"]) == ("sea", 0.5)


def test_topic_ignores_case_and_spacing() -> None:
    assert topic("  Board   Games") == topic("board games")


def test_only_preference_relations_share_a_family() -> None:
    assert set(ontology.get_relation_family("LIKES")) == {"LIKES", "DISLIKES", "DEALBREAKER"}
    assert all(
        ontology.get_relation_family(relation) == (relation,)
        for relation in Relation
        if relation not in ontology.PREFERENCE_RELATIONS
    )
