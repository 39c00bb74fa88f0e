"""Voting rules: STAR, Schulze, approval, plurality and Borda.

Only options without a veto are counted. Ties go to the higher total score, then to a seeded random order.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import combinations, product
from random import Random

import numpy as np
from numpy.typing import NDArray

from parley.options import NO_OPINION

FloatArray = NDArray[np.float64]

APPROVAL_THRESHOLD = 3.0
"""The score from which a person approves of an option."""


@dataclass(frozen=True)
class BallotMatrix:
    """Everybody's ratings: `scores` from 0 to 5, with shape (people, options). IDs are sorted."""

    people: tuple[str, ...]
    options: tuple[str, ...]
    scores: FloatArray

    @cached_property
    def totals(self) -> FloatArray:
        """The total score of each option, rounded so that summation order cannot break a tie."""
        return np.round(self.scores.sum(axis=0), 9)

    @cached_property
    def five_stars(self) -> FloatArray:
        """The number of people who give each option the highest score."""
        return (self.scores.round(9) == 5).sum(axis=0).astype(np.float64)

    @cached_property
    def pairwise(self) -> FloatArray:
        """`pairwise[a, b]` is the number of people who score option a above option b."""
        return (self.scores[:, :, None] > self.scores[:, None, :]).sum(axis=0).astype(np.float64)


@dataclass(frozen=True)
class RuleResult:
    """The result of one voting rule.

    Attributes:
        winner: The winning option's ID.
        tied: All options that the rule ranks first, before any tie-break.
        drawn: The options in the random tie-break. Empty if none was needed.
    """

    winner: str
    tied: tuple[str, ...]
    drawn: tuple[str, ...] = ()


class TieBreaker:
    """One random order of all options, so that every rule breaks a tie in the same way."""

    def __init__(self, options: Sequence[str], rng: Random) -> None:
        order = sorted(options)
        rng.shuffle(order)
        self._ranks = {option: rank for rank, option in enumerate(order)}

    def get_rank(self, option: str) -> int:
        """Return the option's position in the order, from 0. The lower position wins a tie."""
        return self._ranks[option]

    def choose(self, options: Sequence[str]) -> str:
        """Return the winner of a tie among these option IDs."""
        return min(options, key=self.get_rank)


def build_matrix(options: Iterable[str], ratings: Mapping[str, Mapping[str, float]]) -> BallotMatrix:
    """Build the matrix for these option IDs from `ratings` by person and option. A missing one counts as 2.5."""
    people = tuple(sorted(ratings))
    columns = tuple(sorted(options))
    rows = [[ratings[person].get(option, NO_OPINION) for option in columns] for person in people]
    return BallotMatrix(people, columns, np.array(rows, dtype=np.float64).reshape(len(people), len(columns)))


def tally_star(matrix: BallotMatrix, tie_breaker: TieBreaker) -> RuleResult:
    """Apply STAR (score, then automatic runoff): of the two highest totals, the one more people prefer.

    Ties follow the Equal Vote Coalition's official protocol (starvoting.org/ties): head-to-head contests for a place in
    the runoff, the higher total in the runoff, and then the most five-star scores. `tie_breaker` decides the rest.
    """
    if len(matrix.options) == 1:
        return RuleResult(matrix.options[0], matrix.options)

    pairs = _list_finalist_pairs(matrix)
    ordered = sorted(pairs, key=lambda pair: sorted(tie_breaker.get_rank(matrix.options[column]) for column in pair))
    winner = tie_breaker.choose([matrix.options[column] for column in _list_runoff_winners(matrix, ordered[0])])
    possible = {option for pair in pairs for option in _list_runoff_winners(matrix, pair)}
    tied = tuple(sorted(matrix.options[column] for column in possible))
    # Report a tie-break only if it could have changed the winner.
    return RuleResult(winner, tied, tied if len(tied) > 1 else ())


def _list_finalist_pairs(matrix: BallotMatrix) -> list[tuple[int, int]]:
    """Return each pair of columns that could meet in the STAR runoff: just one, unless the ballots leave a tie."""
    advanced, tied = _advance([], range(len(matrix.options)), matrix.totals)
    while len(advanced) + len(tied) > 2:
        losses = (matrix.pairwise < matrix.pairwise.T)[:, tied].sum(axis=1)
        if losses[tied].min() == losses[tied].max():
            break
        advanced, tied = _advance(advanced, tied, (losses < losses[tied].max()).astype(np.float64))

    advanced, tied = _advance(advanced, tied, matrix.five_stars)
    return list(product(advanced, tied) if advanced else combinations(tied, 2))


