"""Runs the parts of `evals scale`."""

from collections.abc import Mapping
from typing import TextIO

from evals.bench import Bench
from evals.faithfulness.report import Result
from evals.scale.chat import measure_chat
from evals.scale.load import WITHOUT_MAINTENANCE
from evals.scale.retrieval import measure_retrieval
from evals.temporary_server import temporary_server
from scenarios.reporting import Figures, Progress, print_table

PARTS = ("chat", "retrieval")


def run(bench: Bench, _: Progress) -> Result:
    """Return the figures of each rate of chats, and those of `retrieval`."""
    figures: dict[str, Figures] = {}
    if "chat" in bench.options["only"]:
        with temporary_server(WITHOUT_MAINTENANCE) as server:
            for rate, measured in measure_chat(server, bench.seed):
                figures[f"{rate} chats a second"] = dict(measured)
    if "retrieval" in bench.options["only"]:
        figures["retrieval"] = dict(measure_retrieval(bench.options["memories"], bench.seed))
    return figures, {}


def print_figures(title: str, figures: Mapping[str, Figures], stream: TextIO) -> None:
    """Print one table for each part that ran."""
    rows = {name: {"": row} for name, row in figures.items()}
    if "retrieval" in rows:
        print_table(title, {"retrieval": rows.pop("retrieval")}, stream)
    if rows:
        print_table(title, rows, stream)
