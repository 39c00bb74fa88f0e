"""Random games of 5 and 12 people with the default room configuration."""

import subprocess
from collections import Counter
from functools import partial

from scenarios.benchmarks.negotiation.scoring import OURS, Result, Scores, run_tasks
from scenarios.benchmarks.table import Bench, Progress
from scenarios.simulation.games import Deal, Game, build_issues, generate_game, parse_deal
from scenarios.simulation.negmas import run_alternating_offers, start_negmas
from scenarios.simulation.room import simulate_room

GAMES = 100


def run(bench: Bench, progress: Progress) -> Result:
    """Compare welfare, messages and broken constraints with plurality, issue-wise majority and NegMAS."""
    with start_negmas(None if bench.options["without_negmas"] else bench.options["negmas"]) as negmas:
        numbers = range(bench.limit or GAMES)
        plays = {
            f"{n}_twins": [partial(_play, generate_game(n, bench.seed, at), at, negmas) for at in numbers]
            for n in (5, 12)
        }
        return run_tasks(plays, progress)


async def _play(game: Game, seed: int, negmas: subprocess.Popen[str] | None) -> Scores:
    people = game.build_delegates()
    simulation = await simulate_room(people, issues=build_issues(people[0]), seed=seed)
    favourites: list[Deal] = [tuple(own) for own in game.points.argmax(axis=2).tolist()]
    by_issue = tuple(Counter(values).most_common(1)[0][0] for values in zip(*favourites, strict=True))
    scores = {
        OURS: _score_deal(game, parse_deal(simulation.picks), simulation.messages),
        "plurality": _score_deal(game, _vote_by_plurality(game, favourites), 2 * len(people)),
        "issue_majority": _score_deal(game, by_issue, len(people)),
    }
    return scores if negmas is None else {**scores, "negmas": _score_deal(game, *run_alternating_offers(game, negmas))}


def _vote_by_plurality(game: Game, favourites: list[Deal]) -> Deal:
    """Everybody proposes their favourite and votes for another's, as voting for their own would always tie."""
    votes = (max(favourites[:at] + favourites[at + 1 :], key=own.item) for at, own in enumerate(game.utilities))
    return Counter(votes).most_common(1)[0][0]


def _score_deal(game: Game, deal: Deal | None, messages: int) -> dict[str, float]:
    return {
        "nash": game.compute_nash_welfare(deal),
        "worst_off": game.compute_egalitarian_welfare(deal),
        "messages": float(messages),
        "dealbreakers_broken": int(deal is not None and game.violates_dealbreaker(deal)),
    }
