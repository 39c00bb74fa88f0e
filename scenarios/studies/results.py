"""Save batches, and merge them into a study's tables, plots and report."""

from collections.abc import Generator, Mapping, Sequence
from contextlib import contextmanager
from functools import cache
from io import StringIO
from typing import TYPE_CHECKING, NamedTuple

import numpy as np
import pyarrow as pa
from numpy.typing import NDArray

from scenarios.reporting import Figures

if TYPE_CHECKING:
    from matplotlib.figure import Figure
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import chain
from pathlib import Path
from zipfile import ZipFile

from jinja2 import Template
from pyarrow import csv, parquet
from pydantic import JsonValue

from scenarios.studies.study import Study, StudyArm
from scenarios.studies.tables import COLUMNS, StudyTables

_TITLES = {
    "mean": "Mean utility",
    "worst_off": "Utility of the worst off",
    "first": "Utility of the first participant",
    "messages": "Messages per room",
}
_DIFFERENCE_SCHEMA = pa.schema(
    {"metric": pa.string(), "pairs": pa.int64()} | dict.fromkeys(("difference", "low", "high"), pa.float64())
)


class PairedDifference(NamedTuple):
    """The mean difference over `pairs` rooms, and its 95 % confidence interval. The interval needs two pairs."""

    pairs: int
    difference: float | None = None
    low: float | None = None
    high: float | None = None


def compare_pairs(values: NDArray[np.float64], reference: NDArray[np.float64]) -> PairedDifference:
    """Return the paired t interval (Student 1908) for two arrays of shape (rooms,). Pairs with a NaN are left out."""
    changes = (values - reference)[~np.isnan(values - reference)]
    if (pairs := len(changes)) < 2:
        return PairedDifference(pairs, _average(changes))
    mean = float(changes.mean())
    margin = _find_critical_t(pairs - 1) * float(changes.std(ddof=1)) / pairs**0.5
    return PairedDifference(pairs, mean, mean - margin, mean + margin)


def _summarise_rooms(rooms: pa.Table, reference: pa.Table, metrics: Sequence[str]) -> Figures:
    """Average an arm's rooms. `another_result` is the share of winners that differ from the reference's."""
    winners = rooms["winner"].to_numpy()
    return {
        "with_a_winner": _average(winners != ""),
        "tied": _average(rooms["outcome"].to_numpy() == "tied"),
        "another_result": _average(winners != reference["winner"].to_numpy()),
        **{name: _average(rooms[name].drop_null().to_numpy()) for name in metrics},
    }


def _average(values: NDArray[np.float64]) -> float | None:
    return float(values.mean()) if len(values) else None


@cache
def _find_critical_t(degrees: int) -> float:
    """With t = √degrees · tan θ, the density of θ is proportional to cos θ ** (degrees - 1)."""
    edges = np.linspace(0, np.pi / 2, 50_001)
    mass = np.cumsum(np.cos((edges[:-1] + edges[1:]) / 2) ** (degrees - 1))
    return float(degrees**0.5 * np.tan(np.interp(0.95 * mass[-1], mass, edges[1:])))


