"""A room's ballots and results in its project's graph."""

from collections.abc import Sequence

import pytest

from graph import ontology
from graph.projection import build_project_facts, build_proposal_nodes
from negotiation.shared.ending import build_blank_tally
from negotiation.shared.state import RoomHistory
from parley.events.room import BallotCounted, PoolBuilt, ResultReached, RoomOpened, RoundStarted
from parley.journal import StoredEvent, select
from parley.options import Candidate, Choice, Option
from parley.records import Fact
from parley.rooms.ballots import CountedBallot, Rating, Veto
from parley.rooms.results import Pool, Result
from tests.fakes.room_people import issue, make_config, make_room_stream

CONFIG = make_config(["ana", "ben"], {"project": "trip", "question": "Where?", "issues": [issue("where", "sea", "b")]})
OPENING = RoomOpened(config=CONFIG.replace(proposal=CONFIG.proposal.replace(id="p1")))
SEA = Option(id="o1", choices=(Choice(issue="where", candidates=(Candidate(id="sea", label="The sea"),)),))


def cast(veto: Veto | None = None, **scores: float) -> BallotCounted:
    ratings = (Rating(option=id, score=score, confidence=0.8, veto=veto) for id, score in scores.items())
    return BallotCounted(ballot=CountedBallot(person="ana", ratings=tuple(ratings)))


ROOM = make_room_stream(
    OPENING,
    PoolBuilt(pool=Pool(options=(SEA,))),
    cast(o1=4, o2=1.5),
    RoundStarted(number=2, input_version=4),
    cast(o1=1, o2=3),
)
FIRST, SECOND = select(ROOM, BallotCounted)


def list_votes(room: Sequence[StoredEvent]) -> list[Fact]:
    return [fact for fact in build_project_facts("trip", room, {"ana": "Ana"}) if fact.relation in ("VOTED", "ON")]


def test_an_option_that_was_added_in_the_room_is_not_named() -> None:
    added = SEA.replace(choices=[Choice(issue="where", candidates=(Candidate(id="hut", label="Ana's hut"),))])
    facts = list_votes(make_room_stream(OPENING, PoolBuilt(pool=Pool(options=(added,))), cast(o1=4)))
    assert facts
    assert "hut" not in str(facts)


def test_a_ballot_becomes_a_vote_on_its_proposal() -> None:
    voted, on = list_votes(ROOM[:3])
    for fact in (voted, on):
        ontology.validate_relation(fact.source, fact.relation, fact.target)
        assert (fact.group, fact.evidence_id, fact.valid_at) == ("project-trip", str(FIRST.id), FIRST.occurred_at)
    assert voted.text.startswith("Ana's twin, not Ana in person, favoured The sea on: ")
    assert voted.slot == on.target.key == "p1"
    assert voted.target == on.source
    assert voted.target.attributes["choice"] == "o1"
    assert voted.target.attributes["confidence"] == 0.8
    assert voted.target.attributes["scores"] == (4.0, 1.5)


@pytest.mark.parametrize(
    ("is_own", "words"),
    [
        (True, "Ana voted for The sea"),
        (False, "Ana answered in part"),
    ],
)
def test_a_persons_input_is_told_from_their_twins(is_own: bool, words: str) -> None:
    rating = Rating(option="o1", score=5, confidence=1, is_own=is_own)
    counted = BallotCounted(ballot=CountedBallot(person="ana", ratings=(rating,), own=True))
    voted, _ = list_votes(make_room_stream(OPENING, PoolBuilt(pool=Pool(options=(SEA,))), counted))
    assert voted.text.startswith(words)


@pytest.mark.parametrize(("score", "words"), [(4, "o1 and o2 equally"), (2.5, "none of the options")])
def test_a_tie_has_no_choice(score: float, words: str) -> None:
    voted, _ = list_votes(make_room_stream(OPENING, cast(o1=score, o2=score)))
    assert words in voted.text
    assert voted.target.attributes["choice"] == ""


def test_a_later_ballot_has_its_own_node_in_the_same_slot() -> None:
    first, _, second, _ = list_votes(ROOM)
    assert [(fact.slot, fact.target.attributes["choice"]) for fact in (first, second)] == [("p1", "o1"), ("p1", "o2")]
    assert first.valid_at < second.valid_at
    assert first.target.key != second.target.key


def test_a_ballot_that_no_longer_counts_only_ends_the_last_vote() -> None:
    first, _, ended, _ = list_votes(make_room_stream(OPENING, cast(o1=4), cast()))
    assert (ended.slot, ended.invalid_at) == (first.slot, ended.valid_at)


def test_a_twin_that_accepts_nothing_votes_for_none() -> None:
    refused = cast(Veto(kind="dealbreaker", evidence_id="e"), o1=0)
    voted, _ = list_votes(make_room_stream(OPENING, refused))
    assert voted.target.attributes["choice"] == ""
    assert "none of the options" in voted.text


def test_opening_and_result_set_proposal_status() -> None:
    result = Result(outcome="decided", winner=SEA, tally=build_blank_tally(RoomHistory(ROOM)))
    closing = ResultReached(result=result, closed_by="twins")
    before, after = build_proposal_nodes(make_room_stream(OPENING, closing))
    assert (before.key, before.name, before.attributes["status"]) == ("p1", "Where?", "open")
    assert (after.key, after.attributes["status"], after.attributes["winner"]) == ("p1", "decided", "The sea")
    assert str(before.attributes["as_of"]) < str(after.attributes["as_of"])
