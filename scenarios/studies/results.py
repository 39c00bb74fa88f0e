"""Save batches, and merge them into a study's tables and report."""

import sys
import time
from collections.abc import Generator, Mapping, Sequence
from contextlib import ExitStack, closing
from dataclasses import dataclass
from pathlib import Path
from typing import Any, NamedTuple
from zipfile import ZipFile

import numpy as np
import pyarrow as pa
from pyarrow import compute, csv, parquet
from pydantic import JsonValue

from scenarios.reporting import Figures, Progress
from scenarios.studies.intervals import average, compare_pairs, compare_shares, estimate_mean, estimate_share
from scenarios.studies.report import Analysis, Intervals, Report
from scenarios.studies.study import BaseStudy, StudyArm
from scenarios.studies.tables import BOOLEAN, INTEGER, NUMBER, TEXT, StudyTables

type _Arm = StudyArm[Any]
type _Study = BaseStudy[Any]


class SavedBatch(NamedTuple):
    """A batch's file and its place in the study. Arms with the same condition share files."""

    arm: _Arm
    seed: int
    file: Path


@dataclass(frozen=True)
class StudyResults:
    """A finished study. Its tables are read from `folder` on each access; `.to_pandas()` converts them.

    Attributes:
        summary: The mean of each metric, by variant and sweep point.
        warnings: Why those may mislead: twins were mute, or the LLM failed.
    """

    folder: Path
    summary: dict[str, Figures]
    warnings: Sequence[str] = ()

    @property
    def rooms(self) -> pa.Table:
        """One row per room, with its winner and metrics."""
        return parquet.read_table(self.folder / "rooms.parquet")

    @property
    def transcripts(self) -> pa.Table:
        """One row per message."""
        return parquet.read_table(self.folder / "transcripts.parquet")

    @property
    def verdicts(self) -> pa.Table:
        """One row per room, twin or person, and option or proposal."""
        return parquet.read_table(self.folder / "verdicts.parquet")

    @property
    def calls(self) -> pa.Table:
        """In a study of negotiations, one row per LLM call. Those that read people have no variant and no room."""
        return parquet.read_table(self.folder / "calls.parquet")

    @property
    def means(self) -> pa.Table:
        """One row per variant, sweep point and metric: the mean and its 95 % confidence interval."""
        return parquet.read_table(self.folder / "means.parquet")

    @property
    def differences(self) -> pa.Table:
        """Likewise, the paired difference from the baseline."""
        return parquet.read_table(self.folder / "differences.parquet")


def save_batches(labels: Mapping[Path, str], finished: Generator[tuple[Path, StudyTables]]) -> None:
    """Save each batch under its path as it finishes, and print the progress with its label."""
    started = time.monotonic()
    rooms = 0
    with Progress(sys.stderr) as progress, closing(finished):
        progress.begin(len(labels))
        for file, tables in finished:
            _save_batch(file, tables)
            rooms += len(tables["rooms"])
            progress.step(labels[file])
    print(f"Simulated {rooms} rooms in {time.monotonic() - started:.1f} s", file=sys.stderr)


def _save_batch(file: Path, tables: StudyTables) -> None:
    """Write a batch's tables into one archive, which appears only once it is complete."""
    file.parent.mkdir(parents=True, exist_ok=True)
    with ZipFile(file.with_suffix(".part"), "w") as archive:
        for name, table in tables.items():
            with archive.open(f"{name}.parquet", "w") as member:
                parquet.write_table(table, member)
    file.with_suffix(".part").replace(file)


def write_results(
    folder: Path, study: _Study, batches: Sequence[SavedBatch], shared: StudyTables, warnings: Sequence[str] = ()
) -> StudyResults:
    """Write the Parquet files, rooms.csv and the report, and print all warnings.

    Args:
        batches: In the order of the arms.
        shared: Rows that belong to no arm.
    """
    report = Report(folder, study)
    with ExitStack() as stack:  # One batch at a time, because all prompts may not fit into memory.
        writers = {}
        for name, table in _read_batch(study, batches[0]).items():
            writers[name] = stack.enter_context(parquet.ParquetWriter(folder / f"{name}.parquet", table.schema))
            if name in shared:
                writers[name].write_table(pa.Table.from_pylist(shared[name].to_pylist(), table.schema))
        for batch in batches:
            tables = _read_batch(study, batch)
            report.add_rooms(batch.arm.label, tables)
            for name, table in tables.items():
                writers[name].write_table(table)

    rooms = parquet.read_table(folder / "rooms.parquet")
    csv.write_csv(pa.table([*map(_disarm_formulas, rooms.columns)], rooms.column_names), folder / "rooms.csv")
    arms = [*{batch.arm.label: batch.arm for batch in batches}.values()]
    analysis = _analyse(study, arms, rooms)
    analysis.warnings.extend(warnings)

    parquet.write_table(_tabulate(study, arms, analysis.means, "rooms", "mean"), folder / "means.parquet")
    differences = _tabulate(study, arms, analysis.differences, "pairs", "difference")
    parquet.write_table(differences, folder / "differences.parquet")
    report.write(arms, analysis)
    for warning in analysis.warnings:
        print(f"WARNING: {warning}", file=sys.stderr)
    return StudyResults(folder, analysis.summary, analysis.warnings)


