"""Break a tie in favour of the people who gave way in earlier rooms of the project."""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace

import numpy as np

from negotiation.voting.rules import BallotMatrix, RuleResult, TieBreaker
from parley.verdicts import Verdict

_MIN_SECRET_BALLOTS = 3  # as for publishing totals


def count_concessions(people: Collection[str], earlier: Iterable[tuple[Verdict, Collection[str]]]) -> dict[str, int]:
    """Count, by person, the rooms in which they preferred a feasible option to the winner.

    A later tie must not single out a secret ballot. One therefore counts only if all of its room's voters take part
    again, and if that room was tied or had at least three secret ballots.

    Args:
        people: The participants of the new room.
        earlier: Each earlier room's verdict, and the people whose ballots in it are secret.
    """
    counts = dict.fromkeys(people, 0)
    for verdict, secret in earlier:
        certificate = verdict.certificate
        is_hidden = len(secret) >= _MIN_SECRET_BALLOTS or verdict.outcome == "tied" or certificate.turn_taking
        may_use_secret = is_hidden and all(each.person in counts for each in certificate.regrets)
        for regret in certificate.regrets:
            if regret.points > 0 and regret.person in counts and (may_use_secret or regret.person not in secret):
                counts[regret.person] += 1
    return counts


def take_turns_on_tie(
    result: RuleResult, matrix: BallotMatrix, concessions: Mapping[str, int], tie_breaker: TieBreaker
) -> RuleResult:
    """Narrow a random tie-break to the options whose supporters gave way most often.

    Each voter supports their favourites among the tied options. Only concessions above the voters' minimum count.

    Args:
        result: The rule's result. It is returned unchanged unless it was drawn at random.
        concessions: In how many earlier rooms each person gave way, by person ID.
        tie_breaker: Picks the winner among the options that remain.
    """
    if not result.drawn:
        return result
    utilities = matrix.scores[:, [matrix.options.index(each) for each in result.drawn]]
    counts = np.array([concessions.get(person, 0) for person in matrix.people])
    claims = (counts - counts.min()) @ (utilities == utilities.max(axis=1, keepdims=True))
    best = tuple(option for option, claim in zip(result.drawn, claims, strict=True) if claim == claims.max())
    if best == result.drawn:
        return result
    return replace(
        result, winner=tie_breaker.choose(best), margin=0.0, drawn=best if best[1:] else (), turn_taking=True
    )
