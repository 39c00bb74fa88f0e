"""Live through a club's decisions on a server of 0.6.0, and save its state with what it says of the plan."""

import tempfile
from pathlib import Path
from typing import Any

from parley.testing import Move, Scenario, ScriptedEndpoint
from parley.testing.server import running_server
from parley.testing.waiting import wait_for
from tests.e2e.server import ApiClient, make_meeting, make_options
from tests.releases.plans import ANA, BEN, CEM, DEADLINE, DORA, PROJECT, STATE
from tests.releases.state import SETTINGS, Release, hash_migrations, save_state

TASKS = {"posters": "Ben", "piano": "Ana", "tickets": "Cem", "flowers": "Dora", "programme": "Ben"}
CONCERT = Move(
    "We give a concert.",
    "\n".join(["- We sing in the hall.", *(f"- {owner} sees to the {label}." for label, owner in TASKS.items())]),
    facts={
        "meetings": [{"label": "concert", "start": "2026-06-27T19:00", "end": "2026-06-27T21:00"}],
        "costs": [{"label": "dues", "amount": 5, "currency": "EUR", "per": "month"}],
        "dishes": [{"label": "soup"}],
        "tasks": [
            {"label": label, "owner": owner, "hours": 2, "last_day": "2026-06-02" if owner == "Ana" else "2026-06-20"}
            for label, owner in TASKS.items()
        ],
    },
)
NOON = "2026-06-01T12:00:00+01:00"
MOTTO = Move("We sing for joy.", "- Our motto is joy.")


class Club:
    """Ana's club. All of its rooms wait until she closes them."""

    def __init__(self, client: ApiClient) -> None:
        self.client = client
        self.rooms: dict[str, str] = {}

    def send(self, method: str, path: str, **body: Any) -> None:
        self.client.http.request(method, path, json=body or None).raise_for_status()
        self.client.wait_for_jobs()

    def read_plan(self) -> dict[str, Any]:
        return self.client.http.get(f"/projects/{PROJECT}/plan").json()

    def find_line(self, words: str) -> str:
        plan = self.read_plan()
        lines = [line for decision in (*plan["decisions"], *plan["history"]) for line in decision["lines"]]
        return next(line["id"] for line in lines if words in line["text"])

    def ask(self, name: str, options: list[Any], people: tuple[str, ...] = (ANA, BEN), **body: Any) -> None:
        """Open a poll with these options, or a debate without any."""
        body |= {"mode": "poll", "lists": [{"name": name, "options": options}]} if options else {"mode": "debate"}
        self.rooms[name] = self.client.open_room(PROJECT, f"{name}?", people, wait_for_people=True, **body)["room_id"]
        self.client.wait_for_result(self.rooms[name])

    def vote(self, name: str, option: str, **body: Any) -> None:
        self.send("PUT", f"/rooms/{self.rooms[name]}/votes/{ANA}", option=option, **body)
        self.client.wait_for_result(self.rooms[name])

    def close(self, name: str, option: str = "") -> None:
        if option:
            self.vote(name, option)
        self.send("POST", f"/rooms/{self.rooms[name]}/close")
        wait_for(lambda: self.client.room(self.rooms[name])["status"] == "closed", f"{name} closes")

    def debate(self, name: str, people: tuple[str, ...]) -> None:
        self.ask(name, [], people)
        proposal = self.client.room(self.rooms[name])["debate"]["proposal"]["id"]
        self.client.api.agree(self.rooms[name], ANA, proposal=proposal)
        self.client.wait_for_result(self.rooms[name])
        self.close(name)

    def reopen(self, name: str) -> None:
        self.send("POST", f"/rooms/{self.rooms[name]}/reopen")
        self.client.wait_for_result(self.rooms[name])

    def mark(self, task: str, *, is_done: bool) -> None:
        self.send("PUT", f"/projects/{PROJECT}/tasks/{self.find_line(task)}", is_done=is_done)


def live(club: Club) -> None:
    """Do all that 0.6.0 allowed to a plan that has the concert."""
    club.mark("posters", is_done=True)
    club.mark("piano", is_done=True)
    club.mark("piano", is_done=False)
    club.send("DELETE", f"/projects/{PROJECT}/members/{CEM}")
    club.send("DELETE", f"/people/{DORA}")

    club.ask("Venue", make_options("church", "barn"), ends=[club.find_line("hall")])
    club.close("Venue", "church")
    club.ask("Programme", make_options("no programme", "a long one"), ends=[club.find_line("the programme")])
    club.close("Programme", "no programme")

    club.ask("Trip", [make_meeting("lake", "2026-06-13T10:00:00Z", "2026-06-13T16:00:00Z"), {"text": "no trip"}])
    club.close("Trip", "lake")
    club.send("PATCH", f"/rooms/{club.rooms['Trip']}", cancelled=True)
    club.client.wait_for_result(club.rooms["Trip"])

    club.ask("Colour", make_options("red", "blue"))
    club.close("Colour", "red")
    club.reopen("Colour")
    club.close("Colour", "blue")

    # Its only line is ended before the room adopts it once more.
    club.ask("Drink", make_options("tea", "milk"))
    club.close("Drink", "tea")
    club.ask("Other drink", make_options("cocoa", "juice"), ends=[club.find_line("tea")])
    club.close("Other drink", "cocoa")
    club.reopen("Drink")
    club.close("Drink")

    monday = make_meeting("Monday", "2026-06-15T18:00:00Z", "2026-06-15T20:00:00Z")
    tuesday = make_meeting("Tuesday", "2026-06-16T18:00:00Z", "2026-06-16T20:00:00Z")
    club.ask("Rehearsal", [monday, tuesday])
    club.close("Rehearsal", "Monday")
    club.reopen("Rehearsal")
    club.vote("Rehearsal", "Tuesday")

    club.debate("Motto", (ANA, BEN))
    club.reopen("Motto")

    club.ask("Outing", make_options("hiking", "bowling"), closes_at=DEADLINE)
    club.vote("Outing", "bowling")


def save_club() -> None:
    with tempfile.TemporaryDirectory() as folder, ScriptedEndpoint() as llm:
        llm.play(Scenario("Concert", moves=[CONCERT]))
        llm.play(Scenario("Motto", moves=[MOTTO]))
        settings = SETTINGS | llm.environment
        with running_server(Path(folder), **settings) as server, (client := ApiClient.at(server.url)).http:
            files = {"ana": {"notes.md": "I love singing."}, "ben": {}, "cem": {}, "dora": {}}
            client.create_group(PROJECT, files, opted_in=True)
            club = Club(client)
            club.debate("Concert", (ANA, BEN, CEM, DORA))

        with running_server(Path(folder), NOON, **settings) as server, (client := ApiClient.at(server.url)).http:
            club.client = client
            live(club)
            wait_for(lambda: "task_due" in client.http.get(f"/people/{ANA}/notifications").text, "Ana is reminded")
            observed = {"plan": club.read_plan(), "calendar": client.api.get_room_calendar(club.rooms["Concert"])}
        release = Release(rooms=club.rooms, debate="", observed=observed, migrations=hash_migrations(), events=[])
        save_state(Path(folder), release, STATE)


if __name__ == "__main__":
    save_club()
