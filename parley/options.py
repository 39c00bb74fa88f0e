"""An option is a text with its facts: all that a debate, a poll or a recommendation ever decides on."""

from collections.abc import Callable, Collection, Sequence
from datetime import date, datetime, time, timedelta
from typing import Literal, assert_never
from zoneinfo import ZoneInfo

from pydantic import Field

from parley.attributes import Phrase, Price
from parley.description import describe_recurrence, format_day, format_period
from parley.identity import PersonId, derive_id
from parley.records import Value
from parley.schedule import SERIES_HORIZON, Interval, Period, Recurrence, Timestamp, list_occurrences, span_days

MAX_RATING = 5.0
NO_OPINION = 2.5
"""The middle of the scale from 0 to 5 on which options are rated. A poll counts an unknown rating as this."""

MAX_OPTIONS = 64
"""The most options on one list."""

MAX_FIXED_PERIOD = timedelta(days=27)
"""Anything longer, such as "July", is a period in which the exact days are still to be chosen."""

KEEP_AS_IT_IS = "Keep it as it is"
"""The label of the option that changes nothing, in a room about lines of the plan."""

_UTC = ZoneInfo("UTC")

type GetName = Callable[[str], str]


class Meeting(Value):
    """Hours that people must attend, from `start` until `end`. A mere day runs from midnight to midnight.

    Attributes:
        repeats: An RFC 5545 rule, such as `FREQ=WEEKLY;BYDAY=TU`, if this is the first of a series.
        skips: The days, in the room's zone, on which it does not take place after all.
        people: Who must attend. Empty for everybody.
    """

    label: Phrase
    start: Timestamp
    end: Timestamp
    repeats: str = ""
    skips: tuple[date, ...] = Field(default=(), exclude_if=lambda days: not days)
    people: tuple[PersonId, ...] = ()

    def find_series(self, zone: ZoneInfo) -> Recurrence | None:
        """Return its series in the room's `zone`, if it repeats. Raises ValueError if `repeats` is no valid rule."""
        if not self.repeats:
            return None
        start = self.start.astimezone(zone)
        end = self.end.astimezone(zone)
        return Recurrence(rrule=self.repeats, first_day=start.date(), start_time=start.time(), end_time=end.time())

    def list_times(self, zone: ZoneInfo, after: datetime | None = None) -> list[Interval]:
        """Return its one time, or the occurrences of its series from `after` on. `zone` is the room's."""
        series = self.find_series(zone)
        times = list_occurrences(series, after, zone) if series else [Interval(start=self.start, end=self.end)]
        return [time for time in times if time.start.astimezone(zone).date() not in self.skips]

    def find_end(self, zone: ZoneInfo) -> datetime | None:
        """Return when its last time ends, or None for a series that goes on for ever. `zone` is the room's."""
        series = self.find_series(zone)
        if series and not series.has_end:
            return None
        return max((time.end for time in self.list_times(zone)), default=self.start)

    def is_whole_days(self, zone: ZoneInfo) -> bool:
        """Return whether it runs from midnight to midnight in the room's `zone`."""
        return self.start.astimezone(zone).time() == self.end.astimezone(zone).time() == time.min

    def describe_time(self, zone: ZoneInfo, viewer: ZoneInfo | None = None) -> str:
        """Return its time or its series in words, on the clock of the `viewer`.

        Whole days and a series stay in the room's `zone`, since they may land on other days elsewhere.
        """
        viewer = viewer or zone
        is_whole_days = self.is_whole_days(zone)
        first = format_period(self.start, self.end, zone if is_whole_days else viewer)
        series = self.find_series(zone)
        if series is None:
            return first

        skipped = "".join(f", not on {format_day(day)}" for day in self.skips)
        if viewer == zone or is_whole_days:
            return describe_recurrence(series) + skipped
        rule = describe_recurrence(series.replace(timezone=zone.key, first_day=None))
        return f"{rule}, first on {first} your time{skipped}"


class Expense(Value):
    """What people pay themselves. `people` is empty for everybody."""

    label: Phrase
    price: Price
    people: tuple[PersonId, ...] = ()


class Dish(Value):
    """A dish of the menu, with the allergens and meats that it `contains`, in English."""

    label: Phrase
    contains: tuple[Phrase, ...] = Field(default=(), max_length=64)


