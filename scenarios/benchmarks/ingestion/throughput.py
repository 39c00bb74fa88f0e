"""`parley bench ingestion`: end-to-end throughput, its bottlenecks and its memory use.

Each measurement generates its input from the seed and starts with empty stores. Most are CPU-bound, so the machine's
load is reported with them.
"""

import os
import time
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TextIO

from rich.console import Console
from rich.table import Table

from memory.encoders.tokenizer import WordPieceTokenizer
from parley.settings import load_settings
from scenarios.benchmarks.ingestion import chat_turns, pdf_book, slow_sites
from scenarios.benchmarks.ingestion.footprint import MemorySampler, measure_cpu_seconds
from scenarios.benchmarks.ingestion.prose import ProseGenerator
from scenarios.benchmarks.ingestion.stages import time_stages
from scenarios.benchmarks.server import BenchServer, bench_server
from scenarios.benchmarks.table import Bench, Figures, Progress

HERE = Path(__file__).parent
PARTS = ("path", "stages", "chat", "pdf", "workers")
MB = 1_000_000
_FILE_BYTES = 60_000
_STAGED_SHARE = 0.2  # of the text goes through the stages one by one

TARGETS: dict[tuple[str, str], tuple[float, str]] = {
    ("whole path", "MB_a_minute"): (1.0, "at least"),
    ("chat turns", "appended_a_second"): (150.0, "at least"),
    ("20 MB PDF", "peak_GB"): (1.5, "below"),
    ("workers", "two_over_one"): (1.7, "at least"),
}


def run(bench: Bench, progress: Progress) -> tuple[dict[str, Figures], dict[str, dict[str, Figures]]]:
    """Return figures by measurement, and no baselines. Raises `ValueError` if a server or upload fails."""
    wanted = tuple(bench.options["only"] or PARTS)
    figures: dict[str, Figures] = {}
    progress.begin(len(wanted))
    documents = list(ProseGenerator(bench.seed).make_documents(int(bench.options["mb"] * MB), _FILE_BYTES))
    if {"path", "chat"} & set(wanted):
        with bench_server() as server:
            figures |= _measure_on_server(server, documents, wanted, progress)
    if "stages" in wanted:
        sample = documents[: max(1, round(_STAGED_SHARE * len(documents)))]
        figures["stages alone, seconds a MB"] = _divide_by_size(time_stages(sample, load_settings()), sample)
        progress.step("stages")
    if "pdf" in wanted:
        figures["20 MB PDF"] = pdf_book.measure(bench.seed)
        progress.step("pdf")
    if "workers" in wanted:
        figures["workers"] = slow_sites.measure(bench.seed)
        progress.step("workers")
    figures["machine"] = {"cores": os.cpu_count() or 0, "load_of_the_last_minute": round(os.getloadavg()[0], 1)}
    return figures, {}


def _measure_on_server(
    server: BenchServer, documents: Sequence[str], wanted: Sequence[str], progress: Progress
) -> dict[str, Figures]:
    found: dict[str, Figures] = {}
    if "chat" in wanted:
        found["chat turns"] = chat_turns.measure(server)
        progress.step("chat")
    if "path" in wanted:
        found |= _measure_end_to_end(server, documents)
        progress.step("path")
    return found


def _measure_end_to_end(server: BenchServer, documents: Sequence[str]) -> dict[str, Figures]:
    """Time one person's upload until all of it is in the journal and in both projections."""
    person = server.create_person("reader")
    server.wait_for_upload(server.upload(person, {"warm-up.md": b"I love rowing with Ana.\n"}))
    server.wait_for_entities(person)  # processes are started, models loaded
    size = sum(len(text.encode()) for text in documents)
    before, started = measure_cpu_seconds(server.state, server.pid), time.monotonic()
    with MemorySampler(server.pid) as sampler:
        server.wait_for_upload(
            server.upload(person, {f"notes-{n}.md": text.encode() for n, text in enumerate(documents)})
        )
    seconds = time.monotonic() - started
    after = measure_cpu_seconds(server.state, server.pid)
    server.wait_for_entities(person)
    seconds_with_entities = time.monotonic() - started
    stats = server.api.get_profile(person).stats
    busy: Figures = {kind: (after[kind] - before[kind]) / (size / MB) for kind in after}
    figures: Figures = {
        "MB_a_minute": size / MB / seconds * 60,
        "MB_a_minute_with_entities": size / MB / seconds_with_entities * 60,
        "MB": size / MB,
        "seconds": seconds,
        "files": len(documents),
        "wordpieces": _count_wordpieces(documents),
        "events": stats.head,
        "preferences": stats.entries,
        "server_peak_GB": sampler.peak / 1e9,
    }
    return {"whole path": figures, "core-seconds a MB": busy}


def _count_wordpieces(documents: Sequence[str]) -> int:
    tokenizer = WordPieceTokenizer()
    return sum(tokenizer.count(text) for text in documents)


def _divide_by_size(seconds: Mapping[str, float], documents: Sequence[str]) -> Figures:
    """Convert seconds by stage to seconds per MB, and add their total."""
    size = sum(len(text.encode()) for text in documents) / MB
    figures: Figures = {stage: each / size for stage, each in seconds.items()}
    return figures | {"all": sum(seconds.values()) / size}


def print_figures(title: str, figures: Mapping[str, Figures], stream: TextIO) -> None:
    """Print one row per figure, with its target if it has one."""
    table = Table(title=title)
    for name in ("measurement", "metric", "figure", "target"):
        table.add_column(name, justify="right" if name == "figure" else "left")
    for measurement, each in figures.items():
        for name, value in each.items():
            table.add_row(
                measurement, name.replace("_", " "), _format_value(value), _describe_target(measurement, name, value)
            )
        table.add_section()
    Console(file=stream, width=None if stream.isatty() else 110).print(table)


def _format_value(value: float | None) -> str:
    return "-" if value is None else f"{value:,}" if isinstance(value, int) else f"{value:,.2f}"


def _describe_target(measurement: str, name: str, value: float | None) -> str:
    target = TARGETS.get((measurement, name))
    if target is None or value is None:
        return ""
    reached = value < target[0] if target[1] == "below" else value >= target[0]
    return f"{target[1]} {target[0]:g}: {'reached' if reached else 'missed'}"
