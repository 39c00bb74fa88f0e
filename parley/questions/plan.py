"""Is this plan acceptable? A question whose subjects are the items of a whole proposal."""

from collections.abc import Callable
from typing import Literal, Self, override
from zoneinfo import ZoneInfo

from parley.identity import RoomId
from parley.options import Candidate, Choice
from parley.questions.wording import describe_candidates
from parley.questions.yes_no import Motion
from parley.records import Value

MAX_PLAN_ITEMS = 48
PLAN_DATES, PLAN_TOTAL, PLAN_SUM = "dates", "total", "sum"
"""The IDs of the items for a whole plan's time, its stated price, or else the sum of its items' prices."""


class Plan(Value):
    """A whole proposal, which twins judge item by item.

    Attributes:
        text: What the planner wrote.
        items: What people would do, eat or use, then the plan's dates and total price.
        unread: The parts of the text that no twin can check.
        revises: The room of the previous version.
    """

    text: str = ""
    items: tuple[Candidate, ...] = ()
    unread: tuple[str, ...] = ()
    revises: RoomId | None = None
    version: int = 1

    @property
    def contents(self) -> tuple[Candidate, ...]:
        """The items other than the dates and the total."""
        return tuple(each for each in self.items if each.id not in (PLAN_DATES, PLAN_TOTAL, PLAN_SUM))

    @property
    def dates(self) -> Candidate | None:
        """When the whole plan takes place."""
        return self._find_item(PLAN_DATES)

    @property
    def stated_total(self) -> Candidate | None:
        """The price that the planner gave for the whole plan."""
        return self._find_item(PLAN_TOTAL)

    @property
    def total(self) -> Candidate | None:
        """The stated total, or else the sum of the items."""
        return self.stated_total or self._find_item(PLAN_SUM)

    def _find_item(self, id: str) -> Candidate | None:
        return next((each for each in self.items if each.id == id), None)


class PlanIssue(Motion):
    """Whether to accept a plan, which its `subject` sums up. It is the only issue of its room."""

    kind: Literal["plan"] = "plan"
    plan: Plan

    @override
    def list_subjects(self) -> tuple[Candidate, ...]:
        return self.plan.items

    @override
    def list_checked(self, candidate: Candidate) -> tuple[Candidate, ...]:
        return self.plan.items

    @property
    @override
    def time_factor(self) -> int:
        return 1 + len(self.plan.items) // 6

    @property
    @override
    def may_share_time(self) -> bool:
        return True

    @override
    def find_booked(self, candidate: Candidate) -> Candidate:
        return self.plan.dates or self.subject

    @override
    def revise(self, change: Callable[[Candidate], Candidate]) -> Self:
        items = tuple(map(change, self.plan.items))
        return super().revise(change).replace(plan=self.plan.replace(items=items))

    @override
    def list_decided(self, choice: Choice, zone: ZoneInfo) -> list[str]:
        return [": ".join(filter(None, (describe_candidates([each], zone), each.text))) for each in self.plan.items]

    @override
    def describe(self, zone: ZoneInfo) -> str:
        text = f"a plan of {describe_candidates(self.plan.items, zone, empty='no known items')}"
        return f"{text}, and text that was not read" if self.plan.unread else text
