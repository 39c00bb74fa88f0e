"""Who does it? A question that gives a task to one participant."""

import re
from collections.abc import Collection, Mapping
from datetime import date, timedelta
from typing import Literal, Self, override
from zoneinfo import ZoneInfo

from pydantic import Field

from parley.errors import RequestError
from parley.issues.base import OWN_ROW, SubjectIssue
from parley.options import Candidate, Choice
from parley.schedule import Interval, Period

MAX_TASKS = 64
MAX_EXTRA_WEEKS = 12
"""How far beyond their period a room looks for the time that its tasks need."""

ASSUMED_TASK_HOURS = 1.0
PERIOD_QUESTION = "Over which period should the work be done? The organiser can add its first and last day."

_VERB_PHRASE = re.compile(r"[a-z]+s (?:up |out )?(?:the|an?|our) ")


class AssignmentIssue(SubjectIssue):
    """A task, which is its `subject`. Its candidates have the IDs and names of those who may do it.

    Attributes:
        hours: The effort of the task, if known.
        period: The days on which it may be done. With one, the result has dates.
        due: The last day for it, if that is earlier.
        after: The names of the tasks that must be finished before it starts.
        not_same_person: The names of the tasks that somebody else must do.
    """

    subject_kind = "task"
    is_swappable = False  # all tasks of a room draw on the same people's hours
    reports_ties = False
    counting_note = "This split weighs what each person likes and is good at against their workload."

    kind: Literal["assignment"] = "assignment"
    hours: float | None = Field(default=None, gt=0)
    period: Period | None = Field(default=None, exclude_if=lambda period: period is None)
    due: date | None = Field(default=None, exclude_if=lambda due: due is None)
    after: tuple[str, ...] = Field(default=(), exclude_if=lambda names: not names)
    not_same_person: tuple[str, ...] = Field(default=(), exclude_if=lambda names: not names)

    @property
    def time(self) -> Interval | None:
        """The fixed time of a task such as a shift, or None if its owner can choose when to do it."""
        for candidate in (*self.candidates[:1], self.subject):
            if candidate.start and candidate.end:
                return Interval(start=candidate.start, end=candidate.end)
        return None

    @property
    def is_fixed(self) -> bool:
        """Whether its time is given, so that a plan cannot move it."""
        return self.time is not None

    @property
    def demands(self) -> str:
        """Its hours and, with a period, its dates and prerequisites, as text that changes whenever they do."""
        if self.period is None:
            return str(self.hours)
        return self.model_dump_json(include={"hours", "period", "due", "after"})

    def find_fixed_days(self, zone: ZoneInfo) -> Period | None:
        """Return the local days of its `time`, if it has one."""
        if self.time is None:
            return None
        last = self.time.end - timedelta.resolution
        return Period(start=self.time.start.astimezone(zone).date(), end=last.astimezone(zone).date())

    def extend_period(self, end: date, later: date) -> Self:
        """Return the task with a period until `later`, if it now lasts until `end`."""
        if self.period and self.period.end == end:
            return self.replace(period=self.period.replace(end=later))
        return self

    @property
    def assignees(self) -> set[str]:
        """The IDs of the people who may get the task."""
        return {candidate.id for candidate in self.candidates}

    @override
    def commits(self, person: str, candidate: Candidate) -> bool:
        """Return whether the candidate gives the task to this person."""
        return candidate.id == person

    @override
    def regroup(self, before: Collection[str], names: Mapping[str, str]) -> Self:
        """Return the task without the candidates who have left. `names` has the current participants, by ID.

        It is offered to all of them if it was offered to everybody `before`, or if no candidate remains.
        """
        if not self.candidates:
            return self

        kept = {candidate.id: candidate for candidate in self.candidates if candidate.id in names}
        if kept and len(self.candidates) != len(before):
            return self.with_candidates(kept.values())

        start = self.candidates[0].start
        end = self.candidates[0].end
        return self.with_candidates(
            kept.get(person) or Candidate(id=person, label=name, start=start, end=end) for person, name in names.items()
        )

    @override
    def check(self, participants: Collection[str]) -> None:
        """Raise RequestError (400) if the issue is invalid, or offers the task to somebody who is no participant."""
        super().check(participants)
        outsiders = self.assignees.difference(participants)
        if outsiders:
            raise RequestError(
                f"{min(outsiders)} cannot be given {self.name!r}",
                what_to_do="the options of an assignment are ids of participants",
            )

    @override
    def list_ballot_rows(self, person: str, participants: Collection[str]) -> dict[str, Candidate]:
        """Return one row for the task if the person may get it, and otherwise none.

        A task for everybody is also offered to a person who has not joined yet.
        """
        if person in self.assignees or self.assignees.issuperset(participants):
            return {person: Candidate(id=OWN_ROW, label=self.name)}
        return {}

    @override
    def describe_choice(self, choice: Choice) -> str:
        """Write "Adam keeps the books" for a verb phrase, else "task: name". Use the first name if unique."""
        if choice.dates:
            return f"{self.name}: {choice.label} ({choice.dates.describe()})"

        name_parts = choice.label.split()
        if not (_VERB_PHRASE.match(self.name) and name_parts and name_parts[-1][0].isupper()):
            return f"{self.name}: {choice.label}"
        namesakes = sum(candidate.label.split()[:1] == name_parts[:1] for candidate in self.candidates)
        return f"{name_parts[0] if namesakes == 1 else choice.label} {self.name}"

    @override
    def list_decided(self, choice: Choice, zone: ZoneInfo) -> list[str]:
        """Word the task for the decision log, in one line with its owner, hours and dates."""
        details = [choice.label]
        if self.hours:
            details.append(f"{self.hours:g} h")
        if choice.dates:
            details.append(choice.dates.describe())
        return [f"{self.name}: {', '.join(details)}"]

    @override
    def ask_opinion(self, question: str | None) -> str:
        """Word the question of who should take on the task. The room's `question` is not used."""
        return f"Who should take on “{self.name}”?"

    @override
    def _list_details(self, zone: ZoneInfo) -> list[str]:
        """Return phrases for the task's effort, dates and relations to other tasks."""
        details = [f"takes {self.hours:g} h"] if self.hours else []
        if self.period and not self.is_fixed:
            details.append(f"within {self.period.describe()}")
        if self.due:
            details.append(f"due {self.due.day} {self.due:%b %Y}")
        details += [f"after “{name}”" for name in self.after]
        details += [f"not the same person as “{name}”" for name in self.not_same_person]
        return details + super()._list_details(zone)
