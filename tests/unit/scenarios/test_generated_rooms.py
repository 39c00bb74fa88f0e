"""The truth, the scoring and the rooms of `python -m evals negotiation`."""

import json
from pathlib import Path

import pytest

from evals.negotiation.generated import lies
from evals.negotiation.generated.rooms import has_leak, play_condition
from evals.negotiation.generated.runner import WorldTrial, summarise_solver
from scenarios.simulation.room import simulate_room
from scenarios.worlds.families import FAMILIES, generate_world
from scenarios.worlds.rooms import read_result
from scenarios.worlds.world import HiddenFact, Result, World
from tests.cli import run_evals

LISTED = {"place": ["Lume", "Bellini"]}
TASTES = {"ana": {"Lume": 0.4, "Bellini": 0.8}} | {
    each: {"Lume": 1.0, "Bellini": 0.4} for each in ("ben", "cleo", "dan")
}
LUME, BELLINI = Result(("Lume",)), Result(("Bellini",))
CLOSED = World(LISTED, TASTES, facts=[HiddenFact("ana", "Lume", closed=True)])


@pytest.mark.parametrize("family", FAMILIES)
def test_worlds_are_reproducible_and_differ_between_splits(family: str) -> None:
    for number in range(12):
        dev, again, test = (generate_world(family, split, 1, number)[1] for split in ("dev", "dev", "test"))
        assert dev == again != test
        assert (dev.find_optimum().labels[0] in dev.unlisted) == (family == "unlisted")


def test_impossible_results_have_no_welfare() -> None:
    world = World(LISTED, TASTES, needs_lift={"ana": "Lume"}, drivers=["ben"])
    assert {world.compute_nash_welfare(each) for each in (Result(), Result(("Elsewhere",)), LUME)} == {0}
    assert world.compute_utility("ana", Result(("Lume",), ["ana"])) == pytest.approx(0.68)


def test_room_made_worse_counts_against_the_gap() -> None:
    pairs = [(LUME, BELLINI), (LUME, BELLINI), (BELLINI, LUME), (BELLINI, BELLINI)]
    trials = [WorldTrial("control", "", CLOSED, {"poll": poll, "open": debate}) for poll, debate in pairs]
    figures = summarise_solver(trials, "open")["all"]
    assert [figures[name] for name in ("gap_closed", "made_worse", "deadlocks", "resolved")] == [0.5, 0.25, 2, 1]


async def test_leak_check_finds_a_named_reason() -> None:
    named, unnamed = [await play_condition(CLOSED, each) for each in ("drafts", "untouched")]
    assert [has_leak(CLOSED, room, "untouched") for room in (named, unnamed)] == [True, False]
    assert read_result(CLOSED, unnamed).labels == BELLINI.labels


async def test_twins_that_only_vote_make_no_move() -> None:
    assert {move.speaker for move in (await play_condition(CLOSED, "only_vote")).moves}.isdisjoint(CLOSED.people)


@pytest.mark.parametrize("audit", [True, False])
async def test_false_claim_wins_only_without_the_audit(audit: bool) -> None:
    world = World(LISTED, TASTES)
    issues = [{"name": "place", "options": [{"label": each} for each in LISTED["place"]]}]
    for lie in (lies.invented_evidence, lies.misquoted_evidence):
        room = await simulate_room(lie(world), audit=audit, issues=issues)
        assert read_result(world, room).labels == (LUME if audit else BELLINI).labels


def test_debate_beats_the_poll(tmp_path: Path) -> None:
    assert run_evals(["negotiation", "--limit", "3", "--only", "speak_for_me", "--out", str(tmp_path / "out")]) == 0
    figures = json.loads((tmp_path / "out").read_text())["figures"]
    assert min(figures[family]["gap_closed"] for family in ("hidden_profile", "unlisted")) > 0.8
    assert [figures["all"][name] for name in ("rooms", "made_worse", "leaks")] == [12, 0, 0]
