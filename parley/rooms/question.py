"""What a room decides. A question has issues, each issue has candidates, and an option chooses among them."""

from collections.abc import Iterable
from datetime import datetime, time, timedelta
from zoneinfo import ZoneInfo

from pydantic import AwareDatetime, Field

from parley.attributes import TOPIC_BY_CATEGORY, TOPICS, RoomRules, Topic
from parley.context import ProjectBriefing, ProjectContext
from parley.identity import PersonId, ProjectId, ProposalId, RoomId, derive_id
from parley.issues import Issue
from parley.issues.assignment import ASSUMED_TASK_HOURS, AssignmentIssue
from parley.issues.base import ListIssue
from parley.options import Candidate, Choice, Option
from parley.records import Value
from parley.rooms.debate import MEDIATOR, Message
from parley.schedule import MAX_SITTING, Interval, Period, span_hours

_MAX_COMPARED_TASKS = 8

NIGHT_EVIDENCE = str(derive_id("assumption", "night"))
"""Stands in for a journal ID where a check rests only on the clock in the person's time zone."""

AWAKE = (time(7), time(23))
_MAX_OVERRUN = timedelta(hours=2)


class RoomQuestion(Value):
    """A room's question, as it is sent to every twin.

    Attributes:
        asked_at: When the room opened.
        context: The project's notes, oldest first, and then its title. All members may see them.
        description: What the project is about.
        project_context: The project's budgets, and the decisions that the room replaces.
        briefing: For a ballot with an LLM, the project's current notes and standing decisions. Never stored.
        topics: What it counted as being about when it opened. `list_topics` includes later options.
        has_fixed_topics: The opener gave the topics, so later options add none.
        names: Display names by person ID.
        hours: The most hours of tasks that each person may be assigned.
        is_secret: It is put to a secret poll.
        opened_by: The signed-in person who opened the room.
        optional: The participants who need not attend.
        admits_guests: People outside the project may read the room, so nothing is written from what only members know.
        messages: The part of the conversation that the twin is given, oldest first. Never stored.
        cited: For a ballot, the IDs of the entries that the twin's position and note rest on. Never stored.
        searches: What the LLM that read the question would look for in a large profile.
    """

    id: ProposalId
    room: RoomId
    project: ProjectId
    text: str
    issues: tuple[Issue, ...]
    participants: tuple[PersonId, ...]
    asked_at: AwareDatetime
    timezone: str = "UTC"
    context: tuple[str, ...] = ()
    description: str = Field(default="", exclude_if=lambda text: not text)
    project_context: ProjectContext = ProjectContext()
    briefing: ProjectBriefing = Field(default=ProjectBriefing(), exclude=True)
    topics: tuple[Topic, ...] = ()
    has_fixed_topics: bool = False
    names: dict[PersonId, str] = Field(default_factory=dict)
    hours: dict[PersonId, float] = Field(default_factory=dict)
    rules: RoomRules = RoomRules()
    is_secret: bool = False
    opened_by: PersonId | None = None
    optional: tuple[PersonId, ...] = ()
    admits_guests: bool = False
    messages: tuple[Message, ...] = ()
    cited: tuple[str, ...] = Field(default=(), exclude=True)
    searches: tuple[str, ...] = Field(default=(), exclude_if=lambda searches: not searches)

    @property
    def background(self) -> tuple[str, ...]:
        """The project's description and budgets, for an LLM that writes for the room.

        It is empty if guests may read the room.
        """
        if self.admits_guests:
            return ()
        budgets = (budget.quote for budget in self.project_context.budgets)
        return tuple(filter(None, (self.description, *budgets)))

    def with_context(self, context: ProjectContext) -> "RoomQuestion":
        """Return a copy with another project context."""
        return self.replace(project_context=context)

    def get_name(self, person: str) -> str:
        """Return the display name for a person ID, or the capitalised ID if there is none."""
        return self.names.get(person) or person.capitalize()

    def without_passages(self) -> "RoomQuestion":
        """Return the question without what people wrote in its debate, for a provider that refuses some of that."""
        by_agents = [message for message in self.messages if message.by_twin or message.person == MEDIATOR]
        return self.replace(messages=tuple(by_agents))

    def list_heard(self) -> list[dict[str, str]]:
        """Return the `messages` as an LLM gets them, each with who it is `from` and its `kind`."""
        heard = []
        for message in self.messages:
            name = self.get_name(message.person)
            if message.person == MEDIATOR:
                name = "the mediator"
            elif message.by_twin:
                name = f"{name}'s twin"
            heard.append({"from": name, "kind": message.kind, "text": message.text})
        return heard

    def find_candidate(self, issue: str, candidate: str) -> Candidate | None:
        """Return the candidate with this ID in the issue with this name, or None."""
        issues = (named for named in self.issues if named.name == issue)
        candidates = (listed for named in issues for listed in named.candidates)
        return next((listed for listed in candidates if listed.id == candidate), None)

    def list_labels(self) -> list[str]:
        """Return the tasks, and the labels of the candidates that make sense alone, unlike "yes" or a person's name."""
        labels = [candidate.label for issue in self.lists for candidate in issue.candidates]
        return labels + [task.name for task in self.tasks]

    def list_topics(self) -> tuple[Topic, ...]:
        """Return its `topics` and, unless the opener gave those, the ones that the categories of its options add."""
        if self.has_fixed_topics:
            return self.topics

        found: set[Topic | None] = set(self.topics)
        for issue in self.shared_issues:
            for subject in issue.list_subjects():
                found.update(map(TOPIC_BY_CATEGORY.get, subject.attributes.categories))
        return tuple(topic for topic in TOPICS if topic in found)

    def list_parts(self, option: Option) -> list[tuple[Issue, Candidate]]:
        """Return the candidates of an option, each with its issue."""
        chosen = {choice.issue: choice.candidates for choice in option.choices}
        return [(issue, candidate) for issue in self.issues for candidate in chosen.get(issue.name, ())]

    @property
    def tasks(self) -> tuple[AssignmentIssue, ...]:
        """The issues that give work to one person. They are solved together."""
        return tuple(issue for issue in self.issues if isinstance(issue, AssignmentIssue))

    @property
    def period(self) -> Period | None:
        """The days over which its tasks are planned, if they get dates."""
        periods = [task.period for task in self.tasks if task.period]
        if not periods:
            return None
        return Period(start=min(period.start for period in periods), end=max(period.end for period in periods))

    @property
    def is_left_to_solver(self) -> bool:
        """Whether its tasks get one plan and no vote between splits, because they have dates or are too many."""
        return self.period is not None or len(self.tasks) > _MAX_COMPARED_TASKS

    @property
    def lacks_period(self) -> bool:
        """Whether some task must follow another, but has neither a period nor a fixed time to show that order."""
        return any(task.after and not (task.period or task.is_fixed) for task in self.tasks)

    @property
    def shared_issues(self) -> tuple[Issue, ...]:
        """The issues other than tasks, whose result is the same for everybody."""
        return tuple(issue for issue in self.issues if not isinstance(issue, AssignmentIssue))

    @property
    def lists(self) -> tuple[ListIssue, ...]:
        """The issues whose candidates are judged one by one."""
        return tuple(issue for issue in self.issues if isinstance(issue, ListIssue))

    @property
    def open_issues(self) -> tuple[Issue, ...]:
        """The issues to which twins may add candidates."""
        return tuple(issue for issue in self.issues if issue.is_open(self.rules))

    @property
    def counting_note(self) -> str:
        """How the result comes about, if all issues say the same. Empty for a vote between whole options."""
        notes = {issue.counting_note for issue in self.issues}
        return notes.pop() if len(notes) == 1 else ""

    def list_work(self, choices: Iterable[Choice], person: str) -> list[tuple[Period, float]]:
        """Return the dates and hours of the person's tasks. One at a fixed time counts towards the whole period."""
        chosen = {
            choice.issue: choice.dates for choice in choices if choice.dates and choice.candidates[0].id == person
        }

        work = []
        for task in self.tasks:
            if task.name not in chosen:
                continue
            if not task.is_fixed:
                work.append((chosen[task.name], task.hours or ASSUMED_TASK_HOURS))
            elif task.hours and self.period:
                work.append((self.period, task.hours))
        return work

    def list_over_budget(self) -> list[Candidate]:
        """Return the candidates that cost more than the budget of their issue."""
        over_budget: list[Candidate] = []
        for issue in self.lists:
            over_budget += (candidate for candidate in issue.candidates if not issue.is_affordable(candidate))
        return over_budget

    def format_question(self, issue: Issue) -> str:
        """Return the question, followed by the issue's name if there are several issues."""
        return self.text if len(self.issues) < 2 else f"{self.text} ({issue.name})"

    def with_issues(self, issues: Iterable[Issue]) -> "RoomQuestion":
        """Return the question with these issues instead."""
        return self.replace(issues=tuple(issues))

    def close(self, issues: Iterable[Issue]) -> "RoomQuestion":
        """Return the question with those of `issues` that have candidates, and with no further ideas allowed."""
        rules = self.rules.replace(other_options_welcome=False)
        return self.replace(issues=tuple(issue for issue in issues if issue.candidates), rules=rules)

    def may_miss(self, person: str, issue: Issue) -> bool:
        """Return whether a time may win at which the person is not free: they are optional, and it is not a task."""
        return person in self.optional and issue.subject_kind != "task"


