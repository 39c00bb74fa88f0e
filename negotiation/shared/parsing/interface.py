"""The question parsing interface."""

from collections.abc import Mapping, Sequence
from datetime import date, datetime
from typing import Literal, Protocol
from zoneinfo import ZoneInfo

from pydantic import Field

from parley.attributes import Price, RoomRules, Topic
from parley.issues import Issue
from parley.issues.request import IssueRequest, OptionRequest
from parley.records import Value
from parley.schedule import Period


class ParseRequest(Value):
    """A question to parse.

    Attributes:
        question: The planner's text, with its line breaks.
        issues: Issues that the planner gave. They are typed and returned in order, and no others are added.
        participants: Names by person ID.
        asked_at: The time that relative dates count from.
        timezone: The IANA time zone, unless the question names another.
        description: What the project is about. Only an LLM reads it.
    """

    question: str
    issues: tuple[IssueRequest, ...] = ()
    participants: Mapping[str, str] = Field(default_factory=dict)
    asked_at: datetime
    timezone: str = "UTC"
    description: str = ""

    @property
    def zone(self) -> ZoneInfo:
        """The time zone as a `ZoneInfo`."""
        return ZoneInfo(self.timezone)

    @property
    def today(self) -> date:
        """The local date on which the question was asked."""
        return self.asked_at.astimezone(self.zone).date()

    def in_zone(self, timezone: str) -> "ParseRequest":
        """Return the request with its times read in this IANA zone."""
        return self if timezone == self.timezone else self.replace(timezone=timezone)

    def about(self, text: str, *issues: IssueRequest) -> "ParseRequest":
        """Return a request to parse another text, for the same people and time, without project context."""
        return ParseRequest(
            question=text, issues=issues, participants=self.participants, asked_at=self.asked_at, timezone=self.timezone
        )

    def find_participant(self, name: str) -> str | None:
        """Return the ID of the participant with this ID, name or first name, or None if none or several match."""
        if name in self.participants:
            return name
        wanted = name.strip().casefold()
        names = {uid: full.casefold() for uid, full in self.participants.items()}
        found = [uid for uid, full in names.items() if wanted in (uid, full, full.partition(" ")[0])]
        return found[0] if len(found) == 1 else None


class Budget(Value):
    """The most that the group will spend, and the words of the question that say so."""

    limit: Price
    quote: str


class ParsedQuestion(Value):
    """What a question asks for.

    Attributes:
        issues: At least one.
        timezone: The time zone of the room.
        parsed_by: Whether an LLM has read it.
        title: A short name for the matter, such as "Dinner". Offline, only if the question starts with one.
        topics: Whether it is about food, and about a place or an activity.
        rules: Rules that the result must keep.
        hours: The most hours of tasks, by person ID.
        period: The days over which the tasks are to be done.
        optional: The IDs of the participants who need not attend.
        budget: The group's spending limit.
        unused: Parts of the question that may matter but are in none of the other fields.
        searches: What the LLM would look for in a large profile.
    """

    issues: tuple[Issue, ...]
    timezone: str
    parsed_by: Literal["rules", "model"]
    title: str = ""
    topics: tuple[Topic, ...] = ()
    rules: RoomRules = RoomRules()
    hours: dict[str, float] = Field(default_factory=dict)
    period: Period | None = None
    optional: tuple[str, ...] = ()
    budget: Budget | None = None
    unused: tuple[str, ...] = ()
    searches: tuple[str, ...] = ()


class QuestionParser(Protocol):
    """Turns a question into typed issues, with an LLM or offline."""

    async def parse(self, request: ParseRequest) -> ParsedQuestion:
        """Parse a question into issues, or add times, prices and other details to the given ones. Given values stay.

        Raises:
            RequestError: The given issues are invalid, or the question cannot be put to a room.
            LlmError: The LLM failed, and no issues are given.
        """

    async def parse_options(self, question: str, labels: Sequence[str], now: datetime, timezone: str) -> ParsedQuestion:
        """Parse the labels of given options into candidates with typed attributes, such as times and prices.

        The result has one issue, whose candidates have the IDs "0", "1" and so on.

        Args:
            question: The question that the options answer.
            now: The time from which relative dates count.
            timezone: The IANA zone of times that name none.
        """
        options = tuple(OptionRequest.from_text(str(index), label) for index, label in enumerate(labels))
        issue = IssueRequest(name="choice", options=options)
        return await self.parse(ParseRequest(question=question, issues=(issue,), asked_at=now, timezone=timezone))