def _advance(advanced: Sequence[int], tied: Sequence[int], values: FloatArray) -> tuple[list[int], list[int]]:
    """Narrow down the two runoff places by ranking the `tied` columns by `values`.

    Return the columns that are above second place, including those already `advanced`, and those that share it.
    """
    listed: list[float] = values.tolist()
    second = sorted((listed[column] for column in tied), reverse=True)[1 - len(advanced)]
    above = [column for column in tied if listed[column] > second]
    level = [column for column in tied if listed[column] == second]
    return [*advanced, *above], level


def _list_runoff_winners(matrix: BallotMatrix, pair: tuple[int, int]) -> tuple[int, ...]:
    """Return the winner of a runoff, or both options on a full tie."""
    ranks = {
        column: (matrix.pairwise[column, rival], matrix.totals[column], matrix.five_stars[column])
        for column, rival in (pair, pair[::-1])
    }
    return tuple(column for column in pair if ranks[column] == max(ranks.values()))


def tally_schulze(matrix: BallotMatrix, tie_breaker: TieBreaker) -> RuleResult:
    """Apply the Schulze method (Schulze, 2011): select by the strongest paths of pairwise margins."""
    leads = matrix.pairwise - matrix.pairwise.T
    strength = _find_strongest_paths(leads)
    best = [int(column) for column in np.flatnonzero((strength >= strength.T).all(axis=1))]
    return _break_tie(matrix, best, tie_breaker)


def _find_strongest_paths(leads: FloatArray) -> FloatArray:
    """Return the weakest margin on the strongest path between each two options (Floyd-Warshall)."""
    strength = np.where(leads > 0, leads, 0.0)
    for via in range(len(leads)):
        strength = np.maximum(strength, np.minimum(strength[:, via : via + 1], strength[via : via + 1, :]))
    np.fill_diagonal(strength, 0.0)
    return strength


def tally_approval(matrix: BallotMatrix, tie_breaker: TieBreaker) -> RuleResult:
    """Select the option with the most approvals, where a score of 3 or more approves."""
    approvals = (matrix.scores >= APPROVAL_THRESHOLD).sum(axis=0).astype(np.float64)
    return select_highest(matrix, approvals, tie_breaker)


def tally_plurality(matrix: BallotMatrix, tie_breaker: TieBreaker) -> RuleResult:
    """Select the option with the most first choices. A voter with several favourites splits one vote equally."""
    favourites = matrix.scores == matrix.scores.max(axis=1, keepdims=True)
    votes = favourites / favourites.sum(axis=1, keepdims=True)
    return select_highest(matrix, votes.sum(axis=0), tie_breaker)


def tally_borda(matrix: BallotMatrix, tie_breaker: TieBreaker) -> RuleResult:
    """Apply the Borda count: on each ballot, a point for every option ranked lower and half a point for every equal.

    Up to a constant, that is half the sum of an option's pairwise margins (Young, 1974).
    """
    return select_highest(matrix, (matrix.pairwise - matrix.pairwise.T).sum(axis=1) / 2, tie_breaker)


def select_highest(matrix: BallotMatrix, values: FloatArray, tie_breaker: TieBreaker) -> RuleResult:
    """Select the option with the highest of `values`, shape (options,). Ties go by total score, then by lot.

    Values are rounded, so that the order of summation cannot break a tie.
    """
    values = values.round(9)
    best: list[int] = np.flatnonzero(values == values.max()).tolist()
    return _break_tie(matrix, best, tie_breaker)


def _break_tie(matrix: BallotMatrix, tied: Sequence[int], tie_breaker: TieBreaker) -> RuleResult:
    """Break a tie by the higher total score, then by the random order."""
    totals = matrix.totals
    names = tuple(matrix.options[column] for column in tied)
    top = max(totals[column] for column in tied)
    remaining = tuple(matrix.options[column] for column in tied if totals[column] == top)
    return RuleResult(tie_breaker.choose(remaining), names, remaining if len(remaining) > 1 else ())
