"""Take the story's steps over HTTP, as members who are signed in."""

from copy import replace
from datetime import timedelta
from typing import Any, override

from evals.club_year.llm import ClubEndpoint
from evals.club_year.steps import (
    AddTask,
    Agreed,
    CallOff,
    Debate,
    DeleteRoom,
    Finish,
    HandOver,
    Json,
    Leave,
    Line,
    LineStep,
    Move,
    Poll,
    Skip,
    Step,
    list_holding,
    name_day,
)
from evals.club_year.story import MEMBERS
from evals.temporary_server import TemporaryServer, wait_until
from serving.auth.tokens import issue_local_token

ZONE = "Europe/Berlin"
PLAN = "/projects/choir/plan"

_PROJECT = "/projects/choir"
_OWNER = MEMBERS[0]
_KEEP = "Keep it as it is"
_PATIENCE_S = 300


class Club:
    """The choir on one server.

    Attributes:
        agreed: What should hold after the steps so far.
        rooms: How many it has opened.
    """

    def __init__(self, server: TemporaryServer, llm: ClubEndpoint) -> None:
        self.server = server
        self.agreed = Agreed()
        self.rooms = 0
        self._llm = llm
        self._members = list(MEMBERS)
        self._tokens = {uid: issue_local_token(server.state, uid) for uid in MEMBERS}

    def found(self) -> None:
        """Register the members, and have them join the project."""
        for uid in MEMBERS:
            self.send("PUT", f"/people/{uid}", uid, name=uid.title(), timezone=ZONE)
        self.send("PUT", _PROJECT, title="Choir", members=[_OWNER])
        token = self.send("POST", f"{_PROJECT}/links")["url"].rpartition("/")[2]
        for uid in MEMBERS[1:]:
            self.send("PUT", f"{_PROJECT}/members/{uid}", uid, token=token)

    def request(self, method: str, path: str, by: str = _OWNER, /, **body: object) -> Any:
        """Send a member's request, and return the response. Raises ValueError for an error."""
        headers = {"Authorization": f"Bearer {self._tokens[by]}"}
        response = self.server.api.http.request(method, path, headers=headers, json=None if method == "GET" else body)
        if response.is_error:
            raise ValueError(f"{method} {path} failed with {response.status_code}: {response.text[:500]}")
        return response

    def send(self, method: str, path: str, by: str = _OWNER, /, **body: object) -> Any:
        """Send a request as `request` does, and return its JSON, if any."""
        response = self.request(method, path, by, **body)
        return response.json() if response.content else None

    def play(self, step: Step) -> None:
        """Take a step. One on a line that the plan has lost is left out, as members would find no button for it."""
        match step:
            case Debate():
                self._debate(step)
            case Poll():
                self._poll(step)
            case AddTask():
                self._add_task(step.line)
            case Leave():
                self.send("DELETE", f"{_PROJECT}/members/{step.member}", step.member)
                self._members.remove(step.member)
            case _ if shown := self._find(step.line):
                self._change(step, shown)
        self.agreed.record(step)

    def mark_task(self, id: str, by: str = _OWNER, /, **change: object) -> None:
        """Change the task with this ID."""
        self.send("PUT", f"{_PROJECT}/tasks/{id}", by, **change)

    def _add_task(self, line: Line) -> None:
        self.send("POST", f"{_PROJECT}/tasks", line.owner or _OWNER, label=line.text, due=str(line.due))

    def _change(self, step: LineStep, shown: Json) -> None:
        """Take a step on a line, which is `shown` so in the plan."""
        owner = self.agreed.lines[step.line.text].owner or _OWNER
        call_off = f"{_PROJECT}/meetings/{shown['id']}/call-off"
        match step:
            case Finish():
                self.mark_task(shown["id"], owner, is_done=True)
            case Move():
                self.mark_task(shown["id"], owner, due=str(step.due))
            case HandOver():
                self.mark_task(shown["id"], step.owner or owner, is_mine=step.owner is not None)
            case Skip():
                self.send("POST", call_off, day=str(step.day))
            case CallOff():
                self.send("POST", call_off)
            case DeleteRoom():
                self.send("DELETE", f"/rooms/{shown['room_id']}")

    def _debate(self, debate: Debate) -> None:
        room = self._open(debate, f"{debate.title}: what shall we do?", "debate")
        if not room["debate"]["proposal"]:
            raise ValueError(f"{debate.title} has no proposal: {room['debate']['notice']}")

        proposal = room["debate"]["proposal"]["id"]
        for uid in self._members:
            if uid not in debate.absent:
                self.send("PUT", f"/rooms/{room['room_id']}/agreements/{uid}", uid, proposal=proposal)
        self._close(room["room_id"])

    def _poll(self, poll: Poll) -> None:
        choices = [" or ".join(line.text for line in options) for options in poll.lists.values()]
        room = self._open(poll, f"{poll.title}: {'? '.join(choices)}?", "poll")

        wanted = [_KEEP] if poll.keeps else [options[0].text for options in poll.lists.values()]
        offered = [option for listed in room["understanding"]["lists"] for option in listed["options"]]
        answers = {option["id"]: "yes" if option["text"].startswith(tuple(wanted)) else "no" for option in offered}
        for uid in self._members:
            self.send("PUT", f"/rooms/{room['room_id']}/votes/{uid}", uid, answers=answers)
        self._close(room["room_id"])

    def _open(self, room: Debate | Poll, question: str, mode: str) -> Json:
        """Open a room about the lines that it would end, and return its state once the twins have finished."""
        self._llm.room = room
        self.rooms += 1
        ends = [shown["id"] for shown in map(self._find, room.ends) if shown]
        body = {"project": "choir", "question": question, "mode": mode, "ends": ends, "wait_for_people": True}
        return self._await_count(self.send("POST", "/rooms", **body)["room_id"])

    def _close(self, id: str) -> None:
        """Close a room, unless it has closed by itself. Raises ValueError unless its result is firm."""
        room = self._await_count(id)
        if room["status"] == "open":
            self.send("POST", f"/rooms/{id}/close")
            room = self._await_count(id)
        if not room["winner"] or room["result"]["provisional"]:
            raise ValueError(f"{room['title']} has no firm result: the script may no longer fit the prompts")

    def _await_count(self, id: str) -> Json:
        def read_counted() -> Json | None:
            room = self.send("GET", f"/rooms/{id}/details?wait_s=30")
            return room if room["phase"] == "done" else None

        return wait_until(read_counted, "the room has counted", 0.1, _PATIENCE_S)

    def _find(self, line: Line) -> Json | None:
        """Return a line as the plan shows it, if it holds there."""
        return next((shown for shown in list_holding(self.send("GET", PLAN)) if line.text in shown["text"]), None)


