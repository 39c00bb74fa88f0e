"""What a club has agreed holds until it agrees on something else. It is Monday, 1 June 2026. The LLM is scripted."""

from collections.abc import Iterator
from contextlib import closing
from datetime import date, datetime
from zoneinfo import ZoneInfo

import pytest

from parley.testing import Scenario, ScriptedEndpoint
from parley.testing.server import RunningServer
from tests.e2e import stores
from tests.e2e.club import MEMBERS, STAGE, Club, Json, cost, meeting, resolve, task
from tests.e2e.proposals import adopt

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

WEEKLY = "FREQ=WEEKLY;BYDAY=TU"
REHEARSALS = "We rehearse every Tuesday from 19:00 to 21:00, from 2 June"
TUESDAYS = resolve("On Tuesdays", f"{REHEARSALS}.", meetings=[meeting("We rehearse", "2026-06-02", repeats=WEEKLY)])


@pytest.fixture
def club(server: RunningServer, llm: ScriptedEndpoint) -> Iterator[Club]:
    with closing(Club(server, llm)) as club:
        yield club


# --- the plan changes only by a decision or a mark


def test_a_done_task_stays_done_when_other_dates_of_its_decision_move(club: Club) -> None:
    club.adopt(HOW, CONCERT)
    club.finish("ben", "posters")

    later = [meeting("concert", "2026-06-20")]
    move = resolve("A day later", "The concert is on 20 June at 19:00.", ends=("The concert is",), meetings=later)
    club.adopt("Can it be the 20th?", move, ends=[club.find_line("The concert is")])
    tickets = [task("tickets", "Cem", "2026-06-11")]
    move = resolve("One more day", "Cem sells the tickets by 11 June.", ends=("tickets",), tasks=tickets)
    club.adopt("Can Cem have one more day?", move, ends=[club.find_line("tickets")])

    assert club.list_holding("June") == ["Cem sells the tickets by 11 June.", "The concert is on 20 June at 19:00."]
    assert (club.list_tasks(is_done=True), club.list_tasks(is_done=False)) == (["posters"], ["tickets"])


def test_deleting_a_replaced_decision_revives_nothing(club: Club) -> None:
    club.adopt(HOW, CONCERT)
    replaced = club.adopt("Where instead?", CHURCH, by="ben")
    club.adopt("And now?", PARK)
    assert club.list_holding("We sing") == ["We sing in the park."]

    club["ben"].api.delete_room(replaced)
    assert club.list_holding("We sing") == ["We sing in the park."]


def test_whoever_asked_cannot_delete_the_decision(club: Club) -> None:
    room = club.adopt(HOW, CONCERT, by="cem")
    agreed = club.list_holding()

    club["cem"].api.delete_room(room)
    club.operator.wait_for_jobs()
    assert club.list_holding() == agreed


def test_removing_a_member_with_their_vetoes_leaves_what_they_asked_for(club: Club) -> None:
    club.adopt(HOW, CONCERT, by="cem")
    *agreed, tickets = club.list_holding()

    club["ana"].http.delete(f"{club.path}/members/{club.uid('cem')}", params={"discard": True}).raise_for_status()
    club.operator.wait_for_jobs()
    assert club.list_holding() == [*agreed, f"{tickets} (Changed since: it has no owner.)"]


@pytest.mark.parametrize(("change", "keep"), [("Skip it", "Keep it"), ("Yes", "No")])
def test_a_vote_for_no_change_changes_nothing(club: Club, change: str, keep: str) -> None:
    club.adopt("When do we rehearse?", TUESDAYS)
    lists = [{"name": "16 June", "options": [change, keep]}]
    club.poll("Shall we skip the rehearsal of 16 June?", keep, ends=[club.find_line("rehearse")], lists=lists)

    assert club.list_holding() == [f"{REHEARSALS}."]
    assert club.list_calendar_days("ana") == [2, 9, 16, 23, 30]


# --- rooms see each other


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


def test_a_room_reads_what_was_decided_while_it_waited(club: Club) -> None:
    first = club.propose("Which venue?", resolve("The hall", "We sing in the hall."))
    second = club.propose("Where is the concert?", resolve("The church", "We sing in the church."), by="ben")
    for room in (first, second):
        club.agree(room, *MEMBERS)
        club.wait_until_closed(room)

    assert any("sing in the hall" in prompt for prompt in club.llm.list_prompts("Judgements", "sing in the church"))


def test_a_weeks_hours_are_given_once(club: Club) -> None:
    club.enter("ben", type="capacity", amount=8, per="week")
    guide = task("guide", "Ben", "2026-06-09", first_day="2026-06-08", hours=8)
    club.adopt("Who writes?", resolve("Ben writes", "Ben writes the guide on Monday and Tuesday.", tasks=[guide]))

    app = task("app", "Ben", "2026-06-12", first_day="2026-06-10", hours=8)
    room = club.propose("Who tests?", resolve("Ben tests", "Ben tests the app from Wednesday to Friday.", tasks=[app]))
    assert club.see(room, "ben")["debate"]["you"]["twin"] == "impossible"


def test_a_task_that_is_done_meanwhile_is_not_given_again(club: Club) -> None:
    club.adopt(HOW, CONCERT)
    printing = [task("printing", "Cem", "2026-06-08", hours=2)]
    handover = resolve("Cem takes over", "Cem does the printing by 8 June.", ends=("posters",), tasks=printing)
    room = club.propose("Who takes over?", handover, ends=[club.find_line("posters")])
    club.agree(room, "ana", "cem")

    club.finish("ben", "posters")
    club.close_room(room)
    assert (club.list_tasks(is_done=True), club.list_tasks(is_done=False)) == (["posters"], ["tickets"])