def plot_differences(
    title: str, reference: str, rows: Mapping[str, PairedDifference], variants: Mapping[str, str]
) -> str:
    """Return an `<svg>` element with a dot and an interval per row. A dot is filled if its interval excludes zero.

    Args:
        reference: What the rows were compared with.
        rows: The differences by label, from top to bottom.
        variants: Each label's variant, which sets its colour.
    """
    colours = {name: f"C{index}" for index, name in enumerate(dict.fromkeys(variants[label] for label in rows))}
    with open_figure(6.5 + 0.075 * max(30, *map(len, rows)), 1.1 + 0.3 * len(rows)) as figure:
        axes = figure.add_subplot(title=title, xlabel=f"Paired difference from {reference} (95% CI)")
        axes.axvline(0, color="0.3", linewidth=1)
        for index, (label, row) in enumerate(rows.items()):
            colour = colours[variants[label]]
            fill = "white"
            if row.low is not None and row.high is not None:
                axes.plot([row.low, row.high], [index, index], color=colour, linewidth=2)
                fill = "white" if row.low <= 0 <= row.high else colour
            if row.difference is not None:
                axes.plot(row.difference, index, "o", color=colour, markerfacecolor=fill)
            axes.text(1.03, index, _format_difference(row), transform=axes.get_yaxis_transform(), va="center")
        axes.set_yticks(range(len(rows)), list(rows))
        axes.set_ylim(len(rows) - 0.5, -0.5)
        axes.tick_params(left=False)
        axes.locator_params(axis="x", nbins=6)
        axes.spines[["left", "top", "right"]].set_visible(False)
        axes.grid()
        return export_svg(figure, title)


def _format_difference(row: PairedDifference) -> str:
    if row.difference is None:
        return "no pairs"
    return f"{row.difference:+.3f}" + ("" if row.low is None else f" [{row.low:+.3f}, {row.high:+.3f}]")


@contextmanager
def open_figure(width: float, height: float) -> Generator["Figure"]:
    """Provide a figure of this size in inches. Draw and export it inside the block, where the shared style applies."""
    from matplotlib import style
    from matplotlib.figure import Figure

    options = {"svg.fonttype": "none", "svg.hashsalt": "parley", "text.parse_math": False, "grid.alpha": 0.3}
    with style.context(["default", "seaborn-v0_8-colorblind", options]):
        yield Figure(figsize=(width, height), layout="constrained")


def export_svg(figure: "Figure", title: str) -> str:
    """Return a figure as an `<svg>` element without a timestamp."""
    figure.savefig(output := StringIO(), format="svg", metadata={"Title": title, "Date": None})
    return "<svg" + output.getvalue().partition("<svg")[2]


type _Differences = Mapping[str, Mapping[str, PairedDifference]]
"""By metric and arm label."""


class SavedBatch(NamedTuple):
    """A batch's file and its place in the study. Arms with the same condition share files."""

    arm: StudyArm
    seed: int
    file: Path


@dataclass(frozen=True)
class StudyResults:
    """A finished study. Its tables are read from `folder` on each access; `.to_pandas()` converts them.

    Attributes:
        summary: The mean of each metric, by variant and sweep point.
    """

    folder: Path
    summary: dict[str, Figures]

    @property
    def rooms(self) -> pa.Table:
        """One row per room, with its winner and metrics."""
        return parquet.read_table(self.folder / "rooms.parquet")

    @property
    def ballots(self) -> pa.Table:
        """One row per room, voter and option."""
        return parquet.read_table(self.folder / "ballots.parquet")

    @property
    def transcripts(self) -> pa.Table:
        """One row per position, reply and line of the mediator's text."""
        return parquet.read_table(self.folder / "transcripts.parquet")

    @property
    def differences(self) -> pa.Table:
        """One row per variant, sweep point and metric: the paired difference and its 95 % confidence interval."""
        return parquet.read_table(self.folder / "differences.parquet")


def save_batch(file: Path, tables: StudyTables) -> None:
    """Write a batch's tables into one archive, which appears only once it is complete."""
    file.parent.mkdir(parents=True, exist_ok=True)
    with ZipFile(file.with_suffix(".part"), "w") as archive:
        for name, table in tables.items():
            with archive.open(f"{name}.parquet", "w") as member:
                parquet.write_table(table, member)
    file.with_suffix(".part").replace(file)


