"""What a count puts into its result, and how code words that. The twins are scripted."""

from collections.abc import Mapping, Sequence
from itertools import permutations
from typing import Any

import pytest

from negotiation.poll.tally import count_room
from negotiation.shared.validation import admit_ballot
from parley.errors import VoteError
from parley.rooms.ballots import Ballot, IssueRatings, Rating
from parley.rooms.results import Result
from tests.fakes.room_people import (
    OPENED_AT,
    RoomHarness,
    ScriptedTwin,
    issue,
    make_config,
    read_record,
    veto,
)

PEOPLE = ("ana", "ben", "cara")


def make_harness(names: Sequence[str] = "abc", **terms: Any) -> RoomHarness:
    return RoomHarness(make_config(PEOPLE, {"issues": [issue("film", *names)], "mode": "poll", **terms}))


async def count(scores: Mapping[str, Sequence[float]], **terms: Any) -> Result:
    """Run a room on each person's scores for a, b and c, and return its result. A score below 0 is a veto."""
    twins = []
    for person, own in scores.items():
        likes = {name: score for name, score in zip("abc", own, strict=True) if score >= 0}
        twins.append(ScriptedTwin(person, likes, frozenset("abc").difference(likes)))
    return await make_harness(**terms).room(*twins).run()


@pytest.mark.parametrize(("rule", "winner"), [("star", "b"), ("approval", "a")])
async def test_config_selects_rule(rule: str, winner: str) -> None:
    assert (await count({"ana": (5, 1, 0), "ben": (4, 5, 3), "cara": (4, 5, 3)}, rule=rule)).winner.label == winner


async def test_vetoes_are_listed() -> None:
    result = await count({"ana": (-1, 3, 3), "ben": (5, -1, -1), "cara": (5, 5, 5)})
    assert (result.outcome, result.winner) == ("all_vetoed", None)
    assert {(x.person, x.label) for x in result.tally.vetoes} == {("ana", "a"), ("ben", "b"), ("ben", "c")}


async def test_lists_veto_of_candidate_outside_pool() -> None:
    harness = make_harness([f"f{n:02}" for n in range(20)])
    result = await harness.room(
        ScriptedTwin("ana", rules_out=frozenset(["f07"])), ScriptedTwin("ben", {"f07": 5})
    ).run()
    assert [(veto.person, veto.option) for veto in result.tally.vetoes] == [("ana", "f07")]
    assert "Ruled out: f07." in read_record(await harness.events())


async def test_tie_break_is_seeded_and_reported() -> None:
    results = [await count(dict.fromkeys(PEOPLE, (4, 4, 0)), seed=seed) for seed in range(12)]
    assert {result.winner.label for result in results} == {"a", "b"}
    assert (set(results[3].tally.tied), results[3].tally.seed) == ({x.winner.id for x in results}, 3)


async def test_no_quorum_names_absentees() -> None:
    result = await count({"ana": (5, 1, 0)})
    assert (result.outcome, result.tally.present, result.tally.quorum) == ("no_quorum", 1, 2)
    assert [absence.person for absence in result.tally.absences] == ["ben", "cara"]


async def test_an_issue_without_ideas_is_left_open_and_asked_about() -> None:
    scores = dict.fromkeys(PEOPLE, (4, 3, 0))
    assert (await count(scores, issues=[issue("snack")])).outcome == "no_candidates"
    result = await count(scores, issues=[issue("film", "a"), issue("snack")], wait_for_people=True)
    assert (result.winner.label, {question.issue for question in result.questions}) == ("a", {"snack"})


async def test_the_result_follows_from_the_ballots_in_any_order() -> None:
    harness = make_harness()
    result = await harness.room(*(ScriptedTwin(x, {"a": 3.3, x[0]: 4.7}, frozenset("c")) for x in PEOPLE)).run()
    history = await harness.history()
    for order in permutations(history.current.ballots.items()):
        history.current.ballots = dict(order)
        assert count_room(history, OPENED_AT, PEOPLE).result == result


async def test_a_vote_writes_only_its_own_ballot() -> None:
    harness = make_harness(wait_for_people=True)
    twins = [ScriptedTwin(person, {"a": 4}) for person in PEOPLE]
    await harness.room(*twins).run()
    await harness.submit(harness.paper.parse_vote("ben", "b", {}))
    await harness.room(*twins).run()
    assert (await harness.steps())[-4:] == ["submission", "round", "counted of ben", "result"]


def admit(**fields: Any) -> Ballot:
    ratings = IssueRatings(issue="film", ratings=[Rating(option="a", score=0, confidence=1, **fields)])
    return admit_ballot(
        Ballot(person="ana", ratings=[ratings], scored_by="person"), "ana", make_harness().config.question
    )


def test_a_twin_cannot_pass_for_its_person_or_store_words() -> None:
    ballot = admit(is_own=True, veto=veto("e").replace(is_own=True), unknowns=["whether my asthma allows it"])
    rating = ballot.index_ratings()["film", "a"]
    assert (ballot.scored_by, rating.is_own, rating.veto, "asthma" in str(ballot)) == ("twin", False, veto("e"), False)
    with pytest.raises(VoteError, match="not an id"):
        admit(veto=veto("my asthma"))
