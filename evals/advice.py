"""Count the LLM calls and round trips of a recommendation, on a real server with a scripted LLM."""

import json
import math
import time
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any, NamedTuple, override

from evals.bench import Bench
from evals.local_endpoint import LocalEndpoint, find_schema_name
from evals.temporary_server import TemporaryServer, temporary_server
from scenarios.reporting import Figures, Progress

_LATENCY_S = 3.0  # Concurrent calls must overlap, also on a busy machine.
_PROJECT = "garden"
_LABELS = ("A greenhouse", "A pond")
_ANSWERS: dict[str | None, object] = {
    "Ideas": {"ideas": [{"label": label, "text": f"{label}, by the wall."} for label in _LABELS]},
    "ExtractionResponse": {"statements": []},
    "ToldOutcome": {"reply": "Here are some ideas."},
}


class TimedCall(NamedTuple):
    """One request to the LLM, with monotonic times in seconds."""

    schema: str | None
    start: float
    end: float


def count_round_trips(calls: Iterable[TimedCall]) -> int:
    """Return the length of the longest series of calls in which each starts after the one before has ended."""
    count = 0
    free_at = -math.inf
    for call in sorted(calls, key=lambda call: call.end):
        if call.start >= free_at:
            count += 1
            free_at = call.end
    return count


class _AdviceEndpoint(LocalEndpoint):
    """Answers the requests of a recommendation, and lists them in `calls`. It rejects those of background jobs."""

    def __init__(self) -> None:
        super().__init__()
        self.calls: list[TimedCall] = []

    @override
    def answer(self, request: Mapping[str, Any]) -> str | None:
        """Return the scripted answer, after the latency."""
        start = time.monotonic()
        schema = find_schema_name(request)
        answer = _write_answer(schema, request["messages"][-1]["content"])
        if answer is not None:
            time.sleep(_LATENCY_S)
            self.calls.append(TimedCall(schema, start, time.monotonic()))
        return answer


def _write_answer(schema: str | None, last_message: str) -> str | None:
    """Write a valid answer with this schema, or a chat's call for advice. None for any other request."""
    calls = json.dumps({"calls": [{"name": "recommend", "arguments": {"question": last_message, "project": _PROJECT}}]})
    match schema:
        case None:
            return f"Here are some ideas. [tools] {calls}"
        case "ToolReply":
            return calls
        case "Judgements":
            judgements = []
            for number, option in json.loads(last_message)["options"].items():
                verdict = {"reason": "It is possible.", "basis": "unknown", "rating": 2.5}
                judgements.append({"options": [int(number)], "keeps": option.get("check", []), **verdict})
            return json.dumps({"judgements": judgements})
        case _:
            return json.dumps(_ANSWERS[schema]) if schema in _ANSWERS else None


def run(bench: Bench, progress: Progress) -> tuple[dict[str, Figures], dict[str, dict[str, Figures]]]:
    """Return the figures of each way to ask, for this checkout and for any baseline."""
    baseline = bench.options["baseline"]
    return _measure(None), {"baseline": _measure(baseline)} if isinstance(baseline, Path) else {}


def _measure(checkout: Path | None) -> dict[str, Figures]:
    """Ask for advice by API and in the chat. Raises ValueError if an answer lacks the options."""
    requests = {  # The questions differ, so that no answer comes from the cache.
        "api": ("/recommendations/generate", {"person": "ana", "project": _PROJECT, "context": "What comes first?"}),
        "chat": ("/twin/ana/chat?stream=false", {"message": "What should we build first?"}),
    }
    figures: dict[str, Figures] = {}
    with _AdviceEndpoint() as llm, temporary_server(endpoint=llm.environment, checkout=checkout) as server:
        _create_project(server)
        for name, (path, body) in requests.items():
            llm.calls.clear()
            if _LABELS[0] not in str(server.call("POST", path, json=body)):
                raise ValueError(f"{path} gave no recommendation")
            figures[name] = {"calls": len(llm.calls), "round_trips": count_round_trips(llm.calls)}
    return figures


def _create_project(server: TemporaryServer) -> None:
    """Create a project with a note, and three members who each have a hard limit."""
    members = [server.create_person(uid) for uid in ("ana", "ben", "cem")]
    server.call("PUT", f"/projects/{_PROJECT}", json={"title": "Our garden", "members": members})
    server.call("POST", f"/projects/{_PROJECT}/context", json={"text": "Nothing may need a building permit."})
    for uid in members:
        limit = {"value": {"type": "allergy", "allergen": "peanut"}}
        server.call("POST", f"/twin/{uid}/profile/entries", json={"entries": [limit]})
    server.wait_for_projections()