def write_results(folder: Path, study: Study, batches: Sequence[SavedBatch]) -> StudyResults:
    """Write the Parquet files, rooms.csv, a plot per metric and report.html. `batches` must be in arm order."""
    for name in COLUMNS:
        _write_parquet(folder / f"{name}.parquet", (_read_batch(study, each, name) for each in batches))
    table = parquet.read_table(folder / "rooms.parquet")
    csv.write_csv(table, folder / "rooms.csv")

    arms = [*{each.arm.label: each.arm for each in batches}.values()]
    count = study.rooms * len(study.seeds)
    rooms = {arm.label: table.slice(index * count, count) for index, arm in enumerate(arms)}
    references = {arm.label: _find_reference(arm, arms).label for arm in arms}
    metrics = [*_TITLES, *study.metrics, *(["llm_failures"] if any(arm.conditions[0].llm for arm in arms) else [])]
    summary = {label: _summarise_rooms(rooms[label], rooms[other], metrics) for label, other in references.items()}
    differences = {
        metric: {
            label: compare_pairs(rooms[label][metric].to_numpy(), rooms[other][metric].to_numpy())
            for label, other in references.items()
            if label != other
        }
        for metric in metrics
    }
    _write_parquet(folder / "differences.parquet", (_tabulate_differences(study, arm, differences) for arm in arms))
    _write_report(folder, study, arms, summary, differences)
    return StudyResults(folder, summary)


def _find_reference(arm: StudyArm, arms: Sequence[StudyArm]) -> StudyArm:
    """Return the baseline at the same sweep point or, in a study without variants, the first point."""
    has_variants = arms[0].variant != arms[-1].variant
    return next(each for each in arms if each.point == arm.point) if has_variants else arms[0]


def _write_parquet(file: Path, parts: Iterator[pa.Table]) -> None:
    first = next(parts)
    with parquet.ParquetWriter(file, first.schema) as writer:
        for part in chain([first], parts):
            writer.write_table(part)


def _read_batch(study: Study, batch: SavedBatch, name: str) -> pa.Table:
    with ZipFile(batch.file) as archive:
        table = parquet.ParquetFile(pa.BufferReader(archive.read(f"{name}.parquet"))).read(use_threads=False)
    return _label_rows(table.add_column(0, "seed", pa.repeat(batch.seed, len(table))), study, batch.arm)


def _tabulate_differences(study: Study, arm: StudyArm, differences: _Differences) -> pa.Table:
    rows = [{"metric": name, **each[arm.label]._asdict()} for name, each in differences.items() if arm.label in each]
    return _label_rows(pa.Table.from_pylist(rows, _DIFFERENCE_SCHEMA), study, arm)


def _label_rows(table: pa.Table, study: Study, arm: StudyArm) -> pa.Table:
    point = {name: _convert_swept(value, study.sweep[name]) for name, value in arm.point.items()}
    for index, (name, value) in enumerate({"variant": arm.variant, **point}.items()):
        table = table.add_column(index, name, pa.repeat(value, len(table)))
    return table


def _convert_swept(value: JsonValue, values: list[JsonValue]) -> pa.Scalar:
    """Give all values of a parameter one type: a number, a boolean or else text."""
    types = {type(each) for each in values if each is not None}
    return (
        pa.scalar(value, pa.infer_type(values)) if types <= {int, float} or types == {bool} else pa.scalar(str(value))
    )


def _write_report(
    folder: Path, study: Study, arms: Sequence[StudyArm], summary: Mapping[str, Figures], differences: _Differences
) -> None:
    reference = "the baseline" if len(study.variants) > 1 else arms[0].label
    variants = {arm.label: arm.variant for arm in arms}
    plots = {
        metric: plot_differences(_TITLES.get(metric, metric), reference, rows, variants)
        for metric, rows in differences.items()
        if rows
    }
    for metric, plot in plots.items():
        (folder / f"{metric}.svg").write_text(plot, encoding="utf-8")
    template = Template(Path(__file__).with_name("report.html").read_text(encoding="utf-8"), autoescape=True)
    page = template.render(study=study, reference=reference, figures=summary, plots=plots.values())
    (folder / "report.html").write_text(page, encoding="utf-8")