class Task(Value):
    """Work that is done within its `days`.

    Attributes:
        repeats: An RFC 5545 rule for the days on which it is due again, counted from the last of its `days`.
        owner: None on a list of tasks, where each twin judges doing it and the solver then chooses.
        after: The labels of the tasks that must be finished before it starts.
        not_same_person: The labels of the tasks that somebody else must do.
    """

    label: Phrase
    owner: PersonId | None = None
    hours: float | None = Field(default=None, gt=0)
    days: Period | None = None
    after: tuple[Phrase, ...] = ()
    not_same_person: tuple[Phrase, ...] = ()
    repeats: str = Field(default="", exclude_if=lambda rule: not rule)

    def find_next_due(self, after: date) -> date | None:
        """Return the next day on which it is due again, if any. Raises ValueError if `repeats` is no valid rule."""
        return next(iter(self._list_dues(after)), None)

    def list_turns(self) -> list[Period]:
        """Return its days, and those of each further turn for a year. A turn begins when the one before it is due."""
        if self.days is None:
            return []
        turns = [self.days]
        for due in self._list_dues(self.days.end):
            turns.append(Period(start=max(turns[-1].end + timedelta(days=1), due - SERIES_HORIZON), end=due))
        return turns

    def _list_dues(self, after: date) -> list[date]:
        if not (self.repeats and self.days):
            return []
        series = Recurrence(rrule=self.repeats, first_day=self.days.end)
        return [turn.start.date() for turn in list_occurrences(series, span_days(after, after, _UTC).end, _UTC)]

    def describe_rule(self) -> str:
        """Return how it repeats, as in "every Monday", or "" if it is done once."""
        return describe_recurrence(Recurrence(rrule=self.repeats)) if self.repeats else ""


type OptionFact = Meeting | Expense | Dish | Task


class Facts(Value):
    """The typed parts of an option, which code can check: its times, costs, dishes and tasks.

    Anything else that the option's text says is judged by each twin's LLM.
    """

    meetings: tuple[Meeting, ...] = ()
    costs: tuple[Expense, ...] = ()
    dishes: tuple[Dish, ...] = ()
    tasks: tuple[Task, ...] = ()

    def list_all(self) -> list[OptionFact]:
        """Return the facts of every kind, in the order of the fields. Verdicts and plans number them in this order."""
        return [fact for _, facts in self for fact in facts]

    def select(self, person: str) -> "Facts":
        """Return the facts without the meetings, costs and tasks that are only for other people.

        A task without an owner stays, because it may fall to this person.
        """
        return self.replace(
            meetings=[meeting for meeting in self.meetings if person in (meeting.people or [person])],
            costs=[cost for cost in self.costs if person in (cost.people or [person])],
            tasks=[task for task in self.tasks if task.owner in (person, None)],
        )

    def list_recurring_costs(self) -> list[Expense]:
        """Return the costs that come again every week, month or year. A price by the night or the day is a rate."""
        return [cost for cost in self.costs if cost.price.per in ("week", "month", "year")]

    def list_texts(self) -> list[str]:
        """Return each fact's free text, with which its line in `describe` begins: "Flight", or "Satay (with soy)"."""
        return [_describe_dish(fact) if isinstance(fact, Dish) else fact.label for fact in self.list_all()]

    def split(self) -> list["Facts"]:
        """Return one `Facts` for each single fact, in the order of `list_all`. `join_facts` is the inverse."""
        return [Facts.model_validate({kind: [fact]}) for kind, facts in self for fact in facts]

    def release_tasks(self, present: Collection[str]) -> "Facts":
        """Return a copy for display, in which a task has no owner if that person is not among the `present` ones."""
        return self.replace(tasks=[task if task.owner in present else task.replace(owner=None) for task in self.tasks])

    def describe(self, get_name: GetName, zone: ZoneInfo, viewer: ZoneInfo | None = None) -> list[str]:
        """Return one line of text for each fact, such as "Book the hall: Ana, 2 h", in the order of `list_all`.

        Args:
            get_name: Returns the name of the person with an ID.
            zone: The room's time zone.
            viewer: The reader's time zone, if times are to be shown in it.
        """
        return [_describe_fact(fact, get_name, zone, viewer) for fact in self.list_all()]


class Option(Value):
    """A text with its facts. Build one with `make_option`.

    Attributes:
        id: A hash of both and of `ends`, so an edited option is a new one. Only an erasure changes it and keeps the ID.
        text: A `label` on one line, such as "Pizza". Further lines, as a proposal has, are Markdown.
        ends: In a resolution, the IDs of the lines of the plan that it ends.
        stated_in: In a resolution, for each of `Facts.split`, which of the `list_points` of its `details` states it,
            from 1, or else 0. The plan shows the two as one line.
        for_occasion: In a resolution, the numbers of the points that are over with its meetings or its meal.
        keeps_plan: It is "Keep it as it is", which code adds. Adopting it changes nothing.
    """

    id: str
    text: str = Field(min_length=1)
    facts: Facts = Facts()
    ends: tuple[str, ...] = Field(default=(), exclude_if=lambda ends: not ends)
    stated_in: tuple[int, ...] = Field(default=(), exclude_if=lambda points: not points)
    for_occasion: tuple[int, ...] = Field(default=(), exclude_if=lambda points: not points)
    keeps_plan: bool = Field(default=False, exclude_if=lambda keeps: not keeps)

    @property
    def label(self) -> str:
        """Its first line, which is a proposal's headline."""
        return self.text.partition("\n")[0]

    @property
    def bare_label(self) -> str:
        """Its label in lower case, without the number that makes it unique in its room: "yes" for "Yes (2)"."""
        name, _, number = self.label.removesuffix(")").rpartition(" (")
        return (name if name and number.isdecimal() else self.label).casefold()

    @property
    def details(self) -> str:
        """Its text without the label."""
        return self.text.partition("\n")[2].strip()

    def list_lines(self, get_name: GetName, zone: ZoneInfo, viewer: ZoneInfo | None = None) -> list[str]:
        """Return the lines of its text, and then one for each fact. Verdicts number them from 1."""
        return [*split_lines(self.text), *self.facts.describe(get_name, zone, viewer)]

    def has_begun(self, now: datetime, zone: ZoneInfo) -> bool:
        """Return whether it is too late for a meeting: its hour has come, its days are over, or its series is."""
        for meeting in self.facts.meetings:
            times = meeting.list_times(zone, now)
            has_hours = meeting.end - meeting.start < timedelta(hours=23)  # A day may lose an hour to summer time.
            if not any(now < (time.start if has_hours else time.end) for time in times):
                return True
        return False


