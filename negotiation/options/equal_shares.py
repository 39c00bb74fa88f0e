"""The method of equal shares for additive utilities (Peters, Pierczyński and Skowron, 2021)."""

from collections.abc import Collection, Mapping

_TOLERANCE = 1e-9


def select_by_equal_shares(
    voters: Collection[str], utilities: Mapping[str, Mapping[str, float]], costs: Mapping[str, float]
) -> list[str]:
    """Split a budget equally among the voters, and let each item's supporters pay for it.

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
        if cost / total * utilities[voter] <= balances[voter] + _TOLERANCE:
            return cost / total
        cost, total = cost - balances[voter], total - utilities[voter]
    return None
