"""Random ballots with ties and gaps, and their Schulze order by pref_voting: the oracle of our rankings.

In an environment with pref_voting==1.18.2:

    python tools/peers/pref_voting_orders.py [SEED [PROFILES]] > tests/unit/negotiation/pref_voting_orders.jsonl

A ballot has one digit per item, and higher is better; "-" is an item that the voter compares with no other.
"""

import json
import sys
from random import Random

from networkx import topological_generations
from pref_voting.margin_based_methods import beat_path_defeat
from pref_voting.profiles_with_ties import ProfileWithTies


def compute_tiers(ballots: list[str]) -> list[list[int]]:
    """Return the indices of the items that share each place, best first."""
    ranks = [{item: 10 - int(mark) for item, mark in enumerate(ballot) if mark != "-"} for ballot in ballots]
    profile = ProfileWithTies(ranks, candidates=list(range(len(ballots[0]))))
    return [sorted(tier) for tier in topological_generations(beat_path_defeat(profile))]


def main(seed: int = 0, profiles: int = 200) -> None:
    """Print random profiles and their orders as JSON lines."""
    rng = Random(seed)
    for _ in range(profiles):
        items, voters = rng.choice([2, 3, 4, 5, 6, 8, 12, 30]), rng.randint(1, 9)
        ballots = ["".join(rng.choices("--123456789", k=items)) for _ in range(voters)]
        print(json.dumps({"ballots": ballots, "tiers": compute_tiers(ballots)}, separators=(",", ":")))


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))
