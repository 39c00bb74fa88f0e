"""Give a twin something to test itself on, and run the nightly self-test."""

from parley.testing.waiting import wait_for
from tests.e2e.forms import enter, like
from tests.e2e.server import ApiClient, make_options

TOKENS_PER_DAY = 60_000


def run_night(client: ApiClient, person: str) -> dict[str, float | None]:
    client.wait_for_projections()
    before = client.api.get_health().last_success["selftest"]
    client.api.run_task("selftest")
    wait_for(lambda: client.api.get_health().last_success["selftest"] != before, "the twins have tested themselves")
    return client.profile(person)["selftest"]


def enter_likings(client: ApiClient, person: str, *subjects: str) -> None:
    enter(client, person, *map(like, subjects))


def vote(client: ApiClient, project: str, option: str, why: str) -> str:
    """Let somebody who loves sushi choose between it and pizza, and return their ID."""
    ana, ben = client.create_group(project, {"ana": {"me.md": "Date: 2026-05-01\n\nI love sushi."}, "ben": {}})
    lists = [{"name": "Dinner", "options": make_options("Sushi", "Pizza")}]
    room = client.decide(project, "What for dinner?", [ana, ben], lists=lists, mode="poll", expected=2)["room_id"]
    client.api.cast_vote(room, ana, option=option, why=why)
    client.api.cast_vote(room, ben, scores={"Sushi": 4, "Pizza": 4})
    wait_for(lambda: client.room(room)["status"] == "closed", "the room closes")
    client.ask(ana, why)
    client.wait_for_projections()
    return ana
