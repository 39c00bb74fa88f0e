"""Build rooms' configurations without an LLM."""

from negotiation.config import RoomEnvironment, RoomRequest, build_room_config, make_parse_request
from negotiation.questions.lists import take_as_given
from offline.questions.parser import parse_question
from parley.rooms.config import RoomConfig


def configure_room(request: RoomRequest, environment: RoomEnvironment, *, keyless: bool = False) -> RoomConfig:
    """Return the configuration of a room with the lists as given. Only if `keyless` does the offline parser read it."""
    parse = parse_question if keyless else take_as_given
    return build_room_config(request, environment, parse(make_parse_request(request, environment)))
