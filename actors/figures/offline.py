"""Without an LLM, no sentence is read as a figure. If one may hold a limit, its person is asked."""

from collections.abc import Sequence

from actors.figures.typed import list_constraints, list_earlier_figures, list_typed_limits
from parley.figures import Figure, is_money
from parley.matching import MatchRequest
from parley.profile.conditions import TextConstraint
from parley.questions.number import NumberIssue
from parley.text.words import collect_stems


async def look_up_figures(request: MatchRequest, issues: Sequence[NumberIssue]) -> list[Figure]:
    """Return typed limits and earlier answers, and a limit without an amount for each related constraint in words."""
    figures = list[Figure]()
    for issue in issues:
        figures += [*list_earlier_figures(request, issue), *list_typed_limits(request, issue)]
        topic = collect_stems(f"{request.question} {issue.name} {issue.unit}")
        may_cost = is_money(issue.unit) and issue.paid_by != "others"
        for entry in list_constraints(request):
            value = entry.value
            if not isinstance(value, TextConstraint):
                continue
            if topic & collect_stems(value.text) or (may_cost and value.topic == "money"):
                figures.append(Figure(issue=issue.name, role="at_most", evidence_id=entry.id))
    return figures