# --- silence does not bind


def test_whoever_a_twin_stood_in_for_is_only_offered_a_task_and_can_challenge_it(club: Club) -> None:
    room = club.propose("Who builds the stage?", STAGE)
    club.agree(room, "ana", "ben")
    assert club.close_room(room)["winner"] == STAGE.headline
    assert [task.is_offered for task in club.plan.tasks] == [True]

    challenge = club["cem"].api.challenge_decision(club.id, room, text="I have no thirty hours.", veto=True).room_id
    assert club.see(challenge)["status"] == "open"
    assert club.close_room(challenge)["winner"] is None
    assert club.list_holding() == []


def test_saying_no_again_lifts_no_veto(club: Club) -> None:
    friday = [meeting("Dinner", "2026-06-12")]
    room = club.propose("Where do we eat?", resolve("Luigi", "Dinner is at Luigi on 12 June.", meetings=friday))
    club.confide(room, "ben", "That evening is out.", veto=True)
    club.llm.play(Scenario(moves=[resolve("Marco", "Dinner is at Marco on 12 June.", meetings=friday)]))
    assert club.end_pause(room)["debate"]["proposal"]["headline"] == "Marco"

    club.confide(room, "ben", "It is still the same evening.")
    club.end_pause(room)
    club.agree(room, "ana", "cem")
    assert club.close_room(room)["winner"] is None


def test_the_others_are_told_when_a_task_loses_its_owner(club: Club) -> None:
    club.adopt(HOW, CONCERT)
    club["ben"].api.leave_project(club.id, club.uid("ben"))
    for name in ("ana", "cem"):
        club.wait_until_told(name, "task_free", "posters")


# --- what repeats goes on


def test_a_monthly_cost_outlives_the_task_that_began_it(club: Club) -> None:
    line = "Ben rents the server by 5 June, for which everybody pays 5 euros a month."
    facts = {"tasks": [task("server", "Ben", "2026-06-05")], "costs": [cost("server", 5, "month")]}
    club.adopt("Where do we host?", resolve("A server", line, **facts))

    club.finish("ben", "server")
    assert len(club.list_holding("month")) == 1


@pytest.mark.parametrize(
    "text",
    [
        "- Each of us pays 10 euros a month into an account, which Ben opens by 12 June.",
        "- Each of us pays 10 euros a month.\n- Ben opens the account by 12 June.",
    ],
    ids=["one line", "two lines"],
)
def test_a_planners_dues_outlive_the_opening_of_their_account(club: Club, text: str) -> None:
    dues = cost("Dues", 10, "month") | {"line": "Each of us"}
    account = task("account", "Ben", "2026-06-12", line=text.splitlines()[-1][2:12])
    club.llm.play(Scenario(planner_facts={"costs": [dues], "tasks": [account]}))
    adopt(club.operator, club.id, "Dues", text)

    club.finish("ben", "account")
    [line] = club.list_holding()
    assert "10" in line


def test_a_weekly_chore_comes_again(club: Club) -> None:
    line = "Ben takes out the bins every Monday, from 8 June."
    bins = task("bins", "Ben", "2026-06-08", repeats="FREQ=WEEKLY;BYDAY=MO")
    club.adopt("Who takes out the bins?", resolve("Ben does", line, tasks=[bins]))

    club.finish("ben", "bins")
    assert club.list_holding() == [line]
    assert [(task.due, task.is_done) for task in club.plan.tasks] == [(date(2026, 6, 15), False)]


SKIPS = {
    "an exception": {
        f"{REHEARSALS}, except on 16 June.": meeting(
            "We rehearse", "2026-06-02", repeats=f"{WEEKLY}\nEXDATE:20260616T190000"
        )
    },
    "two series": {
        f"{REHEARSALS} to 9 June.": meeting("We rehearse", "2026-06-02", repeats=f"{WEEKLY};COUNT=2"),
        "Then we meet every Tuesday, from 23 June.": meeting("Then we meet", "2026-06-23", repeats=WEEKLY),
    },
}


@pytest.mark.parametrize("series", SKIPS.values(), ids=SKIPS)
def test_a_skipped_week_is_free_and_the_others_stay_booked(club: Club, series: dict[str, Json]) -> None:
    club.adopt("When do we rehearse?", TUESDAYS)
    club.adopt(
        "Shall we skip 16 June?", resolve("We skip it", *series, ends=("rehearse",), meetings=[*series.values()])
    )
    assert club.list_calendar_days("ana") == [2, 9, 23, 30]

    for day, is_free in ((16, True), (23, False)):
        opera = [meeting("opera", f"2026-06-{day}", "19:30", "22:00")]
        room = club.propose(f"Out on the {day}?", resolve("Out", f"We hear an opera on {day} June.", meetings=opera))
        assert bool(club.see(room)["debate"]["proposal"]) == is_free


# --- members live in different time zones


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
    club.adopt("When do we rehearse?", TUESDAYS)
    http = club["ben"].http
    for day in ("0001-01-01", "2026-05-31", "9999-12-31"):
        assert http.post(f"{club.path}/tasks", json={"label": "Sweep", "due": day}).status_code == 422
    assert http.get(f"{club.path}/plan", params={"as_of": "9999-12-31T23:59:59Z"}).status_code == 422
