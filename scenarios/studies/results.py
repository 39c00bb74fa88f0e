"""Save batches, and merge them into a study's tables, plots and report."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import chain
from pathlib import Path
from typing import NamedTuple
from zipfile import ZipFile

import pyarrow as pa
from jinja2 import Template
from pyarrow import csv, parquet
from pydantic import JsonValue

from scenarios.reporting import Figures
from scenarios.studies.differences import PairedDifference, average, compare_pairs
from scenarios.studies.plots import plot_differences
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


def _summarise_rooms(rooms: pa.Table, reference: pa.Table, metrics: Sequence[str]) -> Figures:
    """Return each metric's mean over the rooms, and the shares of rooms with a winner and with a tie.

    `another_result` is the share whose winner differs from that of the same room in `reference`.
    """
    winners = rooms["winner"].to_numpy()
    return {
        "with_a_winner": average(winners != ""),
        "tied": average(rooms["outcome"].to_numpy() == "tied"),
        "another_result": average(winners != reference["winner"].to_numpy()),
        **{name: average(rooms[name].drop_null().to_numpy()) for name in metrics},
    }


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
        """One row per position and reply."""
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
        _write_parquet(folder / f"{name}.parquet", (_read_batch(study, batch, name) for batch in batches))
    table = parquet.read_table(folder / "rooms.parquet")
    csv.write_csv(table, folder / "rooms.csv")

    arms = [*{batch.arm.label: batch.arm for batch in batches}.values()]
    count = study.rooms * len(study.seeds)
    rooms = {arm.label: table.slice(index * count, count) for index, arm in enumerate(arms)}
    references = {arm.label: _find_reference(arm, arms).label for arm in arms}
    metrics = [*_TITLES, *study.metrics]
    if any(arm.conditions[0].llm for arm in arms):
        metrics.append("llm_failures")

    summary = {label: _summarise_rooms(rooms[label], rooms[other], metrics) for label, other in references.items()}
    compared = [(label, other) for label, other in references.items() if label != other]
    differences = {}
    for metric in metrics:
        values = {label: arm_rooms[metric].to_numpy() for label, arm_rooms in rooms.items()}
        differences[metric] = {label: compare_pairs(values[label], values[other]) for label, other in compared}

    _write_parquet(folder / "differences.parquet", (_tabulate_differences(study, arm, differences) for arm in arms))
    _write_report(folder, study, arms, summary, differences)
    return StudyResults(folder, summary)


def _find_reference(arm: StudyArm, arms: Sequence[StudyArm]) -> StudyArm:
    """Return what `arm` is compared with: the baseline at the same swept values or, without variants, the first arm."""
    has_variants = arms[0].variant != arms[-1].variant
    return next(other for other in arms if other.point == arm.point) if has_variants else arms[0]


def _write_parquet(file: Path, parts: Iterator[pa.Table]) -> None:
    """Write one or more tables of the same schema into one file, without holding them all in memory."""
    first = next(parts)
    with parquet.ParquetWriter(file, first.schema) as writer:
        for part in chain([first], parts):
            writer.write_table(part)


def _read_batch(study: Study, batch: SavedBatch, name: str) -> pa.Table:
    """Read the table called `name` from a saved batch, and prepend its variant, sweep point and seed."""
    with ZipFile(batch.file) as archive:
        table = parquet.ParquetFile(pa.BufferReader(archive.read(f"{name}.parquet"))).read(use_threads=False)
    return _label_rows(table.add_column(0, "seed", pa.repeat(batch.seed, len(table))), study, batch.arm)


def _tabulate_differences(study: Study, arm: StudyArm, differences: _Differences) -> pa.Table:
    """Return an arm's paired differences as a table with one row per metric."""
    rows = [
        {"metric": name, **by_arm[arm.label]._asdict()} for name, by_arm in differences.items() if arm.label in by_arm
    ]
    return _label_rows(pa.Table.from_pylist(rows, _DIFFERENCE_SCHEMA), study, arm)


def _label_rows(table: pa.Table, study: Study, arm: StudyArm) -> pa.Table:
    """Prepend columns for the arm's variant and for each swept parameter."""
    point = {name: _convert_swept(value, study.sweep[name]) for name, value in arm.point.items()}
    for index, (name, value) in enumerate({"variant": arm.variant, **point}.items()):
        table = table.add_column(index, name, pa.repeat(value, len(table)))
    return table


def _convert_swept(value: JsonValue, values: list[JsonValue]) -> pa.Scalar:
    """Convert a swept value to the type that suits all of its parameter's `values`: number, boolean or text."""
    types = {type(swept) for swept in values if swept is not None}
    if types <= {int, float} or types == {bool}:
        return pa.scalar(value, pa.infer_type(values))
    return pa.scalar(str(value))


def _write_report(
    folder: Path, study: Study, arms: Sequence[StudyArm], summary: Mapping[str, Figures], differences: _Differences
) -> None:
    """Write report.html, and an SVG plot for each metric that has differences."""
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
