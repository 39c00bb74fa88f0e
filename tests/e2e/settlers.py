"""A club in which twins settle small things. The LLM's answers are scripted."""

from datetime import datetime, timedelta

from parley.client.models import NotificationOut
from parley.testing import Scenario, ScriptedEndpoint
from parley.testing.server import JUNE, RunningServer
from parley.testing.waiting import wait_for
from tests.e2e import stores
from tests.e2e.club import Club, resolve


def backdate_decisions(server: RunningServer, projects: list[str], days: int = 1) -> None:
    """Date these projects' decisions some days before `JUNE`, since a running server's clock cannot be moved on."""
    stores.execute(
        server,
        "UPDATE event SET payload = jsonb_set(payload, '{decision,decided_at}', to_jsonb(%s::text))"
        " WHERE stream = ANY(%s::text[]) AND kind = 'plan_amended'",
        (datetime.fromisoformat(JUNE) - timedelta(days=days)).isoformat(),
        "{" + ",".join(f"project/{project}" for project in projects) + "}",
    )


class Settlers(Club):
    """Cem lets his twin settle small things. Ana asks, and she and Ben answer in person."""

    def __init__(self, server: RunningServer, llm: ScriptedEndpoint) -> None:
        super().__init__(server, llm)
        self.cem = self.uid("cem")
        self.allow()

    def allow(self) -> None:
        self["cem"].api.change_disclosure(self.cem, self.id, mode="settle_for_me")

    def put(self, thing: str, sure: int = 90) -> str:
        """Open a debate in which it is proposed to rename a thing."""
        question = f"What do we call the {thing}?"
        move = resolve(f"A new name for the {thing}", f"We rename the {thing}.")
        self.llm.play(Scenario(question=question, moves=[move], content={f"the {thing}": sure}))
        return self.open(question)

    def settle(self, thing: str) -> str:
        room = self.put(thing)
        self.agree(room, "ana", "ben")
        self.wait_until_closed(room)
        return room

    def find_response(self, room: str) -> str:
        return self.see(room, "cem")["debate"]["you"]["response"]

    def list_notices(self, name: str = "cem") -> list[NotificationOut]:
        return self[name].api.list_notifications(self.uid(name)).notifications

    def list_kinds(self, room: str, name: str = "cem") -> set[str]:
        return {notice.kind for notice in self.list_notices(name) if notice.room_id == room}

    def list_digests(self, name: str = "cem") -> list[NotificationOut]:
        return [notice for notice in self.list_notices(name) if notice.kind == "settled"]

    def await_digest(self, days: int = 1) -> NotificationOut:
        """Return Cem's digest, as if all had been decided so many days ago."""
        backdate_decisions(self.server, [self.id], days)
        [digest] = wait_for(self.list_digests, "Cem gets a digest")
        return digest
