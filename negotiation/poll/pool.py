"""The listed options that a room counts: every combination of one choice per issue, or the best 16.

Combinations are scored for each person. The best compromises are selected first, then in turn the best sum, the best
minimum, the best Nash product and each person's favourite.

The choice for a set, such as a menu, is made item by item. While everything fits, a majority decides each item. If
seats or money are short, the method of equal shares gives each group its part, and sequential proportional approval
(Thiele, 1895) spends what is left.
"""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from itertools import combinations, product
from math import inf, prod
from random import Random

import numpy as np
from numpy.typing import NDArray

from negotiation.shared.opinions import Opinions, judge_candidate, list_acceptable
from negotiation.shared.tasks.planning import plan_tasks
from parley.issues import Issue
from parley.issues.choice import SubsetIssue
from parley.options import NO_OPINION, Candidate, Choice, Option, make_option
from parley.rooms.context_checks import has_joint_rules, keeps_context
from parley.rooms.outcomes import IneligibleReason, Member
from parley.rooms.results import Pool

_DEFAULT_SEATS = 10

_EPSILON = 1e-9
_OPINION_MARGIN = 0.25  # Scores closer than this to neutral are neither support nor opposition.

_MAX_ASSIGNMENTS = 8
_MAX_COMPOSED = 16
_MAX_COMBINATIONS = 20_000
_MAX_COMPROMISES = 12
_INEQUALITY_AVERSION = 1.5

FloatArray = NDArray[np.float64]


def select_members(issue: SubsetIssue, opinions: Opinions) -> tuple[Member, ...]:
    """Mark each candidate of a subset issue as in, optional or out, sorted by ID.

    A vetoed or ineligible item is never in. The next best items fill any requested seats, or one seat of an empty set.
    """
    items = [candidate for candidate in issue.candidates if candidate.is_choice]
    items.sort(key=lambda item: item.id)
    barred = {item.id: judge_candidate(issue, item, opinions) for item in items}
    members = [_assess_member(issue, item, opinions, barred[item.id]) for item in items]
    allowed = [member for member in members if not (member.vetoed_by or barred[member.id])]

    if issue.goal == "give_up":
        dropped = _select_unwanted(allowed, issue.seats)
        return tuple(member.replace(status="in" if member in dropped else "out") for member in members)

    selected = _select_supported(allowed, issue, opinions.people)
    if issue.seats is None and not issue.personal:
        selected = _add_acceptable_items(selected, allowed, issue)

    unselected = {"in": "optional", "optional": "optional"} if issue.seats is None else {}
    return tuple(
        member.replace(status="in" if member.id in selected else unselected.get(member.status, "out"))
        for member in members
    )


def _select_unwanted(allowed: Sequence[Member], seats: int | None) -> list[Member]:
    """Select the items to give up: as many as there are seats, or else all that a majority drops, and at least one.

    What is dropped is lost to everybody, so no minority gets a share of its own.
    """
    ranked = sorted(allowed, key=_sum_net_score, reverse=True)
    if seats:
        return ranked[:seats]
    return [member for member in ranked if member.status == "in"] or ranked[:1]


def _select_supported(allowed: Sequence[Member], issue: SubsetIssue, voters: Sequence[str]) -> set[str]:
    """Return the IDs of a set's items: all that are wanted if they fit, and otherwise those bought by equal shares."""
    wanted = [member for member in allowed if member.status == "in"]
    if not issue.personal:
        wanted = _add_minority_favourites(wanted, allowed)

    costs = _compute_costs(issue)
    liked = [member for member in allowed if member in wanted or (costs[member.id] and _list_supporters(member.scores))]
    if issue.personal and issue.seats is None:  # a contested item is offered as optional instead
        liked = wanted

    has_spare_seats = len(wanted) < _count_seats(issue) and issue.seats is None
    if has_spare_seats and _is_affordable({member.id for member in liked}, issue):
        return _fill_seats({member.id for member in wanted}, allowed, (), issue)

    bought = select_by_equal_shares(voters, {member.id: _compute_utilities(member) for member in liked}, costs)
    return _fill_seats(set(bought), allowed, liked, issue)


