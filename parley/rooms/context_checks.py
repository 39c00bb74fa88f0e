"""Compare the prices of options with the budgets of their room's project. Its other rules are prose."""

from collections.abc import Iterable, Sequence
from decimal import Decimal
from itertools import islice, product

from parley.attributes import Price
from parley.context import CitedBudget, ContextCheck, ContextStatus
from parley.issues import Issue
from parley.issues.base import ListIssue
from parley.options import Candidate, Choice, convert_price
from parley.rooms.question import RoomQuestion

_MAX_COMBINATIONS = 500
_MAX_EXAMPLES = 3
_UNKNOWN_COST = Decimal(0), Decimal("Infinity")
_HIDDEN_QUOTE = "shown to members only"
_HIDDEN_BUDGET = "The project's budget"

type _Part = tuple[Issue, Candidate]


def find_broken_budget(question: RoomQuestion, candidates: Sequence[Candidate]) -> str:
    """Return the text of a budget that these candidates' prices together certainly exceed, or "".

    In a room that admits guests, the text gives neither the budget's words nor its amount.
    """
    for budget in question.project_context.budgets:
        if _compare(question, candidates, budget.limit) == "violated":
            return _HIDDEN_BUDGET if question.admits_guests else budget.quote
    return ""


def apply_context(question: RoomQuestion) -> RoomQuestion:
    """Drop the candidates that exceed a budget. If an issue has none left, drop all."""
    if not question.project_context.budgets:
        return question

    issues: list[Issue] = []
    for issue in question.issues:
        allowed = [candidate for candidate in issue.candidates if not _list_exceeded(question, [(issue, candidate)])]
        issues.append(_limit_set(question, issue.with_candidates(allowed)))

    listed = {issue.name for issue in question.issues if issue.candidates}
    is_possible = all(issue.candidates for issue in issues if issue.name in listed)
    return question.close(issues if is_possible else ())


def check_choices(question: RoomQuestion, choices: Sequence[Choice]) -> list[ContextCheck]:
    """Check a whole option against each budget."""
    return _check_budgets(question, _list_parts(question, choices))


def has_joint_rules(question: RoomQuestion) -> bool:
    """Return whether a budget could rule out a combination of candidates that are each allowed."""
    priced = [issue for issue in question.issues if any(subject.attributes.prices for subject in issue.list_subjects())]
    return bool(question.project_context.budgets) and len(priced) > 1


def keeps_context(question: RoomQuestion, choices: Sequence[Choice]) -> bool:
    """Return whether the total price of these choices may be within every budget."""
    return not _list_exceeded(question, _list_parts(question, choices))


def list_violations(question: RoomQuestion) -> list[ContextCheck]:
    """Return why `apply_context` drops each candidate that it drops."""
    violations: list[ContextCheck] = []
    for issue in question.issues:
        for candidate in issue.candidates:
            violations += _list_exceeded(question, [(issue, candidate)])
    return violations


def list_joint_violations(question: RoomQuestion) -> list[ContextCheck]:
    """Return a few examples of candidates that are allowed alone, but not together."""
    if not has_joint_rules(question):
        return []

    parts_by_issue = [[(issue, candidate) for candidate in issue.candidates] for issue in question.issues]
    violations: list[ContextCheck] = []
    for parts in islice(product(*parts_by_issue), _MAX_COMBINATIONS):
        violations += _list_exceeded(question, parts)
    return list(dict.fromkeys(violations))[:_MAX_EXAMPLES]


def hide_citations(checks: Iterable[ContextCheck]) -> tuple[ContextCheck, ...]:
    """Return for a guest which options a budget rules out or puts in doubt, without its words."""
    adverse = [check for check in checks if check.status in ("violated", "unknown")]
    hidden = [ContextCheck(source="", quote=_HIDDEN_QUOTE, status=check.status, label=check.label) for check in adverse]
    return tuple(dict.fromkeys(hidden))


