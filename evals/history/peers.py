"""`python -m evals peers`: Parley beside its peers, with the same messages, questions and embedder. It needs Linux.

Parley's results are the texts in a chat's prompt, without its entries. The peers get as many characters as those have
on average. Parley's search time is what the twin logs, and that of a peer is a whole call.
CPU time is that of all processes, with the embedder and without the scripted LLM.
"""

import os
import random
import re
import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import AbstractContextManager
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import TextIO

from evals.bench import Bench, print_progress
from evals.history.costs import count_costs, summarise_calls
from evals.history.data import Chats, Question, load_realtalk, score_results, summarise_times
from evals.history.imports import upload_chats
from evals.history.server import ScriptedServer, scripted_server, summarise_chats
from evals.history.stopwatch import ServerStopwatch
from evals.history.systems import Peer, open_embedder, open_hindsight, open_mem0
from evals.processes import BACKGROUND_WAIT_S
from evals.temporary_server import wait_until
from scenarios.reporting import Figures, Progress, print_table

PARTS = ("parley", "embedder", "baseline", "mem0", "hindsight", "hindsight-chunks")
_QUESTIONS = 100
_IMPORT_CALL_S = 10
_POLL_S = 2
_YARDSTICKS = {"import_CPU_s": "embedder", "search_P95_ms": "mem0"}
_WARM_UP = "What happened in March?"

type _Result = tuple[Mapping[str, Figures], Mapping[str, Mapping[str, Figures]]]


def run(bench: Bench, _: Progress) -> _Result:
    """Measure one system after another, and return the figures of each."""
    options = bench.options
    rng = random.Random(bench.seed)
    chats, questions = load_realtalk(bench.data, options["messages"])
    rng.shuffle(questions)
    questions = questions[: bench.limit or _QUESTIONS]
    print_progress(f"{sum(map(len, chats))} messages, {len(questions)} questions")

    checkouts = {"parley": None, "baseline": options["baseline"]} if options["baseline"] else {"parley": None}
    peers = {
        "embedder": open_embedder,
        "mem0": open_mem0,
        "hindsight": partial(open_hindsight, venv=options["venv"], in_chunks=False),
        "hindsight-chunks": partial(open_hindsight, venv=options["venv"], in_chunks=True),
    }
    report: dict[str, dict[str, float]] = {}
    for name in sorted(options["only"], key=PARTS.index):
        if name in checkouts:
            with scripted_server(checkouts[name]) as scripted:
                report[name] = _measure_parley(scripted, chats, questions)
                if name == "parley":  # The script of a debate fits no other version.
                    report[name] |= count_costs(scripted)
        elif name in peers:
            budget = report["parley"]["characters"] if "parley" in report else options["characters"]
            report[name] = _measure_peer(peers[name], chats, questions, int(budget))
        print_progress(f"{name}: {report.get(name, 'not given')}")

    for figure, yardstick in _YARDSTICKS.items():
        if yardstick in report:
            for figures in report.values():
                figures[f"{figure}_to_{yardstick}"] = figures[figure] / report[yardstick][figure]
    return {name: {**figures} for name, figures in report.items()}, {}


def _measure_parley(scripted: ScriptedServer, chats: Chats, questions: Sequence[Question]) -> dict[str, float]:
    """Import the chats into a new server, and put the questions to the twin."""
    server = scripted.server
    time.sleep(BACKGROUND_WAIT_S)
    with (
        ServerStopwatch(server.pid, server.state) as stopwatch,
        scripted.llm.slow_down(_IMPORT_CALL_S),
        scripted.llm.record() as calls,
    ):
        upload = upload_chats(server, chats)
        wait_until(lambda: scripted.has_finished(upload), "the import", _POLL_S)
        imported = stopwatch.read()
    print_progress(f"Imported with {imported.cpu:.0f} s of CPU")

    scripted.chat_when_idle(_WARM_UP)
    answers = [scripted.chat_when_idle(question.text) for question in questions]
    return {
        "import_CPU_s": round(imported.cpu, 1),
        **summarise_chats(answers),
        **score_results(questions, [answer.texts for answer in answers]),
        "entries": scripted.count_entries(),
        **summarise_calls("import", calls),
    }


def _measure_peer(
    open_peer: Callable[[Path], AbstractContextManager[Peer]], chats: Chats, questions: Sequence[Question], budget: int
) -> dict[str, float]:
    """Store the chats in a peer, and search it for `budget` characters. As for Parley, authors' names are free."""
    labels = re.compile("|".join({re.escape(f"{message.author}: ") for chat in chats for message in chat}))
    results = []
    times_ms = []
    with TemporaryDirectory(prefix="parley-bench-") as folder, open_peer(Path(folder)) as peer:
        with ServerStopwatch(os.getpid(), Path(folder)) as stopwatch:
            peer.store(chats)
            imported = stopwatch.read()

        peer.search(_WARM_UP, budget)
        for question in questions:
            started = time.perf_counter()
            texts = peer.search(question.text, budget)
            times_ms.append(1000 * (time.perf_counter() - started))
            results.append([labels.sub("", text) for text in texts])

    return {
        "import_CPU_s": round(imported.cpu, 1),
        **summarise_times("search", times_ms),
        **score_results(questions, results, budget),
    }


def print_result(title: str, result: _Result, stream: TextIO) -> None:
    """Print a column for each system or stage, and a row for each figure that any of them has."""
    columns, _ = result
    names = dict.fromkeys(name for figures in columns.values() for name in figures)
    if rows := {name: {column: {"": figures.get(name)} for column, figures in columns.items()} for name in names}:
        print_table(title, rows, stream)
