"""A member has a seat at once, and what people agree to or close on is what they were shown."""

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from threading import Event

import pytest

from parley.testing import Call, Move, Scenario, ScriptedEndpoint
from parley.testing.server import RunningServer
from tests.e2e.choir import Choir
from tests.e2e.server import ApiClient

FACTS = {"tasks": [{"label": "Print the scores", "owner": "Ben", "hours": 1}]}


@pytest.fixture
def choir(server: RunningServer, llm: ScriptedEndpoint) -> Iterator[Choir]:
    llm.play(Scenario(moves=[Move("We sing Bach", facts=FACTS)]))
    with closing(Choir(server)) as choir:
        yield choir


def has_seat(choir: Choir, name: str, room: str) -> bool:
    return choir.uid(name) in choir.read(room)["people"]["participants"]


def test_a_member_has_a_seat_however_they_join_even_if_the_room_is_full(choir: Choir, client: ApiClient) -> None:
    room = choir.ask(others=("ben",), expected=2)
    members = [choir.uid(name) for name in ("ana", "ben", "cem", "dora", "emil")]
    choir.join("cem", choir.link).raise_for_status()
    assert has_seat(choir, "cem", room)

    choir["ana"].api.put_project(choir.id, title="Nightingales", members=members[:4])
    choir["dora"].api.join_project(choir.id, choir.uid("dora"))
    assert has_seat(choir, "dora", room)

    client.create_person(choir.uid("emil"))
    client.api.put_project(choir.id, title="Nightingales", members=members)  # Without sign-in, nobody is invited.
    assert has_seat(choir, "emil", room)


def test_whoever_joins_before_a_room_opens_or_reopens_gets_a_seat(choir: Choir, llm: ScriptedEndpoint) -> None:
    is_being_read = Event()
    has_joined = Event()

    def hold(_: Call) -> None:
        is_being_read.set()
        has_joined.wait(120)

    llm.play(Scenario(answers={"QuestionOutput": hold}))
    with ThreadPoolExecutor(1) as pool:
        opening = pool.submit(choir["ana"].api.open_room, project=choir.id, question="Bach or Orff?", expected=9)
        assert is_being_read.wait(120)
        choir.join("cem", choir.link).raise_for_status()
        has_joined.set()
    assert has_seat(choir, "cem", opening.result().room_id)

    draft = choir.ask(others=("ben", "cem"), confirm=True)
    choir.join("dora", choir.link).raise_for_status()
    choir["ana"].api.change_room(draft, confirmed=True)
    assert has_seat(choir, "dora", draft)

    choir.refuse_all(draft, "ana", "ben", "cem", "dora")
    choir.join("emil", choir.link).raise_for_status()
    assert not has_seat(choir, "emil", draft)
    choir["ana"].api.reopen_room(draft)
    assert has_seat(choir, "emil", draft)


def test_the_task_of_somebody_who_has_gone_has_no_owner(choir: Choir) -> None:
    choir.join("cem", choir.link).raise_for_status()
    room = choir.ask(others=("ben", "cem"), mode="debate")
    assert choir.read(room)["debate"]["proposal"]["fact_lines"] == ["Print the scores: Ben, 1 h"]

    choir["ben"].api.leave_project(choir.id, choir.uid("ben"))
    proposal = choir.read(room)["debate"]["proposal"]
    assert proposal["fact_lines"] == ["Print the scores: no owner, 1 h"]
    assert proposal["facts"]["tasks"][0]["owner"] is None


def test_a_close_names_the_proposal_unless_its_caller_may_not_read_that(choir: Choir) -> None:
    choir.join("cem", choir.link).raise_for_status()
    room = choir.ask("ben", ("cem",), mode="debate")
    choir.read(room)
    for seen in ("", "another"):
        assert choir["ben"].http.post(f"/rooms/{room}/close", json={"proposal": seen}).status_code == 409

    assert choir.read(room)["debate"]["proposal"] is None  # Ana owns the project, and takes no part.
    choir["ana"].api.close_room(room, proposal="")
    assert choir.read(room)["status"] == "closed"
