"""Compare an option's costs with the budgets of its question and its project. A project's other rules are prose.

A budget for a period or in total also counts the costs that the plan has.
"""

from collections.abc import Iterator, Mapping, Sequence
from copy import replace
from datetime import date, timedelta
from decimal import Decimal

from parley.attributes import PAID_ONCE, Price, PriceUnit
from parley.context import BudgetPeriod, CitedBudget
from parley.options import Expense, Facts, Meeting, Option, join_facts
from parley.profile.money import find_least_amount, sum_recurring
from parley.rooms.outcomes import PendingCheck
from parley.rooms.question import RoomQuestion

_HIDDEN_BUDGET = "The project's budget"
_LENGTHS: dict[PriceUnit | None, timedelta] = {
    "week": timedelta(weeks=1),
    "month": timedelta(days=365 / 12),
    "year": timedelta(days=365),
}


def find_broken_budget(question: RoomQuestion, option: Option, beside: Sequence[Option] = ()) -> str:
    """Return the text of a budget that an option's costs certainly exceed, with those adopted `beside` it, or "".

    In a room that admits guests, the text gives neither the words nor the amount of a project's budget.
    """
    people = len(question.participants)
    facts = join_facts([other.facts for other in (*beside, option)]) if beside else option.facts
    if question.budget and _sum_shared(facts, question.budget, people) > question.budget.amount:
        return f"Budget: at most {question.budget.description}"

    is_listed = option.keeps_plan or any(listed.id == option.id for listed in question.options)
    ends = question.project_context.ends if is_listed else option.ends  # A resolution ends only what it names.
    for budget in question.project_context.budgets:
        payers = {*list_payers(facts, budget.limit), *budget.of_payers}
        bills = [(budget.of_payers.get(payer, budget), make_bill(facts, payer)) for payer in ("", *payers)]
        if any(amount > budget.limit.amount for bill in bills for amount in _list_totals(*bill, people, ends)):
            return _HIDDEN_BUDGET if question.admits_guests else budget.quote
    return ""


def list_unchecked(question: RoomQuestion, options: Sequence[Option]) -> list[PendingCheck]:
    """Return what keeps a result provisional if these options have a cost that a budget cannot count."""
    limits = [question.budget, *(budget.limit for budget in question.project_context.budgets)]
    costs = [cost for option in options for cost in option.facts.costs if cost.price.amount]
    is_checked = all(_is_comparable(cost, limit) for limit in limits if limit for cost in costs)
    return [] if is_checked else [PendingCheck(kind="currency")]


def list_payers(facts: Facts, limit: Price) -> list[str]:
    """Return who is named to pay a cost, if a limit is per person."""
    return [person for cost in facts.costs for person in cost.people if limit.per not in (None, "group")]


def make_bill(facts: Facts, payer: str) -> Facts:
    """Return some facts as if everybody paid what this payer does. For "", they stay as they are."""
    return replace(facts, costs=[replace(cost, people=()) if payer in cost.people else cost for cost in facts.costs])


def _list_totals(budget: CitedBudget, facts: Facts, people: int, ends: Sequence[str]) -> Iterator[Decimal]:
    """Yield what would be spent in each period to which these facts add a cost, once the lines `ends` have gone."""
    if budget.period == "decision":
        yield _sum_shared(facts, budget.limit, people)
        return

    def add_up(amounts: Mapping[str, Decimal]) -> Decimal:
        return sum((amount for line, amount in amounts.items() if line not in ends), Decimal(0))

    each_time, once = measure_costs(budget, facts, people)
    own = begin_period(budget.period, date_cost(facts.meetings, min(budget.spent_in, default=date.min)))
    for first_day in {own, *budget.spent_in}:
        if added := each_time + (once if first_day == own else 0):
            yield added + add_up(budget.spent) + add_up(budget.spent_in.get(first_day, {}))


def measure_costs(
    budget: CitedBudget, facts: Facts, people: int, age: timedelta = timedelta()
) -> tuple[Decimal, Decimal]:
    """Return the least that some costs take of a budget in every period, and what they take once.

    Args:
        people: How many share them.
        age: For how long they have held. Of a total, a recurring cost takes the payments that have been due.
    """
    unit = budget.limit.per or "group"
    unit = unit if unit in PAID_ONCE else "person"
    each_time = once = Decimal(0)
    for cost in facts.costs:
        if not _is_comparable(cost, budget.limit) or (cost.people and unit != "group"):
            continue
        price = cost.price
        payers = len(cost.people) or people
        if price.per not in _LENGTHS:
            once += find_least_amount(price, unit, facts.meetings, payers)
        elif budget.period == "total":
            once += price.amount * (1 + age // _LENGTHS[price.per]) * (payers if unit == "group" else 1)
        elif budget.period != "decision":
            each_time += sum_recurring([price], budget.period) * (payers if unit == "group" else 1)
    return each_time, once


def date_cost(meetings: Sequence[Meeting], adopted_on: date) -> date:
    """Return the day on which a cost that is paid once falls: that of the first meeting, or else of the adoption."""
    return max(adopted_on, min((meeting.start.date() for meeting in meetings), default=adopted_on))


def begin_period(period: BudgetPeriod, day: date) -> date:
    """Return the first day of the calendar week, month or year that has a day. A total has only one period."""
    firsts = {"week": day - timedelta(days=day.weekday()), "month": day.replace(day=1), "year": date(day.year, 1, 1)}
    return firsts.get(period, date.min)


def _sum_shared(facts: Facts, limit: Price, people: int) -> Decimal:
    """Return the least that the costs which everybody pays add up to, in the unit of a limit."""
    shared = [cost.price for cost in facts.costs if not cost.people and _is_comparable(cost, limit)]
    return sum((find_least_amount(price, limit.per or "group", facts.meetings, people) for price in shared), Decimal(0))


def _is_comparable(cost: Expense, limit: Price) -> bool:
    """Return whether a cost is not in another currency than a limit."""
    return len({cost.price.currency, limit.currency} - {None}) < 2
