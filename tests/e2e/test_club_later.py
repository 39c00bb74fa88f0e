"""What has become of a club's rooms and plan after ten days in which its server was off. The LLM is scripted.

A server's clock moves only when it starts. So that one restart serves all tests, each has a function for what its club
does on Monday, 1 June 2026, and itself runs on Thursday, 11 June.
"""

from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing
from datetime import datetime

import pytest

from parley.testing import Call, Scenario, ScriptedEndpoint
from parley.testing.server import JUNE, NO_COMPACTION, NO_ENTITIES, SINGLE_PROCESS, running_server
from parley.testing.waiting import wait_for
from tests.e2e import stores
from tests.e2e.club import STAGE, Club, cost, meeting, resolve, task

type Story = Callable[[Club], None]
type Clubs = dict[Story, Club]

LATER = "2026-06-11T12:00:00+02:00"
TOKENS_PER_DAY = 150_000
STORIES: list[Story] = []


def before_the_break(story: Story) -> Story:
    STORIES.append(story)
    return story


@pytest.fixture(scope="module")
def clubs(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Clubs]:
    """Let a club of its own play each story, and start the server again ten days later."""
    state = tmp_path_factory.mktemp("club")
    with ScriptedEndpoint() as llm, ExitStack() as stack:
        settings = SINGLE_PROCESS | NO_ENTITIES | NO_COMPACTION | llm.environment
        settings["PARLEY_MODEL__TOKENS_PER_DAY"] = str(TOKENS_PER_DAY)
        with running_server(state, JUNE, **settings) as server:
            clubs = {story: stack.enter_context(closing(Club(server, llm))) for story in STORIES}
            for story, club in clubs.items():
                story(club)
                club.operator.wait_for_jobs()

        llm.reset()
        with running_server(state, LATER, **settings) as server:
            # Alarms follow the database's clock, which has not moved.
            pause = datetime.fromisoformat(LATER) - datetime.fromisoformat(JUNE)
            stores.execute(server, "UPDATE lease SET alarm_at = alarm_at - %s::interval", str(pause))
            for club in clubs.values():
                club.reconnect(server)
            yield clubs


def find_open_room(club: Club) -> str:
    [room] = club.plan.open
    return room.room_id


# --- what is over leaves the plan


@before_the_break
def plan_a_dinner(club: Club) -> None:
    lines = ("Dinner is on 5 June at 19:00.", "We eat at Luigi.", "The menu costs each 12 euros.")
    facts = {"meetings": [meeting("Dinner", "2026-06-05")], "costs": [cost("menu", 12)]}
    club.adopt("Where do we eat on Friday?", resolve("At Luigi", *lines, "We keep our minutes in the wiki.", **facts))
    assert len(club.list_holding()) == 4


def test_a_past_dinner_takes_its_place_and_price_with_it_but_no_lasting_rule(clubs: Clubs) -> None:
    assert clubs[plan_a_dinner].list_holding() == ["We keep our minutes in the wiki."]


@before_the_break
def choose_a_lunch(club: Club) -> None:
    club.poll("Lunch on 2 June or 3 June, and pizza or sushi?", "2 June", "pizza")
    assert len(club.list_holding()) == 2


def test_the_dish_of_a_poll_passes_with_its_day(clubs: Clubs) -> None:
    assert clubs[choose_a_lunch].list_holding() == []


# --- people are reminded


@before_the_break
def prepare_an_assembly(club: Club) -> None:
    lines = ("The assembly is on 12 June at 09:00.", "Ben books the hall by 12 June.", "Cem buys tea by 12 June.")
    assembly = meeting("assembly", "2026-06-12", "09:00", "11:00")
    tasks = [task("hall", "Ben", "2026-06-12"), task("tea", "Cem", "2026-06-12")]
    club.adopt("When is the assembly?", resolve("On 12 June", *lines, meetings=[assembly], tasks=tasks))
    club["cem"].api.leave_project(club.id, club.uid("cem"))


@pytest.mark.parametrize(
    ("name", "kind", "words"),
    [("ben", "task_due", "hall"), ("ana", "meeting_soon", "assembly"), ("ana", "task_free", "tea")],
    ids=["own task", "meeting", "task of a leaver"],
)
def test_somebody_has_been_told_the_day_before(clubs: Clubs, name: str, kind: str, words: str) -> None:
    clubs[prepare_an_assembly].wait_until_told(name, kind, words)


# --- rooms wait for people


@before_the_break
def leave_a_proposal_unanswered(club: Club) -> None:
    club.propose("Who builds the stage?", STAGE)


def test_a_deadline_that_passed_while_the_server_was_off_adopts_nothing(clubs: Clubs) -> None:
    club = clubs[leave_a_proposal_unanswered]
    room = find_open_room(club)

    def is_postponed() -> bool:
        closes_at = club["ana"].room(room)["progress"]["closes_at"]
        return bool(closes_at) and datetime.fromisoformat(closes_at) > datetime.fromisoformat(LATER)

    wait_for(is_postponed, "people get time to answer")
    assert (club.see(room)["status"], club.list_holding()) == ("open", [])


@before_the_break
def object_with_a_spent_budget(club: Club) -> None:
    def waste_tokens(call: Call) -> object:
        return {"statements": [], "waste": "word" * (TOKENS_PER_DAY + 10_000)} if "I ramble." in call.texts else None

    ben = club.uid("ben")
    room = club.propose("Where do we eat?", resolve("Luigi", "We eat at Luigi."), closes_at="2026-06-20T12:00:00Z")
    club.llm.play(Scenario(answers={"ExtractionResponse": waste_tokens}))
    club["ben"].ask(ben, "I ramble.")
    wait_for(lambda: club["ben"].api.get_person(ben).usage.tokens_left == 0, "his budget is spent")

    club.confide(room, "ben", "It has steep stairs.")
    club.see(room)
    stores.execute(club.server, "UPDATE lease SET alarm_at = now() WHERE address = %s", f"room/{room}")  # the pause
    wait_for(lambda: "budget" in club.see(room, "ben")["debate"]["you"]["notice"], "he is told to wait")
    assert not club.llm.list_prompts("MediatorText", "steep stairs")


def test_an_objection_is_read_once_the_budget_has_renewed(clubs: Clubs) -> None:
    llm = clubs[object_with_a_spent_budget].llm
    wait_for(lambda: llm.list_prompts("MediatorText", "steep stairs"), "the mediator reads it")
