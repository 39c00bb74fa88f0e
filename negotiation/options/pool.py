"""The listed options that a room counts: every combination of one choice per issue, or the best 16.

Combinations are scored for each person. The best compromises are selected first, then in turn the best sum, the best
minimum, the best Nash product and each person's favourite.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import combinations, product
from math import prod
from random import Random

import numpy as np
from numpy.typing import NDArray

from negotiation.options.opinions import Opinions, list_acceptable
from negotiation.options.subsets import select_members
from negotiation.options.tasks.planning import plan_tasks
from parley.context_checks import has_joint_rules, keeps_context
from parley.options import NO_OPINION, Choice, Option, make_option
from parley.questions import Issue
from parley.questions.subset import SubsetIssue
from parley.rooms.pool import Pool

_MAX_ASSIGNMENTS = 8
MAX_COMPOSED = 16
MAX_COMBINATIONS = 20_000
_MAX_COMPROMISES = 12
_INEQUALITY_AVERSION = 1.5

FloatArray = NDArray[np.float64]


def build_pool(opinions: Opinions, rng: Random, earlier: Sequence[Pool] = ()) -> Pool:
    """Build the listed options of a count. None breaks a budget, a rule of the project or a limit on work.

    If there are at most 16 combinations, all are included, so that a result can say why one lost. Otherwise they avoid
    vetoes and past times. A solver may block for seconds.

    Args:
        opinions: On a question without the mediator's candidates.
        rng: Shuffles the display order.
        earlier: Pools whose task plan is kept where possible, the preferred one first.
    """
    proposal = opinions.proposal
    if not proposal.issues:
        return Pool(options=())
    pool = _compose_with_tasks(opinions, earlier) if proposal.tasks else Pool(options=tuple(_compose(opinions)))
    options = sorted((each for each in pool.options if keeps_context(proposal, each.choices)), key=lambda each: each.id)
    rng.shuffle(options)
    return pool.replace(options=options)


def overlaps(one: Choice, other: Choice) -> bool:
    """Return whether two choices overlap in time. Ranges that only touch do not."""
    pairs = product(one.candidates, other.candidates)
    return any(a.start < b.end and b.start < a.end for a, b in pairs if a.start and a.end and b.start and b.end)


def exceeds_ceiling(one: Choice, other: Choice) -> bool:
    """Return whether one of the choices sets a budget that a price in them exceeds."""
    both = (*one.candidates, *other.candidates)
    return any((each.price or 0) > limit.ceiling for limit in both if limit.ceiling is not None for each in both)


def _compose_with_tasks(opinions: Opinions, earlier: Sequence[Pool]) -> Pool:
    """Combine the best task assignments with the options for the other issues."""
    proposal, rests = opinions.proposal, [make_option(())]
    if proposal.shared_issues:
        shared = proposal.with_issues(proposal.shared_issues)
        rests = _compose(Opinions(shared, opinions.ballots, opinions.now, opinions.unrated))
    splits = plan_tasks(opinions, min(_MAX_ASSIGNMENTS, MAX_COMPOSED // max(1, len(rests))), earlier)
    place = {issue.name: at for at, issue in enumerate(proposal.issues)}
    resolved = ((*split, *rest.choices) for split in splits.found for rest in rests)
    options = tuple(make_option(sorted(each, key=lambda choice: place[choice.issue])) for each in resolved)
    return Pool(options=options, exact=splits.exact, tasks=splits.report)


def _compose(opinions: Opinions) -> list[Option]:
    issues = opinions.proposal.issues
    choices = [_list_choices(issue, opinions, with_losers=True) for issue in issues]
    if prod(map(len, choices)) <= MAX_COMPOSED:
        combined = combine_choices(opinions, choices)
        return list(map(combined.build_option, range(len(combined))))
    if not opinions.people:
        return []
    choices = shortlist_choices(opinions, [_list_choices(issue, opinions, with_losers=False) for issue in issues])
    return compose_options(opinions, _avoid_clashes(opinions, combine_choices(opinions, choices)))


def _list_choices(issue: Issue, opinions: Opinions, *, with_losers: bool) -> list[Choice]:
    """A set has one choice, which no other may beat by a mere majority."""
    if isinstance(issue, SubsetIssue):
        candidates = {each.id: each for each in issue.candidates}
        selected = [candidates[each.id] for each in select_members(issue, opinions) if each.status == "in"]
        if selected:
            return [issue.choose(*selected)]
    elif with_losers:
        return [issue.choose(each) for each in sorted(issue.candidates, key=lambda each: each.id)]
    return [issue.choose(each) for each in list_acceptable(issue, opinions)]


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
    """Enumerate the combinations of one choice per issue that no time conflict, budget or project rule rules out."""
    sizes = [len(issue_choices) for issue_choices in choices]
    grid = np.indices(sizes).reshape(len(sizes), -1).T
    possible = np.ones(len(grid), dtype=bool)
    issues = opinions.proposal.issues
    is_timed = [any(each.start for each in issue.candidates) for issue in issues]
    is_budget = [any(each.ceiling is not None for each in issue.candidates) for issue in issues]
    for i, j in combinations(range(len(issues)), 2):
        if (is_timed[i] and is_timed[j]) or is_budget[i] or is_budget[j]:
            clash = np.array([[overlaps(a, b) or exceeds_ceiling(a, b) for b in choices[j]] for a in choices[i]])
            possible &= ~clash[grid[:, i], grid[:, j]]
    if has_joint_rules(opinions.proposal):
        for row in np.flatnonzero(possible):
            possible[row] = keeps_context(opinions.proposal, [choices[i][at] for i, at in enumerate(grid[row])])
    return Combinations(tuple(tuple(issue_choices) for issue_choices in choices), grid[possible])


def _avoid_clashes(opinions: Opinions, combined: Combinations) -> Combinations:
    """Drop the combinations that somebody vetoes as such and has not voted for, unless that leaves none."""
    vetoed = set[tuple[tuple[str, str], ...]]()
    for person, ballot in opinions.ballots.items():
        for clash in ballot.clashes:
            ratings = (opinions.get_rating(person, *part) for part in clash.parts)
            if clash.veto and not all(each.is_own and each.score > NO_OPINION for each in ratings):
                vetoed.add(clash.parts)
    possible = np.ones(len(combined), dtype=bool)
    for parts in vetoed:
        found = np.zeros(len(combined))
        for at, choices in enumerate(combined.choices):
            counts = [sum((choice.issue, each.id) in parts for each in choice.candidates) for choice in choices]
            found += np.array(counts)[combined.picks[:, at]]
        possible &= found < len(parts)
    return Combinations(combined.choices, combined.picks[possible]) if possible.any() else combined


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