def make_option(text: str, facts: Facts | None = None, ends: Collection[str] = ()) -> Option:
    """Build an option, with the ID that follows from its text, its facts and the lines of the plan that it `ends`."""
    text = text.strip()
    facts = facts or Facts()
    ends = tuple(sorted(set(ends)))
    id = derive_id("option", text, facts.model_dump_json(exclude_defaults=True), *ends).hex
    return Option(id=id, text=text, facts=facts, ends=ends)


def join_facts(parts: Sequence[Facts]) -> Facts:
    """Merge the facts of several options, of every kind. A meeting that several of them share is kept once."""
    joined = {kind: [fact for facts in parts for fact in getattr(facts, kind)] for kind in Facts.model_fields}
    joined["meetings"] = list(dict.fromkeys(joined["meetings"]))
    return Facts.model_validate(joined)


def join_options(options: Sequence[Option]) -> Option:
    """Return what a room has adopted as one option, such as "Friday · Pizza", with all facts and each meeting once."""
    if len(options) == 1:
        return options[0]

    facts = join_facts([option.facts for option in options])
    id = derive_id("options", *(option.id for option in options)).hex
    return Option(id=id, text=" · ".join(option.label for option in options), facts=facts)


ListKind = Literal["choice", "times", "tasks"]
"""The options of `times` are nothing but days or hours. Each of `tasks` has one task, and all are shared out."""


class OptionList(Value):
    """One thing that a question asks, such as the day or the dish. A poll decides each list on its own.

    Attributes:
        options: If there are none, code lists days for `times`, and twins add what their people like to a `choice`.
        picks: How many of the best options it takes.
        takes_ideas: Twins and people may add options to the listed ones.
        is_lasting: What it picks, such as a rule or a name, outlives the meetings that its room decides.
        no_change: The label of the option that leaves things as they are, if an LLM has found one.
    """

    name: str = Field(min_length=1, max_length=200)
    kind: ListKind = "choice"
    options: tuple[Option, ...] = Field(default=(), max_length=MAX_OPTIONS)
    picks: int = Field(default=1, ge=1, le=MAX_OPTIONS)
    takes_ideas: bool = False
    is_lasting: bool = Field(default=False, exclude_if=lambda lasts: not lasts)
    no_change: str = Field(default="", exclude_if=lambda label: not label)

    @property
    def is_open(self) -> bool:
        """Whether it lists nothing, or welcomes more."""
        return self.takes_ideas or not self.options

    @property
    def is_motion(self) -> bool:
        """Whether its options are "Yes" and "No". The first has the facts of what is proposed, and the second none."""
        return [option.bare_label for option in self.options] == ["yes", "no"]


def split_lines(text: str) -> list[str]:
    """Return the lines of a text that are not blank."""
    return [line for line in text.splitlines() if line.strip()]


def _describe_fact(fact: OptionFact, get_name: GetName, zone: ZoneInfo, viewer: ZoneInfo | None) -> str:
    match fact:
        case Meeting():
            return f"{fact.label}: {fact.describe_time(zone, viewer)}{_name_people(fact.people, get_name)}"
        case Expense():
            return f"{fact.label}: {fact.price.description}{_name_people(fact.people, get_name)}"
        case Dish():
            return _describe_dish(fact)
        case Task():
            owner = fact.owner and get_name(fact.owner)
            details = [owner, fact.hours and f"{fact.hours:g} h", fact.days and fact.days.describe()]
            details.append(fact.repeats and f"and then {fact.describe_rule()}")
            described = ", ".join(str(detail) for detail in details if detail)
            return f"{fact.label}: {described}" if described else fact.label
    assert_never(fact)  # Nobody may agree to a fact that is not shown.


def _describe_dish(dish: Dish) -> str:
    return f"{dish.label} (with {', '.join(dish.contains)})" if dish.contains else dish.label


def _name_people(people: tuple[str, ...], get_name: GetName) -> str:
    return f", for {', '.join(map(get_name, people))}" if people else ""
