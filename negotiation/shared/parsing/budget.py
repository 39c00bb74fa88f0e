"""Price a question's candidates in the unit of its budget."""

from negotiation.shared.parsing.interface import ParsedQuestion
from parley.attributes import Price
from parley.issues import Issue
from parley.issues.base import ListIssue
from parley.options import Candidate


def mark_as_budget(issue: Issue) -> Issue:
    """Make each option of "What may it cost: €35 or €60?" a ceiling on the other issues' prices."""
    if not all(candidate.attributes.prices for candidate in issue.candidates):
        return issue
    limits = (option.replace(ceiling=float(option.attributes.prices[0].amount)) for option in issue.candidates)
    return issue.with_candidates(limits)


def apply_budget(parsed: ParsedQuestion, group_size: int) -> ParsedQuestion:
    """Set `ListIssue.budget` and `Candidate.price`, both in the unit of the budget.

    A stated budget is added to `unused` unless every possible result keeps it. That happens if a price is missing or
    in another currency, if nothing is cheap enough, or if several issues can exceed the budget together.

    Args:
        group_size: The number of people, used to convert between prices per person and per group.
    """
    candidates = [candidate for issue in parsed.issues for candidate in issue.candidates]
    ceilings = [candidate.attributes.prices[0] for candidate in candidates if candidate.ceiling]
    limit = parsed.budget.limit if parsed.budget else max(ceilings, key=lambda price: price.amount, default=None)
    if limit is None:
        return parsed

    issues = tuple(_price_issue(issue, limit, group_size) for issue in parsed.issues)
    unused = parsed.unused
    if parsed.budget and not _is_guaranteed(issues, limit, group_size):
        unused = (*unused, parsed.budget.quote)
    return parsed.replace(issues=issues, unused=unused)


def _price_issue(issue: Issue, limit: Price, group_size: int) -> Issue:
    """Set a list's budget and its candidates' prices, unless none has a comparable price or all are too dear."""
    if not isinstance(issue, ListIssue):
        return issue

    priced = tuple(option.replace(price=_get_cost(option, limit, group_size)) for option in issue.candidates)
    is_unpriced = all(option.price is None for option in priced)
    is_too_dear = all((option.price or 0) > float(limit.amount) for option in priced)
    if is_unpriced or is_too_dear:
        return issue
    return issue.replace(candidates=priced, budget=float(limit.amount))


def _is_guaranteed(issues: tuple[Issue, ...], limit: Price, group_size: int) -> bool:
    """Return whether every result keeps the budget: prices are known, and the dearest allowed options fit together."""
    highest: list[float] = []
    for issue in issues:
        options = issue.list_subjects()
        if any(option.attributes.prices for option in options):
            costs = [_get_cost(option, limit, group_size) for option in options]
            affordable = [cost for cost in costs if cost is not None and cost <= float(limit.amount)]
            if None in costs or not affordable:
                return False
            highest.append(max(affordable))
    return bool(highest) and sum(highest) <= float(limit.amount)


def _get_cost(candidate: Candidate, limit: Price, group_size: int) -> float | None:
    """Return a candidate's highest price in the unit of the limit. A missing currency or unit matches any.

    Return None if no price is comparable, one is disputed, or the candidate is itself a budget.
    """
    if candidate.ceiling is not None:
        return None
    if any(price.disputed for price in candidate.attributes.prices):
        return None

    prices = [
        price
        for price in candidate.attributes.prices
        if price.currency == limit.currency or None in (price.currency, limit.currency)
    ]
    in_same_unit = [price for price in prices if price.per == limit.per]
    costs = (_convert(price, limit, group_size) for price in in_same_unit or prices)
    return max((cost for cost in costs if cost is not None), default=None)


def _convert(price: Price, limit: Price, group_size: int) -> float | None:
    """Return a price's amount in the unit of the limit, or None if the units cannot be compared."""
    match price.per, limit.per:
        case "person", "group":
            return float(price.amount * group_size)
        case "group", "person":
            return float(price.amount / group_size)
        case _:
            return float(price.amount) if price.per == limit.per or None in (price.per, limit.per) else None
