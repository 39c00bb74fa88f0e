"""The question parsing interface."""

from collections.abc import Mapping, Sequence
from copy import replace
from datetime import date, datetime
from typing import Literal, Protocol
from zoneinfo import ZoneInfo

from pydantic import Field

from parley.attributes import Price, RoomRules, Topic
from parley.options import Meeting, Option, OptionList, make_option
from parley.records import Value
from parley.rooms.question import RoomQuestion
from parley.rooms.requests import ListRequest
from parley.schedule import Period


class ParseRequest(Value):
    """A question to parse.

    Attributes:
        question: The planner's text, with its line breaks.
        lists: What the planner gave. They are returned in order with their facts, and no others are added.
        participants: Names by person ID.
        asked_at: The time that relative dates count from.
        timezone: The IANA time zone, unless the question names another.
        description: What the project is about. Only an LLM reads it.
    """

    question: str
    lists: tuple[ListRequest, ...] = ()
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

    def to_question(self) -> RoomQuestion:
        """Return it as the question of a room that is not open yet, and has no lists."""
        return RoomQuestion(
            id="unopened",
            room="unopened",
            project="unopened",
            text=" ".join(self.question.split()),
            participants=tuple(self.participants),
            names=dict(self.participants),
            asked_at=self.asked_at,
            timezone=self.timezone,
        )

    def find_participant(self, name: str) -> str | None:
        """Return the ID of the participant with this ID, name or first name, or None if none or several match."""
        if name in self.participants:
            return name
        wanted = name.strip().casefold()
        names = {uid: full.casefold() for uid, full in self.participants.items()}
        found = [uid for uid, full in names.items() if wanted in (uid, full, full.partition(" ")[0])]
        return found[0] if len(found) == 1 else None


class ParsedQuestion(Value):
    """What a question asks for.

    Attributes:
        timezone: The time zone of the room.
        parsed_by: Whether an LLM has read it.
        lists: What it names to choose from, if anything.
        title: A short name for the matter, such as "Dinner". Offline, only if the question starts with one.
        period: The days that it is about, if it states them.
        involves_time: People's calendars matter, also if it states no days.
        topics: Whether it is about food, and about a place or an activity.
        rules: Rules that the result must keep.
        hours: The most hours of tasks, by person ID.
        optional: The IDs of the participants who need not attend.
        budget: The group's spending limit.
        unused: Parts of the question that may matter but are in none of the other fields.
        searches: What the LLM would look for in a large profile.
    """

    timezone: str
    parsed_by: Literal["rules", "model"]
    lists: tuple[OptionList, ...] = ()
    title: str = ""
    period: Period | None = None
    involves_time: bool = False
    topics: tuple[Topic, ...] = ()
    rules: RoomRules = RoomRules()
    hours: dict[str, float] = Field(default_factory=dict)
    optional: tuple[str, ...] = ()
    budget: Price | None = None
    unused: tuple[str, ...] = ()
    searches: tuple[str, ...] = ()

    @property
    def options(self) -> list[Option]:
        """The options of all its lists, in order."""
        return [option for listed in self.lists for option in listed.options]

    def move_days(self, zone: ZoneInfo) -> ParsedQuestion:
        """Return it for a room in another `zone`. An hour stays the same moment, and a mere day the same date."""

        def move(meeting: Meeting) -> Meeting:
            if not meeting.is_whole_days(written := ZoneInfo(self.timezone)):
                return meeting
            start, end = (time.astimezone(written).replace(tzinfo=zone) for time in (meeting.start, meeting.end))
            return replace(meeting, start=start, end=end)

        lists = []
        for listed in self.lists:
            options = []
            for option in listed.options:
                facts = replace(option.facts, meetings=list(map(move, option.facts.meetings)))
                options.append(make_option(option.text, facts))
            lists.append(replace(listed, options=options))
        return replace(self, lists=lists)


class QuestionParser(Protocol):
    """Reads a question, with an LLM or offline."""

    async def parse(self, request: ParseRequest) -> ParsedQuestion:
        """Find a question's lists, or the facts of the given ones. What is given stays.

        Raises:
            RequestError: The question cannot be put to a room.
            LlmError: The LLM failed, and no lists are given.
        """

    async def parse_options(self, question: str, labels: Sequence[str], now: datetime, timezone: str) -> ParsedQuestion:
        """Read the facts of bare labels. The result's `options` has one for each, in order.

        Args:
            question: What they answer. It may fix a time for all of them.
            now: The time from which relative dates count.
            timezone: The IANA zone of times that name none.
        """
        listed = ListRequest(name="choice", options=tuple(labels))
        return await self.parse(ParseRequest(question=question, lists=(listed,), asked_at=now, timezone=timezone))
