"""The pool of options that a room votes on: the twins' proposals and composed compromises."""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from itertools import combinations, product
from math import prod
from random import Random

import numpy as np
from numpy.typing import NDArray
from parley.moves import rules_out

from negotiation.options.amendments import is_available
from negotiation.options.compromises import keep_compromises
from negotiation.options.opinions import Opinions, exceeds_ceiling, overlaps, share_attendee
from negotiation.options.solvers import build_solver
from negotiation.options.tasks.planning import admits_split, plan_tasks
from parley.ballots import Ballot
from parley.context_checks import has_joint_rules, keeps_context
from parley.options import Choice, Option, make_option
from parley.proposals import Proposal
from parley.questions import Issue
from parley.rooms.pool import Pool

_MAX_ASSIGNMENTS = 8
_MAX_PROPOSALS = 24


def build_pool(
    proposal: Proposal,
    positions: Mapping[str, Ballot],
    rng: Random,
    packages: Sequence[Option] = (),
    now: datetime | None = None,
    previous: Pool | None = None,
) -> Pool:
    """Build the options for a vote: up to 24 that twins proposed, and up to 16 composed ones.

    If there are at most 16 combinations, all are included. Otherwise composed options avoid vetoes. A twin's proposal
    stays even if vetoed, so that the verdict can say why it lost. No option breaks a limit on hours or
    tasks. A solver may block for seconds.

    Args:
        proposal: The issues, all with candidates.
        positions: Positions by person ID. Their order does not affect the result.
        rng: Shuffles the display order.
        packages: Options that were put forward in the debate.
        now: Composed options avoid the times that have passed by then.
        previous: The last pool that had options, whose task plan is kept where possible.
    """
    proposal = keep_compromises(Opinions(proposal, positions, now))
    opinions = Opinions(proposal, positions, now)
    composed = _compose_with_tasks(opinions, positions, previous) if proposal.tasks else _compose(opinions)
    allowed = (option for option in _collect_proposals(proposal, positions) if admits_split(opinions, option.choices))
    proposed = _adapt_proposals(allowed, opinions)
    drafted = filter(None, (resolve_package(each, opinions) for each in packages))
    available = {each.id: each for each in [*drafted, *proposed, *composed.options] if is_available(each, proposal)}
    options = sorted(available.values(), key=lambda each: each.id)
    rng.shuffle(options)
    return composed.replace(options=options)


def resolve_package(option: Option, opinions: Opinions) -> Option | None:
    """Rebuild an option from the room's candidates, or return None if it is incomplete or breaks a rule."""
    proposal = keep_compromises(opinions)
    issues = {issue.name: issue for issue in proposal.issues}
    choices = _resolve_choices(option, issues)
    if choices is None or not (_is_feasible(choices, issues, proposal) and admits_split(opinions, choices)):
        return None
    admitted: list[Choice] = []
    for drafted, issue in zip(choices, proposal.issues, strict=True):
        choice = build_solver(issue, opinions).admit(drafted)
        if choice is None:
            return None
        admitted.append(choice)
    resolved = make_option(admitted)
    return resolved if is_available(resolved, proposal) else None


def _compose_with_tasks(opinions: Opinions, positions: Mapping[str, Ballot], previous: Pool | None) -> Pool:
    """Combine the best task assignments with the options for the other issues."""
    issues = opinions.proposal.issues
    rests = Pool(options=(make_option(()),))
    others = opinions.proposal.shared_issues
    if others:
        rests = _compose(Opinions(opinions.proposal.with_issues(others), positions, opinions.now))
    splits = plan_tasks(opinions, min(_MAX_ASSIGNMENTS, MAX_COMPOSED // max(1, len(rests.options))), previous)
    place = {issue.name: at for at, issue in enumerate(issues)}
    resolved = ((*split, *rest.choices) for split in splits.found for rest in rests.options)
    options = tuple(make_option(sorted(each, key=lambda choice: place[choice.issue])) for each in resolved)
    return Pool(options=options, exact=splits.exact, tasks=splits.report)


def _compose(opinions: Opinions) -> Pool:
    solvers = [build_solver(issue, opinions) for issue in opinions.proposal.issues]
    all_choices = [solver.list_votable() for solver in solvers]
    if prod(len(issue_choices) for issue_choices in all_choices) <= MAX_COMPOSED:
        combined = combine_choices(opinions, all_choices)
        return Pool(options=tuple(map(combined.build_option, range(len(combined)))))
    if not opinions.people:  # no positions to compose from
        return Pool(options=())
    choices = [solver.solve() for solver in solvers]
    shortlisted = combine_choices(opinions, shortlist_choices(opinions, choices))
    return Pool(options=tuple(compose_options(opinions, shortlisted)))


def _collect_proposals(proposal: Proposal, positions: Mapping[str, Ballot]) -> list[Option]:
    """Return the twins' feasible proposals, rebuilt from the room's own candidates.

    Only the most frequent ones are taken, so that the ballot does not grow with the room.
    """
    proposed = [option for person in sorted(positions) for option in positions[person].proposals]
    counts = dict(Counter(option.parts for option in proposed).most_common(_MAX_PROPOSALS))
    frequent = [option for option in proposed if option.parts in counts]
    issues = {issue.name: issue for issue in proposal.issues}
    return [
        make_option(resolved)
        for option in frequent
        if (resolved := _resolve_choices(option, issues)) is not None and _is_feasible(resolved, issues, proposal)
    ]


def _resolve_choices(option: Option, issues: Mapping[str, Issue]) -> tuple[Choice, ...] | None:
    """Look up an option's candidates by ID. Return None if an issue or a candidate does not match."""
    named = {choice.issue: [candidate.id for candidate in choice.candidates] for choice in option.choices}
    if set(named) != set(issues):
        return None
    resolved: list[Choice] = []
    for name in issues:
        given = {candidate.id: candidate for candidate in issues[name].candidates}
        if not named[name] or not set(named[name]) <= set(given):
            return None
        resolved.append(Choice(issue=name, candidates=tuple(given[each] for each in sorted(set(named[name])))))
    return tuple(resolved)


def _is_feasible(resolved: tuple[Choice, ...], issues: Mapping[str, Issue], proposal: Proposal) -> bool:
    return not any(
        exceeds_ceiling(one, other)
        or (overlaps(one, other) and share_attendee(issues[one.issue], issues[other.issue], proposal.participants))
        for one, other in combinations(resolved, 2)
    )


def _adapt_proposals(proposals: Iterable[Option], opinions: Opinions) -> list[Option]:
    """Keep twins' proposals from competing with a decisive solver. Only those stay that lose to a veto anyway."""
    solvers = [build_solver(issue, opinions) for issue in opinions.proposal.issues]
    adapted: list[Option] = []
    for option in proposals:
        parts = list(zip(solvers, option.choices, strict=True))
        decided = [(solver, choice) for solver, choice in parts if solver.is_decisive]
        if not decided or any(solver.list_vetoed(choice) for solver, choice in decided):
            adapted.append(make_option(solver.adapt(choice) for solver, choice in parts))
    return adapted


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
