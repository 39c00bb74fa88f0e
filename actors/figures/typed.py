"""The figures that need no reading: typed limits, and earlier answers to the same question."""

from collections.abc import Iterator

from parley.attributes import Price
from parley.figures import Figure, find_factor, is_money
from parley.matching import MatchRequest
from parley.options import Candidate
from parley.profile.assessment import is_in_force
from parley.profile.entries import ProfileEntry
from parley.profile.money import PriceLimit
from parley.profile.work import Capacity
from parley.questions.number import NumberIssue
from parley.text.words import split_words


def list_constraints(request: MatchRequest) -> list[ProfileEntry]:
    """Return the person's hard constraints that have not expired."""
    undated = Candidate(id="number", label="number")
    return [each for each in request.profile.constraints if is_in_force(each, undated, request.asked_at)]


def list_typed_limits(request: MatchRequest, issue: NumberIssue) -> Iterator[Figure]:
    """Yield the limits on the person's own money and hours. They do not bound what others pay."""
    if issue.paid_by == "others":
        return
    for entry in list_constraints(request):
        match entry.value:
            case PriceLimit(amount=amount, currency=currency, per=per, category=category) if is_money(issue.unit):
                limit = issue.read_price(Price(amount=amount, currency=currency, per=per))
                if per == "group" and issue.paid_by == "each":
                    limit = limit.replace(amount=None)
                yield limit.replace(evidence_id=entry.id, is_certain=bool(issue.paid_by) and category is None)
            case Capacity(amount=amount, unit=unit, per=per) if _is_workload(issue, unit):
                rate = unit if per == "total" else f"{unit} per {per}"
                limit = Figure(issue=issue.name, role="at_most", amount=amount, unit=rate, is_share=True)
                yield limit.replace(evidence_id=entry.id, is_certain=bool(issue.paid_by))
            case _:
                pass


def _is_workload(issue: NumberIssue, unit: str) -> bool:
    counted, _, period = issue.unit.partition(" per ")
    return bool(find_factor(unit, counted) and (period or issue.paid_by))


def list_earlier_figures(request: MatchRequest, issue: NumberIssue) -> list[Figure]:
    """Return the person's latest answer to an issue of this name, in a question with the same words."""
    for id, decision in sorted(request.profile.decisions.items(), key=lambda each: each[1].at, reverse=True):
        figures = [each.replace(evidence_id=id) for each in decision.figures if each.issue == issue.name]
        if figures and not decision.valid_until and split_words(decision.question) == split_words(request.question):
            return figures
    return []
