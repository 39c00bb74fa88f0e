"""Configure a room from a question that the offline parser reads, and add options to it."""

from copy import replace

from negotiation.config import RoomEnvironment, RoomRequest
from parley.options import make_option
from parley.rooms.config import RoomConfig
from parley.rooms.question import RoomQuestion
from tests.profiles import NOW
from tests.room_configs import configure_room


def configure(question: str, **fields: object) -> RoomConfig:
    request = RoomRequest(project="club", question=question, participants=("ana", "ben"), **fields)
    return configure_room(
        request, RoomEnvironment(room="r", names={"ana": "Ana", "ben": "Ben"}, asked_at=NOW), keyless=True
    )


def add_option(question: RoomQuestion, label: str) -> RoomQuestion:
    (listed,) = question.lists
    return replace(question, lists=[replace(listed, options=(*listed.options, make_option(label)))])
