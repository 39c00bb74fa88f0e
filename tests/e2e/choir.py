"""A project with an owner, a member and guests, and options for its rooms."""

from io import BytesIO
from typing import Any
from uuid import uuid4
from zipfile import ZipFile

import httpx

from parley.testing.server import RunningServer
from parley.testing.waiting import wait_for
from serving.auth.tokens import issue_local_token
from tests.e2e.server import ApiClient, make_meeting, make_options

RETREAT = make_meeting("Retreat", "2027-02-01T09:00:00Z", "2027-02-01T17:00:00Z")
DAY_AFTER = make_meeting("Later", "2027-02-02T09:00:00Z", "2027-02-02T17:00:00Z")


def offer(*labels: str) -> list[dict[str, object]]:
    return [{"name": "Choice", "options": make_options(*labels)}]


class Choir:
    """A project that Ana owns, with Ben as a member. People are given by first name, and are created on first use."""

    def __init__(self, server: RunningServer) -> None:
        self.server = server
        self.id = f"choir-{uuid4().hex[:6]}"
        self.path = f"/projects/{self.id}"
        self.clients = dict[str, ApiClient]()
        self["ana"].api.put_project(self.id, title="Nightingales", members=[self.uid("ana")])
        self.link = self.make_link()
        self.join("ben", self.link).raise_for_status()

    def close(self) -> None:
        for client in self.clients.values():
            client.http.close()

    def uid(self, name: str) -> str:
        return f"{name}-{self.id}"

    def __getitem__(self, name: str) -> ApiClient:
        if name not in self.clients:
            self.clients[name] = ApiClient.at(self.server.url, issue_local_token(self.server.state, self.uid(name)))
            self.clients[name].create_person(self.uid(name))
        return self.clients[name]

    def ask(self, by: str = "ana", others: tuple[str, ...] = (), **terms: Any) -> str:
        terms = {"lists": offer("Bach", "Verdi", "Orff"), "mode": "poll"} | terms
        people = [self.uid(name) for name in (by, *others)]
        return self[by].open_room(self.id, "What is next?", people, wait_for_people=True, **terms)["room_id"]

    def make_link(self, room: str | None = None, by: str = "ana") -> dict[str, str]:
        return self[by].http.post(f"{self.path}/links", json={"room": room}).raise_for_status().json()

    def join(self, name: str, link: dict[str, str], option: str = "", room: str | None = None) -> httpx.Response:
        body = {"token": link["url"].rpartition("/")[2], "room": room, "vote": {"option": option} if option else None}
        return self[name].http.put(f"{self.path}/members/{self.uid(name)}", json=body)

    def vote(self, name: str, room: str, option: str) -> None:
        self[name].http.put(f"/rooms/{room}/votes/{self.uid(name)}", json={"option": option}).raise_for_status()

    def read(self, room: str) -> dict[str, Any]:
        return self["ana"].http.get(f"/rooms/{room}/details?wait_s=50").raise_for_status().json()

    def get_own(self, name: str, what: str) -> httpx.Response:
        path = f"/rooms?person={self.uid(name)}" if what == "rooms" else f"/people/{self.uid(name)}/{what}"
        return self[name].http.get(path).raise_for_status()

    def list_inbox(self, name: str) -> list[str]:
        """List the kinds of a person's notifications, except those about the account, which their token causes."""
        notifications = self.get_own(name, "notifications").json()["notifications"]
        return [notification["kind"] for notification in notifications if notification["project"]]

    def read_notice(self, name: str, kind: str) -> str:
        wait_for(lambda: kind in self.list_inbox(name), f"{name} is told")
        [notice] = (
            notification
            for notification in self.get_own(name, "notifications").json()["notifications"]
            if notification["kind"] == kind
        )
        return notice["text"]

    def read_export(self, name: str) -> list[bytes]:
        with ZipFile(BytesIO(self.get_own(name, "export").content)) as export:
            return list(map(export.read, export.namelist()))

    def edit(self, room: str, *labels: str) -> None:
        self["ana"].http.patch(f"/rooms/{room}", json={"lists": offer(*labels)}).raise_for_status()
        self.read(room)

    def change_seat(self, method: str, name: str, room: str, **params: bool) -> httpx.Response:
        return self["ana"].http.request(method, f"/rooms/{room}/participants/{self.uid(name)}", params=params)

    def refuse_all(self, room: str, *names: str) -> None:
        """Have these people say No to every option, and close the room undecided."""
        for name in names:
            self[name].api.cast_vote(room, self.uid(name), answers=dict.fromkeys(("Bach", "Verdi", "Orff"), "no"))
        self["ana"].api.close_room(room)
        state = self.read(room)
        assert (state["status"], state["winner"]) == ("closed", None)

    def decide(self, room: str) -> dict[str, Any]:
        self["ana"].http.post(f"/rooms/{room}/close").raise_for_status()
        return self.read(room)

    def is_booked(self, name: str) -> bool:
        body = {"person": self.uid(name), "context": "Hiking?", "options": ["1 February 2027 at 10:00"]}
        response = self[name].http.post("/recommendations/generate", json=body).raise_for_status()
        return response.json()["recommendations"][0]["status"] == "vetoed"
