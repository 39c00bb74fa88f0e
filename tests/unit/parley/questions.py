"""Configure a room from a question, and add options to it."""

from negotiation.config import RoomEnvironment, RoomRequest
from parley.issues.request import build_candidate
from parley.rooms.config import RoomConfig
from parley.rooms.question import RoomQuestion
from tests.profiles import NOW
from tests.room_configs import configure_room


def configure(question: str, **fields: object) -> RoomConfig:
    request = RoomRequest(project="club", question=question, participants=("ana", "ben"), **fields)
    return configure_room(request, RoomEnvironment(room="r", names={"ana": "Ana", "ben": "Ben"}, asked_at=NOW))


def add_option(question: RoomQuestion, label: str) -> RoomQuestion:
    (issue,) = question.issues
    return question.with_issues([issue.with_candidates((*issue.candidates, build_candidate(label)))])