def _disarm_formulas(column: pa.ChunkedArray) -> pa.ChunkedArray:
    """Put an apostrophe before each text that a spreadsheet would run as a formula. A number such as "-1.5" stays."""
    formula = compute.ReplaceSubstringOptions(r"(?s)^\s*(?:[=@]|[+-].*[^\d.]).*", r"'\0")
    return compute.call_function("replace_substring_regex", [column], formula) if column.type == TEXT else column


def _analyse(study: _Study, arms: Sequence[_Arm], table: pa.Table) -> Analysis:
    """Compare the arms in each metric that is defined in some room."""
    count = len(table) // len(arms)
    rooms = {arm.label: table.slice(index * count, count) for index, arm in enumerate(arms)}
    references = {arm.label: _find_reference(arm, arms).label for arm in arms}
    summary = {label: _count_winners(own) for label, own in rooms.items()}

    changed = {}
    for label, other in references.items():
        differs = rooms[label]["winner"].to_numpy() != rooms[other]["winner"].to_numpy()
        summary[label]["another_result"] = average(differs)
        if label != other:
            changed[label] = estimate_share(differs.astype(float))

    means = {"another_result": changed} if changed else {}
    differences = {}
    for metric in [*study.measures, *study.metrics]:
        if table[metric].null_count == len(table):
            continue
        is_share = table[metric].type == BOOLEAN
        estimate, compare = (estimate_share, compare_shares) if is_share else (estimate_mean, compare_pairs)
        values = {label: own[metric].cast(NUMBER).to_numpy() for label, own in rooms.items()}
        means[metric] = {label: estimate(own) for label, own in values.items()}
        differences[metric] = {}
        for label, other in references.items():
            summary[label][metric] = means[metric][label].mean
            if label != other:
                differences[metric][label] = compare(values[label], values[other])
    return Analysis(summary, means, differences, _list_warnings(table))


def _count_winners(rooms: pa.Table) -> Figures:
    """Return the shares of rooms with a winner and, in polls, with a tie."""
    shares = {"with_a_winner": average(rooms["winner"].to_numpy() != "")}
    if "outcome" in rooms.column_names:
        shares["tied"] = average(rooms["outcome"].to_numpy() == "tied")
    return shares


def _list_warnings(rooms: pa.Table) -> list[str]:
    """Say in how many negotiations nobody spoke, or the LLM failed."""
    if "speakers" not in rooms.column_names:
        return []

    warnings = []
    if mute := rooms["speakers"].to_pylist().count(0):
        warnings.append(f"NO TWIN SPOKE in {mute} of {len(rooms)} rooms, so those show nothing about negotiating.")
    if failed := np.count_nonzero(rooms["llm_failures"].to_numpy()):
        advice = "See `llm_failures` in rooms.csv, and test the model with: parley doctor"
        warnings.append(f"The LLM refused or gave an unusable answer in {failed} of {len(rooms)} rooms. {advice}")
    return warnings


def _find_reference(arm: _Arm, arms: Sequence[_Arm]) -> _Arm:
    """Return what `arm` is compared with: the baseline at the same swept values or, without variants, the first arm."""
    has_variants = arms[0].variant != arms[-1].variant
    return next(other for other in arms if other.point == arm.point) if has_variants else arms[0]


def _read_batch(study: _Study, batch: SavedBatch) -> StudyTables:
    """Read a saved batch, and prepend its variant, sweep point and seed to each table."""
    tables = {}
    with ZipFile(batch.file) as archive:
        for name in study.columns:
            table = parquet.ParquetFile(pa.BufferReader(archive.read(f"{name}.parquet"))).read(use_threads=False)
            tables[name] = _label_rows(table.add_column(0, "seed", pa.repeat(batch.seed, len(table))), study, batch.arm)
    return tables


def _tabulate(study: _Study, arms: Sequence[_Arm], intervals: Intervals, count: str, value: str) -> pa.Table:
    """Return a row for each arm and metric. `count` and `value` name the first two fields of its interval."""
    schema = pa.schema({"metric": TEXT, count: INTEGER, value: NUMBER, "low": NUMBER, "high": NUMBER})
    parts = []
    for arm in arms:
        found = [(metric, *by_arm[arm.label]) for metric, by_arm in intervals.items() if arm.label in by_arm]
        rows = [dict(zip(schema.names, row, strict=True)) for row in found]
        parts.append(_label_rows(pa.Table.from_pylist(rows, schema), study, arm))
    return pa.concat_tables(parts)


def _label_rows(table: pa.Table, study: _Study, arm: _Arm) -> pa.Table:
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
