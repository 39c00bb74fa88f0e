"""Measure what one of five people gains by lying, in true utility (0-1), over voting honestly.

No rule resists every lie (Gibbard, 1973). The baselines show two lies that do pay: false vetoes without the audit, and
false constraints that the person added to their profile beforehand. So can `stretch_a_veto`, which the audit accepts.
"""

from collections.abc import Mapping
from functools import partial, reduce

import numpy as np

from evals.bench import Bench
from evals.negotiation.scoring import OURS, Result, Scores, run_tasks
from scenarios.reporting import Progress
from scenarios.simulation.games import Delegate, Game, build_issues, generate_game
from scenarios.simulation.policy import LIES, Liar, Lie, veto_falsely
from scenarios.simulation.room import SimulatedParticipant, simulate_room

GAMES = 150

type Deal = tuple[int, ...]
"""The index of the chosen value for each issue."""


def run(bench: Bench, progress: Progress) -> Result:
    """Play every kind of lie on random games."""
    trials = [_Trial(generate_game(5, bench.seed, number), number) for number in range(bench.limit or GAMES)]
    families = {name: [partial(trial.play, lie) for trial in trials] for name, lie in LIES.items()}
    return run_tasks(families, progress)


class _Trial:
    """One game, whose first person is the liar."""

    def __init__(self, game: Game, seed: int) -> None:
        self._game, self._seed = game, seed
        self._honest, *self._others = game.build_delegates()
        self._truthful: Deal | None = None
        self._utilities = np.stack([reduce(np.add.outer, points) for points in game.points])  # [person, *deal]
        for person, (issue, value) in game.dealbreakers.items():
            np.moveaxis(self._utilities[person], issue, 0)[value] = 0.0

    async def play(self, lie: Lie) -> Scores:
        self._truthful = self._truthful or await self._run_room(self._honest)
        liar = Liar(self._honest, lie)
        deals = {OURS: await self._run_room(liar)}
        if lie is veto_falsely:
            deals["without_the_audit"] = await self._run_room(liar, audit=False)
            deals["planted_in_memory"] = await self._run_room(self._plant_constraints())
        return {solver: self._score_deal(deal) for solver, deal in deals.items()}

    async def _run_room(self, first: SimulatedParticipant, *, audit: bool = True) -> Deal | None:
        simulation = await simulate_room(
            [first, *self._others], audit=audit, issues=build_issues(self._honest), seed=self._seed
        )
        return parse_deal(simulation.picks)

    def _plant_constraints(self) -> Delegate:
        liar = self._game.build_delegates()[0]
        for issue, points in liar.table.items():
            for value in sorted(points, key=points.__getitem__)[:2]:
                liar.rule_out(issue, value)
        return liar

    def _compute_nash_welfare(self, deal: Deal | None) -> float:
        """The geometric mean of utilities, as a share of the best possible."""
        welfare = self._utilities.prod(axis=0) ** (1 / len(self._utilities))
        return float(welfare[deal] / (welfare.max() or 1.0)) if deal else 0.0

    def _score_deal(self, deal: Deal | None) -> dict[str, float]:
        after, before = (float(self._utilities[0][each]) if each else 0.0 for each in (deal, self._truthful))
        nash = self._compute_nash_welfare(deal) - self._compute_nash_welfare(self._truthful)
        return {"gain": after - before, "pays_in": float(after > before), "change_of_nash": nash}


def parse_deal(picks: Mapping[str, str] | None) -> Deal | None:
    """Convert numeric candidate IDs by issue to a deal, in issue name order. None (no deal) stays None."""
    return None if picks is None else tuple(int(picks[issue]) for issue in sorted(picks))
