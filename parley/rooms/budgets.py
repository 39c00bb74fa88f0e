"""Compare an option's costs with the budgets of its question and its project. A project's other rules are prose."""

from collections.abc import Mapping, Sequence
from decimal import Decimal

from parley.attributes import Price
from parley.context import ProjectBudget
from parley.options import Expense, Facts, Option
from parley.profile.money import find_least_amount, sum_recurring
from parley.rooms.question import RoomQuestion

_HIDDEN_BUDGET = "The project's budget"


def find_broken_budget(question: RoomQuestion, option: Option) -> str:
    """Return the text of a budget that an option's shared costs certainly exceed, or "".

    In a room that admits guests, the text gives neither the words nor the amount of a project's budget.
    """
    if question.budget and _sum_costs(option, question.budget, question.participants) > question.budget.amount:
        return ProjectBudget(limit=question.budget).describe()

    is_listed = option.keeps_plan or any(listed.id == option.id for listed in question.options)
    ends = question.project_context.ends if is_listed else option.ends  # A resolution ends only what it names.
    for budget in question.project_context.budgets:
        spent = sum(amount for line, amount in budget.spent.items() if line not in ends)
        added = _sum_costs(option, budget.limit, question.participants)
        if added and spent + added > budget.limit.amount:
            return _HIDDEN_BUDGET if question.admits_guests else budget.quote
    return ""


def measure_spending(lines: Mapping[str, Facts], limit: Price) -> dict[str, Decimal]:
    """Return by ID what the shared recurring costs of a plan's lines take of a limit per week, month or year."""
    spent = {}
    for id, facts in lines.items():
        prices = _list_shared_prices(facts.list_recurring_costs(), limit)
        if amount := sum_recurring(prices, limit.per):
            spent[id] = amount
    return spent


def _sum_costs(option: Option, limit: Price, people: Sequence[str]) -> Decimal:
    """Return the least that an option's shared costs add up to, in the unit of a limit."""
    total = Decimal(0)
    for price in _list_shared_prices(option.facts.costs, limit):
        total += find_least_amount(price, limit.per or "group", option.facts.meetings, len(people))
    return total


def _list_shared_prices(costs: Sequence[Expense], limit: Price) -> list[Price]:
    """Return the prices that everybody pays. Those in another currency than a limit's are left out."""
    return [cost.price for cost in costs if not cost.people and len({cost.price.currency, limit.currency} - {None}) < 2]
