"""Ask a twin about a large project's decisions: offline, and with a scripted LLM that cites every decision it is shown.

The second measures the evidence in the real prompt, not what a real LLM makes of it.
"""

import json
import time
from collections import defaultdict
from collections.abc import Mapping, Sequence
from pathlib import Path
from statistics import fmean, median
from typing import Any, TextIO, override

from evals.bench import Bench
from evals.decision_log.project import (
    ASKER,
    GENERATION,
    START,
    Topic,
    build_project,
    build_room_request,
    count_generations,
    load_topics,
)
from evals.local_endpoint import LocalEndpoint
from evals.scale.load import print_progress
from evals.temporary_server import TemporaryServer, temporary_server
from parley.client.models import ChatOut
from parley.identity import new_transaction
from scenarios.reporting import Figures, Progress, print_table

DATA = Path(__file__).parent
_SETTINGS = {"INGESTION__ENTITIES": "false", "RAY__ADDRESS": "none"}
_PREVIEWS = 9

type _Decisions = Mapping[Topic, Sequence[str]]


class CitingEndpoint(LocalEndpoint):
    """Answers a chat by citing all decisions in its prompt. Other jobs fail."""

    @override
    def answer(self, request: Mapping[str, Any]) -> str | None:
        if not request.get("stream"):
            return None
        lines = request["messages"][0]["content"].splitlines()
        items = [json.loads(line) for line in lines if line.startswith('{"id"')]
        return "These. " + "".join(f"[{each['id']}]" for each in items if "decision" in each)


def run(bench: Bench, _: Progress) -> tuple[dict[str, Figures], dict[str, dict[str, Figures]]]:
    """Return the figures of each split, offline and for an LLM's prompt."""
    figures = {}
    for split, name in bench.splits.items():
        topics = load_topics(bench.data / f"{name}.yaml", bench.limit, bench.options["decisions"])
        now = (START + count_generations(topics) * GENERATION).isoformat()
        with temporary_server(_SETTINGS | {"NOW": now}) as server, CitingEndpoint() as endpoint:
            decisions = build_project(server, topics, bench.options["messages"], bench.seed)
            figures[f"{split}, offline answer"] = _measure(server, decisions)
            figures[f"{split}, as of 1 March"] = _measure_past(server, decisions)
            server.environment = {**server.environment, **endpoint.environment}
            server.restart(now)
            figures[f"{split}, LLM's evidence"] = _measure(server, decisions)
    return figures, {}


def print_figures(title: str, figures: Mapping[str, Figures], stream: TextIO) -> None:
    """Print one table for each way of asking."""
    for name, row in figures.items():
        print_table(title, {name: {"": row}}, stream)


def _measure(server: TemporaryServer, decisions: _Decisions) -> Figures:
    print_progress("asking what holds")
    superseded = {id for ids in decisions.values() for id in ids[:-1]}
    results = defaultdict[str, list[float]](list)
    for topic, ids in decisions.items():
        for question in topic.asked:
            started = time.perf_counter()
            answer = _ask(server, question)
            results["seconds"].append(time.perf_counter() - started)
            cited = [each.id for each in answer.evidence]
            results["found"].append(ids[-1] in cited)
            results["first"].append(ids[-1] in cited[:1])
            results["superseded"].append(not superseded.isdisjoint(cited))
            results["outdated"].append(ids[-1] not in cited and _quotes_old_winner(answer, topic))
    return {
        "questions": len(results["found"]),
        "decision found": fmean(results["found"]),
        "found first": fmean(results["first"]),
        "superseded as current": sum(results["superseded"]),
        "old message instead": sum(results["outdated"]),
        "answer ms": 1000 * median(results["seconds"]),
        "room preview ms": 1000 * median(_time_preview(server, each) for each in list(decisions)[:_PREVIEWS]),
    }


def _measure_past(server: TemporaryServer, decisions: _Decisions) -> Figures:
    """Ask about each topic that has changed since. Offline, this runs the tool that an LLM would call."""
    later = {id for ids in decisions.values() for id in ids[1:]}
    found, too_new = list[bool](), 0
    for topic, ids in decisions.items():
        if len(ids) > 1:
            cited = {each.id for each in _ask(server, f"What held on 1 March about {topic.about}?").evidence}
            found.append(ids[0] in cited)
            too_new += not later.isdisjoint(cited)
    return {"questions": len(found), "decision found": fmean(found) if found else None, "later one given": too_new}


def _ask(server: TemporaryServer, question: str) -> ChatOut:
    return server.api.chat(ASKER, message=question, session_id=new_transaction())


def _quotes_old_winner(answer: ChatOut, topic: Topic) -> bool:
    quotes = " ".join(each.quote for each in answer.evidence if each.source != "decision")
    return any(winner in quotes for _, winner, _ in topic.decided[:-1])


def _time_preview(server: TemporaryServer, topic: Topic) -> float:
    """Return the seconds that it takes to read a new question against the project."""
    started = time.perf_counter()
    server.call("POST", "/rooms/preview", json=build_room_request(*topic.decided[0]))
    return time.perf_counter() - started
