"""A project's plan over HTTP: who may read and mark it, and what erasure leaves of it. The LLM is scripted."""

from collections.abc import Iterator
from contextlib import closing
from datetime import datetime, timedelta

import pytest

from parley.client import models
from parley.identity import is_pseudonym
from parley.testing import Move, Scenario, ScriptedEndpoint
from parley.testing.server import RunningServer
from parley.testing.waiting import wait_for
from tests.e2e import stores
from tests.e2e.choir import Choir, offer
from tests.e2e.server import ApiClient, assert_problem

CONCERT = Move(
    "We give a concert.",
    "- We sing in the quokka hall.\n- Zebulon prints the posters.\n- Ana books the piano.",
    facts={
        "tasks": [
            {"label": "posters", "owner": "Zebulon", "hours": 2, "last_day": "2026-06-15"},
            {"label": "piano", "owner": "Ana", "hours": 1, "last_day": "2026-06-20"},
        ]
    },
)


class Concert(Choir):
    """Ana and Zebulon have decided on a concert. Ben is a member who took no part."""

    def __init__(self, server: RunningServer, operator: ApiClient) -> None:
        super().__init__(server)
        self.operator = operator
        self.join("zebulon", self.link).raise_for_status()
        operator.wait_for_jobs()
        self.room = self.ask(others=("zebulon",), mode="debate")
        self.read(self.room)
        for name in ("ana", "zebulon"):
            proposal = self[name].room(self.room)["debate"]["proposal"]["id"]
            self[name].api.agree(self.room, self.uid(name), proposal=proposal)
        wait_for(lambda: self.read(self.room)["status"] == "closed", "the room closes")
        self.hall, self.posters, self.piano = (line.id for line in self.get_plan().decisions[0].lines)

    def get_plan(self, name: str = "ana") -> models.PlanOut:
        return self[name].api.get_plan(self.id)

    def change(self, line: str, text: str) -> str:
        """End a line by a poll that adopts this text, and return its room."""
        room = self.ask(others=("zebulon",), lists=offer(text, "Stay at home"), ends=[line])
        self.read(room)
        for name in ("ana", "zebulon"):
            self.vote(name, room, text)
        self.read(room)
        self["ana"].http.post(f"/rooms/{room}/close")  # unless the votes have closed it
        wait_for(lambda: self.read(room)["status"] == "closed", "the room closes")
        return room

    def list_facts(self) -> dict[str, bool]:
        """Return the texts of the plan's facts in the graph, each with whether it is still valid."""
        self.operator.wait_for_projections()
        facts = [fact for fact in stores.facts(self.server, f"project-{self.id}") if fact["relation"] == "DECIDED"]
        return {fact["text"].removeprefix("What is next? "): fact["invalid_at"] is None for fact in facts}


@pytest.fixture
def concert(server: RunningServer, client: ApiClient, llm: ScriptedEndpoint) -> Iterator[Concert]:
    llm.play(Scenario(moves=[CONCERT]))
    with closing(Concert(server, client)) as concert:
        yield concert


def test_a_task_is_marked_by_its_owner_or_the_projects(concert: Concert) -> None:
    def mark(name: str, line: str, *, is_done: bool = True) -> models.PlanTask:
        return concert[name].api.mark_task(concert.id, line, is_done=is_done)

    may_mark = {name: [task.may_mark for task in concert.get_plan(name).tasks] for name in ("ana", "zebulon", "ben")}
    assert may_mark == {"ana": [True, True], "zebulon": [True, False], "ben": [False, False]}
    for name, line, status in (("ben", concert.posters, 403), ("ana", concert.hall, 404), ("ana", "none", 404)):
        assert_problem(concert[name].http.put(f"{concert.path}/tasks/{line}", json={"is_done": True}), status)

    assert mark("zebulon", concert.posters) == mark("zebulon", concert.posters)
    assert [kind for _, _, _, kind, *_ in stores.events(concert.server, f"project/{concert.id}")].count(
        "line_marked"
    ) == 1
    plan = concert.get_plan()
    assert [(task.label, task.is_done) for task in plan.tasks] == [("piano", False), ("posters", True)]
    assert [line.state for line in plan.history[0].lines] == ["done"]
    assert "posters" not in concert["ben"].api.get_plan_markdown(concert.id)
    assert concert["ben"].api.get_room_calendar(concert.room).count("STATUS:CANCELLED") == 1, "its due date"

    assert not mark("ana", concert.posters, is_done=False).is_done
    assert [task.is_done for task in concert.get_plan().tasks] == [False, False]
    concert.change(concert.posters, "No posters")
    assert_problem(concert["ana"].http.put(f"{concert.path}/tasks/{concert.posters}", json={"is_done": True}), 409)
    concert.operator.wait_for_projections()


def test_an_ended_line_stays_history_when_the_room_that_ended_it_is_deleted(concert: Concert) -> None:
    def list_holding(as_of: datetime) -> list[str]:
        plan = concert["ben"].api.get_plan(concert.id, as_of=as_of)
        return [line.id for decision in plan.decisions for line in decision.lines]

    room = concert.change(concert.hall, "*Wombat* <b>park</b>")
    [ended] = concert.get_plan().history[0].lines
    assert (ended.id, ended.state, ended.ended_by) == (concert.hall, "ended", room)
    assert not concert.list_facts()["We sing in the quokka hall."]
    assert list_holding(datetime.fromisoformat(concert.server.now) - timedelta(seconds=1)) == []

    markdown = concert["ben"].api.get_plan_markdown(concert.id)
    assert "quokka" not in markdown
    assert "Wombat" in markdown
    assert "<b>" not in markdown
    assert "*Wombat*" not in markdown

    facts = concert.list_facts()
    concert["ana"].api.delete_room(room)
    plan = concert.get_plan()
    assert (plan.history[0].lines, [decision.has_room for decision in plan.decisions]) == ([ended], [False, True])
    assert concert.list_facts() == facts


def test_erasure_reaches_the_plan_and_its_facts(concert: Concert) -> None:
    concert["zebulon"].api.mark_task(concert.id, concert.posters, is_done=True)
    assert "Zebulon" in str(concert.list_facts())

    concert["zebulon"].api.erase_person(concert.uid("zebulon"))
    plan = concert.get_plan()
    assert "zebulon" not in f"{plan} {concert.list_facts()}".lower()
    done = plan.tasks[-1]
    assert (done.id, is_pseudonym(done.owner), done.is_done) == (concert.posters, True, True)
    assert len(concert.list_facts()) == 3

    facts = concert.list_facts()
    concert["ana"].api.delete_room(concert.room)
    assert (concert.get_plan().tasks, concert.list_facts()) == (plan.tasks, facts)


def test_only_members_read_the_plan_and_it_lists_no_draft(concert: Concert) -> None:
    room = concert.ask()
    concert.read(room)
    concert.ask(confirm=True)
    assert [question.room_id for question in concert.get_plan("ben").open] == [room]

    concert.join("gus", concert.make_link(room), "Bach").raise_for_status()
    for name in ("gus", "olga"):
        for path in ("plan", "plan.md"):
            assert_problem(concert[name].http.get(f"{concert.path}/{path}"), 403)
        assert_problem(concert[name].http.put(f"{concert.path}/tasks/{concert.piano}", json={"is_done": True}), 403)