def format_option(option: Option, issues: Iterable[Issue]) -> str:
    """Return an option's label with the names of its tasks: "website: Zoe · Adam keeps the books"."""
    if option.wording:
        return option.label

    by_name = {issue.name: issue for issue in issues}
    has_many_motions = sum(issue.kind == "yes_no" for issue in by_name.values()) > 1  # "yes · no" would say nothing.
    labels: list[str] = []
    for choice in option.choices:
        issue = by_name.get(choice.issue)
        if issue and issue.kind == "yes_no" and has_many_motions:
            labels.append(f"{issue.name}: {choice.label}")
        else:
            labels.append(issue.describe_choice(choice) if issue else choice.label)
    return " · ".join(labels)


def list_sittings(candidate: Candidate, question: RoomQuestion) -> list[Interval]:
    """List a candidate's times of at most 12 hours. A bare "at 11:00" is placed on the day of the question."""
    zone = ZoneInfo(question.timezone)
    times = candidate.list_times(zone, question.asked_at)
    if not times and (rule := candidate.attributes.recurrence) and rule.start_time:
        times = [span_hours(question.asked_at.date(), rule.start_time, rule.end_time, rule.get_zone(zone))]
    return [interval for interval in times if interval.end - interval.start <= MAX_SITTING]


def list_outside(hours: tuple[time, time], times: Iterable[Interval], zone: ZoneInfo) -> list[Interval]:
    """Return the times that start outside these local hours, or run on for two hours or more after them."""

    def is_inside(at: datetime) -> bool:
        """Return whether a moment's local time of day is within `hours`."""
        return hours[0] <= at.astimezone(zone).time() < hours[1]

    def fits(interval: Interval) -> bool:
        """Return whether an interval starts within `hours`, and ends less than two hours after them."""
        return is_inside(interval.start) and is_inside(max(interval.start, interval.end - _MAX_OVERRUN))

    return [interval for interval in times if not fits(interval)]
