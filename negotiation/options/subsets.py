"""Decide a subset issue, such as a menu, item by item.

While everything fits, a majority decides each item. If seats or money are short, the method of equal shares gives each
group its part. Sequential proportional approval (Thiele, 1895) then spends what is left.
"""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from math import inf

from negotiation.options.opinions import Opinions, judge_candidate
from parley.options import NO_OPINION, Candidate
from parley.outcomes import IneligibleReason, Member
from parley.questions.subset import SubsetIssue

DEFAULT_SEATS = 10

_EPSILON = 1e-9
_OPINION_MARGIN = 0.25  # Scores closer than this to neutral are neither support nor opposition.


def select_members(issue: SubsetIssue, opinions: Opinions) -> tuple[Member, ...]:
    """Mark each candidate of a subset issue as in, optional or out, sorted by ID.

    A vetoed or ineligible item is never in. The next best items fill any requested seats, or one seat of an empty set.
    """
    items = sorted((each for each in issue.candidates if each.is_choice), key=lambda each: each.id)
    barred = {each.id: judge_candidate(issue, each, opinions) for each in items}
    members = [_assess_member(issue, each, opinions, barred[each.id]) for each in items]
    allowed = [each for each in members if not (each.vetoed_by or barred[each.id])]
    if issue.goal == "give_up":
        dropped = _select_unwanted(allowed, issue.seats)
        return tuple(each.replace(status="in" if each in dropped else "out") for each in members)
    selected = _select_supported(allowed, issue, opinions.people)
    if issue.seats is None and not issue.personal:
        selected = _add_acceptable_items(selected, allowed, issue)
    unselected = {"in": "optional", "optional": "optional"} if issue.seats is None else {}
    return tuple(
        each.replace(status="in" if each.id in selected else unselected.get(each.status, "out")) for each in members
    )


def _select_unwanted(allowed: Sequence[Member], seats: int | None) -> list[Member]:
    """What is dropped is lost to everybody, so no minority gets a share of its own."""
    ranked = sorted(allowed, key=_sum_net_score, reverse=True)
    if seats:
        return ranked[:seats]
    return [each for each in ranked if each.status == "in"] or ranked[:1]


def _select_supported(allowed: Sequence[Member], issue: SubsetIssue, voters: Sequence[str]) -> set[str]:
    wanted = [each for each in allowed if each.status == "in"]
    if not issue.personal:
        wanted = _add_minority_favourites(wanted, allowed)
    costs = _compute_costs(issue)
    liked = [each for each in allowed if each in wanted or (costs[each.id] and _list_supporters(each.scores))]
    if issue.personal and issue.seats is None:  # a contested item is offered as optional instead
        liked = wanted
    if len(wanted) < _count_seats(issue) and issue.seats is None and _is_affordable({each.id for each in liked}, issue):
        return _complete({each.id for each in wanted}, allowed, (), issue)
    bought = select_by_equal_shares(voters, {each.id: _compute_utilities(each) for each in liked}, costs)
    return _complete(set(bought), allowed, liked, issue)


def _assess_member(
    issue: SubsetIssue, candidate: Candidate, opinions: Opinions, barred: IneligibleReason | None
) -> Member:
    ratings = {person: opinions.find_rating(person, issue.name, candidate.id) for person in opinions.people}
    held = {person: each for person, each in ratings.items() if each and each.is_opinion}
    clear = {person: each for person, each in held.items() if each.is_clear}  # faint guesses never outvote these
    scores = {person: 0.0 if each.veto else each.score for person, each in (clear or held).items()}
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
    served = {person for each in wanted for person in _list_supporters(each.scores)}
    ranked = sorted(members, key=_sum_net_score, reverse=True)
    favourites = {person: each for each in reversed(ranked) for person in _list_supporters(each.scores)}
    added = {favourites[person].id: favourites[person] for person in sorted(favourites.keys() - served)}
    return [*wanted, *added.values()]


