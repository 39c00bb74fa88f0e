"""Compare an option's costs with the budgets of its question and its project. A project's other rules are prose."""

from collections.abc import Sequence
from decimal import Decimal

from parley.attributes import Price
from parley.context import ProjectBudget
from parley.options import Option
from parley.profile.money import find_least_amount
from parley.rooms.question import RoomQuestion

_HIDDEN_BUDGET = "The project's budget"


def find_broken_budget(question: RoomQuestion, option: Option) -> str:
    """Return the text of a budget that an option's shared costs certainly exceed, or "".

    In a room that admits guests, the text gives neither the words nor the amount of a project's budget.
    """
    if question.budget and _exceeds(option, question.budget, question.participants):
        return ProjectBudget(limit=question.budget).describe()
    for budget in question.project_context.budgets:
        if _exceeds(option, budget.limit, question.participants):
            return _HIDDEN_BUDGET if question.admits_guests else budget.quote
    return ""


def _exceeds(option: Option, limit: Price, people: Sequence[str]) -> bool:
    """Return whether the least that everybody's costs add up to is over a limit. Other currencies are left out."""
    total = Decimal(0)
    for cost in option.facts.costs:
        is_comparable = len({cost.price.currency, limit.currency} - {None}) < 2
        if is_comparable and not cost.people:
            total += find_least_amount(cost.price, limit.per or "group", option.facts.meetings, len(people))
    return total > limit.amount
