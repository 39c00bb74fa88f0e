"""Compose options for several issues from the participants' scores.

Every combination of shortlisted choices is scored for each person. The best compromises are selected first, then in
turn the best sum, the best minimum, the best Nash product and each person's favourite.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import combinations, product

import numpy as np
from numpy.typing import NDArray
from parley.moves import rules_out

from negotiation.options.opinions import Opinions, exceeds_ceiling, overlaps, share_attendee
from parley.context_checks import has_joint_rules, keeps_context
from parley.options import Choice, Option, make_option

MAX_COMPOSED = 16
MAX_COMBINATIONS = 20_000
_MAX_COMPROMISES = 12
_INEQUALITY_AVERSION = 1.5

FloatArray = NDArray[np.float64]


@dataclass(frozen=True)
class Combinations:
    """Feasible combinations. `picks[m, i]` is the index in `choices[i]` that combination m uses."""

    choices: tuple[tuple[Choice, ...], ...]
    picks: NDArray[np.int64]

    def __len__(self) -> int:
        return len(self.picks)

    def build_option(self, index: int) -> Option:
        """Build the option for the combination with this index."""
        return make_option(
            issue_choices[int(pick)] for issue_choices, pick in zip(self.choices, self.picks[index], strict=True)
        )


def combine_choices(opinions: Opinions, choices: Sequence[Sequence[Choice]]) -> Combinations:
    """Enumerate the combinations of one choice per issue that no time conflict, fact or budget rules out."""
    sizes = [len(issue_choices) for issue_choices in choices]
    grid = np.indices(sizes).reshape(len(sizes), -1).T
    possible = np.ones(len(grid), dtype=bool)
    issues = opinions.proposal.issues
    timed = [at for at, issue in enumerate(issues) if any(each.start for each in issue.candidates)]
    for i, j in combinations(timed, 2):
        if not share_attendee(issues[i], issues[j], opinions.proposal.participants):
            continue
        clash = np.array([[overlaps(one, other) for other in choices[j]] for one in choices[i]], dtype=bool)
        possible &= ~clash[grid[:, i], grid[:, j]]
    limits = [at for at, issue in enumerate(issues) if any(each.ceiling is not None for each in issue.candidates)]
    for i, j in product(limits, range(len(issues))):
        clash = np.array(
            [[i != j and exceeds_ceiling(one, other) for other in choices[j]] for one in choices[i]], dtype=bool
        )
        possible &= ~clash[grid[:, i], grid[:, j]]
    for claim, i, j in product(opinions.proposal.claims, range(len(issues)), range(len(issues))):
        if issues[i].name == claim.issue and i != j:
            named = np.array([any(x.id == claim.candidate for x in each.candidates) for each in choices[i]], dtype=bool)
            closed = np.array([rules_out(claim.fact, x.candidates, opinions.proposal) for x in choices[j]], dtype=bool)
            possible &= ~(named[grid[:, i]] & closed[grid[:, j]])
    if has_joint_rules(opinions.proposal):
        for row in np.flatnonzero(possible):
            possible[row] = keeps_context(opinions.proposal, [choices[i][at] for i, at in enumerate(grid[row])])
    return Combinations(tuple(tuple(issue_choices) for issue_choices in choices), grid[possible])


def shortlist_choices(opinions: Opinions, choices: Sequence[Sequence[Choice]]) -> list[tuple[Choice, ...]]:
    """Trim each issue's choices to stay near `MAX_COMBINATIONS`, keeping group and personal favourites."""
    limit = max(3, int(MAX_COMBINATIONS ** (1 / max(1, len(choices)))))
    return [_shortlist(opinions, issue_choices, limit) for issue_choices in choices]


def _shortlist(opinions: Opinions, choices: Sequence[Choice], limit: int) -> tuple[Choice, ...]:
    if len(choices) <= limit:
        return tuple(choices)
    points = _score_choices(opinions, choices)
    rankings = [_rank(row, limit=limit) for row in (points.sum(axis=0), points.min(axis=0), *points)]
    return tuple(choices[at] for at in sorted(_interleave(rankings, limit)))


def compose_options(opinions: Opinions, combined: Combinations) -> list[Option]:
    """Select up to 16 of the combinations."""
    if not len(combined):
        return []
    points = _score_combinations(opinions, combined).round(9)
    return [combined.build_option(at) for at in _select_best(points)]


def _select_best(points: FloatArray) -> list[int]:
    """Return the columns of up to 16 combinations, given their scores with shape (people, combinations)."""
    points = np.ascontiguousarray(points)
    total = points.sum(axis=0)
    criteria = np.vstack([total, points.min(axis=0), np.log(np.maximum(points, 1e-6)).sum(axis=0), points])
    criteria.round(9, out=criteria)
    leaders = np.where(criteria == criteria.max(axis=1, keepdims=True), criteria[0], -np.inf).argmax(axis=1)
    chosen = dict.fromkeys([*_rank(_compute_welfare(points), total, _MAX_COMPROMISES), *leaders.tolist()])
    if len(chosen) < MAX_COMPOSED:  # The leaders are usually enough, and need no sorting.
        chosen |= dict.fromkeys(_interleave([_rank(values, total) for values in criteria], MAX_COMPOSED))
    return list(chosen)[:MAX_COMPOSED]


def _compute_welfare(points: FloatArray) -> FloatArray:
    """Return Kolm-Pollak welfare over z-scores, which favours the worse off and ignores exaggeration."""
    centred = points - points.mean(axis=1, keepdims=True)
    deviations = np.sqrt(np.einsum("ij,ij->i", centred, centred) / points.shape[1])
    centred *= (-_INEQUALITY_AVERSION / np.maximum(deviations, 1e-6))[:, None]
    return -np.exp(centred, out=centred).sum(axis=0)


def _score_combinations(opinions: Opinions, combined: Combinations) -> FloatArray:
    """Return scores from 0 to 5, shape (people, combinations), using each person's issue weights."""
    whole = np.zeros((len(opinions.people), len(combined)))
    for i, (issue, issue_choices) in enumerate(zip(opinions.proposal.issues, combined.choices, strict=True)):
        weights = np.array([[opinions.get_weight(person, issue)] for person in opinions.people])
        whole += (weights * _score_choices(opinions, issue_choices))[:, combined.picks[:, i]]
    return whole


def _score_choices(opinions: Opinions, choices: Sequence[Choice]) -> FloatArray:
    return np.array([[opinions.score_choice(person, choice) for choice in choices] for person in opinions.people])


def _rank(values: FloatArray, secondary: FloatArray | None = None, limit: int = MAX_COMPOSED) -> list[int]:
    """Return the indices of the highest values, rounded so that summation order cannot break a tie."""
    rounded, last = values.round(9), -min(limit, len(values))
    [leading] = (rounded >= np.partition(rounded, last)[last]).nonzero()
    keys = [-rounded[leading]] if secondary is None else [-secondary[leading].round(9), -rounded[leading]]
    return leading[np.lexsort(keys)[:limit]].tolist()


def _interleave(rankings: Sequence[Sequence[int]], limit: int) -> list[int]:
    """Merge rankings round-robin into at most `limit` distinct indices."""
    chosen: dict[int, None] = {}
    for row in zip(*rankings, strict=True):
        for at in row:
            chosen.setdefault(at)
            if len(chosen) == limit:
                return list(chosen)
    return list(chosen)
