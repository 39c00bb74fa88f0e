"""A room with an invalid stored event is out of order, and nothing else is."""

from collections.abc import Iterator

import pytest

from tests.e2e.conftest import NO_ENTITIES
from tests.e2e.server import SINGLE_PROCESS, ApiClient, RunningServer, make_options, running_server
from tests.e2e.stores import damage_events


@pytest.fixture(scope="module")
def isolated(tmp_path_factory: pytest.TempPathFactory) -> Iterator[RunningServer]:
    with running_server(tmp_path_factory.mktemp("invalid"), **SINGLE_PROCESS, **NO_ENTITIES) as server:
        yield server


@pytest.fixture(scope="module")
def owner(isolated: RunningServer) -> Iterator[ApiClient]:
    client = ApiClient.at(isolated.url)
    yield client
    client.http.close()


@pytest.mark.parametrize(("kind", "field"), [("opened", "config.seed"), ("verdict", "verdict.outcome")])
def test_other_rooms_and_people_are_unaffected(
    owner: ApiClient, isolated: RunningServer, kind: str, field: str
) -> None:
    project = f"club-{kind}"
    ana, ben, cleo = owner.create_group(project, {f"{x}-{kind}": {"a.md": "I love golf."} for x in "abc"})
    issues = [{"name": "Sport", "options": make_options("Golf", "Polo")}]
    damaged = owner.decide(project, "Which sport?", [ana, ben], issues=issues)["room_id"]
    owner.wait_for_projections()
    damage_events(isolated, f"room/{damaged}", kind, field)

    healthy = owner.decide(project, "Which sport next?", [ana, cleo], issues=issues)
    assert healthy["winner"] == "Golf"
    assert [each.room_id for each in owner.api.list_rooms(project)] == [healthy["room_id"]]
    owner.upload(ana, {"b.md": "I am allergic to peanuts."})  # Her rooms are checked for recounts.
    owner.wait_for_projections()
    assert owner.http.delete(f"/people/{cleo}").json()["removed"]["rooms_redacted"] == 1

    refused = owner.http.delete(f"/people/{ben}")  # His words would stay in the room.
    assert refused.is_server_error and damaged in refused.text
    owner.http.delete(f"/rooms/{damaged}").raise_for_status()
    owner.http.delete(f"/people/{ben}").raise_for_status()
