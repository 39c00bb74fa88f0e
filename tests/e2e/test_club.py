"""Rules of a club's rooms and plan that depend on the server's routes, jobs or alarms. The LLM is scripted.

It is Monday, 1 June 2026. The rules themselves are tested in `tests/unit/negotiation/`.
"""

from collections.abc import Iterator
from contextlib import closing
from datetime import datetime
from zoneinfo import ZoneInfo

import pytest

from parley.testing import ScriptedEndpoint
from parley.testing.server import RunningServer
from tests.e2e import stores
from tests.e2e.club import Club, meeting, resolve, task

HOW = "How do we hold the concert?"
CONCERT = resolve(
    "A concert on 19 June",
    "The concert is on 19 June at 19:00.",
    "We sing in the hall.",
    "Ben prints the posters by 5 June.",
    "Cem sells the tickets by 10 June.",
    meetings=[meeting("concert", "2026-06-19")],
    tasks=[task("posters", "Ben", "2026-06-05", hours=2), task("tickets", "Cem", "2026-06-10")],
)
CHURCH = resolve("The church", "We sing in the church.", ends=("the hall",))
PARK = resolve("The park", "We sing in the park.", ends=("the hall", "the church"))


@pytest.fixture
def club(server: RunningServer, llm: ScriptedEndpoint) -> Iterator[Club]:
    with closing(Club(server, llm)) as club:
        yield club


def test_removing_a_member_with_their_vetoes_leaves_what_they_asked_for(club: Club) -> None:
    club.adopt(HOW, CONCERT, by="cem")
    *agreed, tickets = club.list_holding()

    club["ana"].http.delete(f"{club.path}/members/{club.uid('cem')}", params={"discard": True}).raise_for_status()
    club.operator.wait_for_jobs()
    *kept, ownerless = club.list_holding()
    assert (kept, ownerless.startswith(tickets), "no owner" in ownerless) == (agreed, True, True)
    assert [task.owner for task in club.plan.tasks if task.label == "tickets"] == [None]


def test_two_rooms_with_one_deadline_end_a_line_once(club: Club) -> None:
    club.adopt(HOW, CONCERT)
    hall = [club.find_line("the hall")]
    rooms = [club.propose("Indoors?", CHURCH, ends=hall), club.propose("Outdoors?", PARK, by="ben", ends=hall)]
    for room in rooms:
        club.agree(room, "ana", "ben")
        club.see(room)

    ring = "UPDATE lease SET alarm_at = now() WHERE address IN (%s, %s)"
    stores.execute(club.server, ring, *(f"room/{room}" for room in rooms))
    assert {club.wait_until_closed(room)["result"]["outcome"] for room in rooms} == {"decided", "outdated"}
    assert club.list_holding("We sing") in (["We sing in the church."], ["We sing in the park."])


def test_the_others_are_told_when_a_task_loses_its_owner(club: Club) -> None:
    club.adopt(HOW, CONCERT)
    club["ben"].api.leave_project(club.id, club.uid("ben"))
    for name in ("ana", "cem"):
        club.wait_until_told(name, "task_free", "posters")


def test_the_plan_gives_a_member_abroad_their_own_hour(club: Club) -> None:
    club.move_to("cem", "America/New_York")
    call = meeting("call", "2026-06-12", "17:00", "18:00")
    club.adopt("When do we talk?", resolve("Friday", "The call is on Friday 12 June at 17:00.", meetings=[call]))
    assert "11:00" in club["cem"].api.get_plan_markdown(club.id)


def test_the_hour_in_a_question_is_its_askers(club: Club) -> None:
    for name in ("ben", "cem"):
        club.move_to(name, "America/New_York")
    room = club.open("Shall we meet on 12 June 2026 at 15:00 or on 13 June 2026 at 15:00?", mode="poll")

    [first] = club.see(room)["poll"]["lists"][0]["rows"][0]["option"]["facts"]["meetings"]
    assert datetime.fromisoformat(first["start"]) == datetime(2026, 6, 12, 15, tzinfo=ZoneInfo("Europe/Berlin"))


def test_absurd_days_are_refused(club: Club) -> None:
    weekly = meeting("We rehearse", "2026-06-02", repeats="FREQ=WEEKLY;BYDAY=TU")
    club.adopt("When do we rehearse?", resolve("On Tuesdays", "We rehearse every Tuesday.", meetings=[weekly]))
    http = club["ben"].http
    for day in ("0001-01-01", "2026-05-31", "9999-12-31"):
        assert http.post(f"{club.path}/tasks", json={"label": "Sweep", "due": day}).status_code == 422
    assert http.get(f"{club.path}/plan", params={"as_of": "9999-12-31T23:59:59Z"}).status_code == 422


def test_a_new_members_first_limits_do_not_silence_their_objection(club: Club) -> None:
    room = club.propose("Where shall we eat?", resolve("At Luigi", "We eat at Luigi."))
    for text in ("I am vegetarian.", "I am allergic to kiwi.", "I cannot do ladders."):
        club["ben"].ask(club.uid("ben"), text)
        club.see(room)

    club.confide(room, "ben", "It has stairs.", veto=True)
    assert club.see(room, "ben")["progress"]["next_pass_at"] or club.llm.list_prompts("MediatorText", "It has stairs.")
    club.end_pause(room)
    assert club.llm.list_prompts("MediatorText", "It has stairs.")


def test_the_allergy_of_a_late_member_counts(club: Club) -> None:
    satay = resolve("Peanut satay", "We eat satay.", dishes=[{"label": "satay", "contains": ["peanut"]}])
    room = club.propose("What shall we eat?", satay)
    club.agree(room, "ana", "ben")

    club.enter("dora", type="allergy", allergen="peanut")
    club.join("dora", club.link).raise_for_status()
    assert club.see(room, "dora")["debate"]["you"]["twin"] == "impossible"
    assert club.close_room(room)["winner"] is None
