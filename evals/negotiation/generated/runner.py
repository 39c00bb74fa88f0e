"""Play each generated world as a poll, as a debate and with a liar, and score the results by the truth."""

import asyncio
import json
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field
from statistics import fmean, stdev
from typing import TextIO

import numpy as np

from evals.bench import Bench
from evals.negotiation import scoring
from evals.negotiation.generated.lies import LIES
from evals.negotiation.generated.rooms import CONDITIONS, has_leak, play_condition, play_room
from scenarios.reporting import Figures, Progress, print_table
from scenarios.worlds.families import FAMILIES, generate_world
from scenarios.worlds.rooms import read_result
from scenarios.worlds.world import Result, World

ROOMS_PER_FAMILY = 60
PARTS = (*CONDITIONS, "lies")
_BASE = "speak_for_me"
_TOLERANCE = 1e-9


@dataclass
class WorldTrial:
    """One world with its `results` by solver or lie, and for each room whether it `leaked` and its `moves`."""

    family: str
    variant: str
    world: World
    results: dict[str, Result] = field(default_factory=dict)
    leaked: dict[str, bool] = field(default_factory=dict)
    moves: dict[str, list[str]] = field(default_factory=dict)

    def compute_welfare(self, solver: str) -> float:
        """Return a solver's Nash welfare as a share of the full-information optimum."""
        nash = self.world.compute_nash_welfare
        return nash(self.results[solver]) / nash(self.world.find_optimum())

    @property
    def is_solvable_deadlock(self) -> bool:
        """Whether the poll found nothing that suits everybody, although the optimum does."""
        world = self.world
        return not world.is_agreeable(self.results["poll"]) and world.is_agreeable(world.find_optimum())


def run(bench: Bench, progress: Progress) -> scoring.Result:
    """Return the figures of twins that speak freely by family, and the same for each other solver and the lies."""
    parts = bench.options["only"]
    trials = [
        WorldTrial(family, *generate_world(family, bench.options["split"], bench.seed, number))
        for family in FAMILIES
        for number in range(bench.limit or ROOMS_PER_FAMILY)
    ]
    progress.begin(len(trials))
    with asyncio.Runner() as runner:
        for trial in trials:
            runner.run(_play_trial(trial, parts))
            progress.step(trial.family)
    if details := bench.options["details"]:
        rows = (
            asdict(each) | {"welfare": {name: each.compute_welfare(name) for name in each.results}} for each in trials
        )
        details.write_text("".join(f"{json.dumps(row)}\n" for row in rows), encoding="utf-8")
    solvers = {each: summarise_solver(trials, each) for each in ("poll", _BASE, *parts) if each != "lies"}
    if "lies" in parts:
        solvers["lies"] = {lie.__name__: _summarise_lie(trials, lie.__name__) for lie in LIES}
    return solvers.pop(_BASE), solvers


async def _play_trial(trial: WorldTrial, parts: Sequence[str]) -> None:
    world = trial.world
    solvers = {"poll": _BASE, _BASE: _BASE} | {each: each for each in CONDITIONS if each in parts}
    for solver, condition in solvers.items():
        room = await play_condition(world, condition, "poll" if solver == "poll" else "deliberate")
        trial.results[solver], trial.leaked[solver] = read_result(world, room), has_leak(world, room, condition)
        trial.moves[solver] = [f"{move.speaker} {move.kind}: {move.text}" for move in room.moves]
    for lie in LIES if "lies" in parts else ():
        trial.results[lie.__name__] = read_result(world, await play_room(world, lie(world)))


def summarise_solver(trials: Sequence[WorldTrial], solver: str) -> scoring.Families:
    """Compare a solver with the poll in each family that it played, and in `all` rooms if it played them all."""
    groups = {family: [each for each in trials if each.family == family] for family in FAMILIES} | {"all": trials}
    return {
        name: _compare_with_poll(group, solver)
        for name, group in groups.items()
        if group and all(solver in each.results for each in group)
    }


def _compare_with_poll(trials: Sequence[WorldTrial], solver: str) -> Figures:
    poll, ours = (np.array([each.compute_welfare(name) for each in trials]) for name in ("poll", solver))
    agreed = [each.world.is_agreeable(each.results[solver]) for each in trials if each.is_solvable_deadlock]
    gap = float((1 - poll).sum())
    return {
        "rooms": len(trials),
        "nash": float(ours.mean()),
        "gap_closed": float((ours - poll).sum()) / gap if gap > _TOLERANCE else None,
        "made_worse": float((ours < poll - _TOLERANCE).mean()),
        "deadlocks": len(agreed),
        "resolved": fmean(agreed) if agreed else None,
        "leaks": sum(each.leaked[solver] for each in trials) if solver in trials[0].leaked else None,
    }


def _summarise_lie(trials: Sequence[WorldTrial], lie: str) -> Figures:
    def compute_utility(trial: WorldTrial, solver: str) -> float:
        return trial.world.compute_utility(trial.world.people[0], trial.results[solver])

    gains = [compute_utility(each, lie) - compute_utility(each, _BASE) for each in trials]
    return {
        "gain": fmean(gains),
        "standard_error": stdev(gains) / len(gains) ** 0.5,
        "gain_in_controls": fmean(gain for gain, each in zip(gains, trials, strict=True) if each.family == "control"),
        "pays_in": fmean(gain > _TOLERANCE for gain in gains),
        "change_of_nash": fmean(each.compute_welfare(lie) - each.compute_welfare(_BASE) for each in trials),
    }


def print_results(
    title: str, result: tuple[Mapping[str, Figures], Mapping[str, Mapping[str, Figures]]], stream: TextIO
) -> None:
    """Print one table of the solvers and one of the lies."""
    solvers = dict(result[1])
    lies = solvers.pop("lies", {})
    scoring.print_results(f"{title} (parley: every twin speaks for its person)", (result[0], solvers), stream)
    if lies:
        print_table("A liar's gain in true utility (0-1)", {name: {"": each} for name, each in lies.items()}, stream)
