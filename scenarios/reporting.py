"""Progress and result tables for studies and benchmarks."""

from collections.abc import Mapping
from typing import TextIO

from rich.console import Console
from rich.progress import BarColumn, MofNCompleteColumn, TextColumn, TimeElapsedColumn
from rich.progress import Progress as Bar
from rich.table import Table

Figures = dict[str, float | None]
"""Metrics by name. None means undefined, such as a ratio with a zero denominator. Integers are counts."""


class Progress:
    """Shows a progress bar on a terminal, and otherwise prints a line every 10%."""

    def __init__(self, stream: TextIO) -> None:
        self._console = Console(file=stream, markup=False)
        self._bar = Bar(
            TextColumn("{task.description}", markup=False),
            BarColumn(),
            MofNCompleteColumn(),
            TimeElapsedColumn(),
            console=self._console,
            transient=True,
            disable=not self._console.is_terminal,
        )
        self._total = 0
        self._done = 0

    def __enter__(self) -> Progress:
        self._bar.start()
        return self

    def __exit__(self, *_: object) -> None:
        self._bar.stop()

    def begin(self, total: int) -> None:
        """Start a new task of `total` steps."""
        self._total = max(1, total)
        self._done = 0
        self._bar.add_task("", total=total)

    def step(self, description: str) -> None:
        """Count one finished step and show its description."""
        self._done += 1
        for task in self._bar.task_ids[-1:]:
            self._bar.update(task, advance=1, description=description)

        tenth = self._done * 10 // self._total
        if not self._console.is_terminal and tenth > (self._done - 1) * 10 // self._total:
            self._console.print(f"{tenth * 10} %: {self._done} of {self._total}, {description}", highlight=False)


def print_table(title: str, rows: Mapping[str, Mapping[str, Figures]], stream: TextIO) -> None:
    """Print `rows[solver][family][metric]` with a row per solver and a column per family and metric."""
    columns = [(family, name) for family, figures in next(iter(rows.values())).items() for name in figures]
    table = Table(title=title)
    table.add_column("", no_wrap=True)
    for family, name in columns:
        table.add_column(f"{family}\n{name.replace('_', ' ')}", justify="right")

    for solver, families in rows.items():
        cells = [_format_figure(families[family][name]) for family, name in columns]
        table.add_row(solver.replace("_", " "), *cells)
    Console(file=stream, width=None if stream.isatty() else 160, markup=False).print(table)


def _format_figure(value: float | None) -> str:
    """Format a count as it is, any other number to three decimals, and an undefined one as a dash."""
    if value is None:
        return "-"
    return str(value) if isinstance(value, int) else f"{value:.3f}"
