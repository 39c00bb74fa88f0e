"""Build rooms' configurations without an LLM."""

from negotiation.config import RoomEnvironment, RoomRequest, build_room_config, make_parse_request
from offline.questions.parser import parse_question
from parley.rooms.config import RoomConfig


def configure_room(request: RoomRequest, environment: RoomEnvironment) -> RoomConfig:
    """Return the configuration of a room whose question the offline parser has read."""
    return build_room_config(request, environment, parse_question(make_parse_request(request, environment)))
