"""The tables of `evals growth`."""

from collections.abc import Sequence
from statistics import median
from typing import TextIO

from rich.console import Console
from rich.table import Column, Table

from evals.faithfulness.report import Result
from evals.growth.meter import Usage
from evals.growth.tours import SEARCHES, WHOLE_HISTORY

_FIGURES = (
    "cpu_ms",
    "statements",
    "rows",
    "hits",
    "loaded",
    "decisions",
    "scanned",
    "blocks",
    "graph_queries",
    "graph_kb",
)
_NOTABLE_GROWTH = 5  # calls or rows of one statement


def summarise_samples(age: str, samples: Sequence[Usage]) -> dict[str, float | None]:
    """Return the median of each figure's totals, under names such as `fresh_rows` for the age "fresh"."""
    medians: dict[str, float | None] = {}
    for figure in _FIGURES:
        totals = [sum(amount for (name, _), amount in sample.items() if name == figure) for sample in samples]
        medians[f"{age}_{figure}"] = round(median(totals), 1)
    return medians


def print_statements(visit: str, fresh: Usage, aged: Usage) -> None:
    """Print the SQL statements of a visit that ran more often in the aged project, or read more rows."""
    for query in sorted({query for _, query in aged}):
        keys = [(figure, query) for figure in ("statements", "rows", "scanned")]
        if grown := [key for key in keys if aged[key] >= fresh[key] + _NOTABLE_GROWTH]:
            changes = ", ".join(f"{key[0]} {fresh[key]:.0f} > {aged[key]:.0f}" for key in grown)
            print(f"{visit} | {changes} | {query[:200]}")


def print_growth(title: str, result: Result, stream: TextIO) -> None:
    """Print each visit's figures as "fresh > aged"."""
    visits = result[0]
    shown = [name for name in _FIGURES if any(figures.get(f"aged_{name}") for figures in visits.values())]
    headers = [*shown, "CPU aged/fresh"]
    table = Table("fresh > aged", *(Column(header, justify="right") for header in headers), "", title=title, box=None)

    for visit, figures in visits.items():
        if "failed" in figures:
            table.add_row(visit, "failed")
            continue
        cells = [f"{figures[f'fresh_{name}']:,.0f} > {figures[f'aged_{name}']:,.0f}" for name in shown]
        cells.append(_format_ratio(figures["aged_cpu_ms"], figures["fresh_cpu_ms"]))
        table.add_row(visit, *cells, "searches" if visit in SEARCHES else WHOLE_HISTORY.get(visit, ""))
    Console(file=stream, width=200).print(table)


def _format_ratio(numerator: float | None, denominator: float | None) -> str:
    return f"{numerator / denominator:.2f}" if numerator and denominator else ""