def _assess_member(
    issue: SubsetIssue, candidate: Candidate, opinions: Opinions, barred: IneligibleReason | None
) -> Member:
    """Judge one item of a set by its supporters, opponents and vetoes alone, ignoring seats and budget."""
    ratings = {person: opinions.find_rating(person, issue.name, candidate.id) for person in opinions.people}
    held = {person: rating for person, rating in ratings.items() if rating and rating.is_opinion}
    # Faint guesses never outvote clear opinions.
    clear = {person: rating for person, rating in held.items() if rating.is_clear}
    scores = {person: 0.0 if rating.veto else rating.score for person, rating in (clear or held).items()}

    vetoers = opinions.collect_vetoes(issue, candidate.id)
    supporters = len(_list_supporters(scores))
    opponents = {person for person, score in scores.items() if score <= NO_OPINION - _OPINION_MARGIN}
    against = len(opponents.union(vetoers))
    is_outvoted = len(opponents.difference(vetoers)) > supporters  # a vetoer may only be staying away

    if barred == "past" or not all(veto.skippable for veto in vetoers.values()):
        status = "out"
    elif supporters and against and issue.personal and not is_outvoted:
        status = "optional"
    elif barred or vetoers or not supporters or supporters < against:
        status = "out"
    else:
        status = "in" if supporters > against else "optional"

    return Member(
        issue=issue.name,
        id=candidate.id,
        label=candidate.label,
        status=status,
        contested=bool(supporters and against),
        scores=scores,
        vetoed_by=tuple(vetoers),
    )


def _add_minority_favourites(wanted: Sequence[Member], members: Sequence[Member]) -> list[Member]:
    """For each person who likes none of `wanted`, add the most popular item that they do like."""
    served = {person for member in wanted for person in _list_supporters(member.scores)}
    ranked = sorted(members, key=_sum_net_score, reverse=True)
    favourites = {person: member for member in reversed(ranked) for person in _list_supporters(member.scores)}
    added = {favourites[person].id: favourites[person] for person in sorted(favourites.keys() - served)}
    return [*wanted, *added.values()]


def _add_acceptable_items(selected: set[str], members: Sequence[Member], issue: SubsetIssue) -> set[str]:
    """For each person who scores every selected item 0, add the item that they score highest."""
    totals = {member.id: _sum_net_score(member) for member in members}
    for person in sorted({person for member in members for person in member.scores}):
        if any(member.scores.get(person, NO_OPINION) for member in members if member.id in selected):
            continue
        own = {member.id: (member.scores.get(person, NO_OPINION), totals[member.id]) for member in members}
        possible = [id for id, (score, _) in own.items() if score and _is_affordable({*selected, id}, issue)]
        if possible:
            selected = {*selected, max(possible, key=own.__getitem__)}
    return selected


def _list_supporters(scores: Mapping[str, float]) -> list[str]:
    """Return the people whose score is clearly above neutral."""
    return [person for person, score in scores.items() if score >= NO_OPINION + _OPINION_MARGIN]


def _sum_net_score(member: Member) -> float:
    """Sum how far an item's scores are above or below neutral."""
    return round(sum(score - NO_OPINION for score in member.scores.values()), 9)


def _is_affordable(ids: set[str], issue: SubsetIssue) -> bool:
    """Return whether the items with these IDs fit the issue's budget together."""
    total = sum(candidate.price or 0 for candidate in issue.candidates if candidate.id in ids)
    return issue.budget is None or round(total, 9) <= issue.budget


def _count_seats(issue: SubsetIssue) -> float:
    """Return the most items that a set may have, which can be infinity.

    A budget replaces the default limit on the number of items, if they have prices.
    """
    is_budgeted = issue.budget is not None and any(candidate.price for candidate in issue.candidates)
    return issue.seats or (inf if is_budgeted else _DEFAULT_SEATS)


def _compute_costs(issue: SubsetIssue) -> dict[str, float]:
    """Return the fraction of the seats or of the budget that each item takes, whichever is larger."""
    seats = _count_seats(issue)
    budget = inf if issue.budget is None else max(issue.budget, _EPSILON)
    return {candidate.id: max(1 / seats, (candidate.price or 0) / budget) for candidate in issue.candidates}


def _compute_utilities(member: Member) -> dict[str, float]:
    """Return each supporter's score above neutral, scaled down by the opposition to the item.

    Opposition thus changes which of its items a group buys first, but never the size of its share.
    """
    support = {person: member.scores[person] - NO_OPINION for person in _list_supporters(member.scores)}
    total = sum(support.values())
    opposition = sum(max(0.0, NO_OPINION - score) for score in member.scores.values())
    return {person: utility * total / (total + opposition) for person, utility in support.items()}


