"""The options that are put to the vote."""

from parley.identity import PersonId
from parley.options import Option
from parley.questions.assignment import PERIOD_QUESTION
from parley.records import Value


class Shortfall(Value):
    """Why tasks do not fit, and changes of which each alone was found to make them fit.

    Attributes:
        bottleneck: A sentence without any person's name or limit.
        lacks_period: They might fit if the room knew over how many weeks they are spread.
        changes: Changes to the question, each of which follows "if": "the period ended 2 weeks later".
    """

    bottleneck: str
    lacks_period: bool = False
    changes: tuple[str, ...] = ()

    @property
    def remedy(self) -> str:
        """What would make the tasks fit, or "" if no single change was found."""
        if self.lacks_period:
            return PERIOD_QUESTION
        return f"The tasks would fit if {'; or if '.join(self.changes)}." if self.changes else ""


class TaskReport(Value):
    """What the search for a task plan leaves beside its options, so that nothing has to be solved twice.

    Attributes:
        digest: A hash of the problem.
        assumed: The people whose hours are not known.
        shortfall: Set if it is proven that the tasks do not fit.
    """

    digest: str = ""
    assumed: tuple[PersonId, ...] = ()
    shortfall: Shortfall | None = None


class Pool(Value):
    """Options in display order. `exact` is False if the search for the best ones hit its limit."""

    options: tuple[Option, ...]
    exact: bool = True
    tasks: TaskReport = TaskReport()
