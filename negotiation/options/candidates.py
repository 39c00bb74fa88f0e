"""Add what twins, people and the mediator have proposed to the issues of a question."""

from collections import Counter
from collections.abc import Iterable, Mapping
from itertools import chain

from parley.issues import Issue
from parley.issues.base import ListIssue
from parley.options import Candidate, Option
from parley.rooms.question import RoomQuestion
from parley.schedule import Interval


def fill_issues(
    asked: RoomQuestion, added: Iterable[Mapping[str, tuple[Candidate, ...]]], mediated: Option | None = None
) -> RoomQuestion:
    """Return the question with every candidate that is put to the vote.

    If too many are added, those with the most proposers are kept, then the highest ranked. Listed candidates over the
    budget and issues without candidates are dropped.

    Args:
        asked: The question as its organiser put it.
        added: For each proposer, in any order, their candidates by issue name, best first.
        mediated: The mediator's proposal. It lapses if an issue has come or gone, or a listed part of it has gone.
    """
    by_proposer = list(added)
    issues: list[Issue] = []
    for issue in asked.issues:
        if isinstance(issue, ListIssue):
            if any(issue.name in own for own in by_proposer) and _takes_additions(issue, asked):
                issue = issue.extend(_merge_candidates(issue, asked.timezone, by_proposer))
            if issue.budget is not None:
                issue = issue.with_candidates(filter(issue.is_affordable, issue.candidates))
        issues.append(issue)

    if mediated is None or _has_lapsed(mediated, issues):
        return asked.close(issues)
    filled = asked.close(_add_mediated(issue, mediated) for issue in issues)
    return filled.replace(mediated=resolve_option(mediated, filled))


def remove_mediated(proposal: RoomQuestion) -> RoomQuestion:
    """Return the question without the mediator's proposal, and without the issues that only it has filled."""
    if proposal.mediated is None:
        return proposal
    return proposal.close(issue.without_mediated() for issue in proposal.issues).replace(mediated=None)


def resolve_option(option: Option, proposal: RoomQuestion) -> Option | None:
    """Return an option with its parts as the question has them now, or None if one is missing."""
    choices = []
    for choice in option.choices:
        candidates = [proposal.find_candidate(choice.issue, candidate.id) for candidate in choice.candidates]
        if not all(candidates):
            return None
        choices.append(choice.replace(candidates=candidates))
    return option.replace(choices=choices)


def _takes_additions(issue: ListIssue, asked: RoomQuestion) -> bool:
    """Return whether proposed candidates may be added to an issue, as they always may to an open one.

    In a deadlock, twins may also add to a listed choice, unless its options are closed or it is the choice of a budget.
    """
    if issue.is_open(asked.rules):
        return True
    sets_budget = any(candidate.ceiling is not None for candidate in issue.candidates)
    return issue.takes_ideas and issue.is_swappable and not (asked.rules.options_closed or sets_budget)


def _has_lapsed(mediated: Option, issues: Iterable[Issue]) -> bool:
    """Return whether the mediator's proposal no longer fits: the issues differ, or a part of it is not on offer."""
    by_name = {issue.name: issue for issue in issues}
    if by_name.keys() != {choice.issue for choice in mediated.choices}:
        return True
    return not all(
        _is_offered(part, by_name[choice.issue]) for choice in mediated.choices for part in choice.candidates
    )


def _is_offered(part: Candidate, issue: Issue) -> bool:
    """Return whether a part of the mediator's proposal can still be chosen.

    An invented part needs a list from which something is taken. A listed one must still be there, at the same time.
    If the mediator has given it a time, the part is a copy, and so its price must not have been edited.
    """
    if part.listed_id:
        originals = (candidate for candidate in issue.candidates if candidate.id == part.listed_id)
        return any(listed.attributes.prices in ((), part.attributes.prices) for listed in originals)
    if part.is_mediated:
        return isinstance(issue, ListIssue) and issue.goal == "take"
    same = (candidate for candidate in issue.candidates if candidate.id == part.id)
    return any(candidate.timing == part.timing or not candidate.is_dated for candidate in same)


