"""Where an issue has nothing that nobody vetoes, vetoes in doubt give way; no others, and nowhere else."""

from dataclasses import replace

import pytest

from negotiation.options.deadlock import following
from negotiation.outcomes.changes import is_touched
from negotiation.people.mandate import Mandate
from negotiation.people.submissions import Mark, Submission
from parley.ballots import Ballot, IssueStance, Position, Stance
from tests.fakes.room_people import House, Person, charter_for, decide, issue, veto


def against(person: str, **doubts: float) -> Person:
    return Person(person, rules_out=frozenset(doubts), doubts=doubts)


def house(*more: str) -> House:
    issues = [issue("film", "a", "b"), *([issue("day", *more)] if more else [])]
    return House(charter_for(["ana", "ben", "cem"], {"issues": [each.model_dump() for each in issues]}))


FAN = Person("cem", {"a": 5, "b": 3, "x": 5})


@pytest.mark.parametrize(
    ("ana", "ben", "winner"),
    [
        ({"a": 0.9}, {}, "b"),
        ({"a": 0.3}, {"b": 0.8}, "b"),
        ({"a": 0.3}, {"b": 0}, "a"),
        ({"a": 0.6, "b": 0.5}, {"a": 0.6}, "b"),
        ({"a": 0.9, "b": 0}, {"a": 0}, None),
    ],
)
async def test_the_likeliest_candidate_is_freed_only_where_none_is_left(
    ana: dict[str, float], ben: dict[str, float], winner: str | None
) -> None:
    verdict = await decide(house().charter, against("ana", **ana), against("ben", **ben), FAN)
    assert (verdict.winner and verdict.winner.label) == winner


async def test_a_veto_in_doubt_holds_in_an_issue_that_is_not_stuck() -> None:
    verdict = await decide(house("x", "y").charter, against("ana", a=0.5, x=0.9), against("ben", b=0), FAN)
    assert verdict.winner is not None
    assert verdict.winner.label == "a · y"


@pytest.mark.parametrize(("answer", "outcome"), [("yes", "decided"), ("no", "all_vetoed")])
async def test_whose_veto_gave_way_is_asked_and_has_the_last_word(answer: str, outcome: str) -> None:
    room, people = house(), (against("ana", a=0.5), against("ben", b=0), FAN)
    first = await room.room(*people).run()
    assert "Still to be asked: Ana (whether a is possible)" in first.explanation
    assert "Nothing suited everybody, and this may not be possible for Ana." in first.explanation
    assert (first.questions[0].person, first.questions[0].candidate) == ("ana", "a")
    await room.hand_in(room.paper.answer(first.questions[0], answer))
    second = await room.room(*people).run()
    assert second.outcome == outcome
    assert "Still to be asked" not in second.explanation


async def test_a_room_counts_again_when_a_veto_is_no_longer_in_doubt() -> None:
    before, now = [await against("ana", a=doubt).take_position(house().charter.proposal) for doubt in (0.5, 0)]
    assert is_touched(before, now, was_asked=False)
    assert not is_touched(before, before, was_asked=True)


async def test_a_veto_does_not_give_way_against_its_persons_own_low_score() -> None:
    room, people = house(), (against("ana", a=0.5), against("ben", b=0), FAN)
    await room.room(*people).run()
    await room.hand_in(room.paper.vote("ana", None, {"a": 0}))
    assert (await room.room(*people).run()).outcome == "all_vetoed"


def test_a_yes_lifts_no_veto_that_may_be_younger() -> None:
    charter, late = house().charter, veto("new", doubt=0.5).model_copy(update={"late": True})
    yes = Submission(kind="answer", person="ana", marks=(Mark(issue="film", candidate="a", says="fine"),))
    stances = (IssueStance(issue="film", stances=(Stance(option="a", score=0, confidence=1, veto=late),)),)
    counted = Mandate("ana", charter, {"id": yes}).position(Position(person="ana", stances=stances), charter.proposal)
    assert counted.stances[0].stances[0].veto == late


@pytest.mark.parametrize(
    "terms", [{"autonomy": {"ana": "advise"}}, {"autonomy": {"ana": "ask_first"}}, {"electorate": ("ben", "cem")}]
)
async def test_a_twin_that_may_not_decide_gives_up_no_veto(terms: dict[str, object]) -> None:
    charter = house().charter.model_copy(update=terms)
    position = await against("ana", a=0.5).take_position(charter.proposal)
    assert Mandate("ana", charter, {}).position(position, charter.proposal).stances[0].stances[0].veto == veto("no-a")


async def test_a_low_score_of_a_whole_option_lifts_no_veto() -> None:
    room, people = house("x", "y"), (against("ana", a=0), against("ben", b=0), FAN)
    options = (await room.room(*people).run()).certificate.vetoes
    await room.hand_in(Submission(kind="vote", person="ana", scores={each.option: 0 for each in options}))
    assert (await room.room(*people).run()).outcome == "all_vetoed"


async def test_a_twin_that_missed_the_positions_keeps_its_veto_in_doubt() -> None:
    ana = replace(against("ana", a=0.5), fails_in=frozenset({"position", "positions"}))
    verdict = await decide(house().charter, ana, Person("ben", {"a": 5, "b": 3}), FAN)
    assert [each.person for each in verdict.certificate.absences] == ["ana"]
    assert (verdict.winner and verdict.winner.label) == "b"


def test_a_habit_lifts_no_veto_that_only_the_ballot_has() -> None:
    habit = Stance(option="grill on Monday", score=0, confidence=1, engaged=True)
    cast, implied = (
        Ballot(person="ana", round="sealed", stances=(habit.model_copy(update={"veto": each}),))
        for each in (veto("vegan", doubt=0.5), None)
    )
    assert following(cast, implied, Position(person="ana")) == cast
