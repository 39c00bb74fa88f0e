"""Three scripted twins who choose between three films."""

from collections.abc import Sequence

from parley.rooms.config import RoomConfig
from tests.fakes.room_people import ScriptedTwin, make_config, make_list

PEOPLE = ("ana", "ben", "cara")
FILMS = [make_list("film", "a", "b", "c")]


def films(people: Sequence[str] = PEOPLE, **overrides: object) -> RoomConfig:
    return make_config(people, {"lists": FILMS}, **overrides)


def make_voters() -> list[ScriptedTwin]:
    return [
        ScriptedTwin("ana", {"a": 5, "b": 3, "c": 0}),
        ScriptedTwin("ben", {"a": 4, "b": 5, "c": 1}),
        ScriptedTwin("cara", {"a": 4, "b": 2, "c": 5}),
    ]