def _add_acceptable_items(selected: set[str], members: Sequence[Member], issue: SubsetIssue) -> set[str]:
    """For each person who scores every selected item 0, add the item that they score highest."""
    totals = {each.id: _sum_net_score(each) for each in members}
    for person in sorted({person for each in members for person in each.scores}):
        if any(each.scores.get(person, NO_OPINION) for each in members if each.id in selected):
            continue
        own = {each.id: (each.scores.get(person, NO_OPINION), totals[each.id]) for each in members}
        possible = [id for id, (score, _) in own.items() if score and _is_affordable({*selected, id}, issue)]
        if possible:
            selected = {*selected, max(possible, key=own.__getitem__)}
    return selected


def _list_supporters(scores: Mapping[str, float]) -> list[str]:
    return [person for person, score in scores.items() if score >= NO_OPINION + _OPINION_MARGIN]


def _sum_net_score(member: Member) -> float:
    return round(sum(score - NO_OPINION for score in member.scores.values()), 9)


def _is_affordable(ids: set[str], issue: SubsetIssue) -> bool:
    total = sum(each.price or 0 for each in issue.candidates if each.id in ids)
    return issue.budget is None or round(total, 9) <= issue.budget


def _count_seats(issue: SubsetIssue) -> float:
    """A budget replaces the default limit on the number of items, if they have prices."""
    is_budgeted = issue.budget is not None and any(each.price for each in issue.candidates)
    return issue.seats or (inf if is_budgeted else DEFAULT_SEATS)


def _compute_costs(issue: SubsetIssue) -> dict[str, float]:
    """Return the fraction of the seats or of the budget that each item takes, whichever is larger."""
    seats, budget = _count_seats(issue), inf if issue.budget is None else max(issue.budget, _EPSILON)
    return {each.id: max(1 / seats, (each.price or 0) / budget) for each in issue.candidates}


def _compute_utilities(member: Member) -> dict[str, float]:
    """Return each supporter's score above neutral, scaled down by the opposition to the item.

    Opposition thus changes which of its items a group buys first, but never the size of its share.
    """
    support = {person: member.scores[person] - NO_OPINION for person in _list_supporters(member.scores)}
    total, opposition = sum(support.values()), sum(max(0.0, NO_OPINION - each) for each in member.scores.values())
    return {person: each * total / (total + opposition) for person, each in support.items()}


def _complete(selected: set[str], allowed: Sequence[Member], liked: Sequence[Member], issue: SubsetIssue) -> set[str]:
    """Add `liked` items while they fit and do more good than harm, and any items until the seats are filled.

    People weigh less the more items they already have.
    """
    served = Counter(who for each in allowed if each.id in selected for who in _list_supporters(each.scores))

    def gain(member: Member) -> float:
        return round(sum((score - NO_OPINION) / (1 + served[who]) for who, score in member.scores.items()), 9)

    while len(selected) < _count_seats(issue):
        eligible = allowed if len(selected) < (issue.seats or 1) else [each for each in liked if gain(each) > 0]
        fitting = (each for each in eligible if each.id not in selected and _is_affordable({*selected, each.id}, issue))
        if (best := max(fitting, key=gain, default=None)) is None:
            break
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
    while rates := {
        item: rate
        for item in utilities
        if item not in bought and (rate := _find_rate(costs[item], utilities[item], balances)) is not None
    }:
        best = min(rates, key=lambda item: round(rates[item], 12))
        for voter, utility in utilities[best].items():
            balances[voter] = max(0.0, balances[voter] - rates[best] * utility)
        bought.append(best)
    return bought


def _find_rate(cost: float, utilities: Mapping[str, float], balances: Mapping[str, float]) -> float | None:
    """Return the lowest payment per unit of utility that covers the cost. Whoever has less pays all they have."""
    total = sum(utilities.values())
    for voter in sorted(utilities, key=lambda voter: balances[voter] / utilities[voter]):
        if cost / total * utilities[voter] <= balances[voter] + _EPSILON:
            return cost / total
        cost, total = cost - balances[voter], total - utilities[voter]
    return None
