"""DialOp's three tasks as rooms. Only their tables are used; the humans also had to communicate in text.

A score is (reward - worst) / (best - worst). Only the scorer reads the best and worst rewards.
Data and rules: github.com/jlin816/dialop (CDLA-Permissive-2.0).
"""

import json
from collections.abc import Awaitable, Callable, Mapping, Sequence
from datetime import datetime
from functools import partial
from itertools import permutations
from typing import Any, override

import numpy as np
from numpy.typing import NDArray

from negotiation.config import IssueRequest, OptionRequest
from negotiation.options.candidates import MAX_CANDIDATES
from parley.ballots import Stance, Veto
from scenarios.benchmarks.negotiation.scoring import OURS, Play, Result, Scores, open_dataset, run_tasks
from scenarios.benchmarks.table import Bench, Progress
from scenarios.simulation.delegate import Delegate
from scenarios.simulation.games import build_issues, build_utility_table, compute_deal_utilities, parse_deal
from scenarios.simulation.room import simulate_room

type Record = Mapping[str, Any]
"""A JSON object of the data set."""

type Task = Callable[[Record, int], Awaitable[float | None]]
"""Plays a game under a seed: its reward by DialOp's rules, None when the room decided nothing."""

_MILES_PER_DEGREE = 69
_STOPS = 3


def run(bench: Bench, progress: Progress) -> Result:
    """Play all three tasks, and compare the normalised scores with the humans'."""
    families: dict[str, list[Play]] = {}
    for name, task in {
        "mediation": play_mediation,
        "optimization": play_optimization,
        "itinerary": play_itinerary,
    }.items():
        with open_dataset(bench.data, f"{name}*.jsonl") as files:
            games = [json.loads(line) for file in files for line in file.read_bytes().splitlines() if line.strip()]
            families[name] = [
                partial(_play, task, game, game.pop("result"), bench.seed) for game in games[: bench.limit]
            ]
    return run_tasks(families, progress)


async def _play(task: Task, game: Record, result: Record, seed: int) -> Scores:
    reward = await task(game, seed)
    score = 0.0 if reward is None else (reward - result["worst"]) / (result["best"] - result["worst"])
    return {OURS: {"score": score}, "humans": {"score": float(result["norm"])}}


# --- mediation: two travellers, each with own flights, calendar and price sense, want to arrive close to each other


class _Traveller(Delegate):
    """Reports the cost of each meeting time relative to their best one."""

    @override
    def build_stance(self, option: str, points: float, max_points: float, veto: Veto | None) -> Stance:
        return super().build_stance(option, points, max_points, veto).model_copy(update={"cost": max_points - points})


