"""Shared code of the negotiation benchmarks: loading data, aggregating scores and printing results."""

import asyncio
from collections.abc import Awaitable, Callable, Generator, Mapping, Sequence
from contextlib import contextmanager
from pathlib import Path
from statistics import fmean, stdev
from typing import TextIO

import yaml

from scenarios.reporting import Figures, Progress, print_table

type Scores = Mapping[str, Mapping[str, float]]
"""Of one task: solver -> figures. A float is averaged over the tasks, an int is a count and added up."""

type Families = dict[str, Figures]
type Result = tuple[Families, dict[str, Families]]
type Play = Callable[[], Awaitable[Scores]]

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


def run_tasks(families: Mapping[str, Sequence[Play]], progress: Progress) -> Result:
    """Run all tasks in sequence and aggregate their scores by family.

    Returns:
        Parley's metrics by family, and the baselines' metrics by solver and family.

    Raises:
        ValueError: There are no tasks.
    """
    if not any(families.values()):
        raise ValueError("the data set holds no task that can be played")
    progress.begin(sum(map(len, families.values())))
    solvers: dict[str, Families] = {}
    for family, plays in families.items():
        tasks = asyncio.run(_run_family(family, plays, progress))
        for solver in dict.fromkeys(solver for task in tasks for solver in task):
            solvers.setdefault(solver, {})[family] = _aggregate([task[solver] for task in tasks if solver in task])
    return solvers.pop(OURS), solvers


async def _run_family(family: str, plays: Sequence[Play], progress: Progress) -> list[Scores]:
    tasks: list[Scores] = []
    for play in plays:
        tasks.append(await play())
        progress.step(family)
    return tasks


def _aggregate(tasks: Sequence[Mapping[str, float]]) -> Figures:
    figures: Figures = {"tasks": len(tasks)}
    for name, first in tasks[0].items():
        values = [task[name] for task in tasks]
        figures[name] = sum(values) if isinstance(first, int) else fmean(values)
        if name == "gain":
            figures["standard_error"] = stdev(values) / len(values) ** 0.5 if len(values) > 1 else None
    return figures


def print_results(
    title: str, result: tuple[Mapping[str, Figures], Mapping[str, Mapping[str, Figures]]], stream: TextIO
) -> None:
    """Print a table with one row per task family and solver."""
    solvers = {OURS: result[0], **result[1]}
    families = dict.fromkeys(family for each in solvers.values() for family in each)
    rows = {
        f"{family}: {name}": each[family] for family in families for name, each in solvers.items() if family in each
    }
    blank: Figures = {name: None for figures in rows.values() for name in figures}
    print_table(title, {name: {"": blank | figures} for name, figures in rows.items()}, stream)
