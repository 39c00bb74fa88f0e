"""Ask a group who does which task, and read the timeline."""

from datetime import UTC, date, datetime
from typing import Any

from negotiation.config import RoomEnvironment, RoomRequest
from negotiation.view import RoomState
from parley.issues.request import IssueRequest
from parley.rooms.config import RoomConfig
from parley.schedule import Period
from tests.room_configs import configure_room
from tests.unit.privacy.group import Group

NOW = datetime(2030, 1, 6, tzinfo=UTC)
MONDAY = date(2030, 1, 7)
TWO_WEEKS = Period(start=MONDAY, end=date(2030, 1, 20))
ANA = "I am good at backend work. I can work at most 10 hours a week."
ENVIRONMENT = RoomEnvironment(room="r", names={"ana": "Ana", "ben": "Ben"}, asked_at=NOW)


def task(name: str, hours: float, *people: str, **rules: Any) -> IssueRequest:
    return IssueRequest(name=name, hours=hours, options=[{"label": person.title()} for person in people], **rules)


def make_request(*tasks: IssueRequest, question: str = "Who does what?", **terms: Any) -> RoomRequest:
    return RoomRequest(project="p", question=question, participants=("ana", "ben"), issues=tasks, **terms)


def configure(*tasks: IssueRequest, **terms: Any) -> RoomConfig:
    return configure_room(make_request(*tasks, **terms), ENVIRONMENT)


async def plan(group: Group, *tasks: IssueRequest, **terms: Any) -> RoomState:
    """Run a room that assigns the tasks, and return it as Ben sees it."""
    room = await group.decide(**{"question": "Who does what?", "issues": tasks, "period": TWO_WEEKS} | terms)
    return await group.read(room, "ben")


def list_rows(state: RoomState) -> list[tuple[str, str, int, int]]:
    return [(task.task, task.person, task.start.day, task.end.day) for task in state.result.timeline]
