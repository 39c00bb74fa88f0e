"""The tables of `evals llm-service`: each figure beside its baseline, and what each job used."""

from collections.abc import Mapping
from typing import TextIO

from rich.console import Console
from rich.table import Table

from evals.faithfulness.report import Result
from scenarios.reporting import Figures

_ROWS = (
    ("rooms", "failed", "Rooms of eight with a failed call, of {rooms}"),
    ("rooms", "wrong", "  with a wrong or provisional winner"),
    ("rooms", "seconds", "  median seconds"),
    ("ballot", "tokens", "Five people with allergies, eight dishes: tokens"),
    ("ballot", "seconds", "  seconds"),
    ("chat", "tokens", "A bare chat question: tokens"),
    ("chat", "seconds", "  seconds to the first word"),
    ("import", "tokens", "Three people upload three notes each: tokens"),
    ("import", "seconds", "  seconds"),
)
"""A part, its figure, and the label."""


def print_ratios(rooms: int, title: str, result: Result, stream: TextIO) -> None:
    """Print the parts that ran. `rooms` is the number of rooms."""
    current, baseline = result[0], result[1].get("baseline", {})
    caption = "The endpoint is scripted, and no language model. A token is four characters."
    table = Table("", "baseline", "now", "ratio", title=title, caption=caption)
    for part, figure, label in _ROWS:
        now, before = current.get(part, {}).get(figure), baseline.get(part, {}).get(figure)
        if now is None:
            continue
        cells = ["" if each is None else f"{round(each, 1):,}" for each in (before, now)]
        cells.append(f"{now / before:.3f}" if before else "")
        table.add_row(label.format(rooms=rooms), *cells)
    console = Console(file=stream, width=None if stream.isatty() else 120)
    console.print(table, _build_job_table({"baseline": baseline, "now": current}))


def _build_job_table(checkouts: Mapping[str, Mapping[str, Figures]]) -> Table:
    table = Table("", "", "job", "calls", "tokens in", "tokens out", title="By job, with background calls")
    for part in checkouts["now"]:
        for checkout, parts in checkouts.items():
            figures = parts.get(part, {})
            for job in (name.removesuffix(": calls") for name in figures if name.endswith(": calls")):
                counts = (figures[f"{job}: {name}"] for name in ("calls", "in", "out"))
                table.add_row(part, checkout, job, *(f"{count:,}" for count in counts))
        table.add_section()
    return table
