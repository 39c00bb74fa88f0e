"""The generated groups of a study, and their true utilities."""

from random import Random

import pytest

from negotiation.room import form_group_chat
from negotiation.twins.turns import PlainTeam
from scenarios.simulation.games import Delegate
from scenarios.simulation.policy import Liar, veto_falsely
from scenarios.simulation.room import build_list, simulate_room
from scenarios.simulation.worlds import (
    FAMILIES,
    HiddenFact,
    World,
    all_refused,
    build_request_fields,
    build_twin,
    generate_world,
)
from scenarios.studies import Trial


@pytest.mark.parametrize("family", FAMILIES)
def test_worlds_are_reproducible(family: str) -> None:
    for seed in range(12):
        world, again, other = (generate_world(family, Random(number)) for number in (seed, seed, seed + 1))
        assert world == again != other
        assert (world.find_optimum() in world.unlisted) == (family == "unlisted")


def test_impossible_results_have_no_welfare() -> None:
    closed = HiddenFact("ana", "Lume", closed=True)
    world = World("place", ["Lume", "Bellini"], {"ana": {"Lume": 1, "Bellini": 0.4}}, facts=[closed])
    assert {world.compute_nash_welfare(result) for result in ("", "Elsewhere", "Lume")} == {0}
    assert world.compute_utility("ana", "Bellini") == pytest.approx(0.68)


async def test_a_deadlock_ends_in_the_same_way_with_and_without_autogen() -> None:
    world = all_refused(Random(0))
    trials = []
    for chat in (PlainTeam, form_group_chat):
        twins = [build_twin(world, person) for person in world.people]
        trials.append(Trial.from_run(await simulate_room(twins, chat=chat, seed=0, **build_request_fields(world)), ()))
    assert trials[0] == trials[1]
    assert trials[0].winner.title() in world.unlisted


async def test_no_twin_proposes_the_option_of_one_list_for_another() -> None:
    tastes = {"ana": {"Golf": -1, "Yoga": -1, "Lume": 1}, "ben": {"Golf": 1, "Lume": 1, "Chess": 1}}
    world = World("activity", ["Golf", "Yoga"], tastes, refusals=[("ana", "Golf"), ("ana", "Yoga")])
    lists = [build_list("activity", world.listed), build_list("place", ["Lume", "Bellini"])]
    twins = [build_twin(world, person) for person in tastes]
    room = await simulate_room(twins, question="What shall we do? Where?", lists=lists)
    assert {option.label for option in room.question.lists[0].options} == {"Golf", "Yoga", "Chess"}


async def test_a_false_veto_counts() -> None:
    ana = Delegate("ana", {"A": 5, "B": 4, "C": 1, "D": 0})
    ben = Delegate("ben", {"A": 5, "B": 4, "C": 1, "D": 0})
    eve = Delegate("eve", {"A": 3, "B": 4, "C": 5, "D": 5})
    lists = [build_list("choice", "ABCD")]
    assert (await simulate_room([ana, ben, eve], lists=lists)).picks == ["A"]
    assert (await simulate_room([ana, ben, Liar(eve, veto_falsely)], lists=lists)).picks == ["B"]
