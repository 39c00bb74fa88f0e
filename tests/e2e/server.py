"""A real server for tests, used over HTTP."""

import json
import os
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Generator, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from itertools import count
from pathlib import Path
from typing import Any, Self

import httpx
import psutil
from pydantic import TypeAdapter

from parley.client import Client, Timeouts
from parley.client.calls import ServerEvent
from parley.profile.values import ProfileValue
from parley.settings import REPOSITORY, Settings
from parley.system.processes import ProcessId, list_process_tree, read_command_line
from scenarios.demo.consent import opt_in
from serving.runtime.lifecycle import MAX_START_S, StartProgress, measure_memory, stop_server
from tests.e2e.forked_server import CAN_FORK, fork_server
from tests.patience import PATIENCE_S
from tests.sse import parse_events

JUNE = "2026-06-01T09:00:00+01:00"
JULY = "2026-07-06T18:00:00+02:00"
"""The fixed clocks of the two demo stories."""

SINGLE_PROCESS = {"PARLEY_RAY__ADDRESS": "none"}
"""The same routes, twins, rooms and stores without Ray: for tests that are not about processes."""

_TLS = httpx.create_ssl_context()  # or each client would load all root certificates again
_NOT_INHERITED = ("PARLEY_", "OPENAI_", "ANTHROPIC_", "GEMINI_", "MEM0_API", "GOOGLE_API_KEY")


def wait_for[T](poll: Callable[[], T | bool | None], what: str, within_s: float = PATIENCE_S) -> T:
    """Return the first truthy result of `poll`. Fail after `within_s` seconds."""
    deadline = time.monotonic() + within_s
    pause = 0.05
    while time.monotonic() < deadline:
        if found := poll():
            return found
        time.sleep(pause)
        pause = min(pause * 1.3, 0.5)  # fast polling would take CPU time from the server
    raise AssertionError(f"timed out after {within_s:.0f} s: {what}")


@dataclass
class RunningServer:
    """A server's state folder, base URL, supervisor pid and fixed clock."""

    state: Path
    url: str
    pid: int
    now: str = JUNE

    def descendants(self, prefix: str) -> list[int]:
        """Return the pids of the server's processes whose command line starts with `prefix`."""
        return [pid for pid in list_process_tree(self.pid) if read_command_line(pid).startswith(prefix)]

    def find_raylet(self) -> psutil.Process:
        [pid] = [pid for pid in list_process_tree(self.pid) if "/raylet/raylet" in read_command_line(pid)]
        return psutil.Process(pid)

    def list_processes(self) -> list[int]:
        """Return the pids of the supervisor, the embedded stores and all their descendants."""
        roots = (self.pid, self.store_process("postgres").pid, self.store_process("graph").pid)
        return [pid for root in roots for pid in list_process_tree(root)]

    def kill_all(self) -> None:
        """Kill all processes at once with SIGKILL, and wait until they are gone."""
        processes = [process for process in map(ProcessId.find, self.list_processes()) if process]
        for process in processes:
            process.stop(signal.SIGKILL, within_s=0)
        wait_for(lambda: not any(process.running for process in processes), "the killed processes are gone")

    def wait_while_loading(self, is_done: Callable[[], bool], what: str) -> None:
        """Wait for as long as the server loads code, however slowly, as `parley serve` does. Fail once it stalls."""
        progress = StartProgress(time.monotonic())

        def poll() -> bool:
            reason = progress.check(time.monotonic(), measure_memory(self.pid))
            assert reason is None, f"the server {reason}: {what}"
            return is_done()

        wait_for(poll, what, MAX_START_S)

    def store_process(self, name: str) -> ProcessId:
        """Return the process of the embedded store "postgres" or "graph"."""
        [pid_file] = (self.state / name).glob("*.pid")
        found = ProcessId.read(pid_file)
        assert found is not None, f"{pid_file} names no process"
        return found


@contextmanager
def running_server(state: Path, now: str = JUNE, **settings: str) -> Generator[RunningServer]:
    """Run a server for the duration of the block. `settings` are environment variables."""
    environment = server_environment(state, now, settings)
    try:
        if CAN_FORK and SINGLE_PROCESS.items() <= environment.items():
            server = fork_server(Settings(state=state), environment)
            yield RunningServer(state, server.url, server.identity.pid, now)
        else:
            yield start_server(state, now, **settings)
    finally:
        stop_server(Settings(state=state))


def start_server(state: Path, now: str = JUNE, **settings: str) -> RunningServer:
    """Start or find the server of a state folder with `parley serve`. The caller must stop it."""
    command = [sys.executable, "-m", "serving", "serve"]
    environment = server_environment(state, now, settings)
    result = subprocess.run(command, cwd=REPOSITORY, env=environment, capture_output=True, text=True)
    assert result.returncode == 0, f"`parley serve` failed: {result.stderr or result.stdout}"

    info = json.loads((state / "server.json").read_text())
    return RunningServer(state, info["url"], info["pid"], now)


