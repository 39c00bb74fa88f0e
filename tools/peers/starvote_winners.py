"""Random STAR elections with a tie in total score, and every winner that starvote's random tie-break allows.

In an environment with starvote==2.1.6:

    python tools/peers/starvote_winners.py [SEED [ELECTIONS]] > tests/unit/negotiation/starvote_winners.jsonl

Ties of three or more are left out. There starvote adds up preference votes, while the official protocol eliminates the
option that lost the most head-to-head contests.
"""

import json
import sys
from itertools import permutations
from random import Random

import starvote


def list_winners(ballots: list[str]) -> list[int]:
    """Return the indices of the options that win under some order of the tie-break. A ballot has a digit for each."""
    scores = [{str(option): int(mark) for option, mark in enumerate(ballot)} for ballot in ballots]
    orders = (starvote.predefined_permutation_tiebreaker(list(order)) for order in permutations(scores[0]))
    return sorted({int(starvote.star_voting(scores, tiebreaker=order)[0]) for order in orders})


def main(seed: int = 0, elections: int = 200) -> None:
    """Print random elections and their winners as JSON lines."""
    rng = Random(seed)
    while elections:
        options = rng.randint(2, 4)
        ballots = ["".join(rng.choices("012345", k=options)) for _ in range(rng.randint(2, 6))]
        totals = sorted(sum(map(int, marks)) for marks in zip(*ballots, strict=True))
        if totals.count(totals[-2]) == 2:
            print(json.dumps({"ballots": ballots, "winners": list_winners(ballots)}, separators=(",", ":")))
            elections -= 1


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))
