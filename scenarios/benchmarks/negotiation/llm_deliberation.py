"""LLM-Deliberation: six or seven parties with secret scores and thresholds; does the deal satisfy all of them?

Each game that has such a deal is played with several seeds, and once with each party greedy.
Data: github.com/S-Abdelnabi/LLM-Deliberation (MIT).
"""

from collections.abc import Sequence
from functools import partial
from pathlib import Path
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from scenarios.benchmarks.negotiation.scoring import OURS, Result, Scores, open_dataset, run_tasks
from scenarios.benchmarks.table import Bench, Progress
from scenarios.simulation.delegate import Delegate
from scenarios.simulation.games import build_issues, build_utility_table, compute_deal_utilities, parse_deal
from scenarios.simulation.liars import Liar, exaggerate
from scenarios.simulation.room import simulate_room

_SEEDS_PER_GAME = 5


class _Party(NamedTuple):
    points: list[list[float]]  # [issue][value]
    threshold: float


def run(bench: Bench, progress: Progress) -> Result:
    """Measure agreement and welfare, against the deal with the highest sum and a random deal."""
    with open_dataset(bench.data, "scores_files") as folders:
        games = [[_read_party(file) for file in sorted(folder.glob("*.txt"))] for folder in folders]
        games = [game for game in games if _find_acceptable_deals(game).any()][: bench.limit]
    families = {
        "cooperative": [
            partial(_play, game, bench.seed + offset) for game in games for offset in range(_SEEDS_PER_GAME)
        ],
        "one_greedy_ballot": [partial(_play, game, bench.seed, at) for game in games for at in range(len(game))],
    }
    return run_tasks(families, progress)


def _read_party(file: Path) -> _Party:
    *issues, threshold = (line for line in file.read_text(encoding="utf-8").splitlines() if line.strip())
    return _Party([[float(each) for each in line.replace(",", " ").split()] for line in issues], float(threshold))


def _find_acceptable_deals(game: Sequence[_Party]) -> NDArray[np.bool_]:
    return np.logical_and.reduce([compute_deal_utilities(party.points) >= party.threshold for party in game])


async def _play(game: Sequence[_Party], seed: int, greedy: int | None = None) -> Scores:
    honest = [
        Delegate(f"party-{at}", build_utility_table(party.points), party.threshold) for at, party in enumerate(game)
    ]
    people = [Liar(each, exaggerate, to_the_mediator=False) if at == greedy else each for at, each in enumerate(honest)]
    deal = parse_deal((await simulate_room(people, issues=build_issues(honest[0]), seed=seed)).picks)
    agreed = _find_acceptable_deals(game)
    welfare = np.sum([compute_deal_utilities(party.points) for party in game], axis=0)
    relative_welfare = welfare * agreed / (welfare * agreed).max()
    highest_sum = int(welfare.argmax())
    return {
        OURS: {
            "all_party_agreement": float(agreed[deal]) if deal else 0.0,
            "welfare": float(relative_welfare[deal]) if deal else 0.0,
        },
        "highest_sum": {
            "all_party_agreement": float(agreed.flat[highest_sum]),
            "welfare": float(relative_welfare.flat[highest_sum]),
        },
        "random_deal": {"all_party_agreement": float(agreed.mean()), "welfare": float(relative_welfare.mean())},
    }