def server_environment(state: Path, now: str, settings: Mapping[str, str]) -> dict[str, str]:
    inherited = {name: value for name, value in os.environ.items() if not name.startswith(_NOT_INHERITED)}
    inherited["PARLEY_STORES__RECONCILE"] = "17 0 1 * *"  # at its start, and not in the middle of a test
    inherited["PARLEY_INGESTION__PLAN_WATCH"] = "17 0 1 * *"
    inherited["PARLEY_INGESTION__VALUES_DELAY_S"] = "86400"  # not while another test counts LLM calls
    if os.environ.get("PARLEY_TEST_RAY") == "0":  # faster during development
        inherited |= SINGLE_PROCESS
    return inherited | {"PARLEY_STATE": str(state), "PARLEY_NOW": now, "PARLEY_SERVE__PORT": "0", **settings}


def summarise_entry(entry: dict[str, Any]) -> str:
    """Reduce a profile entry to its kind and its object, such as "like tea"."""
    if entry["choice"]:
        return f"choice {entry['choice']['label']}"
    if entry["value"] is None:
        return entry["description"]
    edge = TypeAdapter(ProfileValue).validate_python(entry["value"]).to_edge()
    return f"{edge.kind} {edge.object}"


@dataclass
class ApiClient:
    """Test helpers around the typed client `api`. `http` gives access to raw responses."""

    api: Client
    _numbers: Iterator[int] = field(default_factory=lambda: count(1))

    @classmethod
    def at(cls, url: str, token: str | None = None) -> Self:
        timeouts = Timeouts(PATIENCE_S, PATIENCE_S, pause_s=0.1)
        return cls(Client(url, token=token, timeouts=timeouts, verify=_TLS))

    @property
    def http(self) -> httpx.Client:
        return self.api.http

    # --- people and uploads

    def create_person(self, uid: str, name: str = "", timezone: str = "UTC", aliases: Sequence[str] = ()) -> str:
        self.api.put_person(uid, name=name or uid.split("-")[0].title(), timezone=timezone, aliases=aliases)
        return uid

    def create_project(self, id: str, *members: str) -> str:
        self.api.put_project(id, title=id.title(), members=members)
        return id

    def create_group(
        self, project: str, files: Mapping[str, Mapping[str, str]], timezone: str = "UTC", *, opted_in: bool = False
    ) -> list[str]:
        """Create a project with members `<name>-<project>`, ingest their files, and return their ids."""
        uids = [self.create_person(f"{name}-{project}", timezone=timezone) for name in files]
        self.create_project(project, *uids)
        uploads = [self.post_upload(uid, own) for uid, own in zip(uids, files.values(), strict=True) if own]
        for upload in uploads:
            self.wait_for_upload(assert_accepted(upload)["upload_id"])
        for uid in uids if opted_in else ():
            self.opt_in(uid, project)
        return uids

    def opt_in(self, person: str, project: str) -> None:
        """Let a member's twin name what it knows now, except private entries."""
        opt_in(self.api, person, project)

    def post_upload(self, person: str, files: Mapping[str, str | bytes], project: str | None = None) -> httpx.Response:
        """Send files in the given order, and return the raw response."""
        parts = [("files", (name, data.encode() if isinstance(data, str) else data)) for name, data in files.items()]
        form = {"person": person} | ({"project": project} if project else {})
        return self.http.post("/upload", data=form, files=parts)

    def wait_for_upload(self, upload: str) -> list[dict[str, Any]]:
        """Return an upload's files once each is ingested or dead-lettered."""

        def poll() -> dict[str, Any] | None:
            status = self.http.get(f"/uploads/{upload}").raise_for_status().json()
            return status if status["done"] else None

        return wait_for(poll, f"upload {upload} is done")["files"]

    def upload(self, person: str, files: Mapping[str, str | bytes], project: str | None = None) -> list[dict[str, Any]]:
        """Upload and wait; every file must be ingested."""
        found = self.wait_for_upload(assert_accepted(self.post_upload(person, files, project))["upload_id"])
        assert [file["state"] for file in found] == ["ingested"] * len(files), found
        return found

    # --- chat

    def chat(self, person: str, message: str, **body: Any) -> httpx.Response:
        payload = {"session_id": f"s{next(self._numbers)}", "message": message, **body}
        return self.http.post(f"/twin/{person}/chat", params={"stream": "false"}, json=payload)

    def ask(self, person: str, message: str, **body: Any) -> dict[str, Any]:
        """Send a chat message and return the committed answer. Without `session_id`, it gets its own session."""
        response = self.chat(person, message, **body)
        assert response.is_success, response.text
        return response.json()

    def stream_chat(self, person: str, message: str, **body: Any) -> list[ServerEvent]:
        """The whole stream of an answer."""
        payload = {"session_id": f"s{next(self._numbers)}", "message": message, **body}
        with self.http.stream("POST", f"/twin/{person}/chat", json=payload) as response:
            assert response.status_code == 200, response.read()
            assert response.headers["content-type"].startswith("text/event-stream")
            return list(parse_events(response.iter_text()))

    def profile(self, person: str) -> dict[str, Any]:
        return self.http.get(f"/twin/{person}/profile").raise_for_status().json()

    def list_preferences(self, person: str) -> list[str]:
        """Return the current profile entries as sorted strings, such as "like tea"."""
        entries = self.profile(person)["entries"]
        return sorted(summarise_entry(entry) for entry in entries if not entry["superseded"])

    def wait_until_healthy(self) -> None:
        def is_healthy() -> bool:
            with suppress(httpx.TransportError):
                return self.http.get("/healthz").json().get("status") == "ok"
            return False

        wait_for(is_healthy, "the server is healthy")

    def wait_for_projections(self) -> None:
        wait_for(lambda: self.api.get_health().lag.rows == 0, "the projections catch up")

    def wait_for_jobs(self) -> None:
        """Wait for the projections, and then for all jobs that are due. With an LLM, rooms are checked in jobs."""

        def is_idle() -> bool:
            jobs = self.api.get_jobs()
            return jobs.waiting + jobs.running == 0

        self.wait_for_projections()
        wait_for(is_idle, "the jobs end")

    def wait_for_notification(self, person: str, text: str) -> None:
        """Wait until a notification to a person says `text`. `wait_for_jobs` does not wait for notifications."""

        def is_told() -> bool:
            return any(text in notice.text for notice in self.api.list_notifications(person).notifications)

        wait_for(is_told, f"{person} is told: {text}")

    def wait_for_entities(self, person: str) -> None:
        """Wait until the named entities in a person's texts are extracted and projected."""
        wait_for(
            lambda: self.api.get_ingestion_status(person, limit=0).names_waiting == 0, "entities are extracted", 300
        )
        self.wait_for_projections()

    # --- rooms

    def open_room(self, project: str, question: str, participants: Sequence[str], **body: Any) -> dict[str, str]:
        payload = {"project": project, "question": question, "participants": list(participants), **body}
        return assert_accepted(self.http.post("/rooms", json=payload))

    def room(self, room: str) -> dict[str, Any]:
        return self.http.get(f"/rooms/{room}/details").raise_for_status().json()

    def wait_for_result(self, room: str) -> dict[str, Any]:
        """The room, once it has a result and has counted all that came meanwhile, such as a changed profile."""

        def poll() -> dict[str, Any] | None:
            state = self.room(room)
            return state if state["result"] and state["phase"] == "done" else None

        return wait_for(poll, f"room {room} comes to a result")

    def reopen(self, room: str) -> dict[str, Any]:
        """Reopen a room, and return it once it has been counted again."""
        self.wait_for_projections()  # A profile change that is followed up only now would ask for a second count.
        assert_accepted(self.http.post(f"/rooms/{room}/reopen"))
        self.api.wait_for_result(room)
        return self.room(room)

    def decide(self, project: str, question: str, participants: Sequence[str], **body: Any) -> dict[str, Any]:
        """Open a room and wait for its result."""
        return self.wait_for_result(self.open_room(project, question, participants, **body)["room_id"])

    def events(self, room: str, after: str = "") -> Iterator[ServerEvent]:
        """A room's events, from after the id given, until its stream ends."""
        return self.api.stream_room_events(room, last_event_id=int(after or 0))