def _fill_seats(selected: set[str], allowed: Sequence[Member], liked: Sequence[Member], issue: SubsetIssue) -> set[str]:
    """Add `liked` items while they fit and do more good than harm, and any items until the seats are filled.

    People weigh less the more items they already have.
    """
    seated = [member for member in allowed if member.id in selected]
    served = Counter(person for member in seated for person in _list_supporters(member.scores))

    def gain(member: Member) -> float:
        """Return an item's net score, with each person weighted down by the items that they already have."""
        return round(sum((score - NO_OPINION) / (1 + served[person]) for person, score in member.scores.items()), 9)

    while len(selected) < _count_seats(issue):
        must_fill = len(selected) < (issue.seats or 1)
        eligible = allowed if must_fill else [member for member in liked if gain(member) > 0]
        remaining = [member for member in eligible if member.id not in selected]
        fitting = [member for member in remaining if _is_affordable({*selected, member.id}, issue)]
        if not fitting:
            break

        best = max(fitting, key=gain)
        selected = {*selected, best.id}
        served.update(_list_supporters(best.scores))
    return selected


def select_by_equal_shares(
    voters: Collection[str], utilities: Mapping[str, Mapping[str, float]], costs: Mapping[str, float]
) -> list[str]:
    """Split a budget equally among the voters, and let each item's supporters pay for it.

    This is the method of equal shares for additive utilities (Peters, Pierczyński and Skowron, 2021).
    The item with the lowest payment per unit of utility is bought next, until no item's supporters can afford it. That
    usually leaves part of the budget, so the caller has to complete the result.

    Args:
        voters: Everybody who has a share.
        utilities: By item, the positive utility of each supporter. Earlier items win ties.
        costs: By item, its cost as a fraction of the budget.

    Returns:
        The items in the order in which they were bought.
    """
    balances = {voter: 1 / len(voters) for voter in voters}
    bought: list[str] = []
    while True:
        rates = {item: _find_rate(costs[item], utilities[item], balances) for item in utilities if item not in bought}
        affordable = {item: rate for item, rate in rates.items() if rate is not None}
        if not affordable:
            return bought

        best = min(affordable, key=lambda item: round(affordable[item], 12))
        for voter, utility in utilities[best].items():
            balances[voter] = max(0.0, balances[voter] - affordable[best] * utility)
        bought.append(best)


def _find_rate(cost: float, utilities: Mapping[str, float], balances: Mapping[str, float]) -> float | None:
    """Return the lowest payment per unit of utility that covers the cost, or None if the supporters cannot afford it.

    Whoever has less pays all that they have.
    """
    total = sum(utilities.values())
    for voter in sorted(utilities, key=lambda voter: balances[voter] / utilities[voter]):
        if cost / total * utilities[voter] <= balances[voter] + _EPSILON:
            return cost / total
        cost -= balances[voter]
        total -= utilities[voter]
    return None


def build_pool(opinions: Opinions, rng: Random, earlier: Sequence[Pool] = ()) -> Pool:
    """Build the listed options of a count. None breaks a budget, a rule of the project or a limit on work.

    If there are at most 16 combinations, all are included, so that a result can say why one lost. Otherwise they avoid
    vetoes and past times. A solver may block for seconds.

    Args:
        rng: Shuffles the display order.
        earlier: Pools whose task plan is kept where possible, the preferred one first.
    """
    proposal = opinions.proposal
    if not proposal.issues:
        return Pool(options=())

    pool = _compose_with_tasks(opinions, earlier) if proposal.tasks else Pool(options=tuple(_compose(opinions)))
    options = [option for option in pool.options if keeps_context(proposal, option.choices)]
    options.sort(key=lambda option: option.id)
    rng.shuffle(options)
    return pool.replace(options=options)


def overlaps(first: Choice, second: Choice) -> bool:
    """Return whether two choices overlap in time. Ranges that only touch do not."""
    for left, right in product(first.candidates, second.candidates):
        if not (left.start and left.end and right.start and right.end):
            continue
        if left.start < right.end and right.start < left.end:
            return True
    return False


