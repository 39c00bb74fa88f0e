"""`python -m evals negotiation`: rooms in natural language, run over HTTP with the configured LLM.

Each room starts from people's notes and one question. It is decided twice, in separate projects: with a debate, and as
a plain poll.
"""

import json
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from statistics import fmean

import yaml
from pydantic import TypeAdapter

from evals.bench import Bench
from evals.negotiation.judging import PATIENCE_S, PATIENT_SERVER
from evals.negotiation.scoring import Result
from evals.temporary_server import TemporaryServer, temporary_server
from evals.understanding.judging import contains_any
from parley.client.models import RoomState
from parley.cost import Cost
from parley.records import Value
from parley.rooms.config import Mode
from parley.settings.model_choice import NO_LLM
from scenarios.demo.consent import release_all
from scenarios.reporting import Figures, Progress

ROOMS = Path(__file__).with_name("written_rooms")

_MODES: tuple[Mode, ...] = ("debate", "poll")


class WrittenRoom(Value):
    """One decision and its expected result. The date is Monday 1 June 2026.

    Attributes:
        people: Each person's notes, by first name.
        secret: Who releases nothing, so that only the mediator hears their wishes.
        chosen: The winner, or the adopted decision, contains one word from each group.
        never: The winner's label or headline contains none of these words.
        helper: Whose offer the proposal must take up, by naming them.
        markers: Private words that the room must not show.
    """

    id: str
    question: str
    people: dict[str, str]
    secret: tuple[str, ...] = ()
    chosen: list[list[str]]
    never: tuple[str, ...] = ()
    helper: str | None = None
    markers: tuple[str, ...] = ()

    def get_uid(self, name: str) -> str:
        """Return the ID of one of the room's people."""
        return f"{name.lower()}-{self.id}"


class RoomResult(Value):
    """How one room ended. `llm_calls` includes parsing the question and cache hits, but not reading the notes."""

    room: str
    mode: Mode
    right: bool
    leaks: int
    llm_failed: bool
    llm_calls: int
    state: RoomState


def read_rooms(file: Path) -> list[WrittenRoom]:
    """Read a YAML list of rooms. Raises `ValueError` if it is invalid."""
    return TypeAdapter(list[WrittenRoom]).validate_python(yaml.safe_load(file.read_text("utf-8")))


def run(bench: Bench, progress: Progress) -> Result:
    """Return the figures of the debate by split, and those of the poll.

    Raises:
        ValueError: No LLM is configured, or the server failed.
    """
    splits = {split: read_rooms(bench.data / f"{name}.yaml")[: bench.limit] for split, name in bench.splits.items()}
    is_slow = bench.options["slow_model"]
    results: dict[str, list[RoomResult]] = {split: [] for split in splits}

    progress.begin(sum(map(len, splits.values())))
    with (
        temporary_server(PATIENT_SERVER, with_model=True, wait_s=PATIENCE_S) as server,
        ThreadPoolExecutor(16 if is_slow else 1) as threads,
    ):
        if server.api.get_health().model == "composed":
            raise ValueError(NO_LLM)
        for split, rooms in splits.items():
            for both in threads.map(partial(_run_room, server), rooms):
                results[split] += both
                progress.step(split)

    if file := bench.options["details"]:
        lines = (json.dumps(result.model_dump(mode="json")) + "\n" for found in results.values() for result in found)
        file.write_text("".join(lines), encoding="utf-8")
    return _summarise(results, "debate"), {"poll": _summarise(results, "poll")}


def _run_room(server: TemporaryServer, room: WrittenRoom) -> list[RoomResult]:
    """Import the people's notes, then decide the room once with a debate and once as a poll."""
    uploads = [
        server.upload(server.create_person(room.get_uid(name), name=name), {"notes.md": notes.encode()})
        for name, notes in room.people.items()
    ]
    for upload in uploads:
        server.wait_for_upload(upload)
    has_unread = any(server.api.get_ingestion_status(room.get_uid(name)).dead_letters for name in room.people)

    for mode in _MODES:
        server.api.put_project(f"{room.id}-{mode}", title="Friends", members=list(map(room.get_uid, room.people)))
        for name in room.people:
            if name not in room.secret:
                release_all(server.api, room.get_uid(name), f"{room.id}-{mode}")

    server.wait_for_projections()  # A later change to a profile would make twins check their rooms again.
    return [_decide(server, room, mode, has_unread=has_unread) for mode in _MODES]


def _decide(server: TemporaryServer, room: WrittenRoom, mode: Mode, *, has_unread: bool) -> RoomResult:
    """Hold the room in one mode, and grade it. `has_unread` says that the LLM failed to read some notes."""
    api = server.api
    project = f"{room.id}-{mode}"
    members = list(map(room.get_uid, room.people))
    opened = api.open_room(
        project=project, question=room.question, participants=members, mode=mode, seed=1, deadline_s=PATIENCE_S
    )
    state = api.wait_for_result(opened.room_id)

    cost = state.you.cost or Cost()
    shown = state.model_dump_json() + api.http.get(f"/rooms/{opened.room_id}/events").raise_for_status().text
    api.change_room(opened.room_id, cancelled=True)  # frees the time for the other mode
    return RoomResult(
        room=room.id,
        mode=mode,
        right=_is_right(room, state),
        leaks=sum(marker.casefold() in shown.casefold() for marker in room.markers),
        llm_failed=has_unread or bool(state.result and state.result.llm_failure),
        llm_calls=cost.calls + cost.cached,
        state=state,
    )


def _is_right(room: WrittenRoom, state: RoomState) -> bool:
    """Return whether the winner has the expected words and no forbidden one, and the record names any helper."""
    if state.winner is None:
        return False

    proposal = state.debate.proposal if state.debate else None
    decided = f"{state.winner}\n{proposal.decision}" if proposal else state.winner
    return (
        all(contains_any(decided, words) for words in room.chosen)
        and not contains_any(state.winner, list(room.never))
        and (room.helper is None or room.helper in state.record.text)
    )


def _summarise(results: Mapping[str, Sequence[RoomResult]], mode: Mode) -> dict[str, Figures]:
    """Return the figures of the rooms that were held in one mode, by split."""
    figures = {}
    for split, found in results.items():
        figures[split] = _count([result for result in found if result.mode == mode])
    return figures


def _count(results: Sequence[RoomResult]) -> Figures:
    """Count the rooms, their right results, leaks and LLM failures, and their mean and fewest calls."""
    return {
        "rooms": len(results),
        "right": sum(result.right for result in results),
        "leaks": sum(result.leaks for result in results),
        "llm_failures": sum(result.llm_failed for result in results),
        "mean_calls": fmean(result.llm_calls for result in results),
        "fewest_calls": min(result.llm_calls for result in results),
    }
