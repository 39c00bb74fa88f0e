"""Is this plan acceptable? A question whose subjects are the items of a whole proposal."""

from collections.abc import Callable
from datetime import timedelta
from typing import Literal, Self, override
from zoneinfo import ZoneInfo

from pydantic import Field

from parley.identity import RoomId
from parley.issues.base import describe_candidates
from parley.issues.yes_no import Motion
from parley.options import Candidate, Choice
from parley.records import Value
from parley.schedule import SERIES_HORIZON, Period

MAX_PLAN_ITEMS = 64

PLAN_DATES = "dates"
"""The ID of the item for a whole plan's time."""
PLAN_TOTAL = "total"
"""The ID of the item for a plan's stated price."""
PLAN_SUM = "sum"
"""The ID of the item for the sum of the other items' prices, if no total is stated."""


def find_days(item: Candidate, zone: ZoneInfo) -> Period | None:
    """Return the days that an item's time touches, if it has one of less than a year."""
    if item.start is None or item.end is None or item.end - item.start >= SERIES_HORIZON:
        return None
    last = max(item.start, item.end - timedelta(seconds=1))
    return Period(start=item.start.astimezone(zone).date(), end=last.astimezone(zone).date())


class ItemOrigin(Value):
    """The numbers of an item's `sentences` in the text, from 1, or a `digest` of its typed form."""

    item: str
    sentences: tuple[int, ...] = ()
    digest: str = ""


class Plan(Value):
    """A whole proposal, which twins judge item by item.

    Attributes:
        text: What the planner wrote.
        items: What people would do, eat or use, then the plan's dates and total price.
        unread: The parts of the text that no twin can check.
        period: When its work is done. Unlike during its dates, nobody has to be free throughout.
        origins: They tell which items a revision leaves unchanged.
        revises: The room of the previous version.
        first_version: The room of the first, if this is a later one.
    """

    text: str = ""
    items: tuple[Candidate, ...] = ()
    unread: tuple[str, ...] = ()
    revises: RoomId | None = None
    first_version: RoomId | None = None
    version: int = 1
    period: Period | None = Field(default=None, exclude_if=lambda period: period is None)
    origins: tuple[ItemOrigin, ...] = Field(default=(), exclude_if=lambda origins: not origins)

    @property
    def labels(self) -> dict[str, str]:
        """The items' labels by ID."""
        return {item.id: item.label for item in self.items}

    @property
    def contents(self) -> tuple[Candidate, ...]:
        """The items other than the dates and the total."""
        return tuple(item for item in self.items if item.id not in (PLAN_DATES, PLAN_TOTAL, PLAN_SUM))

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

    def date_work(self, person: str, zone: ZoneInfo) -> dict[Candidate, Period | None]:
        """Return the items that a person owns, each with its own days or else the plan's, if it has any."""
        whole = self.period or (find_days(self.dates, zone) if self.dates else None)
        return {item: find_days(item, zone) or whole for item in self.items if item.owner == person}

    def _find_item(self, id: str) -> Candidate | None:
        return next((item for item in self.items if item.id == id), None)


class PlanIssue(Motion):
    """Whether to accept a plan, which its `subject` sums up. It is the only issue of its room."""

    kind: Literal["plan"] = "plan"
    plan: Plan

    @override
    def list_subjects(self) -> tuple[Candidate, ...]:
        """Return the plan's items, which twins judge one by one."""
        return self.plan.items

    @override
    def list_checked(self, candidate: Candidate) -> tuple[Candidate, ...]:
        """Return all of the plan's items, since any of them can cause a veto."""
        return self.plan.items

    @property
    @override
    def time_factor(self) -> int:
        """The multiple of the usual time that a twin gets to judge the plan: one more for every six items."""
        return 1 + len(self.plan.items) // 6

    @property
    @override
    def may_share_time(self) -> bool:
        """Always true: a plan may be for an occasion that is already booked."""
        return True

    @override
    def find_booked(self, candidate: Candidate) -> Candidate:
        """Return what has the time to book on acceptance: the plan's item for its dates, or else its summary."""
        return self.plan.dates or self.subject

    @override
    def revise(self, change: Callable[[Candidate], Candidate]) -> Self:
        """Return the issue with `change` applied to its answers, the plan's summary and each item."""
        items = tuple(map(change, self.plan.items))
        return super().revise(change).replace(plan=self.plan.replace(items=items))

    @override
    def list_decided(self, choice: Choice, zone: ZoneInfo) -> list[str]:
        """Word each of the plan's items as one line for the decision log."""
        return [_describe_item(item, zone) for item in self.plan.items]

    @override
    def describe(self, zone: ZoneInfo) -> str:
        """List the plan's items with their times in `zone`, and say if some of its text was not read."""
        text = f"a plan of {describe_candidates(self.plan.items, zone, empty='no known items')}"
        return f"{text}, and text that was not read" if self.plan.unread else text


def _describe_item(item: Candidate, zone: ZoneInfo) -> str:
    """Write a plan's item for the decision log: with its wording, or if it has none, with its owner and hours."""
    name = describe_candidates([item], zone)
    wording = item.text.removeprefix("- ")
    if wording.startswith(name):
        return wording

    work = (item.owner, item.hours and f"{item.hours:g} h", item.weekly_hours and f"{item.weekly_hours:g} h a week")
    details = wording or ", ".join(str(detail) for detail in work if detail)
    return f"{name}: {details}" if details else name
