"""Which one? The kind whose behaviour is the default of all others."""

from typing import Literal

from parley.questions.base import ListIssue


class ChoiceIssue(ListIssue):
    """One of several candidates, such as the restaurant."""

    kind: Literal["choice"] = "choice"
