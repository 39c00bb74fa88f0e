"""Random budget elections and what pabutools' method of equal shares selects, without a completion.

pabutools is GPL, so it stays out of the lock. In an environment with pabutools==1.2.3 and pulp<3:

    python tools/peers/pabutools_equal_shares.py [SEED [ELECTIONS]] > tests/unit/negotiation/pabutools_selections.jsonl

A ballot has one digit per item: its utility to the voter.
"""

import json
import sys
from random import Random

from pabutools.election import Additive_Cardinal_Sat, CardinalBallot, CardinalProfile, Instance, Project
from pabutools.rules import method_of_equal_shares


def select_items(ballots: list[str], prices: list[int], budget: int) -> list[int]:
    """Return the indices of the selected items. The lower index wins a tie."""
    items = [Project(str(index), price) for index, price in enumerate(prices)]
    profile = CardinalProfile([CardinalBallot(dict(zip(items, map(int, row), strict=True))) for row in ballots])
    selected = method_of_equal_shares(Instance(items, budget_limit=budget), profile, sat_class=Additive_Cardinal_Sat)
    return sorted(int(item.name) for item in selected)


def main(seed: int = 0, elections: int = 200) -> None:
    """Print random elections and their results as JSON lines. In every fourth, all items cost the same."""
    rng = Random(seed)
    for number in range(elections):
        prices = [rng.randint(1, 40) if number % 4 else 1 for _ in range(rng.randint(3, 10))]
        budget = rng.randint(max(prices), sum(prices) - 1)
        ballots = ["".join(rng.choices("0000012345", k=len(prices))) for _ in range(rng.randint(2, 9))]
        election = {"ballots": ballots, "prices": prices, "budget": budget}
        print(json.dumps(election | {"selected": select_items(ballots, prices, budget)}, separators=(",", ":")))


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))
