"""A team of three that decides on times to meet."""

from dataclasses import dataclass
from typing import Any

from parley.testing.waiting import wait_for
from tests.e2e.server import ApiClient

EARLY = "16 June 2026 10:00-11:00"
LATE = "16 June 2026 15:00-16:00"
NEXT_DAY = "17 June 2026 10:00-11:00"
type State = dict[str, Any]


@dataclass
class Team:
    """Ana prefers mornings. Nothing is known of Ben and Cleo."""

    client: ApiClient
    project: str
    ana: str
    ben: str
    cleo: str

    def open(self, *times: str, what: str = "budget meeting", **body: Any) -> State:
        body = {"project": self.project, "participants": [self.ana, self.ben], "mode": "poll", **body}
        question = body.pop("question", f"When is the {what}: {' or '.join(times or (EARLY, LATE))}?")
        return self.client.open_room(question=question, **body)

    def wait(self, room: State, results: int = 1) -> State:
        def check() -> State | None:
            state = self.client.room(room["room_id"])
            return state if state["phase"] == "done" and len(state["progress"]["rounds"]) >= results else None

        return wait_for(check, "the room is done")

    def decide(self, *times: str, **body: Any) -> State:
        return self.wait(self.open(*times, **body))

    def send(self, room: State, method: str, path: str, **body: Any) -> State:
        self.client.http.request(method, f"/rooms/{room['room_id']}/{path}", json=body or None).raise_for_status()
        return self.wait(room)

    def vote(self, room: State, person: str, option: str) -> State:
        return self.send(room, "PUT", f"votes/{person}", option=option)

    def choose(self, person: str, time: str, *others: str, **body: Any) -> State:
        """Decide a room in which a person has voted for a time. By default, the other one is `EARLY`."""
        room = self.decide(time, *others or [EARLY], wait_for_people=True, **body)
        self.vote(room, person, time)
        return self.send(room, "POST", "close")

    def move(self, room: State, time: str, **body: Any) -> State:
        """Replace a room's decision with another time, in a new room."""
        plan = self.client.api.get_plan(self.project)
        [decision] = (decided for decided in plan.decisions if decided.room_id == room["room_id"])
        lists = [{"name": "time", "options": [time, EARLY], "changes": [time]}]
        return self.choose(self.ana, time, ends=[line.id for line in decision.lines], lists=lists, **body)

    def change(self, room: State, **body: Any) -> State:
        self.client.http.patch(f"/rooms/{room['room_id']}", json=body).raise_for_status()
        return self.wait(room)

    def answer(self, room: State, person: str, answer: str) -> State:
        question, *_ = self.client.http.get(f"/people/{person}/questions?room={room['room_id']}").json()
        body = {"question": question["id"], "answer": answer}
        self.client.http.post(f"/people/{person}/answers", json=body).raise_for_status()
        return self.wait(room)

    def block(self, person: str, day: int) -> None:
        event = f"BEGIN:VEVENT\nUID:{day}\nDTSTART:202606{day}T090000Z\nDTEND:202606{day}T120000Z\nEND:VEVENT"
        self.client.upload(person, {f"{day}.ics": f"BEGIN:VCALENDAR\nVERSION:2.0\n{event}\nEND:VCALENDAR\n"})

    def is_busy(self, person: str, time: str = EARLY) -> bool:
        return "not free" in self.client.ask(person, f"Am I free on {time}?")["answer"]