def _add_mediated(issue: Issue, mediated: Option) -> Issue:
    """Return the issue with the candidates that the mediator invented for it, with their time and price set."""
    if not isinstance(issue, ListIssue):
        return issue
    [choice] = (choice for choice in mediated.choices if choice.issue == issue.name)
    new = (_set_price(_set_time(part, issue), issue) for part in choice.candidates if part.is_mediated)
    return issue.with_candidates([*issue.candidates, *new])


def _set_time(new: Candidate, issue: ListIssue) -> Candidate:
    """Give an undated new candidate the time of the issue's occasion. It would otherwise escape every calendar."""
    if new.is_dated:
        return new
    if isinstance(issue.occasion, Interval):
        return new.replace(start=issue.occasion.start, end=issue.occasion.end)
    if issue.occasion:
        return new.with_attributes(recurrence=issue.occasion)

    listed = next((candidate for candidate in issue.candidates if candidate.is_dated), None)
    if listed and not issue.decides_time:
        return new.replace(start=listed.start, end=listed.end).with_attributes(recurrence=listed.series)
    return new


def _set_price(new: Candidate, issue: ListIssue) -> Candidate:
    """Give a new candidate the amount that counts against the budget, or its ceiling in a choice of budgets.

    A budget has no unit, so convert as for a listed price in the same unit. Failing that, the price is unknown.
    """
    if not new.attributes.prices:
        return new

    price = new.attributes.prices[0]
    if any(candidate.ceiling is not None for candidate in issue.candidates):
        return new.replace(ceiling=float(price.amount))

    priced = [
        (candidate.price, candidate.attributes.prices[0])
        for candidate in issue.candidates
        if candidate.price and candidate.attributes.prices
    ]
    for counted, listed in priced:
        has_same_unit = listed.per in (None, price.per or listed.per)
        has_same_currency = listed.currency in (None, price.currency or listed.currency)
        if has_same_unit and has_same_currency and listed.amount:
            return new.replace(price=round(counted * float(price.amount / listed.amount), 2))
    return new if priced else new.replace(price=float(price.amount))


def _merge_candidates(
    issue: ListIssue, timezone: str, added: Iterable[Mapping[str, tuple[Candidate, ...]]]
) -> tuple[Candidate, ...]:
    """Merge what was proposed for an issue, and return the best-backed candidates, sorted by ID.

    Those with the same ID or label count as one. The order of the proposers makes no difference.
    """
    proposed = [_normalise(issue, own.get(issue.name, ()), timezone) for own in added]
    by_id: dict[str, Candidate] = {}
    for candidate in sorted(chain(*proposed), key=lambda new: (new.id, len(new.label), new.label, str(new.start))):
        by_id.setdefault(candidate.id, candidate)
    by_label: dict[str, Candidate] = {}
    for candidate in by_id.values():
        by_label.setdefault(candidate.label.casefold(), candidate)

    backers: Counter[str] = Counter()
    rank_points: Counter[str] = Counter()
    for own in proposed:
        for place, candidate in enumerate(own):
            identity = by_label[by_id[candidate.id].label.casefold()].id
            backers[identity] += 1
            rank_points[identity] += 1000 * (len(own) - place) // len(own)

    ranked = sorted(by_label.values(), key=lambda new: (-backers[new.id], -rank_points[new.id], new.id))
    return tuple(sorted(ranked[: issue.max_proposed], key=lambda new: new.id))


def _normalise(issue: ListIssue, proposed: Iterable[Candidate], timezone: str) -> list[Candidate]:
    """Drop one proposer's duplicates, and whatever cannot answer the issue."""
    distinct = {candidate.id: candidate for candidate in proposed}
    normalised = (issue.normalise(candidate, timezone) for candidate in distinct.values())
    return list(filter(None, normalised))
