"""How diets and allergies from chat affect a group's menu."""

from typing import Any

import pytest

from negotiation.config import RoomEnvironment, RoomRequest
from negotiation.room import Room
from negotiation.shared.journal import RoomJournal
from parley.rooms.results import Result
from tests.room_configs import configure_room
from tests.unit.actors.world import PROJECT, TwinWorld
from tests.unit.rating.fixtures import opt_in

MEAT = "I love chicken. I love sausages."


async def decide_menu(ana: str, others: str, *labels: str, **issue: Any) -> Result:
    world = TwinWorld({"ana": "Ana", "ben": "Ben", "cleo": "Cleo"})
    for uid, text in {"ana": ana, "ben": others, "cleo": others}.items():
        await world.chat(uid, text)
    menu = {"name": "menu", "options": [{"label": label} for label in labels], **issue}
    request = {"project": PROJECT, "question": "What do we eat?", "participants": list(world.names), "issues": [menu]}
    request["rules"] = {"options_closed": True}
    environment = RoomEnvironment(room="r1", names=world.names, asked_at=world.clock.now())
    twins = {uid: await world.twin(uid) for uid in world.names}
    for twin in twins.values():
        await opt_in(twin, PROJECT)
    journal = RoomJournal("r1", world.journal, world.leases, world.clock, "test")
    return await Room(configure_room(RoomRequest.model_validate(request), environment), twins, journal).run()


@pytest.mark.parametrize(
    ("ana", "offered", "seats", "served"),
    [
        ("I'm vegan. I love hummus.", "Chicken, Hummus, Rice", None, "Chicken, Hummus"),
        ("I'm vegan.", "Chicken, Rice", None, "Chicken, Rice"),
        ("I'm vegan. I'm allergic to peanuts.", "Chicken with peanuts, Rice, Sausages", None, "Rice, Sausages"),
        ("I'm vegan.", "Chicken, Hummus, Rice, Sausages", 2, "Hummus, Rice"),
        ("I'm vegan.", "Chicken, Sausages", None, None),
        ("I'm vegan. I love hummus.", "", None, "Chicken, Hummus, Sausages"),
    ],
)
async def test_diet_vetoes_a_menu_only_without_an_alternative(
    ana: str, offered: str, seats: int | None, served: str | None
) -> None:
    result = await decide_menu(ana, MEAT, *filter(None, offered.split(", ")), kind="subset", seats=seats)
    assert (result.winner and result.winner.label) == served
