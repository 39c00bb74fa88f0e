"""Tables for the faithfulness benchmarks."""

from collections.abc import Mapping
from typing import TextIO

from scenarios.reporting import Figures, print_table

type Rows = dict[str, dict[str, Figures]]
"""Solver -> family -> figures."""
type Result = tuple[Mapping[str, Figures], Mapping[str, Mapping[str, Figures]]]

OURS = "parley"


def split_baselines(rows: Rows) -> Result:
    """Split the rows into Parley's figures and those of the baselines."""
    return rows[OURS], {solver: families for solver, families in rows.items() if solver != OURS}


def is_below_cosine(measured: Result) -> bool:
    """Return whether Parley's first five results are worse than those of plain cosine, if that was measured."""
    ours, baselines = measured
    cosine = baselines.get("cosine", {})
    return any((ours[family].get("5") or 0) < (figures.get("5") or 0) for family, figures in cosine.items())


def print_results(title: str, measured: Result, stream: TextIO) -> None:
    """Print one table per family of figures, with one row per solver."""
    print(title, file=stream)
    rows = {OURS: measured[0], **measured[1]}
    for family in measured[0]:
        print_table(family, {solver: {"": own[family]} for solver, own in rows.items() if family in own}, stream)
    if is_below_cosine(measured):
        print("FAILED: in the first five results, Parley is below plain cosine.", file=stream)
