"""Only its person sees a twin's verdicts. Others see coarse means, and what is ruled out."""

import asyncio

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from negotiation.view import RoomState
from parley.testing import Scenario
from tests.fakes.judgements import judge_all
from tests.unit.privacy.group import Group, list_ruled_out

ANA = "I love sushi.\n\nI am allergic to peanuts.\n"
BEN = "I love peanut curry.\n\nI like pizza.\n"
DINNERS = ("Sushi", "Pizza", "Peanut curry")


def read_means(state: RoomState) -> dict[str, float | None]:
    return {row.option.label: row.mean_rating for listed in state.poll.lists for row in listed.rows}


async def test_a_room_of_two_shows_the_winner_and_what_is_ruled_out_but_no_scores() -> None:
    group = await Group.create(ana=ANA, ben=BEN)
    state = await group.read(await group.decide(*DINNERS), "ben")
    assert not state.conversation
    assert list_ruled_out(state) == ["Peanut curry"]
    assert set(read_means(state).values()) == {None}
    assert "Ruled out: Peanut curry." in str(state.record.sections)
    assert "Ana" not in str(state.record.sections)


async def test_larger_rooms_show_coarse_means_unless_the_opener_singles_somebody_out() -> None:
    group = await Group.create(ana=ANA, ben=BEN, cleo="I love sushi.", dev="I love sushi.")
    state = await group.read(await group.decide(*DINNERS), "ben")
    assert read_means(state) == {"Sushi": 4.5, "Pizza": 2.5, "Peanut curry": None}
    singled_out = await group.read(await group.decide(*DINNERS, participants=("ana", "ben")), "ben")
    assert set(read_means(singled_out).values()) == {None}


@pytest.mark.parametrize("terms", [{}, {"secret": True}])
async def test_a_twin_that_speaks_still_has_sealed_verdicts(terms: dict[str, object]) -> None:
    group = await Group.create(ana=ANA, ben=BEN, cleo="I like sushi.")
    for person in group.twins:
        await group.allow_everything(person)
    room = await group.decide(*DINNERS, **terms)
    allergy = await group.find_entry("ana", "peanuts")
    state = await group.read(room, "cleo")
    assert bool(state.conversation) == (not terms)
    assert allergy not in await group.read_everything(room, "cleo")
    own = [(await group.view(room, person)).own for person in ("ana", "cleo")]
    assert [allergy in str(view.list_verdicts()) for view in own] == [True, False]


async def test_a_provisional_result_does_not_say_whose_constraint_is_unknown() -> None:
    group = await Group.create(ana="I am allergic to peanuts.", ben="I love kwarkoo stew.")
    group.world.llm.play(Scenario(answers={"Judgements": lambda call: judge_all(call.data, "unknown", lambda *_: 0.5)}))
    room = await group.decide("Kwarkoo stew")
    for_ben, for_ana = [(await group.read(room, person)).result for person in ("ben", "ana")]
    assert [pending.person for pending in for_ben.pending] == [None]
    assert "ana" not in [q.person for q in for_ben.questions]
    assert [question.person for question in for_ana.questions] == ["ana"]


async def test_outsider_sees_decision_but_no_verdicts() -> None:
    group = await Group.create(ana=ANA, ben=BEN)
    for person in group.twins:
        await group.allow_everything(person)
    room = await group.decide(*DINNERS)
    assert "love sushi" in await group.read_everything(room, "ben")
    state = await group.read(room, "later", insider=False)
    assert state.winner
    assert not (await group.view(room, "later", insider=False)).own.list_verdicts()
    assert not state.conversation
    assert "love sushi" not in await group.read_everything(room, "later", insider=False)


_DISHES = ("sushi", "pizza", "peanut curry", "prawn salad", "steak")
_SENTENCES = [f"I {verb} {dish}." for verb in ("love", "like", "hate") for dish in _DISHES]
_SENTENCES += ["I am allergic to peanuts.", "I am allergic to shellfish.", "I am vegetarian."]
_DIARIES = st.lists(st.sampled_from(_SENTENCES), min_size=1, max_size=4, unique=True).map("\n\n".join)


@settings(max_examples=12, deadline=None, suppress_health_check=[HealthCheck.too_slow])
@given(
    diaries=st.lists(_DIARIES, min_size=2, max_size=4),
    opting_in=st.sets(st.integers(0, 3)),
    rule=st.sampled_from(["star", "schulze", "approval"]),
)
def test_keeping_positions_back_does_not_change_the_winner_of_a_closed_list(
    diaries: list[str], opting_in: set[int], rule: str
) -> None:
    async def decide(open_people: set[int]) -> tuple[object, ...]:
        group = await Group.create(**{f"p{number}": text for number, text in enumerate(diaries)})
        for number in open_people & set(range(len(diaries))):
            await group.allow_everything(f"p{number}")
        result = (
            await group.read(await group.decide(*_DISHES, rule=rule, rules={"options_closed": True}), "p0")
        ).result
        return result.outcome, result.winner, result.provisional

    loop = asyncio.new_event_loop()
    try:
        assert loop.run_until_complete(decide(opting_in)) == loop.run_until_complete(decide({0, 1, 2, 3}))
    finally:
        loop.close()
