"""A Locust test of chat, uploads and rooms: `make load`, or `locust -f deploy/locustfile.py --host URL`.

Each user creates a person, who is not deleted, on a server without authentication. Wrong answers count as failures.
"""

import itertools
import time
from typing import Any
from uuid import uuid4

from locust import HttpUser, between, task

DISHES = ("sushi", "pizza", "curry", "tacos")
GROUP_SIZE = 4
TIMEOUT_S = 120.0

_run = uuid4().hex[:8]
_numbers = itertools.count()
_groups: dict[int, list[str]] = {}


class ParleyUser(HttpUser):
    """A simulated person who likes one dish."""

    wait_time = between(1, 5)

    def on_start(self) -> None:
        """Create the person, upload their preference and join a group."""
        number = next(_numbers)
        self.uid = f"load-{_run}-{number}"
        self.dish = DISHES[number % len(DISHES)]
        self.client.put(f"/people/{self.uid}", json={"name": f"Person {number}"}, name="/people/{uid}")
        self.upload_note(f"I love {self.dish}.")

        self.group = _groups.setdefault(number // GROUP_SIZE, [])
        self.group.append(self.uid)

    @task(20)
    def chat(self) -> None:
        """Ask the twin about the preference and check its answer."""
        with self.measure("complete answer"):
            body = {"session_id": "load", "message": "What do you like to eat?"}
            events = self.client.post(f"/twin/{self.uid}/chat", json=body, name="/twin/{uid}/chat").text
            assert self.dish in events.partition("event: done")[2], "the answer does not name the dish"

    @task(5)
    def profile(self) -> None:
        """Read the profile."""
        self.client.get(f"/twin/{self.uid}/profile", name="/twin/{uid}/profile")

    @task(3)
    def recommend(self) -> None:
        """Request a recommendation."""
        self.client.post("/recommendations/generate", json={"person": self.uid, "context": "What should I eat?"})

    @task(1)
    def upload(self) -> None:
        """Upload a new note without preferences."""
        self.upload_note(f"The parcel {uuid4().hex[:6]} arrived on Monday. It is in the hall.")

    @task(1)
    def decide(self) -> None:
        """Open a room for the group and wait for its result."""
        people = list(self.group)
        self.client.put(f"/projects/{self.uid}", json={"title": "Lunch", "members": people}, name="/projects/{id}")
        lists = [{"name": "dish", "options": DISHES}]
        body = {"project": self.uid, "question": "What do we eat?", "participants": people, "lists": lists}
        with self.measure("room until result"):
            room = self.client.post("/rooms", json=body).json()["room_id"]
            assert self.poll("/rooms/{id}/details", room, "result")["result"]["winner"], "nothing was decided"

    def upload_note(self, text: str) -> None:
        """Upload a text and wait until it is ingested."""
        with self.measure("upload until ingested"):
            response = self.client.post("/upload", data={"person": self.uid}, files={"files": ("note.md", text)})
            [file] = self.poll("/uploads/{id}", response.json()["upload_id"], "done")["files"]
            assert file["state"] == "ingested", "the file was dead-lettered"

    def poll(self, route: str, id: str, field: str) -> dict[str, Any]:
        """Request a route until `field` is set in the response, and return that response."""
        deadline = time.monotonic() + TIMEOUT_S
        while not (state := self.client.get(route.format(id=id), name=route).json()).get(field):
            assert time.monotonic() < deadline, f"no {field} in time"
            time.sleep(0.5)
        return state

    def measure(self, name: str) -> Any:
        """Time a block as one row of the report. An exception counts as that row's failure."""
        return self.environment.events.request.measure("WHOLE", name)
