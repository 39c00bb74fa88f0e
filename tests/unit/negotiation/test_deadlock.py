"""Where an issue has nothing that nobody vetoes, vetoes in doubt give way; no others, and nowhere else."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from itertools import count
from typing import Any, cast

import pytest

from negotiation.minutes import Minutes
from negotiation.options.deadlock import following
from negotiation.outcomes.changes import is_touched
from negotiation.people.mandate import Mandate
from negotiation.people.submissions import Mark, Submission
from negotiation.room import Room
from parley.ballots import Ballot, Candidate, IssueStance, Position, Stance
from scenarios.simulation.sitting import sit
from tests.fakes.room_people import House, Person, charter_for, decide, issue, veto
from tests.unit.negotiation.test_room_faults import DyingJournal, StopHere


def against(person: str, **doubts: float) -> Person:
    return Person(person, rules_out=frozenset(doubts), doubts=doubts)


def house(*more: str, **terms: object) -> House:
    issues = [issue("film", "a", "b"), *([issue("day", *more)] if more else [])]
    return House(charter_for(["ana", "ben", "cem"], {"issues": [each.model_dump() for each in issues], **terms}))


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
    assert (first.provisional, second.provisional, second.certificate.gave_way) == (True, False, ())
    assert "Ana on a: from a veto in doubt to" in second.changed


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
    sealed, implied = (
        Ballot(person="ana", round="sealed", stances=(habit.model_copy(update={"veto": each}),))
        for each in (veto("vegan", doubt=0.5), None)
    )
    assert following(sealed, implied, Position(person="ana")) == sealed


STUCK = against("ana", a=0.5), against("ben", b=0), FAN


@pytest.mark.parametrize(("disclosure", "reason"), [("reasons", "it cannot be"), ("scores", "it meets a dealbreaker")])
@pytest.mark.parametrize("rule", ["star", "least_cost"])
async def test_the_certificate_tells_it_as_far_as_vetoes_are_told(disclosure: str, reason: str, rule: str) -> None:
    verdict = await decide(house(disclosure=disclosure, rule=rule).charter, *STUCK)
    told = [(each.person, each.label, each.veto.reason) for each in verdict.certificate.gave_way]
    assert told == [("ana", "a", reason)]
    assert "Vetoes that may be misreadings gave way: Ana." in verdict.explanation
    assert "Your twin ruled it out" in verdict.questions[0].text


async def test_everybody_whose_veto_gave_way_is_asked_before_anybody_else() -> None:
    doubters = [against(person, a=0.5, b=0) for person in ("ben", "cem", "dev", "eva")]
    charter = charter_for(["ana", *(each.person for each in doubters)], {"issues": [issue("film", "a", "b")]})
    verdict = await decide(charter, Person("ana", {"a": 0}, unsure_of=frozenset("a")), *doubters)
    assert [each.person for each in verdict.questions] == ["ben", "cem", "dev", "eva"]


async def test_none_gives_way_in_vain_where_another_issue_is_stuck_for_certain() -> None:
    verdict = await decide(house("x", "y").charter, against("ana", a=0.5), against("ben", b=0, x=0, y=0), FAN)
    assert {each.person for each in verdict.certificate.vetoes} == {"ana", "ben"}


async def test_a_low_score_of_the_whole_winner_brings_the_veto_back() -> None:
    room = house("x", "y")
    options = (await room.room(*STUCK).run()).certificate.gave_way
    await room.hand_in(Submission(kind="vote", person="ana", scores={each.option: 1 for each in options}))
    assert (await room.room(*STUCK).run()).outcome == "all_vetoed"


async def test_no_flip_is_of_a_veto_that_stands_before_the_winner_too() -> None:
    ana = replace(against("ana", a=0.5), likes={"y": 5})
    verdict = await decide(house("x", "y").charter, ana, against("ben", b=0), Person("cem", {"x": 3}))
    assert ("ana",) not in [each.people for each in verdict.certificate.flips if each.by == "veto"]


async def test_a_yes_lifts_the_late_veto_that_it_was_asked_about() -> None:
    class Late(Person):
        def _stance(self, about: str, candidates: Sequence[Candidate]) -> Stance:
            stance = super()._stance(about, candidates)
            return stance.model_copy(update={"veto": stance.veto and stance.veto.model_copy(update={"late": True})})

    room, people = house(), (Late("ana", rules_out=frozenset("a"), doubts={"a": 0.5}), *STUCK[1:])
    await room.hand_in(room.paper.answer((await room.room(*people).run()).questions[0], "yes"))
    second = await room.room(*people).run()
    assert (second.outcome, second.provisional) == ("decided", False)


async def test_nobody_is_put_into_a_subgroup_against_a_veto_that_gave_way() -> None:
    issues = [issue("film", "a", "b"), issue("day", "x", "y")]
    charter = charter_for(["ana", "ben", "cem", "dev"], {"issues": issues, "may_split": True})
    early, late = {"x": 5, "y": 0}, {"x": 0, "y": 5, "a": 2}
    ana = replace(against("ana", a=0.5, b=0), likes=early)
    verdict = await decide(charter, ana, Person("ben", early), Person("cem", late), Person("dev", late))
    assert (verdict.subgroups, verdict.provisional) == ((), True)


@pytest.mark.slow
@pytest.mark.parametrize("answer", [None, "yes", "no"])
async def test_a_room_that_dies_anywhere_gives_way_and_counts_again_as_one_that_lives(answer: str | None) -> None:
    async def prepared() -> House:
        room = house()
        if answer:
            await room.hand_in(room.paper.answer((await room.room(*STUCK).run()).questions[0], answer))
        return room

    expected = await (await prepared()).room(*STUCK).run()
    for lives in count():
        room = await prepared()
        minutes = Minutes("r1", DyingJournal(room, lives, after=False), room.leases, room.clock, "first")
        with suppress(StopHere):
            await Room(room.charter, {each.person: each for each in STUCK}, minutes).run()
            break
        assert await room.room(*STUCK, owner="second").run() == expected
    assert lives > 10


async def test_no_twin_can_claim_that_a_veto_gave_way() -> None:
    class Claiming(Person):
        def _stance(self, about: str, candidates: Sequence[Candidate]) -> Stance:
            return super()._stance(about, candidates).model_copy(update={"gave_way": veto("made-up", doubt=0.5)})

    sitting = await sit(cast(Any, [Claiming("ana"), FAN]), issues=[issue("film", "a", "b")])
    assert sitting.verdict.certificate.gave_way == ()
    assert not any(each.despite for each in sitting.verdict.questions)


class Habitual(Person):
    def _stance(self, about: str, candidates: Sequence[Candidate]) -> Stance:
        stance = super()._stance(about, candidates)
        return stance.model_copy(update={"engaged": [each.id for each in candidates] == ["a"]})


async def test_who_keeps_a_verdict_provisional_is_asked_although_their_twin_names_no_unknown() -> None:
    verdict = await decide(house().charter, Habitual("ana"), *STUCK[1:])
    assert (verdict.provisional, [each.person for each in verdict.questions]) == (True, ["ana"])


@pytest.mark.parametrize("ana", [Habitual("ana", unsure_of=frozenset("a")), STUCK[0]])
@pytest.mark.parametrize(("answer", "outcome"), [("yes", "decided"), ("no", "all_vetoed")])
async def test_a_low_score_takes_back_no_answer(ana: Person, answer: str, outcome: str) -> None:
    room, people = house(), (ana, *STUCK[1:])
    await room.hand_in(room.paper.answer((await room.room(*people).run()).questions[0], answer))
    await room.hand_in(room.paper.vote("ana", None, {"a": 1}))
    verdict = await room.room(*people).run()
    assert (verdict.outcome, verdict.provisional) == (outcome, False)
