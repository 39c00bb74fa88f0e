"""The presenter of each kind of question that has its own."""

from collections.abc import Iterable
from typing import Any

from negotiation.results.head_count import AttendancePresenter
from negotiation.results.number import NumberPresenter
from negotiation.results.plan import PlanPresenter
from negotiation.results.presenter import Presenter
from negotiation.results.ranking import RankingPresenter
from parley.public.verdicts import VerdictSummary
from parley.questions import Issue

_PRESENTERS: dict[str, type[Presenter[Any]]] = {
    "plan": PlanPresenter,
    "number": NumberPresenter,
    "ranking": RankingPresenter,
    "attendance": AttendancePresenter,
}


def get_presenter(issue: Issue) -> type[Presenter[Any]]:
    """Return the class that presents the issue's result."""
    return _PRESENTERS.get(issue.kind, Presenter)


def present_summary(summary: VerdictSummary, presenters: Iterable[Presenter[Issue]]) -> VerdictSummary:
    """Return a summary with the words and the picture of each issue."""
    pictures = []
    for presenter in presenters:
        summary = presenter.reword(summary)
        pictures.append(presenter.draw())
    return summary.replace(pictures=tuple(filter(None, pictures)))
