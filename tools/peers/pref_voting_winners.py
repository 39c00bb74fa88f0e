"""Random profiles with ties and truncation, and their winners by pref_voting: the oracle of our tallies.

pref_voting brings numba and OR-Tools, so it stays out of the lock. In an environment with pref_voting==1.18.2:

    python tools/peers/pref_voting_winners.py [SEED [PROFILES]] > tests/unit/negotiation/pref_voting_winners.jsonl

A ballot has one digit per option; "-" is an option left out, which ranks below all others and scores 0.
"""

import json
import sys
from random import Random

from pref_voting.grade_methods import approval, star
from pref_voting.grade_profiles import GradeProfile
from pref_voting.margin_based_methods import beat_path
from pref_voting.profiles_with_ties import ProfileWithTies
from pref_voting.scoring_methods import borda_for_profile_with_ties


def compute_winners(ballots: list[str]) -> dict[str, object]:
    """Return the ballots together with the winning option indices under each voting rule."""
    options = list(range(len(ballots[0])))
    marked = [{option: int(mark) for option, mark in enumerate(ballot) if mark != "-"} for ballot in ballots]
    ranked = ProfileWithTies([{option: 6 - mark for option, mark in row.items()} for row in marked], candidates=options)
    ranked.use_extended_strict_preference()
    graded = GradeProfile([{option: row.get(option, 0) for option in options} for row in marked], list(range(6)))
    approved = GradeProfile([{option: int(row.get(option, 0) >= 3) for option in options} for row in marked], [0, 1])
    complete = ProfileWithTies([{option: 6 - row.get(option, 0) for option in options} for row in marked])
    firsts = {option: round(votes, 9) for option, votes in complete.tops_scores(score_type="split").items()}
    return {
        "ballots": ballots,
        "star": star(graded),
        "schulze": beat_path(ranked),
        "approval": approval(approved),
        "plurality": [option for option in options if firsts[option] == max(firsts.values())],
        "borda": borda_for_profile_with_ties(ranked),
    }


def main(seed: int = 0, profiles: int = 400) -> None:
    """Print random profiles and their winners as JSON lines."""
    rng = Random(seed)
    for _ in range(profiles):
        options = rng.randint(2, 7)
        voters = rng.randint(1, 9)
        ballots = ["".join(rng.choices("--12345", k=options)) for _ in range(voters)]
        print(json.dumps(compute_winners(ballots), separators=(",", ":")))


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))
