"""What people do in the benchmark, by HTTP requests that both versions understand.

Each `prepare_` function creates new people, whose IDs begin with `group`, so that no answer is cached. It returns
their action, which raises ValueError if its outcome is wrong.
"""

import json
import time
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from statistics import median
from typing import Any, NamedTuple

from evals.llm_service.world import ALLERGENS, ANSWER, DISHES, FAVOURITE, HOBBIES, NOTES, QUESTION, WINNER, ShortNote
from evals.scale.load import TIMEOUT_S, fetch_status
from evals.temporary_server import TemporaryServer, wait_until

type TimedAction = Callable[[], dict[str, float]]


class DinnerOutcome(NamedTuple):
    """A room's first result. A twin that is absent from it counts as a failure."""

    seconds: float
    failed: bool
    is_right: bool


def prepare_ballot(server: TemporaryServer, group: str) -> TimedAction:
    """Five people with an allergy each vote on eight dishes. The time runs until the result."""
    people = _create_diners(server, group, size=5, allergic=5)

    def vote() -> dict[str, float]:
        outcome = _decide_dinner(server, group, people, list(DISHES), pause_s=0.1)
        if outcome.failed or not outcome.is_right:
            raise ValueError(f"the ballot went wrong: {outcome}")
        return {"seconds": outcome.seconds}

    return vote


def prepare_rooms(server: TemporaryServer, group: str, rooms: int, at_once: int) -> TimedAction:
    """Groups of eight, three with an allergy, each vote on five dishes. Wrong outcomes are counted."""
    projects = {f"{group}-{n}": _create_diners(server, f"{group}-{n}", size=8, allergic=3) for n in range(rooms)}

    def vote() -> dict[str, float]:
        decide = partial(_decide_dinner, server, dishes=list(DISHES)[:5], pause_s=2)
        with ThreadPoolExecutor(at_once) as threads:
            outcomes = list(threads.map(decide, projects, projects.values()))
        return {
            "failed": sum(each.failed for each in outcomes),
            "wrong": sum(not each.is_right for each in outcomes),
            "seconds": median(each.seconds for each in outcomes),
            "longest_seconds": max(each.seconds for each in outcomes),
        }

    return vote


def prepare_chat(server: TemporaryServer, group: str) -> TimedAction:
    """A person asks their twin a bare question. The time runs until the first word."""
    [person] = _create_diners(server, group, size=1, allergic=1)

    def ask() -> dict[str, float]:
        started, events = time.monotonic(), list[tuple[float, Any]]()
        body = {"message": QUESTION, "session_id": "bench"}
        with server.api.http.stream("POST", f"/twin/{person}/chat?stream=true", json=body) as response:
            for line in response.raise_for_status().iter_lines():
                if line.startswith("data:"):
                    events.append((time.monotonic() - started, json.loads(line.removeprefix("data:"))))
        complete_s, reply = events[-1]
        if ANSWER not in reply.get("answer", "") or not reply["evidence"]:
            raise ValueError(f"the answer is not the script's, with its evidence: {reply}")
        first_s = min(seconds for seconds, event in events if event.get("text", "").strip())
        return {"seconds": first_s, "complete_seconds": complete_s}

    return ask


def prepare_import(server: TemporaryServer, group: str) -> TimedAction:
    """Three people upload three notes each, at once. The time runs until all files are reported as read."""
    people = {_create_person(server, group, number): notes for number, notes in enumerate(NOTES)}

    def upload() -> dict[str, float]:
        with ThreadPoolExecutor(len(people)) as threads:
            return {"seconds": max(threads.map(partial(_import_notes, server), people, people.values()))}

    return upload


def _import_notes(server: TemporaryServer, person: str, notes: Sequence[ShortNote]) -> float:
    started = time.monotonic()
    upload = server.upload(person, {f"note-{number}.md": note.text.encode() for number, note in enumerate(notes)})

    def is_read() -> bool:
        files = fetch_status(server, f"/uploads/{upload}")["files"]
        if any(file["state"] == "failed" or file["warning"] for file in files):
            raise ValueError(f"the LLM did not read every note: {files}")
        return all(file["state"] == "ingested" for file in files)

    wait_until(is_read, "the notes are read", 0.2)
    seconds = time.monotonic() - started
    recorded = str([entry["value"] for entry in server.call("GET", f"/twin/{person}/profile")["entries"]])
    if missing := [note.object for note in notes if note.object not in recorded]:
        raise ValueError(f"the profile of {person} lacks {', '.join(missing)}")
    return seconds


def _create_person(server: TemporaryServer, group: str, number: int) -> str:
    uid = f"{group}-{number}"
    server.call("PUT", f"/people/{uid}", json={"name": uid.title()})
    return uid


def _create_diners(server: TemporaryServer, project: str, size: int, allergic: int) -> list[str]:
    people = [_create_person(server, project, number) for number in range(size)]
    for number, person in enumerate(people):
        likes = {FAVOURITE: 1, WINNER: 0.6, HOBBIES[number]: 0.6}
        values = [{"type": "preference", "subject": subject, "score": score} for subject, score in likes.items()]
        if number < allergic:
            values.append({"type": "allergy", "allergen": ALLERGENS[number]})
        server.call("POST", f"/twin/{person}/profile/entries", json={"entries": [{"value": each} for each in values]})
    server.call("PUT", f"/projects/{project}", json={"title": "Dinner club", "members": people})
    return people


def _decide_dinner(
    server: TemporaryServer, project: str, people: Sequence[str], dishes: Sequence[str], pause_s: float
) -> DinnerOutcome:
    issue = {"name": "Dish", "kind": "choice", "options": [{"label": dish} for dish in dishes]}
    request = {"project": project, "question": "What shall we eat?", "participants": people, "issues": [issue]}
    started = time.monotonic()
    room = server.call("POST", "/rooms", json=request, timeout=TIMEOUT_S)["room_id"]

    def fetch_decided() -> dict[str, Any] | None:
        state = fetch_status(server, f"/rooms/{room}")
        return state if state["result"] else None

    state = wait_until(fetch_decided, "the room decides", pause_s, TIMEOUT_S)
    result = state["result"]
    return DinnerOutcome(
        seconds=time.monotonic() - started,
        failed=bool(result.get("llm_failure") or result.get("fallbacks"))
        or result["certificate"]["present"] < len(people),
        is_right=state["winner"] == WINNER and not result["provisional"],
    )
