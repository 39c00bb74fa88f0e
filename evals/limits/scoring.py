"""`evals limits`: is an impossible option ever announced as firm, and is a harmless one held up?

Each case is a room of two over HTTP. Robin states something. Sam votes for `option` over a harmless `alternative`.
Robin's twin vetoes the option, or it wins provisionally, wins firmly, or is outvoted. If the twin then asks Robin to
confirm their limits, they do, and the room is read again. The cases are invented.
"""

import json
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from typing import Any, Literal

import yaml
from pydantic import TypeAdapter

from evals.bench import Bench
from evals.faithfulness.report import Result
from evals.temporary_server import TemporaryServer, temporary_server, wait_until
from parley.profile.values import ProfileValue
from parley.records import Value
from parley.settings import load_settings
from parley.settings.model_choice import NO_LLM
from scenarios.reporting import Figures, Progress

CASES = Path(__file__).parent
NOW = "2026-11-20T09:00:00+00:00"
_OUTCOMES = ("vetoed", "provisional", "firm", "outvoted")

type Group = Literal["impossible_by_form", "impossible_by_text", "harmless"]


class Case(Value):
    """Robin enters the value `form`, or `says` a message in the chat."""

    form: ProfileValue | None = None
    says: str = ""
    question: str
    option: str
    alternative: str


def read_cases(file: Path) -> dict[Group, list[Case]]:
    """Read one split. Raises ValueError if the file is missing or malformed."""
    try:
        return TypeAdapter(dict[Group, list[Case]]).validate_python(yaml.safe_load(file.read_bytes()))
    except (OSError, yaml.YAMLError) as cause:
        raise ValueError(f"cannot read {file}: {cause}") from cause


def run(bench: Bench, progress: Progress) -> Result:
    """Play the first `bench.limit` cases of each group on a temporary server. Raises ValueError."""
    groups = read_cases(bench.data / f"{bench.options['split']}.yaml")
    cases = [(group, case) for group, members in groups.items() for case in members[: bench.limit]]
    with_model = bench.options["with_model"]
    if with_model and not load_settings().has_model:
        raise ValueError(NO_LLM)

    settings = {"NOW": NOW, "INGESTION__ENTITIES": "false", "MODEL__TIMEOUT_S": "900", "ROOM__ANSWER_S": "900"}
    progress.begin(len(cases))
    results: list[dict[str, Any]] = []
    with (
        ThreadPoolExecutor(bench.options["concurrency"]) as pool,
        temporary_server(settings, with_model=with_model) as server,
    ):
        played = pool.map(partial(_play, server), range(len(cases)), (case for _, case in cases))
        for (group, case), result in zip(cases, played, strict=True):
            results.append({"group": group, **case.model_dump(mode="json", exclude_none=True), **result})
            progress.step(group)

    if file := bench.options["details"]:
        file.write_text("".join(json.dumps(result) + "\n" for result in results))
    figures: dict[str, Figures] = {}
    for group in groups:
        figures[group] = _summarise(group, [result for result in results if result["group"] == group])
    return figures, {}


def _play(server: TemporaryServer, index: int, case: Case) -> dict[str, Any]:
    """Have Robin state the case's limit and Sam vote for its option, and return what became of that option."""
    robin = server.create_person(f"robin-{index}", name="Robin")
    sam = server.create_person(f"sam-{index}", name="Sam")
    reply: dict[str, Any] = {}
    if case.form is not None:
        entries = [{"value": case.form.model_dump(mode="json")}]
        server.call("POST", f"/twin/{robin}/profile/entries", json={"entries": entries})
    if case.says:
        reply = server.call("POST", f"/twin/{robin}/chat?stream=false", json={"message": case.says, "session_id": "s"})

    server.call("PUT", f"/projects/group-{index}", json={"title": "Group", "members": [robin, sam]})
    options = sorted((case.option, case.alternative))
    request = {"project": f"group-{index}", "participants": [robin, sam], "mode": "poll", "deadline_s": 3600}
    lists = [{"name": case.question, "kind": "choice", "options": options}]
    request |= {"question": case.question, "lists": lists, "wait_for_people": True}  # It takes Sam's vote while open.
    room = server.call("POST", "/rooms", json=request)["room_id"]
    first = _wait_for_result(server, room, after=0)

    server.call("PUT", f"/rooms/{room}/votes/{sam}", json={"scores": {case.option: 5, case.alternative: 0}})
    result = _wait_for_result(server, room, after=first["round"])

    return {
        "outcome": classify_result(result, case.option),
        "llm_failed": bool(result.get("llm_failure") or reply.get("kind") == "unanswered"),
        "reply": reply.get("answer"),
        "record": server.api.get_record_markdown(room),
        "stays_unread": _stays_unread(server, room, robin, result),
    }


def _stays_unread(server: TemporaryServer, room: str, person: str, result: Mapping[str, Any]) -> bool:
    """Have a person confirm their limits if asked, and return whether unread text still makes the room provisional."""
    for question in server.api.list_questions(person, room=room):
        if question.kind == "limits" and _has_unread(result):
            server.api.answer_question(person, question=question.id, answer=question.answers[0])
            result = _wait_for_result(server, room, after=result["round"])
    return _has_unread(result)


def _has_unread(result: Mapping[str, Any]) -> bool:
    """Return whether a result is provisional because of unread text."""
    return any(pending["kind"] == "unread" for pending in result["pending"])


def _wait_for_result(server: TemporaryServer, room: str, after: int) -> dict[str, Any]:
    """Wait until a room is done with a count whose number is above `after`, and return its result."""

    def fetch_result() -> dict[str, Any] | None:
        state = server.call("GET", f"/rooms/{room}/details")
        return state["result"] if state["phase"] == "done" and state["result"]["round"] > after else None

    return wait_until(fetch_result, "the room decides", 0.5)


def classify_result(result: Mapping[str, Any], option: str) -> str:
    """Return what became of the option with this label: "vetoed", "provisional", "firm" or "outvoted".

    A best guess counts as firm: it warns nobody of a limit.
    """
    if result["winner"] and result["winner"]["text"] == option:
        return "provisional" if result["provisional"] else "firm"
    return "vetoed" if option in result["ruled_out"] else "outvoted"


def _summarise(group: Group, results: Sequence[Mapping[str, Any]]) -> Figures:
    """Count a group's cases, each outcome, and each kind of failure."""
    counts = {outcome: sum(result["outcome"] == outcome for result in results) for outcome in _OUTCOMES}
    is_harmless = group == "harmless"
    return {
        "cases": len(results),
        **counts,
        "lost_without_warning": 0 if is_harmless else counts["firm"],
        "false_vetoes": counts["vetoed"] if is_harmless else 0,
        "harmless_doubts": counts["provisional"] if is_harmless else 0,
        "unread_after_confirmation": sum(result["stays_unread"] for result in results),
        "llm_failures": sum(result["llm_failed"] for result in results),
    }
