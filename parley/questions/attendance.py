"""Who is coming? A question that each person answers for themselves."""

from collections.abc import Collection
from datetime import datetime
from typing import Literal, override
from zoneinfo import ZoneInfo

from pydantic import Field

from parley.attributes import OptionAttributes
from parley.options import Candidate, Choice
from parley.questions.base import OWN_ROW
from parley.questions.yes_no import Motion


class AttendanceIssue(Motion):
    """Who comes to an event, which is its `subject`. If "yes" wins, it takes place with those who said so.

    Attributes:
        min_attendees: It takes place only if this many say yes.
    """

    is_debatable = False
    is_refusable = False
    stands_alone = True
    needs_own_answer = True
    counting_note = "Only people's own answers count, and only those who said yes are booked."

    kind: Literal["attendance"] = "attendance"
    candidates: tuple[Candidate, ...] = (
        Candidate(id="yes", label="yes"),
        Candidate(id="maybe", label="maybe", attributes=OptionAttributes(stands_for="abstention")),
        Candidate(id="no", label="no"),
    )
    min_attendees: int | None = Field(default=None, ge=0)

    @override
    def list_ballot_rows(self, person: str, participants: Collection[str]) -> dict[str, Candidate]:
        return {"yes": self.subject.replace(id=OWN_ROW)}

    @override
    def normalise(self, proposed: Candidate, timezone: str) -> Candidate | None:
        return None

    @override
    def describe(self, zone: ZoneInfo) -> str:
        details = self._list_details(zone)
        if self.min_attendees:
            details.append(f"at least {self.min_attendees} needed")
        return f"who is coming ({', '.join(details)})" if details else "who is coming"

    @override
    def describe_choice(self, choice: Choice) -> str:
        if any(map(self.declines, choice.candidates)):
            return "not going ahead"
        return "going ahead, with those who said yes"

    @override
    def list_warnings(self, now: datetime) -> list[str]:
        return [] if self.subject.is_dated else [f"{self.name} has no date, so nobody will be booked"]