def assert_accepted(response: httpx.Response) -> dict[str, Any]:
    assert response.status_code == 202, response.text
    return response.json()


def make_options(*labels: str) -> list[dict[str, str]]:
    """A planner's options."""
    return [{"text": label} for label in labels]


def get_winner(state: Mapping[str, Any]) -> str | None:
    """The headline that a debate adopted, or the label of a poll's winner. None when it decided nothing."""
    return state["winner"]


def list_options(state: Mapping[str, Any]) -> dict[str, str]:
    """The IDs of a poll's options, by label."""
    options = [row["option"] for listed in state["poll"]["lists"] for row in listed["rows"]]
    return {option["text"].partition("\n")[0]: option["id"] for option in options}


def make_meeting(label: str, start: str, end: str) -> dict[str, Any]:
    """A planner's option at a time."""
    return {"text": label, "facts": {"meetings": [{"label": label, "start": start, "end": end}]}}


def assert_problem(response: httpx.Response, status: int) -> dict[str, Any]:
    """Check that a response is a complete problem document with this status, and return it."""
    assert response.status_code == status, response.text
    assert response.headers["content-type"] == "application/problem+json"
    problem = response.json()
    assert problem["status"] == status, problem
    assert problem["code"], problem
    assert problem["detail"], problem
    assert problem["what_to_do"], problem
    return problem


def find_time(room: dict[str, Any], kind: str) -> str:
    """Return when a room was `opened`, or had its first `result`."""
    return room["config"]["question"]["asked_at"] if kind == "opened" else room["progress"]["rounds"][0]["at"]


def run_command(state: Path, *arguments: str) -> subprocess.CompletedProcess[str]:
    """Run `parley` on a state folder, in a process of its own."""
    environment = os.environ | {"PARLEY_STATE": str(state), "PARLEY_NOW": JUNE}
    command = [sys.executable, "-m", "serving", *arguments]
    return subprocess.run(command, cwd=REPOSITORY, env=environment, capture_output=True, text=True)
