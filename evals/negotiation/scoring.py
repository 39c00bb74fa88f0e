"""Shared code of the negotiation benchmarks: loading data and printing results."""

from collections.abc import Generator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import TextIO

import yaml

from scenarios.reporting import Figures, print_table

type Families = dict[str, Figures]
type Result = tuple[Families, dict[str, Families]]

OURS = "parley"


@contextmanager
def open_dataset(folder: Path, pattern: str) -> Generator[list[Path]]:
    """Yield the sorted files under `folder` that match a glob pattern, at any depth.

    Raises:
        ValueError: No file matches, or the block fails to parse them.
    """
    if not (files := sorted(folder.rglob(pattern))):
        raise ValueError(f"no {pattern} under {folder}: --data names the folder of the data set")
    try:
        yield files
    except (OSError, LookupError, TypeError, ValueError, yaml.YAMLError) as cause:
        raise ValueError(f"{pattern} under {folder} is not in this data set's format: {cause!r}") from cause


def print_results(
    title: str, result: tuple[Mapping[str, Figures], Mapping[str, Mapping[str, Figures]]], stream: TextIO
) -> None:
    """Print a table with one row per task family and solver."""
    solvers = {OURS: result[0], **result[1]}
    families = dict.fromkeys(family for by_family in solvers.values() for family in by_family)
    rows = {}
    for family in families:
        for solver, by_family in solvers.items():
            if family in by_family:
                rows[f"{family}: {solver}"] = by_family[family]

    blank: Figures = {name: None for figures in rows.values() for name in figures}
    print_table(title, {name: {"": blank | figures} for name, figures in rows.items()}, stream)


def print_by_metric(
    title: str, result: tuple[Mapping[str, Figures], Mapping[str, Mapping[str, Figures]]], stream: TextIO
) -> None:
    """Print a table for each solver, with one row per metric and one column per task."""
    for solver, tasks in {OURS: result[0], **result[1]}.items():
        rows = {}
        for metric in dict.fromkeys(metric for figures in tasks.values() for metric in figures):
            rows[metric] = {"": {task: figures.get(metric) for task, figures in tasks.items()}}
        print_table(f"{title}: {solver}", rows, stream)
