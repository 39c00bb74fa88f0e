"""The group's own limit of money, held against the prices of its options. Pure.

It is said ("we have €300 to spend") or is itself to be decided ("and what may it cost, €35 or €60?"). A budget that
no option of an issue meets is taken to be about something else, and the room says so.
"""

from collections.abc import Sequence
from typing import NamedTuple

from negotiation.framing.wording import find, pattern, sentences, split
from parley.ballots import Candidate, Issue, Proposal
from parley.language.amounts import Amount, prices_in, shared
from parley.language.words import words


class _Budget(NamedTuple):
    amount: Amount
    said: str


def with_budget(issues: Sequence[Issue], question: str, people: int) -> tuple[Issue, ...]:
    """The issues with their `budget`, their candidates with `price` or `ceiling`; as they are where none applies."""
    asking = next(filter(_asks_for_a_limit, issues), None)
    budget = _highest(asking) if asking else _named(question, issues)
    if budget is None:
        return tuple(issues)
    return tuple(_with_ceilings(each) if each is asking else _priced(each, budget, people) for each in issues)


def unmet(proposal: Proposal) -> list[str]:
    """Of each issue that has nothing within the budget of the question: "workshop (the cheapest costs 30, not 20)"."""
    if (budget := _named(proposal.question, proposal.issues)) is None:
        return []
    least = {each.name: _cheapest(each, budget, len(proposal.participants)) for each in proposal.issues}
    limit = budget.amount.value
    return [f"{name} (the cheapest costs {low:.10g}, not {limit:.10g})" for name, low in least.items() if low > limit]


def _cheapest(issue: Issue, budget: _Budget, people: int) -> float:
    return min((_price(each, budget, people) or 0 for each in issue.candidates), default=0)


def _asks_for_a_limit(issue: Issue) -> bool:
    sums = [len(prices_in(each.label)) == 1 and len(words(each.label)) <= 5 for each in issue.candidates]
    return bool(sums) and all(sums) and find("<cost>|<ceiling>", issue.name) is not None


def _highest(asking: Issue) -> _Budget:
    return max(_Budget(prices_in(each.label)[0], f"{asking.name} {each.label}") for each in asking.candidates)


def _with_ceilings(asking: Issue) -> Issue:
    limits = tuple(each.model_copy(update={"ceiling": prices_in(each.label)[0].value}) for each in asking.candidates)
    return asking.model_copy(update={"candidates": limits})


def _named(question: str, issues: Sequence[Issue]) -> _Budget | None:
    """The only clause that has an amount, a word for a limit and no option's name."""
    names = [words(each.label)[:2] for issue in issues for each in issue.candidates]
    said = sentences(question) if prices_in(question) else ()
    clauses = (one for each in said for one in split(r"[,;]|:(?! ?\W?\d)| [-\u2013\u2014] ", each))
    found = [
        _Budget(money[0], clause)
        for clause in clauses
        if len(money := prices_in(clause)) == 1 and pattern("<ceiling>").search(clause) and not find("<bygone>", clause)
        if not any(set(name) <= set(words(clause)) for name in names)
    ]
    return found[0] if len(found) == 1 else None


def _priced(issue: Issue, budget: _Budget, people: int) -> Issue:
    priced = tuple(each.model_copy(update={"price": _price(each, budget, people)}) for each in issue.candidates)
    if all(each.price is None for each in priced) or _cheapest(issue, budget, people) > budget.amount.value:
        return issue
    return issue.model_copy(update={"candidates": priced, "budget": budget.amount.value})


def _price(candidate: Candidate, budget: _Budget, people: int) -> float | None:
    """The least that it is said to cost: a head or for all, as the budget is."""
    told = candidate.described
    price = min((each.value for each in prices_in(told) if each.compares(budget.amount)), default=None)
    if price is not None and pattern("<in_all>").search(told) and shared(budget.said):
        return price / people
    if price is not None and pattern("<a_head>").search(told) and not shared(budget.said):
        return price * (people if pattern("<in_all>").search(budget.said) else 1)
    return price
