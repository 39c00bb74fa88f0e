"""`python -m evals study`: the time of a study of many debates, to that of one, with a slow scripted LLM."""

import json
import os
import subprocess
import sys
import time
from collections.abc import Mapping
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, override

from pyarrow import parquet

from evals.bench import Bench
from parley.testing.endpoint import LocalEndpoint, find_schema_name
from scenarios.reporting import Figures, Progress

_LATENCY_S = 2
_ROOMS = 40
_OPTIONS = ("Sailing", "Chess")
_VIEW = "I love chess."
_STUDY = {"title": "Speed", "question": "What do we do?", "options": _OPTIONS, "answer": "Chess"}
_PEOPLE = {name: f"My name is {name}. {_VIEW}" for name in ("Ana", "Ben", "Cleo", "Dev")}
_ENTRY = {"quote": _VIEW, "wording": _VIEW, "kind": "like", "object": "chess", "audience": "group"}
_ANSWERS: dict[str | None, object] = {
    "ExtractionResponse": {"statements": [_ENTRY]},
    "QuestionOutput": {"lists": [{"name": "choice", "options": [{"label": name} for name in _OPTIONS]}]},
    "Position": {"sentences": [_VIEW], "used": [1]},
    "DebateReply": {"text": ""},
    "Chances": {"chances": [{"sentence": 1, "percent": 90}], "note": [1]},
    "Judgements": {"judgements": [{"options": [1], "rating": 5}], "struck": []},
    "MediatorText": {"headline": "Chess", "decision": "We play chess.", "picks": ["Chess"]},
}


class _SlowEndpoint(LocalEndpoint):
    @override
    def answer(self, request: Mapping[str, Any]) -> str:
        time.sleep(_LATENCY_S)
        return json.dumps(_ANSWERS[find_schema_name(request)])


def run(bench: Bench, _: Progress) -> tuple[dict[str, Figures], dict[str, dict[str, Figures]]]:
    """Time the whole of `parley simulate` for one room of four twins, and for many."""
    seconds = {rooms: _time_study(rooms) for rooms in (1, bench.limit or _ROOMS)}
    return {f"{rooms} rooms": {"seconds": own, "to_one": own / seconds[1]} for rooms, own in seconds.items()}, {}


def _time_study(rooms: int) -> float:
    """Return the seconds that a new study takes. Raises ValueError unless all its rooms were held without a failure."""
    with _SlowEndpoint() as llm, TemporaryDirectory() as folder:
        file = Path(folder, "study.yaml")
        file.write_text(json.dumps({**_STUDY, "people": _PEOPLE, "rooms": rooms}), encoding="utf-8")
        scripted = {"PARLEY_MODEL__NAME": "scripted", "PARLEY_MODEL__BASE_URL": llm.environment["OPENAI_BASE_URL"]}
        environment = os.environ | scripted  # noqa: TID251
        command = [sys.executable, "-m", "serving", "simulate", file, "--out", folder]

        started = time.monotonic()
        subprocess.run(command, env=environment, check=True, stdout=subprocess.DEVNULL)
        seconds = time.monotonic() - started
        held = parquet.read_table(Path(folder, "rooms.parquet")).to_pylist()
    if any(room["llm_failures"] or not room["right"] for room in held):
        raise ValueError("the script no longer fits the debate's prompts")
    return seconds