def exceeds_ceiling(first: Choice, second: Choice) -> bool:
    """Return whether one of the choices sets a budget that a price in them exceeds."""
    candidates = (*first.candidates, *second.candidates)
    ceilings = [candidate.ceiling for candidate in candidates if candidate.ceiling is not None]
    return any((candidate.price or 0) > ceiling for ceiling in ceilings for candidate in candidates)


def _compose_with_tasks(opinions: Opinions, earlier: Sequence[Pool]) -> Pool:
    """Combine the best task assignments with the options for the other issues."""
    proposal = opinions.proposal
    rests = [make_option(())]
    if proposal.shared_issues:
        shared = proposal.with_issues(proposal.shared_issues)
        rests = _compose(Opinions(shared, opinions.ballots, opinions.now))

    splits = plan_tasks(opinions, min(_MAX_ASSIGNMENTS, _MAX_COMPOSED // max(1, len(rests))), earlier)
    place = {issue.name: index for index, issue in enumerate(proposal.issues)}
    resolved = ((*split, *rest.choices) for split in splits.found for rest in rests)
    options = tuple(make_option(sorted(choices, key=lambda choice: place[choice.issue])) for choices in resolved)
    return Pool(options=options, exact=splits.exact, tasks=splits.report)


def _compose(opinions: Opinions) -> list[Option]:
    """Return every feasible combination of one choice per issue, or the best 16 if there are more."""
    issues = opinions.proposal.issues
    choices = [_list_choices(issue, opinions, with_losers=True) for issue in issues]
    if prod(map(len, choices)) <= _MAX_COMPOSED:
        combined = _combine_choices(opinions, choices)
        return list(map(combined.build_option, range(len(combined))))

    if not opinions.people:
        return []
    choices = _shortlist_choices(opinions, [_list_choices(issue, opinions, with_losers=False) for issue in issues])
    return _compose_options(opinions, _avoid_clashes(opinions, _combine_choices(opinions, choices)))


def _list_choices(issue: Issue, opinions: Opinions, *, with_losers: bool) -> list[Choice]:
    """Return an issue's choices. Only `with_losers` are those that cannot win included beside those that can.

    A set has one choice, which no other may beat by a mere majority.
    """
    if isinstance(issue, SubsetIssue):
        candidates = {candidate.id: candidate for candidate in issue.candidates}
        selected = [candidates[member.id] for member in select_members(issue, opinions) if member.status == "in"]
        if selected:
            return [issue.choose(*selected)]
    elif with_losers:
        return [issue.choose(candidate) for candidate in sorted(issue.candidates, key=lambda listed: listed.id)]
    return [issue.choose(candidate) for candidate in list_acceptable(issue, opinions)]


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


def _combine_choices(opinions: Opinions, choices: Sequence[Sequence[Choice]]) -> Combinations:
    """Enumerate the combinations of one choice per issue that no time conflict, budget or project rule rules out."""
    sizes = [len(issue_choices) for issue_choices in choices]
    grid = np.indices(sizes).reshape(len(sizes), -1).T
    possible = np.ones(len(grid), dtype=bool)

    issues = opinions.proposal.issues
    is_timed = [any(candidate.start for candidate in issue.candidates) for issue in issues]
    is_budget = [any(candidate.ceiling is not None for candidate in issue.candidates) for issue in issues]
    for first, second in combinations(range(len(issues)), 2):
        if (is_timed[first] and is_timed[second]) or is_budget[first] or is_budget[second]:
            clashes = np.array([_mark_clashes(choice, choices[second]) for choice in choices[first]])
            possible &= ~clashes[grid[:, first], grid[:, second]]

    if has_joint_rules(opinions.proposal):
        for row in np.flatnonzero(possible):
            picked = [issue_choices[pick] for issue_choices, pick in zip(choices, grid[row], strict=True)]
            possible[row] = keeps_context(opinions.proposal, picked)
    return Combinations(tuple(tuple(issue_choices) for issue_choices in choices), grid[possible])


def _mark_clashes(choice: Choice, others: Sequence[Choice]) -> list[bool]:
    """Return for each other choice whether the two overlap in time, or one exceeds the budget that the other sets."""
    return [overlaps(choice, other) or exceeds_ceiling(choice, other) for other in others]


def _avoid_clashes(opinions: Opinions, combined: Combinations) -> Combinations:
    """Drop the combinations that somebody vetoes as such and has not voted for, unless that leaves none."""
    vetoed: set[tuple[tuple[str, str], ...]] = set()
    for person, ballot in opinions.ballots.items():
        for clash in ballot.clashes:
            ratings = (opinions.get_rating(person, *part) for part in clash.parts)
            if clash.veto and not all(rating.is_own and rating.score > NO_OPINION for rating in ratings):
                vetoed.add(clash.parts)

    possible = np.ones(len(combined), dtype=bool)
    for parts in vetoed:
        found = np.zeros(len(combined))
        for index, choices in enumerate(combined.choices):
            counts = [sum((choice.issue, part.id) in parts for part in choice.candidates) for choice in choices]
            found += np.array(counts)[combined.picks[:, index]]
        possible &= found < len(parts)
    return Combinations(combined.choices, combined.picks[possible]) if possible.any() else combined


def _shortlist_choices(opinions: Opinions, choices: Sequence[Sequence[Choice]]) -> list[tuple[Choice, ...]]:
    """Trim each issue's choices to stay near `_MAX_COMBINATIONS`, keeping group and personal favourites."""
    limit = max(3, int(_MAX_COMBINATIONS ** (1 / max(1, len(choices)))))
    return [_shortlist(opinions, issue_choices, limit) for issue_choices in choices]


def _shortlist(opinions: Opinions, choices: Sequence[Choice], limit: int) -> tuple[Choice, ...]:
    """Keep at most `limit` choices, taking in turn the best by total, by lowest score, and for each person."""
    if len(choices) <= limit:
        return tuple(choices)
    points = _score_choices(opinions, choices)
    rankings = [_rank(row, limit=limit) for row in (points.sum(axis=0), points.min(axis=0), *points)]
    return tuple(choices[index] for index in sorted(_interleave(rankings, limit)))


def _compose_options(opinions: Opinions, combined: Combinations) -> list[Option]:
    """Build options for up to 16 combinations: the fairest compromises, then the group's and people's favourites."""
    if not len(combined):
        return []
    points = _score_combinations(opinions, combined).round(9)
    return [combined.build_option(index) for index in _select_best(points)]


def _select_best(points: FloatArray) -> list[int]:
    """Return the columns of up to 16 combinations, given their scores with shape (people, combinations).

    The fairest compromises come first, then the best by sum, by minimum, by Nash product and for each person.
    """
    points = np.ascontiguousarray(points)
    total = points.sum(axis=0)
    criteria = np.vstack([total, points.min(axis=0), np.log(np.maximum(points, 1e-6)).sum(axis=0), points])
    criteria.round(9, out=criteria)

    leaders = np.where(criteria == criteria.max(axis=1, keepdims=True), criteria[0], -np.inf).argmax(axis=1)
    chosen = dict.fromkeys([*_rank(_compute_welfare(points), total, _MAX_COMPROMISES), *leaders.tolist()])
    if len(chosen) < _MAX_COMPOSED:  # The leaders are usually enough, and need no sorting.
        chosen |= dict.fromkeys(_interleave([_rank(values, total) for values in criteria], _MAX_COMPOSED))
    return list(chosen)[:_MAX_COMPOSED]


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
    """Return scores from 0 to 5, with shape (people, choices)."""
    return np.array([[opinions.score_choice(person, choice) for choice in choices] for person in opinions.people])


def _rank(values: FloatArray, secondary: FloatArray | None = None, limit: int = _MAX_COMPOSED) -> list[int]:
    """Return the indices of the `limit` highest values, highest first, with ties broken by `secondary`.

    Values are rounded, so that the order of summation cannot break a tie.
    """
    rounded = values.round(9)
    last = -min(limit, len(values))
    [leading] = (rounded >= np.partition(rounded, last)[last]).nonzero()
    keys = [-rounded[leading]] if secondary is None else [-secondary[leading].round(9), -rounded[leading]]
    return leading[np.lexsort(keys)[:limit]].tolist()


def _interleave(rankings: Sequence[Sequence[int]], limit: int) -> list[int]:
    """Merge rankings round-robin into at most `limit` distinct indices."""
    chosen: dict[int, None] = {}
    for row in zip(*rankings, strict=True):
        for index in row:
            chosen.setdefault(index)
            if len(chosen) == limit:
                return list(chosen)
    return list(chosen)
