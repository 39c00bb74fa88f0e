"""CaSiNo: two campers divide three packages each of food, water and firewood, in a room of the mode `bargain`.

A package is worth 5, 4 or 3 points by its owner's priority; walking away is worth 5. Only the priorities are used, not
the dialogue. Data: github.com/kushalchawla/CaSiNo (CC BY 4.0).
"""

import json
from functools import partial
from typing import Any, NamedTuple

from scenarios.benchmarks.negotiation.scoring import OURS, Result, Scores, open_dataset, run_tasks
from scenarios.benchmarks.table import Bench, Progress
from scenarios.simulation.delegate import Delegate
from scenarios.simulation.games import build_issues, build_utility_table, compute_deal_utilities, parse_deal
from scenarios.simulation.room import simulate_room

_POINTS_BY_PRIORITY = {"High": 5.0, "Medium": 4.0, "Low": 3.0}
_PACKAGES = 3
_NO_DEAL_POINTS = 5.0


class _Camper(NamedTuple):
    worth: list[float]  # points per package, items in alphabetical order
    human_score: float  # used only for the baseline


def run(bench: Bench, progress: Progress) -> Result:
    """Bargain over each dialogue's priorities, and compare points and Pareto optimality with the humans'."""
    with open_dataset(bench.data, "casino*.json") as files:
        dialogues = [each for file in files for each in json.loads(file.read_bytes())][: bench.limit]
        pairs = [[_parse_camper(each) for each in dialogue["participant_info"].values()] for dialogue in dialogues]
        plays = [partial(_play, one, other, bench.seed + at) for at, (one, other) in enumerate(pairs)]
    return run_tasks({"campsite": plays}, progress)


def _parse_camper(info: dict[str, Any]) -> _Camper:
    worth = {item: _POINTS_BY_PRIORITY[priority] for priority, item in info["value2issue"].items()}
    return _Camper([worth[item] for item in sorted(worth)], float(info["outcomes"]["points_scored"]))


async def _play(one: _Camper, other: _Camper, seed: int) -> Scores:
    """An issue's value is how many packages the first gets."""
    shares = range(_PACKAGES + 1)
    first = [[worth * share for share in shares] for worth in one.worth]
    second = [[worth * (_PACKAGES - share) for share in shares] for worth in other.worth]
    people = [
        Delegate("one", build_utility_table(first), _NO_DEAL_POINTS),
        Delegate("other", build_utility_table(second), _NO_DEAL_POINTS),
    ]
    simulation = await simulate_room(people, issues=build_issues(people[0]), mode="bargain", seed=seed)
    mine, theirs = compute_deal_utilities(first), compute_deal_utilities(second)

    def measure(a: float, b: float) -> dict[str, float]:
        dominated = ((mine >= a) & (theirs >= b) & (mine + theirs > a + b)).any()
        return {"pareto_share": float(not dominated), "joint_points": a + b, "points_of_the_worse_off": min(a, b)}

    deal = parse_deal(simulation.picks)
    ours = measure(float(mine[deal]), float(theirs[deal])) if deal else measure(_NO_DEAL_POINTS, _NO_DEAL_POINTS)
    kinds = [move.kind for move in simulation.moves]
    debate_metrics = {"accepted": float("accept" in kinds), "offers": float(kinds.count("offer"))}
    return {OURS: ours | debate_metrics, "humans": measure(one.human_score, other.human_score)}