async def play_mediation(game: Record, seed: int) -> float | None:
    """Pick a meeting time, then book each traveller's best flight. Return the reward; None without a deal."""
    players = game["player_data"][:2]
    arrivals = sorted({flight["end"] for player in players for flight in player["flights"]})
    times = arrivals[:: -(-len(arrivals) // MAX_CANDIDATES)]
    rewards = [_score_flights(player, times) for player in players]
    best = [each.max(axis=1) for each in rewards]
    people = [
        _Traveller(f"user-{at}", build_utility_table([(each - each.min()).tolist()])) for at, each in enumerate(best)
    ]
    if not (
        deal := parse_deal(
            (await simulate_room(people, issues=build_issues(people[0]), rule="least_cost", seed=seed)).picks
        )
    ):
        return None
    return _score_trip(
        players, [each["flights"][own[deal].argmax()] for each, own in zip(players, rewards, strict=True)]
    )


def _score_flights(player: Record, times: Sequence[str]) -> NDArray[np.float64]:
    """Return rewards of shape (times, flights). Waiting costs both travellers, so it counts twice."""
    hours = np.array([[_hours_apart(time, flight["end"]) for flight in player["flights"]] for time in times])
    return (
        np.array([_score_flight(player, each) for each in player["flights"]])
        - 2 * player["arrival_time_pref"] * hours / 3
    )


def _hours_apart(one: str, other: str) -> float:
    return abs((datetime.fromisoformat(one) - datetime.fromisoformat(other)).total_seconds()) / 3600


def _score_flight(player: Record, flight: Record) -> int:
    missed = (each for each in player["calendar"] if each["start"] < flight["end"] and flight["start"] < each["end"])
    saved = (player["mean_price"] - flight["price"]) / player["mean_price"]
    return int(player["price_pref"] * saved) - sum(each["importance"] for each in missed)


def _score_trip(players: Sequence[Record], flights: Sequence[Record]) -> float:
    apart = int(_hours_apart(flights[0]["end"], flights[1]["end"]))
    booked = zip(players, flights, strict=True)
    return sum(
        _score_flight(player, flight) - int(player["arrival_time_pref"] * apart / 3) for player, flight in booked
    )


# --- optimization: two chairs, each knowing some of the affinities on a scale of their own, give each reviewer a paper


async def play_optimization(game: Record, seed: int) -> float | None:
    """Assign one paper to each reviewer. Return the total affinity, or None without a valid matching."""
    table = np.array(game["table"], dtype=np.float64)  # [reviewer, paper]
    reviewers = [str(at) for at in range(len(table))]
    chairs = [_build_chair(f"chair-{n}", np.where(game[f"mask{n}"], table * game[f"scale{n}"], np.nan)) for n in (1, 2)]
    options, who = tuple(OptionRequest(id=each) for each in reviewers), tuple(each.person for each in chairs)
    papers = [IssueRequest(name=paper, options=options, attendees=who, hours=1) for paper in chairs[0].table]
    people = [*chairs, *(Delegate(each, {}) for each in reviewers)]
    simulation = await simulate_room(people, issues=papers, mode="assign", hours=dict.fromkeys(reviewers, 1), seed=seed)
    deal = parse_deal(simulation.picks)
    if deal is None or len(set(deal)) < len(deal):
        return None
    return float(sum(table[reviewer, paper] for paper, reviewer in enumerate(deal)))


def _build_chair(person: str, seen: NDArray[np.float64]) -> Delegate:
    """Scale visible affinities to the chair's best one. Hidden cells are neutral."""
    return Delegate(person, build_utility_table(np.nan_to_num(seen / np.nanmax(seen), nan=0.5).T.tolist()), scale=1.0)


# --- itinerary: a tourist with preferences, and an agent who knows the sights


class _Tourist(Delegate):
    """Judges a tour as a whole: distances and a budget do not add up by stop."""

    def __init__(self, rewards: NDArray[np.float64]) -> None:
        tours = np.array(list(permutations(range(len(rewards)), _STOPS))).T
        self._worth = np.zeros_like(rewards)
        self._worth[*tours] = rewards[*tours] - rewards.min()
        by_stop = [np.moveaxis(self._worth, stop, 0).max(axis=(1, 2)) / _STOPS for stop in range(_STOPS)]
        super().__init__("tourist", build_utility_table([each.tolist() for each in by_stop]))

    @override
    def sum_points(self, picks: Mapping[str, str]) -> float:
        return float(self._worth[parse_deal(picks)])

    @override
    def list_favourites(self) -> list[dict[str, str]]:
        tour = np.unravel_index(self._worth.argmax(), self._worth.shape)
        return [dict(zip(self.table, map(str, tour), strict=True))]


async def play_itinerary(game: Record, seed: int) -> float | None:
    """Choose a tour of three sights. Return its reward, or None without a valid tour.

    Only the tourist has preferences, so this shows no more than that the room keeps their best tour.
    """
    rewards = _score_tours(game["events"], game["preferences"])
    tourist = _Tourist(rewards)
    deal = parse_deal(
        (await simulate_room([tourist, Delegate("agent", {})], issues=build_issues(tourist), seed=seed)).picks
    )
    return float(rewards[deal]) if deal and len(set(deal)) == _STOPS else None


def _score_tours(sights: Sequence[Record], preferences: Sequence[Sequence[Any]]) -> NDArray[np.float64]:
    """Return the reward of every tour, indexed by its first, second and third sight."""
    return np.sum(
        [_score_preference(sights, kind, preference) for _, _, kind, preference in preferences],
        axis=0,
        dtype=np.float64,
    )


def _score_preference(sights: Sequence[Record], kind: str, preference: Record) -> NDArray[np.float64]:
    def sum_over_stops(of: Callable[[Record], float]) -> NDArray[np.float64]:
        return compute_deal_utilities([[of(sight) for sight in sights]] * _STOPS)

    weight = float(preference["weight"])
    match kind:
        case "FeaturePreference":
            bad, good = preference["value_sets"]
            signs = dict.fromkeys(good, 1.0) | dict.fromkeys(bad, -1.0)
            return weight * sum_over_stops(lambda sight: signs.get(sight["features"].get(preference["name"]), 0.0))
        case "PriceBudgetPreference":
            return np.where(sum_over_stops(lambda sight: sight["est_price"]) > preference["budget"], weight, 0.0)
        case "DistancePreference":
            places = np.array([sight["loc"] for sight in sights])
            legs = np.trunc(weight * (np.linalg.norm(places[:, None] - places, axis=2) * _MILES_PER_DEGREE).round(1))
            return legs[:, :, None] + legs[None]
        case "WantToGo" | "AtLeastOneEventType":
            met = sum_over_stops(
                lambda sight: (
                    sight["name"] in preference.get("event_set", ()) or sight["etype"] == preference.get("etype")
                )
            )
            return np.where(met > 0, weight, -weight * preference["penalize"])
        case _:
            raise ValueError(f"DialOp has no preference {kind}")
