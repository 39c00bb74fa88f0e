"""Compare the group's budget with the typed prices of its options."""

from negotiation.parsing.interface import ParsedQuestion
from parley.attributes import Price
from parley.options import Candidate
from parley.questions import Issue
from parley.questions.base import ListIssue


def mark_as_budget(issue: Issue) -> Issue:
    """Make each option of "What may it cost: €35 or €60?" a ceiling on the other issues' prices."""
    if not all(each.attributes.prices for each in issue.candidates):
        return issue
    limits = (each.replace(ceiling=float(each.attributes.prices[0].amount)) for each in issue.candidates)
    return issue.with_candidates(limits)


def apply_budget(parsed: ParsedQuestion, group_size: int) -> ParsedQuestion:
    """Set `ListIssue.budget` and `Candidate.price`, both in the unit of the budget.

    A stated budget is added to `unused` unless every possible result keeps it. That happens if a price is missing or
    in another currency, if nothing is cheap enough, or if several issues can exceed the budget together.

    Args:
        group_size: The number of people, used to convert between prices per person and per group.
    """
    ceilings = [each.attributes.prices[0] for issue in parsed.issues for each in issue.candidates if each.ceiling]
    limit = parsed.budget.limit if parsed.budget else max(ceilings, key=lambda price: price.amount, default=None)
    if limit is None:
        return parsed
    issues = tuple(_price_issue(issue, limit, group_size) for issue in parsed.issues)
    unused = parsed.unused
    if parsed.budget and not _is_guaranteed(issues, limit, group_size):
        unused = (*unused, parsed.budget.quote)
    return parsed.replace(issues=issues, unused=unused)


def _price_issue(issue: Issue, limit: Price, group_size: int) -> Issue:
    if not isinstance(issue, ListIssue):
        return issue
    priced = tuple(each.replace(price=_get_cost(each, limit, group_size)) for each in issue.candidates)
    if all(each.price is None for each in priced) or all((each.price or 0) > float(limit.amount) for each in priced):
        return issue
    return issue.replace(candidates=priced, budget=float(limit.amount))


def _is_guaranteed(issues: tuple[Issue, ...], limit: Price, group_size: int) -> bool:
    highest: list[float] = []
    for issue in issues:
        options = issue.list_subjects()
        if any(each.attributes.prices for each in options):
            costs = [_get_cost(each, limit, group_size) for each in options]
            affordable = [cost for cost in costs if cost is not None and cost <= float(limit.amount)]
            if None in costs or not affordable:
                return False
            highest.append(max(affordable))
    return bool(highest) and sum(highest) <= float(limit.amount)


def _get_cost(candidate: Candidate, limit: Price, group_size: int) -> float | None:
    """Return the highest comparable price. A missing currency or unit is taken to be the other side's."""
    if candidate.ceiling is not None:
        return None
    if any(price.disputed for price in candidate.attributes.prices):
        return None
    prices = [
        price
        for price in candidate.attributes.prices
        if price.currency == limit.currency or None in (price.currency, limit.currency)
    ]
    costs = (_convert(price, limit, group_size) for price in [p for p in prices if p.per == limit.per] or prices)
    return max((cost for cost in costs if cost is not None), default=None)


def _convert(price: Price, limit: Price, group_size: int) -> float | None:
    match price.per, limit.per:
        case "person", "group":
            return float(price.amount * group_size)
        case "group", "person":
            return float(price.amount / group_size)
        case _:
            return float(price.amount) if price.per == limit.per or None in (price.per, limit.per) else None
