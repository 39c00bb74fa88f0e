"""Ana, Ben and Cem in Berlin, who decide things together, and the moves of their scripted mediator."""

from typing import Any

from parley.client import models
from parley.testing import Move, Scenario, ScriptedEndpoint
from parley.testing.server import RunningServer
from parley.testing.waiting import wait_for
from tests.e2e.choir import Choir
from tests.e2e.forms import enter
from tests.e2e.server import ApiClient

type Json = dict[str, Any]

MEMBERS = ("ana", "ben", "cem")


def meeting(label: str, day: str, start: str = "19:00", end: str = "21:00", repeats: str = "") -> Json:
    return {"label": label, "start": f"{day}T{start}", "end": f"{day}T{end}", "repeats": repeats}


def task(label: str, owner: str, last_day: str, **more: object) -> Json:
    return {"label": label, "owner": owner, "last_day": last_day, **more}


def resolve(headline: str, *lines: str, ends: tuple[str, ...] = (), **facts: list[Json]) -> Move:
    """Return the mediator's move for a decision with these points. A fact is stated in the line that has its label."""
    return Move(headline, "\n".join(f"- {line}" for line in lines), facts=facts, ends=ends)


class Club(Choir):
    """A project that Ana owns. All twins speak, and each has one entry to speak from."""

    def __init__(self, server: RunningServer, llm: ScriptedEndpoint) -> None:
        super().__init__(server)
        self.llm = llm
        self.operator = self.clients["operator"] = ApiClient.at(server.url)
        self.join("cem", self.link).raise_for_status()
        for name in MEMBERS:
            self.move_to(name, "Europe/Berlin")
            self[name].api.change_disclosure(self.uid(name), self.id, mode="speak_for_me")
            self.enter(name, type="preference", subject="eating out", score=0.6)

    def move_to(self, name: str, timezone: str) -> None:
        self[name].create_person(self.uid(name), timezone=timezone)

    def enter(self, name: str, **value: object) -> None:
        """Fill in the profile's form."""
        enter(self[name], self.uid(name), value)

    # --- rooms

    def open(self, question: str, by: str = "ana", **terms: Any) -> str:
        """Put a question to all members, and return its room once that has a first result."""
        self.operator.wait_for_jobs()
        body = {"project": self.id, "question": question, "mode": "debate", "wait_for_people": True} | terms
        room = self[by].http.post("/rooms", json=body).raise_for_status().json()["room_id"]
        self.see(room, by)
        return room

    def propose(self, question: str, move: Move, by: str = "ana", **terms: Any) -> str:
        """Open a debate in which the mediator makes this move."""
        self.llm.play(Scenario(question=question, moves=[move]))
        return self.open(question, by, **terms)

    def adopt(self, question: str, move: Move, by: str = "ana", **terms: Any) -> str:
        """Hold a debate in which everybody agrees to this move."""
        room = self.propose(question, move, by, **terms)
        self.agree(room, *MEMBERS)
        assert self.wait_until_closed(room)["winner"] == move.headline
        return room

    def see(self, room: str, name: str = "ana") -> Json:
        """Return a room as somebody sees it, once it has counted all that has come in."""
        self[name].wait_for_result(room)
        self.operator.wait_for_jobs()
        return self[name].wait_for_result(room)

    def agree(self, room: str, *names: str) -> None:
        proposal = self.see(room)["debate"]["proposal"]["id"]
        for name in names:
            self[name].api.agree(room, self.uid(name), proposal=proposal)

    def confide(self, room: str, name: str, text: str, *, veto: bool = False) -> None:
        """Object to the mediator alone."""
        self[name].api.object_to_proposal(room, self.uid(name), text=text, private=True, veto=veto)

    def end_pause(self, room: str) -> Json:
        """Hold the pass that would follow the pause."""
        self["ana"].api.request_pass(room)
        return self.see(room)

    def close_room(self, room: str) -> Json:
        self["ana"].api.close_room(room)
        return self.wait_until_closed(room)

    def wait_until_closed(self, room: str) -> Json:
        wait_for(lambda: self["ana"].room(room)["status"] == "closed", "the room closes")
        return self["ana"].room(room)

    # --- the plan

    @property
    def plan(self) -> models.PlanOut:
        return self["ana"].api.get_plan(self.id)

    def list_holding(self, words: str = "") -> list[str]:
        return [line.text for decision in self.plan.decisions for line in decision.lines if words in line.text]

    def find_line(self, words: str) -> str:
        [id] = [line.id for decision in self.plan.decisions for line in decision.lines if words in line.text]
        return id

    def wait_until_told(self, name: str, kind: str, about: str) -> None:
        """Wait for a notification of this kind that has these words in its title or text."""

        def is_told() -> bool:
            notices = self[name].api.list_notifications(self.uid(name)).notifications
            return any(notice.kind == kind and about in f"{notice.title} {notice.text}" for notice in notices)

        wait_for(is_told, f"{name} is told of {about}")
