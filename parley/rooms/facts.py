"""The facts beside a proposal: what code can check against typed limits, and book."""

from collections.abc import Callable
from zoneinfo import ZoneInfo

from pydantic import AwareDatetime, Field

from parley.attributes import OptionAttributes, Phrase, Price
from parley.identity import PersonId, derive_id
from parley.issues import Issue
from parley.issues.assignment import AssignmentIssue
from parley.issues.choice import ChoiceIssue, SubsetIssue
from parley.issues.time import TimeIssue
from parley.options import Candidate
from parley.profile.description import describe_recurrence, format_period
from parley.records import Value
from parley.rooms.question import RoomQuestion
from parley.schedule import Period, Recurrence

type GetName = Callable[[str], str]


class Meeting(Value):
    """Hours that people must attend, from `start` until `end`.

    Attributes:
        repeats: An RFC 5545 rule, such as `FREQ=WEEKLY;BYDAY=TU`, if this is the first of a series.
        people: Who must attend. Empty for everybody.
    """

    label: Phrase
    start: AwareDatetime
    end: AwareDatetime
    repeats: str = ""
    people: tuple[PersonId, ...] = ()

    def to_candidate(self, zone: ZoneInfo) -> Candidate:
        """Return it in the form that calendars check. Raises ValueError if `repeats` is no valid rule."""
        id = derive_id("meeting", self.start, self.end, self.repeats).hex
        if not self.repeats:
            return Candidate(id=id, label=self.label, start=self.start, end=self.end)

        start = self.start.astimezone(zone)
        end = self.end.astimezone(zone)
        series = Recurrence(rrule=self.repeats, first_day=start.date(), start_time=start.time(), end_time=end.time())
        return Candidate(id=id, label=self.label, attributes=OptionAttributes(recurrence=series))


class Expense(Value):
    """What people pay themselves. `people` is empty for everybody."""

    label: Phrase
    price: Price
    people: tuple[PersonId, ...] = ()

    def to_candidate(self) -> Candidate:
        """Return it in the form that budgets check."""
        id = derive_id("cost", self.label, self.price.description).hex
        return Candidate(id=id, label=self.label, attributes=OptionAttributes(prices=(self.price,)))


class Dish(Value):
    """A dish of the menu, with the allergens and meats that it `contains`, in English."""

    label: Phrase
    contains: tuple[Phrase, ...] = Field(default=(), max_length=64)

    def to_candidate(self) -> Candidate:
        """Return it in the form that allergies and diets check."""
        attributes = OptionAttributes(categories=("food",), contains=self.contains)
        return Candidate(id=derive_id("dish", self.label).hex, label=self.label, attributes=attributes)


class AssignedTask(Value):
    """Work that its `owner` does once, within its `days`."""

    label: str = Field(min_length=1, max_length=190)
    owner: PersonId
    hours: float | None = Field(default=None, gt=0)
    days: Period | None = None


class Facts(Value):
    """All that code knows of a proposal. Whatever is missing here is for the twins' LLM to judge."""

    meetings: tuple[Meeting, ...] = ()
    costs: tuple[Expense, ...] = ()
    dishes: tuple[Dish, ...] = ()
    tasks: tuple[AssignedTask, ...] = ()

    def select(self, person: str) -> "Facts":
        """Return the facts that ask something of one person."""
        return self.replace(
            meetings=[meeting for meeting in self.meetings if person in (meeting.people or [person])],
            costs=[cost for cost in self.costs if person in (cost.people or [person])],
            tasks=[task for task in self.tasks if task.owner == person],
        )

    def describe(self, get_name: GetName, zone: ZoneInfo) -> list[str]:
        """Return one line for each fact: meetings, costs, dishes and then tasks, with times in `zone`."""
        lines = []
        for meeting in self.meetings:
            series = meeting.to_candidate(zone).series
            time = describe_recurrence(series) if series else format_period(meeting.start, meeting.end, zone)
            lines.append(f"{meeting.label}: {time}{_name_people(meeting.people, get_name)}")
        for cost in self.costs:
            amount = cost.price.description + _name_people(cost.people, get_name)
            lines.append(f"{cost.label}: {amount}")
        for dish in self.dishes:
            contents = f" (with {', '.join(dish.contains)})" if dish.contains else ""
            lines.append(dish.label + contents)
        for task in self.tasks:
            details = [get_name(task.owner), task.hours and f"{task.hours:g} h", task.days and task.days.describe()]
            lines.append(f"{task.label}: {', '.join(str(detail) for detail in details if detail)}")
        return lines

    def to_question(self, asked: RoomQuestion) -> RoomQuestion:
        """Return a room's question with issues that offer exactly these facts, in the order of `describe`.

        Limits, bookings and calendars know this form from polls. Nothing is ever voted on in it.
        """
        zone = ZoneInfo(asked.timezone)
        issues: list[Issue] = []
        for number, meeting in enumerate(self.meetings, 1):
            issues.append(TimeIssue(name=name_meeting(number), candidates=(meeting.to_candidate(zone),)))
        for number, cost in enumerate(self.costs, 1):
            issues.append(ChoiceIssue(name=f"cost {number}", candidates=(cost.to_candidate(),)))
        if self.dishes:
            issues.append(SubsetIssue(name="menu", candidates=tuple(dish.to_candidate() for dish in self.dishes)))

        for task in self.tasks:
            is_taken = any(issue.name == task.label for issue in issues)  # Two people may share one task.
            name = f"{task.label} ({len(issues) + 1})" if is_taken else task.label
            owner = Candidate(id=task.owner, label=asked.get_name(task.owner))
            subject = Candidate(id=derive_id("task", name).hex, label=task.label)
            issues.append(
                AssignmentIssue(name=name, subject=subject, candidates=(owner,), hours=task.hours, period=task.days)
            )
        return asked.with_issues(issues)


def name_meeting(number: int) -> str:
    """Return the name of the issue that stands for a proposal's meeting, counted from 1."""
    return f"time {number}"


def _name_people(people: tuple[str, ...], get_name: GetName) -> str:
    return f", for {', '.join(map(get_name, people))}" if people else ""
