"""The solver of each kind of question. The type checker refuses a kind that has none."""

from typing import assert_never

from negotiation.options.opinions import Opinions
from negotiation.options.solver import Solver
from negotiation.options.subsets import SubsetSolver
from parley.questions import Issue
from parley.questions.assignment import AssignmentIssue
from parley.questions.choice import ChoiceIssue
from parley.questions.plan import PlanIssue
from parley.questions.subset import SubsetIssue
from parley.questions.time import TimeIssue
from parley.questions.yes_no import YesNoIssue


def build_solver(issue: Issue, opinions: Opinions) -> Solver[Issue]:
    """Return the solver of one issue of `opinions.proposal`."""
    match issue:
        case ChoiceIssue() | TimeIssue() | YesNoIssue() | PlanIssue():
            return Solver(issue, opinions)
        case SubsetIssue():
            return SubsetSolver(issue, opinions)
        case AssignmentIssue():  # only checks drafts: `plan_tasks` searches all tasks of a room together
            return Solver(issue, opinions)
        case _:
            assert_never(issue)
