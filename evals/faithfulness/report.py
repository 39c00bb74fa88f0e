"""Tables and plots for the faithfulness benchmarks."""

import sys
from collections.abc import Mapping
from importlib.util import find_spec
from pathlib import Path
from typing import TextIO

from evals.bench import Bench
from evals.faithfulness.charts import Chart, write_chart
from scenarios.reporting import Figures, print_table

type Rows = dict[str, dict[str, Figures]]
"""Solver -> family -> figures."""
type Result = tuple[Mapping[str, Figures], Mapping[str, Mapping[str, Figures]]]

OURS = "parley"


def save_plot(bench: Bench, name: str, chart: Chart) -> None:
    """Write `<name>.svg` to the `--plots` folder. A failure is only printed, so the results are kept."""
    file = Path(bench.options["plots"]) / f"{name}.svg"
    if find_spec("matplotlib") is None:
        print(f"{file} is not plotted: that needs `make extras`", file=sys.stderr)
        return
    try:
        write_chart(file, chart)
        print(f"plotted: {file}", file=sys.stderr)
    except OSError as cause:
        print(f"cannot write {file}, give another --plots: {cause}", file=sys.stderr)


def build_curves(rows: Rows, family: str) -> dict[str, list[tuple[float, float]]]:
    """Return (x, y) points by solver, for a family of figures whose names are the x values."""
    return {
        solver: [(float(x), y) for x, y in families[family].items() if y is not None]
        for solver, families in rows.items()
        if family in families
    }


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
