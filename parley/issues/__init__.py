"""The kinds of question that a room can decide. Each has a module, and `base` says what a kind must answer."""

from typing import Annotated, Literal

from pydantic import Field

from parley.issues.assignment import AssignmentIssue
from parley.issues.choice import ChoiceIssue, SubsetIssue
from parley.issues.time import TimeIssue
from parley.issues.yes_no import YesNoIssue

Issue = Annotated[
    ChoiceIssue | SubsetIssue | TimeIssue | AssignmentIssue | YesNoIssue,
    Field(discriminator="kind"),
]
"""One part of a room's question, such as the day or the place."""

IssueKind = Literal["choice", "subset", "day", "assignment", "yes_no"]
"""The kinds that a planner can ask for."""
