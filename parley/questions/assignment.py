"""Who does it? A question that gives a task to one participant."""

import re
from collections.abc import Collection, Mapping
from typing import Literal, Self, override
from zoneinfo import ZoneInfo

from pydantic import Field

from parley.errors import RequestError
from parley.options import Candidate, Choice
from parley.questions.base import OWN_ROW, SubjectIssue

_VERB_PHRASE = re.compile(r"[a-z]+s (?:up |out )?(?:the|an?|our) ")


class AssignmentIssue(SubjectIssue):
    """A task, which is its `subject`. Its candidates have the IDs and names of those who may do it.

    Attributes:
        hours: The effort of the task, if known.
    """

    subject_kind = "task"
    is_swappable = False  # all tasks of a room draw on the same people's hours
    reports_ties = False
    counting_note = "This split weighs what each person likes and is good at against their workload."

    kind: Literal["assignment"] = "assignment"
    hours: float | None = Field(default=None, gt=0)

    @property
    def assignees(self) -> set[str]:
        """The IDs of the people who may get the task."""
        return {candidate.id for candidate in self.candidates}

    @override
    def commits(self, person: str, candidate: Candidate) -> bool:
        return candidate.id == person

    @override
    def regroup(self, before: Collection[str], names: Mapping[str, str]) -> Self:
        """Offer the task to everybody if it was offered to everybody, or if all of its candidates have left."""
        if not self.candidates:
            return self
        kept = {each.id: each for each in self.candidates if each.id in names}
        if kept and len(self.candidates) != len(before):
            return self.with_candidates(kept.values())
        start, end = self.candidates[0].start, self.candidates[0].end
        return self.with_candidates(
            kept.get(person) or Candidate(id=person, label=name, start=start, end=end) for person, name in names.items()
        )

    @override
    def check(self, participants: Collection[str]) -> None:
        super().check(participants)
        outsiders = self.assignees.difference(participants)
        if outsiders:
            raise RequestError(
                f"{min(outsiders)} cannot be given {self.name!r}",
                what_to_do="the options of an assignment are ids of participants",
            )

    @override
    def list_ballot_rows(self, person: str, participants: Collection[str]) -> dict[str, Candidate]:
        """A task for everybody is also offered to a person who has not joined yet."""
        if person in self.assignees or self.assignees.issuperset(participants):
            return {person: Candidate(id=OWN_ROW, label=self.name)}
        return {}

    @override
    def describe_choice(self, choice: Choice) -> str:
        """Write "Adam keeps the books" for a verb phrase, else "task: name". Use the first name if unique."""
        name_parts = choice.label.split()
        if not (_VERB_PHRASE.match(self.name) and name_parts and name_parts[-1][0].isupper()):
            return f"{self.name}: {choice.label}"
        namesakes = sum(each.label.split()[:1] == name_parts[:1] for each in self.candidates)
        return f"{name_parts[0] if namesakes == 1 else choice.label} {self.name}"

    @override
    def ask_opinion(self, question: str | None) -> str:
        return f"Who should take on “{self.name}”?"

    @override
    def _list_details(self, zone: ZoneInfo) -> list[str]:
        effort = [f"takes {self.hours:g} h"] if self.hours else []
        return effort + super()._list_details(zone)
