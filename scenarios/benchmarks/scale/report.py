"""Runs `bench scale` and `bench rooms`, with a separate server for each commit, and prints the results."""

import asyncio
import os
from collections.abc import Mapping
from pathlib import Path
from typing import NamedTuple, TextIO

from rich.console import Console
from rich.table import Table

from parley.settings import REPOSITORY
from scenarios.benchmarks.charts import Chart, write_chart
from scenarios.benchmarks.ingestion import slow_sites
from scenarios.benchmarks.negotiation.turns import measure_turn_overhead
from scenarios.benchmarks.scale import crowd, reading
from scenarios.benchmarks.scale.checkout import check_out, time_first_demo
from scenarios.benchmarks.scale.group import GroupBenchmark, ScaleResults, time_gets
from scenarios.benchmarks.server import bench_server
from scenarios.benchmarks.table import Bench, Figures, Progress

HERE = Path(__file__).parent
GROUP_PARTS = {
    "start": GroupBenchmark.measure_start,
    "api": GroupBenchmark.measure_gets,
    "answers": GroupBenchmark.measure_answers,
    "rooms": GroupBenchmark.measure_rooms,
}
PARTS = (*GROUP_PARTS, "crowd", "reading", "workers", "demo")
_BASELINE_CROWD = 12  # early commits run one process per twin
_SETTINGS = {"NOW": "", "INGESTION__ENTITIES": "false"}  # the real clock, and no entity extraction in the background

type Result = tuple[Mapping[str, Figures], Mapping[str, Mapping[str, Figures]]]


class ScaleMetric(NamedTuple):
    """A figure's label and target. With `of_ratio`, the target applies to its ratio to the baseline commit."""

    label: str
    at_most: float | None = None
    at_least: float | None = None
    of_ratio: bool = True


ROWS = {
    "crowd": ScaleMetric("twins woken, with 100 memories each"),
    "twin": ScaleMetric("MB per awake twin (PSS)", at_most=0.1),
    "waking": ScaleMetric("first answer of a sleeping twin, P95 ms", at_most=0.1),
    "retrieval": ScaleMetric("retrieval plan, 10 messages a second, P95 ms", at_most=40, of_ratio=False),
    "answer": ScaleMetric("an answer, median ms"),
    "answers": ScaleMetric("answers a second, 16 at once", at_least=5),
    "get": ScaleMetric("a plain GET, median ms", at_most=3, of_ratio=False),
    "gets": ScaleMetric("GETs a second, 8 at once"),
    "of_uvicorn": ScaleMetric("the same, relative to single-process mode", at_least=0.4, of_ratio=False),
    "rooms": ScaleMetric("rooms of five a minute", at_least=5),
    "turn": ScaleMetric("overhead of a debate turn over bare AutoGen, in one process, ms", at_most=3, of_ratio=False),
    "event": ScaleMetric("event delivery to a subscriber, P95 ms", at_most=50, of_ratio=False),
    "markdown": ScaleMetric("Markdown through the whole path, MB a minute", at_least=2),
    "pdf": ScaleMetric("text of a 20 MB PDF, pages a second", at_least=2),
    "workers": ScaleMetric("two workers over one, on slow websites", at_least=1.7, of_ratio=False),
    "start": ScaleMetric("`parley serve` to the first answer, s", at_most=1 / 3),
    "demo": ScaleMetric("`make demo` in a fresh clone, nothing cached, s", at_most=180, of_ratio=False),
    "load": ScaleMetric("load of the machine before"),
}
CHARTS = {
    "memory": ("Memory over twins", "twins woken", "MB of the server (PSS)"),
    "latency": ("Latency by concurrency", "concurrent users", "ms per answer, P95"),
    "room": ("Room duration by size", "twins", "seconds to the verdict"),
}


def run(bench: Bench, progress: Progress) -> Result:
    """Measure the selected parts, write the charts, and return the current and the baseline figures.

    `bench.limit` is the number of twins in the crowd, 1,000 by default.

    Raises:
        ValueError: A server does not start or respond.
    """
    parts, commit = bench.options["only"], bench.options["beside"]
    progress.begin(len(parts) * (1 if commit == "none" else 2))
    before: dict[str, ScaleResults] = {}
    if commit != "none":  # first, to fail early if it cannot run with the installed dependencies
        with check_out(commit) as folder:
            before[commit] = _measure_checkout(folder, bench, _BASELINE_CROWD, progress)
    now = _measure_checkout(REPOSITORY, bench, max(4, bench.limit or 1000), progress)
    if "api" in parts:
        with bench_server(_SETTINGS | {"RAY__ADDRESS": "none"}) as server:
            now.figures["of_uvicorn"] = now.figures["gets"] / time_gets(server)[1].rate
    if "rooms" in parts:
        now.figures["turn"] = asyncio.run(measure_turn_overhead())["over_bare_autogen_ms"] or 0
    for name in now.curves:
        lines = {label: each.curves[name] for label, each in {"now": now, **before}.items()}
        write_chart(bench.options["charts"] / f"scale-{name}.svg", Chart(*CHARTS[name], lines))
    return {"server": {**now.figures}}, {label: {"server": {**each.figures}} for label, each in before.items()}


def _measure_checkout(checkout: Path, bench: Bench, crowd_size: int, progress: Progress) -> ScaleResults:
    results, parts = ScaleResults({"load": os.getloadavg()[0]}), bench.options["only"]
    with bench_server(_SETTINGS, checkout=checkout) as server:
        if "reading" in parts:
            results.figures["markdown"] = reading.measure_markdown(server, bench.seed)
            results.figures["pdf"] = reading.measure_pdf(checkout, bench.seed)
            progress.step("reading")
        group = None
        for part in (each for each in GROUP_PARTS if each in parts):
            group = group or GroupBenchmark(server, bench.seed, results)
            server.wait_for_projections()
            GROUP_PARTS[part](group)
            progress.step(part)
        if "crowd" in parts:
            crowd.measure_crowd(server, crowd_size, bench.seed, results)
            progress.step("crowd")
    no_ratios = {"workers": lambda: slow_sites.measure(bench.seed)["two_over_one"] or 0, "demo": time_first_demo}
    for part in (each for each in no_ratios if each in parts):
        if checkout == REPOSITORY:
            results.figures[part] = no_ratios[part]()
        progress.step(part)
    return results


def show(title: str, result: Result, stream: TextIO) -> None:
    """Print a table of each figure with its baseline, their ratio and its target."""
    commit = next(iter(result[1]), "")
    now, before = result[0]["server"], result[1][commit]["server"] if commit else Figures()
    table = Table("", "now", commit, "ratio", "target", title=title)
    for name, row in ROWS.items():
        if (figure := now.get(name)) is not None:
            ratio = figure / earlier if (earlier := before.get(name)) else None
            cells = ("" if each is None else f"{each:,.2f}" for each in (figure, earlier, ratio))
            table.add_row(row.label, *cells, _format_target(row, ratio if row.of_ratio else figure))
    Console(file=stream, width=None if stream.isatty() else 120).print(table)


def _format_target(row: ScaleMetric, value: float | None) -> str:
    bound = row.at_most or row.at_least
    if value is None or bound is None:
        return ""
    sign, reached = ("≤", value <= bound) if row.at_most else ("≥", value >= bound)
    return f"{'ratio ' if row.of_ratio else ''}{sign} {bound:.3g}: {'reached' if reached else 'missed'}"
