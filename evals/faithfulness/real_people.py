"""`evals real-people`: does a twin recommend what real people wanted, given only their own words?

Each line of a task's JSONL file is one new person. Their chat and note are uploaded over HTTP, and their twin scores
the options in `truth`. One option has to score on its side of 2.5, two in their order; equal scores are silent.
A task's score is the percentage right plus half of the percentage silent, so chance is 50.
"""

import json
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime, timedelta
from functools import partial
from pathlib import Path
from statistics import fmean
from typing import Any, Literal, TextIO

from pydantic import BaseModel, Field, ValidationError

from evals.bench import Bench
from evals.faithfulness.report import Result
from evals.temporary_server import TemporaryServer, temporary_server
from parley.options import NO_OPINION
from parley.settings import load_settings
from parley.settings.model_choice import NO_LLM
from scenarios.reporting import Figures, Progress, print_table

TASKS = ("circa_tastes", "circa_free", "circa_diet", "redial", "casino", "polis_words")
NOW = datetime(2026, 11, 20, 9, tzinfo=UTC)
_NAMES = {"me": "Robin", "other": "Sam"}
_OUTCOMES = ("right", "wrong", "silent")


class RealPersonCase(BaseModel):
    """One person. `truth` maps each option to 1 (for) or -1 (against)."""

    id: str
    chat: list[tuple[Literal["me", "other"], str]] = []
    note: str = ""
    context: str
    truth: dict[str, Literal[1, -1]] = Field(min_length=1, max_length=2)

    def build_files(self) -> dict[str, bytes]:
        """Return the chat as a WhatsApp export of this morning, and the note as Markdown."""
        chat = "".join(
            f"{NOW + timedelta(minutes=minutes):%d/%m/%Y, %H:%M} - {_NAMES[speaker]}: {' '.join(text.split())}\n"
            for minutes, (speaker, text) in enumerate(self.chat, start=-len(self.chat))
        )
        files = {f"WhatsApp Chat with {_NAMES['other']}.txt": chat, "note.md": self.note}
        return {name: text.encode() for name, text in files.items() if text}

    def grade(self, scores: Mapping[str, float]) -> str:
        """Return "right", "wrong" or "silent" for scores from 0 to 5, by option."""
        margin = sum(side * (scores[" ".join(option.split())] - NO_OPINION) for option, side in self.truth.items())
        if margin > 0:
            return "right"
        return "wrong" if margin < 0 else "silent"


def read_cases(file: Path) -> list[RealPersonCase]:
    """Read one task. Raises ValueError if the file is missing, empty or malformed."""
    try:
        cases = [RealPersonCase.model_validate_json(line) for line in file.read_bytes().splitlines() if line.strip()]
    except (OSError, ValidationError) as cause:
        raise ValueError(f"cannot read {file}; give --data a folder with a JSONL file per task: {cause}") from cause
    if not cases:
        raise ValueError(f"{file} is empty; leave it out with --task")
    return cases


def run(bench: Bench, progress: Progress) -> Result:
    """Run the first `bench.limit` people of each task on a temporary server. Raises ValueError."""
    tasks = {task: read_cases(bench.data / f"{task}.jsonl")[: bench.limit] for task in bench.options["task"]}
    with_model = bench.options["with_model"]
    concurrency = bench.options["concurrency"]
    if with_model and not load_settings().has_model:
        raise ValueError(NO_LLM)

    settings = {"NOW": NOW.isoformat(), "INGESTION__ENTITIES": "false"}
    if with_model:
        settings |= {"MODEL__TIMEOUT_S": "1800", "INGESTION__WORKERS": str(concurrency)}

    people = [(task, case) for task, cases in tasks.items() for case in cases]
    progress.begin(len(people))
    results: dict[str, list[dict[str, Any]]] = {task: [] for task in tasks}
    with ThreadPoolExecutor(concurrency) as pool, temporary_server(settings, with_model=with_model) as server:
        uids = (f"person-{index}" for index in range(len(people)))
        played = pool.map(partial(_run_case, server), uids, (case for _, case in people))
        for (task, _), result in zip(people, played, strict=True):
            results[task].append(result)
            progress.step(task)

    if file := bench.options["details"]:
        file.write_text("".join(json.dumps(result) + "\n" for task in tasks for result in results[task]))
    return summarise(results), {}


def _run_case(server: TemporaryServer, uid: str, case: RealPersonCase) -> dict[str, Any]:
    """Create a person, upload their files, and grade their twin's scores for the options."""
    server.create_person(uid, name=_NAMES["me"])
    upload = server.upload(uid, case.build_files())
    server.wait_for_upload(upload)

    request = {"person": uid, "context": case.context, "options": sorted(case.truth)}  # hides the answer's position
    response = server.call("POST", "/recommendations/generate", json=request)
    scores = {" ".join(rated["option"].split()): rated["score"] for rated in response["recommendations"]}
    llm_failed = bool(server.call("GET", f"/people/{uid}/ingestion")["dead_letters"])
    return {"id": case.id, "outcome": case.grade(scores), "llm_failed": llm_failed, "response": response}


def summarise(results: Mapping[str, Sequence[Mapping[str, Any]]]) -> dict[str, Figures]:
    """Return percentages by task, and their unweighted mean. `llm_failures` counts people for whom the LLM failed."""
    rows: dict[str, dict[str, float]] = {}
    for task, people in results.items():
        shares = {outcome: 100 * fmean(person["outcome"] == outcome for person in people) for outcome in _OUTCOMES}
        llm_failures = sum(person["llm_failed"] for person in people)
        score = shares["right"] + shares["silent"] / 2
        rows[task] = {"people": len(people), **shares, "score": score, "llm_failures": llm_failures}

    means = {name: fmean(row[name] for row in rows.values()) for name in (*_OUTCOMES, "score")}
    totals = {name: sum(row[name] for row in rows.values()) for name in ("people", "llm_failures")}
    rows["mean"] = means | totals
    return {task: {name: round(value, 1) for name, value in row.items()} for task, row in rows.items()}


def print_results(title: str, result: Result, stream: TextIO) -> None:
    """Print a table with one row per task."""
    print_table(title, {task: {"": figures} for task, figures in result[0].items()}, stream)