class OldClub(Club):
    """The choir on 0.6.0, where only a room changes a line, except that a task can be marked as done."""

    @override
    def _add_task(self, line: Line) -> None:
        self._debate(Debate("A further task", [line]))

    @override
    def _change(self, step: LineStep, shown: Json) -> None:
        match step:
            case Finish() if step.line.repeats:  # A mark would finish the chore for good.
                pass
            case Move():
                self._restate(step.line, due=step.due)
            case HandOver() if step.owner != self.agreed.lines[step.line.text].owner:
                self._restate(step.line, owner=step.owner)
            case Skip():  # The series begins anew after that day.
                skips = (*self.agreed.lines[step.line.text].skips, step.day)
                self._restate(step.line, skips=skips, meets_on=step.day + timedelta(weeks=1))
            case CallOff():
                self.send("PATCH", f"/rooms/{shown['room_id']}", cancelled=True)
                self._await_count(shown["room_id"])
            case Finish() | DeleteRoom():
                super()._change(step, shown)

    @override
    def _poll(self, poll: Poll) -> None:
        """Hold a poll, whose organiser lists the option to keep the plan if the members want that."""
        lists = {name: [*options, Line(_KEEP)] for name, options in poll.lists.items()} if poll.keeps else poll.lists
        super()._poll(replace(poll, lists=lists))

    def _restate(self, line: Line, **changes: Any) -> None:
        """Hold a debate that replaces a line with a changed copy."""
        changed = replace(self.agreed.lines[line.text], **changes)
        text = "".join([line.text, *(f" Not on {name_day(day)}." for day in changed.skips)])
        self._debate(Debate("A small change", [replace(changed, text=text)], ends=[line]))