def _list_parts(question: RoomQuestion, choices: Sequence[Choice]) -> list[_Part]:
    """Pair each chosen candidate with its issue. Choices for issues that the question lacks are left out."""
    issues = {issue.name: issue for issue in question.issues}
    known = [choice for choice in choices if choice.issue in issues]
    return [(issues[choice.issue], candidate) for choice in known for candidate in choice.candidates]


def _list_exceeded(question: RoomQuestion, parts: Sequence[_Part]) -> list[ContextCheck]:
    """Return a check for each budget that a combination of candidates certainly exceeds."""
    return [check for check in _check_budgets(question, parts) if check.status == "violated"]


def _check_budgets(question: RoomQuestion, parts: Sequence[_Part]) -> list[ContextCheck]:
    """Check the total price of a combination of candidates against each budget.

    A "yes" costs what the thing proposed costs. A "no", a task and whatever is given up cost nothing.
    """
    budgets = question.project_context.budgets
    if not budgets:
        return []

    bought: list[_Part] = []
    for issue, candidate in parts:
        if not (issue.subject_kind == "task" or issue.declines(candidate) or candidate.given_up):
            bought.append((issue, issue.find_outcome(candidate)))

    priced = [candidate for issue, candidate in bought if _needs_price(issue, candidate)]
    priced = [candidate for candidate in priced if candidate.ceiling is None] or priced
    if priced:
        label = " · ".join(candidate.label for candidate in priced)
        return [_cite(budget, _compare(question, priced, budget.limit), label) for budget in budgets]
    if any(issue.subject_kind != "time" for issue, _ in bought):
        return [_cite(budget, "not_applied") for budget in budgets]
    return []


def _cite(budget: CitedBudget, status: ContextStatus, label: str = "") -> ContextCheck:
    """Record what a budget means for the option named `label`."""
    return ContextCheck(source=budget.source, quote=budget.quote, status=status, label=label)


def _needs_price(issue: Issue, candidate: Candidate) -> bool:
    """Return whether a candidate counts towards the total: it has a price, or its rivals do."""
    return any(other.attributes.prices for other in (candidate, *issue.candidates))


def _compare(question: RoomQuestion, candidates: Sequence[Candidate], limit: Price) -> ContextStatus:
    """Compare the sum of the candidates' prices with a limit."""
    costs = [_estimate_cost(question, candidate, limit) for candidate in candidates]
    if sum(lowest for lowest, _ in costs) > limit.amount:
        return "violated"
    return "met" if sum(highest for _, highest in costs) <= limit.amount else "unknown"


def _estimate_cost(question: RoomQuestion, candidate: Candidate, limit: Price) -> tuple[Decimal, Decimal]:
    """Return a candidate's lowest and highest cost in the limit's unit.

    They are 0 and infinity if its price is missing, disputed or in another currency.
    """
    unit = limit.per or "group"
    people = len(question.participants)
    prices = candidate.attributes.prices
    comparable = [price for price in prices if len({price.currency, limit.currency} - {None}) < 2 or not price.amount]
    if not comparable or any(price.disputed for price in prices):
        return _UNKNOWN_COST

    comparable = [price for price in comparable if price.per == unit] or comparable
    lows, highs = zip(*(convert_price(price, unit, candidate, people) for price in comparable), strict=True)
    return min(lows), max(highs)


def _limit_set(question: RoomQuestion, issue: Issue) -> Issue:
    """Give a subset issue the tightest of its budgets, so that its members are selected within it."""
    if not (isinstance(issue, ListIssue) and issue.picks_several):
        return issue

    for cited in question.project_context.budgets:
        budget = float(cited.limit.amount)
        costs = [float(_estimate_cost(question, candidate, cited.limit)[0]) for candidate in issue.candidates]
        total = sum(candidate.price or 0 for candidate in issue.candidates)
        if any(costs) and (issue.budget is None or budget * total < issue.budget * sum(costs)):
            pairs = zip(issue.candidates, costs, strict=True)
            priced = (candidate.replace(price=cost) for candidate, cost in pairs)
            issue = issue.replace(candidates=tuple(priced), budget=budget)
    return issue
